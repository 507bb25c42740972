"""Liveness: what a healthy cluster must do in time.

Raft guarantees progress only while a majority can talk to each other, so these invariants count
time only while that is true. Each one looks every `TICK_US`, adds the tick to `waited_us` if the
cluster owes a result, and starts again from zero once it has delivered or is no longer to blame.
Deadlines are counted in election timeouts, so they scale with the lab's parameters.
"""

from typing import ClassVar

import msgspec

from labs.catalog.raft.client import RaftClient
from labs.catalog.raft.health import (
    apart,
    can_commit,
    hearing,
    in_time,
    is_answered,
    is_healthy,
    is_majority,
    longest_us,
    newest_leader,
    newest_term,
    well,
)
from labs.catalog.raft.invariants import raft
from labs.catalog.raft.membership import ROUNDS_MAX
from labs.catalog.raft.state import LEADER
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

TICK_US = 100_000
LEADERSHIP = frozenset({"role", "term", "members"})
TIMEOUTS = 10  # election timeouts in which a healthy majority elects, and commits
SETTLED = 2  # election timeouts after which a leader counts as stable


class InTime(Invariant):
    """Base of the rules that something happens within so many election timeouts."""

    watches = frozenset({"members"})  # gone when a server stops, and found again when it starts
    every_us = TICK_US
    wakes = LEADERSHIP
    timeouts: ClassVar[int] = TIMEOUTS
    complaint: ClassVar[str]  # what went on for too long

    class State(msgspec.Struct):
        waited_us: int = 0
        mark: tuple[str, int, int] = ("", 0, 0)  # how far things had come at the last look

    state: State

    def is_well(self, simulation: Simulation) -> bool:
        """Whether nothing is waited for, it came, or the cluster is not to blame."""
        raise NotImplementedError

    def is_asked(self, simulation: Simulation) -> bool:
        """Whether somebody waits at this moment."""
        return True

    def moved(self, mark: tuple[str, int, int]) -> bool:
        before, self.state.mark = self.state.mark, mark
        return before != mark

    def tick(self, simulation: Simulation) -> Violation | None:
        state = self.state
        if self.is_well(simulation):
            state.waited_us = 0
        elif self.is_asked(simulation):
            state.waited_us += TICK_US
        if not state.waited_us or state.waited_us <= self.timeouts * longest_us(simulation):
            return None
        evidence = [simulation.processes[id].state_seq for id in simulation.servers]
        text = f"For {state.waited_us / 1e6:.1f} s, {self.timeouts} election timeouts, "
        return Violation(text + self.complaint, list(simulation.servers), evidence)

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        """A server that stopped and started again within a tick was not well either: its election
        timer started again.
        """
        self.state.waited_us = 0
        return None


class LeaderInTime(InTime):
    name = "leader-in-time"
    title = "A leader in time"
    failure = "No leader for too long"
    text = f"a healthy majority has a leader it can answer within {TIMEOUTS} election timeouts"
    complaint = "a healthy majority had no leader that a majority could answer."

    def is_well(self, simulation: Simulation) -> bool:
        leader = newest_leader(simulation)
        self.rests = led = leader is not None and is_answered(simulation, leader)
        return led or not (in_time(simulation) and apart(simulation) and is_healthy(simulation))


class CommitInTime(InTime):
    name = "commit-in-time"
    title = "A commit in time"
    failure = "No commit for too long"
    text = f"a leader with a healthy majority commits a write within {TIMEOUTS} election timeouts"
    complaint = "a leader with a healthy majority was asked to write, and committed nothing."
    wakes = LEADERSHIP | {"commit_index", "doing", "server"}

    def tick(self, simulation: Simulation) -> Violation | None:
        violation = super().tick(simulation)
        self.rests = not self.is_asked(simulation)
        return violation

    def is_well(self, simulation: Simulation) -> bool:
        leader = newest_leader(simulation)
        if leader is None or not (in_time(simulation) and can_commit(simulation, leader)):
            return True
        node = raft(leader)
        return self.moved((leader.id, node.disk.current_term, node.memory.commit_index))

    def is_asked(self, simulation: Simulation) -> bool:
        for process in simulation.processes.values():
            if isinstance(process.node, RaftClient):
                operation, server = process.node.memory.operation, process.node.memory.server
                if (
                    operation is not None
                    and operation.f == "write"
                    and server == self.state.mark[0]
                ):
                    return True
        return False


class ChangeInTime(InTime):
    name = "change-in-time"
    title = "A change in time"
    failure = "A joining server is stuck"
    text = "a server that is to join catches up, or the change is aborted"
    timeouts = 2 * ROUNDS_MAX
    complaint = "a leader waited for a server that is to join, and could change no other member."

    def is_well(self, simulation: Simulation) -> bool:
        leader = newest_leader(simulation)
        if leader is None or not well(simulation, (leader.id,)):
            return True
        memory = raft(leader).memory
        if memory.learner is None:
            self.rests = True  # only an action lets a server join
            return True
        id = memory.learner.id
        return self.moved((id, raft(leader).disk.current_term, memory.match_index[id]))


class StableLeader(Invariant):
    name = "stable-leader"
    title = "A stable leader stays"
    failure = "A healthy leader was deposed"
    text = "a leader that a healthy majority hears is not deposed"
    watches = frozenset({"role"})
    every_us = TICK_US
    wakes = LEADERSHIP

    class State(msgspec.Struct):
        leader: str = ""
        term: int = 0
        seq: int = 0
        since_us: int = 0  # this leader, heard by these, since
        heard_by: tuple[str, ...] = ()
        # the newest term anywhere when it settled: who holds one may still depose it
        known_term: int = 0

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        leader, state = newest_leader(simulation), self.state
        if leader is None or not in_time(simulation):
            state.leader = ""
            return None
        node = raft(leader)
        heard_by, term = hearing(simulation, leader), node.disk.current_term
        still = [id for id in state.heard_by if id in heard_by]
        if (leader.id, term) != (state.leader, state.term) or not is_majority(
            still, node.memory.members
        ):
            state.leader, state.term, state.seq = leader.id, term, leader.state_seq
            state.since_us, still = simulation.now_us, heard_by
        if not self.settled(simulation):
            state.known_term = newest_term(simulation)
        state.heard_by = tuple(still)
        self.rests = is_majority(still, node.memory.members)
        return None

    def settled(self, simulation: Simulation) -> bool:
        return simulation.now_us - self.state.since_us > SETTLED * longest_us(simulation)

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        state = self.state
        if process.id != state.leader or raft(process).memory.role == LEADER:
            return None
        state.leader = ""
        memory, newer = raft(process).memory, raft(process).disk.current_term
        still = [id for id in state.heard_by if id in hearing(simulation, process)]
        went = memory.handed_over or process.id not in memory.members
        if (
            went
            or state.term < newer <= state.known_term
            or not self.settled(simulation)
            or not is_majority(still, memory.members)
        ):
            return None
        end = f"was deposed by term {newer}" if newer > state.term else "stepped down by itself"
        text = f"{process.id} led term {state.term} with a healthy majority behind it, and {end}."
        return Violation(text, [process.id], [state.seq, process.state_seq])


LIVENESS: tuple[type[Invariant], ...] = (LeaderInTime, StableLeader, CommitInTime, ChangeInTime)
