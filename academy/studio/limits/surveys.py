"""A survey is a request to the judge for the limits of a design. Its verdict is a `Limits`.

It has no `design`, so it stays when the board changes, and never becomes a pass or a mark.
"""

from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import QuerySet

from academy.accounts.models import User
from academy.judging import requests
from academy.judging.models import State
from academy.site.refusals import Refused
from academy.studio import briefs, judgements
from academy.studio.chapters.shops import Chapter
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio.design import read, read_design
from labs.studio.problems import problems
from labs.studio.search.limits import Limits, describe_margin
from labs.users import AnyUser

KEPT_MAX = 12  # for one chapter


class Survey(NamedTuple):
    """A finished one."""

    judgement: Judgement
    limits: Limits

    @property
    def slug(self) -> str:
        return str(self.judgement.brief["slug"])

    @property
    def cost_dollars(self) -> int:
        return self.judgement.cost_dollars

    @property
    def times(self) -> int:
        return self.limits.healthy.times

    @property
    def degraded_times(self) -> int:
        return self.limits.degraded.times

    @property
    def text(self) -> str:
        """Such as "about 5 times the peak"."""
        return describe_margin(self.times)

    @property
    def degraded_text(self) -> str:
        return describe_margin(self.degraded_times)


def select(user: AnyUser, slug: str = "") -> QuerySet[Judgement]:
    """The user's requests, the newest first, without those that were discarded."""
    own = Judgement.objects.filter(user=user.pk, kind=Judgement.Kind.LIMITS).defer("runs")
    return own.filter(brief__slug=slug) if slug else own.filter(brief__has_key="slug")


def select_finished(user: AnyUser, slug: str = "") -> QuerySet[Judgement]:
    return select(user, slug).filter(verdict__has_key="healthy")


def read_survey(judgement: Judgement) -> Survey:
    return Survey(judgement, read(judgement.verdict, Limits))


def find_latest(user: AnyUser, drawing: dict[str, Any]) -> Survey | None:
    """None while its chapter is in the student's exam."""
    found = select_finished(user).filter(drawing=drawing).first()
    if found is None or briefs.why_limited(user, found.brief["slug"]):
        return None
    return read_survey(found)


def find_accepted(user: AnyUser, chapter: Chapter) -> Judgement | FirstPass:
    """The last design that met every scenario of a passed chapter, even above the budget. It may
    be the repair after a night.
    """
    assert chapter.passed
    own = Judgement.objects.filter(user=user.pk, kind=Judgement.Kind.DESIGN, design__item=None)
    met = own.filter(design__slug=chapter.brief.slug, verdict__met=True)
    return met.first() or chapter.passed


@transaction.atomic
def ask(user: User, chapter: Chapter) -> None:
    """Asks for the limits of the accepted design, unless they are under way or the latest known.
    Raises Refused.
    """
    requests.lock_user(user.pk)
    accepted, earlier = find_accepted(user, chapter), select(user, chapter.brief.slug)
    if any(one.blocks for one in problems(read_design(accepted.drawing), chapter.brief)):
        raise Refused("The chapter has changed since your pass. Test your shop again first.")
    work = judgements.columns(accepted.drawing, chapter.brief)
    same = earlier.filter(drawing=accepted.drawing, conditions=work["conditions"])
    newest = earlier.exclude(state=State.CANCELLED).first()
    if newest and newest in same and "error" not in newest.verdict:
        return
    others = select_finished(user, chapter.brief.slug).exclude(drawing=accepted.drawing)
    kept = list(others.values_list("pk", flat=True)[: KEPT_MAX - 1])
    judgements.discard(
        Judgement.objects.filter(
            pk__in=[*earlier.exclude(pk__in=kept).values_list("pk", flat=True)]
        )
    )
    cost_dollars = accepted.verdict["cost_dollars"]
    requests.ask(
        Judgement(user=user, kind=Judgement.Kind.LIMITS, cost_dollars=cost_dollars, **work)
    )
