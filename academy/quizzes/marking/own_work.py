"""Code, a design or a night in a graded attempt becomes its student's own once the result is out.

Before that, a pass on the student's other pages would give the mark away. A result can come out
with no more than the passing of a date, so a periodic task looks at the attempts that wait.
"""

from collections.abc import Iterable
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from academy.quizzes import signals
from academy.quizzes.attempts.deadlines import rules_of
from academy.quizzes.marking.judges import JUDGES
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.schedules import policy

HANDED_OVER_MAX = 200  # by one run of the task


def handle_marked(sender: Any, attempts: Iterable[Attempt], **kwargs: Any) -> None:
    """Receives `signals.marked`."""
    graded = [
        one for one in attempts if one.state == State.GRADED and not (one.practice or one.is_copy)
    ]
    items = AttemptItem.objects.filter(attempt__in=graded, dealt__has_any_keys=list(JUDGES))
    if judged := set(items.values_list("attempt", flat=True)):
        Attempt.objects.filter(pk__in=judged).update(awaits_result=True)
        hand_over(select_shown([one for one in graded if one.pk in judged]))


def find_waiting() -> QuerySet[Attempt]:
    return Attempt.objects.filter(awaits_result=True, state=State.GRADED).order_by()


def hand_over_waiting() -> None:
    waiting = list(find_waiting().select_related("school_class").order_by("submitted_at"))
    for attempt in select_shown(waiting)[:HANDED_OVER_MAX]:
        with transaction.atomic():
            held = find_waiting().filter(pk=attempt.pk)
            hand_over(list(held.select_for_update(no_key=True, skip_locked=True)))


def select_shown(attempts: list[Attempt]) -> list[Attempt]:
    rules, at = dict(rules_of(attempts)), policy.now()
    return [one for one in attempts if rules[one.pk].shows("score", at)]


def hand_over(held: list[Attempt]) -> None:
    Attempt.objects.filter(pk__in=[one.pk for one in held]).update(awaits_result=False)
    for attempt in held:
        signals.result_out.send(sender=Attempt, attempt=attempt)
