"""What the page of an attempt asks while one works on it: keep an answer."""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from typing import Any

from django.core.exceptions import ObjectDoesNotExist
from django.http import HttpRequest, JsonResponse
from django.shortcuts import get_object_or_404
from django.template.loader import render_to_string
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import AttemptOver, Conflict
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import presentation
from academy.quizzes.pages.attempts import not_yours, own, read_event_ids, whole
from lessons.questions.model import Unreadable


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
    """Fields of one question, its `rev`, `event`, which is the browser's id for this answer, and
    `follows`, the ids of the page's earlier saves that got no reply.

    200 {rev, answered, heard}: kept, and how a number was read that was typed otherwise; 409 {text,
    rev, html, stored}: another answer is stored, as html to go on with and to look at; 410 {text}:
    over; 422 {text}: cannot be read.
    """
    fields = presentation.fields_of(request.POST, slot)
    rev = fields.get("rev", [""])[0]

    def read(item: AttemptItem) -> Sent:
        return identify(request.POST, presentation.read(item, fields), whole(rev))

    if not request.user.is_authenticated:
        raise not_yours(request, pk)
    try:
        kept = lifecycle.save_read(pk, request.user, slot, read)
    except ObjectDoesNotExist as error:
        raise not_yours(request, pk) from error
    except Unreadable as error:
        return JsonResponse({"text": str(error)}, status=422)
    except Conflict as conflict:
        stored = AttemptItem.objects.select_related("question_version__question").get(
            pk=conflict.items[0].pk
        )
        row = presentation.asked(stored)
        html = render_to_string(row.template, part(row), request)
        shown = render_to_string(
            row.template, part(row) | {"locked": True, "name": f"{row.name}-stored"}, request
        )
        return JsonResponse(
            {"text": str(conflict), "rev": stored.draft_rev, "html": html, "stored": shown},
            status=409,
        )
    except AttemptOver as over:
        return JsonResponse({"text": str(over)}, status=410)
    return JsonResponse(
        {
            "rev": kept.draft_rev,
            "answered": presentation.is_answered(kept),
            "heard": heard(presentation.read(kept, fields), fields),
        }
    )


def heard(answer: object, fields: Mapping[str, Sequence[str]]) -> str:
    """How a number was read that is kept otherwise than it was typed."""
    typed = next(iter(fields.get("value", ())), "").strip()
    return f"Read as {answer}." if typed and isinstance(answer, str) and answer != typed else ""


def part(row: presentation.Row) -> dict[str, object]:
    """The context of a type's template."""
    return {
        name: getattr(row, name)
        for name in ("question", "name", "view", "locked", "said", "show_key", "key", "item")
    }


def identify(fields: Mapping[str, Any], answer: Any, base_rev: int) -> Sent:
    """An answer with the ids that its request has in `event` and `follows`."""
    return Sent(
        answer=answer,
        base_rev=base_rev,
        client_event_id=next(iter(read_event_ids(fields.get("event"))), None),
        follows=read_event_ids(fields.get("follows")),
    )
