"""Write skew under snapshot isolation, around the conflicts that the database does detect."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import count, permutations

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.database import REPEATABLE_READ, newest
from labs.catalog.transactions.server import COMMITTED
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Stage, Verdict, pick, shuffle
from labs.engine.rng import Rng

DATABASE = "database"
START = m.Start(1, "", REPEATABLE_READ)
ROTAS = ("cats", "dogs", "birds")
# The rota of each vet. Teams that seldom have a solution are drawn more often.
TEAMS = ("0012", "00112", "00012", "0011", *("0001", "00011") * 2)


class WriteSkew(Puzzle):
    """A case has each vet's rota, and the positions of the colleagues whom that vet checks."""

    name = "write-skew"
    title = "Leave nobody on call"
    names = ("Ana", "Ben", "Cleo", "Dev", "Eva")

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        rotas = pick(rng, TEAMS)
        vets = range(len(rotas))
        others = ([other for other in vets if other != vet] for vet in vets)
        checks = [shuffle(rng, colleagues)[: pick(rng, (1, 2, 2))] for colleagues in others]

        def rename(order: Sequence[int]) -> list[tuple[int, list[int]]]:
            used = list(dict.fromkeys(rotas[vet] for vet in order))
            return [
                (used.index(rotas[vet]), sorted(map(order.index, checks[vet]))) for vet in order
            ]

        return {"vets": min(map(rename, permutations(vets)))}

    def set_up(self) -> None:
        names = shuffle(self.rng, self.names[: len(self.case["vets"])])
        vets = sorted(zip(names, self.case["vets"], strict=True))
        self.rotas = {vet: ROTAS[rota] for vet, (rota, _) in vets}
        self.checks = {vet: sorted(names[n] for n in others) for vet, (_, others) in vets}
        self.numbers = {vet: count() for vet in names}
        self.states = dict.fromkeys(self.rotas, "on call")
        self.stage = Stage(self.lab)
        disk = self.stage[DATABASE].disk
        disk.start, disk.log = START, tuple(m.Row(vet, 1) for vet in self.rotas)

    def pose(self) -> Brief:
        rows = tuple(
            (v, ", ".join(self.checks[v]), f"{v}, rota for {self.rotas[v]}") for v in self.rotas
        )
        return Brief(
            "Get every transaction to commit, so that nobody is left on call.",
            (
                "The database uses snapshot isolation, and all vets are on call at first.",
                "A transaction begins by reading colleagues' rows, and gives up if any of them "
                "has left. Otherwise it can write its two rows and commit. Nobody tries twice.",
            ),
            [Table(title="The transactions", columns=("Vet", "Reads", "Writes"), rows=rows)],
        )

    def list_moves(self) -> Iterator[Move]:
        for vet in self.rotas:
            yield Move(vet, "begins", partial(self.begin, vet))
            yield Move(vet, "commits", partial(self.commit, vet))

    def query(self, vet: str, verb: str, key: str = "") -> m.Answer:
        number, boot = next(self.numbers[vet]), self.stage[DATABASE].disk.boot
        self.stage.inject(vet, DATABASE, m.Query(START, vet, number, boot, verb, key))
        answer: m.Answer = self.stage.take(DATABASE, vet)
        return answer

    def begin(self, vet: str) -> str:
        if self.states[vet] != "on call":
            raise Impossible(f"{vet} has only one transaction, and has already begun it.")
        for colleague in self.checks[vet]:
            if not self.query(vet, "read", colleague).rows[0].value:
                self.states[vet] = self.query(vet, "rollback").status
                return f"{colleague} has already left, so {vet} gives up."
        self.states[vet] = "begun"
        return f"{vet}'s snapshot shows {listed(self.checks[vet])} on call."

    def commit(self, vet: str) -> str:
        if self.states[vet] != "begun":
            raise Impossible(f"{vet} has no open transaction.")
        self.query(vet, "write", vet)
        self.query(vet, "write", self.rotas[vet])
        if self.query(vet, "commit").status == COMMITTED:
            self.states[vet] = "left"
            return f"Nobody has written these rows since the snapshot, so {vet} leaves."
        self.states[vet] = "aborted"
        return f"The rota for {self.rotas[vet]} has changed since the snapshot, so this aborts."

    def judge(self) -> Verdict:
        if on_call := [row.key for row in newest(self.stage[DATABASE].disk.log) if row.value]:
            return Verdict(False, f"The clinic still has {listed(on_call)} on call.")
        return Verdict(True, "Nobody is on call, which no serial order would have allowed.")

    def show(self) -> dict[str, str]:
        return self.states

    def propose(self) -> Iterator[list[str]]:
        """For each order of commits, a vet begins as soon as the rota is free."""
        for order in permutations(self.rotas):
            plan, latest = [f"{vet} commits" for vet in order], dict[str, str]()
            for vet in order:
                previous = latest.get(self.rotas[vet])
                position = plan.index(previous) + 1 if previous else 0
                if any(f"{other} commits" in plan[:position] for other in self.checks[vet]):
                    break
                plan.insert(position, f"{vet} begins")
                latest[self.rotas[vet]] = f"{vet} commits"
            else:
                yield plan
