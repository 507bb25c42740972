"""Live, for all the staff of a class. A script shows its panels in a dialog, and without the script
each is a page.
"""

from collections import Counter
from collections.abc import Callable
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Exists, OuterRef, QuerySet
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.safestring import SafeString
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_http_methods, require_safe

from academy.accounts.redirects import is_from_script
from academy.classes.access import Access
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.exams.invigilation import projector, rows, seats
from academy.exams.invigilation.row_html import render_row
from academy.exams.invigilation.student_actions import ACTIONS
from academy.formats.plurals import counted
from academy.gradebook import cautions, standings
from academy.quiz_management import extra_time, lost_time, marking, notices
from academy.quiz_management.actions.action import NO_LONGER
from academy.quiz_management.fields import ReasonField, WholeField
from academy.quiz_management.views import schedule_of
from academy.quizzes.marking import late_answers
from academy.quizzes.models import OVER, Attempt, Mode, Outage, QuizSchedule, ResponseEvent, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.queries import compile_once
from labs.users import LoggedInRequest, User


class TimeForAllForm(forms.Form):
    minutes = WholeField(1, extra_time.MINUTES_MAX, "minutes", label="Extra minutes", initial=5)
    reason = ReasonField(initial="Everybody was given extra time.")
    seen_at = forms.DateTimeField()


