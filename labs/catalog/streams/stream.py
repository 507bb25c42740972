"""A stream processor counts today's payments in windows while they arrive.

The watermark is the newest event time minus an allowance, and it never goes back. A window closes
when the watermark reaches its end. An event for a closed window is late: it is dropped, or the
result is corrected. Position and windows are saved together, so a restart counts nothing twice.

Source: Akidau et al., "The Dataflow Model", VLDB 2015, sections 1.3 and 2.3.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import astuple, replace

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import TODAY
from labs.catalog.streams.log import fetch
from labs.catalog.streams.windows import Window, Windowing, in_seconds, merge
from labs.engine.node import Context, Node

DROP, UPDATE = POLICIES = ("drop", "update")
COUNTED, CORRECTED, DROPPED = FATES = ("counted", "corrected", "dropped")  # the worst is last
KEEP_MS = 30_000  # behind the watermark; older windows are forgotten and cannot be corrected
IDLE_MS = 4000  # a phone is idle if its newest event is so much older than the newest of all
PAGE = 20
ARRIVALS_MAX = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class StreamConfig:
    windowing: Windowing
    allowance_ms: int
    late_events: str
    event_time: bool
    per_phone: bool
    ignore_idle: bool


class Arrival(NamedTuple):
    account: str
    event_ms: int
    fate: str


class Progress(NamedTuple):
    processing_ms: int
    watermark_ms: int


class Stream(Node):
    class Disk(msgspec.Struct):
        allowance_ms: int = 0
        late_events: str = ""  # empty before the first start
        position: int = TODAY
        newest_ms: tuple[int, ...] = (0,) * len(m.ACCOUNTS)
        watermark_ms: int = 0
        windows: tuple[Window, ...] = ()
        arrivals: tuple[Arrival, ...] = ()
        progress: tuple[Progress, ...] = ()  # at each arrival
        late: int = 0
        dropped: int = 0
        waited_ms: int | None = None  # from the end of the window that closed last to its result

    config: StreamConfig
    disk: Disk

    def on_start(self, ctx: Context) -> None:
        if not self.disk.late_events:
            self.disk = self.Disk(self.config.allowance_ms, self.config.late_events)
        self.follow(ctx)

    def on_message(self, src: str, body: m.Events, ctx: Context) -> None:
        if body.after != self.disk.position:
            return
        for payment in body.payments:
            self.process(payment, ctx)
        self.follow(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.follow(ctx)

    def follow(self, ctx: Context) -> None:
        ctx.sync()
        fetch("follow", self.disk.position, PAGE, ctx)

    def process(self, payment: m.Payment, ctx: Context) -> None:
        disk = self.disk
        at_ms = payment.happened_ms if self.config.event_time else ctx.now_us // 1000
        windows = self.config.windowing.assign(payment.account, at_ms)
        fate = max((self.count(window, at_ms, ctx) for window in windows), key=FATES.index)
        disk.position += 1
        disk.late += fate != COUNTED
        disk.dropped += fate == DROPPED
        # Many are removed at once, because a list that only grew is cheap to send.
        if len(disk.arrivals) >= ARRIVALS_MAX:
            disk.arrivals = disk.arrivals[ARRIVALS_MAX // 4 :]
            disk.progress = disk.progress[ARRIVALS_MAX // 4 :]
        disk.arrivals += (Arrival(payment.account, payment.happened_ms, fate),)
        disk.newest_ms = tuple(
            max(newest_ms, at_ms) if account == payment.account else newest_ms
            for account, newest_ms in zip(m.ACCOUNTS, disk.newest_ms, strict=True)
        )
        self.advance(ctx)
        disk.progress += (Progress(ctx.now_us // 1000, disk.watermark_ms),)

    def count(self, new: Window, at_ms: int, ctx: Context) -> str:
        """Put an event into one of its windows, and return its fate there."""
        disk = self.disk
        window, others = merge(disk.windows, new)
        passed = window.end_ms <= disk.watermark_ms
        expired = at_ms <= disk.watermark_ms - KEEP_MS
        if not (passed or expired or window.closed_ms):
            fate = COUNTED
        elif disk.late_events == UPDATE and not expired:
            # A session that now reaches past the watermark is open again.
            fate, window = CORRECTED, replace(window, closed_ms=ctx.now_us // 1000 if passed else 0)
            ctx.note("corrected", window=window.words(), count=window.count)
        else:
            ctx.note("late_dropped", at=in_seconds(at_ms), watermark=in_seconds(disk.watermark_ms))
            if window.account or window.end_ms <= disk.watermark_ms - KEEP_MS:
                return DROPPED
            fate = DROPPED
            window = replace(window, count=window.count - 1, dropped=window.dropped + 1)
        disk.windows = tuple(sorted([*others, window]))
        return fate

    def progress_ms(self) -> int:
        """The event time that the watermark follows."""
        times = self.disk.newest_ms
        if not self.config.per_phone:
            return max(times)
        return min(ms for ms in times if not self.config.ignore_idle or max(times) - ms < IDLE_MS)

    def advance(self, ctx: Context) -> None:
        disk = self.disk
        disk.watermark_ms = max(disk.watermark_ms, self.progress_ms() - disk.allowance_ms)
        windows = [self.close_if_due(window, ctx) for window in disk.windows]
        disk.windows = tuple(one for one in windows if one.end_ms > disk.watermark_ms - KEEP_MS)

    def close_if_due(self, window: Window, ctx: Context) -> Window:
        if window.closed_ms or window.end_ms > self.disk.watermark_ms:
            return window
        now_ms = ctx.now_us // 1000
        self.disk.waited_ms = now_ms - window.end_ms
        waited = in_seconds(round(self.disk.waited_ms, -2))
        ctx.note("window_closed", window=window.words(), count=window.count, waited=waited)
        return replace(window, closed_ms=now_ms)

    def set_allowance(self, ms: int, ctx: Context) -> str:
        self.disk.allowance_ms = ms
        self.advance(ctx)
        ctx.sync()
        return f"The watermark now allows for delays of {in_seconds(ms)} s"

    def handle_late(self, policy: str, ctx: Context) -> str:
        self.disk.late_events = policy
        ctx.sync()
        return "Late events now " + ("get dropped" if policy == DROP else "correct the result")

    def recount(self, ctx: Context) -> str:
        self.disk = self.Disk(self.disk.allowance_ms, self.disk.late_events)
        self.follow(ctx)
        return "The stream forgets its windows and reads today's events again"

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "stream",
            "says": f"{disk.late} late",
            "read": disk.position - TODAY,
            "watermark_ms": disk.watermark_ms,
            "allowance_ms": disk.allowance_ms,
            "late_events": disk.late_events,
            "late": disk.late,
            "dropped": disk.dropped,
            "waited_ms": disk.waited_ms,
            "windows": tuple(map(astuple, disk.windows)),
            "arrivals": disk.arrivals,
            "progress": disk.progress,
        }
