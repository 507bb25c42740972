"""The list of a class's exceptions, and the page on which staff grant one."""

from collections import defaultdict
from contextlib import AbstractContextManager
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.accounts.redirects import read_next
from academy.classes import matching, names
from academy.classes.gates import require_instructor_of_open_class, require_staff_of_open_class
from academy.classes.models import Role, SchoolClass
from academy.classes.staff_views import student_of
from academy.gradebook import grade_changes, lifting, standings
from academy.grants.all_work import AllWorkForm
from academy.grants.forms import GrantForm
from academy.grants.one_assessment import AssessmentForm
from academy.grants.rights import may_grant
from academy.quiz_management import scheduling
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import PolicyOverride
from academy.quizzes.schedules import rule_warnings
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int
from labs.users import LoggedInRequest, User

INVITED = "invited-"  # before an invitation's id, in the choice of a student


@login_required
@require_safe
@never_cache
def list_grants(request: LoggedInRequest, pk: int) -> HttpResponse:
    """With `for`, only those of one assessment. `student` leads on to that student's form."""
    school_class = require_instructor_of_open_class(request, pk)
    wanted = request.GET.get("for", "")
    schedule = schedule_of(school_class, to_non_negative_int(wanted)) if wanted else None
    if chosen := request.GET.get("student", ""):
        route = "grants:invited" if chosen.startswith(INVITED) else "grants:student"
        key = to_non_negative_int(chosen.removeprefix(INVITED))
        return redirect(reverse(route, args=[pk, key], query={"for": wanted} if wanted else None))
    enrolments = school_class.memberships.filter(role=Role.STUDENT).select_related("user")
    students = names.by_last_name(enrolments)
    granted = map_grants(school_class, **({"schedule": schedule} if schedule else {}))
    invited = [] if schedule else names.by_last_name(matching.waiting(school_class))
    page = {
        "class": school_class,
        "schedule": schedule,
        "students": students,
        "invited": invited,
        "rows": [
            (student, granted.get(student.user_id, []))
            for student in students
            if student.accommodation or student.user_id in granted
        ],
        "promised": [line for line in invited if line.accommodation],
        "unmatched": rule_warnings.accommodations_unmatched(school_class),
    }
    return render(request, "grants/list.html", page)


def map_grants(school_class: SchoolClass, **where: Any) -> dict[int, list[tuple[Any, Any]]]:
    """By user, each assessment with the override in force, or with None for an excuse."""
    rows = PolicyOverride.objects.filter(schedule__school_class=school_class, **where)
    newest = rows.order_by("schedule_id", "user_id", "-pk").distinct("schedule_id", "user_id")
    found: dict[int, list[tuple[Any, Any]]] = defaultdict(list)
    for override in filter(scheduling.is_different, newest.select_related("schedule__quiz")):
        found[override.user_id].append((override.schedule, override))
    schedules = school_class.quiz_schedules.select_related("quiz").in_bulk()
    of_columns = {f"column__{name}": value for name, value in where.items()}
    for excuse in standings.load_decisions(
        school_class=school_class, state=standings.EXEMPT, **of_columns
    ):
        if schedule := schedules.get(excuse.column.schedule_id):
            found[excuse.user_id].append((schedule, None))
    return dict(found)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def grant(request: LoggedInRequest, pk: int, enrolment: int) -> HttpResponse:
    """`for` names an assessment. Without it, the form is about all work."""
    school_class, may = require_staff_of_open_class(request, pk)
    wanted = request.GET.get("for", "")
    schedule = schedule_of(school_class, to_non_negative_int(wanted)) if wanted else None
    if not may_grant(may, school_class, schedule):
        raise PermissionDenied(
            "Assistants can grant only dates for homework, if the class lets them."
        )
    student, data = student_of(school_class, enrolment), read_data(request)
    schedules = school_class.quiz_schedules.filter(ungraded_at=None).select_related("quiz")
    page: dict[str, Any] = {
        "may": may,
        "name": student.name,
        "student": student,
        "schedule": schedule,
        "choices": [
            one for one in schedules if student.agreed_at and may_grant(may, school_class, one)
        ],
    }
    if data and not may.manage and (schedule is None or data.get("do") == "back"):
        raise PermissionDenied
    if schedule and student.agreed_at:
        form = AssessmentForm(student, schedule, may, data)
        overrides = schedule.overrides.filter(user=student.user_id).select_related("actor")
        page |= {
            "rules": form.standing.rules,
            "history": overrides,
            "now": form.describe(form.standing),
        }
        return respond(request, form, page, student.user)
    if not may.manage:
        return render(request, "grants/grant.html", page | {"class": school_class})
    return respond(request, AllWorkForm(student, data), page | {"schedule": None}, student.user)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def grant_to_invited(request: LoggedInRequest, pk: int, invitation: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    line = get_object_or_404(school_class.invitations, pk=invitation)
    if line.used_by_id and request.method != "POST":
        return redirect("grants:student", pk, line.used_by_id)
    return respond(request, AllWorkForm(line, read_data(request)), {"name": line.label})


def read_data(request: LoggedInRequest) -> QueryDict | None:
    return request.POST if request.method == "POST" else None


def respond(
    request: LoggedInRequest, form: GrantForm, page: dict[str, Any], user: User | None = None
) -> HttpResponse:
    """The button `do` grants, takes back, or only shows the effect."""
    action, page = request.POST.get("do"), page | {"class": form.school_class, "form": form}
    if form.is_valid():
        try:
            if action == "preview":
                page["effect"] = try_out(form, request.user, user)
            else:
                with review_grades(request, form, user):
                    act = form.take_back if action == "back" else form.grant
                    messages.success(request, " ".join(act(request.user)))
                return redirect(read_next(request) or request.get_full_path())
        except Refused as refused:
            form.add_error(None, str(refused))
    if action == "preview" and request.htmx:  # type: ignore[attr-defined]
        return render(request, "grants/effect.html", page)
    return render(request, "grants/grant.html", page, status=422 if form.errors else 200)


def review_grades(
    request: LoggedInRequest, form: GrantForm, user: User | None
) -> AbstractContextManager[None]:
    """The form for one assessment has its own tick for a mark by hand."""
    if isinstance(form, AssessmentForm):
        return grade_changes.review(request, form.school_class, user)
    return lifting.offer_afterwards(request, form.school_class)


@transaction.atomic
def try_out(form: GrantForm, actor: User, user: User | None) -> list[str]:
    """Grants it and rolls it back, so the preview cannot differ from the real thing."""
    form.cleaned_data["reason"] = "A preview."
    grades = grade_changes.Snapshot(form.school_class, user) if user else None
    sentences = form.grant(actor)
    for student in grades.find_changes().students if grades else ():
        changes = (line for line in student.lines if line.differs)
        sentences += [f"{line.title}: {line.after} instead of {line.before}." for line in changes]
    transaction.set_rollback(True)
    return sentences
