"""The hooks through which logins and sessions reach attempts. The settings name them."""

from datetime import datetime, timedelta
from typing import Any

from django.db.models import F, Max, Q

from academy.accounts.models import User
from academy.quizzes.attempts import endings
from academy.quizzes.attempts.locks import items_of, lock
from academy.quizzes.models import Attempt, State
from academy.quizzes.schedules import policy

RECEIPT_TIME = timedelta(minutes=15)


def is_in_attempt(user_id: Any, begun_before: datetime) -> bool:
    """Whether the user is writing a graded attempt, or may still be reading its receipt. A later
    attempt does not count, because it would revive a session that has ended on another computer.
    """
    is_current = Q(state=State.IN_PROGRESS) | Q(submitted_at__gt=policy.now() - RECEIPT_TIME)
    own = Attempt.objects.filter(user=user_id, school_class__isnull=False)
    return own.filter(is_current, started_at__lt=begun_before).exists()


def prepare_adoption(guest: Any, user: User) -> None:
    """Resolves conflicts between a guest's attempts and the account's. If both have a quiz open,
    the guest's attempt is submitted. Its tries at a page's question are numbered after theirs.
    """
    theirs, own = Attempt.objects.filter(user=guest), Attempt.objects.filter(user=user)
    running = {name_activity(one) for one in own.filter(state=State.IN_PROGRESS)}
    for one in theirs.filter(state=State.IN_PROGRESS):
        if name_activity(one) in running and (held := lock(one.pk)).state == State.IN_PROGRESS:
            endings.end(endings.handed_in(held, items_of([held])[held.pk], policy.now()))
    in_pages = theirs.exclude(page_slot=None)
    tried = own.exclude(page_slot=None).filter(quiz__in=in_pages.values("quiz")).order_by()
    for quiz, slot, last in tried.values_list("quiz", "page_slot").annotate(Max("number")):
        tries = in_pages.filter(quiz=quiz, page_slot=slot).order_by("-number")
        for pk in tries.values_list("pk", flat=True):  # the last first, so no number is taken
            theirs.filter(pk=pk).update(number=F("number") + last)


def name_activity(attempt: Attempt) -> object:
    """A key for which an account can have only one attempt in progress."""
    return attempt.final_of if attempt.is_review else (attempt.quiz_id, attempt.school_class_id)
