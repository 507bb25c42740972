"""The Questions part of an assessment. An exam from the bank is edited in `academy.exams`."""

from dataclasses import dataclass
from decimal import Decimal

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.quiz_management import arranging, marking
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import corrections
from academy.quizzes.schedules import kept_questions, layouts
from academy.site.refusals import Refused
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    key: str
    pool: list[QuestionVersion]
    pick: int
    own_points: str

    @property
    def points(self) -> Decimal:
        return Decimal(self.own_points or self.pool[0].points)


def list_rows(schedule: QuizSchedule) -> list[Row]:
    versions = marking.published_versions(schedule)
    return [
        Row(
            key=layouts.get_key(slot),
            pool=pool,
            pick=slot.get("pick", 1),
            own_points=slot.get("points", ""),
        )
        for slot in layouts.list_slots(schedule)
        if (pool := [versions[uid] for uid in layouts.list_uids(slot) if uid in versions])
    ]


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def show_content(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    school_class, may = require_staff(request, pk)
    assessment = schedule_of(school_class, schedule)
    if may.manage and (exam := school_class.exams.filter(quiz=assessment.quiz).first()):
        return redirect("exams:exam", pk, exam.pk)
    if request.method == "POST":
        if not may.manage:
            raise PermissionDenied
        try:
            messages.success(request, save_content(assessment, request))
        except Refused as refused:
            messages.error(request, str(refused))
        moved = arranging.find_moved(request.POST.dict())
        return redirect(request.path + (f"#slot-{moved[:100]}" if moved else ""))
    may_change = may.manage and not school_class.archived
    has_begun = arranging.has_begun(assessment)
    page = {
        "class": school_class,
        "may": may,
        "schedule": assessment,
        "rows": list_rows(assessment),
        "left_out": Question.objects.filter(uid__in=assessment.uids & {*assessment.left_out}),
        "rule_labels": corrections.label_questions(
            assessment, marking.published_versions(assessment).values()
        ),
        "has_begun": has_begun,
        "may_change": may_change,
        "may_edit": may_change
        and not (has_begun or assessment.quiz.task or assessment.is_homework),
    }
    return render(request, "assessments/questions.html", page)


def save_content(schedule: QuizSchedule, request: HttpRequest) -> str:
    """Returns what to tell the instructor. Raises Refused."""
    data = request.POST.dict()
    if "instructions" in data:
        arranging.save_instructions(schedule, arranging.read_instructions(data))
        return "Saved the instructions."
    if "ask" in data:
        arranging.ask_again(schedule, data["ask"])
        return "The class is asked this question again."
    if "layout" not in data or schedule.quiz.task:
        raise Refused("There was nothing to save.")
    rows, shuffle = list_rows(schedule), arranging.read_shuffle(data)
    layout = arranging.read_layout(
        data,
        [(row.key, row.own_points) for row in rows],
        {row.key: row.pool[0].points for row in rows},
    )
    arranging.save_layout(schedule, layout, shuffle=shuffle)
    return arranging.NOT_SHUFFLED if schedule.shuffle > shuffle else "Saved the points and order."


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def offer_changes(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    """Shows others' edits to the questions since the exam was set."""
    school_class = require_instructor_of_open_class(request, pk)
    exam = schedule_of(school_class, schedule)
    if request.method == "POST":
        adopts = request.POST.get("do") == "adopt"
        arranging.settle_changes(exam, adopts=adopts)
        said = "New attempts get the new versions." if adopts else "The exam stays as you set it."
        messages.success(request, said)
        return redirect("quiz_management:content", pk, schedule)
    uids = sorted(exam.uids & exam.kept_versions.keys())
    kept = question_store.load_versions(uids, exam.kept_versions)
    current = question_store.load_versions(uids, {})
    page = {
        "class": school_class,
        "schedule": exam,
        "changes": [
            (current[uid].question, kept[uid].source, current[uid].source)
            for uid in uids
            if kept[uid] != current[uid]
        ],
        "has_other_slots": kept_questions.has_earlier_slots(exam),
        "has_begun": arranging.has_begun(exam),
    }
    return render(request, "assessments/changes.html", page)
