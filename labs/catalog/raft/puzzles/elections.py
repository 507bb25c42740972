"""The cluster and the moves that the Raft puzzles share. A log is written as its terms: "113"."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from labs.catalog.raft.messages import Entry, RequestVote, RequestVoteReply
from labs.catalog.raft.state import CANDIDATE, LEADER
from labs.engine.diagrams import Cells
from labs.engine.measures import Table, listed
from labs.engine.puzzles import Explanation, Impossible, Move, Puzzle, Stage, pick, shuffle
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

LOGS = ("1", "11", "111", "1111", "112", "1122", "11222", "113", "1133")
TERMS = (4, 5, 6)
CANDIDATES = 3
BUTTONS = {  # by the verb of a move: its column and its label
    "times": (0, ["Time", "out"]),
    "asks": (0, ["Ask to", "vote"]),
    "restarts": (1, ["Restart"]),
    "replicates": (1, ["Send", "log"]),
}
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
    fault = ""  # the same, in words

    def set_up(self) -> None:
        ids = shuffle(self.rng, self.names[: len(self.case["servers"])])
        self.ids = ids  # in the order of the case
        rows = sorted(zip(ids, self.case["servers"], strict=True))
        self.servers = {id: Server(*row) for id, row in rows}
        self.candidates = [id for id, server in self.servers.items() if server.may_stand]
        self.voters: dict[str, list[str]] = {}  # in each server's latest campaign
        self.setbacks: list[Explanation] = []
        self.stage = Stage(self.lab, nodes=len(ids), clients=0, pre_vote=False, check_quorum=False)
        for id, server in self.servers.items():
            disk = self.stage[id].disk
            disk.log = tuple(Entry(int(term), "") for term in server.log)
            disk.current_term, disk.voted_for = server.term, id
            self.stage.sync(self.stage.processes[id])
            if server.is_faulty:
                self.stage.configure(id, **{self.missing_rule: False})

    def tabulate_logs(self) -> Table:
        width = max(len(server.log) for server in self.servers.values())
        rows = tuple(
            (id, f"term {term}" + f", {self.fault}" * is_faulty, *log, *[""] * (width - len(log)))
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
        self.voters[id] = []
        return f"{id} becomes a candidate in term {self.get_term(id)} and votes for itself."

    def ask(self, id: str, voter: str) -> str:
        node, term = self.stage[id], self.get_term(id)
        if node.memory.role != CANDIDATE:
            raise Impossible(f"{id} is a {node.memory.role}, and only a candidate asks for votes.")
        request = self.stage.relay(id, voter, RequestVote)
        self.stage.send(id, voter, request)  # so that it can ask again
        reply = self.stage.relay(voter, id, RequestVoteReply)
        if reply.vote_granted:
            self.voters[id] = sorted({*self.voters[id], voter})
            votes = f"{len(node.memory.votes)} of {len(self.servers)} votes"
            wins = f" and leads term {term}" * (node.memory.role == LEADER)
            return f"{voter} votes for {id}, which has {votes}{wins}."
        if reply.term > term:
            text = f"{voter} is already in term {reply.term}, so it refuses and {id} steps down."
        elif chosen := self.stage[voter].disk.voted_for:
            whom = "itself" if chosen == voter else chosen
            text = f"{voter} refuses, because it has voted for {whom} in term {term}."
        else:
            text = self.explain_refusal(id, voter)
        return self.note_setback(voter, text)

    def explain_refusal(self, id: str, voter: str) -> str:
        own, other = (self.stage[one].disk.log[-1].term for one in (voter, id))
        if own == other:
            return f"{voter} refuses: both logs end in term {own}, and its own is longer."
        return f"{voter} refuses: its log ends in term {own}, and that of {id} in term {other}."

    def get_term(self, id: str) -> int:
        return int(self.stage[id].disk.current_term)

    def list_leaders(self) -> list[str]:
        return [id for id in self.servers if self.stage[id].memory.role == LEADER]

    def explain_setback(self) -> Explanation:
        """The first refusal that its server never overcame, or else a candidate's missing votes."""
        for setback in self.setbacks:
            id = self.moves_made[setback.step - 1].actor
            if id not in self.list_leaders() and self.find_step(f"{id} times out") < setback.step:
                return setback
        for id in self.servers:
            if (memory := self.stage[id].memory).role == CANDIDATE:
                text = f"{id} has {len(memory.votes)} of the {len(self.servers) // 2 + 1} votes"
                return Explanation(f"{text} that it needs.", 0, [id])
        return Explanation()

    def note_setback(self, id: str, text: str) -> str:
        step = self.step_number
        self.setbacks.append(Explanation(f"In step {step}, {text}", step, [id]))
        return text

    def describe_election(self, id: str) -> str:
        voters = listed(self.voters[id])
        return f"{id} won term {self.get_term(id)} with its own vote and the support of {voters}."

    def draw_scene(self) -> Scene:
        scene = Scene(14 + 56 * len(self.servers), "Tap a server with a circle to see its moves.")
        scene.add_label(Rect(166, 0, 100, 16), "Log (terms)", align="left")
        for row, id in enumerate(self.servers):
            self.draw_server(scene, id, Rect(14, 18 + 56 * row, WIDTH - 14, 52))
        for move in self.moves.values():
            column, label = BUTTONS[move.action.split()[0]]
            y = scene.places[move.target or move.actor].y + 6
            at = (Rect(261, y, 44, 40), Rect(308, y, 49, 40))[column]
            scene.add_button(at, *label, move=move.text, owner=move.actor)
        for move in self.moves_made[-1:]:
            if move.target:
                start, end = (scene.places[id].centre[1] for id in (move.actor, move.target))
                scene.add_line((14, start), (1, start), (1, end), (14, end), kind="arrow")
        return scene

    def draw_server(self, scene: Scene, id: str, card: Rect) -> None:
        node = self.stage[id]
        role, vote = node.memory.role, f"voted for {node.disk.voted_for or 'nobody'}"
        if role == CANDIDATE:
            vote = f"has {len(node.memory.votes)} of {len(self.servers)} votes"
        fault = f"⚠ {self.fault}" * self.servers[id].is_faulty
        title = f"{id} {role}, term {self.get_term(id)}"
        scene.add_box(card, title, vote, fault, name=id, tone=role, align="left")
        self.draw_log(scene, id, Rect(172, card.y + 14, 86, 24))

    def draw_log(self, scene: Scene, id: str, at: Rect) -> None:
        log = self.stage[id].disk.log
        cells = at.split(max(5, len(log)), 1)
        for index, entry in enumerate(log):
            alt = f"index {index + 1}: term {entry.term}"
            scene.add_box(cells[index], str(entry.term), tone=str(min(entry.term, 4)), alt=alt)

    def show(self) -> dict[str, str]:
        return {id: f"{self.stage[id].memory.role} term {self.get_term(id)}" for id in self.servers}
