"""When a challenge is met. The goals judge every request, as the metrics count them."""

from dataclasses import replace

import msgspec

from labs.engine.events import Event, FaultEvent, MetricEvent, NodeEvent, NoteEvent
from labs.engine.goals import Goal, NoteGoal, Window, WindowGoal
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.calls.actions import RULES
from labs.parts.calls.rpc_client import AMPLIFICATION
from labs.parts.clients.experiment import CONFIRMED, REFUTED
from labs.parts.clients.users import Users
from labs.parts.objectives.recovery import is_disturbed
from labs.parts.servers.server import Server

SERVED = ("ok.page_us.count", "ok.order_us.count")
FAILED = ("fail.page_us.count", "fail.order_us.count")
SERVED_PERCENT = 99
LOST_PERCENT = 50
HYPOTHESIS_PERCENT = 95
SLOWER_TIMES = 20
TROUBLE = 4  # windows
VERY_SLOW = 2_000  # percent of the usual time
NOISE_PERCENT = 15
OUTAGE_S = 5
OUTAGE_REQUESTS = 20  # at the payment, while it fails
BACK_US = 4_000_000  # so long after an outage the breaker is closed again
SETTINGS = frozenset(action.name for action in RULES)
HARMFUL = frozenset({"slow", "fail", "traffic", "experiment"})
NEEDED_BY_ORDERS = frozenset({"front", "stock", "payment", "database"})


def box(simulation: Simulation, id: str) -> Server:
    return get_node(simulation, id, Server)


def as_many_people(simulation: Simulation) -> bool:
    """Whether at least the usual number of people come."""
    nodes = [process.node for process in simulation.processes.values()]
    return all(
        node.disk.rate_per_s is None or node.disk.rate_per_s >= node.config.rate_per_s
        for node in nodes
        if isinstance(node, Users)
    )


class ByWindow(WindowGoal):
    """Base of goals that look at how many requests were served in each half second. The answers of
    a window without new requests count with the next window that has some.
    """

    watches = (MetricEvent, FaultEvent, NodeEvent)
    cites = (AMPLIFICATION, *SERVED, *FAILED)

    class State(WindowGoal.State):
        answers: dict[str, int] = {}  # not counted yet
        seq: int = 0  # of the command

    state: State

    def on_event(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, FaultEvent):
            self.done(event, simulation)
        else:
            self.stopped()

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        state.answers |= {name: window[name] for name in SERVED + FAILED if name in window}
        if AMPLIFICATION in window:
            self.count(replace(window, metrics=state.answers), simulation)
            state.answers = {}

    def done(self, event: FaultEvent, simulation: Simulation) -> None:
        """Somebody did something to the run."""
        raise NotImplementedError

    def stopped(self) -> None:
        """A service stopped, or started again."""
        raise NotImplementedError

    def count(self, window: Window, simulation: Simulation) -> None:
        raise NotImplementedError


class Cascade(ByWindow):
    start = "All services are as fast as usual"

    def stopped(self) -> None:
        self.state.seq = 0
        self.fall_back(0, "Stop no service: start the run again")

    def done(self, event: FaultEvent, simulation: Simulation) -> None:
        state = self.state
        if event.name not in HARMFUL:
            return
        slowed = [
            id
            for id, process in simulation.processes.items()
            if isinstance(process.node, Server) and process.node.disk.slower_percent > 100
        ]
        only_slow = event.name == "slow" and len(slowed) == 1
        if only_slow and event.args["times"] > SLOWER_TIMES:
            state.seq = 0
            self.fall_back(0, f"A service may be {SLOWER_TIMES} times as slow, and no more")
            return
        if not only_slow or slowed[0] in NEEDED_BY_ORDERS:
            state.seq = 0
            self.fall_back(0, "Slow down one service that orders do not need, and do nothing else")
            return
        state.seq = event.seq
        self.interrupt()
        self.fall_back(25, f"{slowed[0]} is slow; the orders must feel it")

    def count(self, window: Window, simulation: Simulation) -> None:
        if not self.state.seq:
            return
        lasted = self.hold(window, window["ok.order_us.count"], window["fail.order_us.count"])
        served, failed = self.totals()
        lost = 100 * failed // max(1, served + failed)
        text = f"{lost} % of the orders of the last {self.seconds} s failed"
        if lost >= LOST_PERCENT and lasted == 100:
            self.reach(100, text, self.state.seq, window.seq)
        elif lost:
            self.fall_back(25 + min(lost, LOST_PERCENT), text)


