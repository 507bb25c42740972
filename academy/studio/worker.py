"""A worker judges for a short turn, so that marks and other tasks do not wait for a whole verdict.

The result of each run is stored. The next turn goes on from there, also after a worker was killed.
"""

from __future__ import annotations

import logging
import time
from contextlib import suppress
from typing import Any

from django.db import OperationalError, transaction

from academy.judging.models import State
from academy.quizzes.attempts.endings import ask_for_marks
from academy.studio.judgements import conditions, queue
from academy.studio.models import Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read, read_design
from labs.engine.errors import ParameterError
from labs.studio.judge import judge
from labs.studio.verdict import Progress

logger = logging.getLogger(__name__)
TURN_S = 2.0
LOST_MAX = 5  # turns that may end without a result


class Interrupted(Exception):
    """The turn is over, or the verdict is no longer wanted."""


def work() -> bool:
    """Whether there was something to do."""
    with queue.claim() as judgement:
        if judgement and (verdict := turn(judgement)):
            finish(judgement, verdict)
    return judgement is not None


def restart_if_outdated(judgement: Judgement) -> None:
    """The runs that another version of the lab stored cannot be continued."""
    with suppress(ParameterError):  # the turn reports it
        current = conditions(read(judgement.brief, Brief))
        if judgement.conditions != current:
            queue.held(judgement).update(conditions=current, runs={}, progress={}, tries=1)
            judgement.conditions, judgement.runs, judgement.tries = current, {}, 1


def turn(judgement: Judgement) -> dict[str, Any] | None:
    """The verdict, if this turn reaches it."""
    restart_if_outdated(judgement)
    runs, before, until = judgement.runs, len(judgement.runs), time.monotonic() + TURN_S
    if judgement.tries > before + LOST_MAX:
        return {"error": "The judge was stopped too often. Perhaps the design is too large."}

    def report(progress: Progress) -> None:
        wanted = queue.held(judgement).update(progress=plain(progress), runs=runs)
        if not wanted or (len(runs) > before and time.monotonic() > until):
            raise Interrupted

    try:
        drawing, brief = read_design(judgement.drawing), read(judgement.brief, Brief)
        explain = judgement.kind == Judgement.Kind.DESIGN
        return plain(judge(drawing, brief, progress=report, explain=explain, known=runs))
    except Interrupted:
        return None
    except OperationalError:  # the next turn goes on when the database is back
        raise
    except Exception:
        logger.exception("judgement %s failed", judgement.pk)
        return {"error": "Something broke on the site. This says nothing about the design."}


@transaction.atomic
def finish(judgement: Judgement, verdict: dict[str, Any]) -> None:
    stored = queue.held(judgement).update(state=State.DONE, verdict=verdict, runs={}, progress={})
    if stored and judgement.item:
        ask_for_marks([judgement.item.attempt_id])
