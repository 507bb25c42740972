"""The designs that members show to their class. All are judged under the same conditions, except
those that were drawn before the brief had a demand, which keep their verdicts.
"""

from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from academy.classes.models import Membership, SchoolClass
from academy.judging import requests
from academy.studio import judgements
from academy.studio.models import Exhibit, Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import read
from labs.engine.faults import words
from labs.studio.editions import list_new_demands
from labs.users import AnyUser

KIND = Judgement.Kind.EXHIBIT


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """An exhibit as the class sees it. `verdict` is empty while the judge works.
    `new_demands` are those that the brief has gained since that verdict.
    """

    exhibit: Exhibit
    number: int
    verdict: dict[str, Any]
    new_demands: str = ""

    @property
    def label(self) -> str:
        return f"Design {self.number}"

    @property
    def maker(self) -> str:
        return self.exhibit.seat.name if self.exhibit.named else ""

    @property
    def days(self) -> list[dict[str, Any]]:
        return self.verdict.get("days", [])

    @property
    def days_met(self) -> int:
        return sum(day["met"] for day in self.days)

    @property
    def worst(self) -> dict[str, Any]:
        """Each objective on its worst day."""
        ways = {"p99_ms": max, "availability_percent": min, "lost_writes": max, "late_jobs": max}
        return {name: way(day[name] for day in self.days) for name, way in ways.items()}

    @property
    def rank(self) -> tuple[bool, bool, int, int]:
        cost = self.verdict.get("cost_dollars", 0)
        return bool(self.new_demands), not self.days, -self.days_met, cost


def enrolments_of(user: AnyUser) -> QuerySet[Membership]:
    enrolments = Membership.objects.agreed().filter(user=user.pk, school_class__archived_at=None)
    return enrolments.select_related("school_class")


@transaction.atomic
def show(enrolment: Membership, drawing: dict[str, Any], brief: Brief, *, named: bool) -> None:
    """Replaces the member's earlier exhibit for this brief. Raises Refused."""
    requests.lock_user(enrolment.user_id)
    withdraw(Exhibit.objects.filter(seat=enrolment, slug=brief.slug))
    made = Exhibit.objects.create(
        user=enrolment.user, seat=enrolment, slug=brief.slug, drawing=drawing, named=named
    )
    work = judgements.columns(drawing, brief)
    requests.ask(Judgement(user=enrolment.user, kind=KIND, exhibit=made, **work))


def withdraw(exhibits: QuerySet[Exhibit]) -> None:
    judgements.discard(Judgement.objects.filter(exhibit__in=exhibits))
    exhibits.delete()


def entries(school_class: SchoolClass, brief: Brief) -> list[Entry]:
    """The best first. After a change of the brief or the lab, exhibits are judged again."""
    shown = Exhibit.objects.filter(seat__school_class=school_class, slug=brief.slug)
    judged = Judgement.objects.filter(exhibit__in=shown)
    new_demands = find_earlier_editions(judged, brief)
    current = judged.filter(conditions__in=[judgements.conditions(brief), *new_demands])
    with transaction.atomic():
        outdated = shown.exclude(pk__in=current.values("exhibit"))
        for one in outdated.select_for_update(of=["self"], skip_locked=True):
            judgements.discard(Judgement.objects.filter(exhibit=one))
            work = judgements.columns(one.drawing, brief)
            again = Judgement(user_id=one.user_id, kind=KIND, exhibit=one, **work)
            requests.enqueue(again, sender=f"class:{school_class.pk}")
    rows = current.values_list("exhibit", "verdict", "conditions")
    verdicts = {exhibit: (verdict, conditions) for exhibit, verdict, conditions in rows}
    found = []
    for number, one in enumerate(shown.select_related("seat__user").defer("drawing"), 1):
        verdict, conditions = verdicts.get(one.pk, ({}, ""))
        demands = new_demands.get(conditions, "")
        found.append(Entry(exhibit=one, number=number, verdict=verdict, new_demands=demands))
    return sorted(found, key=lambda entry: entry.rank)


def find_earlier_editions(judged: QuerySet[Judgement], brief: Brief) -> dict[str, str]:
    """What the brief has come to demand since, by the conditions of the judgements concerned."""
    others = judged.exclude(conditions=judgements.conditions(brief))
    editions = others.order_by("conditions").distinct("conditions")
    return {
        conditions: words(demands)
        for conditions, earlier in editions.values_list("conditions", "brief")
        if (demands := list_new_demands(read(earlier, Brief), brief))
    }


def leave_with_maker(sender: Any, membership: Membership, **kwargs: Any) -> None:
    Exhibit.objects.filter(seat=membership).delete()
