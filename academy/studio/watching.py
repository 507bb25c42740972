"""Watching the run in which the judge saw a design miss a day.

It becomes an ordinary run of the asker's own, with the judge's drawing, seed and turn. Its brief
has that one day open, so the run tells the times and strengths of that day and of no other.
"""

import uuid
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_POST
from msgspec import UNSET
from msgspec.structs import replace

from academy.accounts.models import User
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, AttemptItem
from academy.quizzes.schedules import visibility
from academy.studio import briefs, judgements, workspaces
from academy.studio.limits import surveys
from academy.studio.workspaces import Workspace, in_workspace
from labs import runs
from labs.catalog.studio import LAB
from labs.catalog.studio.board import parameters
from labs.catalog.studio.brief import ORDINARY, Brief
from labs.catalog.studio.design import read, read_design
from labs.models import Run
from labs.places import Kind, Place
from labs.studio.judge import as_judged
from labs.users import require_user
from lessons.questions.briefs import deals_briefs

NO_SUCH_DAY = "The verdict has no such missed scenario."


@require_POST
@in_workspace
def of_design(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    found = judgements.newest(workspace)
    if found is None:
        raise Http404(NO_SUCH_DAY)
    brief, place = read(found.brief, Brief), Place.at(Kind.DESIGN, workspace.design.pk)
    so_far = found.verdict or found.progress
    return watch(request, found.drawing, brief, so_far, place, back=workspace.url)


@require_POST
def of_answer(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """For its student once the feedback is released, and for the staff of its class."""
    items = AttemptItem.objects.filter(dealt__has_key="studio_brief", attempt__state__in=OVER)
    item = get_object_or_404(items, attempt=pk, slot=slot)
    attempt = item.attempt
    if attempt.user_id != request.user.pk:
        back = workspaces.handed_in(request.user, pk, slot).url
    elif visibility.disclose_attempt(attempt).narrow(item.question_version)["feedback"]:
        back = reverse("quizzes:attempt", args=[pk])
    else:
        raise Http404(NO_SUCH_DAY)
    row = next(row for row in marks.graded([attempt])[pk] if row.item.slot == slot)
    if (
        row.grade is None
        or row.final is None
        or not row.final.answer
        or "verdict" not in row.grade.facts
    ):
        raise Http404(NO_SUCH_DAY)
    marked_by = row.grade.question_version
    version = item.question_version if deals_briefs(marked_by) else marked_by
    brief = briefs.asked_by(version, item.dealt).brief
    if briefs.why_limited(request.user, brief.slug) == briefs.IN_EXAM:
        messages.error(request, f"{briefs.IN_EXAM} You can watch this run when that is over.")
        return redirect(back)
    return watch(request, row.final.answer, brief, row.grade.facts["verdict"], "answer", back)


def find_brief(workspace: Workspace, name: object) -> Brief:
    """The brief with which a board plays this scenario. A hidden one opens to a student whose
    design has missed it, and so does one in which their drawing gave way beyond its limits.
    """
    brief = workspace.task.brief
    if not workspace.is_own or name in (None, ORDINARY, *(day.name for day in brief.public().days)):
        return brief
    found = judgements.newest(workspace)
    if found and find_missed(found.verdict or found.progress, name):
        return open_only(read(found.brief, Brief), name)
    is_own_shop = workspace.design.is_of_shop and not workspace.design.item
    if is_own_shop and (
        survey := surveys.find_latest(workspace.user, workspace.drawing, brief.slug)
    ):
        days = tuple(one.scenario for one in survey.list_breaking() if one.scenario)
        return open_only(replace(brief, days=days, chapter=UNSET), name)
    return brief


def find_missed(verdict: dict[str, Any], name: object) -> dict[str, Any] | None:
    missed = (day for day in verdict.get("days", []) if day.get("cause"))
    return next((day for day in missed if day["name"] == name), None)


def open_only(brief: Brief, name: object) -> Brief:
    """Without its chapter, which needs its own scenario."""
    opened = tuple(replace(day, hidden=False) for day in brief.days if day.name == name)
    return replace(brief, days=opened, chapter=UNSET)


def watch(
    request: HttpRequest,
    drawing: dict[str, Any],
    brief: Brief,
    verdict: dict[str, Any],
    place: str,
    back: str,
) -> HttpResponse:
    """Leads to the run of the `day` that the form names."""
    if (result := find_missed(verdict, request.POST.get("day", ""))) is None:
        raise Http404(NO_SUCH_DAY)
    shown = briefs.drop_secrets(open_only(brief, result["name"]))
    settings = parameters(as_judged(read_design(drawing)), shown)
    try:
        run = run_of(require_user(request.user), settings, result, place)
    except runs.RunRequestRefused as refused:
        messages.error(request, refused.text)
        return redirect(back)
    return redirect("labs:run", run.pk)


@transaction.atomic
def run_of(user: User, settings: dict[str, Any], result: dict[str, Any], place: str) -> Run:
    """A run that was made for this day before and left unchanged is used again. Raises Refused."""
    name, seed = f"Missed: {result['title']}", result["seed"]
    script = [("rehearse", {"day": 1, "turn": result["turn"] + 1})] * len(settings["brief"]["days"])
    earlier = Run.objects.filter(owner=user, place=place, name=name, seed=seed, parameters=settings)
    for run in earlier.filter(lab_version=LAB.version):
        if [(one.action, one.args) for one in runs.log_of(run)] == script:
            return run
    run = runs.create(user, LAB.slug, parameters=settings, seed=seed, place=place)
    Run.objects.filter(pk=run.pk).update(name=name)
    for action, args in script:
        command: dict[str, Any] = {"at_us": 0, "action": action, "args": args, "branch": False}
        runs.append(user, run.pk, client_id=uuid.uuid4(), revision=0, **command)
    return run
