"""Judges the letters that a student wrote on paper for a puzzle. Nothing is stored."""

from dataclasses import dataclass

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.classes.gates import require_staff
from academy.exams import papers, sheets
from academy.quiz_management.paper_totals import VERSIONS_MAX
from academy.quiz_management.views import schedule_of
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int
from labs.engine.errors import LabError
from lessons.questions import workers
from lessons.questions.model import Mark, Unreadable


@dataclass(slots=True, kw_only=True)
class Verdict:
    number: int  # of the question on its paper
    item: sheets.Item
    letters: str
    mark: Mark | None = None
    error: str = ""


def judge_letters(number: int, item: sheets.Item, letters: str) -> Verdict:
    verdict, kind = Verdict(number=number, item=item, letters=letters), item.kind
    try:
        if answer := kind.read(item.question, item.dealt, {"moves": [letters]}):
            verdict.mark = workers.wait_for(lambda: kind.grade(item.question, item.dealt, answer))
    except (Unreadable, LabError) as error:
        verdict.error = str(error)
    return verdict


@login_required
@require_safe
@never_cache
def check_puzzles(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    """The puzzles of `?version=`, for all staff."""
    assessment = schedule_of(require_staff(request, pk)[0], schedule)
    exam = assessment.school_class.exams.filter(quiz=assessment.quiz_id).first()
    numbers = exam.papers.values_list("number", flat=True) if exam else range(1, VERSIONS_MAX + 1)
    version = to_non_negative_int(request.GET["version"]) if "version" in request.GET else None
    printed = []
    if version is not None:
        if version not in numbers:
            raise Http404("The exam has no such version.")
        try:
            stored = exam and exam.papers.get(number=version)
            printed = [stored or papers.deal_lesson_paper(assessment, version)]
        except Refused as refused:
            messages.error(request, str(refused))
    page = {
        "class": assessment.school_class,
        "schedule": assessment,
        "numbers": numbers,
        "version": version if printed else None,
        "verdicts": [
            judge_letters(n, item, request.GET.get(f"q{n}", ""))
            for sheet in sheets.lay_out(printed, assessment, show_key=True, is_printed=True)
            for n, item in enumerate(sheet.items, 1)
            if item.is_puzzle
        ],
    }
    return render(request, "exams/puzzles.html", page)
