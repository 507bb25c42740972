"""Stores what a reader's browser reports, and resets it. These views never touch anybody else's
progress. The page that shows it is in `academy.learning`.
"""

from typing import Annotated

import msgspec
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from labs.users import LoggedInRequest, User, ensure_user
from lessons.access import readers
from lessons.progress import tracking
from lessons.progress.tracking import SECTION_COOKIE

IDS_MAX = 100  # in one request
EXPECTED = (
    '{"lessons": {"8.5": {"sections": ["majority"], "guides": []}}, "at": {"lesson": "8.5", '
    '"section": "majority"}}, '
    f"each part optional, at most {IDS_MAX} ids in all"
)
Id = Annotated[str, msgspec.Meta(max_length=80)]
Number = Annotated[str, msgspec.Meta(max_length=8)]


class Reading(msgspec.Struct, forbid_unknown_fields=True):
    sections: list[Id] = []
    guides: list[Id] = []
    predictions: list[Id] = []  # in the order in which they were made
    # how many of the lesson's splits `sections` reflects, if it was not read just now
    splits: Annotated[int, msgspec.Meta(ge=0)] | None = None


class At(msgspec.Struct, forbid_unknown_fields=True):
    lesson: Number
    section: Id


class Report(msgspec.Struct, forbid_unknown_fields=True):
    """The progress that a browser has recorded since its last report."""

    lessons: dict[Number, Reading] = {}
    at: At | None = None

    @property
    def ids(self) -> int:
        return sum(
            len(reading.sections + reading.guides + reading.predictions)
            for reading in self.lessons.values()
        )


@require_POST
def receive_report(request: HttpRequest) -> JsonResponse:
    """Stores a report. Ids that the published lessons do not have are ignored, and `kept` counts
    the others.
    """
    if not request.user.is_authenticated:
        return JsonResponse(
            {"text": "Only a guest or an account has progress here; your browser keeps its own."},
            status=403,
        )
    try:
        report = msgspec.json.decode(request.body, type=Report)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        return JsonResponse({"text": f"Expected {EXPECTED}. {error}"}, status=400)
    if report.ids > IDS_MAX:
        return JsonResponse(
            {"text": f"Expected {EXPECTED}; got {report.ids}. Send them in several requests."},
            status=400,
        )
    return JsonResponse({"kept": store_report(request.user, report)})


def store_report(user: User, report: Report) -> int:
    numbers = {*report.lessons, *([report.at.lesson] if report.at else [])}
    kept = 0
    for lesson in readers.keep_readable(user, tracking.list_published(numbers)):
        reading = report.lessons.get(lesson.number, Reading())
        here = report.at.section if report.at and report.at.lesson == lesson.number else None
        applied = len(lesson.splits) if reading.splits is None else reading.splits
        sections = tracking.apply_splits(lesson, reading.sections, applied)
        kept += tracking.record_reading(user, lesson, sections, set(reading.guides), at=here)
        kept += tracking.record_predictions(user, lesson, reading.predictions)
    return kept


@require_POST
def mark_as_read(request: HttpRequest, number: str) -> HttpResponse:
    """Marks a lesson as read, also without JavaScript. A visitor becomes a guest, as by starting a
    lab.
    """
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        raise Http404(f"There is no lesson {number}.")
    user = ensure_user(request)
    tracking.mark_lesson_read(user, lesson)
    messages.success(request, f"Lesson {lesson} is marked as read.")
    return redirect("learning:next")


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def reset_progress(request: LoggedInRequest) -> HttpResponse:
    """Asks for confirmation, and then deletes the reader's progress."""
    if request.method != "POST":
        return render(request, "lessons/reset.html")
    tracking.reset_progress(request.user)
    messages.success(request, "Your progress has been reset. Your runs are still there.")
    response = redirect("progress")
    response.delete_cookie(SECTION_COOKIE)
    return response
