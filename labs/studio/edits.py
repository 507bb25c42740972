"""Changes of a design that the board offers and the judge tries."""

from collections.abc import Iterator
from itertools import chain, count

from msgspec.structs import replace

from labs.catalog.studio.design import Change, Component, Design, Wire
from labs.catalog.studio.palette import ALL, COMPONENT_TYPES

COLUMN, ROW = 240, 140
FARTHEST = 80_000  # a new component stays on the board


def free_ids(design: Design, stem: str) -> Iterator[str]:
    taken = {component.id for component in design.boxes} | {wire.id for wire in design.wires}
    return (id for id in chain([stem], (f"{stem}{n}" for n in count(2))) if id not in taken)


def new_component(design: Design, part: str, region: str, x: int, y: int) -> Component:
    """At this place, or in the first free one below it."""
    x, y = (max(-FARTHEST, min(FARTHEST, one)) for one in (x, y))
    while any(
        abs(component.x - x) < COLUMN and abs(component.y - y) < ROW for component in design.boxes
    ):
        y += ROW
    title, taken = COMPONENT_TYPES[part].title, {component.name for component in design.boxes}
    name = next(
        one for one in chain([title], (f"{title} {n}" for n in count(2))) if one not in taken
    )
    return Component(id=next(free_ids(design, part)), part=part, name=name, x=x, y=y, region=region)


def join(design: Design, source: Component, target: Component) -> Change:
    wire = Wire(id=next(free_ids(design, "wire")), source=source.id, target=target.id)
    return Change(boxes=() if target in design.boxes else (target,), wires=(wire,))


def beside(design: Design, part: str, region: str, other: Component) -> Component:
    return new_component(design, part, region, other.x + COLUMN, other.y)


def insert(design: Design, between: Component, wires: list[Wire]) -> Change:
    """A component takes these wires over from their source, which then asks that component."""
    first = wires[0]
    there = (one for one in design.wires if (one.source, one.target) == (first.source, between.id))
    entry = next(there, replace(first, id=next(free_ids(design, "wire")), target=between.id))
    onward = (
        replace(one, source=between.id, settings={"carries": one["carries"]}) for one in wires
    )
    return Change(boxes=(between,), wires=(*rewired(entry, carries=ALL).wires, *onward))


def bypass(design: Design, component: Component) -> Change:
    """Remove a component, with its workers if it is a queue, and wire its callers past it."""
    parts = {one.id: one.part for one in design.boxes}
    asked = (wire.target for wire in design.wires if wire.source == component.id)
    gone = (component.id, *(id for id in asked if parts[id] == "workers"))
    joined, ids = {(wire.source, wire.target) for wire in design.wires}, free_ids(design, "wire")
    downstream = {wire.target: None for wire in design.wires if wire.source in gone}
    wires = (
        replace(wire, id=next(ids), target=target)
        for wire in design.wires
        if wire.target == component.id
        for target in downstream
        if parts[target] in COMPONENT_TYPES[parts[wire.source]].asks
        and (wire.source, target) not in joined
    )
    return Change(wires=tuple(wires), remove=gone)


def rewired(wire: Wire, **settings: bool | int | str) -> Change:
    return Change(wires=(replace(wire, settings=wire.settings | settings),))
