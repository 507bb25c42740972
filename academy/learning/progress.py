"""The data of the page "Your progress", apart from the summary of the route: the student's classes,
their work off the route, their exercises, nights on call and labs, and their mastery.

Only its owner sees the page. Whether something is done is decided by `Path` and `Assignment`, and
never here.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from academy.classes.models import SchoolClass
from academy.exercises.progress import ExerciseProgress, standings
from academy.learning.agendas import UNFOLDED_MAX, Agenda, Group, list_agendas
from academy.learning.paths import Path
from academy.learning.summaries import Summary
from academy.oncall.models import OWN, Shift
from academy.oncall.nights.histories import History, read_history
from academy.quizzes.marking.mastery import LEVELS, Level, Mastery
from academy.studio import board
from academy.studio.chapters.shops import Shop, index_by_slug, is_chapter, make_shop
from academy.studio.diagrams import lay_out
from academy.studio.models import FirstPass
from labs.catalog.studio.design import read_design
from labs.models import ChallengePassed, Run
from labs.pages.cards import Card
from labs.places import Kind, Place
from labs.queries import compile_once
from labs.runs import known_labs
from labs.studio.shop import list_chapters
from lessons.content.concepts import Concept
from lessons.routes.steps import EVERYTHING, drop_cardless, list_cards, list_steps, make_card_step


@dataclass(frozen=True, slots=True, kw_only=True)
class GradedWork(Group):
    """All of one class, by deadline."""

    agenda: Agenda

    @property
    def school_class(self) -> SchoolClass:
        return self.agenda.school_class


@dataclass(frozen=True, slots=True, kw_only=True)
class LabWork:
    """The student's progress in one lab."""

    card: Card
    challenge_count: int
    passed: Sequence[tuple[str, ChallengePassed]]  # each challenge's title, and its first pass
    last_run: UUID | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Night:
    card: Card
    shift: Shift
    is_solved: bool  # on this night or another


@compile_once
def _list_newest_shifts(user: int | None) -> QuerySet[Shift]:
    written = Shift.objects.filter(OWN, user=user).exclude(post_mortem={})
    newest = written.order_by("slug", "-created_at").distinct("slug")
    return newest.only("slug", "attempt", "verdict")


@compile_once
def _list_passes(user: int | None, slug: str) -> QuerySet[FirstPass]:
    return FirstPass.objects.filter(user=user, slug=slug).defer("brief")


