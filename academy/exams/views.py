"""Drafting and setting an exam. Only those who manage the class see any of it."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.classes.gates import require_instructor, require_instructor_of_open_class
from academy.exams import candidates, editing, setting
from academy.exams.drafts import load_draft
from academy.exams.forms import OutlineForm, SearchForm, SetForm
from academy.exams.models import Exam
from academy.exercises.program_questions import count_progress
from academy.gradebook import grade_changes
from academy.question_bank.filters import match_word
from academy.quiz_management import arranging
from academy.quiz_management.views import schedule_of, warn
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

RESULTS_PER_PAGE = 25
SLOT_ACTIONS = {
    "swap": editing.swap_slot,
    "unpin": editing.unpin_slot,
    "remove": editing.remove_slot,
}


def get_exam(request: HttpRequest, pk: int, exam_id: int, *, archived: bool = False) -> Exam:
    require = require_instructor if archived else require_instructor_of_open_class
    return get_object_or_404(require(request, pk).exams, pk=exam_id)


def render_exam(request: HttpRequest, name: str, exam: Exam, **page: Any) -> HttpResponse:
    status = 422 if "form" in page and page["form"].errors else 200
    page |= {"class": exam.school_class, "exam": exam}
    return render(request, f"exams/{name}.html", page, status=status)


def return_to_exam(exam: Exam, slot_id: str = "") -> HttpResponse:
    fragment = f"slot-{slot_id}" if slot_id else None
    return redirect(reverse("exams:exam", args=[exam.school_class_id, exam.pk], fragment=fragment))


@login_required
@require_safe
@never_cache
def list_exams(request: HttpRequest, pk: int) -> HttpResponse:
    require_instructor(request, pk)
    return redirect("quiz_management:quizzes", pk)


@login_required
@require_safe
def find_exam(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    school_class = require_instructor(request, pk)
    quiz = schedule_of(school_class, schedule).quiz
    return return_to_exam(get_object_or_404(school_class.exams, quiz=quiz))


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def create_exam(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    form = OutlineForm(school_class, request.POST or None)
    try:
        if form.is_valid():
            exam = editing.create_exam(school_class, request.user, **form.cleaned_data)
            if not exam.parts:
                return redirect(reverse("exams:add", args=[pk, exam.pk], query={"source": "own"}))
            return return_to_exam(exam)
    except Refused as refused:
        form.add_error(None, str(refused))
    return render_exam(request, "outline", Exam(school_class=school_class), form=form)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def change_outline(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    exam = get_exam(request, pk, exam_id)
    form = OutlineForm(exam.school_class, request.POST or None, load_draft(exam, request.user))
    try:
        if form.is_valid():
            editing.change_outline(exam, request.user, **form.cleaned_data)
            return return_to_exam(exam)
    except Refused as refused:
        form.add_error(None, str(refused))
    return render_exam(request, "outline", exam, form=form)


@login_required
@require_safe
@never_cache
def show_exam(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    exam = get_exam(request, pk, exam_id, archived=True)
    draft = load_draft(exam, request.user)
    draft.prepare_runs()
    has_begun = draft.schedule and arranging.has_begun(draft.schedule)
    may_edit = not (has_begun or exam.school_class.archived)
    page = {"draft": draft, "has_begun": has_begun, "may_edit": may_edit}
    progress = draft.schedule and draft.asks_about_programs and count_progress(draft.schedule)
    return render_exam(request, "exam", exam, progress=progress, **page)


@login_required
@require_safe
@never_cache
def show_programs(request: HttpRequest, pk: int, exam_id: int) -> HttpResponse:
    """The part of the exam's page that follows the preparation."""
    exam = get_exam(request, pk, exam_id, archived=True)
    schedule = exam.find_schedule()
    progress = schedule and count_progress(schedule)
    return render_exam(request, "programs", exam, schedule=schedule, progress=progress)


