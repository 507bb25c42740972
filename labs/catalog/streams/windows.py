"""Which windows an event belongs to. The stream and the batch job both use this code.

A window includes its start and excludes its end. Sessions belong to one account: each event opens a
session as long as the pause, and sessions that overlap become one.

Source: Akidau et al., "The Dataflow Model", VLDB 2015, sections 1.2 and 2.2.
"""

from collections.abc import Iterable
from dataclasses import dataclass

import msgspec

TUMBLING, SLIDING, SESSION = SHAPES = ("tumbling", "sliding", "session")


def in_seconds(ms: int) -> str:
    return f"{ms / 1000:g}"


class Window(msgspec.Struct, frozen=True, array_like=True, order=True):
    start_ms: int
    end_ms: int
    account: str = ""  # of a session
    count: int = 1
    dropped: int = 0
    closed_ms: int = 0  # the processing time of its newest result; 0 while it is open

    def words(self) -> str:
        what = f"{self.account}'s session" if self.account else "the window"
        return f"{what} from {in_seconds(self.start_ms)} to {in_seconds(self.end_ms)} s"

    def joins(self, other: Window) -> bool:
        if not self.account:
            return self.start_ms == other.start_ms
        overlap = self.start_ms < other.end_ms and other.start_ms < self.end_ms
        return overlap and self.account == other.account


@dataclass(frozen=True, slots=True, kw_only=True)
class Windowing:
    shape: str
    size_ms: int
    pause_ms: int

    def assign(self, account: str, at_ms: int) -> list[Window]:
        """The windows of one event. Sliding windows begin every half length, the first at 0."""
        if self.shape == SESSION:
            return [Window(at_ms, at_ms + self.pause_ms, account)]
        step_ms = self.size_ms // 2 if self.shape == SLIDING else self.size_ms
        starts = range(at_ms - at_ms % step_ms, max(at_ms - self.size_ms, -1), -step_ms)
        return [Window(start_ms, start_ms + self.size_ms) for start_ms in starts]


def merge(windows: Iterable[Window], new: Window) -> tuple[Window, list[Window]]:
    """The new window united with all that it joins, and the other windows."""
    united, others = new, []
    for one in windows:
        if not one.joins(new):
            others.append(one)
            continue
        united = Window(
            min(united.start_ms, one.start_ms),
            max(united.end_ms, one.end_ms),
            one.account,
            united.count + one.count,
            united.dropped + one.dropped,
            max(united.closed_ms, one.closed_ms),
        )
    return united, others
