"""The control plane of a fleet: it probes all places, decides how many replicas there should be,
and orders what is missing (`labs.parts.autoscaling.desired_state`,
`labs.parts.autoscaling.autoscaler`).

It is a reconciliation loop, as in Kubernetes. Only the desired state is on disk. Each round of
probes shows what actually runs, and the controller then orders the next step towards the desired
state, so a lost order is repaired by a later round.

No request passes here. While the controller is down, the replicas that run go on serving, and
nothing is replaced or scaled. After a restart it learns from the probes what runs.
"""

from typing import Any

import msgspec

from labs.engine.node import Context, Node
from labs.parts import pricing
from labs.parts.autoscaling import desired_state
from labs.parts.autoscaling.autoscaler import Asked, Scaler, recommend, stabilise
from labs.parts.autoscaling.desired_state import Place, Wanted
from labs.parts.autoscaling.replica import OFF, STOPPING, Ask, Endpoints, Order, Report
from labs.parts.switches import rules_off

PROBE_US = 500_000
LOST = 2  # probes without an answer
ASKED_MAX = 60  # the longest window is two minutes
FAILED = 4  # probes in a row that a replica fails until another one takes its place
NEVER_READY = 20  # the same for a replica that has never been ready
# The first reports of a ready replica cover a time before the balancer sent it requests.
UNMEASURED = 2


class ControllerConfig(msgspec.Struct, frozen=True, kw_only=True):
    """`counts_starting`: replicas that start count when more are asked for. `spreads`: over the
    zones.
    """

    front: str
    zones: dict[str, tuple[str, ...]]  # zone -> places
    wanted: Wanted
    scaler: Scaler
    every_us: int = 2_000_000  # the autoscaler looks
    counts_starting: bool = True
    spreads: bool = True


class Signals(msgspec.Struct):
    """Sums of a replica's reports since the autoscaler looked last. Changed in place."""

    reports: int = 0
    busy_percent: int = 0
    requests_per_s: int = 0
    waiting: int = 0


