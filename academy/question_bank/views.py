"""The bank's pages, for authors of lessons. Changes need the right to publish."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.classes.access import managed_by
from academy.insight.statistics import N_MIN
from academy.question_bank import access, results, tryouts, uses
from academy.question_bank.filters import FilterForm
from academy.quizzes.pages import steps
from labs.engine.errors import LabError
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.concepts import own_concepts
from lessons.course import outlines
from lessons.item_bank import selection, twins
from lessons.media import store
from lessons.models import Question, QuestionVersion
from lessons.questions import registry

PAGE_SIZE = 40
KEPT = "Exams that are already set do not change."
CHANGES = {
    "share": ({"is_shared": True}, "You shared {} with all instructors of this site."),
    "unshare": ({"is_shared": False}, f"You stopped sharing {{}}. {KEPT}"),
    "withdraw": ({"is_withdrawn": True}, f"You withdrew {{}}. {KEPT}"),
    "restore": ({"is_withdrawn": False}, "You restored {}."),
}


def render_page(request: LoggedInRequest, name: str, **context: Any) -> HttpResponse:
    context |= {
        "may_publish": rights.may_publish(request.user),
        "type_titles": {kind.name: kind.title for kind in registry.types().values()},
        "upload_megabytes_max": store.MEGABYTES_MAX,
    }
    return render(request, f"question_bank/{name}.html", context)


@login_required
@require_safe
@never_cache
def list_questions(request: LoggedInRequest) -> HttpResponse:
    rights.require_writer(request)
    form = FilterForm(request.GET, request.user)
    page = Paginator(form.select_questions(), PAGE_SIZE).get_page(request.GET.get("page"))
    has_own = any(question.owner_id == request.user.pk for question in page)
    return render_page(request, "list", form=form, found=page, has_own=has_own)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def show_question(request: LoggedInRequest, uid: str) -> HttpResponse:
    """Shows the current or another `version`, with one `variant`. A POST checks an answer to it."""
    rights.require_writer(request)
    question = access.find_question(request.user, uid)
    wanted = read_number(request, "version")
    lookup = {"n": wanted} if wanted else {"pk": question.current_id}
    published = question.versions.filter(corrects=None)
    version = get_object_or_404(published, **lookup)
    if steps.is_requested(request):
        return play_steps(request, version)
    concepts = own_concepts.list_concepts()
    return render_page(
        request,
        "question",
        entry=question,
        version=version,
        versions=published.order_by("-n"),
        concepts=[concept for concept in concepts if concept.slug in version.concepts],
        needed_pages=list_needed_pages(question),
        twins=twins.find_open_twins([uid], twins.PUBLIC) if question.is_private else [],
        asking_pages=uses.list_pages(question),
        quizzes=uses.list_lesson_quizzes(question, request.user),
        schedules=uses.list_schedules(question, request.user),
        results=results.summarise_results(version, request.user),
        classes=managed_by(request.user).filter(archived_at=None),
        students_min=N_MIN,
        **try_variant(request, version),
    )


def read_number(request: HttpRequest, name: str) -> int:
    text = request.GET.get(name, "")[:9]
    return int(text) if text.isdecimal() else 0


def play_steps(request: HttpRequest, version: QuestionVersion) -> HttpResponse:
    try:
        tryout = tryouts.deal_tryout(version, read_number(request, "variant"))
    except LabError as error:
        return steps.refuse(str(error))
    return steps.play(request, version, tryout.dealt, f"q{tryouts.SLOT}")


def try_variant(request: HttpRequest, version: QuestionVersion) -> dict[str, Any]:
    number = read_number(request, "variant")
    try:
        tryout = tryouts.deal_tryout(version, number)
        if request.method == "POST" and tryout.can_check:
            tryouts.check_answer(tryout, request.POST)
    except LabError as error:
        return {"refusal": str(error)}
    return {"tryout": tryout, "next_variant": number + 1}


def list_needed_pages(question: Question) -> list[tuple[str, str]]:
    """The title and the address of each."""
    needed = set(map(selection.map_sections().get, question.pages))
    return [
        (f"{number} {page.title}", shape.page_address(number, page))
        for number, shape in outlines.load_shapes().items()
        for page in shape.pages
        if f"{number}/{page.id}" in needed
    ]


@login_required
@require_POST
def change_questions(request: LoggedInRequest) -> HttpResponse:
    """Shares, withdraws or restores those of the posted questions that the user owns."""
    rights.require_publisher(request)
    uids = request.POST.getlist("uid")
    own = Question.objects.filter(owner=request.user.pk, uid__in=uids)
    fields, message = CHANGES.get(request.POST.get("change", ""), ({}, ""))
    if count := own.update(**fields) if fields else 0:
        messages.success(request, message.format(f"{count} question{pluralize(count)}"))
    else:
        messages.error(request, "Select at least one of your own questions.")
    if count == 1 and "stay" in request.POST:
        return redirect("bank:question", own.get().uid)
    return redirect(reverse("bank:list", query=request.GET))
