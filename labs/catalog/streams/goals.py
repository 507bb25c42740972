"""How the challenges are judged. Every goal watches every run, also one without its reader."""

import msgspec

from labs.catalog.streams.audit import true_ledger
from labs.catalog.streams.ledger import CORRECT, FAULTY, TODAY
from labs.catalog.streams.messages import ACCOUNTS, BATCH, STREAM, TOTALS
from labs.catalog.streams.windows import in_seconds
from labs.engine.events import Event, NoteEvent, StateEvent
from labs.engine.goals import Goal, NoteGoal
from labs.engine.simulation import Simulation

SAMPLE = 120  # events, so that a single late one is under 1 %
WAIT_MS_MAX = 3500


class FindOverdraft(NoteGoal):
    start = "You have not looked at last week yet."

    class State(msgspec.Struct):
        covered: int = 0  # the latest event after which Ben was seen without debt
        overdrawn: int = TODAY

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "looked_back":
            return
        state, past = self.state, simulation.processes[TOTALS].node.memory.past
        if past.position > TODAY or past != true_ledger(simulation, past.position):
            return
        if past.balances[ACCOUNTS.index("Ben")] < 0:
            state.overdrawn = min(state.overdrawn, past.position)
        else:
            state.covered = max(state.covered, past.position)
        first, last = state.covered + 1, state.overdrawn
        if first == last:
            self.reach(100, f"Event {last} took Ben's balance below zero.", note.seq)
        else:
            percent = 100 - 100 * (last - state.covered) // TODAY
            self.reach(percent, f"It is one of the events {first} to {last}.", note.seq)


class RepairTotals(Goal):
    watches = (StateEvent,)
    start = "The faulty code has not been replaced yet."

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, StateEvent)
        if event.node != TOTALS or simulation.parameters["code"] != FAULTY:
            return
        node = simulation.processes[TOTALS].node
        ledger = node.memory.ledger
        if node.disk.code != CORRECT:
            self.fall_back(0, self.start)
        elif ledger.position < node.disk.mailed:
            self.fall_back(40, "The code is correct. The projection has not read all events yet.")
        elif ledger != true_ledger(simulation, ledger.position):
            self.fall_back(40, "The code is correct, but the balances still contain old mistakes.")
        elif not simulation.parameters["quiet_replay"]:
            self.fall_back(40, "The balances are right, but the replay sent old e-mails again.")
        else:
            result = f"After event {ledger.position} the balances are right again"
            self.reach(100, f"{result}: {ledger.words()}.", event.seq)


class BatchKnowsMore(NoteGoal):
    start = "The stream has dropped no event yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "late_dropped" and not self.percent:
            self.reach(50, "The stream dropped an event. Wait for the batch job.", note.seq)
        if note.name != "batch_done":
            return
        results = simulation.processes[BATCH].node.disk.results
        for window in simulation.processes[STREAM].node.disk.windows:
            for exact in results if window.dropped else ():
                if exact.joins(window) and exact.count > window.count:
                    counts = f"the stream counted {window.count} and the batch job {exact.count}"
                    self.reach(100, f"In {window.words()} {counts}.", note.seq)
                    return


class CorrectResult(NoteGoal):
    start = "No event has been late yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "late_dropped":
            self.fall_back(30, "An event was late, but the stream dropped it.")
        elif note.name == "corrected":
            self.reach(100, "A late event corrected the result of a closed window.", note.seq)


class UnderOnePercent(NoteGoal):
    """A trial begins with the first result under a new allowance, and lasts until the next change.
    All of it counts, so waiting for a lucky stretch does not help.
    """

    start = "The count begins when a window closes in the scenario “Rush hour”."

    class State(msgspec.Struct):
        allowance_ms: int = -1
        position: int = 0
        late: int = 0

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "window_closed":
            return
        given, rush = simulation.parameters, simulation.lab.scenario("rush").parameters
        if not given["event_time"] or any(given[x] != rush[x] for x in ("delay_ms", "window_s")):
            return
        disk = simulation.processes[STREAM].node.disk
        slow = (disk.waited_ms or 0) > WAIT_MS_MAX
        if (
            slow
            or disk.allowance_ms != self.state.allowance_ms
            or disk.position < self.state.position
        ):
            self.state = self.State(disk.allowance_ms, disk.position, disk.late)
        read, late = disk.position - self.state.position, disk.late - self.state.late
        text = f"With an allowance of {in_seconds(disk.allowance_ms)} s, "
        if slow:
            self.fall_back(0, f"{text}a result took {in_seconds(disk.waited_ms)} s: too long.")
            return
        text += f"{late} of {read} events came late."
        if late * 100 >= max(read, SAMPLE):
            self.fall_back(0, f"{text} That is too many.")
        else:
            self.reach(min(100, 100 * read // SAMPLE), text, note.seq)
