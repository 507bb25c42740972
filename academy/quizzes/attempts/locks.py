"""The rows of attempts that are held until a transaction ends, and in which order.

An attempt's row is locked first and nothing else before it, then its items by slot. Beginning one
locks its schedule, shared with all who begin, and then the student's enrolment.
"""

import uuid
from collections.abc import Collection, Iterable
from typing import Any

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef, QuerySet

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.quizzes.attempts.prerendering import select_prepared
from academy.quizzes.models import Attempt, AttemptItem, ResponseEvent
from academy.quizzes.schedules.earliest_end import EARLIEST_END
from labs.ids import UserId
from labs.queries import compile_once, fetch_rows, match_any
from lessons.models import Quiz

SLOT_MAX = 32_767


def keep_rules(quiz: Quiz, school_class: SchoolClass) -> None:
    """Nobody changes them until the transaction ends; others may keep them as well."""
    sql = "SELECT id FROM quizzes_quizschedule WHERE quiz_id = %s AND school_class_id = %s"
    fetch_rows(f"{sql} FOR SHARE", given=[quiz.pk, school_class.pk])


def lock_enrolment(school_class: SchoolClass, user: User | UserId) -> None:
    """Whoever adds an attempt holds it, so that no two count the same attempts."""
    _lock_enrolment(school_class, user)


@compile_once
def _lock_enrolment(school_class: SchoolClass, user: User | UserId) -> QuerySet[Membership]:
    rows = Membership.objects.select_for_update(no_key=True)
    return rows.filter(school_class=school_class, user=user)


def lock(pk: uuid.UUID, user: User | None = None, *, wait: bool = True) -> Attempt:
    """The attempt's row, held. With a user only theirs. Raises Attempt.DoesNotExist, without
    waiting also where somebody holds it.
    """
    if not wait:
        rows = _select_attempts(skip_locked=True)
        return rows.get(pk=pk) if user is None else rows.get(pk=pk, user=user)
    found = _lock_attempt(pk) if user is None else _lock_own_attempt(pk, user)
    if not found:
        raise Attempt.DoesNotExist
    return found[0]


def lock_all(pks: Collection[uuid.UUID]) -> list[Attempt]:
    """Those that exist, in the order of their keys."""
    return list(_select_attempts().filter(pk__in=pks).order_by("pk"))


def _select_attempts(*, skip_locked: bool = False) -> QuerySet[Attempt]:
    rows = Attempt.objects.select_for_update(no_key=True, of=("self",), skip_locked=skip_locked)
    return rows.select_related("school_class").order_by()


@compile_once
def _lock_attempt(pk: uuid.UUID) -> QuerySet[Attempt]:
    return _select_attempts().filter(pk=pk)


@compile_once
def _lock_own_attempt(pk: uuid.UUID, user: User) -> QuerySet[Attempt]:
    rows: Any = _select_attempts()
    return rows.filter(pk=pk, user=user).annotate(earliest_end=EARLIEST_END)


def lock_item(attempt: Attempt, slot: int) -> AttemptItem:
    """With its question. The caller holds the attempt. Raises AttemptItem.DoesNotExist."""
    return lock_slots(attempt, [slot])[slot]


def lock_slots(attempt: Attempt, slots: Collection[int] | None = None) -> dict[int, AttemptItem]:
    """The same for several items or all, with everything that reading and storing an answer needs.
    The query takes a range, because PostgreSQL would plan one with a list anew each time.
    """
    first, last = (min(slots), max(slots)) if slots else (0, SLOT_MAX)
    items = {item.slot: item for item in _lock_range(attempt, first, last)}
    if not items.keys() >= set(slots or ()):
        raise AttemptItem.DoesNotExist
    for item in items.values():
        item.attempt = attempt
    return items if slots is None else {slot: items[slot] for slot in sorted(slots)}


@compile_once
def _lock_range(attempt: Attempt, first: int, last: int) -> QuerySet[AttemptItem]:
    events = ResponseEvent.objects.filter(item=OuterRef("pk"), client_event_id__isnull=False)
    logged = ArraySubquery(events.order_by().values("client_event_id"))
    rows: Any = _select_items().filter(attempt=attempt, slot__gte=first, slot__lte=last)
    return rows.annotate(parsed=select_prepared("parsed"), logged_events=logged).order_by("slot")


def items_of(attempts: Iterable[Attempt]) -> dict[uuid.UUID, list[AttemptItem]]:
    """The items by attempt and slot, held, with their questions. The caller holds the attempts."""
    found: dict[uuid.UUID, list[AttemptItem]] = {attempt.pk: [] for attempt in attempts}
    for item in _lock_items(list(found)):
        found[item.attempt_id].append(item)
    return found


@compile_once
def _lock_items(attempts: list[uuid.UUID]) -> QuerySet[AttemptItem]:
    return (
        _select_items()
        .filter(match_any("attempt", attempts, "uuid"))
        .order_by("attempt_id", "slot")
    )


def _select_items() -> QuerySet[AttemptItem]:
    rows = AttemptItem.objects.select_for_update(no_key=True, of=("self",))
    return rows.select_related("question_version__question")
