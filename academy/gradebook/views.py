"""The gradebook for a class's staff: the table, one student, one cell. Assistants look; instructors
change.

A cell's page is a page of its own; asked by htmx it is the piece that stands beside the table.
"""

import json
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.classes import paging
from academy.classes.access import Access
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import (
    categories,
    cell_values,
    explanations,
    final_grades,
    grade_changes,
    rule_changes,
    section_filter,
    total_explanations,
)
from academy.gradebook import grid as table
from academy.gradebook.cell_values import State
from academy.gradebook.forms import ReasonForm, SetForm
from academy.gradebook.grid import Grid, Row
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent, format_points
from academy.quizzes.models import RegradeRun
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


def may_change(school_class: SchoolClass, may: Access) -> bool:
    return may.manage and not school_class.archived


def get_enrolment_or_404(school_class: SchoolClass, enrolment: int) -> Membership:
    rows = (
        Membership.with_dropped.in_gradebook()
        .filter(school_class=school_class)
        .select_related("user", "section")
    )
    return get_object_or_404(rows, pk=enrolment)


def get_column_or_404(school_class: SchoolClass, column: int, **where: Any) -> Column:
    return get_object_or_404(
        school_class.columns.select_related("schedule__quiz", "school_class").filter(**where),
        pk=column,
    )


