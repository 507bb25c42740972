"""What runs, but cannot do what it was drawn for. The judge takes such a design as it is."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.design import Box, Change, Design, Wire
from labs.catalog.studio.palette import ALL, PARTS
from labs.catalog.studio.places import one_way_us, places_of
from labs.catalog.studio.wiring import SERVICES, Wiring, carries, kept_s
from labs.studio import fixes
from labs.studio.verdict import Problem

# part -> why it may get nothing although it is wired
IDLE = {
    "queue": "A queue takes writes that may finish later, if the workers behind it can do them.",
    "cache": "A cache needs a wire to the box that has the data.",
    "provider": "Its setting must name a provider of the brief.",
}


def advice(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for rule in (_wires, _one_address, _idle, _few_machines):
        yield from (replace(problem, blocks=False) for problem in rule(design, wiring))


def removal(box: Box, text: str) -> Problem:
    fix = Change(remove=(box.id,))
    return Problem(text=text, box=box.id, fix_title=f"Remove {box.title}", fix=fix)


def _wires(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for wire in (wire for wires in wiring.out.values() for wire in wires):
        source, target = wiring.boxes[wire.source], wiring.boxes[wire.target]
        here, there = places_of(source, wiring.brief), places_of(target, wiring.brief)
        trip_ms = min(one_way_us(one, there[0]) for one in here) // 500
        if not any(carries(wire, task) for task in wiring.tasks):
            text = f"This wire carries “{wire['carries']}”, and the brief has no such request."
            title, fix = "Let it carry all requests", fixes.rewired(wire, carries=ALL)
        elif wire["timeout_ms"] <= trip_ms:
            text = f"The timeout ends before any answer can come: the way takes {trip_ms} ms."
            title, fix = "Wait for a second", fixes.rewired(wire, timeout_ms=1000)
        elif PARTS[source.part].placed == "everywhere" and there[0].zone and len(there) > 1:
            text = f"{source.title} can reach only the first machine of {target.title}."
            title = "Put a load balancer in between"
            between = fixes.beside(design, "balancer", target.region, source)
            fix = fixes.insert(design, between, [wire])
        else:
            continue
        yield Problem(text=text, wire=wire.id, fix_title=title, fix=fix)


def _one_address(design: Design, wiring: Wiring) -> Iterator[Problem]:
    names = next((box for box in wiring.boxes.values() if box.part == "dns"), None)
    for box, task in wiring.visits():
        ways = wiring.ways(box, task) if box.part == "people" else []
        doors = [one for one in ways if wiring.boxes[one.target].part not in ("cdn", "objects")]
        if len({door.target for door in doors}) > 1:
            between = names or fixes.beside(design, "dns", box.region, box)
            fix = fixes.insert(design, between, [one for one in doors if one.target != between.id])
            text = "People know one address for a request, so they use only one of these wires."
            yield Problem(text=text, wire=doors[-1].id, fix_title="Let DNS choose", fix=fix)


def _idle(design: Design, wiring: Wiring) -> Iterator[Problem]:
    visits = wiring.visits()
    if not visits or not all(wiring.serves(box, task) for box, task in visits):
        return  # the way is not finished yet, which is a problem of its own
    reached = {wiring.origin(box).id for box, _ in visits}
    keeping = {box.id for box, task in visits if kept_s(box, task)}
    for box in wiring.boxes.values():
        if wiring.origin(box).id not in reached:
            why = IDLE.get(box.part, "It needs wires from a caller, and to all that it must ask.")
            yield _connection(design, wiring, box, f"No request reaches {box.title}. {why}")
        elif box.part in ("cache", "cdn") and box.id not in keeping:
            yield removal(box, f"The brief lets {box.title} keep none of the answers that pass it.")


def _connection(design: Design, wiring: Wiring, box: Box, text: str) -> Problem:
    """Lead a wire that goes past the box into it, or finish a way that ends at a cache or at
    workers. Otherwise remove the box.
    """
    if wire := _shortcut(design, wiring, box):
        title = f"Lead the wire from {wiring.boxes[wire.source].title} through {box.title}"
        fix = Change(wires=(replace(wire, target=box.id),))
        return Problem(text=text, box=box.id, fix_title=title, fix=fix)
    last = wiring.boxes[wiring.behind(box.id)[-1]]
    database = next((one for one in wiring.boxes.values() if one.part == "database"), None)
    if last.part not in ("cache", "workers") or wiring.out[last.id] or database is None:
        return removal(box, text)
    title = f"Connect {last.title} to {database.title}"
    return Problem(text=text, box=box.id, fix_title=title, fix=fixes.join(design, last, database))


def _shortcut(design: Design, wiring: Wiring, box: Box) -> Wire | None:
    """A wire to something behind a box that nobody asks, if the box can take all its tasks."""
    if box.part in SERVICES or any(wire.target == box.id for wire in design.wires):
        return None
    behind, visits = wiring.behind(box.id), wiring.visits()
    for wire in (one for one in design.wires if one.target in behind and one.source not in behind):
        callers = [(one, task) for one, task in visits if one.id == wire.source]
        takes = [
            box.part in PARTS[caller.part].asks and wiring.serves(box, step)
            for caller, task in callers
            for step in wiring.steps(caller, task)
            if wire in wiring.taken(caller, step)
        ]
        if takes and all(takes):
            return wire
    return None


def _few_machines(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for box in wiring.boxes.values():
        zones = len(box.zones)
        used = len({place.zone for place in places_of(box, wiring.brief) if place.zone})
        if 0 < used < zones:
            more = {"replicas": zones - 1} if box.part == "database" else {"machines": zones}
            text = f"{box.title} has machines for only {used} of its {zones} zones."
            title = "Put a machine in each zone"
        elif box.part == "fleet" and box["most"] < box["machines"]:
            more = {"most": box["machines"]}
            text = f"The upper limit of {box.title} is below its lower limit."
            title = "Raise the upper limit"
        else:
            continue
        yield Problem(
            text=text, box=box.id, fix_title=title, fix=Change(boxes=(box.having(**more),))
        )
