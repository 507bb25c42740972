"""Lets a device into an exam in a room, to begin or to take over from another one.

It needs the code and an allowed address, or else an admission by the staff, which works once. The
address is checked only here, because a laptop may change it at any time afterwards.
"""

from typing import Any

from django.db import transaction
from django.db.models import Max
from django.db.models.functions import Now
from django.http import HttpRequest
from redis.exceptions import RedisError

from academy.accounts import rate_limits
from academy.accounts.models import User
from academy.quizzes.attempts import changes, contact, devices, lifecycle, locks
from academy.quizzes.models import Attempt, QuizSchedule, RoomEvent, State
from academy.quizzes.models.attempts import NO_DEVICE
from academy.quizzes.rooms import codes, networks
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

Kind = RoomEvent.Kind
ENTRIES = (Kind.ADMITTED, Kind.REVOKED, Kind.BEGAN, Kind.MOVED)
REFUSALS: dict[str, str] = {
    Kind.OUTSIDE: "This device is not in the school's network. Connect to it and turn off any VPN "
    "and iCloud Private Relay, or ask the invigilator to admit you.",
    Kind.LOCKED: "You have entered too many wrong codes. Wait a while, or ask the invigilator to "
    "admit you.",
    "blank": "Enter the code that is shown in the room.",
    "wrong": "That is not the code of your sitting. Check the one that is shown in the room.",
    "old": "That is not the code of your reopened attempt. Ask the invigilator for it.",
}


def enter(request: LoggedInRequest, schedule: QuizSchedule) -> Attempt:
    """The attempt that this device writes from now on. Raises Refused."""
    device, address = devices.ensure_device(request), networks.read_address(request)
    obstacle = find_obstacle(request, schedule, address)
    where = (request.user, schedule.quiz, schedule.school_class)
    if obstacle and not is_admitted(schedule, request.user):
        if not lifecycle.in_progress(*where):
            lifecycle.may_begin(*where)  # a closed exam says so, whatever the code
        if obstacle in Kind.values:
            schedule.room_events.filter(user=request.user.pk, kind=obstacle).delete()
            record(schedule, request.user, obstacle, address=address)
        raise Refused(REFUSALS[obstacle])
    attempt = lifecycle.begin(*where, device=device)
    if attempt.device == device:
        record(schedule, request.user, Kind.BEGAN, address=address)
    else:
        move(schedule, attempt, device, address)
    return attempt


def find_obstacle(request: LoggedInRequest, schedule: QuizSchedule, address: str) -> str:
    """A key of REFUSALS, or "". A try is counted first, so parallel guesses gain nothing."""
    typed = request.POST.get("code", "").strip()
    if not networks.is_inside(address, schedule.networks):
        return Kind.OUTSIDE
    if not typed:
        return "blank"
    usage = count_try(request)
    if usage is None:
        return Kind.LOCKED
    opens_at = policy.for_user(schedule, request.user).opens_at
    running = lifecycle.find_running(request.user, schedule.quiz, schedule.school_class)
    valid = codes.list_valid(schedule, opens_at, running, policy.now())
    if not any(codes.is_right(typed, code) for code in valid):
        return "old" if running and running.awaits_device else "wrong"
    usage.rollback()
    return ""


def count_try(request: HttpRequest) -> rate_limits.Usage | None:
    """None after too many wrong codes."""
    try:
        return rate_limits.consume(request, action="room_code")
    except RedisError:  # an exam can be written without Redis, so its absence must not stop a room
        return rate_limits.Usage()


def is_admitted(schedule: QuizSchedule, user: User) -> bool:
    entries = schedule.room_events.filter(user=user, kind__in=ENTRIES)
    return entries.values_list("kind", flat=True).last() == Kind.ADMITTED


def withdraw_admission(schedule: QuizSchedule, user: User) -> None:
    if is_admitted(schedule, user):
        record(schedule, user, Kind.REVOKED)


def require_new_code(schedule: QuizSchedule, attempt: Attempt) -> str:
    """No device writes this attempt until it has entered the code that is returned."""
    attempt.device = NO_DEVICE
    attempt.save(update_fields=["device"])
    withdraw_admission(schedule, attempt.user)
    return codes.derive_code(schedule, None, attempt)


@transaction.atomic
def move(schedule: QuizSchedule, attempt: Attempt, device: str, address: str) -> None:
    """Under the attempt's lock, so every save is either before the move or set aside."""
    heard_at = contact.load_contacts(schedule).get(attempt.pk)
    held = locks.lock(attempt.pk)
    if held.state != State.IN_PROGRESS or held.device == device:
        return
    kind = Kind.BEGAN if held.awaits_device else Kind.MOVED
    held.device = device
    held.save(update_fields=["device"])
    saved_at = held.items.aggregate(at=Max("drafted_at"))["at"]
    since = heard_at and max(heard_at, saved_at or heard_at)
    record(schedule, held.user, kind, address=address, silent_since=since)
    contact.note_contacts([held])
    changes.announce_attempts([held.pk])


def record(schedule: QuizSchedule, user: User, kind: str, **details: Any) -> None:
    schedule.room_events.create(user=user, kind=kind, at=Now(), **details)
