"""Answers that were stored after their attempt had ended, which an instructor accepts or declines.

An attempt's logs and receipt never change. So, as in `reopening`, a new attempt continues it. That
one has the late answers, and is handed in at once as of the original moment. Declining only
ends the wait for a decision, so the answers can still be accepted afterwards.
"""

import hashlib
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet

from academy.accounts.models import User
from academy.quizzes.attempts import answer_log, endings, files, lifecycle, locks
from academy.quizzes.marking import interventions, reopening
from academy.quizzes.models import (
    OVER,
    AnswerFile,
    Attempt,
    AttemptItem,
    GradeEvent,
    LateFile,
    QuizSchedule,
    ResponseEvent,
    RoomEvent,
    State,
)
from academy.quizzes.models.attempts import TIMED_OUT
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy

ACCEPTED, DECLINED = "accepted late answers", "declined late answers"
Kind = ResponseEvent.Kind


@dataclass(frozen=True, slots=True, kw_only=True)
class LateAttempt:
    attempt: Attempt
    answers: list[ResponseEvent]  # the last one for each question, by slot
    after_marking: bool  # the student may have seen a result before sending one of them
    is_declined: bool

    @property
    def late_s(self) -> int:
        assert self.attempt.submitted_at
        last = max(answer.received_at for answer in self.answers)
        return max(0, round((last - self.attempt.submitted_at).total_seconds()))


def select_events(schedule: QuizSchedule) -> QuerySet[ResponseEvent]:
    """Late answers that are newer than what was marked. After a student's own hand-in or an
    instructor's decision, only those that had arrived before it.
    """
    events = lifecycle.select_late().filter(
        Q(item__attempt__finalize_reason__in=TIMED_OUT)
        | Q(received_at__lte=F("item__attempt__submitted_at")),
        item__attempt__in=select_attempts(schedule).filter(state__in=OVER),
    )
    if schedule.aggregate != Aggregate.LAST:
        return events
    # The continuation would become the last attempt, in place of the one that counts.
    later = select_attempts(schedule).filter(
        user=OuterRef("item__attempt__user"), number__gt=OuterRef("item__attempt__number")
    )
    return events.exclude(Exists(later.exclude(state=State.VOIDED)))


def select_attempts(schedule: QuizSchedule) -> QuerySet[Attempt]:
    return Attempt.objects.filter(quiz=schedule.quiz_id, school_class=schedule.school_class_id)


def is_undecided(kind: str, decision: str) -> Q:
    """Whether an answer is of this kind, and was stored after its student's last such decision."""
    decisions = RoomEvent.objects.filter(
        kind=decision,
        schedule__school_class=OuterRef("item__attempt__school_class"),
        schedule__quiz=OuterRef("item__attempt__quiz"),
        user=OuterRef("item__attempt__user"),
        at__gte=OuterRef("received_at") + OuterRef("waited"),
    )
    return Q(~Exists(decisions), kind=kind)


def was_marked() -> Exists:
    """Whether an answer's attempt had a mark when it arrived."""
    marks = GradeEvent.objects.filter(item__attempt=OuterRef("item__attempt"))
    return Exists(marks.filter(created_at__lt=OuterRef("received_at")))


def could_see_result(event: Any, rules: Policy) -> bool:
    """Whether its student could when the answer arrived. It needs `was_marked` as `is_marked`."""
    parts = ("total", "feedback", "key")
    return event.is_marked and any(rules.shows(part, event.received_at) for part in parts)


def is_declined(attempt: Attempt) -> bool:
    """Whether none of its late answers waits for a decision."""
    waits = is_undecided(Kind.LATE, RoomEvent.Kind.DECLINED)
    return not lifecycle.select_late().filter(waits, item__attempt=attempt).exists()


def find_waiting(schedule: QuizSchedule) -> list[LateAttempt]:
    return [late for late in find(schedule, policy.now()) if not late.is_declined]


