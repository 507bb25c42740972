"""Practice marks one question at a time, with hints and solutions (see `feedback`), before the
rest is handed in. Whoever was told the answer to a variant can try again with another.

The earlier variants are kept with their revision numbers. An answer from a tab that still shows one
is checked against it, but never stored.
"""

import uuid
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from academy.quizzes.attempts import challenges, lifecycle, tries
from academy.quizzes.homework import jobs as homework
from academy.quizzes.marking import marks
from academy.quizzes.models import AttemptItem, State
from academy.quizzes.pages import assignments, attempts, feedback, presentation, steps
from academy.quizzes.pages.drafts import OUTDATED, item_of, part
from academy.quizzes.pages.labs import seen
from academy.quizzes.schedules import policy, visibility
from academy.site.refusals import Refused
from labs.engine.errors import LabError
from labs.models import Run
from labs.users import require_user
from lessons.questions.model import Unreadable

NOT_NOW = "You can check single answers only in practice, while the attempt is in progress."


@require_POST
@never_cache
def check(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """A piece of the page for htmx. Everybody else gets a page, after all answers of the form were
    saved.
    """
    item = item_of(request, pk, slot)
    if steps.is_requested(request):
        if why := why_no_check(item) or OUTDATED * item.was_dealt_since(read_rev(request, item)):
            return steps.refuse(why)
        return steps.play(request, item.question_version, item.dealt, f"q{slot}")
    piece = request.htmx  # type: ignore[attr-defined]
    is_help_alone = request.POST.get("check") in tries.HELP and "submit_key" not in request.POST
    if (
        not (piece or is_help_alone)
        and item.attempt.practice
        and item.attempt.state == State.IN_PROGRESS
    ):
        answers = attempts.in_form(request, attempts.items_of(item.attempt))
        if trouble := attempts.save_all(request, item.attempt, answers):
            return trouble
        item = item_of(request, pk, slot)
    context = {"item": item, "attempt": item.attempt, "is_in_form": piece, "takes_focus": True}
    context |= said_to(request, item)
    template = "quizzes/parts/checked.html" if piece else "quizzes/checked.html"
    return assignments.announce_result(render(request, template, context))


def why_no_check(item: AttemptItem) -> str:
    attempt = item.attempt
    if attempt.practice and (why := visibility.why_no_feedback(attempt)):
        return why
    is_practising = attempt.practice and attempt.state == State.IN_PROGRESS
    return "" if is_practising and presentation.asked(item).is_checked else NOT_NOW


def read_rev(request: HttpRequest, item: AttemptItem) -> int:
    return attempts.whole(request.POST.get(f"q{item.slot}-rev", str(item.draft_rev)))


def said_to(request: HttpRequest, item: AttemptItem) -> dict[str, Any]:
    """`refused`, why nothing is said; `waits`, while a worker finds out; or `row`."""
    if why := why_no_check(item):
        return {"refused": why}
    rev = read_rev(request, item)
    if is_outdated := item.was_dealt_since(rev):  # judged as it was shown, but not recorded
        item.dealt = next(dealt for last_rev, dealt, *_ in item.earlier_deals if rev <= last_rev)
        if item.dealt is None:
            return {"refused": OUTDATED}
    elif (wanted := request.POST.get("check", "")) in tries.HELP and item.tries:
        return {"row": feedback.give_help(item, wanted)}
    try:
        answer = presentation.read(item, presentation.fields_of(request.POST, item.slot))
        if challenges.is_challenge(item):
            return said_to_runs(item, answer)
        if answer is None:
            return {"refused": feedback.BLANK}
        if is_outdated:
            return {"row": presentation.checked(item, answer)}
        marks.mark(item, answer)  # an answer that cannot be marked is no try
    except (Unreadable, LabError) as error:
        return {"refused": str(error)}
    note_check(item, answer)
    return {"row": feedback.build_row(item)}


def note_check(item: AttemptItem, answer: Any) -> None:
    lifecycle.note_check(item, answer, policy.now())
    if not item.attempt.is_review:
        homework.follow_work(item.attempt.user_id, item.attempt.quiz.name)


def said_to_runs(item: AttemptItem, answer: Any) -> dict[str, Any]:
    """Of a challenge: what a replay says of the run that counts, else of the newest."""
    found = challenges.begun(item)
    if not found:
        return {"refused": "Try the challenge before you check your answer."}
    counting = challenges.counting(found, (answer or {}).get("run", ""))
    looked = counting.chosen if counting.is_chosen else counting.met or found[0]
    if looked is None:
        return {"refused": "The try that you chose was deleted."}
    verdict = seen(item, Run.objects.get(pk=looked.id), ask=True)
    if not verdict:
        return {"waits": True}
    if isinstance(verdict, str):
        return {"refused": verdict}
    if verdict.outcome == "fault":
        return {"refused": "This try cannot be checked, because the lab has a fault."}
    note_check(item, answer)
    return {"row": presentation.checked_run(item, answer, looked, verdict)}


@require_POST
@never_cache
def again(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Another variant: {rev, html, prompt} for the script of the page, 409 {text} where there
    is none. Everybody else is led back to it.
    """
    is_varied = presentation.asked(item_of(request, pk, slot)).deals_again
    wants_json = request.headers.get("X-Requested-With") == "fetch"
    try:
        if not is_varied:
            raise Refused("This question has no other variants.")
        item = lifecycle.deal_again(pk, require_user(request.user), slot)
    except Refused as refused:
        if wants_json:
            return JsonResponse({"text": str(refused)}, status=409)
        messages.error(request, str(refused))
        return redirect("quizzes:attempt", pk)
    if not wants_json:
        return redirect(f"{reverse('quizzes:attempt', args=[pk])}#q{slot}")
    row = presentation.asked(item)
    html = render_to_string(row.template, part(row), request)
    return JsonResponse({"rev": item.draft_rev, "html": html, "prompt": row.prompt})
