"""A quick failover, one without false alarms, and one from a primary that is still alive."""

from typing import ClassVar

import msgspec

from labs.catalog.failover import messages as m
from labs.catalog.failover.invariants import OnePrimary
from labs.catalog.failover.settings import CUT, FENCING, INTERVAL, ROUTING, THRESHOLD
from labs.engine.actions import at
from labs.engine.events import Event, MessageEvent, NodeEvent, NoteEvent
from labs.engine.figures import form
from labs.engine.goals import Challenge, Goal
from labs.engine.process import DOWN, UP
from labs.engine.simulation import Simulation
from labs.engine.tunable import setting

S = 1_000_000
QUIET_S = 20
AGAIN = "Start the stopped database, and try again."


class AfterACrash(Goal):
    """Remembers when the primary was last stopped."""

    watches: ClassVar[tuple[type[Event], ...]] = (NodeEvent, NoteEvent)
    start = "The primary has not been stopped yet."

    class State(msgspec.Struct):
        stopped: str = ""
        stopped_us: int = 0
        alarm_us: int = 0

    state: State

    def judge(self, note: NoteEvent, simulation: Simulation) -> None:
        raise NotImplementedError

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, NoteEvent):
            self.judge(event, simulation)
        elif isinstance(event, NodeEvent) and event.node in m.DATABASES:
            if (
                event.status == DOWN
                and simulation.processes[event.node].node.disk.role == m.PRIMARY
            ):
                self.state.stopped, self.state.stopped_us = event.node, event.t_us
            elif event.node == self.state.stopped:
                self.state.stopped = ""


def all_rerouted(note: NoteEvent, simulation: Simulation) -> bool:
    return note.name == "rerouted" and all(
        simulation.processes[id].node.memory.served_by == note.fields["primary"] for id in m.CLIENTS
    )


class QuickFailover(AfterACrash):
    def judge(self, note: NoteEvent, simulation: Simulation) -> None:
        if self.state.stopped and all_rerouted(note, simulation):
            took_us = note.t_us - self.state.stopped_us
            text = f"Both clients were served again after {took_us / S:.1f} s."
            if not setting(simulation, "fencing"):
                self.fall_back(0, f"{text} But fencing was off.")
            elif took_us > 5 * S:
                self.fall_back(50, f"{text} {AGAIN}")
            else:
                self.reach(100, text, note.seq)


class NoFalseAlarms(AfterACrash):
    watches = (MessageEvent, NodeEvent, NoteEvent)
    start = f"The monitor has not been quiet for {QUIET_S} seconds yet."

    def observe(self, event: Event, simulation: Simulation) -> None:
        super().observe(event, simulation)
        if self.state.stopped or not simulation.parameters["loss_percent"]:
            return
        fives = min(QUIET_S, (event.t_us - self.state.alarm_us) // S) // 5
        if 10 * fives > self.percent:
            then = "Now stop the primary." if 5 * fives == QUIET_S else "Keep waiting."
            self.reach(10 * fives, f"There was no failover for {5 * fives} seconds. {then}")

    def judge(self, note: NoteEvent, simulation: Simulation) -> None:
        state = self.state
        if note.name != "detected":
            return
        took_us, quiet_us = note.t_us - state.stopped_us, state.stopped_us - state.alarm_us
        state.alarm_us = note.t_us
        if note.fields["primary"] != state.stopped:
            self.fall_back(0, f"That was a false alarm, so the {QUIET_S} seconds begin again.")
        elif quiet_us < QUIET_S * S:
            self.fall_back(0, f"Fewer than {QUIET_S} quiet seconds had passed. {AGAIN}")
        elif took_us > 4 * S:
            self.fall_back(0, f"Detection took {took_us / S:.1f} s. {AGAIN}")
        else:
            self.reach(100, f"No false alarm, and detection took {took_us / S:.1f} s.", note.seq)


class FenceALivePrimary(Goal):
    watches = (NoteEvent,)
    start = "No running primary has been replaced yet."

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        if not all_rerouted(event, simulation):
            return
        databases = [simulation.processes[id] for id in m.DATABASES]
        if any(one.violated for one in simulation.invariants if isinstance(one, OnePrimary)):
            self.fall_back(0, "Both databases accepted orders. Start again.")
        elif any(one.status == UP and one.node.memory.fenced for one in databases):
            self.reach(100, "The old primary is alive, but it refuses every order.", event.seq)


QUICK_CHECKS = INTERVAL.at(1, 500)
STOP, LATE_STOP = (at(second, "crash", node="primary") for second in (6, 28))

CHALLENGES = (
    Challenge(
        name="five-seconds",
        title="Fail over in five seconds",
        goal=QuickFailover,
        scenario="standby",
        brief="Stop the primary, and have both clients served again within 5 s. Keep fencing on.",
        hints=(
            "Which of the four steps take longest?",
            "Check more often, and re-route in a way that does not wait for a TTL.",
            "A lease that was granted stays valid, so let a few checks pass after a change.",
        ),
        solution=(QUICK_CHECKS, ROUTING.at(2, "virtual IP"), STOP),
        near_miss=(QUICK_CHECKS, STOP),
        controls=("routing", "set_interval_ms", form("Stop the primary", "crash", **STOP[2])),
    ),
    Challenge(
        name="no-false-alarms",
        title="Detect a crash without false alarms",
        goal=NoFalseAlarms,
        scenario="flaky",
        brief="One health check in four is lost. Get through 20 s without a failover. Then stop "
        "the primary, and detect that within 4 s.",
        hints=(
            "Each further miss that you require makes a false alarm four times rarer.",
            "A high threshold is quick enough if the interval is short.",
        ),
        solution=(QUICK_CHECKS, THRESHOLD.at(2, 6), LATE_STOP),
        near_miss=(INTERVAL.at(1, 2000), THRESHOLD.at(2, 6), LATE_STOP),
        figure="failover",
        controls=("set_interval_ms", "set_threshold", form("Stop the primary", "crash", **STOP[2])),
    ),
    Challenge(
        name="fence-it",
        title="Replace a primary that is still alive",
        goal=FenceALivePrimary,
        scenario="unfenced",
        brief="Make the monitor fail over while the primary still runs and clients can reach it. "
        "The old primary must refuse their orders.",
        hints=(
            "Cut the monitor off from the primary.",
            "With fencing, a primary stops accepting orders when its lease ends.",
        ),
        solution=(FENCING.at(1, True), CUT),
        near_miss=(CUT,),
    ),
)
