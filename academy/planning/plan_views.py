"""The plan's pages. Assistants may read the plan, and instructors change it.

Every form works as a page of its own. With JavaScript it opens in a dialog, and a change is
answered with the new weeks.
"""

from datetime import timedelta
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods
from django_htmx.http import HttpResponseClientRedirect, retarget

from academy.classes import holds, sections
from academy.classes.gates import require_instructor_of_open_class, require_member_or_admin
from academy.classes.models import SchoolClass, Section
from academy.gradebook import grade_changes, lifting
from academy.planning import actions, editing
from academy.planning.added_pages import keep_added_pages
from academy.planning.balance import count_required_minutes
from academy.planning.catalogue import load_course, load_public_course
from academy.planning.models import TITLE_MAX
from academy.planning.offers import list_offers
from academy.planning.page_items import find_neighbour
from academy.planning.plan_forms import NO_ROUTE, AddForm, DatesForm, ItemForm, StartForm
from academy.planning.prerequisites import list_prerequisites
from academy.planning.terms import GRADED, WEEK, Entry, Term, load_term
from academy.site.refusals import Refused
from academy.web.local_addresses import keep_local
from academy.web.parameters import to_non_negative_int
from labs import clock
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.content.course_files import is_built_in
from lessons.models import Lesson
from lessons.progress import tracking
from lessons.routes.files import list_routes
from lessons.routes.steps import list_steps, outline_lessons

UNFOLDED_ITEMS_MAX = 100  # the weeks of a longer plan start folded


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def plan(request: HttpRequest, pk: int) -> HttpResponse:
    if request.method == "POST":
        found = require_instructor_of_open_class(request, pk)
        try:
            with lifting.offer_afterwards(request, found):
                done = actions.perform(found, request.POST)
            messages.success(request, done)
        except Refused as refused:
            messages.error(request, str(refused))
        return show_change(request, found)
    found, may = require_member_or_admin(request, pk)
    if not may.roster:
        return redirect("classes:class", pk)
    page = describe_plan(found, may_edit=may.manage and not found.archived)
    if page["may_edit"] and not page["term"]:
        return redirect("planning:start", pk)
    return render(request, "planning/plan.html", page)


def describe_plan(school_class: SchoolClass, *, may_edit: bool) -> dict[str, Any]:
    lessons = tracking.list_published()
    course = outline_lessons(lessons)
    term = load_term(school_class, course)
    page = {"class": school_class, "term": term, "may_edit": may_edit}
    if term is None:
        return page
    prerequisites = list_prerequisites(term, course)
    needs: dict[str, list[str]] = {}
    for one in prerequisites:
        for key in (one.entry.key, *one.others):
            needs.setdefault(key, []).append(one.title)
    return page | {
        "now": term.find_week(clock.now()),
        "route": list_routes().get(term.plan.route),
        "minutes_max": max(1, *(week.minutes for week in term.weeks)),
        "lessons": {lesson.number: lesson for lesson in lessons},
        "is_folded": len(term.entries) > UNFOLDED_ITEMS_MAX,
        "prerequisites": prerequisites,
        "needs": needs,
        "removals": list(term.plan.removals.all()) if may_edit else [],
        "title_max": TITLE_MAX,
    }


def show_change(request: HttpRequest, school_class: SchoolClass) -> HttpResponse:
    if not request.htmx:  # type: ignore[attr-defined]
        return redirect("planning:plan", school_class.pk)
    page = describe_plan(school_class, may_edit=True)
    return retarget(render(request, "planning/parts/change.html", page), "#plan-board")


def show_form(request: HttpRequest, name: str, page: dict[str, Any]) -> HttpResponse:
    part = f"planning/parts/{name}.html"
    if request.htmx:  # type: ignore[attr-defined]
        return render(request, part, page)
    status = 422 if page["form"].errors else 200
    return render(request, "planning/form_page.html", page | {"part": part}, status=status)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def start(request: HttpRequest, pk: int) -> HttpResponse:
    """An action that needs a plan passes its own address as `?next=`, and the name and address of
    its page as `?page=` and `?back=`.
    """
    onward, back = (keep_local(request.GET.get(name, "")) for name in ("next", "back"))
    found, course = require_instructor_of_open_class(request, pk), load_course()
    term, routes = load_term(found, course), list_routes()
    form = StartForm(found, term, request.POST or None)
    if form.is_valid():
        try:
            with grade_changes.review(request, found, title="Start the plan"):
                start_plan(found, form.cleaned_data, request.GET.get("page", ""))
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            if not onward:
                return redirect("planning:plan", pk)
            messages.success(request, f"{found} has a plan now.")
            return redirect(onward)
    public = load_public_course()
    offered = [(one, count_required_minutes(list_steps(one, public))) for one in routes.values()]
    page = {"class": found, "term": term, "form": form, "routes": offered, "no_route": NO_ROUTE}
    page |= {"back": back}
    return render(request, "planning/start.html", page, status=422 if form.errors else 200)


