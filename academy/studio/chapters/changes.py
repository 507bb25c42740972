"""The steps that lead from one design to another, also where two authors drew them."""

from msgspec.structs import replace

from labs.catalog.studio.design import Design
from labs.studio.repairs import describe_changes


def list_changes(before: Design, after: Design) -> list[str]:
    return describe_changes(align_ids(before, after), after)


def align_ids(design: Design, model: Design) -> Design:
    """Gives each component that the model lacks the id of a spare one there of the same type."""
    own, theirs = ({component.id for component in one.boxes} for one in (design, model))
    spare = [component for component in model.boxes if component.id not in own]
    ids = {component.id: component.id for component in design.boxes}
    for component in (one for one in design.boxes if one.id not in theirs):
        if twin := next((one for one in spare if one.part == component.part), None):
            ids[component.id] = twin.id
            spare.remove(twin)
    return Design(
        boxes=tuple(replace(one, id=ids[one.id], name=one.title) for one in design.boxes),
        wires=tuple(
            replace(wire, id=f"aligned-wire-{at}", source=ids[wire.source], target=ids[wire.target])
            for at, wire in enumerate(design.wires)
            if {wire.source, wire.target} <= own
        ),
    )
