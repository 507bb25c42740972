"""Grades out as files and in again: choose a file, see what it would change, change it.

The marks of a file go to the browser and back as text.
"""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.module_loading import import_string
from django.utils.text import slugify
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.audit.models import record
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import bulk, csv_files, final_grades, grid, lms_files, section_filter
from academy.gradebook.column_headings import make_heading
from academy.gradebook.csv_files import Plan
from academy.gradebook.forms import LmsFileForm, ReasonForm
from academy.gradebook.marks_table import LIMITS
from academy.quizzes.models import Mode
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from academy.tables.downloads import download

SHOWN_MAX = 2_000  # changes on a page; the rest are counted


class PlanChanged(Exception):
    """The file would no longer make the changes that were confirmed. `plan` has the current
    ones.
    """

    def __init__(self, plan: Plan) -> None:
        super().__init__(
            "The gradebook has changed since this page was made, so importing the file would "
            "now do something else. Look again."
        )
        self.plan = plan


@login_required
@require_GET
@never_cache
def export_grades(request: HttpRequest, pk: int) -> HttpResponse:
    """Downloads the grades of all students, or of one `section`. Only instructors get addresses."""
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, request.GET.get("section", section_filter.ALL))
    grades, form = grid.build_grid(school_class, section.ids), request.GET.get("as", "")
    part = "" if section.ids is None else f"-{slugify(section.label) or 'section'}"
    name = f"{school_class.file_name}{part}-grades"
    record(school_class, "exported the grades")
    if form in ("canvas", "moodle"):
        table = lms_files.build_table(
            form,
            school_class,
            grades,
            emails=may.manage,
            percentages=request.GET.get("values") == "percentages",
            without=find_linked_columns(school_class) if request.GET.get("skip_linked") else (),
        )
        return download(request, f"{name}-{form}", *table, form="csv")
    return download(request, name, *csv_files.build_table(grades, emails=may.manage))


@login_required
@require_GET
@never_cache
def show_lms_options(request: HttpRequest, pk: int) -> HttpResponse:
    """Shows the options and warnings for a Canvas or Moodle file before it is downloaded."""
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, request.GET.get("section", section_filter.ALL))
    lms = "canvas" if request.GET.get("as") == "canvas" else "moodle"
    grades = lms_files.narrow_grid(grid.build_grid(school_class, section.ids))
    linked_ids = find_linked_columns(school_class)
    columns = [*grades.columns, final_grades.find_released_column(school_class)]
    linked = [column.title for column in columns if column and column.pk in linked_ids]
    headings = zip(grades.columns, lms_files.make_canvas_headings(grades), strict=True)
    page = {
        "class": school_class,
        "lms": lms,
        "section": section,
        "students": len(grades.rows),
        "without_number": [row.name for row in grades.rows if not row.enrolment.student_number],
        "has_addresses": may.manage and all(row.enrolment.contact_email for row in grades.rows),
        "renamed": [
            (column.title, heading) for column, heading in headings if column.title != heading
        ],
        "linked": linked,
        "form": LmsFileForm(),
    }
    return render(request, "gradebook/lms_file.html", page)


def find_linked_columns(school_class: SchoolClass) -> set[int]:
    return set(import_string(settings.GRADEBOOK_LINKED_COLUMNS)(school_class.pk))


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def import_grades(request: HttpRequest, pk: int) -> HttpResponse:
    """Previews an uploaded file, or applies a preview that the user has confirmed with a reason."""
    school_class = require_instructor_of_open_class(request, pk)
    if request.method != "POST":
        return render_import_page(request, school_class)
    upload = request.FILES.get("file")
    data = (
        upload.read(LIMITS.size_bytes + 1)
        if upload is not None
        else request.POST.get("text", "").encode()
    )
    form = ReasonForm(request.POST) if request.POST.get("do") == "apply" else ReasonForm()
    if form.is_bound and form.is_valid():
        return confirm_import(request, school_class, data, form)
    return render_preview(request, school_class, csv_files.plan_import(school_class, data), form)


def confirm_import(
    request: HttpRequest, school_class: SchoolClass, data: bytes, form: ReasonForm
) -> HttpResponse:
    try:
        count = apply_import(request, school_class, data, form.cleaned_data["reason"])
    except PlanChanged as changed:
        form.add_error(None, str(changed))
        return render_preview(request, school_class, changed.plan, form)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("gradebook:import", school_class.pk)
    messages.success(request, f"{counted(count, 'grade is', 'grades are')} set.")
    return redirect("gradebook:grid", school_class.pk)


@transaction.atomic
def apply_import(request: HttpRequest, school_class: SchoolClass, data: bytes, reason: str) -> int:
    """Applies the file if its changes are those that were confirmed. Raises PlanChanged or
    Refused.
    """
    locked_class = bulk.lock_class(school_class.pk)
    plan = csv_files.plan_import(locked_class, data)
    if plan.problems or plan.digest != request.POST.get("digest"):
        raise PlanChanged(plan)
    marks = [(change.enrolment.user_id, change.column, change.after) for change in plan.changes]
    count = bulk.override_cells(locked_class, marks, actor=request.user, reason=reason)
    record(locked_class, "imported grades", {"grades": ["", f"{count} set: {reason}"[:300]]})
    return count


def render_preview(
    request: HttpRequest, school_class: SchoolClass, plan: Plan, form: ReasonForm
) -> HttpResponse:
    if plan.problems:
        return render_import_page(request, school_class, problems=plan.problems)
    rows = plan.changes[:SHOWN_MAX]
    status = 422 if form.errors else 200
    return render_import_page(
        request,
        school_class,
        status,
        plan=plan,
        rows=rows,
        more=len(plan.changes) - len(rows),
        form=form,
    )


def render_import_page(
    request: HttpRequest, school_class: SchoolClass, status: int = 0, **context: Any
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
        status=status or (400 if context.get("problems") else 200),
    )
