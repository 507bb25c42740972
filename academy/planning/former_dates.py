"""The addresses of a class's list of dates, which the plan has replaced. They still do their work.

A date of that list is now a lesson or a named item with its own dates, or a section's dates for
one. The class's date has the id of its item, and a section's date has its `former_id`.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render

from academy.classes import holds, members, sections
from academy.classes.access import managed_by
from academy.classes.forms import check_printable, section_field
from academy.classes.gates import require_instructor_of_open_class, require_member_or_admin
from academy.classes.models import SchoolClass, Section
from academy.classes.staff_views import first_error
from academy.planning import editing
from academy.planning.models import NAME_MAX, WEEKS_MAX, Item, ItemDates, Plan
from academy.planning.plan_views import describe_plan
from academy.quiz_management import scheduling
from academy.quiz_management.forms import OnTheClassClock
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int
from lessons.models import Lesson


class DateForm(OnTheClassClock):
    lesson_number = forms.ChoiceField(required=False)
    item = forms.CharField(required=False, max_length=NAME_MAX, validators=[check_printable])

    def __init__(self, school_class: SchoolClass, data: Any) -> None:
        super().__init__(data)
        self.begin(school_class, None)
        del self.fields["closes_at"]
        numbers = Lesson.objects.exclude(published=None).values_list("number", flat=True)
        self.fields["lesson_number"].choices = [(one, one) for one in numbers]  # type: ignore[attr-defined]
        if school_class.sections.exists():
            self.fields["section"] = section_field(school_class, "For", "The whole class")

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if self.errors:
            return data
        if bool(data["lesson_number"]) == bool(data["item"]):
            self.add_error(None, "A date belongs to either a lesson or a name.")
        if not (data["opens_at"] or data["due_at"]):
            self.add_error(None, "Say when it opens, when it is due, or both.")
        for name, text in scheduling.order_problems(data["opens_at"], data["due_at"], None):
            self.add_error(name, text)
        return data


@login_required
def dates(request: HttpRequest, pk: int) -> HttpResponse:
    if request.method != "POST":
        return redirect("planning:plan", require_member_or_admin(request, pk)[0].pk)
    found = require_instructor_of_open_class(request, pk)
    form = DateForm(found, request.POST)
    if form.is_valid():
        data = form.cleaned_data
        key = f"date:{data['item']}" if data["item"] else f"lesson:{data['lesson_number']}"
        try:
            add_date(found, key, data.get("section"), data["opens_at"], data["due_at"])
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, " ".join(["The date is set.", *form.notes]))
            return redirect("planning:dates", pk)
    messages.error(request, first_error(form))
    return render(request, "planning/plan.html", describe_plan(found, may_edit=False))


@login_required
def delete_date(request: HttpRequest, pk: int, date: int) -> HttpResponse:
    if request.method != "POST":
        return redirect("planning:plan", require_member_or_admin(request, pk)[0].pk)
    remove_date(require_instructor_of_open_class(request, pk), date)
    messages.success(request, "The date is deleted.")
    return redirect("planning:dates", pk)


@login_required
def redirect_from_admin(request: HttpRequest, key: str = "") -> HttpResponse:
    """The admin could only show dates, so each of its pages leads to where they are now."""
    pk = to_non_negative_int(key)
    has_date = Q(plan__items=pk) | Q(plan__items__section_dates__former_id=pk)
    found = managed_by(request.user).filter(has_date).first() if pk else None
    return redirect("planning:plan", found.pk) if found else redirect("classes:classes")


@transaction.atomic
def add_date(
    school_class: SchoolClass,
    key: str,
    section: Section | None,
    opens_at: datetime | None,
    due_at: datetime | None,
) -> None:
    """Raises Refused."""
    held, at = members.lock_open(school_class.pk), due_at or opens_at
    assert at is not None
    if not Plan.objects.filter(school_class=held).exists():
        start_plan(held, at)
    term = editing.lock_term(held)
    if entry := term.find(key):
        item = entry.item
    else:
        editing.check_size(len(term.entries) + 1)
        week = next((week for week in term.weeks if at < week.ends_at), term.weeks[-1])
        kind, _, name = key.partition(":")
        holds.check_available(held, [name] if kind == "lesson" else [])
        item = term.plan.items.create(
            week_id=week.pk, position=len(week.entries), kind=kind, name=name, has_own_dates=True
        )
    if item.section_dates.filter(section=section) if section else item.opens_at or item.due_at:
        raise Refused(f"There is a date for {item.name} already. Delete that one first.")
    if section:
        sections.lock(section)
        item.section_dates.create(section=section, opens_at=opens_at, due_at=due_at)
    else:
        item.has_own_dates, item.opens_at, item.due_at = True, opens_at, due_at
        item.save()


def start_plan(school_class: SchoolClass, at: datetime) -> None:
    """An empty one that covers the class's days and this moment."""
    day = at.astimezone(school_class.zone).date()
    first_day = school_class.opens_on or day - timedelta(days=day.weekday())
    count = (max(day, school_class.closes_on or day) - first_day).days // 7 + 1
    editing.start(school_class, None, first_day, min(max(count, 1), WEEKS_MAX))


@transaction.atomic
def remove_date(school_class: SchoolClass, pk: int) -> None:
    """The item leaves the plan with its last date. Raises Http404."""
    members.lock(school_class.pk)
    items = Item.objects.filter(plan__school_class=school_class, kind__in=("lesson", "date"))
    if own := ItemDates.objects.filter(item__in=items, former_id=pk).first():
        item = own.item
        own.delete()
    elif dated := items.filter(pk=pk).exclude(opens_at=None, due_at=None).first():
        item = dated
        item.opens_at = item.due_at = None
        item.save()
    else:
        raise Http404("This class has no such date.")
    if item.has_own_dates and not (item.opens_at or item.due_at or item.section_dates.exists()):
        item.delete()
