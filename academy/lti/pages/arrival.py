"""A verified launch in the site's own window: log the person in, enrol them, and show the page."""

from typing import Any

from allauth.account.adapter import get_adapter
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.http import urlencode
from django.views.decorators.http import require_http_methods

from academy.accounts import logins, policy, recent_login
from academy.accounts.views import step_aside
from academy.classes.access import access, is_somebody, may_open_classes
from academy.classes.models import Role, SchoolClass
from academy.gradebook.models import Column
from academy.lti import content, enrolment, grades, page_links, plan_links
from academy.lti.models import Course, Identity, Platform
from academy.lti.pages.frames import explains_refusals
from academy.lti.pages.launch import COOKIE_PATH, TICKET_COOKIE
from academy.lti.protocol import launches
from academy.lti.protocol.launches import Launch
from academy.quiz_management import exam_names
from academy.quiz_management.forms import free_quizzes
from academy.site.refusals import Refused

TEST_USER = (
    "You are the LMS's test student, who does not join the class. What you do here counts as "
    "practice, and stays out of grades and statistics."
)


@require_http_methods(["GET", "POST"])
@explains_refusals
def enter(request: HttpRequest) -> HttpResponse:
    launch, platform = launches.launch_of(request.COOKIES.get(TICKET_COOKIE, ""))
    if launch.picker is not None:
        raise Refused(launches.EXPIRED)
    identity = enrolment.known(platform, launch.person)
    if identity is None or identity.first_launch_at is None:
        account: Any = request.user if is_somebody(request.user) else None
        choice = request.POST.get("account")
        if choice == "other":
            return log_in_first(request)
        if choice != "new" and not (choice == "this" and account):
            is_free = account and enrolment.can_take(account, platform, launch.person)
            page = {"launch": launch, "platform": platform, "account": is_free and account}
            return render(request, "lti/welcome.html", page)
        own = account if choice == "this" else None
        if own and (question := check_own_login(request)):
            return question
        identity = enrolment.first_launch(platform, launch.person, own)
    if not identity.user.is_active:
        return get_adapter().respond_user_inactive(request, identity.user)
    is_logged_in = request.user.pk == identity.user_id
    if identity.user.is_superuser and not is_logged_in:
        # Whoever administers the LMS can launch as anybody, and must not get the site that way.
        response = log_in_first(request)
        messages.info(request, "The LMS cannot log in an administrator. Please log in yourself.")
        return response
    is_fresh = launches.use_up(f"entered:{launch.nonce}")
    if not is_fresh and not is_logged_in:
        raise Refused(launches.EXPIRED)
    if not is_logged_in:  # logging in again would expire the forms in the person's other tabs
        get_adapter().login(step_aside(request), identity.user)
    if is_fresh and not identity.user.is_superuser:
        logins.record(request.session, logins.Method.LMS)
    response = redirect(arrive(request, platform, launch, identity))
    response.delete_cookie(TICKET_COOKIE, COOKIE_PATH)
    return response


def check_own_login(request: HttpRequest) -> HttpResponse | None:
    """Connecting the LMS adds a way into the account, so it needs a complete and recent login."""
    if policy.find_hold(request.user, request.session) is policy.Hold.SECOND_FACTOR:
        return redirect(reverse("mfa_activate_totp", query={"next": request.path}))
    return recent_login.ask_for_login(request)


def log_in_first(request: HttpRequest) -> HttpResponse:
    if is_somebody(request.user):
        logout(request)
    return redirect_to_login(request.path)


def arrive(request: HttpRequest, platform: Platform, launch: Launch, identity: Identity) -> str:
    """Returns where to go."""
    page, quiz = content.destination(launch.page)
    course, role = enrolment.course_of(platform, launch), launch.person.role
    if course is None:
        return page or reverse("home")
    page_links.record_links(course, [page])
    try:
        if not enrolment.arrive(course, identity, launch.person):
            return reverse("classes:classes")  # which says what they are waiting for
    except Refused as refused:
        messages.error(request, str(refused))
    if launch.person.is_test_user:
        messages.info(request, TEST_USER)
    if course.school_class is None:
        return without_class(request, course, role, page)
    if successor := exam_names.find_successor(quiz, course.school_class.pk):
        page, quiz = reverse("quizzes:quiz", args=[successor]), successor
    may = access(identity.user, course.school_class)
    if course.school_class.archived:
        if role:
            messages.warning(request, about_archived(course, may_manage=may.manage))
    elif quiz:
        columns = Column.objects.filter(school_class=course.school_class, removed_at=None)
        column = columns.filter(schedule__quiz__name=quiz).first()
        if column is not None and launch.line_item_url:
            grades.attach(course, column, launch.line_item_url)
        if column is None and may.manage:
            return offer_grading(request, course.school_class, quiz) or page
    if page or not may.see:
        return page or reverse("home")
    in_plan = plan_links.resolve(launch.page, course.school_class.pk)
    return in_plan or reverse("classes:class", args=[course.school_class_id])


def offer_grading(request: HttpRequest, school_class: SchoolClass, name: str) -> str:
    """Returns the address of the form that sets this quiz, if that form offers it."""
    for quiz in free_quizzes(school_class):
        if quiz.name == name:
            messages.info(request, "Set this quiz for the class, so that it counts for marks.")
            address = reverse("quiz_management:set", args=[school_class.pk])
            return f"{address}?{urlencode({'quiz': quiz.pk})}"
    messages.warning(
        request,
        f"This is not graded in {school_class}, so the LMS gets no grades for it. You can make it "
        "graded in the class's plan.",
    )
    return ""


def about_archived(course: Course, *, may_manage: bool) -> str:
    """Many schools reuse a course for the next term, and it still points at the old class."""
    said = f"The class of {course} is archived, so what students do here counts as practice."
    if not may_manage:
        return f"{said} If the course is running, please tell its instructor."
    return (
        f"{said} To use the course for another class, choose LMS on the page of "
        f"{course.school_class}, disconnect the course, and open this link again."
    )


def without_class(request: HttpRequest, course: Course, role: str, page: str) -> str:
    if role == Role.INSTRUCTOR and may_open_classes(request.user):
        return reverse("lti:connect", args=[course.pk])
    if role == Role.INSTRUCTOR:
        messages.warning(
            request,
            f"{course} has no class here yet. To open one, ask an administrator of this site to "
            f"add your account, {request.user}, to the group Instructors. Then open this link "
            "again.",
        )
    elif role:
        messages.warning(
            request,
            f"Your instructor has not connected {course} to a class yet, so what you do here "
            "counts as practice.",
        )
    return page or reverse("home")
