"""Guarantees about what the replicas hold."""

import msgspec

from labs.catalog.replication import answers
from labs.catalog.replication.answers import Answer, ReplicationInvariant
from labs.catalog.replication.cluster import any_server, leader, servers
from labs.catalog.replication.config import NO_LEADER
from labs.catalog.replication.member import member
from labs.catalog.replication.rows import KEYS, Row, Store, Version, newest
from labs.catalog.replication.single_leader import SingleLeader
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import UP
from labs.engine.simulation import Simulation

CONVERGE_US = 15_000_000


def why_lost(row: Row, simulation: Simulation) -> str:
    """Why this write will not last; empty if it still can."""
    nodes = servers(simulation)
    for id in leader(simulation):
        node = nodes[id]
        assert isinstance(node, SingleLeader)
        if node.disk.epoch > row.version.epoch and not node.row(row.key).includes(row.version):
            return f"the new leader {id} does not have it"
    held = [node.row(row.key) for node in nodes.values()]
    if any(one.includes(row.version) for one in held):
        return ""
    if newest(held).version < row.version:
        return "no server has it"
    # A coordinator does not read before it writes, so any later write rightly replaces a row.
    if simulation.parameters["design"] == NO_LEADER:
        return ""
    return f"{newest(held).value} replaced it, and was written without knowing of it"


class NoLostWrites(ReplicationInvariant):
    name = "no-lost-writes"
    title = "No lost writes"
    failure = "An acknowledged write was lost"
    text = "an acknowledged write stays until a user changes it"
    every_us = 500_000

    class State(msgspec.Struct):
        writes: dict[str, Answer] = {}  # the last of each key and source

    state: State

    def answered(self, answer: Answer, simulation: Simulation) -> Violation | None:
        if answer.f != "write":
            return None
        row, writes = answer.row, self.state.writes
        same_key = [write for write in writes.values() if write.row.key == row.key]
        earlier = answers.newest_before(same_key, answer)
        writes[f"{row.key} {row.version.source}"] = answer
        is_leaderless = simulation.parameters["design"] == NO_LEADER
        if not is_leaderless or earlier is None or earlier.row.version <= row.version:
            return None
        winner = earlier.row.version
        return Violation(
            f"{answer.who} saved {answer} after {earlier.who} had saved {earlier}. But the clocks "
            f"disagree: {row.version.source} gave it a timestamp that is "
            f"{winner.number - row.version.number} ms older, so last write wins discards it.",
            [answer.who, row.version.source, winner.source],
            [earlier.operation, answer.operation],
        )

    def tick(self, simulation: Simulation) -> Violation | None:
        for write in self.state.writes.values():
            if why := why_lost(write.row, simulation):
                text = f"{write.who} saved {write}, but {why}."
                return Violation(text, [write.who, write.row.version.source], [write.operation])
        return None


class CausesFirst(ReplicationInvariant):
    name = "causes-first"
    title = "Causal consistency"
    failure = "A replica shows a write without its cause"
    text = "a leader or follower that has a write also has what its writer had seen"
    every_us = 500_000

    class State(msgspec.Struct):
        writes: list[tuple[Answer, Store]] = []  # the last ones, with their causes

    state: State

    def answered(self, answer: Answer, simulation: Simulation) -> None:
        if answer.f == "read" or simulation.parameters["design"] == NO_LEADER:
            return
        seen = member(simulation, answer.who).memory.seen
        if causes := tuple(row for row in seen if row.value and row.key != answer.row.key):
            self.state.writes = [*self.state.writes, (answer, causes)][-answers.REMEMBERED_MAX :]

    def tick(self, simulation: Simulation) -> Violation | None:
        for id, node in servers(simulation).items():
            for write, causes in self.state.writes:
                if write.row not in node.disk.store:
                    continue
                for cause in causes:
                    if node.row(cause.key).version < cause.version:
                        return Violation(
                            f"{id} has {write} without {cause.key} {cause.value}, which "
                            f"{write.who} had seen before writing.",
                            [id, write.who],
                            [write.operation, simulation.processes[id].state_seq],
                        )
        return None


class Convergence(Invariant):
    name = "convergence"
    title = "The replicas converge"
    failure = "A replica stays stale"
    text = f"while all servers and links work, no replica is stale for {CONVERGE_US // 1_000_000} s"
    watches = frozenset()
    every_us = 1_000_000

    class State(msgspec.Struct):
        behind: dict[str, tuple[Version, int]] = {}  # server and key -> what it has, since when

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        before, self.state.behind = self.state.behind, {}
        processes, now_us = simulation.processes, simulation.now_us
        if simulation.network.conditions() or any(p.status != UP for p in processes.values()):
            return None
        nodes, preference_list = servers(simulation), any_server(simulation).preference_list
        for key in KEYS:
            rows = {id: node.row(key) for id, node in nodes.items()}
            best = newest(rows.values())
            for id in (home for home in preference_list if rows[home] != best):
                version, since_us = before.get(f"{id} {key}", (None, now_us))
                if version != rows[id].version:
                    since_us = now_us
                self.state.behind[f"{id} {key}"] = (rows[id].version, since_us)
                if now_us - since_us >= CONVERGE_US:
                    text = f"All servers and links work, but {id} still lacks {key} {best.value}."
                    return Violation(text, [id], [processes[id].state_seq])
        return None


INVARIANTS = (
    NoLostWrites,
    answers.FreshReads,
    answers.ReadYourWrites,
    answers.MonotonicReads,
    CausesFirst,
    answers.NoSplitBrain,
    Convergence,
)
