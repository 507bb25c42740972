"""The pages for the categories, rules and scale that determine the total and its letter."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.gradebook import categories, grid, letters, missing_work, total
from academy.gradebook.forms import CategoryForm, ScaleForm
from academy.gradebook.grade_changes import review
from academy.gradebook.models import Category
from academy.gradebook.views import may_change
from academy.site.refusals import Refused


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def manage_scheme(request: HttpRequest, pk: int) -> HttpResponse:
    """Shows the scheme to all staff, and lets instructors replace the scale."""
    school_class, may = require_staff(request, pk)
    scale = list(school_class.letter_grades.all())
    form = ScaleForm(initial={"scale": letters.format_scale(scale)})
    if request.method == "POST":
        require_instructor_of_open_class(request, pk)
        form = ScaleForm(request.POST)
    if form.is_valid():
        try:
            with review(request, school_class, title="Save the scale"):
                letters.replace_scale(school_class, form.cleaned_data["scale"])
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, "Saved the letter grades.")
            return redirect("gradebook:scheme", pk)
    columns = grid.list_columns(school_class)
    shares = total.compute_shares(columns)
    page = {
        "class": school_class,
        "change": may_change(school_class, may),
        "categories": [
            (
                category,
                shares.get(category),
                [column for column in columns if column.category_id == category.pk],
            )
            for category in school_class.categories.all()
        ],
        "alone": [(column, shares.get(column)) for column in columns if column.category_id is None],
        "uncategorised": categories.find_uncategorised(school_class, columns),
        "counts_missing": missing_work.is_counted(school_class),
        "drops_by_percentage": school_class.categories.filter(drops_by_percentage=True).exists(),
        "scale": scale,
        "form": form,
    }
    return render(request, "gradebook/scheme.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def manage_category(request: HttpRequest, pk: int, category: int | None = None) -> HttpResponse:
    """Creates, changes or deletes a category."""
    school_class = require_instructor_of_open_class(request, pk)
    record = (
        Category(school_class=school_class)
        if category is None
        else get_object_or_404(school_class.categories, pk=category)
    )
    form = CategoryForm(record, request.POST or None)
    try:
        if record.pk and request.POST.get("do") == "delete":
            with review(request, school_class, title=f"Delete the category {record}"):
                categories.delete_category(record)
            messages.success(request, f"Deleted {record}. Its columns count individually again.")
            return redirect("gradebook:scheme", pk)
        if form.is_valid():
            with review(request, school_class, title="Save the category"):
                categories.save_category(record, **form.cleaned_data)
            messages.success(request, f"Saved the category {record}.")
            return redirect("gradebook:scheme", pk)
    except Refused as refused:
        form.add_error(None, str(refused))
    page = {"class": school_class, "category": record, "form": form}
    return render(request, "gradebook/category.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def change_rules(request: HttpRequest, pk: int) -> HttpResponse:
    """Changes how the class drops scores or treats missing work."""
    school_class, action = require_instructor_of_open_class(request, pk), request.POST.get("do")
    try:
        if action == "best-drops":
            with review(request, school_class, title="Drop for the highest total"):
                categories.adopt_best_drops(school_class)
            messages.success(request, "Categories now drop the scores that cost the most.")
        elif action == "count-missing":
            with review(request, school_class, title="Count all missing work as 0"):
                missing_work.set_policy(school_class, counts_as_zero=True)
            messages.success(request, "Missing work now counts as 0.")
        elif action == "ignore-missing":
            with review(request, school_class, title="Stop counting missing work"):
                missing_work.set_policy(school_class, counts_as_zero=False)
            messages.success(request, "Missing work is now left out of the totals.")
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("gradebook:scheme", pk)
