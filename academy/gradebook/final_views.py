"""The pages on which instructors finalise, change and export final grades. Assistants only look."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.accounts.recent_login import require_recent_login
from academy.audit.models import record
from academy.classes import paging
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import (
    export_columns,
    final_grades,
    finalising,
    grid,
    open_work,
    rule_changes,
    undecided,
)
from academy.gradebook.forms import FinalGradeForm, FinaliseForm, ReasonForm
from academy.gradebook.views import get_enrolment_or_404, may_change
from academy.site.refusals import Refused
from academy.tables.downloads import download
from labs.users import LoggedInRequest
from lessons.access.snapshots import use_snapshot


@login_required
@require_GET
@never_cache
@use_snapshot()
def show_final_grades(request: HttpRequest, pk: int) -> HttpResponse:
    """Lists the open work and the grades, before and after they are finalised."""
    school_class, may = require_staff(request, pk)
    table = grid.build_grid(school_class, is_finalising=True)
    standings = finalising.list_standings(school_class, table)
    search = paging.read_search(request)
    found = [standing for standing in standings if paging.is_found(standing.enrolment, search, may)]
    checks = open_work.run_checks(school_class, table) if may_change(school_class, may) else []
    page = {
        "class": school_class,
        "may": may,
        "change": may_change(school_class, may),
        "is_final": table.is_final,
        "has_scale": bool(table.scale),
        "standings": standings,
        "rows": paging.select_page(request, found),
        "outdated": [standing for standing in standings if standing.is_outdated],
        "groups": undecided.list_groups(school_class, is_finalising=True) if checks else [],
        "open_checks": [check for check in checks if check.links],
        "passed_checks": [check.title for check in checks if not check.links],
        "missing_changes": rule_changes.preview_counting_missing(table),
        "drop_changes": rule_changes.preview_best_drops(table),
        "unnumbered": [
            standing.enrolment.name
            for standing in standings
            if not standing.enrolment.student_number
        ],
        "digest": finalising.compute_digest(standings),
    }
    return render(request, "gradebook/final.html", page)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
@require_recent_login
def confirm_final_grades(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Finalises or updates the grades that the parameter `seen` identifies."""
    school_class = require_instructor_of_open_class(request, pk)
    is_final = final_grades.find_released_column(school_class) is not None
    table = grid.build_grid(school_class, is_finalising=True)
    standings = finalising.list_standings(school_class, table)
    outdated = [standing for standing in standings if standing.is_outdated]
    if not outdated:  # the form was sent twice, or there are no students
        return redirect("gradebook:final", pk)
    unreleased, late = open_work.check_releases(table.columns), open_work.check_late_answers(table)
    form = FinaliseForm(
        request.POST if request.method == "POST" else None,
        is_update=is_final,
        has_unreleased=bool(unreleased.links),
        has_late=bool(late.links),
    )
    if form.is_valid():
        finalise_grades(request, school_class, form.cleaned_data.get("reason", ""))
        return redirect("gradebook:final", pk)
    checks = open_work.run_checks(school_class, table)
    page = {
        "class": school_class,
        "is_final": is_final,
        "outdated": outdated,
        "incomplete": [
            standing.enrolment.name
            for standing in outdated
            if standing.proposed.is_undecided and not standing.proposed.decision
        ],
        "unreleased": unreleased,
        "checks": [check for check in checks if check.links and check != unreleased],
        "form": form,
    }
    return render(request, "gradebook/finalise.html", page, status=422 if form.errors else 200)


def finalise_grades(request: LoggedInRequest, school_class: SchoolClass, reason: str) -> None:
    digest = request.GET.get("seen", "")
    try:
        count = finalising.finalise(school_class, digest=digest, actor=request.user, reason=reason)
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        if count:
            messages.success(request, f"Released {counted(count, 'final grade')}.")


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
@require_recent_login
def withdraw_final_grades(request: HttpRequest, pk: int) -> HttpResponse:
    school_class, form = (
        require_instructor_of_open_class(request, pk),
        ReasonForm(request.POST or None),
    )
    if form.is_valid():
        try:
            finalising.withdraw(school_class, **form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, "Students no longer see their final grades.")
            return redirect("gradebook:final", pk)
    page = {"class": school_class, "form": form}
    return render(request, "gradebook/withdraw.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
@require_recent_login
def change_final_grade(request: LoggedInRequest, pk: int, enrolment: int) -> HttpResponse:
    """Overrides a student's grade, gives an Incomplete, or returns to the calculated grade."""
    school_class = require_instructor_of_open_class(request, pk)
    membership = get_enrolment_or_404(school_class, enrolment)
    standing = finalising.find_standing(school_class, membership)
    if standing is None:
        raise Http404("This student left the class without a final grade.")
    form = FinalGradeForm(standing.proposed, request.POST or None)
    if form.is_valid():
        digest = request.POST.get("seen", "")
        try:
            finalising.decide_grade(
                membership, digest=digest, actor=request.user, **form.cleaned_data
            )
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, f"Saved the final grade of {membership.name}.")
            return paging.return_to_list(request, "gradebook:final", pk)
    page = {
        "class": school_class,
        "standing": standing,
        "is_final": final_grades.find_released_column(school_class) is not None,
        "form": form,
        "digest": finalising.compute_digest([standing]),
    }
    return render(request, "gradebook/final_grade.html", page, status=422 if form.errors else 200)


@login_required
@require_GET
@never_cache
def export_final_grades(request: HttpRequest, pk: int) -> HttpResponse:
    school_class, _ = require_staff(request, pk)
    table = grid.build_grid(school_class)
    if not table.is_final:
        raise Http404("The grades of this class are not final yet.")
    record(school_class, "exported the final grades")
    name = f"{school_class.file_name}-final-grades"
    return download(request, name, *export_columns.build_final_table(school_class, table))
