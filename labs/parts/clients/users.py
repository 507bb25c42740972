"""Those who ask: people of one region, or all there are.

Open users come at a rate, whether or not the answers come. Closed users ask, wait for the answer,
think, and ask again: while answers are slow, they ask less. Several kinds of requests come in the
shares that `kinds` says.

How many there are can follow a curve: a ramp, a spike, a day. The next arrival of open users may be
drawn anew at any moment, since exponential times have no memory. So their rate follows the curve
every 100 ms.

Parameters, curves and actions multiply, so the load is capped here, where they all meet. A note
says so for as long as the cap holds requests back.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.engine.workload import Popularity
from labs.parts.calls.rpc_client import AMPLIFICATION, FOREVER_US, Call, RpcClient
from labs.parts.clients.experiment import Experiment
from labs.parts.messages import DEGRADED, OK, Reply, Request
from labs.parts.servers import service_time

# after so long, so many percent of the usual load; between two points it changes evenly
Curve = tuple[tuple[int, int], ...]
SHIFT_US = 100_000
BURST_US = 200_000  # closed users may run so far ahead of the cap
CAP_NOTE_US = 10_000_000  # between two notes about the cap
DEGRADED_PERCENT = "degraded_percent"


def interpolate_percent(curve: Curve, t_us: int) -> int:
    """Return a curve's value at a moment. It is level before its first point and after its last."""
    before_us, before = curve[0]
    for at_us, percent in curve:
        if t_us < at_us:
            passed_us, span_us = max(0, t_us - before_us), at_us - before_us
            return before + (percent - before) * passed_us // span_us if span_us else percent
        before_us, before = at_us, percent
    return before


class UsersConfig(msgspec.Struct, frozen=True, kw_only=True):
    """`people` 0: open users, `rate_per_s` of them. Else so many closed ones, who think
    `think_us` on average. `curve` begins with the run, and anew after each `period_us`. `counted`:
    measures the requests at counted servers for each of theirs, and the share of degraded answers.
    `rate_max_per_s`: the most that the engine can simulate of this graph (`CHUNK_STEPS_MAX`); it
    also bounds the number of closed users. The default is enough for a single server.
    """

    calls: tuple[Call, ...] = ()  # a graph fills them in
    rate_per_s: int = 100
    people: int = 0
    think_us: int = 1_000_000
    curve: Curve = ()
    period_us: int = 0  # 0: the end of the curve lasts
    kinds: tuple[tuple[str, int], ...] = (("page", 1),)
    popularity: Popularity = Popularity(kind="zipf", keys=1000)
    names: tuple[str, ...] = ()  # of the keys, where `k0`, `k1` will not do
    burst: int = 1  # so many requests for one key come at once, and so many fewer times
    counted: bool = False
    rate_max_per_s: int = 20_000


