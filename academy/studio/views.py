"""The pages of the studio. `actions` changes things."""

import uuid
from typing import Any

from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.text import Truncator
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.quizzes.attempts import endings
from academy.quizzes.pages import assignments
from academy.quizzes.pages.attempts import asks
from academy.quizzes.pages.drafts import item_of
from academy.studio import board, briefs, estimates, gallery_entries, judgements, passes
from academy.studio.chapters import pages as chapter_pages
from academy.studio.clients import pages as client_pages
from academy.studio.models import Commission, Design, Judgement
from academy.studio.workspaces import Workspace, in_workspace
from labs.catalog.studio.free_play import FREE_PLAY
from labs.pages.cards import Card
from labs.users import AnyUser


def list_cards(user: AnyUser) -> list[Card]:
    """The briefs that are offered to this user, without the shop's chapters."""
    tasks = briefs.offered(user)
    designs, passed = listed(user, tasks), passes.list_passed(user)
    cards = [card(task, designs, passed) for task in tasks.values() if not task.brief.chapter]
    return [client_pages.make_card(user, passed), *cards]


def list_own_designs(user: AnyUser) -> list[tuple[Any, ...]]:
    """The `listed` designs that are neither answers nor chapters."""
    rows = listed(user, briefs.offered(user))
    return [row for row in rows if row[0].item_id is None and not row[0].is_chapter]


def card(task: briefs.Task, designs: list[tuple[Any, ...]], passed: set[str]) -> Card:
    """Until the brief is `passed`, its state is that of the best of the `listed` designs."""
    slug = task.brief.slug
    verdicts = [verdict or {} for design, _, verdict in designs if design.slug == slug]
    best = max((one["mark_percent"] for one in verdicts if one.get("days")), default=None)
    if slug in passed:
        state = "Passed"
    elif best is None:
        state = "Started" if verdicts else ""
    else:
        state = f"Best design: {best} %"
    return Card(
        kind="brief",
        slug=slug,
        url=reverse("studio:brief", args=[slug]),
        title=task.brief.title,
        summary=f"{opening(task.story)} The budget is ${task.brief.budget_dollars:,} a month.",
        state=state,
        done=slug in passed,
    )


def opening(story: str) -> str:
    """The whole sentences that fit on a card, or else the beginning of the first."""
    start = Truncator(story).words(24)
    return start if start == story else "".join(start.rpartition(". ")[:2]).strip() or start


@require_safe
@never_cache
def brief(request: HttpRequest, slug: str) -> HttpResponse:
    task = task_or_404(request, slug)
    if task.brief.chapter:
        return chapter_pages.show_opening(request, task.brief)
    page = {
        "task": task,
        "designs": listed(request.user, {slug: task}, slug=slug, item=None),
        "why_limited": briefs.why_limited(request.user, slug),
    }
    return render(request, "studio/brief.html", page)


def task_or_404(request: HttpRequest, slug: str) -> briefs.Task:
    if task := briefs.find(request.user, slug):
        return task
    raise Http404("There is no such brief.")


def listed(user: AnyUser, tasks: dict[str, briefs.Task], **only: Any) -> list[tuple[Any, ...]]:
    """The user's designs, each with its task and the last verdict that covers all days. Those for
    a graded brief are included, because they count for its card.
    """
    judged = Judgement.objects.filter(user=user.pk, design__slug__in=tasks)
    verdicts = {
        design: verdict
        for design, slug, brief, verdict in judged.values_list(
            "design", "design__slug", "brief", "verdict"
        )
        if judgements.covers(brief, tasks[slug].brief)
    }
    is_own = Q(item=None) | Q(item__attempt__quiz__task__gt="")
    own = Design.objects.filter(is_own, user=user.pk, brief={}, **only).defer("drawing", "estimate")
    return [(one, tasks.get(one.slug), verdicts.get(one.pk)) for one in own]


@require_safe
@never_cache
@asks
def answer(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Leads from a question of one's own attempt to its board."""
    item = item_of(request, pk, slot)
    if "studio_brief" not in item.dealt:
        raise Http404("This question asks for no design.")
    asked = briefs.asked_by(item.question_version, item.dealt).brief
    about = {"user": request.user, "name": asked.title, "slug": asked.slug}
    return redirect(Design.objects.get_or_create(item=item, defaults=about)[0])


@require_safe
@in_workspace
def design(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    found = workspace.design
    page: dict[str, Any] = {"workspace": workspace, "design": found, "task": workspace.task}
    page["is_practice"] = not workspace.is_marked
    if found.item:
        attempt = page["attempt"] = found.item.attempt
        endings.finalize(attempt.pk)
        attempt.refresh_from_db()
    if workspace.is_own or found.item:
        page["sheet"] = estimates.sheet(found.estimate)
    if workspace.can_change:
        page |= judgement_context(workspace) | sharing_context(request, workspace)
    elif found.item is None:
        shared = judgements.newest(workspace)
        page["shared_verdict"] = shared and shared.drawing == workspace.drawing and shared.verdict
    if chapter_pages.has_chapter_page(request, workspace):
        return chapter_pages.show_design(request, workspace, page)
    shown = board.data(workspace)
    if chapter_pages.WORKBENCH in request.GET or workspace.task.brief.slug == FREE_PLAY.slug:
        return render(request, "studio/design.html", page | {"board": shown})
    page["board"] = board.calm(shown)
    is_own_brief = found.brief and workspace.is_own
    if is_own_brief and (commission := Commission.objects.filter(design=found).first()):
        return client_pages.show_commission(request, workspace, commission, page)
    return render(request, "studio/design.html", page)


def sharing_context(request: HttpRequest, workspace: Workspace) -> dict[str, Any]:
    key = workspace.design.share_key
    return {
        "workspace": workspace,
        "link": key and request.build_absolute_uri(reverse("studio:shared", args=[key])),
        "enrolments": gallery_entries.enrolments_of(request.user),
    }


def judgement_context(workspace: Workspace) -> dict[str, Any]:
    found = judgements.newest(workspace)
    is_earlier = found and found.conditions != judgements.conditions(workspace.judged_brief)
    return {
        "workspace": workspace,
        "judgement": found,
        "by_earlier_rules": is_earlier,
        "is_practice": not workspace.is_marked,
    }


@require_safe
@in_workspace
def judgement(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """The place in the queue, the progress or the verdict. It asks again while there is none."""
    return show_judgement(request, judgement_context(workspace))


def show_judgement(request: HttpRequest, page: dict[str, Any]) -> HttpResponse:
    response = render(request, "studio/parts/judgement.html", page)
    return (
        assignments.announce_result(response)
        if page["judgement"] and not page["judgement"].is_open
        else response
    )