@login_required
@require_safe
@never_cache
def show_live(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    school_class, may = require_staff(request, pk)
    held = schedule_of(school_class, schedule)
    page = {
        "class": school_class,
        "may": may,
        "schedule": held,
        "board": build_board(held, may, request.user),
    }
    return render(request, "invigilation/live.html", page)


@login_required
@require_safe
@never_cache
@gzip_page
def refresh_live(request: LoggedInRequest, pk: int, schedule: int) -> JsonResponse:
    school_class, may = require_staff(request, pk)
    return JsonResponse(build_board(schedule_of(school_class, schedule), may, request.user))


def build_board(schedule: QuizSchedule, may: Access, actor: User) -> dict[str, Any]:
    """`figures` are texts by name, `alerts` is HTML, and `rows` are pairs of an id and HTML."""
    found = seats.load_seats(schedule, seats.select_students(schedule).only(*seats.ROW_FIELDS))
    listed = sorted((rows.build_row(seat, may, actor) for seat in found), key=lambda row: row.order)
    counts = Counter(row.group for row in listed)
    last = max((seat.ends_at for seat in found if seat.ends_at), default=None)
    day, _, clock = rows.format_when(last, found[0]).rpartition("at ") if last else ("", "", "")
    figures = {
        **{group: counts[group] for group in rows.GROUPS},
        "needs": sum(row.need is not None for row in listed),
        "end": clock or "\N{EN DASH}",
        "day": day,
    }
    url = reverse("invigilation:live", args=[schedule.school_class_id, schedule.pk])
    return {
        "figures": figures,
        "alerts": render_alerts(schedule) + render_code_prompt(schedule, found, may),
        "rows": [(row.id, render_row(row, url)) for row in listed],
    }


def render_code_prompt(schedule: QuizSchedule, room: list[seats.Seat], may: Access) -> SafeString:
    is_spent = may.manage and schedule.mode == Mode.ROOM and projector.is_code_spent(schedule, room)
    return render_to_string("invigilation/spent_code.html") if is_spent else SafeString()


@compile_once
def _look_for_trouble(schedule: int) -> QuerySet[Any]:
    """Most exams have neither a late answer nor an outage, and need no closer look."""
    attempts = Attempt.objects.filter(quiz=OuterRef("quiz"), school_class=OuterRef("school_class"))
    late = attempts.filter(state__in=OVER, items__responses__kind=ResponseEvent.Kind.LATE)
    hit = attempts.filter(Exists(Outage.objects.filter(end__gt=OuterRef("started_at"))))
    return QuizSchedule.objects.filter(pk=schedule).values_list(Exists(late), Exists(hit))


def render_alerts(schedule: QuizSchedule) -> str:
    page = {"schedule": schedule, "late": 0, "losses": 0}
    [(has_late_answers, had_outage)] = _look_for_trouble(schedule.pk)
    if has_late_answers:
        page["late"] = len(late_answers.find_waiting(schedule))
    if had_outage:
        page["losses"] = len(lost_time.find(schedule, policy.now()))
    return render_to_string("invigilation/alerts.html", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def help_student(request: LoggedInRequest, pk: int, schedule: int, enrolment: int) -> HttpResponse:
    """`do` names the action that is unfolded, or that a POST carries out."""
    school_class, may = require_staff(request, pk)
    held = schedule_of(school_class, schedule)
    found = seats.load_seats(held, seats.select_students(held).filter(pk=enrolment))
    if not found:
        raise Http404("This student is not in the class.")
    seat, key, data = found[0], request.GET.get("do", ""), read_data(request)
    candidates = {
        name: kind(seat, may, request.user, data if name == key else None)
        for name, kind in ACTIONS.items()
    }
    actions = [action for action in candidates.values() if action.is_offered]
    chosen = next((action for action in actions if action.key == key), None)
    if data is not None and key in candidates and not chosen:
        candidates[key].check_right()  # a missing right is not reported as a change
    if chosen and (text := chosen.carry_out()):
        return report_success(request, held, text)
    page = {
        "seat": seat,
        "row": rows.build_row(seat, may, request.user),
        "cautions": cautions.list_cautions(seat),
        "actions": actions,
        "chosen": chosen,
        "refusal": NO_LONGER if key and not chosen else "",
        "may": may,
    }
    return show_panel(request, held, "student", seat.enrolment.name, page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def add_time_for_all(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    held, form = (
        schedule_of(require_instructor_of_open_class(request, pk), schedule),
        TimeForAllForm(read_data(request)),
    )

    def give(data: dict[str, Any]) -> str:
        students = counted(extra_time.give_all(held, actor=request.user, **data), "student")
        return f"Added {counted(data['minutes'], 'minute')} for {students}."

    writing = late_answers.select_attempts(held).filter(state=State.IN_PROGRESS).values("user")
    decisions = standings.load_decisions(column__schedule=held, user__in=writing)
    page = {"form": form, "seen_at": policy.now(), "decisions": decisions}
    done = carry_out(request, held, form, give)
    return done or show_panel(request, held, "time_for_all", "Add time for all", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def send_notice(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    form = notices.NoticeForm(marking.published_versions(held), read_data(request))

    def send(data: dict[str, Any]) -> str:
        notices.send(held, form.notice(), author=request.user)
        return "The notice was sent. Open pages show it within seconds."

    done = carry_out(request, held, form, send)
    return done or show_panel(request, held, "notice", "Send a notice", {"form": form})


def read_data(request: HttpRequest) -> Any:
    return request.POST if request.method == "POST" else None


def carry_out(
    request: HttpRequest, schedule: QuizSchedule, form: forms.Form, apply: Callable[[Any], str]
) -> HttpResponse | None:
    """None if the form has to be shown, perhaps with what is wrong."""
    if not form.is_valid():
        return None
    try:
        text = apply(form.cleaned_data)
    except Refused as refused:
        form.add_error(None, str(refused))
        return None
    return report_success(request, schedule, text)


def report_success(request: HttpRequest, schedule: QuizSchedule, text: str) -> HttpResponse:
    if is_from_script(request):
        return JsonResponse({"done": text})
    messages.success(request, text)
    return redirect("invigilation:live", schedule.school_class_id, schedule.pk)


def show_panel(
    request: HttpRequest, schedule: QuizSchedule, name: str, title: str, page: dict[str, Any]
) -> HttpResponse:
    panel, status = f"invigilation/{name}.html", 422 if request.method == "POST" else 200
    page |= {"class": schedule.school_class, "schedule": schedule, "title": title, "panel": panel}
    if is_from_script(request):
        html = render_to_string(panel, page, request)
        return JsonResponse({"title": title, "html": html}, status=status)
    return render(request, "invigilation/panel.html", page, status=status)
