"""The page of a commission, and the card that leads to it."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse

from academy.studio import board
from academy.studio.chapters.changes import list_changes
from academy.studio.clients.commissions import Stage, list_commissions
from academy.studio.models import SENTENCE_MAX, Commission
from academy.studio.workspaces import Workspace
from labs.catalog.studio.brief import EVENING, HOURS
from labs.catalog.studio.design import read_design
from labs.pages.cards import Card
from labs.studio import library
from labs.studio.dealt.pools import PRACTICE_SLUG, PRACTICE_TITLE
from labs.studio.ladder import list_open
from labs.users import AnyUser

ESTIMATED = ("requests_per_s", "machines", "cost_dollars")
EASY_CHAPTER, LAST_CHAPTER = "shop-6", "shop-9"  # the board offers what these have opened


def make_card(user: AnyUser, passed: set[str]) -> Card:
    is_done = PRACTICE_SLUG in passed
    return Card(
        kind="brief",
        slug=PRACTICE_SLUG,
        url=reverse("studio:brief", args=[PRACTICE_SLUG]),
        title=PRACTICE_TITLE,
        summary="A client tells you what they need, and you begin with an empty board. Each "
        "student gets another client.",
        state="Passed" if is_done else "Started" * list_commissions(user).exists(),
        done=is_done,
    )


def show_commission(
    request: HttpRequest, workspace: Workspace, commission: Commission, page: dict[str, Any]
) -> HttpResponse:
    """`page` is the context of the studio's own page."""
    brief, sheet = workspace.task.brief, page["sheet"]
    parts, settings = list_open(
        library.briefs()[EASY_CHAPTER if commission.is_easy else LAST_CHAPTER]
    )
    shown: dict[str, Any] = page["board"] | {"trouble": brief.days[-1].name}
    shown["palette"] |= {"open": [*parts, *settings], "new": []}
    first = commission.first_drawing or None
    more = {
        "commission": commission,
        "brief": brief,
        "board": shown,
        "numbers": [row for row in sheet["numbers"] if row[0] in ESTIMATED],
        "mean_percent": round(sum(EVENING) / HOURS),
        "is_changed": commission.stage in (Stage.ADAPTING, Stage.ADAPTED),
        "is_passed": commission.stage in (Stage.PASSED, Stage.ADAPTED),
        "starts": {"own": first, "passed": first if commission.stage == Stage.PASSED else None},
        "others": list_commissions(request.user).exclude(pk=commission.pk),
        "sentence_max": SENTENCE_MAX,
    }
    return render(request, "studio/clients/commission.html", page | more)


def show_summary(
    request: HttpRequest, workspace: Workspace, commission: Commission, page: dict[str, Any]
) -> HttpResponse:
    """What the student changed, and what they wrote about it."""
    before, after = read_design(commission.first_drawing), read_design(workspace.drawing)
    more = {
        "workspace": workspace,
        "commission": commission,
        "brief": workspace.task.brief,
        "board": board.calm(board.picture("Your design", workspace.drawing, workspace.task.brief)),
        "changes": list_changes(before, after),
        "sentence_max": SENTENCE_MAX,
    }
    return render(request, "studio/clients/summary.html", page | more)
