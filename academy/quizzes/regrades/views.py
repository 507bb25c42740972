"""Regrades in a class, for its instructors: what is offered, the key of a question, the dry run,
applying it and taking it back.
"""

from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.accounts.models import User
from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import SchoolClass
from academy.quizzes.marking import accepted_answers
from academy.quizzes.models import RegradeRun
from academy.quizzes.regrades import (
    class_keys,
    corrections,
    effects,
    originals,
    question_changes,
    reach,
    requests,
    wrong_answers,
)
from academy.quizzes.regrades.deltas import PASS_PERCENT
from academy.quizzes.regrades.hooks import review_marks
from academy.quizzes.regrades.modes import FOR_EVERYBODY, METHODS
from academy.quizzes.regrades.subjects import Subject, find_subject, pick_assessment
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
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
        return question_store.summarise_prompt(self.question, 300)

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
    found = require_instructor_of_open_class(request, pk)
    rows = RegradeRun.objects.filter(school_class=found).select_related(
        "question", "to_version__question", "actor", "schedule__quiz"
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
        {
            "class": found,
            "offers": requests.offered(found),
            "past": past,
            "page": page,
            "gaps": list(reach.list_gaps(found)),
        },
    )


@login_required
@require_safe
@never_cache
def question(request: LoggedInRequest, pk: int, uid: str) -> HttpResponse:
    """A question with its key, how it is corrected, and the regrade that follows."""
    subject = find_subject(request, pk, uid)
    found, held, schedule = subject.school_class, subject.question, subject.schedule
    user = request.user
    may_correct = held.lesson is not None and user.is_staff and user.has_perm("lessons.view_lesson")
    wrong = wrong_answers.list_groups(found, held, schedule)
    past = found.regrades.filter(Q(schedule=schedule) | Q(schedule=None), question=held)
    page = subject.context | {
        "row": looked(subject.version),
        "marked": len(effects.attempts_of(held, found, schedule)),
        "may_correct": may_correct,
        "has_key_form": schedule and class_keys.can_correct(subject.version),
        "wrong": Paginator(wrong, PER_PAGE).get_page(request.GET.get("page")),
        "past": sorted(past.select_related("adopts"), key=lambda run: run.position),
    }
    return render(request, "quizzes/regrade/question.html", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def choose(request: LoggedInRequest, pk: int, uid: str) -> HttpResponse:
    """All modes side by side; a post makes the dry run of one."""
    subject = find_subject(request, pk, uid)
    found, held, version = subject.school_class, subject.question, subject.version
    scope: dict[str, Any] = {"schedule": subject.schedule, "to_version": version}
    refused = ""
    if request.method == "POST":
        try:
            made = requests.plan(held, found, request.POST.get("mode", ""), request.user, **scope)
        except Refused as error:
            refused = str(error)
        else:
            return redirect("class_regrades:regrade", pk, made.pk)
    row, offer = looked(version), subject.offer
    useful = METHODS
    if row.by_hand:
        useful = [*(effects.RUBRIC_MEANS if offer or is_outdated(subject) else ()), *FOR_EVERYBODY]
    drafts = [
        requests.draft_regrade(held, found, mode, **scope) for mode in useful if subject.schedule
    ]
    compared = effects.compare_rules(drafts) if drafts else []
    known = {one.mode: one for one in compared}
    page = subject.context | {
        "row": row,
        "offer": describe_own_key(version) or offer,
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
        "is_provisional": is_regrading(found),
        "pass_percent": PASS_PERCENT,
        "chosen": request.POST.get("mode", useful[0]),
    }
    return render(request, "quizzes/regrade/choose.html", page, status=422 if refused else 200)


@login_required
@require_POST
def accept(request: LoggedInRequest, pk: int, uid: str) -> HttpResponse:
    """Makes the dry run of accepting one of the wrong answers."""
    subject = find_subject(request, pk, uid)
    found, held, schedule = subject.school_class, subject.question, subject.schedule
    for group in wrong_answers.list_groups(found, held, schedule):
        if group.can_accept and request.POST.get("answer") in group.members:
            mode, reason = RegradeRun.Mode.ACCEPT_ONE, "This answer is right too."
            key = accepted_answers.describe_text_key(group.rows[0]) if schedule else ""
            made = requests.plan(
                held,
                found,
                mode,
                request.user,
                reason,
                group.version,
                group.fingerprint,
                schedule=schedule,
                accepted_key=key,
            )
            return redirect("class_regrades:regrade", pk, made.pk)
    messages.info(request, "That answer is no longer among the wrong ones.")
    return redirect("class_regrades:question", pk, uid)


@login_required
@require_safe
@never_cache
def regrade(request: LoggedInRequest, pk: int, run: int) -> HttpResponse:
    """A dry run, or what was applied, student by student."""
    found = require_instructor_of_open_class(request, pk)
    held = run_of(found, run)
    rows = effects.select_deltas(held).select_related(
        "item__attempt__user", "item__attempt__quiz", "from_version"
    )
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
    row, is_dry_run = looked(held.to_version), held.state == RegradeRun.State.PREVIEWED
    told = {
        "class": found,
        "schedule": held.schedule,
        "coming": effects.preview_applying(held) if is_dry_run else None,
        "run": held,
        "row": row,
        "effect": effects.of_deltas(held),
        "page": page,
        "means": effects.means(held.mode, by_hand=row.by_hand),
        "pass_percent": PASS_PERCENT,
        "mark_by_hand": "by_hand",
        "accepted": held.accepted and corrections.find_accepted_answer(held).get("text"),
        "is_provisional": is_dry_run and is_regrading(found),
        "original": locate_original(held, request.user),
        "offer": describe_own_key(held.to_version) if held.corrects_key else None,
        **describe_reach(found, held),
        **state_of(held),
    }
    return render(request, "quizzes/regrade/regrade.html", told)


def is_regrading(school_class: SchoolClass) -> bool:
    undoing = Q(state=RegradeRun.State.REVERTED, deltas__applied=True)
    return school_class.regrades.filter(Q(state=RegradeRun.State.APPLYING) | undoing).exists()


def locate_original(rule: RegradeRun, user: User) -> str:
    """Where the user can correct the question itself, if the rule replaces its key."""
    replaces_key = rule.mode in (RegradeRun.Mode.NEW_KEY, RegradeRun.Mode.BEST_OF)
    is_real = rule.school_class and not rule.school_class.is_sample
    return originals.locate_original(rule.to_version, user) if replaces_key and is_real else ""


def is_outdated(subject: Subject) -> bool:
    """Whether a student drew another version, even if they are still writing."""
    drawn = reach.list_versions(subject.schedule, subject.question) if subject.schedule else []
    return any(version != subject.version for version in drawn)


def describe_own_key(version: QuestionVersion) -> dict[str, Any] | None:
    """How a class's key differs from the published one."""
    published = version.corrects
    return {"changes": question_changes.changes(published, version)} if published else None


def describe_reach(school_class: SchoolClass, run: RegradeRun) -> dict[str, Any]:
    assessments = reach.list_assessments(school_class, run.question)
    if run.schedule is None:
        return {"unreached": reach.list_unreached(run, assessments)}
    same = school_class.regrades.filter(
        to_version=run.to_version, mode=run.mode, accepted=run.accepted
    )
    done = {run.schedule_id, *(other.schedule_id for other in same if other.is_in_force)}
    draws = list(reach.list_draws(run, run.schedule))
    return {
        "unreached": reach.list_unreached(run, [run.schedule]),
        "overridden": reach.find_overrides(run.schedule),
        "skippers": reach.list_skippers(run.schedule, run.question),
        "draws": draws,
        "misses_versions": not all(draw.is_covered for draw in draws),
        "variants": reach.list_variants(run, run.schedule) if run.accepted_key else [],
        "elsewhere": [schedule for schedule in assessments if schedule.pk not in done],
        "has_key_form": class_keys.can_correct(run.to_version),
    }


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
    found = require_instructor_of_open_class(request, pk)
    held = run_of(found, run)
    told = state_of(held)
    response = render(request, "quizzes/regrade/status.html", {"class": found, "run": held, **told})
    if not told["at_work"]:
        response["HX-Refresh"] = "true"
    return response


@login_required
@require_POST
def apply(request: LoggedInRequest, pk: int, run: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    held = run_of(school_class, run)
    shown = request.POST.get("shown", "").split()
    previewed = {id for id in shown if not held.variants or id in held.variants}
    if previewed != set(request.POST.getlist("variants")):
        messages.info(
            request, "You changed the variants, so check this dry run and apply it again."
        )
        return change_scope(request, pk, run)
    try:
        coming = effects.preview_applying(held)
        with review_marks(request, school_class, coming, title="Apply the regrade"):
            applied = requests.apply(run, actor=request.user, reason=request.POST.get("reason", ""))
        if "original" in request.POST and applied.is_in_force and not held.is_in_force:
            originals.correct_and_report(request, held.to_version)
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("class_regrades:regrade", pk, run)


@login_required
@require_POST
def revert(request: LoggedInRequest, pk: int, run: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    held = run_of(school_class, run)
    try:
        coming = effects.preview_undoing(held)
        with review_marks(request, school_class, coming, title="Undo the regrade"):
            requests.revert(run, actor=request.user, reason=request.POST.get("reason", ""))
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("class_regrades:regrade", pk, run)


@login_required
@require_POST
def discard(request: HttpRequest, pk: int, run: int) -> HttpResponse:
    held = run_of(require_instructor_of_open_class(request, pk), run)
    try:
        requests.discard(held.pk)
    except RegradeRun.DoesNotExist as error:
        raise Http404("This regrade does not exist.") from error
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("class_regrades:regrade", pk, run)
    messages.success(request, "Discarded the dry run. No mark was changed.")
    if held.schedule_id:
        return redirect("quiz_management:questions", pk, held.schedule_id)
    return redirect(reverse("class_regrades:regrades", args=[pk]))


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def correct_key(request: HttpRequest, pk: int, uid: str) -> HttpResponse:
    """Takes the class's own key, and leads on to the choice of a method."""
    subject = find_subject(request, pk, uid)
    if subject.schedule is None or not class_keys.can_correct(subject.version):
        raise Http404("This class has no such key to correct.")
    form = class_keys.KeyForm(subject.version, request.POST or None)
    if form.is_valid():
        version = class_keys.store_key(subject.school_class, subject.version, form.corrected)
        query = {"assessment": subject.schedule.pk, "version": version.n}
        return redirect(reverse("class_regrades:choose", args=[pk, uid], query=query))
    page = subject.context | {"row": looked(subject.version), "form": form}
    return render(request, "quizzes/regrade/key.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def change_scope(request: LoggedInRequest, pk: int, run: int) -> HttpResponse:
    """Replaces a dry run with one that covers another `version` too, or other `variants`."""
    rule = run_of(require_instructor_of_open_class(request, pk), run)
    try:
        scope = read_scope(request, rule) | {"reason": request.POST.get("reason", rule.reason)}
        requests.discard(run)
        run = requests.plan_again(rule, request.user, **scope).pk
    except RegradeRun.DoesNotExist as error:
        raise Http404("This regrade does not exist.") from error
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("class_regrades:regrade", pk, run)


def read_scope(request: HttpRequest, rule: RegradeRun) -> dict[str, Any]:
    if rule.schedule is None:
        raise Refused("This regrade covers the whole class.")
    if rule.accepted and not rule.accepted_key:
        return {}
    if not rule.accepted_key:
        drawn = reach.list_versions(rule.schedule, rule.question)
        added = [version.pk for version in drawn if str(version.n) == request.POST.get("version")]
        return {"versions": rule.versions + added}
    if "all" in request.POST:
        return {"variants": []}
    dealt = {variant.id for variant in reach.list_variants(rule, rule.schedule)}
    if not (ticked := dealt.intersection(request.POST.getlist("variants"))):
        raise Refused("Tick at least one variant.")
    return {"variants": sorted(ticked)}


@login_required
@require_POST
def extend(request: LoggedInRequest, pk: int, run: int) -> HttpResponse:
    """Previews the same regrade as a rule of another `assessment`."""
    found = require_instructor_of_open_class(request, pk)
    held = run_of(found, run)
    assessments = reach.list_assessments(found, held.question)
    schedule = pick_assessment(assessments, request.POST.get("assessment"))
    try:
        run = requests.plan_again(held, request.user, schedule=schedule).pk
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("class_regrades:regrade", pk, run)
