"""The pages that list and change a gradebook's columns. `columns` and `bulk` make the changes."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import bulk, categories, grade_changes, grid, missing_work, total
from academy.gradebook import columns as gradebook_columns
from academy.gradebook.forms import ColumnForm
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent, format_points
from academy.gradebook.views import get_column_or_404, may_change
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

PLACES_MAX = 1000
TITLES = {
    "remove": "Remove {}",
    "back": "Restore {}",
    "zeros": "Count missing work in {} as 0",
    "no-zeros": "Remove the zeros from {}",
}


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def manage_columns(request: HttpRequest, pk: int) -> HttpResponse:
    """Lists all columns, including removed ones, and adds a column that is marked by hand."""
    school_class, may = require_staff(request, pk)
    form = ColumnForm(school_class=school_class)
    if request.method == "POST":
        require_instructor_of_open_class(request, pk)
        form = ColumnForm(request.POST, school_class=school_class)
        if form.is_valid():
            try:
                new_column = gradebook_columns.add_column(school_class, **form.cleaned_data)
            except Refused as refused:
                form.add_error(None, str(refused))
            else:
                place = f" to {new_column.category}" if new_column.category else ""
                messages.success(
                    request,
                    f"The column {new_column} is added{place}. Set its grades cell by cell, or "
                    "import them from a file.",
                )
                return redirect("gradebook:columns", pk)
    live = grid.list_columns(school_class)
    removed = list(school_class.columns.exclude(removed_at=None))
    shares = total.compute_shares(live)
    rows = [(column, format_percent(shares.get(column))) for column in live]
    page = {
        "class": school_class,
        "may": may,
        "change": may_change(school_class, may),
        "rows": rows,
        "removed": removed,
        "uncategorised": categories.find_uncategorised(school_class, live),
        "form": form,
    }
    return render(request, "gradebook/columns.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def manage_column(request: LoggedInRequest, pk: int, column: int) -> HttpResponse:
    """Shows a column's students and settings, and handles the actions on it."""
    school_class, may = require_staff(request, pk)
    record = get_column_or_404(school_class, column)
    form = ColumnForm(column=record)
    if request.method == "POST":
        require_instructor_of_open_class(request, pk)
        form = ColumnForm(request.POST, column=record) if request.POST.get("do") == "save" else form
        try:
            title = TITLES.get(request.POST.get("do", ""), "Save {}").format(record)
            with grade_changes.review(request, school_class, title=title):
                message = perform_action(request, record, form)
        except Refused as refused:
            if not form.is_bound:
                messages.error(request, str(refused))
                return redirect("gradebook:column", pk, column)
            form.add_error(None, str(refused))
        else:
            if message:
                messages.success(request, message)
                is_removed = request.POST.get("do") == "remove"
                return (
                    redirect("gradebook:columns", pk)
                    if is_removed
                    else redirect("gradebook:column", pk, column)
                )
    return render(
        request,
        "gradebook/column.html",
        build_column_context(school_class, record, form)
        | {"may": may, "change": may_change(school_class, may)},
    )


def perform_action(request: LoggedInRequest, column: Column, form: ColumnForm) -> str:
    """Performs the requested action and returns a message about it. Raises Refused."""
    action = request.POST.get("do", "")
    if action == "save":
        return save_column(column, form)
    if action == "move":
        place = request.POST.get("place", "")
        gradebook_columns.move_column(
            column,
            int(place) if place.isascii() and place.isdecimal() and len(place) < 4 else PLACES_MAX,
        )
        return "Moved the column."
    if action == "remove":
        gradebook_columns.remove_column(column)
        return f"{column} is removed. Its log is kept, and it can be put back."
    if action == "back":
        gradebook_columns.restore_column(column)
        return f"{column} is back, as the last column."
    if action == "zeros":
        count = bulk.count_missing(column, actor=request.user)
        return f"{counted(count, 'student has', 'students have')} a 0 for missing work now."
    if action == "no-zeros":
        count = bulk.take_back_missing(column, actor=request.user)
        return (
            f"{counted(count, 'zero for missing work is', 'zeros for missing work are')} taken "
            f"back."
        )
    raise Refused("Nothing was changed, because this action does not exist. Load the page again.")


def save_column(column: Column, form: ColumnForm) -> str:
    if not form.is_valid():
        return ""
    gradebook_columns.change_column(column, **form.cleaned_data)
    return "The column is changed."


def build_column_context(
    school_class: SchoolClass, column: Column, form: ColumnForm
) -> dict[str, Any]:
    table = grid.build_grid(school_class)
    at = next((at for at, other in enumerate(table.columns) if other.pk == column.pk), None)
    page: dict[str, Any] = {
        "class": school_class,
        "column": column,
        "form": form,
        "places": range(1, len(table.columns) + 1),
    }
    if at is None:
        return page
    rows = [
        (row, format_points(row.points[at]), row.signs[at], grid.WORDS.get(row.signs[at], ""))
        for row in table.rows
    ]
    page["missing"] = bulk.find_missing_work(column)
    page["counts_missing"] = column.schedule_id and missing_work.is_counted(school_class)
    return page | {"rows": rows, "mean": format_points(table.means[at]), "place": at + 1}
