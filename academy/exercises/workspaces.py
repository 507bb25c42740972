"""A workspace is one student's work on one exercise: on the track, or in a question of a quiz."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse

from academy.exercises.models import Submission, Version
from academy.quizzes.models import AttemptItem
from academy.quizzes.models.attempts import has_result_out
from labs.exercises import registry
from labs.exercises.definition import Exercise
from labs.exercises.planted import Bug
from labs.users import AnyUser

# Work in the attempts of earlier assignments counts on the track too, unlike work in a quiz.
ON_TRACK = Q(item=None) | Q(item__attempt__quiz__task__gt="")


@dataclass(frozen=True, slots=True, kw_only=True)
class Workspace:
    user: AnyUser  # may be anonymous, and then has no rows
    exercise: Exercise
    item: AttemptItem | None = None

    @property
    def columns(self) -> dict[str, Any]:
        """What all rows of the workspace have in common."""
        return {"user_id": self.user.pk, "slug": self.exercise.slug, "item": self.item}

    @property
    def versions(self) -> QuerySet[Version]:
        return Version.objects.filter(**self.columns)

    @property
    def history(self) -> QuerySet[Version]:
        """The versions that can be opened here. Outside a quiz, they include those from practice
        and from graded attempts whose results are out.
        """
        if self.item and not self.item.attempt.quiz.task:
            return self.versions
        is_own = Q(item=self.item) | Q(item=None) | has_result_out("item__attempt")
        return Version.objects.filter(is_own, user=self.user.pk, slug=self.exercise.slug)

    @property
    def submissions(self) -> QuerySet[Submission]:
        """Without those for marks, which a student sees by the rules of the class."""
        elsewhere = (Submission.Kind.MARK, Submission.Kind.CHANGE)
        return Submission.objects.filter(**self.columns).exclude(kind__in=elsewhere)

    @property
    def source(self) -> str:
        """The code as it is now. In a quiz that is the saved answer."""
        if self.item:
            return (self.item.draft or {}).get("source", self.exercise.starter.text)
        newest = self.history.first() or self.step_before
        return newest.source if newest else self.exercise.starter.text

    @property
    def step_before(self) -> Version | None:
        """The student's newest code on the track for the step that this exercise continues."""
        own = Version.objects.filter(ON_TRACK, user=self.user.pk)
        return own.filter(slug=self.exercise.continues).first()

    @property
    def bug(self) -> Bug | None:
        return registry.bugs().get(self.exercise.slug)

    @property
    def url(self) -> str:
        parts = [self.item.attempt_id, self.item.slot] if self.item else [self.exercise.slug]
        return reverse("exercises:editor", args=parts)


def move_to_reopened(sender: Any, items: dict[int, int], **kwargs: Any) -> None:
    """Versions and test results go along when an attempt is reopened. Verdicts for marks stay."""
    for was, now in items.items():
        Version.objects.filter(item=was).update(item=now)
        Submission.objects.filter(item=was).exclude(kind=Submission.Kind.MARK).update(item=now)
