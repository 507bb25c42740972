"""What the site asks of the search for a night, and what it stores to page the student."""

from collections.abc import Callable
from typing import Any

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.design import Design, Document
from labs.studio.incidents.files import ShopNight
from labs.studio.incidents.own_shop import plan_night
from labs.studio.search import nights
from labs.studio.verdict import Progress


class Request(Document, frozen=True, kw_only=True):
    """The student's history, as `nights.find_night` takes it."""

    had: tuple[str, ...] = ()
    accepted: tuple[str, ...] = ()
    replayed: tuple[Scenario, ...] = ()
    level: int = 0


class Outcome(Document, frozen=True, kw_only=True):
    """Either a night with its plan, or what was tried in vain."""

    night: nights.Night | None = None
    plan: ShopNight | None = None
    tried: tuple[str, ...] = ()


def find_playable(
    design: Design,
    brief: Brief,
    request: Request,
    progress: Callable[[Progress], object] | None = None,
    known: dict[str, Any] | None = None,
) -> Outcome:
    """It resumes as `judge.judge` does."""
    finding = nights.find_night(
        design,
        brief,
        had=request.had,
        level=request.level,
        replayed=request.replayed,
        accepted=request.accepted,
        progress=progress,
        known=known,
    )
    if (night := finding.night) is None:
        return Outcome(tried=finding.tried)
    plan = plan_night(design, brief, night.scenario, night.turn, night.mitigation)
    return Outcome(night=night, plan=plan)
