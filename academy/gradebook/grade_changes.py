"""Shows staff what an action does to grades. Every view that changes cells or totals uses it:

    try:
        with grade_changes.review(request, school_class, title="Exempt 12 students"):
            exempt(students)
    except Refused as refused:
        ...

Nothing is predicted. The action runs in a transaction, and the gradebook is compared before and
after it. A change of one cell is kept, and a message gives its effect. Anything larger is rolled
back, and the request ends with a page of the cells and totals. That page posts the same form again
with a digest of what it showed, so the action is kept only if it still does exactly that.

The block can therefore run twice. It must leave mail, Redis and workers to `on_commit` or to a job.
If workers write the marks later, `predictions` supplies the changes to show.
"""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from itertools import compress
from typing import NamedTuple

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.cache import add_never_cache_headers
from django.utils.deprecation import MiddlewareMixin
from django_htmx.http import reselect, retarget

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import grid, missing_work
from academy.gradebook.cell_values import EMPTY, Cell
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent, format_points
from academy.gradebook.section_moves import DatesBySection
from academy.tables.notes import listed
from academy.web.local_addresses import keep_local

DIGEST_FIELD, BACK_FIELD = "reviewed", "review_back"
BROWSE_FIELD = "browse"  # asks for another page of the changes, and agrees to nothing
NO_GRADE = "no grade"


class Change(NamedTuple):
    """A cell or a total, as it is displayed."""

    title: str
    before: str
    after: str
    details: tuple[str, str]  # of both: a cell's points, or what a total omits

    @property
    def differs(self) -> bool:
        return self.before != self.after


class StudentChanges(NamedTuple):
    enrolment: Membership
    cells: Sequence[Change]
    total: Change

    @property
    def lines(self) -> list[Change]:
        return [*self.cells, self.total]


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    students: Sequence[StudentChanges]  # only those whose cells or total differ, by last name
    is_of_scheme: bool  # columns, weights, categories, letters or the missing-work rule differ
    moves: Sequence[str] = ()  # what changes of section do to students' dates

    @property
    def cell_count(self) -> int:
        return sum(len(student.cells) for student in self.students)

    @property
    def total_count(self) -> int:
        return sum(student.total.differs for student in self.students)

    @property
    def extent(self) -> str:
        counts = {"grade": self.cell_count, "total": self.total_count}
        return listed([counted(count, noun) for noun, count in counts.items() if count])

    def is_agreed(self, digest: str | None) -> bool:
        """Whether it may be kept. `digest` is that of the changes that were shown, if any were."""
        if not (self.students or self.moves):
            return True
        if digest is None:
            return self.cell_count == 1 and not (self.is_of_scheme or self.moves)
        return digest == self.digest

    @property
    def digest(self) -> str:
        shown = [(student.enrolment.pk, student.cells, student.total) for student in self.students]
        return hashlib.sha256(repr([*shown, *self.moves]).encode()).hexdigest()

    def describe(self, *, is_anonymous: bool = False) -> str:
        """Says afterwards what happened. Empty if nothing changed."""
        if is_anonymous:  # a total could give the student away
            own = [cell for student in self.students for cell in student.cells]
            return " ".join(f"The grade went from {cell.before} to {cell.after}." for cell in own)
        cells = [
            f"{student.enrolment.name} in “{cell.title}” from {cell.before} to {cell.after}"
            for student in self.students
            for cell in student.cells
        ]
        if not cells:
            return f"This changed {self.extent}." if self.students else ""
        text = f"This changed {counted(len(cells), 'grade')}: {listed(cells)}."
        if len(self.students) > 1:
            return text
        total = self.students[0].total
        effect = f"went from {total.before} to" if total.differs else "is still"
        caveat = f", {total.details[1]}" if total.details[1] else ""
        return f"{text} The total {effect} {total.after}{caveat}."


class Snapshot:
    """The gradebook of a class, or one student's row of it, at one moment."""

    def __init__(self, school_class: SchoolClass, user: User | None = None) -> None:
        self.school_class, self.user = school_class, user
        self.columns = grid.list_columns(school_class)
        self.scale = list(school_class.letter_grades.all())
        self.counts_missing = missing_work.is_counted(school_class)
        self.class_cells = grid.load_class_cells(school_class, user)

    @property
    def cells(self) -> dict[grid.Place, Cell]:
        shown = {column.pk for column in self.columns}
        return {place: cell for place, cell in self.class_cells.cells.items() if place[1] in shown}

    @property
    def scheme(self) -> list[object]:
        """Everything but the cells that a total depends on."""
        categories = grid.list_categories(self.columns)
        return [
            {column.pk: (column.weight, column.category_id) for column in self.columns},
            [(part.weight, part.drop_lowest, part.drops_by_percentage) for part in categories],
            [(step.letter, step.percent_min) for step in self.scale],
            self.counts_missing,
        ]

    def describe_total(self, enrolment: Membership) -> tuple[str, str]:
        """The total, and what it omits."""
        row = grid.build_row(enrolment, self.columns, self.class_cells, self.scale)
        letter = f" ({row.letter})" if row.letter else ""
        total = NO_GRADE if row.total is None else f"{row.percent}{letter}"
        caveats = [row.caveat] if row.omitted else []
        if dropped := [f"“{column.title}”" for column in compress(self.columns, row.dropped)]:
            lowest = "the lowest score" if len(dropped) == 1 else "the lowest scores"
            caveats.append(f"with {listed(dropped)} dropped as {lowest}")
        return total, ", and ".join(caveats)

    def find_changes(self) -> Changes:
        """Compares it with the gradebook as it is now."""
        school_class = SchoolClass.objects.get(pk=self.school_class.pk)  # it may be archived now
        return compare(self, Snapshot(school_class, self.user))


