"""The job of a judgement. It runs in short turns, so other tasks do not wait for a whole verdict.

The result of each run is stored. The next turn goes on from there, also after a worker was killed.
"""

import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.dispatch import Signal, receiver
from msgspec.structs import replace

from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.judging.models import State
from academy.judging.requests import lock_user, repeated
from academy.quizzes.attempts.endings import ask_for_marks
from academy.studio import passes
from academy.studio.judgements import conditions
from academy.studio.models import Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read, read_design
from labs.engine.errors import ParameterError
from labs.studio.advisor import advise
from labs.studio.dealt import pools
from labs.studio.judge import SEEDS, judge
from labs.studio.search.limits import find_limits
from labs.studio.verdict import DesignVerdict, Progress

TURN_S = 2.0
# By kind, for the judgements that another package works on. Each is called as `turn` calls `judge`.
OTHER_WORK: dict[str, Callable[[Judgement, Callable[[Progress], object]], dict[str, Any]]] = {}

judged = Signal()  # `judgement` and its `verdict`, while that is stored and the user is locked


class Interrupted(Exception):
    """The turn is over, or the verdict is no longer wanted."""


def give_up(job: Job, reason: str) -> None:
    if judgement := Judgement.objects.filter(pk=job.key).first():
        finish(judgement, {"error": reason})


@job_kind(Judgement.job_kind, queue="default", give_up=give_up)
def judge_design(job: Job) -> Again | None:
    judgement = Judgement.objects.filter(pk=job.key).first()
    if judgement is None or not judgement.while_open.update(state=State.RUNNING):
        return None
    try:
        finish(judgement, turn(judgement))
    except Interrupted:
        return Again(keep_place=True)
    return None


def restart_if_outdated(judgement: Judgement) -> None:
    """The runs that another version of the lab stored cannot be continued."""
    with suppress(ParameterError):  # the turn reports it
        current = conditions(read(judgement.brief, Brief))
        if judgement.conditions != current:
            judgement.while_open.update(conditions=current, runs={}, progress={}, verdict={})
            judgement.conditions, judgement.runs, judgement.verdict = current, {}, {}


def turn(judgement: Judgement) -> dict[str, Any]:
    """The verdict, or else the advice on it. Raises Interrupted if this turn does not reach it."""
    restart_if_outdated(judgement)
    runs, before, until = judgement.runs, len(judgement.runs), time.monotonic() + TURN_S

    def report(progress: Progress) -> None:
        wanted = judgement.while_open.update(progress=plain(progress), runs=runs)
        if not wanted or (len(runs) > before and time.monotonic() > until):
            raise Interrupted

    if judgement.kind in OTHER_WORK:
        return OTHER_WORK[judgement.kind](judgement, report)
    drawing, brief = read_design(judgement.drawing), read(judgement.brief, Brief)
    if judgement.kind == Judgement.Kind.LIMITS:
        return plain(find_limits(drawing, brief, report, runs))
    if judgement.verdict:
        return plain(advise(drawing, brief, read(judgement.verdict, DesignVerdict), report, runs))
    explain = judgement.kind == Judgement.Kind.DESIGN
    verdict = judge(drawing, brief, SEEDS, report, explain, runs, judgement.first)
    return plain(hide_seeds(verdict) if brief.slug == pools.SLUG else verdict)


def hide_seeds(verdict: DesignVerdict) -> DesignVerdict:
    """Keeps only the seed of a missed run, which its student can watch."""
    days = tuple(replace(day, seed=0) if day.met else day for day in verdict.days)
    return replace(verdict, seeds=(), days=days)


@receiver(repeated, sender=Judgement)
def repeat_verdict(request: Judgement, earlier: Judgement, **signal: Any) -> None:
    finish(request, earlier.verdict)


@transaction.atomic
def finish(judgement: Judgement, result: dict[str, Any]) -> None:
    """Stores what the last `turn` returned."""
    lock_user(judgement.user_id)  # before the row, as in a request and in an erasure
    field = "advice" if judgement.verdict else "verdict"
    stored = judgement.while_open.update(state=State.DONE, runs={}, progress={}, **{field: result})
    if stored and field == "verdict":
        passes.record(judgement, result)
        judged.send(Judgement, judgement=judgement, verdict=result)
    if stored and judgement.item:
        ask_for_marks([judgement.item.attempt_id])
