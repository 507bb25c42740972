"""The questions of a quiz in a class, and marking one of them answer by answer. For all staff."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes.access import Access
from academy.classes.gates import require_staff, require_staff_of_open_class
from academy.form_drafts import store as form_drafts
from academy.formats.plurals import counted
from academy.gradebook import final_grades, grade_changes
from academy.gradebook.marks_table import LIMITS
from academy.quiz_management import mark_files, marking, overview
from academy.quiz_management.mark_sheet import MarkSheet
from academy.quiz_management.marking import Answer, Progress, RubricForm
from academy.quiz_management.views import schedule_of
from academy.quizzes.marking import interventions, marks
from academy.quizzes.models import AttemptItem, GradeEvent, Mode, QuizSchedule
from academy.quizzes.pages import presentation
from academy.site.refusals import Refused
from academy.tables.preview import GUESSED, receive_choices, receive_file
from labs.users import LoggedInRequest
from lessons.questions import registry

ANONYMOUS = "marks_without_names"  # in the session


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def questions(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """What is left to mark, and the way to each question's regrade. A post hides or shows names."""
    found, may = require_staff(request, pk)
    held = schedule_of(found, schedule)
    if held.mode == Mode.PAPER:
        return enter_marks(request, held, may)
    if request.method == "POST":
        request.session[ANONYMOUS] = request.POST.get("names") == "hide"
        return redirect("quiz_management:questions", pk, schedule)
    listed = marking.questions(held)
    page = {
        "class": found,
        "may": may,
        "schedule": held,
        "questions": listed,
        "numbers": overview.numbers(found).get(held.quiz_id, overview.NO_NUMBERS),
        "to_mark": sum(question.waiting for question in listed),
        "by_hand": any(one.answers is not None for one in listed),
        "anonymous": request.session.get(ANONYMOUS, False),
    }
    return render(request, "assessments/marking.html", page)


def enter_marks(request: LoggedInRequest, schedule: QuizSchedule, may: Access) -> HttpResponse:
    """A table is never saved unseen, whichever button sent it."""
    is_refill = "refill" in request.POST  # which starts again, so no wrong column lingers
    form = MarkSheet(schedule, request.POST if request.method == "POST" and not is_refill else None)
    upload, pasted = request.FILES.get("file"), request.POST.get("pasted", "")
    page: dict[str, Any] = {"class": schedule.school_class, "may": may, "schedule": schedule}
    try:
        if is_refill or upload or pasted.strip():
            data = receive_file(request, LIMITS) if is_refill or upload else pasted.encode()
            choices = receive_choices(request) if is_refill else GUESSED
            filling = mark_files.fill_sheet(form, data or b"", choices)
            page["preview"] = filling.preview
            if filling.problems:
                page |= {"problems": filling.problems, "pasted": pasted}
            else:
                shown = {field.name: field.initial for field in form}
                typed = {} if is_refill else request.POST.dict()
                form, page["filling"] = MarkSheet(schedule, shown | typed | filling.values), filling
                if note := form.describe_exemptions(may_exempt=may.manage, is_saved=False):
                    filling.notes.append(note)
        elif "fill" in request.POST:
            page["problems"] = ["Choose a file, or paste some rows."]
        elif form.is_valid():
            with grade_changes.review(request, schedule.school_class, title="Save the marks"):
                count = form.save(request.user)
            messages.success(request, f"Saved {counted(count, 'mark')}.")
            if note := form.describe_exemptions(may_exempt=may.manage, is_saved=True):
                (messages.success if may.manage else messages.warning)(request, note)
            return redirect(request.path)
    except Refused as refused:
        form.add_error(None, str(refused))
    listed = marking.questions(schedule)
    kinds = (registry.types().get(progress.question.type) for progress in listed)
    has_puzzles = any(kind and kind.is_puzzle for kind in kinds)
    page |= {"form": form, "questions": listed, "has_puzzles": has_puzzles}
    page["is_finalised"] = bool(final_grades.load_released(schedule.school_class))
    status = 422 if form.errors or "problems" in page else 200
    return render(request, "assessments/mark_sheet.html", page, status=status)


