"""How a shop grows when the search finds no night: in its rushes, and in its budget."""

from typing import NamedTuple

from labs.catalog.studio.brief import Brief

# For each level: the largest rush as a multiple of the peak, and percent of the chapter's budget.
LEVELS = ((9, 200), (12, 275), (16, 350))
LEVEL_MAX = len(LEVELS) - 1


class Size(NamedTuple):
    load: int
    budget_dollars: int


def get_size(brief: Brief, level: int) -> Size:
    load, percent = LEVELS[level]
    return Size(load, round(brief.budget_dollars * percent // 100, -1))
