"""What is known of each student during an assessment, from a fixed number of queries."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache, partial

from django.db.models import Count, Exists, Field, Func, Max, OuterRef, Q, QuerySet, Value

from academy.classes.models import Membership, Role
from academy.gradebook import cell_values
from academy.gradebook.models import GradebookEvent
from academy.help_requests.models import HelpRequest
from academy.quizzes.attempts import contact
from academy.quizzes.marking import displaced_answers, late_answers
from academy.quizzes.marking.displaced_answers import Displaced
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    AttemptRun,
    Mode,
    PolicyOverride,
    QuizSchedule,
    RoomEvent,
    State,
)
from academy.quizzes.rooms import codes, entry
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.policy import Policy
from labs.queries import match_any

Kind = RoomEvent.Kind
MINUTE = timedelta(minutes=1)
SILENCE = timedelta(seconds=90)  # a browser may wake a hidden tab only once a minute


@dataclass(slots=True, kw_only=True)
class Seat:
    schedule: QuizSchedule
    enrolment: Membership
    rules: Policy
    override: PolicyOverride | None
    at: datetime
    attempt: Attempt | None = None  # the one in progress, or else the last that counts
    excluded: Attempt | None = None  # the last that does not count
    used: int = 0  # attempts
    answered: int = 0
    size: int = 0
    contact_at: datetime | None = None
    has_heartbeat: bool = False  # without one, as while Redis is away, silence means nothing
    is_excused: bool = False
    events: list[RoomEvent] = field(default_factory=list)
    asked: list[HelpRequest] = field(default_factory=list)  # and not answered yet
    displaced: list[Displaced] = field(default_factory=list)

    @property
    def is_writing(self) -> bool:
        return self.attempt is not None and self.attempt.state == State.IN_PROGRESS

    @property
    def ends_at(self) -> datetime | None:
        return self.attempt.deadline_at if self.attempt and self.is_writing else None

    @property
    def make_up_at(self) -> datetime | None:
        """When the student's own sitting opens, if they have yet to begin it."""
        opens_at = self.override.opens_at if self.override else None
        if opens_at is None or opens_at != self.rules.opens_at or self.is_writing:
            return None
        return opens_at if self.attempt is None or self.attempt.started_at < opens_at else None

    @property
    def may_enter(self) -> bool:
        has_attempts = self.rules.attempts_max is None or self.used < self.rules.attempts_max
        may_write = self.is_writing or (has_attempts and self.rules.goes_on(self.at))
        return self.schedule.mode == Mode.ROOM and may_write

    @property
    def is_admitted(self) -> bool:
        last = self.find_last(*entry.ENTRIES)
        return last is not None and last.kind == Kind.ADMITTED

    @property
    def refusal(self) -> RoomEvent | None:
        """The last time that the student was turned away, unless they were let in since."""
        last = self.find_last(*entry.ENTRIES, Kind.OUTSIDE, Kind.LOCKED)
        return last if last and last.kind not in entry.ENTRIES else None

    @property
    def is_silent(self) -> bool:
        """Closing the page of homework without a timer is no incident."""
        is_sitting = self.schedule.mode == Mode.ROOM or self.rules.time_limit_s is not None
        is_quiet = self.has_heartbeat and self.at - (self.contact_at or self.at) > SILENCE
        return self.is_writing and is_sitting and is_quiet

    @property
    def lost_minutes(self) -> int:
        """Without a working device, since the student was last given time."""
        start, end = self.contact_at, self.at
        if not self.is_silent:
            move = self.find_last(Kind.MOVED)
            start, end = (move.silent_since, move.at) if move else (None, end)
        if not (start and self.attempt and self.ends_at) or self.attempt.continues_id:
            return 0
        given_at = self.override.created_at if self.override else start
        return max(0, (end - max(start, given_at, self.attempt.started_at)) // MINUTE)

    @property
    def short_minutes(self) -> int:
        """What the closing time takes from the time limit of a late arrival."""
        if not (self.attempt and self.ends_at) or self.attempt.reopened_until:
            return 0
        limit = timedelta(seconds=self.rules.time_limit_s or 0)
        short = self.attempt.started_at + limit - self.ends_at
        return round(short / MINUTE) if short >= MINUTE else 0

    @property
    def code(self) -> str:
        return codes.derive_code(self.schedule, self.rules.opens_at)

    def find_last(self, *kinds: str) -> RoomEvent | None:
        return next((event for event in reversed(self.events) if event.kind in kinds), None)


def select_students(schedule: QuizSchedule) -> QuerySet[Membership]:
    enrolments = Membership.objects.agreed().filter(school_class=schedule.school_class_id)
    return enrolments.filter(role=Role.STUDENT, user__is_active=True)


def load_seats(schedule: QuizSchedule, students: QuerySet[Membership]) -> list[Seat]:
    enrolments = {one.user_id: one for one in students.select_related("user", "section")}
    at, placed = policy.now(), placements.of([schedule], enrolments)
    overrides = (
        schedule.overrides.filter(match_users(enrolments)).order_by("user", "-pk").distinct("user")
    )
    newest = {override.user_id: override for override in overrides}
    seats, find_rules = {}, cache(partial(policy.of_schedule, schedule))
    for user, enrolment in enrolments.items():
        override, placement = newest.get(user), placed.get((schedule.pk, user), placements.USUAL)
        rules = find_rules(override, placement)
        seats[user] = Seat(
            schedule=schedule, enrolment=enrolment, rules=rules, override=override, at=at
        )
    for add in (add_attempts, add_progress, add_events, add_requests, add_excuses):
        add(schedule, seats)
    return list(seats.values())


def match_users(users: Iterable[int]) -> Func:
    """As one parameter, because Django compiles each key of `user__in` separately."""
    return match_any("user", Value(list(users), Field()), "bigint")


def add_attempts(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    attempts = late_answers.select_attempts(schedule).filter(match_users(seats))
    for attempt in attempts.order_by("number"):
        seat = seats[attempt.user_id]
        if attempt.state == State.VOIDED:
            seat.excluded = attempt
            continue
        seat.used += attempt.is_used_up
        if not seat.is_writing:
            seat.attempt = attempt


def add_progress(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    by_attempt = {seat.attempt.pk: seat for seat in seats.values() if seat.attempt}
    contacts = contact.load_contacts(schedule)
    is_answered = Q(draft__isnull=False) | Q(Exists(AttemptRun.objects.filter(item=OuterRef("pk"))))
    own = match_any("attempt", Value(list(by_attempt), Field()), "uuid")
    rows = AttemptItem.objects.filter(own).values_list("attempt")
    for pk, size, answered, saved_at in rows.annotate(
        size=Count("pk"), answered=Count("pk", filter=is_answered), at=Max("drafted_at")
    ):
        seat = by_attempt[pk]
        assert seat.attempt
        seat.size, seat.answered, seat.has_heartbeat = size, answered, bool(contacts)
        seat.contact_at = max(filter(None, (seat.attempt.started_at, saved_at, contacts.get(pk))))


def add_events(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    for event in schedule.room_events.filter(match_users(seats)):
        seats[event.user_id].events.append(event)
    moved = {
        seat.attempt: seat for seat in seats.values() if seat.attempt and seat.find_last(Kind.MOVED)
    }
    by_attempt = {attempt.pk: seat for attempt, seat in moved.items()}
    for answer in displaced_answers.find(schedule, moved):
        by_attempt[answer.item.attempt_id].displaced.append(answer)


def add_requests(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    waiting = HelpRequest.objects.filter(
        match_users(seats), item__attempt__in=late_answers.select_attempts(schedule), closed_at=None
    )
    for asked in waiting.select_related("item"):
        seats[asked.user_id].asked.append(asked)


def add_excuses(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    states = (*cell_values.BY_HAND, GradebookEvent.State.LIFTED)
    log = GradebookEvent.objects.filter(
        match_users(seats), column__schedule=schedule, state__in=states
    )
    for user, state in log.order_by("pk").values_list("user", "state"):
        seats[user].is_excused = state == GradebookEvent.State.EXEMPT
