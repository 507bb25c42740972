"""A survey is a request to the judge for the limits of a design. Its verdict is a `Limits`.

It has no `design`, so it stays when the board changes, and never becomes a pass or a mark.
"""

from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import QuerySet

from academy.accounts.models import User
from academy.judging import requests
from academy.judging.models import State
from academy.studio import briefs, judgements
from academy.studio.limits.scores import Figures, find_best
from academy.studio.models import Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import read, read_design
from labs.studio.problems import problems
from labs.studio.search.limits import Limits, Margin, describe_margin
from labs.users import AnyUser

KEPT_MAX = 12  # for one chapter, besides the best
TURNS_BACK = 2  # in the queue, so that verdicts come first


class Survey(NamedTuple):
    """A finished one."""

    judgement: Judgement
    limits: Limits

    @property
    def figures(self) -> Figures:
        healthy, degraded = self.limits.healthy, self.limits.degraded
        return Figures(self.judgement.cost_dollars, healthy.times, degraded.times)

    @property
    def text(self) -> str:
        """Such as "about 5 times the peak"."""
        return describe_margin(self.limits.healthy.times)

    def list_breaking(self) -> list[Margin]:
        """The margins beyond which the design gave way, each with a run of its own."""
        margins = (self.limits.healthy, self.limits.degraded)
        return list({one.scenario.name: one for one in margins if one.scenario}.values())


def select(user: AnyUser, slug: str = "") -> QuerySet[Judgement]:
    """The user's requests, the newest first, without those that were discarded."""
    own = Judgement.objects.filter(user=user.pk, kind=Judgement.Kind.LIMITS).defer("runs")
    return own.filter(brief__slug=slug) if slug else own.filter(brief__has_key="slug")


def select_finished(user: AnyUser, slug: str = "") -> QuerySet[Judgement]:
    return select(user, slug).filter(verdict__has_key="healthy")


def read_survey(judgement: Judgement) -> Survey:
    return Survey(judgement, read(judgement.verdict, Limits))


def find_latest(user: AnyUser, drawing: dict[str, Any], slug: str = "") -> Survey | None:
    """None while its chapter is in the student's exam."""
    found = select_finished(user, slug).filter(drawing=drawing).first()
    if found is None or briefs.why_limited(user, found.brief["slug"]):
        return None
    return read_survey(found)


def find_request(user: AnyUser, drawing: dict[str, Any], brief: Brief) -> Judgement | None:
    """The request for this drawing's limits under the chapter and the judge as they are now."""
    same = select(user, brief.slug).filter(drawing=drawing, conditions=judgements.conditions(brief))
    return same.exclude(state=State.CANCELLED).first()


def list_comparable(user: AnyUser, brief: Brief) -> list[Survey]:
    """Those of designs within the budget, under the chapter and the judge as they are now."""
    own = select_finished(user, brief.slug).filter(cost_dollars__lte=brief.budget_dollars)
    return [read_survey(one) for one in own.filter(conditions=judgements.conditions(brief))]


@transaction.atomic
def ask(user: User, drawing: dict[str, Any], brief: Brief, cost_dollars: int) -> None:
    """Asks for the limits of a design that has passed, unless they are known or under way.

    No quota applies, because the pass has counted. It replaces an unfinished one of the chapter.
    """
    requests.lock_user(user.pk)
    found = find_request(user, drawing, brief)
    if found and "error" not in found.verdict:
        return
    if any(one.blocks for one in problems(read_design(drawing), brief)):
        return  # the chapter has changed since the pass
    discard_surplus(user, brief)
    work = judgements.columns(drawing, brief)
    survey = Judgement(user=user, kind=Judgement.Kind.LIMITS, cost_dollars=cost_dollars, **work)
    requests.enqueue(survey, sender=f"limits:{user.pk}", turns_back=TURNS_BACK)


def discard_surplus(user: User, brief: Brief) -> None:
    by_figures = {one.figures: one.judgement.pk for one in list_comparable(user, brief)}
    best = [by_figures[one] for one in find_best([*by_figures])] if by_figures else []
    latest = select_finished(user, brief.slug).values_list("pk", flat=True)[: KEPT_MAX - 1]
    surplus = select(user, brief.slug).exclude(pk__in=[*best, *latest])
    judgements.discard(Judgement.objects.filter(pk__in=[*surplus.values_list("pk", flat=True)]))
