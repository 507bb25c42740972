"""The editor's offer to put a published lesson into a week of one of the author's classes."""

from datetime import timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.views.decorators.http import require_POST

from academy.accounts.models import User
from academy.classes import holds, members
from academy.classes.access import managed_by, may_open_classes
from academy.classes.models import SchoolClass
from academy.planning import editing
from academy.planning.openings import select_items
from academy.planning.plan_forms import suggest_start
from academy.planning.terms import TermWeek, date_weeks, load_term
from academy.site.refusals import Refused
from labs import clock
from labs.users import LoggedInRequest
from lessons.content import course_files
from lessons.models import Audience, Lesson


class WeekForm(forms.Form):
    lesson = forms.CharField(max_length=5)
    week = forms.RegexField(r"^[0-9]{1,9}:[0-9]{1,9}$")  # ids of class and week; 0 without a plan
    at_once = forms.BooleanField(required=False)


def build_offer(user: User, lesson: Lesson) -> dict[str, Any]:
    """Lists the user's classes that have the lesson, and the weeks of those that could have it."""
    is_own = lesson.published_id and not course_files.is_built_in(lesson.number)
    if not (is_own and may_open_classes(user)):
        return {}
    taught = holds.select_instructors().filter(user=user).values("school_class")
    classes = SchoolClass.objects.filter(pk__in=taught, archived_at=None).order_by(
        "is_sample", "-pk"
    )
    items = select_items().filter(number=lesson.number)
    week_ids = set(items.values_list("week", flat=True))
    planned, choices = [], []
    for school_class in classes.select_related("plan").prefetch_related("plan__weeks"):
        weeks = list_weeks(school_class)
        if found := [week for week in weeks if week.pk in week_ids]:
            planned.append((school_class, found[0]))
        elif not holds.select_withheld(school_class).filter(pk=lesson.pk).exists():
            ahead = [week for week in weeks if week.due_at > clock.now() and not week.is_holiday]
            choices.append((school_class, ahead or weeks[-1:]))
    return {
        "lesson": lesson,
        "has_classes": taught.exists(),
        "planned": planned,
        "choices": choices,
    }


def list_weeks(school_class: SchoolClass) -> list[TermWeek]:
    if (plan := getattr(school_class, "plan", None)) is None:
        return []
    return date_weeks(plan.weeks.all(), plan.first_day, school_class.zone)


@login_required
@require_POST
def add_lesson(request: LoggedInRequest) -> HttpResponse:
    form = WeekForm(request.POST)
    if not form.is_valid():
        raise Http404
    class_pk, week_pk = map(int, form.cleaned_data["week"].split(":"))
    school_class = get_object_or_404(managed_by(request.user), pk=class_pk)
    lesson = get_object_or_404(Lesson, number=form.cleaned_data["lesson"])
    try:
        message = place_lesson(school_class, lesson, week_pk, form.cleaned_data["at_once"])
        messages.success(request, message)
    except Refused as refusal:
        messages.error(request, str(refusal))
    return redirect("admin:lessons_lesson_change", lesson.pk)


@transaction.atomic
def place_lesson(school_class: SchoolClass, lesson: Lesson, week_pk: int, at_once: bool) -> str:
    """Returns what happened, in words. A class without a plan gets an empty one."""
    now, key = clock.now(), f"lesson:{lesson.number}"
    term = load_term(members.lock_open(school_class.pk))
    if term is None:
        today = timezone.localdate(now, school_class.zone)
        first_day = school_class.opens_on or today - timedelta(days=today.weekday())
        week_count = suggest_start(school_class, None)["week_count"]
        term = editing.start(school_class, None, first_day, week_count)
    week = editing.get_week(term, week_pk) if week_pk else term.find_week(now) or term.weeks[0]
    if not editing.add(school_class, week.pk, [key]):
        raise Refused(f"{school_class} has this lesson already. You can move it in the plan.")
    when = "now"
    if lesson.audience == Audience.DATED and now < week.starts_at:
        if at_once:
            editing.set_dates(school_class, key, None, now, week.due_at)
        else:
            when = f"from {week.first_day.day} {week.first_day:%B}"
    return f"Added to {week.title.lower()} of {school_class}. Its students can read it {when}."
