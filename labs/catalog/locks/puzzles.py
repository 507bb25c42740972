"""Workers without a lock overwrite each other's updates, and exactly the given ones are lost."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import permutations

from labs.catalog.locks.shop import STORE, WORKERS, Job
from labs.catalog.locks.store import Row
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Stage, Verdict, shuffle
from labs.engine.puzzles.search import make_random_move
from labs.engine.rng import Rng

PHOTOS = ("cat", "dog", "fox", "owl")
UNTOUCHED, KEPT, LOST = range(3)
TWO_LIKES, THREE_LIKES = (KEPT, KEPT, UNTOUCHED, UNTOUCHED), (KEPT, KEPT, KEPT, UNTOUCHED)


class LostUpdates(Puzzle):
    """A case has the fate of each worker's like of each photo. A row has a bit for each worker."""

    name = "lost-updates"
    title = "Explain which updates were lost"
    names = WORKERS

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        fates: list[list[int]] = []
        while not any(LOST in row for row in fates):
            requests = [THREE_LIKES, *[TWO_LIKES] * rng.between(2, 3)]
            likes = [shuffle(rng, request) for request in requests]
            race = cls(lab, {"fates": likes})
            while make_random_move(race, rng):
                pass
            fates = [[race.find_fate(who, photo) for photo in PHOTOS] for who in race.fates]
        orders = permutations(range(len(PHOTOS)))
        return {"fates": min(sorted([row[n] for n in order] for row in fates) for order in orders)}

    def set_up(self) -> None:
        self.fates = {
            who: {photo: fate for photo, fate in zip(PHOTOS, row, strict=True) if fate}
            for who, row in zip(WORKERS, shuffle(self.rng, self.case["fates"]), strict=False)
        }
        self.stage = Stage(self.lab, workers=len(self.fates), locking=False, compare_and_set=False)
        self.states = dict.fromkeys(self.fates, "")
        self.stage[STORE].disk.rows = dict.fromkeys(PHOTOS, Row(0))
        for number, (who, photos) in enumerate(self.fates.items()):
            job = Job("like", tuple(photos), (1 << number,) * len(photos))
            self.stage.configure(who, jobs={who: job})

    def pose(self) -> Brief:
        rows = tuple(
            (who, ", ".join(fates), ", ".join(p for p in fates if fates[p] == LOST) or "none")
            for who, fates in self.fates.items()
        )
        return Brief(
            "Let everybody read and write, so that exactly the likes in the last column are lost.",
            (
                "Each photo has one row, which lists who likes it. There are no locks.",
                "A request reads the rows of its photos in one step. In another step, it writes "
                "them back with its own name added.",
            ),
            [Table(title="The requests", columns=("Member", "Likes", "Lost"), rows=rows)],
        )

    def list_moves(self) -> Iterator[Move]:
        for who in self.fates:
            yield Move(who, "reads", partial(self.read, who), "Store")
            yield Move(who, "writes", partial(self.write, who), "Store")

    def read(self, who: str) -> str:
        if self.states[who]:
            raise Impossible(f"{who} has already read.")
        self.stage.act(who, "begin")
        self.stage.settle(who, STORE)
        self.states[who] = "has read"
        return f"{who} sees {self.describe_rows(who)}."

    def write(self, who: str) -> str:
        if not self.stage.expire(who, "work"):
            raise Impossible(f"{who} writes once, after reading.")
        self.stage.settle(who, STORE)
        self.states[who] = "done"
        return f"The store now has {self.describe_rows(who)}."

    def list_fans(self, photo: str) -> list[str]:
        bits = self.stage[STORE].disk.rows[photo].value
        return [who for number, who in enumerate(self.fates) if bits >> number & 1]

    def describe_rows(self, who: str) -> str:
        rows = (f"{p} ({', '.join(self.list_fans(p)) or 'nobody'})" for p in self.fates[who])
        return listed(list(rows))

    def find_fate(self, who: str, photo: str) -> int:
        if photo not in self.fates[who]:
            return UNTOUCHED
        return KEPT if who in self.list_fans(photo) else LOST

    def judge(self) -> Verdict:
        if waiting := [who for who, state in self.states.items() if state != "done"]:
            return Verdict(False, f"{listed(waiting)} must still write.")
        for who, fates in self.fates.items():
            for photo, fate in fates.items():
                if self.find_fate(who, photo) != fate:
                    what = (
                        "survives, but must be lost" if fate == LOST else "is lost, but must stay"
                    )
                    return Verdict(False, f"{who}'s like of the {photo} {what}.")
        return Verdict(True, "Every write succeeded, and exactly the given likes are lost.")

    def show(self) -> dict[str, str]:
        return self.states | {"Store": ""}


PUZZLES = (LostUpdates,)
