"""What a class's staff do: instructors manage it; teaching assistants read the roster and watch
runs.
"""

from collections.abc import Iterable
from copy import copy
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.core.paginator import Page, Paginator
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from academy.accounts.models import User
from academy.accounts.recent_login import ask_for_login
from academy.classes import door, matching, members, names, paging, signals, time_zones
from academy.classes.access import may_open_classes
from academy.classes.codes import spelled
from academy.classes.forms import AddForm, ClassForm, CodeForm, DetailsForm, NameForm
from academy.classes.gates import (
    require_instructor,
    require_instructor_of_open_class,
    require_member_or_admin,
    require_staff,
    require_staff_member_of_open_class,
)
from academy.classes.hooks import review_grades
from academy.classes.models import Invitation, JoinMethod, Membership, Role, SchoolClass
from academy.classes.views import in_order
from academy.site.refusals import Refused
from labs.models import Run
from labs.pages.runs import titles
from labs.users import LoggedInRequest

RUNS_PER_PAGE = 30
GUESSES_MAX = 200  # shown, and confirmed, at once


def first_error(form: Any) -> str:
    return " ".join(error for errors in form.errors.values() for error in errors)


def review_moves(request: HttpRequest, school_class: SchoolClass) -> Any:
    """Wraps whatever can change students' sections, and shows its effect before it is kept."""
    return review_grades(request, school_class, moves_students=True)


@login_required
@require_http_methods(["GET", "POST"])
def open_class(request: LoggedInRequest) -> HttpResponse:
    if not may_open_classes(request.user):
        raise PermissionDenied
    form = ClassForm(
        request.POST or None, initial={"time_zone": members.suggest_time_zone(request.user)}
    )
    if request.method == "POST" and form.is_valid():
        try:
            made = members.open_class(request.user, form.instance)
            signals.created.send(SchoolClass, school_class=made)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            return redirect("classes:class", made.pk)
    return render(request, "classes/new.html", {"form": form, "zones": time_zones.names()})


@login_required
@require_http_methods(["GET", "POST"])
def settings(request: HttpRequest, pk: int) -> HttpResponse:
    require = require_instructor if request.method == "GET" else require_instructor_of_open_class
    found = require(request, pk)
    # A form changes its instance even when it is invalid, and the header shows the stored name.
    form = ClassForm(request.POST or None, instance=copy(found))
    if request.method == "POST" and form.is_valid():
        with transaction.atomic():
            form.save()
        kept = " Graded work and other fixed dates stay at the same moments."
        is_rezoned = "time_zone" in form.changed_data
        messages.success(request, f"Saved the class settings.{kept * is_rezoned}")
        return redirect("classes:class", pk)
    return render(
        request,
        "classes/settings.html",
        {"form": form, "class": found, "zones": time_zones.names()},
    )


