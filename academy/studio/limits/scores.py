"""How good a pass is: its bill and its margins, beside the student's best and our design's."""

from collections.abc import Sequence
from typing import NamedTuple

from labs.studio.search.faults import LOADS


class Figures(NamedTuple):
    """The margins are None until they are measured."""

    cost_dollars: int
    times: int | None = None
    degraded_times: int | None = None


class Score(NamedTuple):
    label: str
    own: str
    best: str
    ours: str
    beats_ours: bool


LABELS = ("Monthly bill", "Load it survives", "Any machine down")
MERITS = ("is cheaper", "survives more load", "does better with a machine down")


def rank(figures: Figures) -> tuple[int, ...]:
    """For each figure, a number that is higher if it is better."""
    return -figures.cost_dollars, *(-1 if times is None else times for times in figures[1:])


def find_best(designs: Sequence[Figures]) -> list[Figures]:
    """The best design by each figure."""
    return [max(designs, key=lambda one: rank(one)[index]) for index in range(len(LABELS))]


def list_scores(own: Figures, earlier: Sequence[Figures], ours: Figures | None) -> list[Score]:
    best = find_best([own, *earlier])
    return [
        Score(
            label,
            format_figure(own, index),
            format_figure(best[index], index),
            format_figure(ours, index) if ours else "",
            ours is not None and rank(own)[index] > rank(ours)[index],
        )
        for index, label in enumerate(LABELS)
    ]


def format_figure(figures: Figures, index: int) -> str:
    value = figures[index]
    if value is None:
        return "…"
    if index == 0:
        return f"${value:,}"
    return {0: "under 1×", LOADS[-1]: f"{value}× or more"}.get(value, f"{value}×")


def write_challenge(own: Figures, ours: Figures) -> str:
    pairs = list(zip(MERITS, rank(own), rank(ours), strict=True))
    ahead = " and ".join(merit for merit, mine, other in pairs if mine > other)
    behind = " and ".join(merit for merit, mine, other in pairs if mine < other)
    if ahead and behind:
        return f"Yours {ahead}, but ours {behind}. Can you have both?"
    if behind:
        return f"Ours {behind}. Can you match it?"
    return (
        f"You beat our design: yours {ahead}." if ahead else "It ties with ours. Can you beat it?"
    )
