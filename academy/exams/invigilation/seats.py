"""Each student's standing with what happens in the room, from a fixed number of queries."""

import math
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Count, Exists, Max, OuterRef, Q, QuerySet
from django.utils.functional import cached_property

from academy.classes import matching
from academy.classes.matching import Guess
from academy.classes.models import Membership, Role
from academy.gradebook.standings import (
    Standing,
    encode_keys,
    load_standings,
    match_users,
    select_attempts,
)
from academy.help_requests.models import HelpRequest
from academy.quizzes.attempts import contact
from academy.quizzes.marking import displaced_answers
from academy.quizzes.marking.displaced_answers import Displaced
from academy.quizzes.models import (
    AttemptItem,
    AttemptRun,
    Mode,
    QuizSchedule,
    RoomEvent,
)
from academy.quizzes.rooms import codes, entry
from academy.quizzes.schedules import placements
from labs.ids import ClassId, QuizId
from labs.queries import compile_once

Kind = RoomEvent.Kind
MINUTE = timedelta(minutes=1)
SILENCE = timedelta(seconds=90)  # a browser may wake a hidden tab only once a minute
# The columns of an enrolment that its row on Live shows.
ROW_FIELDS = (
    *("listed_as", "student_number", "time_factor", "section__name"),
    *("user__username", "user__first_name", "user__last_name"),
)


@dataclass(kw_only=True)
class Seat(Standing):
    answered: int = 0
    size: int = 0
    contact_at: datetime | None = None
    has_heartbeat: bool = False  # without one, as while Redis is away, silence means nothing
    events: list[RoomEvent] = field(default_factory=list)
    asked: list[HelpRequest] = field(default_factory=list)  # and not answered yet
    displaced: list[Displaced] = field(default_factory=list)
    guess: Guess | None = None  # at a line of the roster that would give them extra time

    @cached_property
    def ends_at(self) -> datetime | None:
        return self.attempt.deadline_at if self.attempt and self.is_writing else None

    @property
    def may_enter(self) -> bool:
        return self.schedule.mode == Mode.ROOM and (self.is_writing or self.can_begin)

    @property
    def resumed_at(self) -> datetime:
        """When the attempt began or was last reopened. Silence before that means nothing."""
        attempt = self.attempt
        assert attempt
        for earlier in self.attempts:
            if earlier.pk == attempt.continues_id:
                return attempt.started_at + earlier.time_used(self.at) + attempt.closed_for
        return attempt.started_at

    @property
    def awaits_device(self) -> bool:
        return any(attempt.awaits_device for attempt in self.attempts)

    @property
    def is_admitted(self) -> bool:
        last = self.find_last(*entry.ENTRIES)
        return last is not None and last.kind == Kind.ADMITTED

    @cached_property
    def refusal(self) -> RoomEvent | None:
        """The last time that the student was turned away, unless they were let in since."""
        last = self.find_last(*entry.ENTRIES, Kind.OUTSIDE, Kind.LOCKED)
        return last if last and last.kind not in entry.ENTRIES else None

    @cached_property
    def is_silent(self) -> bool:
        """Closing the page of homework without a timer is no incident."""
        is_sitting = self.schedule.mode == Mode.ROOM or self.rules.time_limit_s is not None
        is_quiet = self.has_heartbeat and self.at - (self.contact_at or self.at) > SILENCE
        return self.is_writing and is_sitting and is_quiet and not self.awaits_device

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
    def owed_minutes(self) -> int:
        """The extra time that came after the attempt had ended."""
        attempt, schedule, own = self.attempt, self.schedule, self.override
        has_factor = self.enrolment.time_factor or (own and own.time_factor)
        if not (has_factor and attempt and attempt.is_over and attempt.deadline_at):
            return 0
        usual_s = schedule.time_limit_s or placements.measure_window_s(schedule)
        had_extra = attempt.deadline_at - attempt.started_at > timedelta(seconds=usual_s)
        if had_extra or attempt.continues_id or schedule.released_at or (own and own.closes_at):
            return 0
        deadline = self.rules.deadline(attempt.started_at) or attempt.deadline_at
        return max(0, math.ceil((deadline - attempt.deadline_at) / MINUTE))

    @property
    def code(self) -> str:
        return codes.derive_code(self.schedule, self.rules.opens_at, self.attempt)

    def find_last(self, *kinds: str) -> RoomEvent | None:
        for event in reversed(self.events):
            if event.kind in kinds:
                return event
        return None


