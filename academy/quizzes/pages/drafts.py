"""The requests with which the script of an attempt's page saves answers and hands them in.

Each answer is a draft with a revision number. The reply to a save, for each slot, is one of:

    200 {rev, answered, unreadable, heard}   saved; `heard` says how it was read, or why it was not
    409 {text, rev, html, stored}            another page saved another answer; the student chooses
    410 {text}                               the attempt is over

A retry has the same `event`, and is confirmed again even after the attempt has ended. If the stored
draft is one of the saves in `follows`, a stale revision is no conflict, so an urgent save need not
wait for the previous reply.

A draft holds what its type has read, such as 1500, and `typed` the fields as they were typed, such
as "1.5 s". An unreadable answer is a null draft with `typed`, so types and statistics see a blank,
and an earlier draft never counts in its place.
"""

import re
import uuid
from collections.abc import Collection, Mapping
from functools import partial
from typing import Any

from django.core.exceptions import ObjectDoesNotExist
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import AttemptOver, Conflict
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import attempts, presentation
from academy.quizzes.pages.attempts import not_yours, own

OUTDATED = "Another tab has new values for this question, so this answer does not count. Reload."
REVISION = re.compile(r"q([1-9][0-9]{0,3})-rev")


def item_of(request: HttpRequest, pk: uuid.UUID, slot: int) -> AttemptItem:
    attempt = own(request, pk)
    return get_object_or_404(
        AttemptItem.objects.select_related("question_version__question", "attempt"),
        attempt=attempt,
        slot=slot,
    )


@require_POST
@never_cache
def draft(request: HttpRequest, pk: uuid.UUID, slot: int) -> JsonResponse:
    """Fields of one question, its `rev`, `event`, which is the browser's id for this save, and
    `follows`, the ids of the page's earlier saves that got no reply.
    """
    outcome = save_answers(request, pk, [slot])[slot]
    status = outcome.pop("status")
    return JsonResponse(outcome, status=status)


@require_POST
@never_cache
def save_together(request: HttpRequest, pk: uuid.UUID) -> JsonResponse:
    """The same for every question whose `rev` is among the fields, so that no answer waits in the
    browser for a free connection.
    """
    slots = sorted(int(found[1]) for found in map(REVISION.fullmatch, request.POST) if found)
    return JsonResponse({"answers": save_answers(request, pk, slots)})


@require_POST
@never_cache
def submit(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    """The whole form. A script gets {url}, the page to open next, or {answers} if one of them could
    not be saved.
    """
    if request.headers.get("Accept") != "application/json":
        return attempts.submit(request, pk)
    url = reverse("quizzes:attempt", args=[pk])
    if attempts.try_to_hand_in(request, pk):
        return JsonResponse({"url": url})
    answers = save_answers(request, pk, None)
    if any(outcome["status"] != 200 for outcome in answers.values()):
        return JsonResponse({"answers": answers})
    if request.POST.get("do") == "submit":
        return JsonResponse({"url": f"{url}?{attempts.CONFIRM}"})
    attempts.tell_saved(request, [slot for slot in answers if answers[slot]["unreadable"]])
    return JsonResponse({"url": url})


def save_answers(
    request: HttpRequest, pk: uuid.UUID, slots: Collection[int] | None
) -> dict[int, Any]:
    if not request.user.is_authenticated:
        raise not_yours(request, pk)
    try:
        saved = lifecycle.save_many(pk, request.user, slots, partial(attempts.read_sent, request))
    except ObjectDoesNotExist as error:
        raise not_yours(request, pk) from error
    return {slot: describe_outcome(request, outcome) for slot, outcome in saved.items()}


def describe_outcome(request: HttpRequest, outcome: lifecycle.Outcome) -> dict[str, Any]:
    """The outcome has a `status`, and with it:

    200 {rev, answered, unreadable, heard}: it is stored; `heard` says how it was read, or why not.
    409 {text, rev, html, stored, answered, unreadable, heard}: another answer is stored, as HTML to
    go on with and to look at.
    410 {text}: the attempt is over.
    """
    if isinstance(outcome, Conflict):
        stored = outcome.items[0]
        row = presentation.asked(stored)
        html = render_to_string(row.template, part(row), request)
        shown = render_to_string(
            row.template, part(row) | {"locked": True, "name": f"{row.name}-stored"}, request
        )
        both = {"status": 409, "text": str(outcome), "html": html, "stored": shown}
        return both | describe_draft(stored)
    if isinstance(outcome, AttemptOver):
        return {"status": 410, "text": str(outcome)}
    rev = attempts.whole(request.POST.get(f"q{outcome.slot}-rev", ""))
    if outcome.was_dealt_since(rev):
        return {"status": 200} | describe_draft(outcome) | {"rev": rev, "heard": OUTDATED}
    return {"status": 200} | describe_draft(outcome)


def describe_draft(item: AttemptItem) -> dict[str, Any]:
    return {
        "rev": item.draft_rev,
        "answered": presentation.is_answered(item),
        "unreadable": item.draft is None and item.typed is not None,
        "heard": item.typed["note"] if item.typed else "",
    }


def part(row: presentation.Row) -> dict[str, object]:
    """The context of a type's template."""
    return {
        name: getattr(row, name)
        for name in ("question", "name", "view", "locked", "said", "show_key", "key", "item")
    }


def identify(fields: Mapping[str, Any], answer: Any, base_rev: int) -> Sent:
    """An answer with the ids that its request has in `event` and `follows`."""
    return Sent(answer=answer, base_rev=base_rev, **attempts.read_ids(fields))
