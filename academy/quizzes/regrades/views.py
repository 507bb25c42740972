"""Regrades in a class, for its instructors: what is offered, the key of a question, the dry run,
applying it and taking it back.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.classes.models import SchoolClass
from academy.classes.staff_views import managed
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule, RegradeRun
from academy.quizzes.regrades import effects, requests, wrong_answers
from academy.quizzes.regrades.modes import FOR_EVERYBODY, METHODS
from academy.site.refusals import Refused
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion
from lessons.questions import rendering
from lessons.questions.model import QuestionType

PER_PAGE = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class QuestionPreview:
    """A question as it stands. `sample` none: its key cannot be shown as an answer."""

    question: Any
    version: QuestionVersion
    sample: rendering.Sample | None

    @property
    def prompt(self) -> SafeString:
        return mark_safe(self.question.prompt_html)  # noqa: S308 - sanitised when it was read

    @property
    def why(self) -> SafeString:
        return mark_safe(self.question.why_html)  # noqa: S308 - sanitised when it was read

    @property
    def title(self) -> str:
        return question_store.summarise_prompt(self.question)

    @property
    def kind(self) -> QuestionType:
        return question_store.get_question_type(self.question)

    @property
    def by_hand(self) -> bool:
        return self.kind.by_hand

    @property
    def rubric(self) -> dict[str, Any]:
        return self.kind.key_view(self.question, {})


def looked(version: QuestionVersion) -> QuestionPreview:
    question = question_store.load_question(version)
    sample = rendering.sample(question_store.get_question_type(question), question)
    return QuestionPreview(question=question, version=version, sample=sample)


def asked(uid: str) -> tuple[Question, QuestionVersion]:
    """A question with its current version."""
    found = get_object_or_404(
        Question.objects.select_related("current__question", "lesson"), uid=uid
    )
    if found.current is None:
        raise Http404("This question was never published.")
    return found, found.current


def asking_quizzes(school_class: SchoolClass, question: Question) -> QuerySet[Attempt, Any]:
    """Ids of the quizzes in which the class was asked it."""
    return Attempt.objects.filter(
        school_class=school_class, items__question_version__question=question
    ).values("quiz")


def run_of(school_class: SchoolClass, pk: int) -> RegradeRun:
    rows = RegradeRun.objects.select_related(
        "question__lesson", "to_version__question", "actor", "reverted_by", "school_class"
    )
    return get_object_or_404(rows, pk=pk, school_class=school_class)


@login_required
@require_safe
@never_cache
def regrades(request: HttpRequest, pk: int) -> HttpResponse:
    """What is offered, and what there was."""
    found = managed(request, pk)
    rows = RegradeRun.objects.filter(school_class=found).select_related(
        "question", "to_version__question", "actor"
    )
    page = Paginator(rows, PER_PAGE).get_page(request.GET.get("page"))
    past = [
        (
            run,
            question_store.summarise_prompt(question_store.load_question(run.to_version)),
            effects.of_deltas(run),
        )
        for run in page
    ]
    return render(
        request,
        "quizzes/regrade/regrades.html",
        {"class": found, "offers": requests.offered(found), "past": past, "page": page},
    )


@login_required
@require_safe
@never_cache
def question(request: HttpRequest, pk: int, uid: str) -> HttpResponse:
    """A question with its key, how it is corrected, and the regrade that follows."""
    found = managed(request, pk)
    held, version = asked(uid)
    user: Any = request.user  # logged in
    may_correct = held.lesson is not None and user.is_staff and user.has_perm("lessons.view_lesson")
    page = {
        "class": found,
        "held": held,
        "row": looked(version),
        "offer": next(iter(requests.offered(found, held)), None),
        "marked": len(requests.standing(found, held)),
        "was_asked": bool(effects.attempts_of(held, found)),
        "may_correct": may_correct,
        "wrong": Paginator(wrong_answers.list_groups(found, held), PER_PAGE).get_page(
            request.GET.get("page")
        ),
        "past": RegradeRun.objects.filter(school_class=found, question=held).select_related(
            "to_version"
        ),
        "schedules": QuizSchedule.objects.filter(
            school_class=found, quiz__in=asking_quizzes(found, held)
        ).select_related("quiz"),
    }
    return render(request, "quizzes/regrade/question.html", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def choose(request: HttpRequest, pk: int, uid: str) -> HttpResponse:
    """All modes side by side; a post makes the dry run of one."""
    found = managed(request, pk)
    held, version = asked(uid)
    refused = ""
    if request.method == "POST":
        try:
            made = requests.plan(held, found, request.POST.get("mode", ""), request.user)
        except Refused as error:
            refused = str(error)
        else:
            return redirect("class_regrades:regrade", pk, made.pk)
    row, offer = looked(version), next(iter(requests.offered(found, held)), None)
    useful = METHODS
    if row.by_hand:
        useful = [*(effects.RUBRIC_MEANS if offer else ()), *FOR_EVERYBODY]
    known = {one.mode: one for one in effects.of_modes(held, found, version)}
    page = {
        "class": found,
        "held": held,
        "row": row,
        "offer": offer,
        "effects": [known[one] for one in useful if one in known],
        "modes": [
            (
                one,
                RegradeRun.Mode(one).label,
                effects.means(one, by_hand=row.by_hand),
                known.get(one),
            )
            for one in useful
        ],
        "refused": refused,
        "pass_percent": effects.PASS_PERCENT,
        "chosen": request.POST.get("mode", useful[0]),
    }
    return render(request, "quizzes/regrade/choose.html", page, status=422 if refused else 200)


@login_required
@require_POST
def accept(request: HttpRequest, pk: int, uid: str) -> HttpResponse:
    """Makes the dry run of accepting one of the wrong answers."""
    found = managed(request, pk)
    held, _ = asked(uid)
    for group in wrong_answers.list_groups(found, held):
        if group.can_accept and group.fingerprint == request.POST.get("answer"):
            mode, reason = RegradeRun.Mode.ACCEPT_ONE, "This answer is right too."
            made = requests.plan(
                held, found, mode, request.user, reason, group.version, group.fingerprint
            )
            return redirect("class_regrades:regrade", pk, made.pk)
    messages.info(request, "That answer is no longer among the wrong ones.")
    return redirect("class_regrades:question", pk, uid)


@login_required
@require_safe
@never_cache
def regrade(request: HttpRequest, pk: int, run: int) -> HttpResponse:
    """A dry run, or what was applied, student by student."""
    found = managed(request, pk)
    held = run_of(found, run)
    rows = held.deltas.select_related("item__attempt__user", "item__attempt__quiz", "from_version")
    deltas = sorted(
        rows,
        key=lambda one: (
            not one.pass_flip,
            one.new_points == one.old_points,
            str(one.item.attempt.user).lower(),
            one.pk,
        ),
    )
    page = Paginator(deltas, PER_PAGE).get_page(request.GET.get("page"))
    row = looked(held.to_version)
    told = {
        "class": found,
        "run": held,
        "row": row,
        "effect": effects.of_deltas(held),
        "page": page,
        "means": effects.means(held.mode, by_hand=row.by_hand),
        "pass_percent": effects.PASS_PERCENT,
        "mark_by_hand": "by_hand",
        "accepted": describe_accepted(deltas[0].item) if held.accepted and deltas else "",
        **state_of(held),
    }
    return render(request, "quizzes/regrade/regrade.html", told)


def describe_accepted(item: AttemptItem) -> str:
    rows = marks.graded([item.attempt])[item.attempt_id]
    return wrong_answers.describe_answer(next(row for row in rows if row.item.pk == item.pk))


def state_of(run: RegradeRun) -> dict[str, Any]:
    done, of = requests.progress(run)
    return {"at_work": requests.is_at_work(run), "done": done, "of": of}


@login_required
@require_safe
@never_cache
def status(request: HttpRequest, pk: int, run: int) -> HttpResponse:
    """A piece of the page while workers are at it; the whole page is fetched anew when they are
    done.
    """
    found = managed(request, pk)
    held = run_of(found, run)
    told = state_of(held)
    response = render(request, "quizzes/regrade/status.html", {"class": found, "run": held, **told})
    if not told["at_work"]:
        response["HX-Refresh"] = "true"
    return response


@login_required
@require_POST
def decide(
    request: HttpRequest, pk: int, run: int, does: Callable[..., RegradeRun]
) -> HttpResponse:
    """What `does` does to a regrade, for a reason: `requests.apply` or `requests.revert`."""
    held = run_of(managed(request, pk), run)
    try:
        does(held.pk, actor=request.user, reason=request.POST.get("reason", ""))
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("class_regrades:regrade", pk, run)


@login_required
@require_POST
def discard(request: HttpRequest, pk: int, run: int) -> HttpResponse:
    held = run_of(managed(request, pk), run)
    try:
        requests.discard(held.pk)
    except RegradeRun.DoesNotExist as error:
        raise Http404("This regrade does not exist.") from error
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("class_regrades:regrade", pk, run)
    messages.success(request, "Discarded the dry run. No mark was changed.")
    return redirect(reverse("class_regrades:regrades", args=[pk]))
