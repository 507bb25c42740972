"""Causes in how one component calls another: timeouts, retries, guards, fallbacks and distance."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from labs.catalog.studio.design import Component, Wire
from labs.catalog.studio.palette import WIRE
from labs.catalog.studio.services import COLD_START_US
from labs.catalog.studio.wiring import Wiring
from labs.engine import regions
from labs.engine.faults import words
from labs.parts.clients.browsers import count_round_trips
from labs.studio import edits
from labs.studio.causes.components import with_cdn, with_queue
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.load import own_jobs, relieve
from labs.studio.causes.remedies import Suspect

GUARDS = {"under_way_max": "bulkhead", "breaker_failures": "circuit breaker"}
LOOSEST = {one.name: one.max or 0 for one in WIRE}
CACHE_TIMEOUT_MS = 100  # a cache answers in a few ms, or not at all


class Delay(NamedTuple):
    """`text` says only what was measured."""

    took_ms: int
    text: str
    suspects: Iterable[Suspect] = ()


def providers(run: Evidence) -> Iterator[Suspect]:
    brief = run.wiring.brief
    for wire in run.wires:
        source, component = run.ends(wire)
        if component not in run.of_type("provider") or run.is_queued(source):
            continue
        if run.longest_work_ms(component) <= run.limit_ms and not run.is_overloaded(component):
            continue
        short_ms = min(wire["timeout_ms"], run.short_timeout_ms())
        if not any(one.optional and one.name == component["provider"] for one in brief.providers):
            if any(kind.may_wait(component["provider"]) for kind in brief.requests):
                trouble = f"{component.title} could not keep up"
                text = f"{trouble}, and no queue stands between it and {source.title}."
                symptom = f"{trouble}, and {source.title} waited for it."
                yield with_queue(run, source, text, wire).seen_as(symptom)
        elif wire["fallback"] and wire["timeout_ms"] < run.limit_ms // 2 and run.list_busy():
            continue  # the fallback comes in time, unless the request has also queued
        elif short_ms < wire["timeout_ms"] or not wire["fallback"]:
            text = (
                f"{component.title} was slow, and {run.name(wire)} has a timeout of "
                f"{wire['timeout_ms']:,} ms{'' if wire['fallback'] else ' and no fallback'}."
            )
            change = edits.rewired(wire, timeout_ms=short_ms, fallback=True)
            yield Suspect(wire.id, text, f"a fallback after {short_ms:,} ms", change)


def wires(run: Evidence) -> Iterator[Suspect]:
    for wire in run.wires:
        if run.count_harmful_timeouts(wire):
            is_dead = run.has_stopped(run.ends(wire)[1])
            if is_dead:
                yield from _from_further_up(run, wire)
            yield from _to_stopped(run, wire) if is_dead else _too_short(run, wire)
        for name in (name for name in GUARDS if wire[name] and run.counted(wire, "unsent")):
            text = f"The {GUARDS[name]} of {run.name(wire)}, set to {wire[name]}, refused calls."
            change = edits.rewired(wire, **{name: LOOSEST[name]})
            yield Suspect(wire.id, text, f"a {GUARDS[name]} of {LOOSEST[name]}", change)


def list_callers(wiring: Wiring, wire: Wire) -> list[Wire]:
    """The wires whose calls wait for a call on this one. Nobody waits behind a queue."""
    found = [wire]
    for one in found:
        source = wiring.components.get(one.source)
        if source and source.role not in ("queue", "database"):
            inbound = (w for wires in wiring.out.values() for w in wires if w.target == source.id)
            found += [other for other in inbound if other not in found]
    return found[1:]


def _from_further_up(run: Evidence, wire: Wire) -> Iterator[Suspect]:
    """Where a caller retries already, the remedy is a shorter timeout or more attempts there."""
    target = run.ends(wire)[1]
    layers = [one for one in list_callers(run.wiring, wire) if one["attempts"] > 1]
    if target.role == "cache" and wire["timeout_ms"] > CACHE_TIMEOUT_MS:
        text = (
            f"Calls went to a machine of {target.title} that had stopped, and {run.name(wire)} has "
            f"a timeout of {wire['timeout_ms']:,} ms."
        )
        change = edits.rewired(wire, timeout_ms=CACHE_TIMEOUT_MS)
        yield Suspect(wire.id, text, f"a timeout of {CACHE_TIMEOUT_MS} ms", change)
    for layer in layers if wire["attempts"] == 1 else ():
        text = (
            f"Calls went to a machine of {target.title} that had stopped, and {run.name(layer)} "
            f"did not outlast that with {layer['attempts']} attempts of {layer['timeout_ms']:,} ms."
        )
        longest_ms = max(50, run.limit_ms // LOOSEST["attempts"] // 50 * 50)
        for timeout_ms in (min(layer["timeout_ms"], longest_ms), longest_ms):
            change = edits.rewired(layer, timeout_ms=timeout_ms, attempts=LOOSEST["attempts"])
            yield Suspect(layer.id, text, f"more attempts of {timeout_ms:,} ms", change)


def _to_stopped(run: Evidence, wire: Wire) -> Iterator[Suspect]:
    """The first remedy changes only what is plainly wrong, and the second all that could help."""
    timeout_ms, attempts = wire["timeout_ms"], wire["attempts"]
    outer = (one["timeout_ms"] for one in run.wires if one.target == wire.source)
    is_long = 2 * timeout_ms > min([run.limit_ms, *outer])
    faults = {
        f"a timeout of {timeout_ms:,} ms that leaves no time for a retry": is_long,
        "only one attempt": attempts == 1,
        "no health checks": not wire["checks"],
    }
    found = words([fault for fault in faults if faults[fault]])
    found = found or f"only {attempts} attempts of {timeout_ms:,} ms each"
    text = f"Calls went to a machine that had stopped, and {run.name(wire)} has {found}."
    symptom = f"Calls on {run.name(wire)} went to a machine that had stopped."
    short_ms = min(timeout_ms, run.short_timeout_ms())
    for new_ms, more in ((short_ms if is_long else timeout_ms, max(2, attempts)), (short_ms, 4)):
        remedies = {
            f"a timeout of {new_ms:,} ms": new_ms < timeout_ms,
            f"{more} attempts": more > attempts,
            "health checks": not wire["checks"],
        }
        change = edits.rewired(wire, timeout_ms=new_ms, attempts=more, checks=True)
        remedy = words([one for one in remedies if remedies[one]])
        yield Suspect(wire.id, text, remedy, change, symptom)


def _too_short(run: Evidence, wire: Wire) -> Iterator[Suspect]:
    downstream = run.wiring.downstream(wire.target)
    # A longer timeout downstream may only have inherited this wire's deadline.
    shorter = [other for other in run.wires if other["timeout_ms"] <= wire["timeout_ms"]]
    if any(run.counted(other, "timeouts") for other in shorter if other.source in downstream):
        return
    # Likewise, this wire may only have inherited the deadline of a caller.
    callers = (one for one in list_callers(run.wiring, wire) if run.counted(one, "timeouts"))
    if any(one["timeout_ms"] < wire["timeout_ms"] for one in callers):
        return
    text = f"Calls ran into the timeout of {wire['timeout_ms']:,} ms on {run.name(wire)}."
    longest_ms = max(4 * wire["timeout_ms"], run.limit_ms)
    # A wire that retries must keep time for its other attempts.
    shorter_ms = (3 * wire["timeout_ms"] // 2, 2 * wire["timeout_ms"]) * (wire["attempts"] > 1)
    for longer_ms in (min(10_000, ms) for ms in (*shorter_ms, longest_ms)):
        change = edits.rewired(wire, timeout_ms=longer_ms)
        yield Suspect(wire.id, text, f"a timeout of {longer_ms:,} ms", change)


def blame_longest_delay(run: Evidence) -> Iterable[Suspect]:
    return find_longest_delay(run).suspects


def find_longest_delay(run: Evidence) -> Delay:
    """Where a request that somebody waited for lost the most time at once."""
    awaited = [one for one in run.components if not run.is_queued(one)]
    delays = (d for one in awaited for find in (_inside, _distances) for d in find(run, one))
    return max(delays, key=lambda delay: delay.took_ms)


def _inside(run: Evidence, component: Component) -> Iterator[Delay]:
    """Work counts half, because its longest draw is rare and no setting shortens it."""
    wait_ms, work_ms = run.longest_wait_ms(component), run.longest_work_ms(component)
    title = component.title
    awaited_ms = max((w["timeout_ms"] for w in run.wires if w.target == component.id), default=0)
    text = f"Requests queued at {title} for up to {wait_ms:,} ms."
    yield Delay(min(wait_ms, awaited_ms), text, relieve(run, component, text))
    text, jobs = f"The work at {title} took up to {work_ms:,} ms.", own_jobs(run, component)
    queued = [with_queue(run, component, text + jobs)] if jobs else []
    yield Delay(min(work_ms // 2, awaited_ms), text, queued)
    if cold := sum(one.cold_starts for one in run.diagnostics(component)):
        cold_ms = COLD_START_US // 1000
        text = f"{cold:,} of the requests waited {cold_ms} ms for a cold start at {title}."
        yield Delay(cold_ms, text)


def _distances(run: Evidence, component: Component) -> Iterator[Delay]:
    """The round trips of each task on the wire that a machine prefers, or to its leader."""
    if component.role == "queue":
        return
    for config in (server.config for server in run.servers[component.id]):
        here = regions.PLACES[config.region][0]
        if component.role == "database":
            leader = run.wiring.origin(component)
            text = f"{component.title} in {here} is far from its leader {leader.title}."
            trip_ms = regions.one_way_us(component.region, leader.region) // 500
            yield Delay(trip_ms, text)
        for task in (task for task in config.ways if task in config.kinds):
            index = config.ways[task][0][0]
            trips = (
                count_round_trips(config.kinds[task].answer_bytes) if config.role == "people" else 1
            )
            route, server = config.routes[index], config.calls[index].servers[0]
            took_ms = trips * route.round_trip_us // 1000
            target = run.wiring.components[server.partition(".")[0]]
            text = f"{target.title} is far from {here}: the round trips alone took {took_ms:,} ms."
            is_public = config.role == "people" and config.kinds[task].public
            yield Delay(took_ms, text, with_cdn(run, route.wire, text) if is_public else ())