class OneSetting(ByWindow):
    """People are served again after one setting was changed, and nothing else."""

    start = "Wait until the shop is in trouble"

    class State(ByWindow.State):
        bad: int = 0  # windows in trouble before the change
        changes: int = 0  # of settings
        spoiled: str = ""

    state: State

    def still_hard(self, simulation: Simulation) -> bool:
        """Whether what makes it hard is still there."""
        return as_many_people(simulation)

    def done(self, event: FaultEvent, simulation: Simulation) -> None:
        state = self.state
        if event.name in SETTINGS:
            state.changes += 1
            state.seq = event.seq
            self.interrupt()
            if state.bad < TROUBLE:
                state.spoiled = "The setting was changed before there was any trouble"
            elif state.changes > 1:
                state.spoiled = "More than one setting was changed"
            else:
                self.fall_back(25, "One setting was changed; requests must succeed again")
            if state.spoiled:
                self.fall_back(0, f"{state.spoiled}: start the run again")

    def stopped(self) -> None:
        self.state.spoiled = "A service was stopped or started"
        self.fall_back(0, f"{self.state.spoiled}: start the run again")

    def count(self, window: Window, simulation: Simulation) -> None:
        state, ok = self.state, sum(window[name] for name in SERVED)
        served = 100 * ok // max(1, ok + sum(window[name] for name in FAILED))
        if state.spoiled:
            return
        text = f"{served} % of the requests were served in the last half second"
        if not state.changes:
            state.bad += served < LOST_PERCENT
            if state.bad >= TROUBLE:
                self.fall_back(10, f"{text}; change one setting")
            return
        if served < SERVED_PERCENT or not self.still_hard(simulation):
            self.interrupt()
        elif self.hold(window) == 100:
            self.reach(100, f"{text}, after one change", state.seq, window.seq)
            return
        self.fall_back(25 + 7 * self.held, text)


class StopCascade(OneSetting):
    def still_hard(self, simulation: Simulation) -> bool:
        slow = box(simulation, "reviews").disk.slower_percent >= VERY_SLOW
        return slow and super().still_hard(simulation)


class EndStorm(OneSetting):
    def still_hard(self, simulation: Simulation) -> bool:
        return not is_disturbed(simulation) and super().still_hard(simulation)


class TuneBreaker(Goal):
    """The breaker stays closed on an ordinary day, opens in an outage, and closes after it."""

    start = "The payment has had no outage yet"
    watches = (NoteEvent, FaultEvent)

    class State(msgspec.Struct):
        opened: bool = False  # the gateway's breaker to the payment
        seq: int = 0  # of the outage's beginning
        arrived: int = 0  # requests at the payment until then
        ended_us: int = 0

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        if isinstance(event, FaultEvent):
            if event.name == "fail" and event.args["node"] == ["payment"]:
                self.outage(event, simulation)
            return
        assert isinstance(event, NoteEvent)
        if event.name == "breaker_opened" and event.fields["to"] == "payment":
            state.opened = True
        elif event.name == "breaker_closed" and event.fields["to"] == "payment":
            state.opened = False
            if state.ended_us:
                self.back(event)
        elif event.name == "well_again" and event.node == "payment" and state.seq:
            self.over(event, simulation)

    def outage(self, event: FaultEvent, simulation: Simulation) -> None:
        state, args = self.state, event.args
        state.seq = state.ended_us = 0
        if args["percent"] < 100 or args["seconds"] < OUTAGE_S:
            self.fall_back(0, f"Let all payments fail, for {OUTAGE_S} s at least")
        elif simulation.parameters["payment_errors_percent"] < NOISE_PERCENT:
            self.fall_back(
                0, "Too few payments fail on this ordinary day: start the scenario again"
            )
        elif state.opened:
            self.fall_back(0, "The breaker was open before the outage: it opens too early")
        else:
            state.seq, state.arrived = event.seq, box(simulation, "payment").memory.arrived
            self.fall_back(25, "The outage has begun; the breaker must open soon")

    def over(self, event: NoteEvent, simulation: Simulation) -> None:
        state = self.state
        came = box(simulation, "payment").memory.arrived - state.arrived
        if came > OUTAGE_REQUESTS:
            state.seq = 0
            self.fall_back(
                0, f"{came} requests were sent to a payment that failed: the breaker opens too late"
            )
            return
        state.ended_us = event.t_us
        self.fall_back(60, f"Only {came} requests were sent in the outage; now it must close")

    def back(self, event: NoteEvent) -> None:
        state = self.state
        took_us, state.ended_us = event.t_us - state.ended_us, 0
        text = f"The breaker closed {took_us / 1e6:.1f} s after the outage"
        if took_us <= BACK_US:
            self.reach(100, text, state.seq, event.seq)
        else:
            self.fall_back(0, f"{text}: it stays open too long")


class LearnFromExperiment(NoteGoal):
    """A hypothesis is refuted, and holds after a change."""

    start = "No experiment has refuted a hypothesis yet"

    class State(msgspec.Struct):
        refuted: tuple[tuple[str, str, str], ...] = ()  # box, fault, kind
        seq: int = 0

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name not in (CONFIRMED, REFUTED):
            return
        state, fields = self.state, note.fields
        about = (fields["box"], fields["fault"], fields["kind"])
        if fields["expected"] < HYPOTHESIS_PERCENT:
            self.fall_back(
                self.percent, f"Expect more: at least {HYPOTHESIS_PERCENT} % of the requests"
            )
        elif note.name == REFUTED:
            state.refuted, state.seq = (*state.refuted, about)[-8:], note.seq
            self.fall_back(
                50, f"Refuted: only {fields['measured']} % were served. Change a setting"
            )
        elif about in state.refuted:
            self.reach(100, f"Confirmed: {fields['measured']} % were served", state.seq, note.seq)
        else:
            self.fall_back(
                self.percent, "Confirmed at once. Look for a hypothesis that fails first"
            )
