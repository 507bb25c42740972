"""The instructor's pages: connect a course to a class, and see what the platform has answered."""

from collections import Counter
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import Count, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.audit.models import record
from academy.classes import members, time_zones
from academy.classes.access import managed_by, may_open_classes
from academy.classes.forms import ClassForm
from academy.classes.gates import require_instructor
from academy.classes.models import Role, SchoolClass
from academy.formats.plurals import counted
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_points
from academy.lti import enrolment, grades, problems, rosters
from academy.lti.models import Course, LineItem, Score
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int
from labs.users import LoggedInRequest

SCORES_PER_PAGE = 200
State = Score.State
PROBLEMS_FIRST = [
    State.REFUSED,
    State.DIFFERS,
    State.TO_EXCUSE,
    State.WAITING,
    State.HELD,
    State.EXCUSED,
    State.ACCEPTED,
]


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def connect(request: LoggedInRequest, pk: int) -> HttpResponse:
    """For somebody who teaches both the course there and the class here."""
    user = request.user
    taught = Course.objects.filter(members__identity__user=user, members__role=Role.INSTRUCTOR)
    course = get_object_or_404(taught, pk=pk)
    if not may_open_classes(user):
        raise PermissionDenied
    if course.school_class_id is not None:
        return redirect("lti:courses", course.school_class_id)
    classes = managed_by(user).filter(archived_at=None, is_sample=False)
    is_new = request.method == "POST" and "class" not in request.POST
    form = ClassForm(
        request.POST if is_new else None,
        initial={"name": course.title, "time_zone": members.suggest_time_zone(request.user)},
    )
    if request.method == "POST" and (not is_new or form.is_valid()):
        try:
            with transaction.atomic():
                chosen = (
                    members.open_class(user, form.instance)
                    if is_new
                    else get_object_or_404(
                        classes, pk=to_non_negative_int(request.POST.get("class", ""))
                    )
                )
                enrolment.connect(course, chosen)
                rosters.ask_for(course)
                grades.ask_for_links([course])
        except Refused as refused:
            messages.error(request, str(refused))
        else:
            messages.success(request, f"{course} is connected to this class.")
            return redirect("lti:courses", chosen.pk)
    page = {"course": course, "classes": classes, "form": form, "zones": time_zones.names()}
    return render(request, "lti/connect.html", page)


@never_cache
@login_required
@require_safe
def courses(request: HttpRequest, pk: int) -> HttpResponse:
    found = require_instructor(request, pk)
    columns = list(select_columns(found))
    connected = Course.objects.filter(school_class=found).select_related("platform")
    page = {"class": found, "courses": [overview(found, one, columns) for one in connected]}
    return render(request, "lti/courses.html", page)


def select_columns(school_class: SchoolClass) -> QuerySet[Column]:
    """Selects the columns that can be sent. Final grades come first, once they are released."""
    columns = Column.with_final.filter(school_class=school_class, removed_at=None)
    return columns.exclude(is_final=True, hidden_from_students=True).order_by(
        "-is_final", "order", "pk"
    )


def overview(found: SchoolClass, course: Course, columns: list[Column]) -> dict[str, Any]:
    students = course.members.filter(role=Role.STUDENT)
    unlisted = found.memberships.filter(
        user__in=students.filter(is_listed=False).values("identity__user")
    )
    items: dict[int, list[LineItem]] = {}
    for item in course.line_items.all():
        items.setdefault(item.column_id, []).append(item)
    scores = Score.objects.filter(line_item__course=course)
    grouped = scores.values_list("line_item__column", "state").annotate(Count("pk"))
    counts = Counter({(column, state): count for column, state, count in grouped})
    needy = problems.find_for(found).filter(line_item__course=course)
    needs = dict(needy.values_list("line_item__column").annotate(Count("pk")))
    return {
        "course": course,
        "students": students.filter(is_listed=True).count(),
        "unlisted": list(unlisted.select_related("user")),
        "is_syncing": rosters.sync.jobs.filter(key=str(course.pk)).exists(),
        "limits": problems.list_limits(course),
        "columns": [
            {
                "column": column,
                "needs": needs.get(column.pk, 0),
                "is_known": column.pk in items,
                "is_sent": any(item.is_active for item in items.get(column.pk, ())),
                "problems": [item.problem for item in items.get(column.pk, ()) if item.problem],
                "counts": [
                    (state, counts[column.pk, state])
                    for state in PROBLEMS_FIRST
                    if counts[column.pk, state]
                ],
            }
            for column in columns
        ],
    }


@login_required
@require_POST
def change_course(request: HttpRequest, pk: int, course: int) -> HttpResponse:
    found = require_instructor(request, pk)
    chosen = get_object_or_404(Course, pk=course, school_class=found)
    columns, form = select_columns(found), request.POST
    if "send" in form:
        column = get_object_or_404(columns, pk=to_non_negative_int(form.get("send", "")))
        grades.start(chosen, column)
        record(column, "sent the grades to the LMS")
        messages.success(request, f"The grades of {column} are queued for the LMS.")
    elif "stop" in form:
        grades.stop(
            chosen, get_object_or_404(columns, pk=to_non_negative_int(form.get("stop", "")))
        )
    elif "excused" in form:
        count = grades.confirm_excuses(
            chosen, map(to_non_negative_int, form.get("excused", "").split())
        )
        messages.success(request, f"Confirmed {counted(count, 'exemption')}.")
    elif "sync" in form:
        rosters.ask_for(chosen)
        record(chosen, "asked for the roster")
    elif "disconnect" in form:
        enrolment.disconnect(chosen)
        messages.success(request, f"{chosen} is no longer connected to this class.")
        return redirect("classes:class", pk)
    if "column" in form:  # the form is on that column's page
        return redirect("lti:scores", pk, course, to_non_negative_int(form.get("column", "")))
    return redirect("lti:courses", pk)


@never_cache
@login_required
@require_safe
def scores(request: HttpRequest, pk: int, course: int, column: int) -> HttpResponse:
    found = require_instructor(request, pk)
    chosen = get_object_or_404(Course, pk=course, school_class=found)
    graded = get_object_or_404(Column.with_final, school_class=found, pk=column)
    outbox = Score.objects.filter(line_item__course=chosen, line_item__column=graded)
    rows = [
        (found.name_of(one.member.identity.user), one, points(one), problems.explain(chosen, one))
        for one in outbox.select_related("member__identity__user", "line_item")
    ]
    rows.sort(key=lambda row: (PROBLEMS_FIRST.index(State(row[1].state)), row[0].casefold()))
    linked = chosen.members.filter(role=Role.STUDENT).values("identity__user")
    others = found.memberships.agreed().filter(role=Role.STUDENT).exclude(user__in=linked)
    page = {
        "class": found,
        "course": chosen,
        "column": graded,
        "item": chosen.line_items.filter(column=graded).first(),
        "rows": Paginator(rows, SCORES_PER_PAGE).get_page(request.GET.get("page")),
        "needy": set(problems.find_for(found).filter(pk__in=outbox).values_list("pk", flat=True)),
        "to_excuse": [score.pk for _, score, *_ in rows if score.state == State.TO_EXCUSE],
        "others": list(others.select_related("user")),
    }
    return render(request, "lti/scores.html", page)


def points(score: Score) -> str:
    if score.points is None or score.max is None:
        return "" if score.state == State.HELD else "no grade"
    return f"{format_points(score.points)} of {format_points(score.max)}"
