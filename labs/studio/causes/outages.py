"""Causes in a design that had nothing to take over from a machine, zone or region."""

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.design import Change, Component, Wire
from labs.catalog.studio.palette import COMPUTE, PROXIES, ZONES
from labs.engine.faults import words
from labs.studio import edits
from labs.studio.causes.components import complete
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect, with_settings


def lost_writes(run: Evidence) -> Iterator[Suspect]:
    if not (run.result.lost_writes and run.stats.objectives.no_lost_writes):
        return
    leaders = {one.id: one for one in map(run.wiring.origin, run.of_type("database"))}
    for leader in (one for one in leaders.values() if not one["synchronous"]):
        text = f"{leader.title} replicates asynchronously, so it acknowledges writes too early."
        symptom = f"{leader.title} acknowledged writes that its successor did not have."
        suspect = with_settings(leader, text, "synchronous replication", synchronous=True)
        yield suspect.seen_as(symptom)


def lost_region(run: Evidence) -> Iterator[Suspect]:
    if not run.happens("dead-region"):
        return
    dead = [wire for wire in run.wires if run.has_stopped(run.ends(wire)[1])]
    for wire in dead:
        source, target = run.ends(wire)
        if run.has_stopped(source) or source.role == "database":
            continue
        others = [run.ends(one)[1] for one in run.wiring.out[source.id] if one not in dead]
        is_rerouted = source.role == "cdn" and any(one in run.components for one in others)
        if is_rerouted or _can_wait(run, source, target):
            continue
        if source.part == "people" or all(one.part != target.part for one in others):
            text = f"{source.title} had nothing in another region to replace {target.title}."
            yield from _connect_standby(run, wire, text)
        if source.role == "dns" and source["ttl_s"] > 1:
            text = (
                f"{source.title} has a time to live of {source['ttl_s']:,} s, so users cached the "
                f"address of {target.title} after its region was lost."
            )
            yield with_settings(source, text, "a time to live of 1 s", ttl_s=1)


def _can_wait(run: Evidence, source: Component, target: Component) -> bool:
    """Whether the jobs on this wire waited in an outbox or a queue until the region was back."""
    relayed = (run.wiring.list_relayed(source, kind) for kind in run.wiring.brief.requests)
    has_outbox = any(queue == target for jobs in relayed for _, queue in jobs)
    return (has_outbox or source.role == "queue") and not run.result.late_jobs


def _connect_standby(run: Evidence, dead: Wire, text: str) -> Iterator[Suspect]:
    """For a way into another region that is drawn, but that no request takes."""
    source, called = run.ends(dead)[0], {wire.target for wire in run.design.wires}
    for entry in run.wiring.of_type(*PROXIES, *COMPUTE):
        if entry.id in called or entry.part not in source.type.asks or run.has_stopped(entry):
            continue
        change = edits.join(run.design, source, entry)
        if source.part == "people":  # who know only one address
            dns = edits.beside(run.design, "dns", source.region, source).having(ttl_s=1)
            with_wire = replace(run.design, wires=run.design.wires + change.wires)
            change = edits.insert(with_wire, dns, [dead, *change.wires])
        yield Suspect(dead.id, text, f"a wire to {entry.title}", change)


def single_points(run: Evidence) -> Iterator[Suspect]:
    if run.happens("dead-region"):
        return
    zoned = (one for one in run.components if one.type.placed == "zones")
    lost = [one for one in zoned if run.is_lost(one) and not _has_twin(run, one)]
    if run.stats.objectives.no_partial_writes and not run.result.late_jobs:
        # Jobs wait for their workers in the queue, and for their queue in the outbox.
        lost = [one for one in lost if one.role != "queue" and not run.is_queued(one)]
    aside = [cache for cache, _ in run.wiring.list_lookups()]
    needed = [one for one in lost if one not in aside and not run.is_queued(one)]
    if needed[1:]:  # a request that needs them all gains nothing from one
        yield _combine_single_points(run, needed)
    for component in (*needed, *(one for one in lost if one not in needed)):
        yield _single_point(run, component)
        if component.role == "database" and not component["replicas"] and run.happens("spike"):
            # One follower may be unable to carry the rush alone.
            yield _single_point(run, component.having(replicas=2))
    for wire in run.wires:
        first, *others = run.servers[wire.target]
        is_outside = run.ends(wire)[0].type.placed == "everywhere"
        if is_outside and others and first.config.zone and first.config.id in run.stopped:
            yield _unbalanced(run, wire)


def _has_twin(run: Evidence, component: Component) -> bool:
    """Whether a balancer can send its requests to another component of its kind."""
    callers = [run.ends(wire)[0] for wire in run.wires if wire.target == component.id]
    asked = (run.ends(wire)[1] for caller in callers for wire in run.wiring.out[caller.id])
    is_stateless = component.role != "database" and all(one.part != "people" for one in callers)
    twins = (one for one in asked if one.part == component.part)
    return is_stateless and not all(map(run.is_lost, twins))


def explain_loss(run: Evidence, component: Component, noun: str) -> str:
    """Why a lost component had no `noun` left, such as a replica."""
    group = run.servers[component.id][0].config.group
    if run.happens("dead-zone") and len(group) > 1:
        return f"Every {noun} of {component.title} was in the zone that was lost."
    return f"{component.title} is a single point of failure: it had no {noun} left to take over."


def _combine_single_points(run: Evidence, components: list[Component]) -> Suspect:
    changes = [_single_point(run, one).change for one in components]
    change = Change(
        boxes=tuple(box for one in changes for box in one.boxes),
        wires=tuple(wire for one in changes for wire in one.wires),
    )
    names = words([one.title for one in components])
    where = "outside the zone that was lost" if run.happens("dead-zone") else "left to take over"
    text, remedy = f"{names} had no machine {where}.", "to remove every single point of failure"
    return Suspect(components[0].id, text, remedy, change, symptom=f"{names} went down.")


def _single_point(run: Evidence, component: Component) -> Suspect:
    text = explain_loss(run, component, "replica" if component.role == "database" else "machine")
    count = component["replicas"] + 1 if component.role == "database" else component["machines"]
    zones = component.zones if component.zones[1:] else ZONES[: max(2, count)]
    spread = replace(component, zones=zones)
    if component.role == "database":
        remedy, replicas = "a synchronous replica in another zone", max(1, component["replicas"])
        suspect = with_settings(spread, text, remedy, replicas=replicas, synchronous=True)
        why = " The other shards hold other keys." * (component["shards"] > 1)
        return suspect.seen_as(f"{component.title} lost a machine whose data was needed.{why}")
    machines = max(2, component["machines"])
    remedy = f"{machines} machines in different zones"
    return complete(run, with_settings(spread, text, remedy, machines=machines))


def _unbalanced(run: Evidence, wire: Wire) -> Suspect:
    source, target = run.ends(wire)
    text = f"{source.title} can reach only the first machine of {target.title}, which stopped."
    balancer = edits.beside(run.design, "balancer", target.region, source)
    change = edits.insert(run.design, balancer, [wire])
    entry, onward = change.wires
    retrying = edits.rewired(onward, timeout_ms=run.short_timeout_ms(), attempts=3).wires
    remedy = "a load balancer that retries in between"
    return Suspect(wire.id, text, remedy, replace(change, wires=(entry, *retrying)))
