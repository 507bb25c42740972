"""What makes a brief a chapter of the shop that a student grows through the course."""

from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from labs.catalog.studio.design import Components, Document, Id, Wires, check_among
from labs.catalog.studio.palette import COMPONENT_TYPES, WIRE

Sentences = Annotated[str, Meta(max_length=600, pattern=r"^[^\x00\ud800-\udfff]*\Z")]


def list_settings() -> list[str]:
    """All that a chapter can open. A component's region and zones count as settings."""
    names = [f"wire.{setting.name}" for setting in WIRE]
    for part in COMPONENT_TYPES.values():
        places = {"zones": ("region", "zones"), "region": ("region",)}.get(part.placed, ())
        names += [f"{part.name}.{name}" for name in (*(s.name for s in part.settings), *places)]
    return names


class Delivery(Document, frozen=True, kw_only=True):
    """What a chapter adds to the design that arrives in it.

    Each end of a wire is a delivered component, a provider's name, `service` for every service
    that takes whole requests, or `database` for the database that leads.
    """

    boxes: Components = ()
    wires: Wires = ()


class Chapter(Document, frozen=True, kw_only=True):
    """See docs/extending/briefs.md. `parts` and `settings` stay open in all later chapters."""

    lesson: Annotated[str, Meta(pattern=r"^\d{1,3}\.\d{1,3}\Z")]
    trouble: Id
    task: Sentences
    hints: Annotated[tuple[Sentences, ...], Meta(max_length=3)] = ()
    concepts: tuple[Id, ...] = ()
    parts: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    survives: Sentences
    teaser: Sentences
    delivers: Delivery = Delivery()
    start_percent: Annotated[int, Meta(ge=0, le=99)] | UnsetType = UNSET
    unguided: bool = False  # nothing points to the move until the student asks for a hint
    predicts: bool = False  # the student first says which component will run out
    wires_by_hand: bool = False  # the board connects no new component

    def __post_init__(self) -> None:
        for part in self.parts:
            check_among("A part of the chapter", part, COMPONENT_TYPES)
        known = list_settings()
        for setting in self.settings:
            check_among("A setting of the chapter", setting, known)

    @property
    def rank(self) -> tuple[int, ...]:
        """Sorts 8.10 after 8.9."""
        return tuple(int(number) for number in self.lesson.split("."))
