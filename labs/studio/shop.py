"""The shop that a student grows through the course: how a design gets into the next chapter."""

from contextlib import suppress

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.chapter import Delivery
from labs.catalog.studio.design import Change, Component, Design, Wire, changed
from labs.catalog.studio.palette import COMPUTE
from labs.catalog.studio.wiring import Wiring
from labs.engine.errors import ParameterError
from labs.studio import edits
from labs.studio.ladder import list_chapters, list_earlier, list_open, read_solution
from labs.studio.problems import problems

__all__ = [
    "carry", "count_gain", "list_chapters", "list_open", "make_start",
    "read_solution",
]  # fmt: skip

BOX_WIDTH, BOX_HEIGHT = 160, 96  # as the board draws a component
REPAIRS_MAX = 30
ONE_MACHINE = Design(
    boxes=(
        Component(id="people", part="people", name="Customers"),
        Component(id="shop", part="service", name="Shop", x=2 * edits.COLUMN),
        Component(id="database", part="database", name="Database", x=3 * edits.COLUMN),
    ),
    wires=(
        Wire(id="people-shop", source="people", target="shop"),
        Wire(id="shop-database", source="shop", target="database"),
    ),
)


def make_start(brief: Brief) -> Design:
    """Our design of the previous chapter, as it arrives in this one."""
    earlier = list_earlier(brief)
    return _deliver(read_solution(earlier[-1].slug).design if earlier else ONE_MACHINE, brief)


def count_gain(mark_percent: int, start_percent: int) -> int:
    """The share of the way from the design that we hand out to the full mark, in percent."""
    return max(0, 100 * (mark_percent - start_percent) // (100 - start_percent))


def carry(design: Design, brief: Brief) -> Design | None:
    """A design of the previous chapter as it arrives in this one: with what the chapter delivers,
    with no problem that blocks, and without overlaps. None if it is beyond repair.
    """
    with suppress(ParameterError):  # it would have too many components or wires
        design = _deliver(design, brief)
        for _ in range(REPAIRS_MAX):
            blocking = next((one for one in problems(design, brief) if one.blocks), None)
            if blocking is None:
                return _spread(design)
            design = changed(design, blocking.fix)
    return None


def _deliver(design: Design, brief: Brief) -> Design:
    """A design that has a delivered component already keeps its own, so this can be repeated."""
    delivery = brief.chapter.delivers if brief.chapter else Delivery()
    wiring = Wiring(design, brief)
    ends, new = _find_roles(wiring), set()
    anchor = next(iter(ends["service"]), ONE_MACHINE.boxes[1])
    for box in delivery.boxes:
        if twin := _find_twin(wiring, box):
            ends[box.id] = [twin]
            continue
        x = anchor.x + box.x
        place = edits.new_component(design, box.part, box.region, x, anchor.y + box.y)
        added = replace(box, id=next(edits.free_ids(design, box.id)), x=place.x, y=place.y)
        if box.role == "database" and ends["database"]:
            added = _match_leader(added, ends["database"][0])
        design, ends[box.id] = changed(design, Change(boxes=(added,))), [added]
        new.add(box.id)
    for wire in delivery.wires:
        if new & {wire.source, wire.target}:
            design = _connect(design, wire, ends.get(wire.source, []), ends.get(wire.target, []))
    return design


def _find_roles(wiring: Wiring) -> dict[str, list[Component]]:
    """The components that the end of a delivered wire can stand for."""
    visits = wiring.visits()
    services = {one.id: one for one, task in visits if one.part in COMPUTE and not task.need}
    leaders = [wiring.origin(one) for one, _ in visits if one.role == "database"]
    providers = {one["provider"]: [one] for one in wiring.of_type("provider")}
    return providers | {"service": list(services.values()), "database": leaders[:1]}


def _find_twin(wiring: Wiring, box: Component) -> Component | None:
    others = wiring.of_type(*(COMPUTE if box.part in COMPUTE else (box.part,)))
    if box.role == "provider":
        return next((one for one in others if one["provider"] == box["provider"]), None)
    return next((one for one in others if one.region == box.region), None)


def _match_leader(replica: Component, leader: Component) -> Component:
    """A delivered database is set up like the one that it follows, except for what it sets."""
    return replace(replica, settings=leader.settings | replica.settings)


def _connect(
    design: Design, wire: Wire, sources: list[Component], targets: list[Component]
) -> Design:
    for source in sources:
        for target in targets:
            id = next(edits.free_ids(design, wire.id))
            added = replace(wire, id=id, source=source.id, target=target.id)
            design = changed(design, Change(wires=(added,)))
    return design


def _spread(design: Design) -> Design:
    """Moves each component that covers an earlier one to the first free place below it."""
    placed: list[Component] = []
    for box in design.boxes:
        if any(is_overlap(box, one) for one in placed):
            free = edits.new_component(design, box.part, box.region, box.x, box.y)
            design = changed(design, Change(boxes=(replace(box, x=free.x, y=free.y),)))
        placed.append(design.boxes[len(placed)])
    return design


def is_overlap(one: Component, other: Component) -> bool:
    return abs(one.x - other.x) < BOX_WIDTH and abs(one.y - other.y) < BOX_HEIGHT
