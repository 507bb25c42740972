"""The Results part of an assessment, where an instructor also previews and applies a curve."""

from collections.abc import Sequence
from decimal import Decimal
from functools import partial

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes import paging
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.gradebook import grade_changes, paper_marks
from academy.quiz_management import curving
from academy.quiz_management.fields import ExactField, ReasonField
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import RegradeRun
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


class CurveForm(forms.Form):
    method = forms.ChoiceField(
        choices={
            "added": "Add percentage points",
            "full": "Count a lower percentage as full marks",
        },
        widget=forms.RadioSelect,
    )
    amount = ExactField(
        Decimal("0.01"),
        Decimal("99.99"),
        "a number",
        help_text="Adding 15 turns 60 % into 75 %. So does counting 80 as full marks.",
    )

    def read(self) -> Curve | None:
        if not self.is_valid():
            return None
        return Curve(**{self.cleaned_data["method"]: self.cleaned_data["amount"]})


class DecisionForm(forms.Form):
    reason = ReasonField(help_text="It is kept with the grades, and students can read it.")


@login_required
@require_safe
@never_cache
def show_results(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    return render_results(request, pk, schedule)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def change_curve(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """The query string holds the curve to preview, or `remove`. A POST to it applies that."""
    require_instructor_of_open_class(request, pk)
    return render_results(request, pk, schedule)


def render_results(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    school_class, may = require_staff(request, pk)
    assessment = schedule_of(school_class, schedule)
    present = read_curve(assessment)
    initial = {"method": "full" if present and not present.added else "added"}
    if present:
        initial["amount"] = f"{(present.added or present.full).normalize():f}"
    form = CurveForm(request.GET if "amount" in request.GET else None, initial=initial)
    wanted = NO_CURVE if "remove" in request.GET else form.read()
    decision = DecisionForm(request.POST if request.method == "POST" else None)
    if wanted is not None and decision.is_valid():
        try:
            title = "Apply the curve" if wanted else "Remove the curve"
            with grade_changes.review(request, school_class, title=title):
                curving.set_curve(assessment, wanted, actor=request.user, **decision.cleaned_data)
        except Refused as refused:
            decision.add_error(None, str(refused))
        else:
            messages.success(request, f"The curve is {'applied' if wanted else 'removed'}.")
            return redirect("quiz_management:results", pk, schedule)
    preview = curving.preview_curve(assessment, wanted or present)
    page = {
        "class": school_class,
        "may": may,
        "schedule": assessment,
        "present": present,
        "wanted": wanted,
        "shown": wanted or present,
        "form": form,
        "decision": decision if wanted not in (None, present) else None,
        "preview": preview,
        "is_regrading": assessment.rules.filter(state=RegradeRun.State.APPLYING).exists(),
        "outdated_count": paper_marks.count_outdated(assessment),
        "history": curving.list_history(assessment),
    }
    rows: Sequence[curving.StudentRow | grade_changes.StudentChanges] = preview.students
    if wanted is not None and wanted != present and may.manage and not school_class.archived:
        trial = partial(curving.set_curve, assessment, wanted, actor=request.user, reason="Preview")
        page["changes"] = changes = grade_changes.preview(school_class, trial)
        rows = changes.students or rows
    search = paging.read_search(request)
    found = [row for row in rows if paging.is_found(row.enrolment, search, may)]
    page["rows"] = paging.select_page(request, found)
    status = 422 if form.errors or decision.errors else 200
    return render(request, "assessments/results.html", page, status=status)
