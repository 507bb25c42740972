"""When a challenge is met. A jacket that is sold twice counts only for the cause that is asked."""

from typing import ClassVar

import msgspec

from labs.catalog.locks.cluster import holders, links_are_healthy, runs, store_of
from labs.catalog.locks.shop import ACCOUNTS
from labs.engine.events import Event, NodeEvent, NoteEvent
from labs.engine.goals import Goal, NoteGoal
from labs.engine.measures import listed
from labs.engine.process import DOWN
from labs.engine.simulation import Simulation

SUSPECTS_MAX = 8


class Oversell(NoteGoal):
    """A jacket is in danger and is sold twice. Then the same danger does no harm."""

    start = "No jacket was sold twice in this way yet."
    next_step: ClassVar[str] = ""  # empty: the second sale is all that is asked
    success: ClassVar[str] = ""

    class State(msgspec.Struct):
        endangered: list[int] = []  # numbers of jackets
        guarded: int = 0  # the jacket that the repair was seen to protect

    state: State

    def endangers(self, note: NoteEvent, simulation: Simulation) -> bool:
        raise NotImplementedError

    def closes(self, note: NoteEvent, simulation: Simulation) -> bool:
        raise NotImplementedError

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        state = self.state
        if self.percent:
            if self.closes(note, simulation):
                self.reach(100, self.success, note.seq)
        elif self.endangers(note, simulation):
            state.endangered = [*state.endangered, store_of(simulation).disk.jacket][-SUSPECTS_MAX:]
        elif note.name == "oversold" and note.fields["jacket"] in state.endangered:
            text = f"Jacket {note.fields['jacket']} was sold twice. {self.next_step}"
            self.reach(50 if self.next_step else 100, text.strip(), note.seq)


class CloseTheRace(Oversell):
    next_step = "Now prevent it without a lock."
    success = "The store refused the second buyer, and nobody needed a lock."

    def endangers(self, note: NoteEvent, simulation: Simulation) -> bool:
        return note.name == "read" and note.node not in holders(simulation)

    def closes(self, note: NoteEvent, simulation: Simulation) -> bool:
        return note.name == "changed" and not holders(simulation)


class BreakTheLease(Oversell):
    def endangers(self, note: NoteEvent, simulation: Simulation) -> bool:
        if note.name != "expired":
            return False
        worker = note.fields["worker"]
        return worker in holders(simulation) and not runs(worker, simulation)


class CloseThePause(BreakTheLease):
    next_step = "Now let the store reject a former holder by its token."
    success = "The old holder came back, and the store refused its token."

    def closes(self, note: NoteEvent, simulation: Simulation) -> bool:
        return note.name == "fenced"


class CloseTheRestart(Oversell):
    next_step = "Now repair the lock server, and restart it again while Ana works."
    success = "The lock server remembered its holder, and the second buyer read “sold out”."

    def endangers(self, note: NoteEvent, simulation: Simulation) -> bool:
        return note.name == "forgot" and bool(holders(simulation))

    def closes(self, note: NoteEvent, simulation: Simulation) -> bool:
        disk = store_of(simulation).disk
        if note.name == "recovered" and disk.jacket > disk.last_sold:
            self.state.guarded = disk.jacket
        return note.name == "sold_out" and note.fields["jacket"] == self.state.guarded


class CloseTheSplit(Oversell):
    next_step = "Keep the partition, and let only one side sell."
    success = "The smaller side got no lock, and the larger side went on selling."

    def endangers(self, note: NoteEvent, simulation: Simulation) -> bool:
        if note.name != "acquired" or store_of(simulation).follows("majority"):
            return False
        return len(holders(simulation)) > 1 and not links_are_healthy(simulation)

    def closes(self, note: NoteEvent, simulation: Simulation) -> bool:
        if note.name == "no_majority":
            self.state.guarded = store_of(simulation).disk.jacket
        if note.name != "sold" or note.fields["jacket"] != self.state.guarded:
            return False
        return holders(simulation) == [note.fields["worker"]] and not links_are_healthy(simulation)


class FreeTheDeadlock(Goal):
    watches = (NoteEvent, NodeEvent)
    start = "Nobody waits in a cycle yet."

    class State(msgspec.Struct):
        stuck: list[str] = []  # were in the circle, and their transfers are still to be done

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        stuck = self.state.stuck
        if isinstance(event, NodeEvent) and event.status == DOWN and event.node in stuck:
            stuck.clear()
            self.fall_back(0, f"{event.node}'s transfer is lost. Try again with the next cycle.")
        if not isinstance(event, NoteEvent):
            return
        if event.name == "circle" and not stuck:
            stuck.extend(sorted(event.fields["workers"]))
            self.reach(20, f"{listed(stuck)} wait for each other.", event.seq)
        elif event.name == "transferred" and event.fields["worker"] in stuck:
            stuck.remove(event.fields["worker"])
            if stuck:
                self.reach(
                    60, f"The cycle is broken. {listed(stuck)} must still finish.", event.seq
                )
            else:
                self.reach(100, "Every transfer of the cycle was done.", event.seq)


class PreventTheDeadlock(NoteGoal):
    """Workers that never meet prove nothing, so one must wait while it holds no lock."""

    start = "No round has gone by without a cycle yet."

    class State(msgspec.Struct):
        waiter: str = ""

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        worker = note.fields.get("worker")
        if note.name in ("circle", "timed_out", "job_lost"):
            self.state.waiter = ""
            self.fall_back(0, self.start)
        elif note.name == "queued" and store_of(simulation).follows("ordering"):
            if worker and note.fields["key"] in ACCOUNTS and worker not in holders(simulation):
                self.state.waiter = worker
                self.reach(50, f"{worker} waits before taking any lock.", note.seq)
        elif note.name == "transferred" and worker == self.state.waiter:
            self.reach(100, "The transfers ran one after the other, without a cycle.", note.seq)
