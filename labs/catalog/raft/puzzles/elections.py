"""The cluster and the moves that the Raft puzzles share. A log is written as its terms: "113"."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from labs.catalog.raft.messages import Entry, RequestVote, RequestVoteReply
from labs.catalog.raft.state import CANDIDATE, LEADER
from labs.engine.diagrams import Cells
from labs.engine.measures import Table
from labs.engine.puzzles import Impossible, Move, Puzzle, Stage, pick, shuffle
from labs.engine.rng import Rng

LOGS = ("1", "11", "111", "1111", "112", "1122", "11222", "113", "1133")
TERMS = (4, 5, 6)
CANDIDATES = 3
START = (
    "All servers begin as followers, and each has already voted for itself in its current term.",
    "A request, such as one for a vote, arrives only in its step, and is answered at once.",
)


class Server(NamedTuple):
    log: str
    term: int = TERMS[0]
    is_faulty: bool = False
    may_stand: bool = True


def draw_logs(rng: Rng, count: int) -> list[str]:
    """Logs that a run could have left: the leader of each term had a majority of voters."""
    while True:
        logs = [pick(rng, LOGS) for _ in range(count)]
        voters = (sum(len(log) <= 2 or log[-1] >= own[-1] for log in logs) for own in logs)
        if min(voters) > count // 2:
            return logs


class ElectionPuzzle(Puzzle):
    names = ("n1", "n2", "n3", "n4", "n5")
    missing_rule = ""  # the switch that is off on a faulty server

    def set_up(self) -> None:
        ids = shuffle(self.rng, self.names[: len(self.case["servers"])])
        self.ids = ids  # in the order of the case
        rows = sorted(zip(ids, self.case["servers"], strict=True))
        self.servers = {id: Server(*row) for id, row in rows}
        self.candidates = [id for id, server in self.servers.items() if server.may_stand]
        self.stage = Stage(self.lab, nodes=len(ids), clients=0, pre_vote=False, check_quorum=False)
        for id, server in self.servers.items():
            disk = self.stage[id].disk
            disk.log = tuple(Entry(int(term), "") for term in server.log)
            disk.current_term, disk.voted_for = server.term, id
            self.stage.sync(self.stage.processes[id])
            if server.is_faulty:
                self.stage.configure(id, **{self.missing_rule: False})

    def tabulate_logs(self, fault: str = "") -> Table:
        width = max(len(server.log) for server in self.servers.values())
        rows = tuple(
            (id, f"term {term}" + f", {fault}" * is_faulty, *log, *[""] * (width - len(log)))
            for id, (log, term, is_faulty, _) in self.servers.items()
        )
        return Table(
            title="The logs: the term of the entry at each index",
            columns=("Server", "State", *map(str, range(1, width + 1))),
            rows=rows,
            diagram=Cells(first=2, note="{1}"),
        )

    def list_campaign_moves(self, id: str) -> Iterator[Move]:
        if id in self.candidates:
            yield Move(id, "times out", partial(self.time_out, id))
            for voter in self.list_others(id):
                yield Move(id, f"asks {voter}", partial(self.ask, id, voter), voter)

    def list_others(self, *ids: str) -> list[str]:
        return [id for id in self.servers if id not in ids]

    def plan_campaign(self, id: str, term: int, voters: Sequence[str]) -> list[str]:
        timeouts = [f"{id} times out"] * (term - self.servers[id].term)
        return timeouts + [f"{id} asks {voter}" for voter in voters]

    def time_out(self, id: str) -> str:
        if not self.stage.expire(id, "election"):
            raise Impossible(f"{id} is a leader, and a leader has no election timeout.")
        return f"{id} becomes a candidate in term {self.get_term(id)} and votes for itself."

    def ask(self, id: str, voter: str) -> str:
        node, term = self.stage[id], self.get_term(id)
        if node.memory.role != CANDIDATE:
            raise Impossible(f"{id} is a {node.memory.role}, and only a candidate asks for votes.")
        request = self.stage.relay(id, voter, RequestVote)
        self.stage.send(id, voter, request)  # so that it can ask again
        reply = self.stage.relay(voter, id, RequestVoteReply)
        if reply.vote_granted:
            votes = f"{len(node.memory.votes)} of {len(self.servers)} votes"
            wins = f" and leads term {term}" * (node.memory.role == LEADER)
            return f"{voter} votes for {id}, which has {votes}{wins}."
        if reply.term > term:
            return f"{voter} is already in term {reply.term}, so it refuses and {id} steps down."
        if chosen := self.stage[voter].disk.voted_for:
            whom = "itself" if chosen == voter else chosen
            return f"{voter} refuses, because it has voted for {whom} in term {term}."
        return self.explain_refusal(id, voter)

    def explain_refusal(self, id: str, voter: str) -> str:
        own, other = (self.stage[one].disk.log[-1].term for one in (voter, id))
        if own == other:
            return f"{voter} refuses: both logs end in term {own}, and its own is longer."
        return f"{voter} refuses: its log ends in term {own}, and that of {id} in term {other}."

    def get_term(self, id: str) -> int:
        return int(self.stage[id].disk.current_term)

    def list_leaders(self) -> list[str]:
        return [id for id in self.servers if self.stage[id].memory.role == LEADER]

    def show(self) -> dict[str, str]:
        return {id: f"{self.stage[id].memory.role} term {self.get_term(id)}" for id in self.servers}
