"""A student's total in a class: the weighted mean of its parts.

A part is a category, or a column that is in no category. A category's score is the weighted mean of
its columns, after its lowest scores are dropped. An exempt, undecided or empty cell is left out
together with its weight, and so is a category in which nothing counts yet.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from academy.gradebook.cell_values import EMPTY, Cell
from academy.gradebook.models import Category, Column


class Score(NamedTuple):
    """A student's result in a column or a category, from 0 to 1."""

    of: Column | Category
    fraction: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class CategoryScore:
    category: Category
    kept: Sequence[Score]
    dropped: Sequence[Score]
    fraction: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Total:
    """`fraction` is None if no cell counts yet. `categories` are by id."""

    parts: Sequence[Score]
    categories: Mapping[int, CategoryScore]
    fraction: Decimal | None

    @property
    def dropped(self) -> set[int]:
        """The ids of the columns whose scores are dropped."""
        return {score.of.pk for category in self.categories.values() for score in category.dropped}


def compute_fraction(columns: Iterable[Column], cells: Mapping[int, Cell]) -> Decimal | None:
    """Returns the total from 0 to 1, or None if no cell counts yet. `cells` are by column."""
    return compute_total(columns, cells).fraction


def compute_total(columns: Iterable[Column], cells: Mapping[int, Cell]) -> Total:
    alone: list[Score] = []
    grouped: dict[Category, list[Score]] = {}
    for column in columns:
        fraction = cells.get(column.pk, EMPTY).fraction
        if fraction is not None:
            scores = grouped.setdefault(column.category, []) if column.category else alone
            scores.append(Score(column, fraction))
    category_scores = [
        score_category(category, grouped[category])
        for category in sorted(grouped, key=lambda category: category.pk)
    ]
    parts = [
        Score(score.category, score.fraction)
        for score in category_scores
        if score.fraction is not None
    ] + alone
    return Total(
        parts=parts,
        categories={score.category.pk: score for score in category_scores},
        fraction=compute_weighted_mean(parts),
    )


def list_omitted(columns: Iterable[Column], cells: Mapping[int, Cell]) -> list[Column]:
    """Lists the columns that would be in the total if their cells were not undecided."""
    return [
        column for column in columns if cells.get(column.pk, EMPTY).is_undecided and column.counts
    ]


def score_category(category: Category, scores: Sequence[Score]) -> CategoryScore:
    """Drops the scores whose removal gives the highest mean, so a better score never lowers it. One
    score always stays, and a column of weight 0 uses up no drop.
    """
    weighted_scores = [score for score in scores if score.of.weight]
    ranked = sorted(weighted_scores, key=lambda score: (score.fraction, -score.of.weight))
    count = min(category.drop_lowest, len(ranked[1:]))
    if count and not category.drops_by_percentage:
        ranked = rank_by_cost(ranked, count)
    dropped = ranked[:count]
    dropped_ids = {score.of.pk for score in dropped}
    kept = [score for score in weighted_scores if score.of.pk not in dropped_ids]
    return CategoryScore(
        category=category, kept=kept, dropped=dropped, fraction=compute_weighted_mean(kept)
    )


def rank_by_cost(ranked: list[Score], count: int) -> list[Score]:
    """Reorders scores so that dropping the first `count` gives the highest weighted mean.

    This is Dinkelbach's method. A selection beats a mean exactly if its weighted distances from
    that mean add up to more than zero, so the largest distances beat it if any selection does.
    """
    mean = compute_weighted_mean(ranked[count:]) or Decimal(0)
    candidate = sorted(ranked, key=lambda score: (score.fraction - mean) * score.of.weight)
    is_better = (compute_weighted_mean(candidate[count:]) or Decimal(0)) > mean
    return rank_by_cost(candidate, count) if is_better else ranked


def compute_weighted_mean(scores: Iterable[Score]) -> Decimal | None:
    gained = weight = Decimal(0)
    for of, fraction in scores:
        gained, weight = gained + fraction * of.weight, weight + of.weight
    return gained / weight if weight else None


def compute_shares(columns: Sequence[Column]) -> dict[Column | Category, Decimal]:
    """Computes the share of the total that each column and category has once every cell is graded,
    before any score is dropped. Those that cannot count are left out.
    """
    category_weights: dict[Category, Decimal] = {}
    for column in columns:
        if column.category and column.weight:
            category_weights[column.category] = (
                category_weights.get(column.category, Decimal(0)) + column.weight
            )
    parts: list[Column | Category] = [
        *category_weights,
        *(column for column in columns if not column.category),
    ]
    total_weight = sum(part.weight for part in parts)
    if not total_weight:
        return {}
    shares = {part: part.weight / total_weight for part in parts}
    for column in columns:
        if column.category and column.weight:
            shares[column] = (
                shares[column.category] * column.weight / category_weights[column.category]
            )
    return shares
