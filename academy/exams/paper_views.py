"""An exam's preview and its printed versions."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes.gates import require_instructor
from academy.exams import papers
from academy.exams.drafts import load_draft
from academy.exams.forms import PrintForm
from academy.exams.sheets import lay_out
from academy.exams.views import get_exam, render_exam, return_to_exam
from academy.quiz_management.paper_totals import VERSIONS_MAX
from academy.quiz_management.views import schedule_of
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int
from labs.users import LoggedInRequest

STUDENTS = (1, 2, 3)


@login_required
@require_safe
@never_cache
def preview_exam(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    exam = get_exam(request, pk, exam_id, archived=True)
    student, show_key = to_non_negative_int(request.GET.get("student", "1")), "key" in request.GET
    if student not in STUDENTS:
        raise Http404("The preview has no such student.")
    try:
        paper = papers.deal_paper(load_draft(exam, request.user), student, "preview")
    except Refused as refused:
        messages.error(request, str(refused))
        return return_to_exam(exam)
    [sheet] = lay_out([paper], exam.find_schedule(), show_key=show_key, is_printed=False)
    return render_exam(request, "preview", exam, sheet=sheet, students=STUDENTS, show_key=show_key)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def list_versions(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    exam, form = get_exam(request, pk, exam_id, archived=True), PrintForm(request.POST or None)
    try:
        if form.is_valid():
            papers.store_papers(exam, request.user, form.cleaned_data["count"])
            return redirect("exams:print", pk, exam_id)
    except Refused as refused:
        form.add_error(None, str(refused))
    draft, stored = load_draft(exam, request.user), exam.papers.defer("items")
    return render_exam(
        request,
        "print",
        exam,
        form=form,
        papers=stored,
        is_corrected=bool(corrections.list_rules(draft.schedule)),
        current=[paper.number for paper in stored if paper.digest == draft.digest],
        online_count=sum(not papers.fits_on_paper(asked.kind) for asked in draft.sample),
    )


@login_required
@require_safe
@never_cache
def show_papers(request: LoggedInRequest, pk: int, exam_id: int, show_key: bool) -> HttpResponse:
    """The versions that `?version=` names, or their keys."""
    exam = get_exam(request, pk, exam_id, archived=True)
    numbers = [to_non_negative_int(text) for text in request.GET.getlist("version")[:VERSIONS_MAX]]
    chosen = list(exam.papers.filter(number__in=numbers))
    if not chosen:
        raise Http404("The exam has no such version.")
    draft = load_draft(exam, request.user)
    sheets = lay_out(chosen, draft.schedule, show_key=show_key, is_printed=True)
    return render_exam(
        request,
        "papers",
        exam,
        sheets=sheets,
        show_key=show_key,
        published=draft.schedule,
        minutes=draft.limit_minutes,
        instructions=draft.settings.instructions,
    )


@login_required
@require_safe
@never_cache
def print_quiz(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    """`?count=` versions of the quiz of a lesson, or with `?key` their keys."""
    assessment = schedule_of(require_instructor(request, pk), schedule)
    count, show_key = to_non_negative_int(request.GET.get("count", "1")), "key" in request.GET
    if not 1 <= count <= VERSIONS_MAX:
        raise Http404(f"You can print 1 to {VERSIONS_MAX} versions.")
    try:
        dealt = [papers.deal_lesson_paper(assessment, n + 1) for n in range(count)]
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quiz_management:content", pk, schedule)
    page = {
        "class": assessment.school_class,
        "schedule": assessment,
        "published": assessment,
        "sheets": lay_out(dealt, assessment, show_key=show_key, is_printed=True),
        "show_key": show_key,
        "minutes": (assessment.time_limit_s or 0) // 60,
        "instructions": assessment.instructions,
    }
    return render(request, "exams/papers.html", page)