def progress_of(schedule: QuizSchedule, uid: str) -> tuple[Progress, list[Answer]]:
    found = next((one for one in marking.questions(schedule) if one.question.uid == uid), None)
    if found is None or found.answers is None:
        raise Http404("There is no such question to mark by hand.")
    return found, found.answers


@login_required
@require_safe
@never_cache
def begin(request: LoggedInRequest, pk: int, schedule: int, uid: str) -> HttpResponse:
    """Leads to the first answer without a mark, or else to the first answer."""
    _, answers = progress_of(schedule_of(require_staff(request, pk)[0], schedule), uid)
    if not answers:
        messages.info(request, "Nobody has submitted an answer to this question yet.")
        return redirect("quiz_management:questions", pk, schedule)
    first = marking.next_unmarked(answers, request.user) or answers[0]
    return redirect("quiz_management:answer", pk, schedule, uid, first.item)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def answer(request: LoggedInRequest, pk: int, schedule: int, uid: str, item: int) -> HttpResponse:
    """One answer beside its rubric. Saving leads to the next one that has no mark."""
    require = require_staff_of_open_class if request.method == "POST" else require_staff
    found, _ = require(request, pk)
    held = schedule_of(found, schedule)
    progress, answers = progress_of(held, uid)
    here = next((one for one in answers if one.item == item), None)
    if here is None:
        raise Http404("This answer does not exist, or its attempt no longer counts.")
    following = marking.next_unmarked(answers, request.user, here.number)
    row, standing = looked_at(item)
    form = RubricForm(row.item, standing, request.POST if request.method == "POST" else None)
    is_anonymous = request.session.get(ANONYMOUS, False)
    before = grade_changes.Snapshot(found, row.item.attempt.user) if form.is_bound else None
    if before and saved(form, row.item, request.user):
        form_drafts.finish(request, draft_key(item))
        effect = before.find_changes().describe(is_anonymous=is_anonymous)
        messages.success(request, f"Saved the mark for answer {here.number}. {effect}".strip())
        if following is None:
            return redirect("quiz_management:questions", pk, schedule)
        return redirect("quiz_management:answer", pk, schedule, uid, following.item)
    page = {
        "class": found,
        "schedule": held,
        "progress": progress,
        "here": here,
        "previous": answers[here.number - 2] if here.number > 1 else None,
        "next": answers[here.number] if here.number < len(answers) else None,
        "row": row,
        "standing": standing,
        "form": form,
        "draft_key": draft_key(item),
        "drafted": find_drafted(request.user, answers),
        "anonymous": is_anonymous,
        "closed": why_closed(found.archived, here.user == request.user.pk, standing),
    }
    return render(request, "quizzes/staff/answer.html", page, status=422 if form.errors else 200)


def draft_key(item: int) -> str:
    return f"mark:{item}"


def find_drafted(marker: Any, answers: list[Answer]) -> list[Answer]:
    """The answers whose mark this marker has begun and not saved."""
    keys = set(form_drafts.drafts_of(marker).values_list("key", flat=True))
    return [one for one in answers if draft_key(one.item) in keys]


def looked_at(pk: int) -> tuple[presentation.Row, GradeEvent | None]:
    rows = AttemptItem.objects.select_related("attempt__user", "question_version__question")
    item = rows.get(pk=pk)
    return presentation.asked(item), marks.effective(item.grades.select_related("actor"))


def saved(form: RubricForm, item: AttemptItem, marker: Any) -> bool:
    if not form.is_valid():
        return False
    try:
        interventions.mark_by_rubric(
            item, form.mark(), actor=marker, replaces=form.cleaned_data["replaces"]
        )
    except Refused as refused:
        form.add_error(None, str(refused))
    return not form.errors


def why_closed(archived: bool, own: bool, standing: GradeEvent | None) -> str:
    if archived:
        return "This class is archived, so its marks cannot be changed."
    if own:
        return "This answer is your own, so another member of the staff has to mark it."
    return interventions.EXCUSED if standing and standing.kind == GradeEvent.Kind.EXCUSED else ""
