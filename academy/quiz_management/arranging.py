"""Changes the points, the order and the instructions of an assessment."""

from collections.abc import Mapping
from decimal import Decimal

from django import forms
from django.db import transaction

from academy.gradebook import paper_marks
from academy.quiz_management import scheduling
from academy.quiz_management.fields import ExactField
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import kept_questions
from academy.quizzes.schedules.layouts import Layout
from academy.site.refusals import Refused

POINTS = ExactField(Decimal("0.01"), Decimal(100), "points", required=False)
INSTRUCTIONS_MAX = 4_000
NOT_SHUFFLED = "Students now get the questions in this order. Their options are still shuffled."


class InstructionsForm(forms.Form):
    instructions = forms.CharField(required=False, max_length=INSTRUCTIONS_MAX)


def read_instructions(data: Mapping[str, str]) -> str:
    """Raises Refused."""
    form = InstructionsForm({"instructions": data["instructions"].replace("\r\n", "\n")})
    if not form.is_valid():
        raise Refused(f"Instructions must be plain text of at most {INSTRUCTIONS_MAX} characters.")
    return str(form.cleaned_data["instructions"])


def read_layout(data: Mapping[str, str], before: Layout, usual: Mapping[str, Decimal]) -> Layout:
    """Applies the fields `points-KEY`, and the button `up` or `down`. A slot that has its `usual`
    points keeps following its questions. Raises Refused.
    """
    layout = []
    for number, (key, own) in enumerate(before, 1):
        typed = data.get(f"points-{key}", own)
        is_usual = key in usual and typed == f"{usual[key].normalize():f}"
        try:
            points = None if is_usual else POINTS.clean(typed)
        except forms.ValidationError as error:
            raise Refused(f"Nothing was saved. Question {number}: {error.messages[0]}") from error
        layout.append([key, f"{points.normalize():f}" if points else ""])
    keys = [key for key, _ in layout]
    for button, step in (("up", -1), ("down", 1)):
        if data.get(button) in keys:
            position = keys.index(data[button])
            layout.insert(max(0, position + step), layout.pop(position))
    return layout


def find_moved(data: Mapping[str, str]) -> str:
    return data.get("up") or data.get("down") or ""


def read_shuffle(data: Mapping[str, str]) -> bool:
    """Whoever moves a question wants students to see that order."""
    return "shuffle" in data and not find_moved(data)


def has_begun(schedule: QuizSchedule) -> bool:
    return bool(scheduling.attempts_at(schedule) or paper_marks.load_scores(schedule))


def check_unbegun(schedule: QuizSchedule) -> None:
    if has_begun(schedule):
        noun = schedule.noun
        raise Refused(f"Somebody has begun this {noun}, so its questions can no longer change.")


@transaction.atomic
def save_layout(schedule: QuizSchedule, layout: Layout, *, shuffle: bool) -> None:
    """Raises Refused."""
    locked = scheduling.lock(schedule)
    check_unbegun(locked)
    locked.shuffle_choices |= locked.shuffle and not shuffle
    locked.layout, locked.shuffle = layout, shuffle
    locked.save(update_fields=["layout", "shuffle", "shuffle_choices"])


@transaction.atomic
def ask_again(schedule: QuizSchedule, uid: str) -> None:
    """For a question that was left out when the class was copied. Raises Refused."""
    locked = scheduling.lock(schedule)
    check_unbegun(locked)
    locked.left_out = [other for other in locked.left_out if other != uid]
    locked.fixed_keys = kept_questions.find_fixed_keys(locked)
    locked.save(update_fields=["left_out", "fixed_keys"])


@transaction.atomic
def save_instructions(schedule: QuizSchedule, text: str) -> None:
    locked = scheduling.lock(schedule)
    locked.instructions = text
    locked.save(update_fields=["instructions"])


@transaction.atomic
def settle_changes(schedule: QuizSchedule, *, adopts: bool) -> None:
    """Answers the offer of others' changes to an exam's questions. Raises Refused."""
    locked = scheduling.lock(schedule)
    if adopts:
        kept_questions.adopt_changes(locked)
    else:
        locked.declined = kept_questions.digest_changes(locked)
        locked.save(update_fields=["declined"])