class Users(RpcClient):
    """Timers besides those of its base: `arrive`; for closed users one for each person; `shift`
    while the load follows a curve.
    """

    kind = "client"
    config: UsersConfig

    class Disk(msgspec.Struct):
        """What a student changed."""

        rate_per_s: int | None = None  # None: as configured
        calls: tuple[Call, ...] | None = None
        people: int | None = None
        curve: Curve | None = None
        curve_from_us: int = 0

    class Memory(RpcClient.Memory):
        asked: dict[int, str] = {}  # operation -> the person who waits for it, "" for an open one
        arrived: int = 0
        done: int = 0
        wanted: int = 0  # closed users; one with a higher number leaves after the answer
        here: dict[str, bool] = {}  # closed users; False while the cap holds their request back
        paced_us: int = 0  # when their requests so far would have gone out at the capped rate
        silent_until_us: int = 0  # about the cap
        wants: str = ""  # the key of a burst, while it begins
        experiment: Experiment | None = None

    disk: Disk
    memory: Memory

    def calls(self) -> tuple[Call, ...]:
        return self.config.calls if self.disk.calls is None else self.disk.calls

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.come(ctx)

    # How many there are

    def curve(self) -> Curve:
        return self.config.curve if self.disk.curve is None else self.disk.curve

    def follow(self, curve: Curve, ctx: Context) -> None:
        """Make the load follow this curve from now on, or no curve if it is empty."""
        self.disk.curve, self.disk.curve_from_us = curve, ctx.monotonic_us
        ctx.sync()
        self.come(ctx)

    def is_changing(self, now_us: int) -> bool:
        """Whether the load has not reached the end of its curve."""
        curve = self.curve()
        if self.disk.curve is None and self.config.period_us:
            return True
        return bool(curve) and now_us - self.disk.curve_from_us < curve[-1][0]

    def percent(self, ctx: Context) -> int:
        """Return the curve's current value, as a percentage of the normal load."""
        curve = self.curve()
        if not curve:
            return 100
        passed_us = ctx.monotonic_us - self.disk.curve_from_us
        if self.disk.curve is None and self.config.period_us:
            passed_us %= self.config.period_us
        return interpolate_percent(curve, passed_us)

    def come(self, ctx: Context) -> None:
        """Bring the arrivals in line with the current load."""
        config, disk, memory = self.config, self.disk, self.memory
        if self.curve():
            ctx.set_timer("shift", SHIFT_US)
        if not config.people:
            self.next_arrival(ctx)
            return
        usual = config.people if disk.people is None else disk.people
        wanted = usual * self.percent(ctx) // 100
        if wanted > config.rate_max_per_s:
            wanted = config.rate_max_per_s
            self.tell_cap("people", ctx)
        if wanted != memory.wanted:
            memory.wanted = wanted
            for person in (f"p{number}" for number in range(wanted)):
                if person not in memory.here:
                    memory.here[person] = True
                    self.think(person, ctx)

    def next_arrival(self, ctx: Context) -> None:
        usual = self.config.rate_per_s if self.disk.rate_per_s is None else self.disk.rate_per_s
        parts = usual * self.percent(ctx)  # hundredths of a request a second
        if parts > 100 * self.config.rate_max_per_s:
            parts = 100 * self.config.rate_max_per_s
            self.tell_cap("requests a second", ctx)
        if parts:
            gap_us = 100_000 * self.config.burst * service_time.draw_exponential_permille(ctx)
            ctx.set_timer("arrive", gap_us // parts)
        else:
            ctx.cancel_timer("arrive")

    def pace(self, person: str, ctx: Context) -> None:
        """Let a closed-loop user send now, or as soon as the cap allows."""
        memory, now_us = self.memory, ctx.monotonic_us
        if memory.here[person]:
            memory.paced_us = max(memory.paced_us, now_us) + 1_000_000 // self.config.rate_max_per_s
            if (wait_us := memory.paced_us - BURST_US - now_us) > 0:
                memory.here[person] = False
                ctx.set_timer(person, wait_us)
                self.tell_cap("requests a second", ctx)
                return
        memory.here[person] = True
        self.begin(person, ctx)

    def tell_cap(self, unit: str, ctx: Context) -> None:
        if ctx.monotonic_us >= self.memory.silent_until_us:
            self.memory.silent_until_us = ctx.monotonic_us + CAP_NOTE_US
            ctx.note("load_capped", limit=f"{self.config.rate_max_per_s:,} {unit}")

    def think(self, person: str, ctx: Context) -> None:
        if int(person[1:]) >= self.memory.wanted:
            del self.memory.here[person]
            return
        ctx.set_timer(
            person, self.config.think_us * service_time.draw_exponential_permille(ctx) // 1000
        )

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "arrive":
            self.next_arrival(ctx)
            if self.config.burst == 1:
                self.begin("", ctx)
            else:
                self.begin_burst(self.config.burst, ctx)
        elif timer == "due":
            self.on_due(ctx)
        elif timer == "shift":
            self.come(ctx)
        else:
            self.pace(timer, ctx)

    def begin_burst(self, requests: int, ctx: Context) -> None:
        """Send several requests for one key at once."""
        if requests > 1:
            self.memory.wants = self.key(ctx)
        for _ in range(requests):
            self.begin("", ctx)
        self.memory.wants = ""

    def begin(self, person: str, ctx: Context) -> None:
        """Send a request."""
        memory, config = self.memory, self.config
        memory.arrived += 1
        kind = config.kinds[0][0] if len(config.kinds) == 1 else self.draw(ctx)
        key = memory.wants or self.key(ctx)
        id = ctx.invoke(kind, key, None)
        memory.asked[id] = person
        if memory.experiment:
            memory.experiment.began(id, kind, ctx.monotonic_us)
        if config.counted:
            ctx.share(AMPLIFICATION, 0, 1)
        self.ask(id, 0, Request(id, 0, 0, kind, key), FOREVER_US, ctx)

    def key(self, ctx: Context) -> str:
        """Return the key of the next request."""
        place, names = self.config.popularity.draw(ctx), self.config.names
        return names[place] if names else f"k{place}"

    def draw(self, ctx: Context) -> str:
        """Draw a kind of request at random, weighted by its share."""
        place = ctx.random(1, sum(share for _, share in self.config.kinds))
        for kind, share in self.config.kinds:
            place -= share
            if place <= 0:
                return kind
        raise AssertionError

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Reply):
            self.on_reply(body, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory = self.memory
        person = memory.asked.pop(job)
        is_ok = status in (OK, DEGRADED)
        memory.done += is_ok
        ctx.complete(job, "ok" if is_ok else "fail", why or None)
        if self.config.counted and is_ok:
            ctx.share(DEGRADED_PERCENT, status == DEGRADED, 1)
        if memory.experiment and memory.experiment.ended(job, is_ok, ctx):
            memory.experiment = None
        if person:
            self.think(person, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {"waiting": len(memory.asked), "arrived": memory.arrived, "done": memory.done}