def find(
    schedule: QuizSchedule, seen_at: datetime, only: Attempt | None = None
) -> list[LateAttempt]:
    """Finds the late answers that were stored by `seen_at`. An attempt's declined answers are
    offered only if none of its others wait. The least late attempt comes first.
    """
    events = (
        select_events(schedule)
        .filter(received_at__lte=seen_at - F("waited"))
        .annotate(is_marked=was_marked(), waits=is_undecided(Kind.LATE, RoomEvent.Kind.DECLINED))
        .select_related("item__attempt__user", "item__question_version__question")
        .order_by("received_at")
    )
    last: dict[Attempt, dict[int, Any]] = defaultdict(dict)
    for event in events.filter(item__attempt=only) if only else events:
        if has_its_file(event):
            last[event.item.attempt][event.item.slot] = event
    if not last:
        return []
    rules = policy.of_students(schedule, [attempt.user_id for attempt in last])
    found = [
        describe_attempt(
            attempt, [by_slot[slot] for slot in sorted(by_slot)], rules(attempt.user_id)
        )
        for attempt, by_slot in last.items()
    ]
    return sorted(found, key=lambda late: (late.is_declined, late.late_s))


def describe_attempt(attempt: Attempt, events: list[Any], rules: Policy) -> LateAttempt:
    waiting = [event for event in events if event.waits]
    return LateAttempt(
        attempt=attempt,
        answers=waiting or events,
        after_marking=any(could_see_result(event, rules) for event in waiting or events),
        is_declined=not waiting,
    )


def has_its_file(event: ResponseEvent) -> bool:
    """Of several late uploads, only the last is kept."""
    if not files.takes_file(event.item):
        return True
    data, named = files.read_late(event.item), event.answer or {}
    return data is not None and hashlib.sha256(data).hexdigest() == named.get("sha256")


@transaction.atomic
def accept(
    schedule: QuizSchedule, attempt: Attempt, seen_at: datetime, *, actor: User, reason: str
) -> Attempt | None:
    """The attempt that counts in its place, or None if it has no such answers any more. Raises
    Refused.
    """
    locks.keep_rules(schedule.quiz, schedule.school_class)
    ended = interventions.hold(attempt.pk, actor)
    found = find(schedule, seen_at, only=ended)
    if not found:
        return None
    late = {event.item.slot: event for event in found[0].answers}
    assert ended.submitted_at
    until = max(ended.submitted_at, *(event.received_at for event in late.values()))
    return hand_in_again(ended, late, until, actor=actor, reason=reason)


@transaction.atomic
def decline(schedule: QuizSchedule, attempts: Collection[Attempt], seen_at: datetime) -> None:
    """Ends the wait of the late answers that were stored when the instructor looked."""
    for attempt in attempts:
        schedule.room_events.create(user=attempt.user, kind=RoomEvent.Kind.DECLINED, at=seen_at)
        interventions.tell(attempt, DECLINED, "The answers in time count.")


def hand_in_again(
    ended: Attempt, late: dict[int, ResponseEvent], until: datetime, *, actor: User, reason: str
) -> Attempt:
    """`late` is by slot. The caller holds the rules and the attempt."""
    made, items = reopening.continue_attempt(ended, None, ACCEPTED, actor=actor, reason=reason)
    for item in items:
        take_over(ended.items.get(slot=item.slot), item, late.get(item.slot))
    finals = ResponseEvent.objects.filter(item__attempt=ended, kind=Kind.FINAL)
    assert ended.submitted_at
    endings.end(
        endings.Ending(
            attempt=made,
            items=items,
            why=ended.finalize_reason,
            at=ended.submitted_at,
            until=until,
            sealed=dict(finals.exclude(item__slot__in=late).values_list("item__slot", "answer")),
        )
    )
    return made


def take_over(was: AttemptItem, item: AttemptItem, accepted: ResponseEvent | None) -> None:
    """The accepted answer becomes the draft. Those that came even later can still be accepted."""
    if accepted:
        adopt(item, accepted)
    LateFile.objects.filter(item=was).update(item=item)
    for event in was.responses.filter(kind=Kind.LATE):
        if item.drafted_at is None or event.received_at > item.drafted_at:
            answer_log.log(item, Kind.LATE, event.answer, event.received_at, typed=event.typed)


def adopt(item: AttemptItem, accepted: ResponseEvent) -> None:
    """An open page finds its own answer outdated afterwards, and offers both."""
    item.draft, item.drafted_at = accepted.answer, accepted.received_at
    item.typed, item.draft_rev, item.draft_event = accepted.typed, item.draft_rev + 1, None
    item.save(update_fields=["draft", "typed", "draft_rev", "drafted_at", "draft_event"])
    answer_log.log(item, Kind.DRAFT, item.draft, accepted.received_at, typed=item.typed)
    if (data := files.read_late(accepted.item)) is not None:
        AnswerFile.objects.update_or_create(item=item, defaults={"data": data})
        LateFile.objects.filter(item=accepted.item).delete()
