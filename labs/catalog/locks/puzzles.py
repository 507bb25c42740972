"""Workers without a lock overwrite each other's updates, and exactly the given ones are lost."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, partial
from itertools import permutations

from labs.catalog.locks.shop import STORE, WORKERS, Job
from labs.catalog.locks.store import Row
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

PHOTOS = ("cat", "dog", "fox", "owl")
UNTOUCHED, KEPT, LOST = range(3)
TWO_LIKES, THREE_LIKES = (KEPT, KEPT, UNTOUCHED, UNTOUCHED), (KEPT, KEPT, KEPT, UNTOUCHED)
type Schedule = tuple[
    int, ...
]  # a member's number stands first for the read, and then for the write
type Likes = Sequence[Sequence[int]]
SOLUTIONS_MAX = 32  # of the 2520 schedules, because a case with more fits too many habits
# "Everybody reads first", and "one reads first and writes last", with the members in any order.
RECIPES = frozenset(
    schedule
    for a, b, c, d in permutations(range(len(WORKERS)))
    for schedule in ((a, b, c, d, a, b, c, d), (a, b, b, c, c, d, d, a))
)


@cache
def list_schedules() -> list[Schedule]:
    return sorted(set(permutations([*range(len(WORKERS))] * 2)))


@cache
def predict_rows(fans: int) -> list[int]:
    """A photo's row after each schedule. This only guides the search; the nodes judge answers."""
    rows = []
    for schedule in list_schedules():
        row, copies = 0, dict[int, int]()
        for member in schedule:
            if member in copies:
                row = copies[member] | 1 << member
            elif fans >> member & 1:
                copies[member] = row
        rows.append(row)
    return rows


def encode_columns(likes: Likes, *fates: int) -> tuple[int, ...]:
    """For each photo, a bit for each member whose like has one of these fates."""
    columns = zip(*likes, strict=True)
    return tuple(sum((fate in fates) << n for n, fate in enumerate(column)) for column in columns)


def group_schedules(likes: Likes) -> dict[tuple[int, ...], list[Schedule]]:
    """By the rows that they leave."""
    groups = defaultdict(list)
    outcomes = zip(*map(predict_rows, encode_columns(likes, KEPT, LOST)), strict=True)
    for schedule, rows in zip(list_schedules(), outcomes, strict=True):
        groups[rows].append(schedule)
    return groups


