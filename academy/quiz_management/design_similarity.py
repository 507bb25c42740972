"""Recognises a copy of a reference design.

Right answers to a brief have much the same components, wires and sizes, so those never count. Only
the author's arbitrary choices do: the ids in the file, the names, and the finely tuned numbers.
"""

from collections.abc import Sequence

from labs.catalog.studio.design import Component, Design, Wire
from labs.catalog.studio.free_play import FIRST_DESIGN

WIRES_MIN = 3
CHOICES_MIN = 6
# The brief or the judge's advice leads everybody to the same values for these.
DICTATED = frozenset({"machines", "replicas", "shards", "ttl_s", "attempts", "requests"})


def is_copy(design: Design, reference: Design, handed_out: Sequence[Design] = ()) -> bool:
    """What the reference shares with a design that was `handed_out` does not count."""
    wires = collect_wire_ids(design) & collect_wire_ids(reference)
    wires = wires.difference(*map(collect_wire_ids, handed_out))
    is_imported = len(wires) >= WIRES_MIN and not wires <= collect_wire_ids(FIRST_DESIGN)
    choices = collect_choices(design) & collect_choices(reference)
    choices = choices.difference(*map(collect_choices, handed_out))
    return is_imported or len(choices) >= CHOICES_MIN


def collect_wire_ids(design: Design) -> set[tuple[str, str, str]]:
    """The board makes ids of another form than a reference has, and renaming keeps them."""
    return {(wire.id, wire.source, wire.target) for wire in design.wires}


def collect_choices(design: Design) -> set[tuple[str, str | int]]:
    choices: set[tuple[str, str | int]] = {
        (component.part, name)
        for component in design.boxes
        if (name := component.title.lower()) != component.part
        and name not in component.type.title.lower()
        and component.part != "provider"  # the brief names it
    }
    items: tuple[Component | Wire, ...] = (*design.boxes, *design.wires)
    return choices | {
        (setting, value)
        for item in items
        for setting, value in item.settings.items()
        if type(value) is int and setting not in DICTATED
    }
