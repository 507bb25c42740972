"""The instructor's pages for notices and corrected wordings during a quiz."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.classes.gates import require_instructor_of_open_class
from academy.form_drafts import store as form_drafts
from academy.quiz_management import marking, notices, scheduling
from academy.quiz_management.notices import NoticeForm, WordingForm
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import QuizSchedule
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.item_bank import question_store
from lessons.models import QuestionVersion


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def list_notices(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """The sent notices, and the form for another notice."""
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    versions = marking.published_versions(held)
    form = NoticeForm(versions, request.POST if request.method == "POST" else None)
    draft_key = f"notice:{held.pk}"
    if form.is_valid() and send(request, held, form):
        form_drafts.finish(request, draft_key)
        return redirect("quiz_management:notices", pk, schedule)
    sent = held.notices.select_related("author", "question_version__question")
    page = {
        "class": held.school_class,
        "schedule": held,
        "form": form,
        "draft_key": draft_key,
        "running": scheduling.running(held),
        "questions": [(uid, words_of(one)) for uid, one in versions.items()],
        "sent": [(one, one.question_version and words_of(one.question_version)) for one in sent],
    }
    return render(request, "quizzes/staff/notices.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def correct_wording(request: LoggedInRequest, pk: int, schedule: int, uid: str) -> HttpResponse:
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    version = marking.published_versions(held).get(uid)
    if version is None:
        raise Http404("This quiz has no such question.")
    form = WordingForm(held, version, request.POST if request.method == "POST" else None)
    draft_key = f"wording:{held.pk}:{version.pk}"
    if form.is_valid() and request.POST.get("do") == "send" and send(request, held, form):
        form_drafts.finish(request, draft_key)
        return redirect("quiz_management:notices", pk, schedule)
    page = {
        "class": held.school_class,
        "schedule": held,
        "form": form,
        "draft_key": draft_key,
        "question": question_store.load_question(version),
        "has_other_wordings": len(notices.prompts_in_use(held, version)) > 1,
    }
    return render(request, "quizzes/staff/wording.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def withdraw(request: HttpRequest, pk: int, schedule: int, notice: int) -> HttpResponse:
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    notices.withdraw(get_object_or_404(held.notices, pk=notice))
    messages.success(request, "Withdrawn. It disappears from open pages within seconds.")
    return redirect("quiz_management:notices", pk, schedule)


def send(request: LoggedInRequest, schedule: QuizSchedule, form: NoticeForm | WordingForm) -> bool:
    try:
        notices.send(schedule, form.notice(), author=request.user)
    except Refused as refused:
        form.add_error(None, str(refused))
        return False
    messages.success(request, "Sent. Open pages show it within seconds.")
    return True


def words_of(version: QuestionVersion) -> str:
    return question_store.summarise_prompt(question_store.load_question(version))
