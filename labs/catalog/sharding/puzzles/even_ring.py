"""The fewest virtual nodes with which a new shard evens out a ring."""

import math
from collections import Counter
from collections.abc import Iterator
from functools import partial

from labs.engine import diagrams
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.placement import Ring
from labs.engine.puzzles import Brief, Case, Explanation, Move, Puzzle, Verdict, shuffle
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

SHARDS, NEW = ("s1", "s2", "s3"), "s3"
KEY, SPARE = "k", "+"
KEYS, SPARES, SIZE = 12, 6, 100
SHARE = KEYS // len(SHARDS)
RADIUS = 101


def locate(place: int, radius: float) -> tuple[float, float]:
    angle = math.tau * place / SIZE
    return WIDTH / 2 + radius * math.sin(angle), 152 - radius * math.cos(angle)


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

    def explain_answer(self) -> Explanation:
        """Credits each key to the new point that owns it in the end."""
        old = Ring([point for point in self.points if point[1] != NEW])
        by_place = Ring([(place, str(place)) for place, _ in self.points])
        taken, counts = Counter(map(by_place.owner_at, self.keys)), Counter(self.list_owners())
        left = Counter(map(old.owner_at, self.keys))
        lines, missed = [f"At first, s1 had {left['s1']} keys and s2 had {left['s2']}."], 0
        added = [place for place, shard in self.points if shard == NEW]
        for step, place in enumerate(added, 1):
            donor = old.owner_at(place)
            lines.append(f"The point at {place} takes {taken[str(place)]} from {donor}.")
            so_far = Ring(self.points[: len(self.points) - len(added) + step])
            if list(map(so_far.owner_at, self.keys)).count(donor) < SHARE and not missed:
                missed = step
        return Explanation(" ".join(lines), missed, [s for s in SHARDS if counts[s] != SHARE])

    def draw_scene(self) -> Scene:
        scene = Scene(304, f"Tap a + to give {NEW} a point there.")
        points, owners = sorted(self.points), self.list_owners()
        for (start, _), (end, shard) in zip([points[-1], *points], points, strict=False):
            arc = (locate(start + n, RADIUS) for n in range((end - start) % SIZE + 1))
            scene.add_line(*arc, kind="band", tone=shard[1])
        for place in sorted({*self.keys, *self.spares, *dict(points)}):
            self.draw_mark(scene, place)
        for row, shard in enumerate(SHARDS):
            text = f"{shard} owns {owners.count(shard)}"
            scene.add_box(Rect(136, 94 + 28 * row, 88, 24), text, name=shard, tone=shard[1])
        scene.add_label(Rect(116, 180, 128, 30), "A key goes to the", "next point clockwise.")
        return scene

    def draw_mark(self, scene: Scene, place: int) -> None:
        shard = Ring(self.points).owner_at(place)
        if place in self.keys:
            key, at = f"k{self.keys.index(place) + 1}", Rect.around(locate(place, RADIUS), 23, 17)
            scene.add_box(at, "", key, tone=shard[1], alt=f"{key} at {place}, owned by {shard}")
            return
        at, shard = (
            Rect.around(locate(place, RADIUS + 34), 34, 34),
            dict(self.points).get(place, ""),
        )
        scene.add_line(locate(place, RADIUS - 9), at.centre)
        if place in self.spares:
            scene.add_button(at, shard or "+", str(place), move=f"{NEW} joins at {place}")
        else:
            at = Rect.around(at.centre, 23, 21)
            scene.add_box(at, shard, tone=shard[1], alt=f"A point of {shard} at {place}")

    def show(self) -> dict[str, str]:
        return {shard: f"owns {self.list_owners().count(shard)}" for shard in SHARDS}
