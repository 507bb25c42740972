"""Answers that a displaced device sent, and an instructor's decision about them."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from django.db import transaction

from academy.accounts.models import User
from academy.quizzes.attempts import locks
from academy.quizzes.marking import interventions, late_answers, marks
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    QuizSchedule,
    ResponseEvent,
    RoomEvent,
    State,
)
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

REASON = "Answers from another device were accepted."
CHANGED = "These answers have changed in the meantime. Look at them again."


@dataclass(frozen=True)
class Displaced:
    event: ResponseEvent
    item: AttemptItem  # whose answer it would replace
    schedule: QuizSchedule

    @cached_property
    def after_marking(self) -> bool:
        """Whether the student may have seen a result before sending it."""
        rules = policy.for_user(self.schedule, self.event.item.attempt.user_id)
        return late_answers.could_see_result(self.event, rules)

    @property
    def is_suggested(self) -> bool:
        return self.item.draft is None and not self.after_marking


def find(schedule: QuizSchedule, attempts: Collection[Attempt]) -> list[Displaced]:
    """The last one for each question, unless it was reviewed or equals the saved answer. A reopened
    attempt has the seed of its predecessor, and so inherits those that are still undecided.
    """
    seeds = {attempt.pk: attempt.seed for attempt in attempts}
    papers = late_answers.select_attempts(schedule).filter(seed__in=seeds.values())
    events = ResponseEvent.objects.filter(
        late_answers.is_undecided(ResponseEvent.Kind.ASIDE, RoomEvent.Kind.REVIEWED),
        item__attempt__in=papers,
    ).select_related("item__attempt")
    events = events.annotate(is_marked=late_answers.was_marked())
    last = {(event.item.attempt.seed, event.item.slot): event for event in events.order_by("pk")}
    items = AttemptItem.objects.filter(attempt__in=seeds, slot__in={slot for _, slot in last})
    return [
        Displaced(event, item, schedule)
        for item in items
        if (event := last.get((seeds[item.attempt_id], item.slot)))
        and (event.answer, event.typed) != (item.draft, item.typed)
    ]


def find_waiting(schedule: QuizSchedule) -> list[Displaced]:
    """Finds the undecided answers from replaced devices in present students' latest attempts."""
    moved = schedule.room_events.filter(kind=RoomEvent.Kind.MOVED).values("user")
    present = schedule.school_class.memberships.filter(user__in=moved).values("user")
    attempts = late_answers.select_attempts(schedule).filter(user__in=present)
    latest = attempts.exclude(state=State.VOIDED).order_by("user", "-number").distinct("user")
    return find(schedule, latest) if latest else []


@transaction.atomic
def decide(
    schedule: QuizSchedule,
    attempt: Attempt,
    accepted: Collection[int],
    *,
    seen_at: datetime,
    actor: User,
) -> None:
    """Accepts these events, and declines the others that the actor saw. Raises Refused."""
    locks.keep_rules(schedule.quiz, schedule.school_class)
    held = interventions.hold(attempt.pk, actor)
    chosen = [answer for answer in find(schedule, [held]) if answer.event.pk in accepted]
    is_outdated = any((answer.item.drafted_at or seen_at) > seen_at for answer in chosen)
    if held.state == State.VOIDED or len(chosen) != len(accepted) or is_outdated:
        raise Refused(CHANGED)
    if not all(late_answers.has_its_file(answer.event) for answer in chosen):
        raise Refused("A later upload has replaced this file, so it cannot be accepted.")
    schedule.room_events.create(user=held.user, kind=RoomEvent.Kind.REVIEWED, at=seen_at)
    if chosen and held.submitted_at:
        by_slot = {answer.item.slot: answer.event for answer in chosen}
        made = late_answers.hand_in_again(
            held, by_slot, held.submitted_at, actor=actor, reason=REASON
        )
        marks.grade_together([made.pk])  # so that the page can say what became of the grade
    elif chosen:
        for answer in chosen:
            late_answers.adopt(answer.item, answer.event)
        interventions.tell(held, "accepted answers", REASON)
