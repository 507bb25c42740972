"""The pages on which students see their own grades, as far as the class shows them and the quiz's
rules have released them.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from academy.accounts.models import User
from academy.classes.gates import require_member_or_admin
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import explanations, final_grades, grid, total_explanations
from academy.gradebook.cell_states import Cause
from academy.gradebook.cell_values import EMPTY, UNDECIDED, Cell
from academy.gradebook.final_grades import FinalGrade
from academy.gradebook.grid import ClassCells
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent, format_points
from academy.gradebook.total import compute_shares
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.policy import Policy
from labs.users import LoggedInRequest

NOT_MARKED = (Cause.UNMARKED, Cause.UNMARKED_RETRY, Cause.UNMARKED_PAPER, Cause.NO_MARK)


@dataclass(frozen=True, slots=True, kw_only=True)
class Mark:
    """A column as its student sees it. `rules`: where the number is not released yet, by which it
    will be.
    """

    column: Column
    points: str = ""
    sign: str = ""
    rules: Policy | None = None

    @property
    def word(self) -> str:
        return grid.WORDS.get(self.sign, "")


@login_required
@require_GET
@never_cache
def show_marks(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Shows the student's grades, their weights and the total of those shown. Staff are sent to the
    table.
    """
    if (enrolment := find_own_enrolment(request, pk)) is None:
        return redirect("gradebook:grid", pk)
    school_class = enrolment.school_class
    all_columns = grid.list_columns(school_class)
    columns = select_visible(all_columns, enrolment)
    class_cells, hidden = (
        grid.load_class_cells(school_class, enrolment.user),
        find_unreleased(school_class, columns, enrolment.user),
    )
    cells = withhold_papers(class_cells.select_user_cells(enrolment.user_id))
    # only of what is shown, so that a number that is not released cannot be deduced from it
    released = [column for column in columns if column.pk not in hidden]
    explained = total_explanations.explain_total(
        released, cells, list(school_class.letter_grades.all())
    )
    dropped = {score.of for step in explained.steps for score in step.dropped}
    shares = compute_shares(
        [
            column
            for column in all_columns
            if column not in dropped and not cells.get(column.pk, EMPTY).exempt
        ]
    )
    final = final_grades.load_released(school_class, user=enrolment.user_id).get(enrolment.user_id)
    decided = [column for column in released if column not in explained.omitted]
    page = {
        "class": school_class,
        "left_at": enrolment.dropped_at,
        "marks": [
            (build_mark(column, enrolment, class_cells, cells, hidden), shares.get(column))
            for column in columns
        ],
        "total": format_percent(explained.fraction),
        "other_total": grid.compute_other_total(enrolment.user_id, decided, class_cells),
        "final": final,
        "is_explained": final is None or is_explained_by(final, explained),
        "explained": explained,
        "dropped": dropped,
        "hidden": bool(hidden),
    }
    return render(request, "gradebook/marks.html", page)


def is_explained_by(final: FinalGrade, explained: total_explanations.TotalExplanation) -> bool:
    """Checks whether the visible marks give the final grade, so that no second total appears."""
    percent = final_grades.to_percent(explained.fraction)
    return (final.percent, final.letter) == (percent, explained.letter)


def find_own_enrolment(request: LoggedInRequest, pk: int) -> Membership | None:
    """That of a student or a former one. Returns None for the staff, and raises Http404 for
    everybody else.
    """
    own = Membership.with_dropped.in_gradebook().filter(school_class=pk, user=request.user.pk)
    enrolment = own.select_related("user", "school_class").first()
    if enrolment is None:
        require_member_or_admin(request, pk)
    return enrolment


def select_visible(columns: Sequence[Column], enrolment: Membership) -> list[Column]:
    """A former student does not learn of later work, unless they were given a grade for it."""
    shown = [column for column in columns if not column.hidden_from_students]
    if (left_at := enrolment.dropped_at) is None:
        return shown
    logged = {place[1] for place in grid.load_logged_cells(enrolment.school_class, enrolment.user)}
    return [column for column in shown if column.created_at < left_at or column.pk in logged]


def find_unreleased(
    school_class: SchoolClass, columns: Sequence[Column], user: User
) -> dict[int, Policy]:
    """Finds the columns whose grade the student must not see yet, with the rules that say so, in
    two queries.
    """
    of_quizzes = {column.pk: column.schedule for column in columns if column.schedule is not None}
    at, student_rules = policy.now(), policy.of_quizzes(list(of_quizzes.values()), user.pk)
    rules = {
        pk: policy.within(school_class, student_rules[schedule.pk])
        for pk, schedule in of_quizzes.items()
    }
    return {
        pk: quiz_rules
        for pk, quiz_rules in rules.items()
        if not visibility.disclose(quiz_rules, at)["total"]
    }


def withhold_papers(cells: Mapping[int, Cell]) -> dict[int, Cell]:
    """A settled class counts a paper without a total as 0, but its student has never seen that."""
    return {
        column: replace(cell, points=None, state=UNDECIDED)
        if cell.cause == Cause.UNMARKED_PAPER
        else cell
        for column, cell in cells.items()
    }


def build_mark(
    column: Column,
    enrolment: Membership,
    class_cells: ClassCells,
    cells: Mapping[int, Cell],
    hidden: Mapping[int, Policy],
) -> Mark:
    cell = cells.get(column.pk, EMPTY)
    sign = grid.choose_sign(class_cells.get_sign(enrolment.user_id, column), cell, column)
    if column.pk in hidden:
        return Mark(
            column=column,
            sign=sign if sign in ("exempt", "waits") else "",
            rules=None if cell.exempt else hidden[column.pk],
        )
    if cell.is_undecided:
        return Mark(column=column, sign="unmarked" if cell.cause in NOT_MARKED else sign)
    return Mark(column=column, points=format_points(grid.scale_points(cell, column)), sign=sign)


@login_required
@require_GET
@never_cache
def show_mark(request: LoggedInRequest, pk: int, column: int) -> HttpResponse:
    """Explains one of the student's grades. A hidden column has no page."""
    enrolment = find_own_enrolment(request, pk)
    columns = (
        select_visible(grid.list_columns(enrolment.school_class), enrolment) if enrolment else []
    )
    record = next((other for other in columns if other.pk == column), None)
    if enrolment is None or record is None:
        raise Http404("There is no such column, or it is not shown to you.")
    school_class = enrolment.school_class
    hidden = find_unreleased(school_class, columns, enrolment.user)
    class_cells = grid.load_class_cells(school_class, enrolment.user)
    cells = withhold_papers(class_cells.select_user_cells(enrolment.user_id))
    withheld = {*hidden, *(column for column, cell in cells.items() if cell.is_undecided)}
    if record.pk in withheld:
        mark = build_mark(record, enrolment, class_cells, cells, hidden)
        context = {"class": school_class, "column": record, "mark": mark}
        return render(request, "gradebook/mark.html", context | {"rules": hidden.get(record.pk)})
    explanation = explanations.explain_cell(
        record, enrolment, [other for other in columns if other.pk not in withheld]
    )
    attempts = [tried.attempt for tried in explanation.tries if tried.lines]
    page = {
        "class": school_class,
        "column": record,
        "explanation": explanation,
        "own": True,
        "is_total_only": explanation.rules and not visibility.disclose(explanation.rules)["score"],
        "hides_reasons": not all(
            visibility.disclose_attempt(attempt)["feedback"] for attempt in attempts
        ),
    }
    return render(request, "gradebook/mark.html", page)