def select_students(schedule: QuizSchedule) -> QuerySet[Membership]:
    enrolments = Membership.objects.agreed().filter(school_class=schedule.school_class_id)
    return enrolments.filter(role=Role.STUDENT, user__is_active=True)


def load_seats(schedule: QuizSchedule, students: QuerySet[Membership]) -> list[Seat]:
    standings = load_standings(schedule, students.select_related("user", "section"))
    seats = {standing.enrolment.user_id: Seat(**vars(standing)) for standing in standings}
    for add in (add_progress, add_events, add_requests, add_guesses):
        add(schedule, seats)
    return list(seats.values())


def add_progress(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    by_attempt = {seat.attempt.pk: seat for seat in seats.values() if seat.attempt}
    contacts = contact.load_contacts(schedule)
    rows = _count_answers(
        QuizId(schedule.quiz_id), ClassId(schedule.school_class_id), encode_keys(seats)
    )
    for pk, size, answered, saved_at in rows:
        if seat := by_attempt.get(pk):
            seat.size, seat.answered, seat.has_heartbeat = size, answered, bool(contacts)
            seat.contact_at = max(filter(None, (seat.resumed_at, saved_at, contacts.get(pk))))


@compile_once
def _count_answers(quiz: QuizId, school_class: ClassId, users: str) -> QuerySet[Any]:
    is_answered = Q(draft__isnull=False) | Q(Exists(AttemptRun.objects.filter(item=OuterRef("pk"))))
    items = AttemptItem.objects.filter(attempt__in=select_attempts(quiz, school_class, users))
    return items.values_list("attempt").annotate(
        size=Count("pk"), answered=Count("pk", filter=is_answered), at=Max("drafted_at")
    )


@compile_once
def _list_events(schedule: QuizSchedule, users: str) -> QuerySet[RoomEvent]:
    return RoomEvent.objects.filter(match_users(users), schedule=schedule)


def add_events(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    for event in _list_events(schedule, encode_keys(seats)):
        seats[event.user_id].events.append(event)
    moved = {
        seat.attempt: seat for seat in seats.values() if seat.attempt and seat.find_last(Kind.MOVED)
    }
    by_attempt = {attempt.pk: seat for attempt, seat in moved.items()}
    for answer in displaced_answers.find(schedule, moved) if moved else ():
        by_attempt[answer.item.attempt_id].displaced.append(answer)


def add_guesses(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    if schedule.time_limit_s or placements.measure_window_s(schedule):
        lines = matching.select_unproven(schedule.school_class).exclude(time_factor=None)
        for person, guesses in matching.guess_lines(schedule.school_class, lines).by_person.items():
            if seat := seats.get(person.user_id):
                seat.guess = guesses[0]


def add_requests(schedule: QuizSchedule, seats: dict[int, Seat]) -> None:
    quiz, school_class = QuizId(schedule.quiz_id), ClassId(schedule.school_class_id)
    for asked in _list_requests(quiz, school_class, encode_keys(seats)):
        seats[asked.user_id].asked.append(asked)


@compile_once
def _list_requests(quiz: QuizId, school_class: ClassId, users: str) -> QuerySet[HelpRequest]:
    waiting = HelpRequest.objects.filter(match_users(users), closed_at=None)
    own = waiting.filter(item__attempt__quiz=quiz, item__attempt__school_class=school_class)
    return own.select_related("item")
