"""The fewest virtual nodes with which a new shard evens out a ring."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import partial

from labs.engine import diagrams
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.placement import Ring
from labs.engine.puzzles import Brief, Case, Move, Puzzle, Verdict, shuffle
from labs.engine.rng import Rng

SHARDS, NEW = ("s1", "s2", "s3"), "s3"
KEY, SPARE = "k", "+"
KEYS, SPARES, SIZE = 12, 6, 100
SHARE = KEYS // len(SHARDS)


class EvenRing(Puzzle):
    """A case lists the ring clockwise, with the digit of a shard for each of its points."""

    name = "even-ring"
    title = "Even out a ring with a new shard"
    is_ordered = False

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        ring = "".join(shuffle(rng, [*"1122", *[KEY + SPARE] * SPARES, *KEY * (KEYS - SPARES)]))
        renamed = (ring, ring.translate(str.maketrans("12", "21")))
        return {"ring": min(one[n:] + one[:n] for one in renamed for n in range(len(ring)))}

    def set_up(self) -> None:
        ring, turn = self.case["ring"], self.rng.between(0, SIZE - 1)
        marks = sorted(((turn + n * SIZE // len(ring)) % SIZE, mark) for n, mark in enumerate(ring))
        self.keys = [place for place, mark in marks if mark == KEY]
        self.spares = [place for place, mark in marks if mark == SPARE]
        self.points = [(place, f"s{mark}") for place, mark in marks if mark.isdigit()]

    def pose(self) -> Brief:
        rows = [(shard, "point", str(place)) for place, shard in self.points]
        rows += [(NEW, "spare", str(place)) for place in self.spares]
        rows += [(f"k{number}", "key", str(place)) for number, place in enumerate(self.keys, 1)]
        table = Table(
            title=f"The ring, with the positions 0 to {SIZE - 1}",
            columns=("Name", "Kind", "Position"),
            rows=tuple(sorted(rows, key=lambda row: int(row[2]))),
            diagram=diagrams.Ring(place=2, role=1, size=SIZE),
        )
        goal = f"Choose points for {NEW} so that each of the three shards owns {SHARE} keys."
        return Brief(goal, [f"{NEW} is new, and gets only the points that you choose."], [table])

    def list_moves(self) -> Iterator[Move]:
        for place in self.spares:
            yield Move(NEW, f"joins at {place}", partial(self.join, place))

    def list_owners(self) -> list[str]:
        return list(map(Ring(self.points).owner_at, self.keys))

    def join(self, place: int) -> str:
        before, donor = self.list_owners(), Ring(self.points).owner_at(place)
        self.points.append((place, NEW))
        owners = enumerate(zip(before, self.list_owners(), strict=True), 1)
        moved = [f"k{number}" for number, (old, new) in owners if old != new]
        return f"{NEW} takes {listed(moved)} from {donor}." if moved else "No further key moves."

    def judge(self) -> Verdict:
        counts = Counter(self.list_owners())
        shares = listed([f"{shard} owns {counts[shard]}" for shard in SHARDS])
        return Verdict(max(counts.values()) == SHARE, f"Of the {KEYS} keys, {shares}.")

    def show(self) -> dict[str, str]:
        return {shard: f"owns {self.list_owners().count(shard)}" for shard in SHARDS}
