"""Write skew under snapshot isolation, around the conflicts that the database does detect."""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import count, permutations

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.database import REPEATABLE_READ, newest
from labs.catalog.transactions.server import COMMITTED
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.puzzles import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Stage,
    Verdict,
    pick,
    shuffle,
)
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

DATABASE = "database"
START = m.Start(1, "", REPEATABLE_READ)
ROTAS = ("cats", "dogs", "birds")
TONES = {"on call": "", "begun": "busy", "left": "good"}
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
        self.snapshots: dict[str, dict[str, str]] = {}  # the states when each vet began
        self.misses: list[Explanation] = []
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
        self.snapshots[vet] = dict(self.states)
        for colleague in self.checks[vet]:
            if not self.query(vet, "read", colleague).rows[0].value:
                self.states[vet] = self.query(vet, "rollback").status
                self.note_miss(vet, colleague, f"so {vet} began too late and gave up")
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
        conflict = f"Both write the rota for {self.rotas[vet]}, so {vet}'s transaction aborted"
        self.note_miss(vet, self.find_rival(vet), f"after {vet} had begun. {conflict}")
        return f"The rota for {self.rotas[vet]} has changed since the snapshot, so this aborts."

    def judge(self) -> Verdict:
        if on_call := [row.key for row in newest(self.stage[DATABASE].disk.log) if row.value]:
            return Verdict(False, f"The clinic still has {listed(on_call)} on call.")
        return Verdict(True, "Nobody is on call, which no serial order would have allowed.")

    def explain_answer(self) -> Explanation:
        if self.misses:
            return self.misses[0]
        if waiting := [vet for vet, state in self.states.items() if state != "left"]:
            return Explanation(f"{listed(waiting)} must still commit.", 0, waiting)
        last = self.moves_made[-1].actor
        return Explanation(
            f"{last} left last, because the snapshot of step {self.find_step(f'{last} begins')} "
            f"still showed {listed(self.checks[last])} on call. No two transactions on one rota "
            "overlapped, so the database saw no conflict."
        )

    def note_miss(self, vet: str, rival: str, consequence: str) -> None:
        text = f"{rival} committed in step {self.find_step(f'{rival} commits')}, {consequence}."
        self.misses.append(Explanation(text, self.step_number, [vet]))

    def draw_scene(self) -> Scene:
        scene = Scene(16 + 50 * len(self.rotas))
        scene.add_label(Rect(76, 0, 102, 16), "Snapshot reads")
        scene.add_label(Rect(178, 0, 72, 16), "Writes rota")
        for row, (vet, rota) in enumerate(self.rotas.items()):
            y, state = 20 + 50 * row, self.states[vet]
            tone = TONES.get(state, "bad")
            scene.add_box(Rect(0, y, WIDTH, 46), vet, state, name=vet, tone=tone, align="left")
            for other, at in zip(
                self.checks[vet], Rect(76, y + 4, 102, 38).split(2, 2), strict=False
            ):
                seen = (
                    "left" if self.snapshots.get(vet, self.states)[other] == "left" else "on call"
                )
                tone = "bad" if seen == "left" else "idle"
                scene.add_box(at, other, seen, tone=tone, alt=f"{vet} reads {other}: {seen}")
            note = "changed" if self.find_rival(vet) and state != "left" else ""
            tone, alt = str(ROTAS.index(rota) + 1), f"{vet} writes the rota for {rota}. {note}"
            scene.add_box(Rect(185, y + 4, 58, 38), rota, note, tone=tone, alt=alt)
            scene.add_button(Rect(250, y + 4, 46, 38), "Begin", move=f"{vet} begins")
            scene.add_button(Rect(300, y + 4, 56, 38), "Commit", move=f"{vet} commits")
        return scene

    def find_rival(self, vet: str) -> str:
        """A colleague who has written the same rota since this vet's snapshot, or ""."""
        for other, state in self.snapshots.get(vet, {}).items():
            if self.rotas[other] == self.rotas[vet] and state != "left" == self.states[other]:
                return other
        return ""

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