@login_required
@require_POST
def edit_exam(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    """Returns to the place on the page at which the button was pressed."""
    exam, user = get_exam(request, pk, exam_id), request.user
    data = request.POST.dict()
    action, slot_id = data.get("do", ""), data.get("slot") or request.GET.get("slot", "")
    before = [slot["id"] for slot in exam.slots]
    try:
        if "layout" in data:
            editing.arrange_slots(exam, user, data)
        if moved := arranging.find_moved(data):
            if "shuffle" in data:
                messages.info(request, arranging.NOT_SHUFFLED)
            return return_to_exam(exam, moved if moved in before else "")
        if "instructions" in data:
            editing.save_instructions(exam, arranging.read_instructions(data))
            messages.success(request, "Saved the instructions.")
        elif action == "save":
            messages.success(request, "Saved the points and order.")
        elif uid := data.get("pin"):
            slot_id = editing.pin_question(exam, user, uid)
        elif action in SLOT_ACTIONS:
            SLOT_ACTIONS[action](exam, user, slot_id)
        elif action == "draw":
            editing.draw_again(exam, user)
        elif action == "grade":
            setting.grade_again(exam)
        elif action == "delete":
            editing.delete_exam(exam)
            messages.success(request, f"Deleted the draft “{exam}”.")
            return redirect("quiz_management:quizzes", pk)
    except Refused as refused:
        messages.error(request, str(refused))
        return return_to_exam(exam)
    above = exam.slots[: before.index(slot_id) + 1] if slot_id in before else []
    return return_to_exam(exam, above[-1]["id"] if above else "")


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def add_questions(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    """The search stands in the query, also when one of its results or a draw is posted."""
    exam, user = get_exam(request, pk, exam_id), request.user
    form = SearchForm(request.GET)
    if not form.is_valid():
        return render_exam(request, "add", exam, form=form)
    if request.method == "POST":
        try:
            if "draw" in request.POST:
                editing.add_draw(exam, user, form.build_criteria(exam))
                return return_to_exam(exam, exam.slots[-1]["id"])
            if "ticked" in request.POST:
                if not (uids := request.POST.getlist("uids")):
                    raise Refused("Tick at least one question first.")
                for uid in uids[:RESULTS_PER_PAGE]:
                    editing.add_question(exam, user, uid)
                return return_to_exam(exam)
            editing.add_question(exam, user, request.POST.get("uid", ""))
            messages.success(request, f"Added it as question {len(exam.slots)}.")
        except Refused as refused:
            messages.error(request, str(refused))
        return redirect(request.get_full_path())
    allowed = candidates.select_allowed(exam.school_class, user)
    if form.cleaned_data["source"] == "own":
        allowed = allowed.filter(owner=user.pk)
    questions = candidates.search_questions(allowed, user, form.build_criteria(exam))
    questions = questions.filter(*map(match_word, form.cleaned_data["words"].split()))
    ordered = questions.order_by("-is_private", "current__has_fixed_key", "pk")
    results = Paginator(ordered, RESULTS_PER_PAGE).get_page(request.GET.get("page"))
    return render_exam(
        request,
        "add",
        exam,
        form=form,
        results=results,
        candidates=candidates.describe_versions(exam, (question.current for question in results)),
        asked=[row.uids[0] for row in load_draft(exam, user).rows if len(row.pool) == 1],
    )


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def set_exam(request: LoggedInRequest, pk: int, exam_id: int) -> HttpResponse:
    exam = get_exam(request, pk, exam_id)
    draft, form = load_draft(exam, request.user), SetForm(exam, request.POST or None)
    if draft.schedule:
        return redirect("quiz_management:change", pk, draft.schedule.pk)
    try:
        if form.is_valid():
            with grade_changes.review(request, exam.school_class, title="Publish the exam"):
                schedule = setting.set_exam(exam, request.user, **form.build_arguments())
            messages.success(request, f"Published “{exam}”.")
            warn(request, schedule, form.notes)
            return return_to_exam(exam)
    except Refused as refused:
        form.add_error(None, str(refused))
    return render_exam(request, "set", exam, form=form, draft=draft)