def start_plan(school_class: SchoolClass, data: dict[str, Any], page_name: str) -> None:
    """If the class has reached the page, the plan begins so that this week has it."""
    route, first_day = list_routes().get(data["route"]), data["first_day"]
    with keep_added_pages(school_class):
        term = editing.start(school_class, route, first_day, data["week_count"])
        if data["has_reached"] and (entry := find_neighbour(term, page_name, load_course())[0]):
            week = editing.get_week(term, entry.item.week_id)
            tomorrow = timezone.localdate(timezone=school_class.zone) + timedelta(days=1)
            first_day += (tomorrow - week.first_day) // WEEK * WEEK  # so that it is not due today
            term = editing.start(school_class, route, first_day, data["week_count"])
        if data["grades_design"]:
            grade_design(term)


def grade_design(term: Term) -> None:
    if not (keys := [entry.key for entry in term.entries if entry.can_deal]):
        raise Refused(
            "This route does not teach what a dealt brief needs. Choose another route, or do not "
            "grade a final design."
        )
    editing.set_status(term.school_class, keys, "exam")


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def add(request: HttpRequest, pk: int) -> HttpResponse:
    """To the week `?week=`."""
    found, course = require_instructor_of_open_class(request, pk), load_course()
    term, week_pk = load_term(found, course), to_non_negative_int(request.GET.get("week", ""))
    week = next((one for one in term.weeks if one.pk == week_pk), None) if term else None
    if term is None or week is None:
        messages.error(request, "That week is no longer in the plan.")
        return show_change(request, found)
    form, keys = AddForm(request.POST or None), request.POST.getlist("keys")
    if form.is_valid():
        named = [f"date:{name}"] if (name := form.cleaned_data["name"]) else []
        try:
            with grade_changes.review(request, found, title="Add to the plan"):
                messages.success(request, actions.add(found, keys + named, week.pk))
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            return show_change(request, found)
    withheld = set(holds.select_withheld(found))
    groups = list_offers(
        term, course, (one for one in tracking.list_published() if one not in withheld)
    )
    page = {"class": found, "week": week, "form": form, "groups": groups, "chosen": keys}
    return show_form(request, "add", page | {"title": f"Add to {week.title.lower()}"})


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def item(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The entry `?key=`, or its dates for the section `?section=`."""
    found = require_instructor_of_open_class(request, pk)
    term = load_term(found)
    entry = term.find(request.GET.get("key", "")) if term else None
    if term is None or entry is None:
        messages.error(request, "That item is no longer in the plan.")
        return show_change(request, found)
    week = next(week for week in term.weeks if entry in week.entries)
    section = None
    if chosen := request.GET.get("section"):
        section = get_object_or_404(found.sections, pk=to_non_negative_int(chosen))
        form = DatesForm(found, entry, section, request.POST or None)
    else:
        form = ItemForm(term, entry, week.pk, request.POST or None)
    is_reset = request.POST.get("do") == "reset"
    wants_exam = form.is_valid() and form.cleaned_data.get("status") == "exam"
    if wants_exam and editing.find_kind(found, entry) != "exam":
        url = reverse("exams:from_quiz", args=[pk, entry.name])
        return HttpResponseClientRedirect(url) if request.htmx else redirect(url)  # type: ignore[attr-defined]
    if is_reset or form.is_valid():
        try:
            with lifting.offer_afterwards(request, found, "planning:plan"):
                if is_reset:
                    editing.set_dates(found, entry.key, section, None, None)
                else:
                    save_item(found, entry, section, form)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, " ".join([f"Saved “{entry.label}”.", *form.notes]))
            return show_change(request, found)
    rows = [(one, entry.sections.get(one.pk)) for one in sections.in_order(found.sections.all())]
    page = {"class": found, "entry": entry, "form": form, "section": section, "sections": rows}
    if entry.kind in ("page", "lesson") and not is_built_in(entry.lesson):
        lesson = Lesson.objects.filter(number=entry.lesson).first()
        page["own_lesson"] = lesson if rights.may_publish(request.user, lesson) else None
    return show_form(request, "item", page | {"title": entry.label})


@transaction.atomic
def save_item(
    school_class: SchoolClass, entry: Entry, section: Section | None, form: DatesForm
) -> None:
    """Grading comes last, because it takes over the item's dates."""
    data = form.cleaned_data
    status = data.get("status", entry.status)
    if status not in (entry.status, *GRADED):
        editing.set_status(school_class, entry.key, status)
    if "week" in form.changed_data:
        *_, change = editing.move(school_class, [entry.key], data["week"])
        if change.stayed and not form.has_new_dates:
            form.notes.append(actions.describe_kept(change).strip())
    if "week_count" in form.changed_data and data["week_count"]:
        editing.spread(school_class, entry.key, data["week_count"])
    if form.has_new_dates:
        editing.set_dates(school_class, entry.key, section, data["opens_at"], data["due_at"])
        is_partly_over = any(map(editing.has_passed, entry.sections.values()))
        if entry.schedule and is_partly_over and not editing.has_passed(entry):
            form.notes.append("Sections whose deadline has passed keep their dates.")
    if status in GRADED and status != entry.status:
        editing.set_status(school_class, entry.key, status)
        form.notes += actions.list_grading_notes(school_class, [entry])
