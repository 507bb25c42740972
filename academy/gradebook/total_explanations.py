"""Explains a total and its letter, in steps that can be checked by hand."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from academy.gradebook import letters
from academy.gradebook.cell_values import Cell
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent, format_points, format_precise
from academy.gradebook.total import CategoryScore, Score, Total, compute_total, list_omitted
from academy.tables.notes import listed


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """One weighted mean: that of a category, or the total."""

    title: str
    scores: Sequence[Score]
    dropped: Sequence[Score] = ()
    sums: Sequence[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class TotalExplanation:
    fraction: Decimal | None
    letter: str
    steps: Sequence[Step]
    omitted: Sequence[Column]


def explain_total(
    columns: Sequence[Column], cells: Mapping[int, Cell], scale: letters.Scale
) -> TotalExplanation:
    total = compute_total(columns, cells)
    steps = [
        Step(
            title=str(score.category),
            scores=score.kept,
            dropped=score.dropped,
            sums=explain_category(score),
        )
        for score in total.categories.values()
    ]
    counted = {score.of for score in total.parts}
    empty = [
        category
        for category in {column.category: None for column in columns}
        if category and category not in counted
    ]
    sums = (
        [f"Nothing counts yet in {listed(empty)}, so the total leaves that out."] if empty else []
    )
    if omitted := list_omitted(columns, cells):
        sums.append(f"The total leaves out what is still undecided: {listed(omitted)}.")
    sums += [explain_mean(total.parts, total.fraction), *explain_letter(scale, total.fraction)]
    return TotalExplanation(
        fraction=total.fraction,
        letter=letters.find_letter(scale, total.fraction),
        steps=[*steps, Step(title="Total", scores=total.parts, sums=sums)],
        omitted=omitted,
    )


def explain_category(score: CategoryScore) -> list[str]:
    count, sentences = score.category.drop_lowest, []
    if count:
        which = "lowest score is" if count == 1 else f"{count} lowest scores are"
        if not score.category.drops_by_percentage:
            which = (
                "score that costs the most is"
                if count == 1
                else f"{count} scores that cost the most are"
            )
        stays = ", but one score always stays" if len(score.dropped) < count else ""
        sentences.append(f"The {which} dropped{stays}.")
    return [*sentences, explain_mean(score.kept, score.fraction)]


def explain_mean(scores: Sequence[Score], fraction: Decimal | None) -> str:
    if fraction is None:
        return "Nothing counts yet."
    terms = " + ".join(
        f"{format_percent(score.fraction)} × {format_precise(score.of.weight)}" for score in scores
    )
    weight = sum((score.of.weight for score in scores), Decimal(0))
    return (
        f"({terms}) ÷ {format_precise(weight)} (the sum of the weights) = "
        f"{format_percent(fraction)}."
    )


def explain_letter(scale: letters.Scale, fraction: Decimal | None) -> list[str]:
    step = letters.find_step(scale, fraction)
    if step is None:
        return []
    above = [other for other in scale if other.percent_min > step.percent_min][-1:]
    higher = "".join(
        f" {other.letter} starts at {format_points(other.percent_min)} %." for other in above
    )
    starts = f"which starts at {format_points(step.percent_min)} %"
    return [f"{format_percent(fraction)} gives the grade {step.letter}, {starts}.{higher}"]


def explain_contribution(
    column: Column, cell: Cell, total: Total, scale: letters.Scale
) -> list[str]:
    """Explains what a cell contributes to a total that includes its column."""
    if cell.points is None or cell.fraction is None or total.fraction is None:
        return []
    division = (
        f"{format_precise(cell.points)} ÷ {format_precise(cell.max)} = "
        f"{format_precise(cell.fraction)}"
    )
    weighted = (
        f"times the weight {format_precise(column.weight)} = "
        f"{format_precise(cell.fraction * column.weight)}"
    )
    if column.category is None:
        sentences = [f"In the total: {division}, {weighted}."]
    else:
        score = total.categories[column.category.pk]
        if column.pk in total.dropped:
            weighted = "which is among the lowest scores, so it is dropped"
        sentences = [
            f"In {column.category}: {division}, {weighted}.",
            *explain_category_weight(score),
        ]
    return [*sentences, explain_sum(total), *explain_letter(scale, total.fraction)]


def explain_category_weight(score: CategoryScore) -> list[str]:
    if score.fraction is None:
        return []
    weight = score.category.weight
    without = (
        f", without {listed([dropped.of for dropped in score.dropped])}" if score.dropped else ""
    )
    return [
        f"{score.category} so far{without}: {explain_mean(score.kept, score.fraction)}",
        f"In the total: {format_precise(score.fraction)}, times the category’s weight "
        f"{format_precise(weight)} = {format_precise(score.fraction * weight)}.",
    ]


def explain_sum(total: Total) -> str:
    parts, kind = total.parts, "part" if total.categories else "column"
    gained = sum((part.fraction * part.of.weight for part in parts), Decimal(0))
    weight = sum((part.of.weight for part in parts), Decimal(0))
    which = (
        f"All {len(parts)} {kind}s that count" if len(parts) > 1 else f"The one {kind} that counts"
    )
    return (
        f"{which} so far: {format_precise(gained)} ÷ {format_precise(weight)} "
        f"(the sum of their weights) = {format_percent(total.fraction)}."
    )
