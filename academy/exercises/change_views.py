"""Practising “Which change caused this failure?”, and watching the run of such a question."""

import uuid
from typing import Any

import msgspec
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods
from django_htmx.http import HttpResponseClientRefresh

from academy.exercises import solutions
from academy.exercises.access import may_read_solutions
from academy.exercises.models import Submission
from academy.judging import requests
from academy.judging.models import OPEN
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import presentation
from academy.quizzes.pages.attempts import asks
from academy.quizzes.pages.drafts import item_of
from academy.quizzes.pages.replays import find_feedback
from academy.site.refusals import Refused
from labs.exercises import registry
from labs.exercises.changes import pools
from labs.exercises.changes.model import ChangeQuestion
from labs.live import sandbox_workers
from labs.pages.player import player_context
from labs.runs import recordings
from labs.users import AnyUser, require_user
from lessons.item_bank import question_store
from lessons.item_bank.homework_questions import parse_change_question
from lessons.questions.changes import STORED, deal_change, read_change
from lessons.questions.model import VARIANT, Unreadable


def explain_refusal(user: AnyUser, slug: str) -> str:
    """Practice shows our reference, so it opens with the solution."""
    return "" if may_read_solutions(user) else solutions.explain_refusal(user, registry.find(slug))


def list_practice(slug: str, slot: int) -> list[dict[str, Any]]:
    """In an order that says nothing about the keys. Raises Http404 if it has no such slot."""
    pool = pools.load_pool(slug, for_marks=False) if slug in pools.list_slugs() else []
    if not 1 <= slot <= len(pool):
        raise Http404("There is no such question.")
    return sorted(map(deal_change, pool), key=lambda dealt: dealt[VARIANT]["id"])


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def practise(request: HttpRequest, slug: str, slot: int = 1) -> HttpResponse:
    """Nothing is stored."""
    deals = list_practice(slug, slot)
    page: dict[str, Any] = {"exercise": registry.find(slug), "number": slot, "count": len(deals)}
    if refusal := explain_refusal(request.user, slug):
        return render(request, "exercises/changes.html", page | {"refusal": refusal})
    question, dealt, answer = parse_change_question(slug), deals[slot - 1], None
    kind = question_store.get_question_type(question)
    try:
        answer = kind.read(question, dealt, presentation.fields_of(request.POST, 1))
    except Unreadable as error:
        messages.error(request, str(error))
    if answer:
        mark = kind.grade(question, dealt, answer)
        page |= {"said": {one.id: one for one in mark.said}, "key": kind.key_view(question, dealt)}
    page |= {"question": question, "kind": kind, "view": kind.view(question, dealt, answer)}
    return render(request, "exercises/changes.html", page | {"next": slot % len(deals) + 1})


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def watch_practice(request: HttpRequest, slug: str, slot: int) -> HttpResponse:
    asked = read_change(list_practice(slug, slot)[slot - 1])
    back = reverse("exercises:changes", args=[slug, slot])
    return redirect(back) if explain_refusal(request.user, slug) else watch(request, asked, back)


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@asks
def watch_answer(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    item = item_of(request, pk, slot)
    row, _ = find_feedback(item)
    if STORED not in item.dealt or not (row and row.show_key):
        raise Http404("There is no run to watch.")
    back = reverse("quizzes:attempt", args=[pk], fragment=f"q{slot}")
    return watch(request, read_change(item.dealt), back, item)


def watch(
    request: HttpRequest, asked: ChangeQuestion, back: str, item: AttemptItem | None = None
) -> HttpResponse:
    """A POST has a sandbox worker record the run, which a GET then shows."""
    user = require_user(request.user)
    wanted = Submission(
        user=user,
        slug=asked.slug,
        item=item,
        kind=Submission.Kind.CHANGE,
        source=asked.key.apply(asked.listing),
        case=msgspec.json.decode(msgspec.json.encode(asked.case)),
    )
    same = Submission.objects.filter(user=user, item=item, kind=wanted.kind, case=wanted.case)
    same = same.filter(source=wanted.source)
    if request.method == "POST":
        try:
            with transaction.atomic():
                requests.lock_user(user.pk)
                same.filter(run=None).exclude(state__in=OPEN).delete()
                if not same.exists():
                    recordings.make_room(user.pk)
                    requests.ask(wanted)
            return redirect(request.path)
        except Refused as refused:
            messages.error(request, str(refused))
    if (submission := same.select_related("run").first()) is None:
        return redirect(back)
    if request.htmx:  # type: ignore[attr-defined]
        return HttpResponse(status=204) if submission.is_open else HttpResponseClientRefresh()
    page: dict[str, Any] = {"asked": asked, "back": back, "submission": submission}
    page |= {"old_code": asked.listing.split("\n")[asked.key_line - 1].strip()}
    if (run := submission.run) and not submission.is_open:
        failure = asked.story.parts[-1].row
        page |= {"failure": failure} | player_context(
            user, run.lab, run.scenario, name="change", run=run, opens_at_us=failure.t_us
        )
    return render(
        request, "exercises/change_run.html", page | {"sandbox": sandbox_workers.status()}
    )
