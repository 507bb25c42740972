"""Stale reads under quorums: too little overlap, a write that is under way, or a lost disk."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import product

from labs.catalog.replication.config import NO_LEADER
from labs.catalog.replication.messages import Get, Has, Put, Reply, Request
from labs.engine.definition import Lab
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Stage, Verdict, pick
from labs.engine.rng import Rng

KEY, READERS = "title", ("Ben", "Eva")
CONFIRMED = "Ana's write is confirmed"
BEN_NEW, BEN_OLD = "Ben reads the new value", "Ben reads the old value"
EVA_NEW, EVA_OLD = "Eva reads the new value", "Eva reads the old value"
GOALS = (
    (CONFIRMED, BEN_OLD),
    (BEN_NEW, EVA_OLD, CONFIRMED),
    (BEN_NEW, CONFIRMED, EVA_OLD),
    (CONFIRMED, BEN_NEW, EVA_OLD),
    (CONFIRMED, BEN_OLD, EVA_NEW),
)


class StaleRead(Puzzle):
    """Each person has a coordinator that is not a replica, so every answer is a move."""

    name = "stale-read"
    title = "Read an old value from a quorum"
    names = ("s1", "s2", "s3", "s4", "s5")

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        n = rng.between(3, 5)
        return {"n": n, "w": rng.between(2, n), "r": rng.between(1, 3), "goal": pick(rng, GOALS)}

    def set_up(self) -> None:
        n, r, w = (self.case[size] for size in "nrw")
        cluster = {"design": NO_LEADER, "servers": n + 3, "members": 0, "read_repair": False}
        self.stage = Stage(self.lab, n=n, r=r, w=w, **cluster)
        self.replicas = self.stage.servers[:n]
        people = ("Ana", *READERS)[: len(self.case["goal"])]
        self.coordinators = dict(zip(people, self.stage.servers[n:], strict=False))
        self.results: dict[str, str] = {}  # in the order of completion
        self.began_after: dict[str, int] = {}  # so many results
        for who, id in self.coordinators.items():
            request = Request(1, "read", KEY) if who in READERS else Request(1, "write", KEY, "new")
            self.stage.inject(who, id, request)

    def pose(self) -> Brief:
        return Brief(
            f"Make this happen: {', then '.join(self.case['goal'])}.",
            (
                "N = {n}, W = {w} and R = {r}. Every replica begins with the old value, and Ana "
                "is writing a new one.".format(**self.case),
                "Follow the goal's order: a read begins only when the previous part is complete.",
                "Replicas do not repair each other. One that is wiped has the old value again.",
            ),
        )

    def list_moves(self) -> Iterator[Move]:
        for who, id in product(self.coordinators, self.replicas):
            verb = "asks" if who in READERS else "writes to"
            yield Move(who, f"{verb} {id}", partial(self.contact, who, id), id)
        for id in self.replicas:
            yield Move("A fault", f"wipes {id}", partial(self.wipe, id), id)

    def contact(self, who: str, id: str) -> str:
        stage, coordinator = self.stage, self.coordinators[who]
        if who in READERS and who in self.results:
            raise Impossible(f"{who}'s read already has its quorum, and has returned.")
        if not stage.relay(coordinator, id, Get if who in READERS else Put):
            raise Impossible(f"{id} has already answered {who}.")
        self.began_after.setdefault(who, len(self.results))
        stage.relay(id, coordinator, Has)
        said = f"{id} {'has' if who in READERS else 'stores'} the {self.get_value(id)} value."
        if (reply := stage.take(coordinator, who, Reply)) is None:
            return said
        read = f"{who} reads the {reply.row.value or 'old'} value"
        self.results[who] = read if who in READERS else CONFIRMED
        return f"{said} That makes a quorum, and {self.results[who]}."

    def wipe(self, id: str) -> str:
        self.stage.disk_loss(self.stage.processes[id])
        self.stage.restart(self.stage.processes[id])
        return f"{id} loses its disk, and comes back with the old value."

    def get_value(self, id: str) -> str:
        return self.stage[id].row(KEY).value or "old"

    def judge(self) -> Verdict:
        results = list(self.results.values())
        for position, who in enumerate(self.results):
            if who in READERS and self.began_after[who] < position:
                return Verdict(False, f"{who}'s read begins before {results[position - 1]}.")
        story = ", then ".join(results) or "No operation reaches its quorum"
        waiting = (
            f" {who} is still waiting." for who in self.began_after if who not in self.results
        )
        return Verdict(results == self.case["goal"], f"{story}.{''.join(waiting)}")

    def show(self) -> dict[str, str]:
        people = {who: "done" * (who in self.results) for who in self.coordinators}
        return people | {id: self.get_value(id) for id in self.replicas}

    def propose(self) -> Iterator[list[str]]:
        """The write spreads from the first replica, and an old value is read from the last."""
        plan, written, r = list[str](), 0, self.case["r"]
        for event in self.case["goal"]:
            needed = max(written, self.case["w"] if event == CONFIRMED else 1)
            plan += [f"Ana writes to {id}" for id in self.replicas[written:needed]]
            written, who = needed, event.split()[0]
            if event in (BEN_OLD, EVA_OLD):
                plan += [f"A fault wipes {id}" for id in self.replicas[-r:written]]
                plan += [f"{who} asks {id}" for id in self.replicas[-r:]]
            elif event != CONFIRMED:
                plan += [f"{who} asks {id}" for id in self.replicas[:r]]
        yield plan
