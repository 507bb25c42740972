"""The sections of a class, for its instructors. The dates of their quizzes are in `planning`."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Count
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_POST

from academy.classes import matching, names, sections
from academy.classes.forms import SectionForm, SectionNameForm
from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import Role, Section
from academy.classes.staff_views import review_moves
from academy.formats.plurals import counted
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int


def find_section_to_change(request: HttpRequest, pk: int, section: int) -> Section:
    return get_object_or_404(require_instructor_of_open_class(request, pk).sections, pk=section)


@login_required
@require_http_methods(["GET", "POST"])
def section_list(request: HttpRequest, pk: int) -> HttpResponse:
    found = require_instructor_of_open_class(request, pk)
    form = SectionNameForm(request.POST or None)
    if form.is_valid():
        try:
            made = sections.add(found, form.cleaned_data["name"])
        except Refused as refused:
            form.add_error("name", str(refused))
        else:
            return redirect("classes:section", pk, made.pk)
    students, invited = (
        dict(rows.order_by().values_list("section").annotate(Count("pk")))
        for rows in (found.memberships.filter(role=Role.STUDENT), matching.waiting(found))
    )
    every = sections.in_order(found.sections.prefetch_related("assistants__membership__user"))
    rows = [(one, students.get(one.pk, 0), invited.get(one.pk, 0)) for one in every]
    page = {"class": found, "rows": rows, "without": students.get(None, 0), "form": form}
    return render(request, "classes/sections.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "POST"])
def section(request: HttpRequest, pk: int, section: int) -> HttpResponse:
    """Its name, its assistants and its students."""
    held = find_section_to_change(request, pk, section)
    form = SectionForm(held, request.POST or None)
    if form.is_valid():
        try:
            sections.change(held, **form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, "Saved the section.")
            return redirect("classes:section", pk, section)
    enrolments = held.school_class.memberships.filter(role=Role.STUDENT)
    students = names.by_last_name(enrolments.select_related("user", "section"))
    page = {
        "class": held.school_class,
        "section": held,
        "form": form,
        "inside": [one for one in students if one.section_id == held.pk],
        "outside": [one for one in students if one.section_id != held.pk],
    }
    return render(request, "classes/section.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def move(request: HttpRequest, pk: int, section: int) -> HttpResponse:
    held, into = find_section_to_change(request, pk, section), request.POST.get("do") == "in"
    try:
        with review_moves(request, held.school_class):
            chosen = list(map(to_non_negative_int, request.POST.getlist("student")))
            moved = sections.move(held, chosen, into=into)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:class", pk)
    who = counted(moved, "student was", "students were")
    messages.success(request, f"{who} moved {'into' if into else 'out of'} {held}.")
    return redirect("classes:section", pk, section)


@login_required
@require_POST
def delete(request: HttpRequest, pk: int, section: int) -> HttpResponse:
    held = find_section_to_change(request, pk, section)
    try:
        with review_moves(request, held.school_class):
            sections.delete(held)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:class", pk)
    messages.success(request, f"Deleted the section {held}.")
    return redirect("classes:sections", pk)
