"""The phones pay by a timetable, so that the reader can compare watermarks on the same payments.

One payment arrives promptly in every second, and moves the watermark on. A weak signal delays five
others, and a tunnel delays Ana's. The owner's dashboard shows the first two windows.
"""

from typing import Any, NamedTuple

from labs.catalog.streams import messages as m
from labs.catalog.streams.phone import Phone, event_time_ms
from labs.catalog.streams.windows import TUMBLING
from labs.engine.network import LinkSpec
from labs.engine.node import Context

TOPIC = "dashboard"
PRESET = {"topic": TOPIC, "readers": "counters", "shape": TUMBLING, "window_s": 4}
LINK = LinkSpec(latency_us=200_000, jitter_us=0)
PRICE = 10  # euros, of every payment
WINDOWS_SHOWN = 2
ALLOWANCES_MS = tuple(range(0, 7000, 1000))
LAST_MS = 14_500  # this payment closes the second window under the longest allowance
TUNNEL_S = 6
LIMITS = {"wait_ms": 3000, "corrections": 1}
# For each phone, the event time of each payment and how long its signal delays it.
TIMETABLE = {
    "Ana": {3000: 0},
    "Ben": dict.fromkeys(range(500, LAST_MS + 1, 1000), 0)
    | {1000: 1000, 2000: 3000, 5000: 1000, 6000: 2000, 7000: 3000},
}
CONSTANTS = {
    "price": PRICE,
    "windows": WINDOWS_SHOWN,
    "allowance_ms_max": max(ALLOWANCES_MS),
    "last_ms": LAST_MS,
    "travel_ms": 2 * LINK.latency_us // 1000,  # from a phone through the log to the stream
    "limits": LIMITS,
}


class Upload(NamedTuple):
    event_ms: int
    sent_ms: int  # 0 while the phone holds the payment


class TimetabledPhone(Phone):
    class Disk(Phone.Disk):
        uploads: tuple[Upload, ...] = ()

    disk: Disk

    def on_start(self, ctx: Context) -> None:
        self.plan_payment(ctx)
        self.upload(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "timetable":
            super().on_timer(timer, ctx)
            return
        if ctx.me == "Ana":
            self.enter_tunnel(TUNNEL_S, ctx)
        event_ms = event_time_ms(ctx)
        self.disk.uploads += (Upload(event_ms, 0),)
        self.add_payment(m.DEPOSIT, PRICE, TIMETABLE[ctx.me].get(event_ms, 0), ctx)
        self.plan_payment(ctx)
        self.upload(ctx)

    def plan_payment(self, ctx: Context) -> None:
        if later := [ms for ms in TIMETABLE[ctx.me] if ms * 1000 > ctx.now_us]:
            ctx.set_timer("timetable", min(later) * 1000 - ctx.now_us)

    def upload(self, ctx: Context) -> None:
        disk, now_ms = self.disk, ctx.now_us // 1000
        if not self.memory.in_tunnel:
            due = {one.payment.happened_ms for one in disk.outbox if one.due_ms <= now_ms}
            disk.uploads = tuple(
                one._replace(sent_ms=one.sent_ms or now_ms) if one.event_ms in due else one
                for one in disk.uploads
            )
        super().upload(ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"uploads": self.disk.uploads}
