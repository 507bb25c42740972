"""Changes the mark that a student has asked about, together with the reply."""

from decimal import Decimal

from academy.accounts.models import User
from academy.classes.access import Access
from academy.gradebook.numbers import format_points
from academy.help_requests.models import HelpRequest
from academy.quiz_management.fields import ExactField
from academy.quizzes.attempts import continuations
from academy.quizzes.marking import interventions, marks, rubric_versions
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import GradeEvent
from lessons.item_bank import question_store

REASON = "Checked again at the student's request."


def find_answer(asked: HelpRequest, may: Access) -> Graded | None:
    """The answer that counts now, if this member of staff may mark it."""
    if asked.item is None or asked.graded_attempt is None:
        return None
    attempt = continuations.find_current(continuations.list_versions(asked.graded_attempt))
    if attempt is None or not attempt.is_over:
        return None
    [answer] = [
        row for row in marks.graded([attempt])[attempt.pk] if row.item.slot == asked.item.slot
    ]
    is_excused = answer.grade is not None and answer.grade.kind == GradeEvent.Kind.EXCUSED
    return answer if may.manage or not is_excused else None


def build_field(answer: Graded) -> ExactField:
    most = question_store.get_points(rubric_versions.of(answer.item), answer.item.dealt)
    if answer.grade is None:
        present = "The answer has no mark yet."
    elif answer.grade.points_max:
        present = f"The answer now has {format_points(answer.grade.points)}."
    else:
        present = "The question does not count now, and a mark makes it count for this student."
    return ExactField(
        Decimal(0),
        most,
        "points",
        label=f"New mark, out of {format_points(most)}",
        required=False,
        help_text=f"{present} You can remove a new mark again on the attempt's page.",
    )


def change_mark(answer: Graded, points: Decimal, actor: User) -> str:
    """Says what it did. The same mark is not logged again. Raises Refused."""
    grade = answer.grade
    if grade is None or not grade.points_max or grade.points != points:
        grade = interventions.mark(answer.item, points, actor=actor, reason=REASON)
    return f"The mark is now {format_points(grade.points)} of {format_points(grade.points_max)}."