@login_required
@require_GET
def people(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The roster and the invitations. Instructors also get the join code and the roster matches."""
    found, may = require_staff(request, pk)
    enrolments = in_order(
        found.memberships.select_related("user", "section").prefetch_related("assists__section")
    )
    waiting = names.by_last_name(matching.waiting(found).select_related("section"))
    dropped = Membership.with_dropped.filter(school_class=found).exclude(dropped_at=None)
    search = paging.read_search(request)

    def select_page(listed: Iterable[Membership | Invitation], parameter: str) -> Page[Any]:
        rows = [person for person in listed if paging.is_found(person, search, may)]
        return paging.select_page(request, rows, parameter)

    page: dict[str, Any] = {
        "class": found,
        "may": may,
        "own": next((one for one in enrolments if one.user_id == request.user.pk), None),
        "enrolments": select_page(enrolments, "page"),
        "dropped": select_page(names.by_last_name(dropped.select_related("user")), "dropped_page"),
        "invited": select_page(waiting, "invited_page"),
        "invitations": waiting,
        "without_link": sum(one.token_hash is None for one in waiting),
    }
    if may.manage:
        page |= {"code": spelled(found.join_code) if found.join_code else "", "roles": Role.choices}
        guesses = matching.Guesses(()) if found.archived else matching.guess_lines(found)
        known = {one.used_by_id: one for one in found.invitations.exclude(used_by=None)}
        for enrolment in page["enrolments"]:
            enrolment.line = known.get(enrolment.pk)
        shown, more = guesses.undisputed[:GUESSES_MAX], len(guesses.undisputed[GUESSES_MAX:])
        likely = [one for one in shown if guesses.find_likely(one.person)]
        page |= {"guesses": guesses, "undisputed": shown, "more": more, "likely": likely}
        page["deleted"] = [] if found.archived else found.vacancies.filter(is_news=True)
    return render(request, "classes/people.html", page)


@login_required
@require_POST
def code(request: HttpRequest, pk: int) -> HttpResponse:
    """A new code in place of the old one, or none."""
    found = require_instructor_of_open_class(request, pk)
    if request.POST.get("do") == "off":
        members.switch_code_off(found)
        messages.success(request, "The code is disabled. Nobody can join with it any more.")
        return redirect("classes:people", pk)
    form = CodeForm(found, request.POST)
    if found.is_sample:
        messages.error(request, members.SAMPLE_IS_CLOSED)
    elif form.is_valid():
        members.replace_code(found, form.cleaned_data["expires_at"])
        messages.success(request, "Created a new code. The old one no longer works.")
    else:
        messages.error(request, first_error(form))
    return redirect("classes:people", pk)


@login_required
@require_POST
def archive(request: HttpRequest, pk: int) -> HttpResponse:
    found = require_instructor(request, pk)
    if request.POST.get("do") == "back":
        with review_grades(request, found, title="Unarchive the class"):
            members.take_out_of_archive(found)
        messages.success(request, f"{found} is open again. It has no code until you make one.")
    else:
        with review_grades(request, found, title="Archive the class"):
            members.archive(found)
        messages.success(
            request,
            f"{found} is archived. Nobody can join it, and its staff can no longer see the "
            "runs of its students. The students keep their marks and feedback.",
        )
    return redirect("classes:class", pk)


@login_required
@require_POST
def add_member(request: HttpRequest, pk: int) -> HttpResponse:
    """One account by its name."""
    found = require_instructor_of_open_class(request, pk)
    form = AddForm(request.POST)
    if not form.is_valid():
        messages.error(request, first_error(form))
        return redirect("classes:people", pk)
    if form.cleaned_data["role"] != Role.STUDENT and (question := ask_for_login(request)):
        return question
    user = (
        User.objects.filter(
            username__iexact=form.cleaned_data["username"], is_guest=False, is_active=True
        )
        .order_by("pk")
        .first()
    )
    try:
        if user is None:
            raise Refused(
                "There is no account with this name. Give the person the join code, or add them "
                "to a roster, which creates an invitation."
            )
        with transaction.atomic():
            enrolment, is_new = members.enrol(members.lock(found.pk), user, JoinMethod.HAND)
            if is_new and form.cleaned_data["role"] != Role.STUDENT:
                members.set_role(enrolment, form.cleaned_data["role"])
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        messages.success(request, asked(enrolment, is_new))
    return redirect("classes:people", pk)


def asked(enrolment: Membership, is_new: bool) -> str:
    if is_new:
        return (
            f"{enrolment.user} is invited, and will be in the class after accepting on the "
            "page of their classes."
        )
    if enrolment.agreed_at is None:
        return f"{enrolment.user} was already invited, and has not replied."
    return f"{enrolment.user} was in the class already, as {enrolment.get_role_display()}."


@login_required
@require_POST
def rename_member(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """What the class calls a member. All its staff correct the names of students, instructors those
    of the staff as well.
    """
    found, may = require_member_or_admin(request, pk)
    held = (
        get_object_or_404(found.memberships.select_related("user"), pk=enrolment)
        if may.roster
        else None
    )
    if held is None or not (may.manage or held.role == Role.STUDENT):
        raise PermissionDenied
    form = NameForm(request.POST)
    before = held.name
    try:
        if not form.is_valid():
            messages.error(request, first_error(form))
        elif members.rename(held, form.cleaned_data["name"]):
            messages.success(
                request,
                f"{before} is called {held.name} in this class from now on, and is told so.",
            )
        else:
            messages.info(request, f"{held.name} was called that already.")
    except Refused as refused:
        messages.error(request, str(refused))
    return paging.return_to_list(request, "classes:people", pk)


def student_of(school_class: SchoolClass, enrolment: int) -> Membership:
    students = school_class.memberships.filter(role=Role.STUDENT)
    return get_object_or_404(students.select_related("user", "section"), pk=enrolment)


@login_required
@require_http_methods(["GET", "POST"])
def details(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """One student's number, names and section, for those who came without a roster."""
    found = require_instructor_of_open_class(request, pk)
    held = student_of(found, enrolment)
    form = DetailsForm(held, request.POST or None)
    if form.is_valid():
        try:
            with review_moves(request, found):
                members.set_details(held, form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, f"Saved the details of {held.name}.")
            return paging.return_to_list(request, "classes:people", pk)
    page = {"class": found, "enrolment": held, "form": form}
    return render(request, "classes/details.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def change_member(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """Another role, out, or somebody else than the roster was taken to mean."""
    found = require_instructor_of_open_class(request, pk)
    held = get_object_or_404(found.memberships.select_related("user"), pk=enrolment)
    keeps_roles = held.role == Role.STUDENT and request.POST.get("do") in ("remove", "unmatch")
    if not keeps_roles and (question := ask_for_login(request)):
        return question
    try:
        if request.POST.get("do") == "remove":
            members.leave(held, removed=True)
            messages.success(request, removed(found, held))
        elif request.POST.get("do") == "unmatch":
            members.unmatch(held)
            messages.success(
                request,
                f"{held.name} is no longer matched with a person on the roster, and the "
                "invitation is open again.",
            )
        else:
            members.set_role(held, request.POST.get("role", ""))
            messages.success(request, f"{held.name} now has the role {held.get_role_display()}.")
    except Refused as refused:
        messages.error(request, str(refused))
    return paging.return_to_list(request, "classes:people", pk)


def removed(school_class: SchoolClass, enrolment: Membership) -> str:
    if enrolment.agreed_at is None:
        return f"{enrolment.name} is no longer invited."
    is_unguarded = school_class.door_is_open or not door.is_guarded(school_class)
    back = (
        " They can still join with the code from another account. To prevent that, make a new code."
        if school_class.code_is_open and is_unguarded
        else ""
    )
    return (
        f"{enrolment.name} is no longer in the class. The class keeps the work that they "
        f"submitted. To let them back in, invite the account {enrolment.user}.{back}"
    )


@login_required
@require_GET
def student_runs(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """The runs of a student, to watch. `labs.runs.rights` asks again for each one."""
    found = require_staff_member_of_open_class(request, pk)
    held = get_object_or_404(
        Membership.objects.agreed().select_related("user"),
        pk=enrolment,
        school_class=found,
        role=Role.STUDENT,
    )
    own = Run.objects.filter(owner=held.user, share_key=None).order_by("-used_at")
    page = Paginator(own, RUNS_PER_PAGE).get_page(request.GET.get("page"))
    rows = [(run, titles(run)) for run in page]
    return render(
        request,
        "classes/student_runs.html",
        {"class": found, "enrolment": held, "page": page, "rows": rows},
    )