class Controller(Node):
    """Timers: `probe` and `scale`."""

    class Disk(msgspec.Struct):
        """What was applied, and the number that the autoscaler chose."""

        wanted: Wanted | None = None  # None: as configured
        scaler: Scaler | None = None
        replicas: int = 0  # 0: as the document says

    class Memory(msgspec.Struct):
        places: dict[str, Place] = {}
        orders: dict[str, int] = {}  # place -> number of its last order
        last_order: int = 0
        waits: dict[str, bool] = {}  # places that have not answered the last probe
        signals: dict[str, Signals] = {}
        asked: tuple[Asked, ...] = ()
        changed_us: int = 0  # when the autoscaler changed the number last
        cost_us: int = 0  # time for which replicas were paid for
        requests: int = 0  # for which the fleet was used
        told: tuple[int, int, int] = (0, 0, 0)  # ready, running, dollars a month

    config: ControllerConfig
    disk: Disk
    memory: Memory

    def wanted(self) -> Wanted:
        return self.disk.wanted or self.config.wanted

    def scaler(self) -> Scaler:
        return self.disk.scaler or self.config.scaler

    def replicas(self) -> int:
        """Return how many replicas should run now."""
        return self.disk.replicas or self.wanted().replicas

    def on_start(self, ctx: Context) -> None:
        memory = self.memory
        memory.last_order = ctx.monotonic_us
        memory.places = {
            id: Place(zone=zone, lost=True) for zone, ids in self.config.zones.items() for id in ids
        }
        memory.asked = (Asked(ctx.monotonic_us, self.replicas()),)
        self.ask(ctx)
        ctx.set_timer("scale", self.config.every_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "probe":
            self.on_probed(ctx)
            self.ask(ctx)
        else:
            self.scale(ctx)
            ctx.set_timer("scale", self.config.every_us)

    # Probes

    def ask(self, ctx: Context) -> None:
        for id in self.memory.places:
            self.memory.waits[id] = True
            ctx.send(id, Ask())
        ctx.set_timer("probe", PROBE_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Report) and src in self.memory.places:
            self.on_report(src, body, ctx)

    def on_report(self, src: str, report: Report, ctx: Context) -> None:
        memory = self.memory
        place = memory.places[src]
        memory.waits.pop(src, None)
        place.missed = 0
        ordered = memory.orders.get(src, 0)
        if report.order < ordered and not place.lost:
            # the order is lost, or the machine has started anew since
            ctx.send(src, Order(ordered, 0 if place.stopping else place.version))
            place.ready = False
            return
        if place.lost:
            place.lost = False
            place.was_ready, place.failed = False, 0
        place.version = report.version
        place.stopping = report.phase == STOPPING
        is_up = report.phase not in (OFF, "starting", STOPPING)
        place.passed = place.passed + 1 if place.ready else 1
        place.ready = is_up and (report.works or not self.wanted().probes)
        place.was_ready = is_up and (place.was_ready or place.ready)
        place.failed = place.failed + 1 if is_up and not place.ready else 0
        if place.ready and place.passed > UNMEASURED:
            signals = memory.signals.setdefault(src, Signals())
            signals.reports += 1
            signals.busy_percent += report.busy_percent
            signals.requests_per_s += report.requests_per_s
            signals.waiting += report.waiting

    def on_probed(self, ctx: Context) -> None:
        """End a round of probes, and move the actual state towards the desired one."""
        memory = self.memory
        for id in memory.waits:
            place = memory.places[id]
            place.missed += 1
            if place.missed == LOST and not place.lost:
                if place.runs:
                    ctx.note("lost", place=id)
                place.lost, place.ready = True, False
        self.heal(ctx)
        self.reconcile(ctx)
        ready = tuple(id for id, place in memory.places.items() if place.ready and place.runs)
        ctx.send(self.config.front, Endpoints(ready))
        self.count(len(ready))

    def heal(self, ctx: Context) -> None:
        """Stop the replicas that fail their probes, so that they are replaced. One that has never
        been ready gets more time, because a restart costs something and may not help.
        """
        for id, place in self.memory.places.items():
            if place.runs and place.failed >= (FAILED if place.was_ready else NEVER_READY):
                ctx.note("unhealthy", place=id)
                self.order(id, 0, ctx)

    def reconcile(self, ctx: Context) -> None:
        wanted, places = self.wanted(), self.memory.places
        for _ in range(2 * len(places)):
            step, id = desired_state.plan_next_step(
                wanted, self.replicas(), places, self.config.spreads
            )
            if not step:
                break
            self.order(id, wanted.version if step == "start" else 0, ctx)

    def order(self, id: str, version: int, ctx: Context) -> None:
        memory = self.memory
        place = memory.places[id]
        memory.last_order += 1
        memory.orders[id] = memory.last_order
        place.ready = place.was_ready = False
        place.failed = 0
        place.stopping = not version
        place.version = version or place.version
        ctx.send(id, Order(memory.last_order, version))
        if version:
            ctx.note("start", place=id, version=version)
        else:
            ctx.note("stop", place=id)

    # The autoscaler

    def scale(self, ctx: Context) -> None:
        memory, scaler, now_us = self.memory, self.scaler(), ctx.monotonic_us
        signals = [one for one in memory.signals.values() if one.reports]
        memory.signals = {}
        if not signals or not (scaler.busy_percent or scaler.requests_per_s or scaler.waiting):
            return
        totals = [
            sum(getattr(one, name) // one.reports for one in signals)
            for name in ("busy_percent", "requests_per_s", "waiting")
        ]
        now = self.replicas()
        if not self.config.counts_starting:
            totals = [total * now // len(signals) for total in totals]
        ready = len(signals) if self.config.counts_starting else now
        serving = sum(place.ready and place.runs for place in memory.places.values())
        unmeasured = max(0, min(serving, now) - ready)
        asked = Asked(now_us, recommend(scaler, now, ready, totals, unmeasured))
        memory.asked = (*memory.asked, asked)[-ASKED_MAX:]
        since_us = now_us - 1_000_000 * scaler.window_s
        lately = [one for one in memory.asked if one is asked or one.at_us > since_us]
        found = stabilise(now, lately)
        is_cool = now_us - memory.changed_us >= 1_000_000 * scaler.cooldown_s
        if found != now and (is_cool or not memory.changed_us):
            memory.changed_us = now_us
            self.disk.replicas = found
            ctx.sync()
            ctx.note("scaled", before=now, replicas=found, busy=totals[0] // ready)
            self.reconcile(ctx)

    # The bill, and what is shown

    def count(self, ready: int) -> None:
        memory = self.memory
        running = sum(bool(place.version) and not place.lost for place in memory.places.values())
        memory.cost_us += PROBE_US * running
        memory.told = (ready, running, pricing.estimate_running_dollars(pricing.SERVER, running))

    def snapshot(self) -> dict[str, Any]:
        ready, running, dollars = self.memory.told
        wanted, scaler = self.wanted(), self.scaler()
        return {
            "role": "controller",
            "replicas": self.replicas(),
            "version": wanted.version,
            "surge": wanted.surge,
            "unavailable": wanted.unavailable,
            "probes": "on" if wanted.probes else "off",
            **{name: getattr(scaler, name) for name in scaler.__struct_fields__},
            **rules_off(
                probes=wanted.probes,
                stabilisation=scaler.window_s,
                spread=self.config.spreads,
                counts_starting=self.config.counts_starting,
            ),
            "ready": ready,
            "running": running,
            "cost_dollars": dollars,
            "difference": desired_state.describe_difference(
                wanted, self.replicas(), self.memory.places, self.config.spreads
            ),
        }
