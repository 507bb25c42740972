"""What the challenges look for in a run."""

import msgspec

from labs.catalog.replication.cluster import any_server, servers
from labs.catalog.replication.config import NO_LEADER, ONE_LEADER, Policy
from labs.catalog.replication.invariants import NoLostWrites, why_lost
from labs.catalog.replication.member import member
from labs.catalog.replication.messages import Reply
from labs.catalog.replication.rows import Row
from labs.engine.events import CheckEvent, Event, FaultEvent, MessageEvent, NoteEvent
from labs.engine.goals import Goal, NoteGoal
from labs.engine.process import DOWN
from labs.engine.simulation import Simulation

FEWEST_REPLICAS = 4  # the least N with (N - 2) + (N - 1) > N
SAFE_WRITES = 3


def stopped(simulation: Simulation, ids: tuple[str, ...]) -> int:
    return sum(simulation.processes[id].status == DOWN for id in ids)


class OldPicture(Goal):
    watches = (CheckEvent,)
    start = "Nobody has seen an older value after a newer one yet."

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, CheckEvent)
        if event.checker == "monotonic-reads":
            self.reach(100, event.text, *event.evidence)
        elif event.checker == "fresh-reads":
            self.reach(50, "A read was stale. The same user must see the new value first.")


class LoseAWrite(Goal):
    watches = (CheckEvent, FaultEvent, NoteEvent)
    start = "The first leader still leads."

    class State(msgspec.Struct):
        wiped: bool = False

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        match event:
            case FaultEvent(name="disk_loss"):
                self.state.wiped = True
                self.fall_back(0, "A disk was wiped. Go back to before that.")
            case NoteEvent(name="took_over") if not self.state.wiped:
                self.reach(50, f"{event.node} took over. No write is lost so far.", event.seq)
            case CheckEvent(checker=NoLostWrites.name) if self.percent:
                self.reach(100, event.text, *event.evidence)


class QuorumGoal(NoteGoal):
    """A goal about the last confirmed write of a key, under a quorum with R + W > N."""

    class State(msgspec.Struct):
        # key -> the last write, the policy then, and how many replicas were stopped
        writes: dict[str, tuple[Row, Policy, int]] = {}
        missed: str = ""  # the key of a stale read

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if simulation.parameters["design"] != NO_LEADER:
            return
        server, key = any_server(simulation), note.fields.get("key", "")
        if note.name == "saved":
            row = member(simulation, note.node).memory.row
            self.state.writes[key] = (
                row,
                server.policy,
                stopped(simulation, server.preference_list),
            )
        if key not in self.state.writes:
            return
        row, policy, _ = self.state.writes[key]
        if policy.overlaps and policy == server.policy:
            self.judge(note, row, simulation)
        elif note.name in ("saved", "saw"):
            self.state.missed = ""
            self.fall_back(0, "Write and read with the same N, R and W, and with R + W > N.")

    def judge(self, note: NoteEvent, written: Row, simulation: Simulation) -> None:
        raise NotImplementedError


class CheapestQuorum(QuorumGoal):
    start = "No write was acknowledged while a replica was stopped."

    def judge(self, note: NoteEvent, written: Row, simulation: Simulation) -> None:
        _, policy, stopped_then = self.state.writes[written.key]
        if not (stopped_then and policy.w < policy.n and simulation.parameters["strict_quorum"]):
            return
        two_stopped = stopped(simulation, any_server(simulation).preference_list) >= 2
        if note.name == "saved":
            self.reach(40, "The write worked. Now read with two replicas stopped.", note.seq)
        elif note.name == "saw" and note.fields["value"] == written.value and two_stopped:
            if policy.n > FEWEST_REPLICAS:
                self.reach(70, f"It works with {policy.n} replicas, but fewer are enough.")
            elif policy.r <= policy.n - 2:
                self.reach(100, f"N = {policy.n}, R = {policy.r}, W = {policy.w} works.", note.seq)


class StaleQuorum(QuorumGoal):
    start = "No quorum read was stale yet."

    def judge(self, note: NoteEvent, written: Row, simulation: Simulation) -> None:
        if note.name == "stale_read":
            self.state.missed = written.key
            self.reach(50, "A read was stale. Repair all replicas, then read again.", note.seq)
        elif note.name == "saw" and written.key == self.state.missed:
            nodes = servers(simulation)
            held = {
                nodes[id].row(written.key).value for id in any_server(simulation).preference_list
            }
            if held == {note.fields["value"]} == {written.value}:
                self.reach(100, f"All replicas have {written.value}, and a read saw it.", note.seq)


class SurviveARegion(Goal):
    """Luck does not count: the leader must know of a copy elsewhere when it confirms a write."""

    watches = (MessageEvent,)
    start = "No write has waited for another region yet."

    class State(msgspec.Struct):
        region: str = ""  # of the leader that confirmed the last write
        last: Row | None = None
        safe: int = 0  # writes in a row

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, MessageEvent)
        reply, parameters = event.body, simulation.parameters
        if not isinstance(reply, Reply) or reply.row.version.source != event.src:
            return
        asked = simulation.operations.get(reply.id)
        fits = parameters["design"] == ONE_LEADER and parameters["places"].endswith("regions")
        if fits and asked and asked.f == "write":
            self.confirmed(event, reply.row, simulation)

    def confirmed(self, event: MessageEvent, row: Row, simulation: Simulation) -> None:
        state, zones = self.state, simulation.zones
        lost = any(one.violated for one in simulation.invariants if isinstance(one, NoLostWrites))
        if lost or (state.last and why_lost(state.last, simulation)):
            self.fall_back(0, "An acknowledged write was lost. Go back to before that.")
            return
        old = zones.get(state.region, ())
        if state.safe == SAFE_WRITES and stopped(simulation, old) == len(old):
            self.reach(100, f"{state.region} is lost. No write is, and new ones work.", event.seq)
            return
        state.region, state.last = next(name for name in zones if event.src in zones[name]), row
        reports = simulation.processes[event.src].node.memory.reports
        away = (report for id, report in reports.items() if id not in zones[state.region])
        if any(report.position >= row.version for report in away):
            state.safe = min(state.safe + 1, SAFE_WRITES)
            text = f"{state.safe} of {SAFE_WRITES} writes were safe outside {state.region}."
            self.reach(20 * state.safe, text)
        else:
            state.safe = 0
            self.fall_back(0, f"The last write waited for no replica outside {state.region}.")
