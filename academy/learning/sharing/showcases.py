"""Gathers what a student has passed, for the page that they can share. It never holds a failure.

A showcase is plain data, because a link stores a copy. Stored copies must stay readable, so only
ever add fields, each with a default. An exam can begin after the copy was made, so `withhold`
is applied again whenever one is shown.
"""

from collections.abc import Collection
from typing import Any

import msgspec
from msgspec.structs import replace

from academy.exercises.progress import standings
from academy.learning.finals import designs, papers
from academy.learning.finals.reports import Subject, map_subjects
from academy.learning.paths import Path
from academy.oncall.nights.histories import read_history
from academy.oncall.nights.records import Standing, describe_standing, find_repaired
from academy.studio import briefs
from academy.studio.chapters import shops
from academy.studio.diagrams import lay_out
from academy.studio.models import Decision, FirstPass
from labs.catalog.studio.design import read_design
from labs.studio.shop import list_chapters
from labs.users import AnyUser
from lessons.routes.steps import list_cards

ROUTE = "showcase/"  # in place of a route in `SharedReport.route`; no file can have this name


class Scenario(msgspec.Struct, frozen=True, kw_only=True):
    """Some fields of a verdict's `ScenarioResult`."""

    name: str
    title: str
    seed: int
    turn: int = 0
    p99_ms: int
    availability_percent: float


class Chapter(msgspec.Struct, frozen=True, kw_only=True):
    slug: str
    number: int
    title: str
    survives: str
    drawing: dict[str, Any]
    scenarios: list[Scenario]
    cost_dollars: int
    budget_dollars: int
    is_repaired: bool = False  # the drawing and its figures are those after the nights

    @property
    def diagram(self) -> dict[str, Any]:
        return lay_out(read_design(self.drawing))


class Exercise(msgspec.Struct, frozen=True, kw_only=True):
    title: str
    tier: str


class Showcase(msgspec.Struct, frozen=True, kw_only=True):
    """Each field is a part that the student can choose."""

    shop: list[Chapter] = []
    decisions: dict[str, str] = {}  # by the slug of a chapter
    designs: list[dict[str, Any]] = []  # of other briefs, as `describe_design` gives them
    exercises: list[Exercise] = []
    incidents: list[str] = []
    subjects: list[Subject] = []
    nights: Standing | None = None

    @property
    def parts(self) -> list[str]:
        """Those that are not empty."""
        return [part for part in self.__struct_fields__ if getattr(self, part)]


def gather_work(path: Path) -> Showcase:
    """Everything that the student could show."""
    user = path.user
    if not user.is_authenticated:
        return Showcase()
    history = read_history(user)
    shop, standing = history.shop.passed, describe_standing(history)
    others = FirstPass.objects.filter(user=user).exclude(slug__in=list_slugs())
    exercises = (one for one in standings(user).values() if one.passed)
    solved = path.completion.incidents[user.pk]
    chapters = [copy_chapter(chapter) for chapter in shop]
    if repaired := find_repaired(history):
        chapters[-1] = copy_repaired(repaired, chapters[-1])
    work = Showcase(
        shop=chapters,
        decisions={
            one.brief.slug: text
            for one in shop
            if one.decision and (text := describe_decision(one.decision))
        },
        designs=[designs.describe_design(passed) for passed in others.order_by("passed_at")],
        exercises=[
            Exercise(title=one.exercise.title, tier=one.tier.name if one.tier else "")
            for one in exercises
        ],
        incidents=[card.title for card in list_cards("incident").values() if card.slug in solved],
        subjects=list_passed_subjects(path),
        nights=standing if standing and (standing.survived or standing.margin) else None,
    )
    return withhold(work, user)


def describe_decision(decision: Decision) -> str:
    rejected = decision.rejected and f"Rejected: {decision.rejected}"
    return "\n".join(filter(None, (decision.choice, decision.cost, rejected)))


def list_slugs() -> list[str]:
    return [brief.slug for brief in list_chapters()]


def copy_chapter(chapter: shops.Chapter) -> Chapter:
    brief, passed = chapter.brief, chapter.passed
    assert brief.chapter and passed
    verdict = passed.verdict
    return Chapter(
        slug=brief.slug,
        number=chapter.number,
        title=brief.title,
        survives=brief.chapter.survives,
        drawing=passed.drawing,
        scenarios=msgspec.convert(verdict.get("days", []), list[Scenario]),
        cost_dollars=verdict.get("cost_dollars", 0),
        budget_dollars=verdict.get("budget_dollars", brief.budget_dollars),
    )


def copy_repaired(repaired: shops.Chapter, passed: Chapter) -> Chapter:
    """With the chapter's own scenarios, because the page can play no others."""
    copy, names = copy_chapter(repaired), {one.name for one in passed.scenarios}
    scenarios = [one for one in copy.scenarios if one.name in names]
    return replace(copy, scenarios=scenarios, is_repaired=True)


def list_passed_subjects(path: Path) -> list[Subject]:
    """In the final of any route. That of the student's own route comes first."""
    current = papers.find_current_final(path)
    passed: dict[str, Subject] = {}
    for final in (current, *papers.list_other_finals(current)):
        for number, subject in map_subjects(final).items():
            if subject.is_shown:
                passed.setdefault(number, subject)
    return [passed[lesson.number] for lesson in path.published if lesson.number in passed]


def choose_parts(work: Showcase, parts: Collection[str]) -> Showcase:
    """Decisions are shown with their chapters, so they need the shop."""
    chosen = Showcase(**{part: getattr(work, part) for part in work.parts if part in parts})
    return chosen if chosen.shop else replace(chosen, decisions={})


def withhold(showcase: Showcase, user: AnyUser) -> Showcase:
    """Without the designs for briefs that are limited for this user."""
    designs = [one for one in showcase.designs if not briefs.why_limited(user, one["slug"])]
    return replace(showcase, designs=designs)