@login_required
@require_GET
@never_cache
def show_grid(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Shows the table. `sort` names the total, a column or the name, with `-` for descending order,
    and `q` searches the students' details. A section's assistants start with their own `section`.
    """
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, request.GET.get("section", section_filter.MINE))
    grid = table.build_grid(school_class, section.ids)
    sort, query = request.GET.get("sort", ""), paging.read_search(request)
    found = [row for row in grid.rows if paging.is_found(row.enrolment, query, may)]
    page = {
        "class": school_class,
        "may": may,
        "change": may_change(school_class, may),
        "grid": grid,
        "rows": paging.select_page(request, sort_rows(found, grid, sort)),
        "sort": sort,
        "q": query,
        "uncategorised": categories.find_uncategorised(school_class, grid.columns),
        "missing_changes": rule_changes.preview_counting_missing(grid),
        "drop_changes": rule_changes.preview_best_drops(grid),
        "is_regrading": school_class.regrades.filter(state=RegradeRun.State.APPLYING).exists(),
        "sections": filters,
        "section": section,
        "kept": urlencode(
            ({"q": query} if query else {}) | ({"section": section.value} if filters else {})
        ),
    }
    return render(request, "gradebook/grid.html", page | {"legend": table.LEGEND})


def sort_rows(rows: list[Row], grid: Grid, sort: str) -> list[Row]:
    """Sorts the rows. Those without a value come last in both directions."""
    name = sort.removeprefix("-")
    key = make_sort_key(grid, name)
    if key is None:
        return rows[::-1] if sort == "-name" else rows
    with_value = [row for row in rows if key(row) is not None]
    return sorted(with_value, key=key, reverse=sort.startswith("-")) + [
        row for row in rows if key(row) is None
    ]


def make_sort_key(grid: Grid, name: str) -> Callable[[Row], Any] | None:
    if name == "total":
        return lambda row: row.total
    names = [f"c{category.pk}" for category, _ in grid.categories]
    if name in names:
        return lambda row: row.categories[names.index(name)]
    at = next((at for at, column in enumerate(grid.columns) if str(column.pk) == name), None)
    return None if at is None else lambda row: row.points[at]


@login_required
@require_GET
@never_cache
def show_student(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """Lists a student's cells, which is the way to them without JavaScript and on a phone. An htmx
    request gets only the explanation of the total.
    """
    school_class, may = require_staff(request, pk)
    membership = get_enrolment_or_404(school_class, enrolment)
    columns = table.list_columns(school_class)
    cells, scale = (
        table.load_class_cells(school_class, membership.user),
        list(school_class.letter_grades.all()),
    )
    user = membership.user_id
    final = final_grades.load_released(school_class, user=user).get(user)
    row = table.build_row(membership, columns, cells, scale, final)
    page = {
        "class": school_class,
        "may": may,
        "row": row,
        "final_log": final_grades.load_logs(school_class, user=user).get(user),
        "cells": list_cells(row, columns),
        "explained": total_explanations.explain_total(
            columns, cells.select_user_cells(membership.user_id), scale
        ),
    }
    is_part = request.htmx  # type: ignore[attr-defined]
    return render(
        request, f"gradebook/{'parts/student_total' if is_part else 'student'}.html", page
    )


def list_cells(row: Row, columns: list[Column]) -> list[dict[str, Any]]:
    rows = zip(columns, row.points, row.signs, row.dropped, strict=True)
    return [
        {
            "column": column,
            "points": format_points(points),
            "sign": sign,
            "word": table.WORDS.get(sign, ""),
            "dropped": dropped,
        }
        for column, points, sign, dropped in rows
    ]


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def manage_cell(request: LoggedInRequest, pk: int, column: int, enrolment: int) -> HttpResponse:
    """Explains a cell, and lets instructors override it, exempt the student or lift a decision."""
    school_class, may = require_staff(request, pk)
    record, membership = (
        get_column_or_404(school_class, column, removed_at=None),
        get_enrolment_or_404(school_class, enrolment),
    )
    forms = make_decision_forms(record)
    if request.method != "POST":
        return render_cell_page(request, may, record, membership, forms)
    require_instructor_of_open_class(request, pk)
    action = request.POST.get("do", "")
    if action not in forms:
        return redirect("gradebook:cell", pk, column, enrolment)
    forms = make_decision_forms(record, action, request.POST)
    form = forms[action]
    if form.is_valid():
        before = grade_changes.Snapshot(school_class, membership.user)
        try:
            cell_values.record_decision(
                record, membership.user, action, actor=request.user, **form.cleaned_data
            )
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            text = f"Your decision is saved. {before.find_changes().describe()}".strip()
            return respond_to_decision(request, may, record, membership, text)
    return render_cell_page(request, may, record, membership, forms, opened=action)


def make_decision_forms(column: Column, action: str = "", data: Any = None) -> dict[str, Any]:
    """Returns the three forms by their action. The one for `action` is bound to `data`."""
    return {
        State.OVERRIDE: SetForm(
            column, data if action == State.OVERRIDE else None, auto_id="set_%s"
        ),
        State.EXEMPT: ReasonForm(data if action == State.EXEMPT else None, auto_id="exempt_%s"),
        State.LIFTED: ReasonForm(data if action == State.LIFTED else None, auto_id="lift_%s"),
    }


def render_cell_page(
    request: HttpRequest,
    may: Access,
    column: Column,
    enrolment: Membership,
    forms: dict[str, Any],
    **more: Any,
) -> HttpResponse:
    school_class, status = column.school_class, 422 if more.get("opened") else 200
    explanation = explanations.explain_cell(column, enrolment, table.list_columns(school_class))
    page = {
        "class": school_class,
        "may": may,
        "change": may_change(school_class, may),
        "explanation": explanation,
        "by_hand": cell_values.evaluate_log(explanation.history).state in cell_values.BY_HAND,
        **more,
    }
    page |= {
        "set_form": forms[State.OVERRIDE],
        "exempt_form": forms[State.EXEMPT],
        "lift_form": forms[State.LIFTED],
    }
    template = "gradebook/parts/cell.html" if request.htmx else "gradebook/cell.html"  # type: ignore[attr-defined]
    return render(request, template, page, status=status)


def respond_to_decision(
    request: LoggedInRequest, may: Access, column: Column, enrolment: Membership, text: str
) -> HttpResponse:
    """Redirects, or gives htmx the cell's panel again together with the table's new values."""
    school_class = column.school_class
    if not request.htmx:  # type: ignore[attr-defined]
        messages.success(request, text)
        return redirect("gradebook:cell", school_class.pk, column.pk, enrolment.pk)
    response = render_cell_page(
        request, may, column, enrolment, make_decision_forms(column), saved=text
    )
    query = QueryDict((request.htmx.current_url or "").partition("?")[2].partition("#")[0])  # type: ignore[attr-defined]
    filters = section_filter.list_filters(school_class, request.user)
    section = section_filter.find_filter(filters, query.get("section", section_filter.MINE))
    grid = table.build_grid(school_class, section.ids)
    if any(row.enrolment.pk == enrolment.pk for row in grid.rows):
        response["HX-Trigger"] = json.dumps(
            {"gradebook:cell": describe_cell_update(grid, column, enrolment)}
        )
    return response


def describe_cell_update(grid: Grid, column: Column, enrolment: Membership) -> dict[str, Any]:
    """Returns the table's text for a cell and for what depends on it: the student's total and the
    means.
    """
    at = next(at for at, other in enumerate(grid.columns) if other.pk == column.pk)
    row = next(row for row in grid.rows if row.enrolment.pk == enrolment.pk)
    sign = row.signs[at]
    return {
        "column": column.pk,
        "seat": enrolment.pk,
        "sign": sign,
        "word": table.WORDS.get(sign, ""),
        "total": row.percent,
        "letter": row.letter,
        "caveat": row.caveat,
        "parts": [format_percent(score) for score in row.categories],
        "partMeans": [format_percent(mean) for _, mean in grid.categories],
        "lowest": [
            other.pk
            for other, is_dropped in zip(grid.columns, row.dropped, strict=True)
            if is_dropped
        ],
        "number": "" if sign in ("exempt", "undecided") else format_points(row.points[at]),
        "means": {other.pk: format_points(mean) for other, mean in grid.heads},
        "mean": format_percent(grid.total),
        "hasUndecided": any(other.signs[at] == "undecided" for other in grid.rows),
    }
