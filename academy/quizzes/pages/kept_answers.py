"""What a student is told about the answers that the site has kept but does not count.

A receipt never changes, and such an answer can arrive or be decided on later. So whatever shows a
receipt asks here, and does not call a question blank without saying that its answer is kept.
"""

from dataclasses import dataclass, field

from django.db.models import Q, QuerySet

from academy.quizzes.marking import displaced_answers
from academy.quizzes.models import Attempt, ResponseEvent
from academy.quizzes.schedules import policy
from labs.ids import QuizId, UserId
from labs.queries import compile_once

Kind = ResponseEvent.Kind


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptAnswers:
    """The numbers of their questions."""

    slots: list[int] = field(default_factory=list)  # all late ones, and all from another device
    displaced: list[int] = field(default_factory=list)  # those of the latter that wait for staff


def find(attempt: Attempt) -> KeptAnswers:
    if attempt.school_class_id is None:
        return KeptAnswers()
    kept = _list_kept(UserId(attempt.user_id), QuizId(attempt.quiz_id), attempt.seed)
    has_displaced = attempt.is_over and any(kind == Kind.ASIDE for _, kind in kept)
    schedule = policy.schedule_of(attempt) if has_displaced else None
    waiting = displaced_answers.find(schedule, [attempt]) if schedule else []
    return KeptAnswers(
        slots=sorted({slot for slot, _ in kept}),
        displaced=sorted(answer.item.slot for answer in waiting),
    )


@compile_once
def _list_kept(user: UserId, quiz: QuizId, seed: str) -> QuerySet[ResponseEvent, tuple[int, str]]:
    """All versions of a paper have its seed."""
    events = ResponseEvent.objects.filter(
        Q(answer__isnull=False) | Q(typed__isnull=False),
        kind__in=[Kind.LATE, Kind.ASIDE],
        item__attempt__user=user,
        item__attempt__quiz=quiz,
        item__attempt__seed=seed,
    )
    return events.order_by().values_list("item__slot", "kind")
