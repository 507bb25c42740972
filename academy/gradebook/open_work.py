"""Lists the unfinished business that an instructor should see before finalising grades."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.urls import reverse

from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import categories, cautions, cell_values, signals, standings
from academy.gradebook.grid import Grid, Row
from academy.gradebook.models import Column
from academy.gradebook.standings import Standing
from academy.quizzes.marking import waiting_answers
from academy.quizzes.models import Mode, RegradeRun
from academy.quizzes.regrades import reach
from academy.quizzes.regrades import requests as regrade_requests
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.curves import read_curve
from academy.tables.notes import listed
from labs import clock

UNDECIDED = (RegradeRun.State.DRAFT, RegradeRun.State.PREVIEWED, RegradeRun.State.APPLYING)
type ByColumn = dict[Column, list[Standing]]


class Link(NamedTuple):
    label: str
    url: str
    detail: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Check:
    """One kind of open work, which is in order if it has no links."""

    title: str
    consequence: str  # of finalising now
    links: Sequence[Link]


def run_checks(school_class: SchoolClass, table: Grid) -> list[Check]:
    answers: Any = signals.checks_wanted.send(sender=None, school_class=school_class)
    by_column = load_standings(school_class, table.columns)
    return [
        check_exposures(by_column),
        check_zeros(table),
        check_make_ups(by_column),
        check_late_answers(table),
        check_releases(table.columns),
        check_regrades(school_class),
        check_unreached(school_class),
        *check_scheme(school_class, table),
        *(check for _, check in answers if check),
    ]


def check_releases(columns: Sequence[Column]) -> Check:
    return Check(
        title="Unreleased exams",
        consequence="They count in the final grade, from which students can work out their marks.",
        links=[
            link_quiz(column, "results")
            for column in columns
            if column.schedule and column.schedule.withholds_marks
        ],
    )


def check_zeros(table: Grid) -> Check:
    return Check(
        title="Zeros for missing work",
        consequence="They count in the grade. Exempt any student who was excused from the work.",
        links=[link_column(column, list_names(rows)) for column, rows in find_cells(table, "zero")],
    )


def find_cells(table: Grid, sign: str) -> Iterator[tuple[Column, list[Row]]]:
    """Yields each column that counts, with the present students whose cell has this sign."""
    for at, column in enumerate(table.columns):
        rows = [row for row in table.rows if row.signs[at] == sign and not row.enrolment.dropped_at]
        if rows and column.weight:
            yield column, rows


def load_standings(school_class: SchoolClass, columns: Sequence[Column]) -> ByColumn:
    """Only those that a check may name."""
    schedules = school_class.quiz_schedules.select_related("quiz").in_bulk()
    graded = {column: schedules[column.schedule_id] for column in columns if column.schedule_id}
    unusual = standings.load_unusual(school_class, graded.values())
    return {column: unusual[schedule] for column, schedule in graded.items()}


def check_exposures(by_column: ByColumn) -> Check:
    return Check(
        title="Attempts written after the solutions were shown",
        consequence="They count unless you exclude them. One that you allowed needs no action.",
        links=list(link_cells(by_column, cautions.describe_exposed_attempts)),
    )


def link_cells(by_column: ByColumn, describe: Callable[[Standing], list[str]]) -> Iterator[Link]:
    for column, students in by_column.items():
        for standing in students:
            if sentences := describe(standing):
                place = [column.school_class_id, column.pk, standing.enrolment.pk]
                url = reverse("gradebook:cell", args=place)
                yield Link(f"{standing.enrolment.name}, {column.title}", url, " ".join(sentences))


def check_make_ups(by_column: ByColumn) -> Check:
    def list_expected(students: Sequence[Standing]) -> list[str]:
        return [one.enrolment.name for one in students if one.make_up_at and one.may_still_sit]

    return Check(
        title="Make-ups ahead",
        consequence="Their results count only after you update the final grades.",
        links=[
            Link(
                column.title,
                reverse(
                    "grants:list", args=[column.school_class_id], query={"for": column.schedule_id}
                ),
                listed(names),
            )
            for column, students in by_column.items()
            if (names := list_expected(students))
        ],
    )


def check_late_answers(table: Grid) -> Check:
    return Check(
        title="Late answers",
        consequence="They arrived after the attempt had ended, and count only if you accept them.",
        links=list(link_waiting_answers(table.columns)),
    )


def link_waiting_answers(columns: Sequence[Column]) -> Iterator[Link]:
    found = waiting_answers.find_in_class(columns[0].school_class) if columns else []
    by_schedule = {waiting.schedule: waiting for waiting in found}
    for column in columns:
        waiting = by_schedule.get(column.schedule) if column.schedule else None
        if waiting and waiting.late:
            yield link_quiz(column, "late")
        if waiting and waiting.displaced and waiting.schedule.mode == Mode.ROOM:
            url = reverse("invigilation:live", args=[column.school_class_id, column.schedule_id])
            yield Link(column.title, url, "from a device that had been replaced")


def check_regrades(school_class: SchoolClass) -> Check:
    runs = school_class.regrades.filter(state__in=UNDECIDED).select_related("question")
    links = [
        Link(
            run.question.label,
            reverse("class_regrades:regrade", args=[school_class.pk, run.pk]),
            run.get_state_display(),
        )
        for run in runs
    ]
    if offers := regrade_requests.offered(school_class):
        url = reverse("class_regrades:regrades", args=[school_class.pk])
        links.append(Link(f"{counted(len(offers), 'question')} changed after marking", url))
    return Check(
        title="Regrades", consequence="The old marks count until you apply them.", links=links
    )


def check_unreached(school_class: SchoolClass) -> Check:
    return Check(
        title="Students whom a correction does not reach",
        consequence="Their grades do not follow a regrade or a curve that the others got.",
        links=[link for link in link_corrections(school_class) if link.detail],
    )


def describe_regrade(run: RegradeRun) -> str:
    return f"{run.question.label}: {run.get_mode_display()}"


def link_corrections(school_class: SchoolClass) -> Iterator[Link]:
    """Links to each regrade and curve, with the names of all students whom it does not reach."""
    schedules = school_class.quiz_schedules.select_related("quiz").in_bulk()
    applied = school_class.regrades.filter(state=RegradeRun.State.APPLIED)
    for run in applied.select_related("question", "to_version__question"):
        own = (
            [schedules[run.schedule_id]]
            if run.schedule_id
            else reach.list_assessments(school_class, run.question)
        )
        names = sorted({student.name for student in reach.list_unreached(run, own)})
        url = reverse("class_regrades:regrade", args=[school_class.pk, run.pk])
        yield Link(describe_regrade(run), url, ", ".join(names))
    for gap in reach.list_gaps(school_class):
        names = sorted({school_class.name_of(attempt.user) for attempt in gap.missed})
        url = reverse("class_regrades:regrades", args=[school_class.pk], fragment="missed")
        yield Link(f"{describe_regrade(gap.batch)}, in {gap.schedule.quiz}", url, ", ".join(names))
    told = school_class.quiz_schedules.filter(notices__isnull=False).distinct()
    for schedule in told.select_related("quiz"):
        url = reverse("quiz_management:attempts", args=[school_class.pk, schedule.pk])
        for question in reach.list_counted_again(schedule):
            label = f"Told to skip {question.label} in {schedule.quiz}, which counts again"
            yield Link(label, url, ", ".join(reach.list_skippers(schedule, question)))
    for schedule in filter(read_curve, schedules.values()):
        members = school_class.memberships.filter(user__in=cell_values.find_overrides(schedule))
        names = sorted(member.name for member in members.select_related("user"))
        url = reverse("quiz_management:curve", args=[school_class.pk, schedule.pk])
        yield Link(f"The curve of {schedule.quiz}", url, ", ".join(names))


def check_scheme(school_class: SchoolClass, table: Grid) -> Iterator[Check]:
    graded = {category for category, mean in table.categories if mean is not None}
    url = reverse("gradebook:scheme", args=[school_class.pk])
    yield Check(
        title="Empty categories",
        consequence="Their weight is shared out among the other categories.",
        links=[
            Link(category.name, url)
            for category in school_class.categories.exclude(weight=0)
            if category not in graded
        ],
    )
    yield Check(
        title="Columns in no category",
        consequence="Each counts with its own weight beside the categories, which may be tiny.",
        links=list(map(link_column, categories.find_uncategorised(school_class, table.columns))),
    )
    yield Check(
        title="Hidden columns",
        consequence="They count in the final grade, although students cannot see their marks.",
        links=[
            link_column(column) for column in table.columns if column.weight and is_hidden(column)
        ],
    )


def is_hidden(column: Column) -> bool:
    """Checks whether a column is hidden, or its quiz still withholds the scores. An unreleased exam
    has a check of its own.
    """
    if column.hidden_from_students or column.schedule is None or column.schedule.withholds_marks:
        return column.hidden_from_students
    rules = policy.of_schedule(column.schedule, None)
    return not visibility.disclose(rules, clock.now())["total"]


def list_names(rows: Sequence[Row]) -> str:
    return listed([row.name for row in rows])


def link_column(column: Column, detail: str = "") -> Link:
    url = reverse("gradebook:column", args=[column.school_class_id, column.pk])
    return Link(column.title, url, detail)


def link_quiz(column: Column, page: str, detail: str = "") -> Link:
    url = reverse(f"quiz_management:{page}", args=[column.school_class_id, column.schedule_id])
    return Link(column.title, url, detail)
