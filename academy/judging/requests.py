"""Asking a judge for a verdict, and cancelling the request.

The judges are deterministic, so a student who tests the same work again gets the earlier verdict
without a run. Only their own requests are searched, so nobody learns what others have submitted.
"""

from datetime import datetime, timedelta
from hashlib import blake2b
from typing import Any

import msgspec
from django.contrib.auth import get_user_model
from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal

from academy.accounts.models import User
from academy.jobs.queue import KINDS, TURN
from academy.judging.models import OPEN, State
from academy.quizzes.attempts import locks
from academy.quizzes.marking.jobs import sender_of
from academy.quizzes.models import AttemptItem
from academy.site.refusals import Refused
from academy.version import VERSION
from labs import clock
from labs.releases import installed

OPEN_PER_USER_MAX = 2
OPEN_OF_GUESTS_MAX = 30  # together, since one person can be many guests
OPEN_MAX = 600
PER_HOUR_MAX = 120  # of one user
MARK = "mark"
UNCOUNTED = (MARK, "limits")  # the kinds of request that the site makes, which no limit refuses

repeated = Signal()  # the receiver finishes the open `request` with the verdict of the `earlier`


def compute_digest(*inputs: Any) -> str:
    """Of everything that a verdict depends on. The judge's own code is added here."""
    facts = msgspec.json.encode([VERSION, installed.digest_code(), inputs], order="deterministic")
    return blake2b(facts, digest_size=16).hexdigest()


def ask(request: Any) -> None:
    """Save a student's request, and enqueue it unless its verdict is known. The caller holds the
    user. Raises Refused.
    """
    model = type(request)
    check_limits(model, request.user)
    if earlier := find_earlier(request):
        request.created_at = clock.now()
        request.save()
        repeated.send(model, request=request, earlier=earlier)
    else:
        enqueue(request, turns_back=request.user.is_guest + count_served(model, request.user))


def find_earlier(request: Any) -> Any:
    if request.verdict or not request.digest:  # with a verdict, it asks for advice
        return None
    same = type(request).objects.filter(user=request.user_id, digest=request.digest)
    return same.filter(request.reusable).first()


def count_served(model: Any, user: User) -> int:
    """The user's requests of the last turn that were worked on and have left the queue. Without
    them, somebody who asks again after each verdict would always look like a newcomer.
    """
    recent: QuerySet[Any] = model.objects.filter(user=user, created_at__gt=clock.now() - TURN)
    ended = recent.exclude(kind__in=UNCOUNTED).exclude(state__in=OPEN)
    return ended.exclude(progress={}, verdict={}).count()


def enqueue(request: Any, **order: Any) -> None:
    request.created_at = clock.now()
    request.save()
    KINDS[request.job_kind].enqueue(request.pk, user=request.user_id, **order)


def check_limits(model: Any, user: User) -> None:
    asked: QuerySet[Any] = model.objects.exclude(kind__in=UNCOUNTED)
    waiting = asked.filter(state__in=OPEN)
    if waiting.filter(user=user).count() >= OPEN_PER_USER_MAX:
        raise Refused(
            f"You have {OPEN_PER_USER_MAX} submissions in the queue, which is the limit. "
            "Wait for one of them, or cancel it."
        )
    hour_ago = clock.now() - timedelta(hours=1)
    if asked.filter(user=user, created_at__gt=hour_ago).count() >= PER_HOUR_MAX:
        raise Refused(
            f"You asked the judge {PER_HOUR_MAX} times in the last hour, which is the limit. "
            "Wait a while."
        )
    if user.is_guest and waiting.filter(user__is_guest=True).count() >= OPEN_OF_GUESTS_MAX:
        raise Refused("Too many guests are waiting. Sign up, or try again in a minute.")
    if waiting.count() >= OPEN_MAX:
        raise Refused("The queue is full. Try again in a few minutes.")


@transaction.atomic
def verdict_for_mark(
    item: AttemptItem, earlier: QuerySet[Any], since: datetime | None, **fields: Any
) -> dict[str, Any] | None:
    """The newest verdict on the item's final answer among the `earlier` requests made after
    `since`. None while the judge is at work. If there is no such request, one is made of `fields`.
    Only a first marking, which has no `since`, may take the verdict of the student's own test.
    """
    locks.lock(item.attempt_id)
    own = earlier.filter(kind=MARK, item=item)
    if newest := (own.filter(created_at__gte=since) if since else own).first():
        return None if newest.is_open else newest.verdict
    request = earlier.model(kind=MARK, item=item, user_id=item.attempt.user_id, **fields)
    if not since and (tested := find_earlier(request)):
        request.state, request.verdict, request.created_at = State.DONE, tested.verdict, clock.now()
        request.save()
        return tested.verdict
    enqueue(request, sender=sender_of(item.attempt))
    return None


@transaction.atomic
def cancel(requests: QuerySet[Any]) -> None:
    pks = list(requests.filter(state__in=OPEN).values_list("pk", flat=True))
    requests.model.unfinished().filter(pk__in=pks).update(state=State.CANCELLED)
    KINDS[requests.model.job_kind].cancel(pks)


def lock_user(pk: int) -> None:
    """The requests of one student take turns until the transaction ends."""
    get_user_model().objects.select_for_update(no_key=True).filter(pk=pk).order_by("pk").values(
        "pk"
    ).first()