def name_grade(cell: Cell) -> str:
    if cell.exempt or cell.is_undecided:
        return cell.state
    return NO_GRADE if cell.fraction is None else format_percent(cell.fraction)


def name_points(cell: Cell, column: Column) -> str:
    if cell.points is None or column.points == 100:
        return ""
    return f"{format_points(grid.scale_points(cell, column))} of {format_points(column.points)}"


def compare(before: Snapshot, after: Snapshot) -> Changes:
    """Computes only the totals that can differ, so an action that changes nothing costs little."""
    cells, is_of_scheme = compare_cells(before, after), before.scheme != after.scheme
    students = []
    for enrolment in grid.list_enrolments(after.school_class) if cells or is_of_scheme else ():
        own = cells.get(enrolment.user_id, [])
        if own or is_of_scheme:
            old, new = before.describe_total(enrolment), after.describe_total(enrolment)
            total = Change("Total", old[0], new[0], (old[1], new[1]))
            if own or total.differs:
                students.append(StudentChanges(enrolment, own, total))
    return Changes(students=students, is_of_scheme=is_of_scheme)


def compare_cells(before: Snapshot, after: Snapshot) -> dict[int, list[Change]]:
    """Lists the changed cells by user. The cells of a removed column are empty, and an empty cell
    that becomes undecided has not changed.
    """
    columns = {column.pk: column for column in (*before.columns, *after.columns)}
    changes: dict[int, list[Change]] = {}
    old_cells, new_cells = before.cells, after.cells
    for place in sorted(old_cells.keys() | new_cells.keys()):
        old, new = old_cells.get(place, EMPTY), new_cells.get(place, EMPTY)
        if old != new and not (old.is_empty and new.is_empty):
            column = columns[place[1]]
            points = name_points(old, column), name_points(new, column)
            change = Change(column.title, name_grade(old), name_grade(new), points)
            if change.differs or points[0] != points[1]:
                changes.setdefault(place[0], []).append(change)
    return changes


@dataclass
class Unreviewed(Exception):
    """Rolls an action back, and carries what `ReviewPage` shows in its place."""

    school_class: SchoolClass
    changes: Changes
    title: str


@contextmanager
def review(
    request: HttpRequest,
    school_class: SchoolClass,
    user: User | None = None,
    *,
    title: str = "Save the change",
    moves_students: bool = False,
    confirms_one_cell: bool = False,
) -> Iterator[None]:
    """Wraps an action, after the view has checked who is asking.

    `user` is the only student whom it can affect, which spares loading the class. `title` names the
    action in the imperative, for the page's heading and its button. With `moves_students`, the
    page also comes if a change of section changes somebody's dates. `confirms_one_cell` is for a
    form that consists of a button, where a slip of the hand would otherwise change a grade.
    """
    before = Snapshot(school_class, user)
    dates = DatesBySection(school_class) if moves_students else None
    with transaction.atomic():
        yield
        changes = replace(before.find_changes(), moves=dates.describe_moves() if dates else ())
        if confirms_one_cell and changes.students and DIGEST_FIELD not in request.POST:
            raise Unreviewed(school_class, changes, title)
        require_agreement(request, school_class, changes, title)
    if text := changes.describe():
        messages.info(request, text)


def require_agreement(
    request: HttpRequest, school_class: SchoolClass, changes: Changes, title: str
) -> None:
    if BROWSE_FIELD in request.POST or not changes.is_agreed(request.POST.get(DIGEST_FIELD)):
        raise Unreviewed(school_class, changes, title)


def preview(school_class: SchoolClass, act: Callable[[], object]) -> Changes:
    """Tries an action and rolls it back, for a page that has more to show than its changes. That
    page includes `parts/unsaved_changes.html` and posts their digest to a view that calls `review`.
    """
    before = Snapshot(school_class)
    with transaction.atomic():
        act()
        changes = before.find_changes()
        transaction.set_rollback(True)
    return changes


class ReviewPage(MiddlewareMixin):
    """Answers a request whose action has yet to be reviewed."""

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        return render_review(request, error) if isinstance(error, Unreviewed) else None


def render_review(request: HttpRequest, action: Unreviewed) -> HttpResponse:
    list(messages.get_messages(request))  # discards those about what was rolled back
    form = request.POST.copy()
    form.pop("csrfmiddlewaretoken", None)
    form.pop(BROWSE_FIELD, None)
    back = find_way_back(request, action.school_class)
    form[DIGEST_FIELD], form[BACK_FIELD] = action.changes.digest, back
    page = {
        "class": action.school_class,
        "action": action,
        "changes": action.changes,
        "is_outdated": request.POST.get(DIGEST_FIELD) not in (None, form[DIGEST_FIELD]),
        "fields": list(form.lists()),
        "back": back,
        "messages": (),
    }
    response = render(request, "gradebook/review.html", page)
    add_never_cache_headers(response)
    if request.htmx:  # type: ignore[attr-defined]
        response["HX-Reswap"] = "outerHTML show:window:top"
        return reselect(retarget(response, "main"), "main")
    return response


def find_way_back(request: HttpRequest, school_class: SchoolClass) -> str:
    """The page that had the form."""
    referrer = request.headers.get("Referer", "").removeprefix(request.build_absolute_uri("/")[:-1])
    back = keep_local(request.POST.get(BACK_FIELD, referrer))
    return back or reverse("gradebook:grid", args=[school_class.pk])
