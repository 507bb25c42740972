"""Grades out as files and in again: choose a file, see what it would change, change it."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.text import slugify
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.audit.models import record
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import (
    bulk,
    csv_files,
    export_columns,
    final_grades,
    grade_changes,
    grid,
    lms_files,
    section_filter,
)
from academy.gradebook.csv_files import Plan
from academy.gradebook.export_columns import make_heading
from academy.gradebook.forms import ImportForm, LmsFileForm
from academy.gradebook.hooks import find_linked_columns
from academy.gradebook.marks_table import LIMITS
from academy.quizzes.models import Mode
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from academy.tables.downloads import download
from academy.tables.preview import receive_choices, receive_file
from labs.users import LoggedInRequest


@login_required
@require_GET
@never_cache
def export_grades(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Downloads the grades of all students, or of one `section`. Only instructors get addresses."""
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, request.GET.get("section", section_filter.ALL))
    grades, form = grid.build_grid(school_class, section.ids), request.GET.get("as", "")
    part = "" if section.ids is None else f"-{slugify(section.label) or 'section'}"
    name = f"{school_class.file_name}{part}-grades"
    record(school_class, "exported the grades")
    if form in ("canvas", "moodle"):
        file = lms_files.LmsFile(
            form,
            school_class,
            grades,
            emails=may.manage,
            without=find_linked_columns(school_class.pk) if request.GET.get("skip_linked") else (),
            with_unfinished=bool(request.GET.get("with_unfinished")),
        )
        table = (
            file.build_canvas_table()
            if form == "canvas"
            else file.build_moodle_table(percentages=request.GET.get("values") == "percentages")
        )
        return download(request, f"{name}-{form}", *table, form="csv")
    return download(request, name, *export_columns.build_table(grades, emails=may.manage))


@login_required
@require_GET
@never_cache
def show_lms_options(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Shows the options and warnings for a Canvas or Moodle file before it is downloaded."""
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, request.GET.get("section", section_filter.ALL))
    lms = "canvas" if request.GET.get("as") == "canvas" else "moodle"
    grades = grid.build_grid(school_class, section.ids)
    file = lms_files.LmsFile(lms, school_class, grades, emails=may.manage)
    linked_ids = find_linked_columns(school_class.pk)
    columns = [*grades.columns, final_grades.find_released_column(school_class)]
    linked = [column.title for column in columns if column and column.pk in linked_ids]
    headings = zip(grades.columns, lms_files.make_canvas_headings(grades.columns), strict=True)
    page = {
        "class": school_class,
        "lms": lms,
        "section": section,
        "file": file,
        "identifier": lms_files.MOODLE_IDENTIFIERS[file.key],
        "renamed": [
            (column.title, heading) for column, heading in headings if column.title != heading
        ],
        "linked": linked,
        "form": LmsFileForm(),
    }
    return render(request, "gradebook/lms_file.html", page)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def import_grades(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Previews an uploaded file, or applies a preview that the user has confirmed with a reason."""
    school_class = require_instructor_of_open_class(request, pk)
    if request.method != "POST":
        return render_import_page(request, school_class)
    data = receive_file(request, LIMITS) or request.POST.get("text", "").encode()
    plan_import = partial(csv_files.plan_import, data=data, choices=receive_choices(request))
    try:
        if request.POST.get("do") == "apply" and apply_import(request, school_class, plan_import):
            return redirect("gradebook:grid", pk)
        return render_preview(request, school_class, plan_import(school_class))
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("gradebook:import", pk)


def make_import_form(request: HttpRequest, plan: Plan) -> ImportForm:
    data = request.POST if request.POST.get("do") == "apply" else None
    initial = {"reason": request.POST.get("reason", "")}
    return ImportForm(data, initial=initial, extra_count=plan.extra_count)


def apply_import(
    request: LoggedInRequest, school_class: SchoolClass, plan_import: Callable[[SchoolClass], Plan]
) -> bool:
    """False if the file has problems by now, or the form is incomplete. Raises Refused."""
    with grade_changes.review(request, school_class, title="Import the grades"):
        plan = plan_import(bulk.lock_class(school_class.pk))
        if plan.problems or not (form := make_import_form(request, plan)).is_valid():
            return False
        reason = form.cleaned_data["reason"]
        count = set_grades(request, school_class, plan, reason)
        record(school_class, "imported grades", {"grades": ["", f"{count} set: {reason}"[:300]]})
    messages.success(request, f"{counted(count, 'grade is', 'grades are')} set.")
    return True


def set_grades(request: LoggedInRequest, school_class: SchoolClass, plan: Plan, reason: str) -> int:
    marks = [(change.enrolment.user_id, change.column, change.after) for change in plan.changes]
    return bulk.override_cells(school_class, marks, actor=request.user, reason=reason)


def render_preview(request: LoggedInRequest, school_class: SchoolClass, plan: Plan) -> HttpResponse:
    render_page = partial(render_import_page, request, school_class, preview=plan.preview)
    if plan.problems:
        return render_page(200 if "HX-Request" in request.headers else 400, problems=plan.problems)
    changes = grade_changes.preview(
        school_class, partial(set_grades, request, school_class, plan, "Preview")
    )
    form = make_import_form(request, plan)
    return render_page(422 if form.errors else 200, plan=plan, changes=changes, form=form)


def render_import_page(
    request: HttpRequest, school_class: SchoolClass, status: int = 200, **context: Any
) -> HttpResponse:
    columns, plan = grid.list_columns(school_class), context.get("plan")
    heads = [make_heading(column) for column in columns]
    context["papers"] = [
        (column, corrections.describe_points(column.schedule))
        for column in (dict.fromkeys(mark.column for mark in plan.marks) if plan else columns)
        if column.schedule and column.schedule.mode == Mode.PAPER
    ]
    return render(
        request,
        "gradebook/import.html",
        {"class": school_class, "heads": heads, **context},
        status=status,
    )
