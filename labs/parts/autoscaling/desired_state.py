"""What should run, what runs, and the next steps from one to the other.

A student applies a document that says what should run. A controller compares it with what runs
again and again, and starts or stops replicas until both agree. So it needs no plan for a failure:
a lost replica is a difference like any other.

- Scheduler: a replica starts in the zone that has the fewest, as Kubernetes' topology spread does.
- Probes: a replica gets requests once it is ready. One that goes on failing its probes is
  replaced.
- Rolling update: at most `surge` replicas more than wanted run, and at most `unavailable` fewer
  are ready. A version that never gets ready thus stops the update, and the old one goes on.

Source: Kubernetes, "Deployments", rolling update, and "Pod Topology Spread Constraints", 2025.
"""

from collections.abc import Mapping, Sequence

import msgspec


class Wanted(msgspec.Struct, frozen=True, kw_only=True):
    """The document of a service. With an autoscaler `replicas` is where it begins."""

    replicas: int = 3
    version: int = 1
    surge: int = 1
    unavailable: int = 0
    probes: bool = True  # whether a replica must answer correctly before it gets requests


class Place(msgspec.Struct):
    """A place for one replica, as its probes said last. Changed in place."""

    zone: str
    version: int = 0  # of the replica that is here; 0: none
    ready: bool = False
    was_ready: bool = False
    stopping: bool = False
    missed: int = 0  # probes in a row without an answer
    failed: int = 0  # probes in a row that a running replica failed
    lost: bool = False
    passed: int = 0  # probes in a row at which it was ready

    @property
    def runs(self) -> bool:
        """Whether a replica is here that counts, ready or not."""
        return bool(self.version) and not self.stopping and not self.lost


def find_free_place(places: Mapping[str, Place], spread: bool = True) -> str:
    """Return where the next replica starts, or "" if there is no room. Without `spread` it is the
    first free place.
    """
    free = [id for id, place in places.items() if not place.version and not place.lost]
    if not free:
        return ""
    if not spread:
        return free[0]
    counts = count_by_zone(places)
    return min(free, key=lambda id: counts[places[id].zone])


def count_by_zone(places: Mapping[str, Place]) -> dict[str, int]:
    """Count the replicas in each zone."""
    counts = dict.fromkeys((place.zone for place in places.values()), 0)
    for place in places.values():
        counts[place.zone] += place.runs
    return counts


def pick_surplus(places: Mapping[str, Place], ids: Sequence[str], spread: bool = True) -> str:
    """Pick the replica to stop first: one that is not ready, or else one in the fullest zone."""
    counts = count_by_zone(places)
    return min(
        reversed(ids),
        key=lambda id: (places[id].ready, -counts[places[id].zone] if spread else 0),
    )


def plan_next_step(
    wanted: Wanted, replicas: int, places: Mapping[str, Place], spread: bool = True
) -> tuple[str, str]:
    """Return the next step towards the desired state: ("start", place) or ("stop", place). Both are
    "" if the state is reached, or if the update has to wait.
    """
    running = [id for id, place in places.items() if place.runs]
    new = [id for id in running if places[id].version == wanted.version]
    old = [id for id in running if places[id].version != wanted.version]
    if len(new) > replicas:
        return "stop", pick_surplus(places, new, spread)
    ready = sum(places[id].ready for id in running)
    # an old replica that does not serve can go at once, and a ready one if enough others are
    least = replicas - wanted.unavailable
    if old and len(running) > least:
        first = pick_surplus(places, old, spread)
        if not places[first].ready or ready > least:
            return "stop", first
    surge = wanted.surge if old else 0
    if len(new) < replicas and len(running) < replicas + surge:
        place = find_free_place(places, spread)
        if place:
            return "start", place
    return "", ""


def describe_difference(
    wanted: Wanted, replicas: int, places: Mapping[str, Place], spread: bool = True
) -> list[list[str]]:
    """Compare the desired and the actual state in rows of [what, wanted, actual]."""
    running = [place for place in places.values() if place.runs]
    ready = sum(place.ready for place in running)
    counts = count_by_zone(places)
    least, more = divmod(replicas, max(1, len(counts)))
    each = f"{least} or {least + 1}" if more else f"{least}"
    versions = [
        f"{sum(place.version == version for place in running)} of version {version}"
        for version in sorted({place.version for place in running})
    ]
    return [
        ["Replicas", str(replicas), f"{ready} ready, {len(running) - ready} not ready"],
        ["Version", f"version {wanted.version}", ", ".join(versions) or "none"],
        *(
            [f"Zone {zone}", each if spread else "any", str(count)]
            for zone, count in counts.items()
        ),
    ]
