"""A story as data that JSON can hold. Its texts quote a student's node, and are bounded."""

from typing import Literal

import msgspec

CLIENTS = "clients"  # they share a lane
FactKind = Literal["load", "change", "save", "send", "timer", "read", "print", "note", "error"]


class Fact(msgspec.Struct, frozen=True, omit_defaults=True):
    """One thing that a step did: "saves", "known = [5]"."""

    kind: FactKind
    verb: str
    text: str
    line: int = 0
    caller: int = 0  # the line that called its function, if several lines do
    fate: str = ""  # of a message that never arrived
    more: str = ""  # the rest of the text, for when the step is selected
    is_minor: bool = False  # the whole fact is for then


class Arrow(msgspec.Struct, frozen=True, omit_defaults=True):
    src: str  # a lane
    dst: str
    is_lost: bool = False


class Row(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A step of a node, or a fault."""

    t_us: int
    kind: str  # as in `steps.Step`
    title: str
    payload: str = ""  # of the message that began it
    lanes: tuple[str, ...] = ()  # where it happens
    away: tuple[str, ...] = ()  # the lanes that are down or paused after it
    arrows: tuple[Arrow, ...] = ()
    facts: tuple[Fact, ...] = ()
    lines: tuple[int, ...] = ()  # of the source, in the order in which they last ran


class Part(msgspec.Struct, frozen=True, kw_only=True):
    """The steps that are folded away, and the one that is told after them."""

    folded: tuple[Row, ...] = ()
    folded_count: int = 0  # a long run keeps fewer rows than this
    summary: str = ""  # of the folded steps
    row: Row


class Story(msgspec.Struct, frozen=True, kw_only=True):
    lanes: tuple[str, ...]
    parts: tuple[Part, ...]  # the last one is the violation
    open_lines: tuple[int, ...] = ()  # of the source, while no step is selected

    @property
    def has_lines(self) -> bool:
        return any(part.row.lines for part in self.parts)
