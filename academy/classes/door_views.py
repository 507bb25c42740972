"""Views that answer join requests, and open or close the door."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from academy.classes import join_requests
from academy.classes.gates import require_instructor_of_open_class, require_staff_of_open_class
from academy.classes.invitation_views import go_back, read_holder, read_pairs
from academy.formats.plurals import counted
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


@login_required
@require_POST
def let_in(request: HttpRequest, pk: int) -> HttpResponse:
    """The form names the requests and guesses that it showed, so later ones go on waiting."""
    school_class = require_instructor_of_open_class(request, pk)
    try:
        count = join_requests.let_in(school_class, dict(read_pairs(request)), read_holder(request))
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        done = f"Let in {counted(count, 'student')}." if count else "They are no longer waiting."
        messages.success(request, done)
    return go_back(request, pk)


@login_required
@require_POST
def decline(request: HttpRequest, pk: int, join_request: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    join_requests.decline(school_class, join_request)
    messages.success(request, "Declined the request. Their page of classes says so.")
    return go_back(request, pk)


@login_required
@require_POST
def withdraw(request: LoggedInRequest, pk: int) -> HttpResponse:
    join_requests.withdraw(request.user, pk)
    messages.success(request, "You are no longer waiting for a place.")
    return redirect("classes:classes")


@login_required
@require_POST
def set_door(request: HttpRequest, pk: int) -> HttpResponse:
    """Assistants may too, because they can be alone with a room. A slide gets only the form."""
    school_class, _ = require_staff_of_open_class(request, pk)
    try:
        if request.POST.get("do") == "close":
            join_requests.close_door(school_class)
            said = "The door is closed, so the join code asks for a place again."
        else:
            count = join_requests.open_door(school_class)
            said = "The door is open for an hour."
            said += f" Let in {counted(count, 'student')} who had been waiting." if count else ""
    except Refused as refused:
        messages.error(request, str(refused))
        return go_back(request, pk)
    if "HX-Request" in request.headers:
        school_class.refresh_from_db()
        return render(request, "classes/door.html", {"class": school_class, "is_projected": True})
    messages.success(request, said)
    return go_back(request, pk)


@login_required
@require_POST
def note_deletions(request: HttpRequest, pk: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    shown = [vacancy for vacancy, _ in read_pairs(request)]
    school_class.vacancies.filter(pk__in=shown).update(is_news=False)
    return go_back(request, pk)
