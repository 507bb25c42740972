"""Finds a student's own design for the report."""

from typing import Any

from django.db.models import Q

from academy.learning.summaries import Summary
from academy.quizzes.marking import mastery
from academy.studio.diagrams import lay_out
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio.design import read_design
from labs.studio.dealt import pools
from labs.users import require_user

MEASURES = ("p99_ms", "p99_ms_max", "availability_percent", "availability_percent_min")


def find_judgement(summary: Summary) -> Judgement | FirstPass | None:
    """The newest accepted design, preferably for one of the route's briefs. A graded design counts
    once its mark is released. A first pass stands in
    for a design that has changed since.
    """
    user = require_user(summary.path.user)
    released = mastery.find_released(user)
    is_released = Q(kind=Judgement.Kind.MARK, item__attempt__in=released)
    is_practice = Q(kind=Judgement.Kind.DESIGN, item=None) & ~Q(brief={})  # not replaced
    accepted = Judgement.objects.filter(
        is_practice | is_released, user=user, verdict__met=True
    ).exclude(brief__slug=pools.SLUG)  # a report can be shared, and such a design cannot
    briefs = [step.name for step in summary.steps if step.kind == "brief"]
    passed = FirstPass.objects.filter(user=user)
    return (
        accepted.filter(brief__slug__in=briefs).first()
        or passed.filter(slug__in=briefs).first()
        or accepted.first()
        or passed.first()
    )


def describe_design(judgement: Judgement | FirstPass) -> dict[str, Any]:
    """Takes only the names of the brief, which may have hidden scenarios."""
    verdict = judgement.verdict
    scenarios = verdict.get("days", [])
    return {
        "slug": judgement.brief.get("slug", ""),
        "title": judgement.brief.get("title", ""),
        "scenarios": len(scenarios),
        "cost_dollars": verdict.get("cost_dollars"),
        "budget_dollars": verdict.get("budget_dollars"),
        "ordinary_day": {name: day.get(name) for day in scenarios[:1] for name in MEASURES},
        "diagram": lay_out(read_design(judgement.drawing)),
    }
