"""How far a student has come on the track."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from academy.exercises.models import Achievement, Submission, Version
from academy.exercises.workspaces import ON_TRACK, Workspace
from academy.quizzes.attempts import challenges
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt
from labs.exercises import registry
from labs.exercises.definition import Exercise, Tier
from labs.queries import compile_once
from labs.users import AnyUser


@dataclass(frozen=True, slots=True, kw_only=True)
class ExerciseProgress:
    exercise: Exercise
    begun: bool
    reached: list[Achievement]

    @property
    def is_bug(self) -> bool:
        return self.exercise.slug in registry.bugs()

    @property
    def passed(self) -> bool:
        return any(one.kind == Achievement.Kind.HOLDS for one in self.reached)

    @property
    def broken(self) -> bool:
        return any(one.kind == Achievement.Kind.BROKEN for one in self.reached)

    @property
    def tiers(self) -> tuple[Tier, ...]:
        return self.exercise.tiers if self.exercise.shows_tiers else ()

    @property
    def tier(self) -> Tier | None:
        """The best one that was reached."""
        names = {one.tier for one in self.reached}
        return next((tier for tier in reversed(self.tiers) if tier.name in names), None)

    @property
    def next_tier(self) -> Tier | None:
        reached = self.tiers.index(self.tier) + 1 if self.tier else 0
        return next(iter(self.tiers[reached:]), None)

    @property
    def words(self) -> str:
        if self.passed:
            return f"Passed, {self.tier.name}" if self.tier else "Passed"
        if self.broken:
            return "Not fixed yet"
        return "Started" if self.begun else ""


def standings(user: AnyUser) -> dict[str, ExerciseProgress]:
    """By slug: the exercises in their order, then the bugs."""
    begun, reached = set(_list_begun(user.pk)), _list_achievements(user.pk)
    return {
        slug: ExerciseProgress(
            exercise=registry.find(slug),
            begun=slug in begun,
            reached=[one for one in reached if one.slug == slug],
        )
        for slug in (*registry.exercises(), *registry.bugs())
    }


@compile_once
def _list_begun(user: int | None) -> QuerySet[Version, str]:
    own = Version.objects.filter(ON_TRACK, user=user)
    return own.order_by().values_list("slug", flat=True).distinct()


@compile_once
def _list_achievements(user: int | None) -> QuerySet[Achievement]:
    return Achievement.objects.filter(user=user)


def must_break_first(workspace: Workspace) -> bool:
    """The tests of a repair would give away a schedule that shows the bug."""
    if workspace.bug is None:
        return False
    if workspace.item:
        return not any(run.met for run in challenges.begun(workspace.item))
    return not standings(workspace.user)[workspace.exercise.slug].broken


def following(slug: str) -> Exercise | None:
    slugs = [*registry.exercises(), *registry.bugs()]
    return next(map(registry.find, slugs[slugs.index(slug) + 1 :]), None)


def record(submission: Submission, verdict: Mapping[str, Any]) -> None:
    if verdict["outcome"] in Achievement.Kind.values:
        Achievement.objects.get_or_create(
            user_id=submission.user_id,
            slug=submission.slug,
            kind=verdict["outcome"],
            tier=verdict.get("tier", ""),
        )


def record_answers(sender: Any, attempt: Attempt, **kwargs: Any) -> None:
    """Receives `result_out`. As on the track, a repair passes only once the node was broken."""
    passed = Submission.objects.filter(
        kind=Submission.Kind.MARK, item__attempt=attempt, verdict__outcome=Achievement.Kind.HOLDS
    )
    for submission in passed.select_related("item").defer("source", "story"):
        rows = marks.graded([attempt])[attempt.pk] if submission.slug in registry.bugs() else []
        grade = next((row.grade for row in rows if row.item == submission.item), None)
        if grade is None or grade.fraction == 1:
            record(submission, submission.verdict)
