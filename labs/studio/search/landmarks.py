"""Designs with which students compare their bill and margin: ours, and a few that are computed.

Measuring them takes minutes, so the results are stored in `landmarks.json`, without the designs.
`python -m labs.studio.search.landmarks [SLUG...]` writes that file anew.
"""

import sys
from collections.abc import Iterator
from functools import cache
from itertools import chain, islice
from pathlib import Path
from typing import Any, Literal

import msgspec

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Change, Design, changed
from labs.studio import library
from labs.studio.judge import SEEDS, judge
from labs.studio.ladder import list_chapters, read_solution
from labs.studio.problems import problems
from labs.studio.repairs import list_repairs
from labs.studio.savings import list_savings, sum_rent
from labs.studio.search.limits import Margin, find_limits
from labs.studio.trials import Trials

FILE = Path(__file__).with_name("landmarks.json")
TRIES_MAX = 4  # remedies for one run


class Landmark(msgspec.Struct, frozen=True):
    """A design that meets every scenario of its chapter, though perhaps not the budget."""

    source: Literal["ours", "computed"]
    cost_dollars: int
    times: int
    degraded_times: int

    def is_beyond(self, other: Landmark) -> bool:
        return self.times > other.times or self.degraded_times > other.degraded_times


@cache
def read_landmarks() -> dict[str, list[Landmark]]:
    """By the slug of the chapter."""
    return msgspec.json.decode(FILE.read_bytes(), type=dict[str, list[Landmark]])


def compute_landmarks(brief: Brief) -> list[Landmark]:
    known: dict[str, Any] = {}
    solution, trials = read_solution(brief.slug), Trials(brief, SEEDS, None, known)
    ours = [solution.design, solution.alternative]
    computed = [*islice(_list_cheaper(trials, ours), 1), *_list_sturdier(trials, solution.design)]
    landmarks: list[Landmark] = []
    for design in (*ours, *computed):
        limits = find_limits(design, brief, known=known)
        point = (_price(trials, design), limits.healthy.times, limits.degraded.times)
        landmark = Landmark("ours" if design in ours else "computed", *point)
        if _adds_to(landmarks, landmark):
            landmarks.append(landmark)
    return landmarks


def _adds_to(landmarks: list[Landmark], new: Landmark) -> bool:
    """A computed design must beat each of the others in its bill or in a margin."""
    if new.source == "ours":
        return new not in landmarks
    return all(new.cost_dollars < one.cost_dollars or new.is_beyond(one) for one in landmarks)


def _price(trials: Trials, design: Design) -> int:
    return judge(design, trials.brief, explain=False, known=trials.known).cost_dollars


def _meets_brief(trials: Trials, design: Design) -> bool:
    if any(problem.blocks for problem in problems(design, trials.brief)):
        return False
    latest_first = [scenario.name for scenario in reversed(trials.brief.days)]
    return trials.find_miss(design, latest_first) is None


def _list_cheaper(trials: Trials, ours: list[Design]) -> Iterator[Design]:
    """Our cheaper design with less of one component, the largest saving first."""
    brief, design = trials.brief, min(ours, key=lambda one: _price(trials, one))
    rented = [box for box in design.boxes if box.type.placed == "zones"]
    smaller = [one.design for box in rented for one in list_savings(design, brief, box)]
    for box in rented:
        if box.role == "database" and box["replicas"] > 1:  # a witness votes for less
            witnessed = box.having(replicas=box["replicas"] - 1, witness=box.region)
            smaller.append(changed(design, Change(boxes=(witnessed,))))
    for other in sorted(smaller, key=lambda one: sum_rent(one, brief)):
        if sum_rent(other, brief) < sum_rent(design, brief) and _meets_brief(trials, other):
            yield other


def _list_sturdier(trials: Trials, design: Design) -> Iterator[Design]:
    """Two steps, each with the judge's remedy for a run in which the last design gave way. The
    first prefers the run with a machine down, and the second the other.
    """
    for order in (1, -1):
        limits = find_limits(design, trials.brief, known=trials.known)
        margins = (limits.degraded, limits.healthy)[::order]
        remedies = [_list_remedies(trials, design, margin) for margin in margins]
        if better := next((one for one in chain(*remedies) if _meets_brief(trials, one)), None):
            yield (design := better)


def _list_remedies(trials: Trials, design: Design, margin: Margin) -> Iterator[Design]:
    if margin.scenario and margin.result:
        same_run = (margin.scenario, margin.result.turn, margin.result.seed)
        repairs = list_repairs(design, trials.brief, trials.play("", design, *same_run))
        for _, repaired in islice(repairs, TRIES_MAX):
            if trials.play("", repaired, *same_run).result.met:
                yield repaired


def write_landmarks(slugs: list[str]) -> None:
    landmarks = dict(read_landmarks())
    for slug in slugs or [brief.slug for brief in list_chapters()]:
        landmarks[slug] = compute_landmarks(library.briefs()[slug])
        lines = (f'"{one}": {msgspec.json.encode(landmarks[one]).decode()}' for one in landmarks)
        FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
        print(slug, *landmarks[slug], sep="\n  ", flush=True)


if __name__ == "__main__":
    write_landmarks(sys.argv[1:])
