"""Answers the requests of a session that is in the student view.

No page knows about this view. Each request gets a stand-in, which is a real account that is
enrolled as a student, inside a transaction that is always rolled back. So every rule for students
applies to it, nobody else ever sees it, and whatever a page writes is undone. Requests other than
GET and HEAD are refused, because a rollback cannot undo what they send to Redis or to a worker.

The admin, the lesson editor, the account pages and LTI launches keep the real account. So do runs,
because a websocket needs an owner that outlasts the request. They are created without a place and a
challenge, so they count as no progress.
"""

import uuid
from collections.abc import Callable
from dataclasses import dataclass

from django.conf import settings
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.urls import Resolver404, resolve
from django.utils import timezone
from django.utils.cache import add_never_cache_headers
from django.utils.http import url_has_allowed_host_and_scheme

from academy.accounts.models import User
from academy.classes.access import access
from academy.classes.models import JoinMethod, Membership, SchoolClass

SESSION_KEY = "student_view"  # holds the keys of the class and of the section, which may be None
REFUSED = "Nothing is saved or started in the student view. Leave it to do this as yourself."
# These keep the real account: the way out, logging in and out, and the lesson editor, which may be
# saving in another tab.
OWN_PATHS = ("/admin/", "/accounts/", "/lti/", "/theme/")
OWN_MODULES = ("academy.student_view.", "lessons.authoring.")
# A lab plays over a websocket, whose run needs an owner that outlasts the request. So of the labs'
# views only these get the stand-in.
LAB_PAGES = ("lab", "runs", "import")

type View = Callable[[HttpRequest], HttpResponse]


@dataclass(frozen=True, slots=True, kw_only=True)
class StudentView:
    school_class: SchoolClass
    section_id: int | None


def apply_student_view(get_response: View) -> View:
    def middleware(request: HttpRequest) -> HttpResponse:
        view = request.__dict__["student_view"] = find_view(request)
        if view is None or keeps_own_account(request):
            return get_response(request)
        if request.method not in ("GET", "HEAD"):
            return refuse(request, view)
        own = request.user
        with transaction.atomic():
            request.user = enrol_stand_in(view)
            response = get_response(request)
            transaction.set_rollback(True)
        request.user = own
        add_never_cache_headers(response)
        return response

    return middleware


def find_view(request: HttpRequest) -> StudentView | None:
    """The view ends when its user is no longer on the staff of the class."""
    if settings.SESSION_COOKIE_NAME not in request.COOKIES or SESSION_KEY not in request.session:
        return None
    class_id, section_id = request.session[SESSION_KEY]
    school_class = SchoolClass.objects.filter(pk=class_id).first()
    if school_class is None or not access(request.user, school_class).roster:
        del request.session[SESSION_KEY]
        return None
    if section_id and not school_class.sections.filter(pk=section_id).exists():
        section_id = None
    return StudentView(school_class=school_class, section_id=section_id)


def keeps_own_account(request: HttpRequest) -> bool:
    try:
        match = resolve(request.path_info)
    except Resolver404:
        return False
    if match.namespace == "labs":
        return match.url_name not in LAB_PAGES
    return request.path_info.startswith(OWN_PATHS) or match.func.__module__.startswith(OWN_MODULES)


def enrol_stand_in(view: StudentView) -> User:
    """Its stored name is random, because two requests that insert the same name would wait for
    each other. `bulk_create` sends no signals.
    """
    user = User(username=f"student-{uuid.uuid4().hex}")
    user.set_unusable_password()
    User.objects.bulk_create([user])
    enrolment = Membership(
        school_class=view.school_class,
        section_id=view.section_id,
        user=user,
        listed_as="Student",
        how=JoinMethod.HAND,
        agreed_at=timezone.now(),
    )
    Membership.objects.bulk_create([enrolment])
    user.username = "Student"
    return user


def refuse(request: HttpRequest, view: StudentView) -> HttpResponse:
    """A form returns to its page with a message, and a script gets an error."""
    if "text/html" not in request.headers.get("Accept", ""):
        return JsonResponse({"code": "denied", "text": REFUSED}, status=403)
    messages.info(request, REFUSED)
    back = request.headers.get("Referer", "")
    if url_has_allowed_host_and_scheme(back, {request.get_host()}):
        return redirect(back)
    return redirect("classes:class", view.school_class.pk)
