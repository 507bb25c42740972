"""The page that shows a room its code. It names no student, and shows one sitting at a time."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.audit.models import record
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.exams.invigilation import seats
from academy.exams.invigilation.seats import Seat
from academy.gradebook.standings import Status
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import Mode, QuizSchedule, RoomEvent
from academy.quizzes.rooms import codes
from academy.quizzes.schedules import policy
from academy.web.public_address import build_public_url

SOON = timedelta(minutes=10)
LULL = timedelta(minutes=5)  # after which those who have not come in are taken to be absent


@dataclass(frozen=True, slots=True)
class Sitting:
    key: str
    opens_at: datetime | None
    seats: list[Seat]

    @property
    def begun(self) -> int:
        return sum(seat.attempt is not None and not seat.make_up_at for seat in self.seats)

    @property
    def order(self) -> tuple[int, timedelta]:
        """Present sittings come before later ones and past ones, each by its distance from now."""
        seat = next((seat for seat in self.seats if seat.may_enter), None)
        if seat is None:
            return 2, timedelta(0)
        wait = (self.opens_at or seat.schedule.created_at) - seat.at
        return int(wait > SOON), abs(wait)


def list_sittings(schedule: QuizSchedule) -> list[Sitting]:
    grouped = defaultdict(list)
    for seat in seats.load_seats(schedule, seats.select_students(schedule)):
        if seat.status is not Status.EXCUSED:
            grouped[seat.rules.opens_at].append(seat)
    sittings = [
        Sitting(codes.name_sitting(schedule, opens_at), opens_at, members)
        for opens_at, members in (grouped or {schedule.opens_at: []}).items()
    ]
    return sorted(sittings, key=lambda sitting: sitting.order)


def is_code_spent(schedule: QuizSchedule, room: list[Seat]) -> bool:
    """Whether everybody is in, while the code that they know would still let somebody else in."""
    writing = [seat for seat in room if seat.is_writing]
    uses = (seat.find_last(RoomEvent.Kind.BEGAN, RoomEvent.Kind.MOVED) for seat in writing)
    used_at = max((event.at for event in uses if event), default=None)
    if used_at is None or (schedule.code_replaced_at and used_at < schedule.code_replaced_at):
        return False
    is_awaited = any(seat.status is Status.OPEN and seat.rules.is_open(seat.at) for seat in room)
    return not is_awaited or writing[0].at - used_at >= LULL


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def show_code(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    """A POST replaces the codes. The page refreshes with its own `sitting`, so one that is left on
    the projector never moves on to the code of the make-up.
    """
    school_class, may = require_staff(request, pk)
    held = schedule_of(school_class, schedule)
    if held.mode != Mode.ROOM:
        raise Http404("This assessment is not taken in a room, so it has no code.")
    if request.method == "POST":
        require_instructor_of_open_class(request, pk)
        QuizSchedule.objects.filter(pk=held.pk).update(
            code_version=held.code_version + 1, code_replaced_at=policy.now()
        )
        record(held, "replaced the room's code")
        if "live" in request.POST:
            messages.success(request, "Replaced the code. Nobody who is writing is disturbed.")
            return redirect("invigilation:live", pk, schedule)
        return redirect(request.get_full_path())
    sittings = list_sittings(held)
    key = request.GET.get("sitting", sittings[0].key)
    sitting = next((sitting for sitting in sittings if sitting.key == key), None)
    page = {
        "schedule": held,
        "may": may,
        "key": key,
        "sitting": sitting,
        "others": [other for other in sittings if other is not sitting],
        "code": sitting and codes.derive_code(held, sitting.opens_at),
        "address": build_public_url(request, reverse("quizzes:mine")),
    }
    return render(request, "invigilation/code.html", page)
