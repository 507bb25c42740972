"""What all servers of this lab share: settings, a journal for the panels, and a point to hang at.

The moments in which a crash matters are too short to hit with a click. So a server can be told to
hang at such a point. It then does nothing until somebody stops it and starts it again.
"""

from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.engine.node import Context, Node

BEFORE, AFTER, HALFWAY = POINTS = ("before the commit", "after the commit", "halfway")
COMMITTED, ABORTED = "committed", "aborted"
JOURNAL_MAX = 16


class Line(NamedTuple):
    who: str
    step: str
    result: str


class DataRow(NamedTuple):
    name: str
    value: int | str
    state: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Config:
    name: str
    latency_us: int
    rules: frozenset[str]  # the switches that are on
    by_hand: bool = False  # a program sends each statement only when the student says so

    @property
    def retry_us(self) -> int:
        return 4 * self.latency_us


class Server(Node):
    ROLE: ClassVar[str]

    class Memory(msgspec.Struct):
        hang_at: str = ""
        hangs: bool = False
        journal: tuple[Line, ...] = ()

    config: Config

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.memory.hangs:
            self.on_received(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not self.memory.hangs:
            self.on_due(timer, ctx)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        raise NotImplementedError

    def on_due(self, timer: str, ctx: Context) -> None:
        """A timer ran out, and the server does not hang."""

    def follows(self, rule: str) -> bool:
        return rule in self.config.rules

    def hangs_at(self, point: str, ctx: Context) -> bool:
        if self.memory.hang_at != point:
            return False
        self.memory.hangs = True
        ctx.note("hung", point=point)
        return True

    def record(self, who: str, step: str, result: str) -> None:
        self.memory.journal = (*self.memory.journal, Line(who, step, result))[-JOURNAL_MAX:]

    def shown(self, says: str, **fields: Any) -> dict[str, Any]:
        return {"role": "hung" if self.memory.hangs else self.ROLE, "says": says, **fields}