@dataclass(frozen=True)
class Progress:
    path: Path

    # --- classes ---

    @cached_property
    def agendas(self) -> list[Agenda]:
        return list_agendas(self.path)

    @cached_property
    def current_agendas(self) -> list[Agenda]:
        return [agenda for agenda in self.agendas if agenda.is_current]

    @cached_property
    def graded(self) -> list[GradedWork]:
        """Unlike the lists of what is due, this keeps past work until the class is archived."""
        return [
            GradedWork(agenda=agenda, assignments=own, is_open=len(own) <= UNFOLDED_MAX)
            for agenda in self.agendas
            if (own := agenda.sort(work for work in agenda.assignments if work.entry.schedule))
        ]

    @property
    def has_class_work(self) -> bool:
        return bool(self.current_agendas or self.graded)

    # --- the course ---

    @cached_property
    def off_route(self) -> Summary:
        """The pages and tasks that are done although the route leaves them out. The shop, labs,
        exercises and incidents are listed apart, with their results.
        """
        path = self.path
        on_route = {step.line for step in path.steps}
        in_pages = (
            step for step in drop_cardless(list_steps(EVERYTHING, path.course)) if step.page
        )
        cards = list_cards("brief").values()
        others = (
            one
            for one in (*in_pages, *map(make_card_step, cards))
            if one.line not in on_route and not one.chapter
        )
        return Summary(path=path, route=EVERYTHING, steps=list(filter(path.is_done, others)))

    @property
    def has_shop(self) -> bool:
        """Whether the route has a chapter, or the student has passed one."""
        return any(step.chapter for step in self.path.steps) or self.has_passed_chapter

    @property
    def has_passed_chapter(self) -> bool:
        return any(map(is_chapter, self.path.completion.briefs[self.path.user.pk]))

    @cached_property
    def shop(self) -> Shop:
        """With only its newest pass. The page shows no design of ours, so it withholds none."""
        user = self.path.user.pk
        passed = self.path.completion.briefs[user]
        slugs = [brief.slug for brief in list_chapters() if brief.slug in passed]
        return make_shop(index_by_slug(_list_passes(user, slugs[-1]) if slugs else ()), {})

    @cached_property
    def shop_board(self) -> dict[str, Any] | None:
        """Of the student's own design that passed last."""
        newest = self.shop.newest
        if newest is None or newest.passed is None:
            return None
        return board.calm(board.sketch("Your shop", newest.passed.drawing, newest.brief))

    @property
    def shop_diagram(self) -> dict[str, Any] | None:
        """The same design as a still picture, for paper and until the board has loaded."""
        return self.shop_board and lay_out(read_design(self.shop_board["design"]))

    @cached_property
    def pager(self) -> History | None:
        """The nights at the student's shop, once they are open."""
        history = read_history(self.path.user, self.shop) if self.path.user.pk else None
        return history if history and history.is_open else None

    @cached_property
    def exercises(self) -> list[ExerciseProgress]:
        """Those that the student has begun, in the order of the track."""
        user = self.path.user
        return [one for one in standings(user).values() if one.words] if user.pk else []

    @cached_property
    def nights(self) -> list[Night]:
        """For each incident, the newest night that has a post-mortem and shows its result."""
        shifts = {shift.slug: shift for shift in _list_newest_shifts(self.path.user.pk)}
        solved = self.path.completion.incidents[self.path.user.pk]
        return [
            Night(card=card, shift=shifts[slug], is_solved=slug in solved)
            for slug, card in list_cards("incident").items()
            if slug in shifts
        ]

    @cached_property
    def labs(self) -> list[LabWork]:
        """Those that the student has played on their own page, or whose challenge they have passed.
        A figure runs a lab too, but it belongs to its page, which never names that lab.
        """
        user = self.path.user
        if not user.is_authenticated:
            return []
        tried = self.path.completion.tried[user.pk]
        played = {lab: place for place, lab in tried if place == Place.at(Kind.LAB, lab)}
        if not (played or self.path.completion.challenges[user.pk]):
            return []
        passes = ChallengePassed.objects.filter(user=user, taken_on=True)
        first = {(one.lab, one.challenge): one for one in passes.order_by("-passed_at", "-pk")}
        runs = Run.objects.filter(owner=user, place__in=played.values(), share_key=None)
        last_runs = dict(runs.order_by("lab", "-used_at").distinct("lab").values_list("lab", "pk"))
        begun = {*played, *(lab for lab, _ in first)}

        def describe_lab(card: Card) -> LabWork:
            challenges = known_labs.find(card.slug).challenges
            passed = ((one.title, first.get((card.slug, one.name))) for one in challenges)
            return LabWork(
                card=card,
                challenge_count=len(challenges),
                passed=[(title, record) for title, record in passed if record],
                last_run=last_runs.get(card.slug),
            )

        return [describe_lab(card) for card in list_cards("lab").values() if card.slug in begun]

    @property
    def can_be_reset(self) -> bool:
        done, user = self.path.completion, self.path.user.pk
        return bool(self.path.read or done.tried[user] or done.challenges[user])

    # --- mastery ---

    @cached_property
    def levels(self) -> list[tuple[Level, list[Mastery]]]:
        """The concepts of the whole course that have a result, without the empty levels."""
        known = self.path.results.mastery.values()
        groups = ((level, [one for one in known if one.level == level]) for level in LEVELS)
        return [(level, group) for level, group in groups if group]

    @cached_property
    def unpractised(self) -> list[Concept]:
        """The concepts that the student has read about, but has no result in."""
        path = self.path
        return [
            concept
            for concept in path.concepts
            if concept.slug not in path.results.mastery and path.has_read_about(concept)
        ]