class LostUpdates(Puzzle):
    """A case has the fate of each worker's like of each photo. A row has a bit for each worker."""

    name = "lost-updates"
    title = "Explain which updates were lost"
    names = WORKERS

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        outcomes: list[tuple[int, ...]] = []
        while not outcomes:
            requests = (THREE_LIKES, pick(rng, (TWO_LIKES, THREE_LIKES)), TWO_LIKES, TWO_LIKES)
            likes = [shuffle(rng, request) for request in requests]
            outcomes = [
                rows
                for rows, schedules in group_schedules(likes).items()
                if len(schedules) <= SOLUTIONS_MAX and RECIPES.isdisjoint(schedules)
                if rows != encode_columns(likes, KEPT)
            ]
        rows = pick(rng, outcomes)
        fates = [
            [like and (KEPT if rows[n] >> member & 1 else LOST) for n, like in enumerate(request)]
            for member, request in enumerate(likes)
        ]
        orders = permutations(range(len(PHOTOS)))
        return {"fates": min(sorted([row[n] for n in order] for row in fates) for order in orders)}

    def set_up(self) -> None:
        self.fates = {
            who: {photo: fate for photo, fate in zip(PHOTOS, row, strict=True) if fate}
            for who, row in zip(WORKERS, shuffle(self.rng, self.case["fates"]), strict=False)
        }
        self.stage = Stage(self.lab, workers=len(self.fates), locking=False, compare_and_set=False)
        self.states = dict.fromkeys(self.fates, "")
        self.copies: dict[str, dict[str, list[str]]] = {}  # the rows as each member read them
        self.changes: dict[tuple[str, str], str] = {}  # who last added or erased each like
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
            "Let everybody read and write, so that exactly the likes marked “lose” are lost.",
            (
                "Each photo has one row, which lists who likes it. There are no locks.",
                "A request reads the rows of its photos in one step. In another step, it writes "
                "them back with its own name added.",
            ),
            [Table(title="The requests", columns=("Member", "Likes", "Lose"), rows=rows)],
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
        self.copies[who] = {photo: self.list_fans(photo) for photo in self.fates[who]}
        return f"{who} sees {self.describe_rows(who)}."

    def write(self, who: str) -> str:
        if not self.stage.expire(who, "work"):
            raise Impossible(f"{who} writes once, after reading.")
        before = {photo: self.list_fans(photo) for photo in self.fates[who]}
        self.stage.settle(who, STORE)
        for photo, fans in before.items():
            for fan in sorted(set(fans) ^ set(self.list_fans(photo))):
                self.changes[fan, photo] = who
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

    def explain_answer(self) -> Explanation:
        likes = [(who, photo) for who in self.fates for photo in self.fates[who]]
        written = [like for like in likes if self.states[like[0]] == "done"]
        wrong = [(who, p) for who, p in written if self.find_fate(who, p) != self.fates[who][p]]
        lost = [self.explain_like(*like).text for like in written if self.find_fate(*like) == LOST]
        if written != likes or not wrong:
            waiting = [who for who, state in self.states.items() if state != "done"]
            return Explanation(" ".join(lost) or "So far, no like is lost.", 0, waiting)
        return self.explain_like(*wrong[0])._replace(boxes=list(map(" ".join, wrong)))

    def explain_like(self, who: str, photo: str) -> Explanation:
        writes = ((self.find_step(f"{w} writes"), w) for w in self.fates if photo in self.fates[w])
        step, last = max(writes)
        if (culprit := self.changes[who, photo]) != who:  # later writes only copied that result
            step, last = self.find_step(f"{culprit} writes"), culprit
        if last == who:
            return Explanation(f"Nobody wrote the {photo} after {who} did in step {step}.", step)
        has_like = "with" if who in self.copies[last][photo] else "without"
        return Explanation(
            f"{last} read the {photo} {has_like} {who}'s like in step "
            f"{self.find_step(f'{last} reads')}, and wrote that back in step {step}.",
            step,
        )

    def draw_scene(self) -> Scene:
        scene = Scene(88 + 50 * len(self.fates))
        columns = dict(zip(PHOTOS, Rect(36, 0, 226, 84).split(len(PHOTOS), 2), strict=True))
        scene.add_label(Rect(264, 0, 96, 84), "The store lists", "who likes", "each photo.")
        for photo, column in columns.items():
            scene.add_box(column, photo, *self.list_fans(photo), tone="1", align="top")
        for number, who in enumerate(self.fates):
            y = 92 + 50 * number
            scene.add_box(Rect(0, y, WIDTH, 46), who, name=who, align="left")
            for photo in self.fates[who]:
                self.draw_like(scene, who, photo, columns[photo]._replace(y=y + 4, height=38))
            read, write = Rect(266, y + 4, 90, 38).split(2)
            scene.add_button(read, "Read", move=f"{who} reads")
            scene.add_button(write, "Write", move=f"{who} writes")
        return scene

    def draw_like(self, scene: Scene, who: str, photo: str, at: Rect) -> None:
        goal, note, tone = "lose" if self.fates[who][photo] == LOST else "keep", "", "idle"
        if self.states[who] == "done":
            fate = self.find_fate(who, photo)
            tone = "good" if fate == self.fates[who][photo] else "bad"
            note = "is lost" if fate == LOST else "is kept"
        elif self.states[who]:
            initials = "".join(fan[0] for fan in self.copies[who][photo])
            note, tone = f"saw {initials or '–'}", "busy"
        alt = f"{who} must {goal} the like of the {photo}. {note}"
        scene.add_box(at, goal, note, name=f"{who} {photo}", tone=tone, alt=alt)

    def propose(self) -> Iterator[list[str]]:
        members = list(self.fates)
        likes = [[self.fates[who].get(photo, UNTOUCHED) for photo in PHOTOS] for who in members]
        for schedule in group_schedules(likes)[encode_columns(likes, KEPT)]:
            yield [
                f"{members[member]} {'writes' if member in schedule[:position] else 'reads'}"
                for position, member in enumerate(schedule)
            ]

    def show(self) -> dict[str, str]:
        return self.states | {"Store": ""}


PUZZLES = (LostUpdates,)
