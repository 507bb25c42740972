"""A class's gradebook as a table: students by columns, totals and means, in a number of queries
that does not grow.

The cells of a class may be thousands and their logs more, so the database picks the two events of
each that can count (the newest grade, the newest decision), they are read as plain tuples, and
`cell_values.evaluate_log` decides between them as it does everywhere. A row of cells is written as
text here, because the template engine would take most of a second for it.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, NamedTuple

from django.db.models import BooleanField, QuerySet
from django.db.models.expressions import RawSQL
from django.utils.safestring import SafeString, mark_safe

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.classes.names import by_last_name
from academy.formats.plurals import counted
from academy.gradebook import cell_values, final_grades, letters
from academy.gradebook.cell_states import RETRIES, CellStates, Place
from academy.gradebook.cell_values import EMPTY, MISSING, Cell
from academy.gradebook.final_grades import FinalGrade
from academy.gradebook.models import Category, Column, GradebookEvent
from academy.gradebook.numbers import format_percent, format_points
from academy.gradebook.total import compute_fraction, compute_shares, compute_total, list_omitted
from academy.quizzes.models.schedules import Aggregate
from lessons.access.snapshots import read_once

# The word beside a number. The sign before each word is in gradebook.css.
WORDS = {
    "exempt": "exempt",
    "hand": "by hand",
    "late": "late",
    "zero": "missing",
    "waits": "waits",
    "undecided": "undecided",
    "unmarked": "not marked yet",
    "empty": "",
}
LEGEND = (
    ("hand", "by hand", "set by an instructor, in place of the quiz's mark"),
    ("exempt", "exempt", "does not count for this student"),
    ("late", "late", "submitted late, with less credit"),
    ("zero", "missing", "nothing was submitted, counted as 0"),
    ("waits", "waits", "an attempt is being graded"),
    ("undecided", "undecided", "needs a mark or a decision, and is left out until then"),
)
FIELDS = (
    "pk",
    "user_id",
    "column_id",
    "state",
    "points",
    "max",
    "is_grade",
    "is_late",
    "is_missing",
    "created_at",
)
# Without parameters: PostgreSQL has to see that what is picked by and what is ordered by are the
# same.
IS_GRADE = RawSQL("gradebook_gradebookevent.state = 'graded'", (), output_field=BooleanField())
# Of the many only few are late; the explanations of those alone are read.
IS_LATE = RawSQL(
    "gradebook_gradebookevent.why @? '$.attempts[*] ? (@.credit != \"1\")'",
    (),
    output_field=BooleanField(),
)
IS_MISSING = RawSQL("gradebook_gradebookevent.why @? '$.missing'", (), output_field=BooleanField())


@dataclass(frozen=True, slots=True, kw_only=True)
class ClassCells:
    """The cells of a class as they were loaded."""

    cells: Mapping[Place, Cell]
    signs: Mapping[Place, str]
    uncounted: Mapping[Place, Cell]  # the zeros for missing work that the class leaves out
    is_settled: bool  # nothing is asked about them

    def select_user_cells(self, user: int) -> dict[int, Cell]:
        """By column."""
        return {column: cell for (whose, column), cell in self.cells.items() if whose == user}

    def get_sign(self, user: int, column: Column) -> str:
        return self.signs.get((user, column.pk), "")


class OtherTotal(NamedTuple):
    """The total that a student would have if the class treated missing work the other way."""

    fraction: Decimal | None
    counts_missing: bool

    def __str__(self) -> str:
        basis = "with missing work as 0" if self.counts_missing else "on marked work only"
        return f"{format_percent(self.fraction)} {basis}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """A student's cells in the order of the grid's columns."""

    enrolment: Membership
    cells: Sequence[Cell]
    signs: Sequence[str]
    points: Sequence[Decimal | None]
    total: Decimal | None  # 0 to 1
    letter: str
    categories: Sequence[Decimal | None]  # 0 to 1, in the order of `list_categories`
    settled_categories: Sequence[Decimal | None]  # None for those with an `unsettled` column
    dropped: Sequence[bool]  # as one of the lowest scores of its category
    omitted: Sequence[Column] = ()  # undecided, and so not in the total
    unsettled: Sequence[Column] = ()  # those, and the ones in which a further attempt waits
    other_total: OtherTotal | None = None
    final: FinalGrade | None = None

    @property
    def name(self) -> str:
        return name_of(self.enrolment)

    @property
    def percent(self) -> str:
        return format_percent(self.total)

    @property
    def settled_total(self) -> Decimal | None:
        """The total for use outside the site, which is None while a cell could change it."""
        return None if self.unsettled else self.total

    @property
    def caveat(self) -> str:
        """Names the omitted cells, or else gives the total under the other missing-work rule."""
        if self.omitted:
            return f"without {counted(len(self.omitted), 'undecided cell')}"
        return str(self.other_total or "")

    @property
    def html(self) -> SafeString:
        """The cells as `<td>`: numbers and our own words, nothing that anybody typed. End tags may
        be left out, and are.
        """
        scores = [f"<td class=part>{format_percent(score)}" for score in self.categories]
        cells = map(render_cell, self.points, self.signs, self.dropped)
        return mark_safe("".join([*scores, *cells]))  # noqa: S308


@dataclass(frozen=True, slots=True, kw_only=True)
class Grid:
    columns: Sequence[Column]
    rows: Sequence[Row]
    means: Sequence[Decimal | None] = field(default=())  # points, of those who have any
    total: Decimal | None = None  # the mean of the totals
    categories: Sequence[tuple[Category, Decimal | None]] = ()  # each with its mean
    scale: letters.Scale = ()

    @property
    def heads(self) -> list[tuple[Column, Decimal | None]]:
        return list(zip(self.columns, self.means, strict=True))

    @property
    def shares(self) -> list[tuple[Column, Decimal]]:
        """Each column with its share of the final grade."""
        shares = compute_shares(self.columns)
        return [(column, shares.get(column, Decimal(0))) for column in self.columns]

    @property
    def has_caveats(self) -> bool:
        return any(row.caveat for row in self.rows)

    @property
    def has_undecided(self) -> bool:
        return any("undecided" in row.signs for row in self.rows)

    @property
    def is_final(self) -> bool:
        return any(row.final for row in self.rows)


def build_grid(
    school_class: SchoolClass,
    sections: Collection[int | None] | None = None,
    *,
    is_finalising: bool = False,
) -> Grid:
    """Builds the table, with students in the order of `list_enrolments`. With `sections`, it has
    only their students, where None stands for no section. The means leave out students who have
    dropped the class.
    """
    columns, class_cells, scale = (
        list_columns(school_class),
        load_class_cells(school_class, is_finalising=is_finalising),
        list(school_class.letter_grades.all()),
    )
    finals = final_grades.load_released(school_class)
    rows = [
        build_row(enrolment, columns, class_cells, scale, finals.get(enrolment.user_id))
        for enrolment in list_enrolments(school_class)
        if sections is None or enrolment.section_id in sections
    ]
    present = [row for row in rows if not row.enrolment.dropped_at]
    return Grid(
        columns=columns,
        rows=rows,
        means=[compute_mean(row.points[at] for row in present) for at in range(len(columns))],
        total=compute_mean(row.total for row in present),
        categories=[
            (category, compute_mean(row.categories[at] for row in present))
            for at, category in enumerate(list_categories(columns))
        ],
        scale=scale,
    )


def list_categories(columns: Iterable[Column]) -> list[Category]:
    categories = {column.category for column in columns if column.category}
    return sorted(categories, key=lambda category: category.pk)


def list_columns(school_class: SchoolClass) -> list[Column]:
    """Lists the columns that are not removed, in their order."""
    return list(school_class.columns.filter(removed_at=None).select_related("schedule", "category"))


@read_once
def list_enrolments(school_class: SchoolClass) -> list[Membership]:
    """Lists the students who are or were in the class, by last name."""
    enrolments = Membership.with_dropped.in_gradebook().filter(school_class=school_class)
    return by_last_name(enrolments.select_related("user", "section"))


def name_of(enrolment: Membership) -> str:
    return enrolment.name


def build_row(
    enrolment: Membership,
    columns: Sequence[Column],
    class_cells: ClassCells,
    scale: letters.Scale = (),
    final: FinalGrade | None = None,
) -> Row:
    user = enrolment.user_id
    cells = [class_cells.cells.get((user, column.pk), EMPTY) for column in columns]
    pairs = list(zip(columns, cells, strict=True))
    by_column = {column.pk: cell for column, cell in pairs}
    total = compute_total(columns, by_column)
    scores, dropped = {pk: score.fraction for pk, score in total.categories.items()}, total.dropped
    unsettled = [
        column
        for column, cell in pairs
        if cell.cause and column.counts and not class_cells.is_settled
        if cell.is_undecided or cell.cause in RETRIES
    ]
    categories, doubtful = list_categories(columns), {column.category_id for column in unsettled}
    return Row(
        enrolment=enrolment,
        cells=cells,
        points=[scale_points(cell, column) for column, cell in pairs],
        signs=[
            choose_sign(class_cells.get_sign(user, column), cell, column) for column, cell in pairs
        ],
        total=total.fraction,
        letter=letters.find_letter(scale, total.fraction),
        categories=[scores.get(category.pk) for category in categories],
        settled_categories=[
            None if one.pk in doubtful else scores.get(one.pk) for one in categories
        ],
        dropped=[column.pk in dropped for column in columns],
        omitted=list_omitted(columns, by_column),
        unsettled=unsettled,
        other_total=compute_other_total(user, columns, class_cells),
        final=final,
    )


def compute_other_total(
    user: int, columns: Sequence[Column], class_cells: ClassCells
) -> OtherTotal | None:
    """Returns None for a student who has missed nothing, or who has nothing else."""
    places = [(user, column.pk) for column in columns]
    zeros = {place[1]: zero for place in places if (zero := class_cells.uncounted.get(place))}
    blanks = {place[1]: EMPTY for place in places if class_cells.signs.get(place) == "zero"}
    if not (zeros or blanks):
        return None
    cells = {place[1]: class_cells.cells.get(place, EMPTY) for place in places}
    fraction = compute_fraction(columns, cells | (zeros or blanks))
    return None if fraction is None else OtherTotal(fraction, counts_missing=bool(zeros))


def scale_points(cell: Cell, column: Column) -> Decimal | None:
    """Returns the cell's points on the column's current scale, which may have changed since they
    were set.
    """
    if cell.points is None or not cell.max or cell.max == column.points:
        return cell.points
    return cell.points * column.points / cell.max


def choose_sign(logged_sign: str, cell: Cell, column: Column) -> str:
    """Chooses the one sign that a cell shows. A decision by hand takes precedence."""
    if cell.is_undecided:
        return "undecided"
    if cell.exempt:
        return "exempt"
    if cell.state == GradebookEvent.State.OVERRIDE:
        # of a column marked by hand it goes without saying
        return "hand" if column.schedule_id else ""
    if cell.points is None and logged_sign != "waits":
        return "empty"
    return logged_sign


def render_cell(value: Decimal | None, sign: str, is_dropped: bool = False) -> str:
    classes = f'"{sign} lowest"' if is_dropped else sign
    opening = f"<td class={classes}>" if classes else "<td>"
    if not WORDS.get(sign):
        return f"{opening}{format_points(value)}"
    return f"{opening}{'' if value is None else format_points(value)}<i>{WORDS[sign]}</i>"


def compute_mean(values: Iterable[Decimal | None]) -> Decimal | None:
    numbers = [value for value in values if value is not None]
    return sum(numbers, Decimal(0)) / len(numbers) if numbers else None


@read_once
def load_class_cells(
    school_class: SchoolClass,
    user: User | None = None,
    *,
    column: Column | None = None,
    is_finalising: bool = False,
) -> ClassCells:
    """Loads the cells of a class in their states, or those of one student or column. For
    finalising, an empty cell is undecided too.
    """
    states = CellStates(
        school_class,
        load_logged_cells(school_class, user, column),
        user_id=user.pk if user else None,
        column_id=column.pk if column else None,
        is_finalising=is_finalising,
    )
    cells = states.derive_cells()
    return ClassCells(
        cells=cells,
        signs=find_late(cells) | dict.fromkeys(states.unmarked, "waits") | find_zeros(cells),
        uncounted={} if states.counts_missing else states.zeros,
        is_settled=states.is_settled,
    )


@read_once
def load_logged_cells(
    school_class: SchoolClass, user: User | None = None, column: Column | None = None
) -> dict[Place, Cell]:
    """Loads the values of `cell_values.load_cells` from only the events that can count."""
    logs: dict[Place, list[Any]] = {}
    events = select_newest_events(school_class, user)
    for event in (events.filter(column=column) if column else events).values_list(
        *FIELDS, named=True
    ):
        logs.setdefault((event.user_id, event.column_id), []).append(event)
    return {
        place: cell_values.evaluate_log(sorted(log) if len(log) > 1 else log)
        for place, log in logs.items()
    }


def select_newest_events(
    school_class: SchoolClass, user: User | None = None
) -> QuerySet[GradebookEvent]:
    """Selects each cell's newest grade, and its newest decision by hand or the lifting of one."""
    log = GradebookEvent.objects.filter(school_class=school_class).exclude(
        state__in=(GradebookEvent.State.EXTENSION, GradebookEvent.State.ASKED)
    )
    if user is not None:
        log = log.filter(user=user)
    events = log.annotate(is_grade=IS_GRADE, is_late=IS_LATE, is_missing=IS_MISSING)
    return events.order_by("column_id", "user_id", "is_grade", "-pk").distinct(
        "column_id", "user_id", "is_grade"
    )


def find_late(cells: Mapping[Place, Cell]) -> dict[Place, str]:
    """Finds the grades that were reduced for lateness."""
    events: dict[Place, Any] = {place: cell.event for place, cell in cells.items() if cell.event}
    late = {event.pk: place for place, event in events.items() if event.is_late}
    whys = GradebookEvent.objects.filter(pk__in=late).values_list("pk", "why")
    return {late[pk]: "late" for pk, why in whys if is_late(why)}


def find_zeros(cells: Mapping[Place, Cell]) -> dict[Place, str]:
    return {
        place: "zero"
        for place, cell in cells.items()
        if cell.state == MISSING or (cell.is_logged_zero and not cell.is_undecided)
    }


def is_late(why: Mapping[str, Any]) -> bool:
    """Checks whether an attempt that makes the grade was penalised. If the best counts, the others
    do not matter.
    """
    attempts = why.get("attempts", [])
    if why.get("aggregate") == Aggregate.LAST:
        attempts = attempts[-1:]
    elif why.get("aggregate") == Aggregate.BEST and attempts:
        attempts = [max(attempts, key=lambda attempt: Decimal(attempt["counts"]))]
    return any(attempt["credit"] != "1" for attempt in attempts)
