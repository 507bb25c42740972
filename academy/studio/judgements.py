"""Asking the judge of designs: for a student, and for the marks of quizzes."""

from datetime import datetime, timedelta
from hashlib import blake2b
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from academy.judging import requests
from academy.judging.models import OPEN, State
from academy.quizzes.models import AttemptItem
from academy.site.refusals import Refused
from academy.studio.chapters.gains import find_start_percent
from academy.studio.models import Judgement
from academy.studio.workspaces import Workspace
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain
from labs.engine.definition import ENGINE_VERSION
from labs.studio.judge import SEEDS, VERSION
from labs.users import require_user
from lessons.questions.briefs import brief_of, deals_briefs, has_brief
from lessons.questions.model import Question

HALVES = "This is your homework, so a remedy halves what it earns from now on."


def conditions(brief: Brief) -> str:
    """A digest of all that a verdict depends on, apart from the drawing. Wording is left out."""
    facts = msgspec.json.encode([brief.without_words(), SEEDS, VERSION, ENGINE_VERSION])
    return blake2b(facts, digest_size=16).hexdigest()


def columns(drawing: dict[str, Any], brief: Brief) -> dict[str, Any]:
    return {"drawing": drawing, "brief": plain(brief), "conditions": conditions(brief)}


def newest(workspace: Workspace) -> Judgement | None:
    """Also one by an earlier version of the judge or the brief."""
    found = Judgement.objects.filter(design=workspace.design).first()
    return found if found and covers(found.brief, workspace.judged_brief) else None


def covers(judged: dict[str, Any], brief: Brief) -> bool:
    """Whether a judgement of the first brief may be shown for the second. One with hidden
    scenarios would give a limited brief away, and one without says too little of an open brief.
    """
    had_hidden_days = any(day["hidden"] for day in judged["days"])
    return judged["slug"] == brief.slug and had_hidden_days == any(day.hidden for day in brief.days)


@transaction.atomic
def ask(workspace: Workspace) -> None:
    """The new judgement replaces that of an earlier drawing, and the same drawing keeps its place
    in the queue. Raises Refused.
    """
    user = require_user(workspace.user)
    requests.lock_user(user.pk)
    earlier = Judgement.objects.filter(design=workspace.design)
    work = columns(workspace.drawing, workspace.judged_brief)
    work["digest"] = requests.compute_digest(work)
    if earlier.filter(digest=work["digest"], state__in=OPEN, verdict={}).exists():
        return
    work["first"] = list_doubtful(earlier.first(), workspace.judged_brief)
    detach(earlier)
    requests.ask(Judgement(user=user, kind=Judgement.Kind.DESIGN, design=workspace.design, **work))


def list_doubtful(earlier: Judgement | None, brief: Brief) -> list[str]:
    """The scenarios that the earlier judgement saw missed, and then those that are new since."""
    if earlier is None:
        return []
    days = (earlier.verdict or earlier.progress).get("days", [])
    missed = [day["name"] for day in days if not day["met"]]
    known = {day["name"] for day in earlier.brief["days"]}
    new = [day.name for day in brief.days if day.name not in known]
    return missed + new or earlier.first


@transaction.atomic
def ask_for_advice(workspace: Workspace, *, is_confirmed: bool = False) -> None:
    """Opens the judgement again, unless it has its advice or is at work on it. Raises Refused."""
    requests.lock_user(require_user(workspace.user).pk)
    found = newest(workspace)
    if not (found and found.verdict.get("days") and is_current(found, workspace)):
        raise Refused("Test this drawing first.")
    if workspace.why_private:
        raise Refused("The judge suggests no remedy in an exam.")
    is_remedy = found.verdict.get("mark_percent") != 100
    if is_remedy and not workspace.grant_help(is_confirmed=is_confirmed):
        raise Refused(HALVES)
    if not found.is_open and not found.advice:
        found.state = State.WAITING
        requests.ask(found)


def is_current(judgement: Judgement, workspace: Workspace) -> bool:
    is_same = judgement.drawing == workspace.drawing
    return is_same and judgement.conditions == conditions(workspace.judged_brief)


def discard(judgements: QuerySet[Judgement]) -> None:
    """Only empty rows stay, which count for the quota until `expire` deletes them."""
    detach(judgements, verdict={})


def detach(judgements: QuerySet[Judgement], **emptied: Any) -> None:
    """Their verdicts stay until `expire`, for a student who returns to an earlier drawing."""
    requests.cancel(judgements)
    emptied |= {name: {} for name in ("drawing", "brief", "advice", "runs")}
    judgements.update(design=None, exhibit=None, **emptied)


def expire() -> None:
    unused = Judgement.objects.filter(design=None, exhibit=None, item=None)
    unused = unused.exclude(kind=Judgement.Kind.LIMITS, brief__has_key="slug")  # not discarded
    unused.filter(created_at__lt=timezone.now() - timedelta(hours=1)).delete()


def verdict_for_mark(
    item: AttemptItem, question: Question, drawing: Any, since: datetime | None
) -> dict[str, Any] | None:
    """A `judges.Judge`. Only a verdict by this question's brief and the current judge counts."""
    if deals_briefs(question) != has_brief(item.dealt):
        return {}  # a regrade refuses such a version
    brief = brief_of(question, item.dealt)
    work = columns(drawing, brief)
    earlier = Judgement.objects.filter(conditions=work["conditions"])
    digest = requests.compute_digest(work)
    verdict = requests.verdict_for_mark(item, earlier, since, digest=digest, **work)
    if verdict and (start_percent := find_start_percent(brief, item)):
        return verdict | {"start_percent": start_percent}
    return verdict
