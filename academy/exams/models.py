import secrets
from collections.abc import Iterable
from typing import NotRequired, TypedDict

from django.db import models

from academy.quizzes.models import QuizSchedule
from lessons.item_bank import selection

MINUTES_MIN, MINUTES_MAX = 5, 240
SLOTS_MAX = 120
EXAMS_MAX = 100  # of a class


class Part(TypedDict):
    """A week or a lesson. A draft spreads its questions evenly over the parts."""

    title: str
    week: int | None  # its number, if it is a week
    pages: list[str]  # as "8.5/election"


class Slot(TypedDict):
    """The place of one question on every paper."""

    id: str
    candidates: list[str]  # the best first; a pinned slot has one
    is_pinned: bool
    points: NotRequired[str]  # in place of those of its questions
    is_opener: NotRequired[bool]  # while it is the first slot, shuffling leaves it there


def make_slot(candidates: Iterable[str], *, is_pinned: bool = False) -> Slot:
    return Slot(id=secrets.token_hex(4), candidates=list(candidates), is_pinned=is_pinned)


def generate_seed() -> str:
    """The migrations refer to it here."""
    return selection.generate_seed()


class Exam(models.Model):
    """It is a draft unless its class has a schedule for its quiz. While it is set, the candidates
    of its slots are exactly the pools of that quiz.
    """

    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.CASCADE, related_name="exams"
    )
    # A copy of the class shares it until one of the two changes the exam.
    quiz = models.ForeignKey("lessons.Quiz", null=True, on_delete=models.PROTECT, related_name="+")
    title = models.CharField(max_length=120)
    minutes = models.PositiveSmallIntegerField()
    # While the exam is published, those of its schedule hold instead.
    instructions = models.TextField(blank=True, default="", db_default="")
    shuffle = models.BooleanField(default=True, db_default=True)
    parts = models.JSONField(default=list)
    slots = models.JSONField(default=list)
    rejected = models.JSONField(default=list)  # ids of questions that were swapped out or removed
    seed = models.CharField(max_length=32, default=generate_seed)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.title

    @property
    def pages(self) -> list[str]:
        return [page for part in self.parts for page in part["pages"]]

    def find_schedule(self) -> QuizSchedule | None:
        if self.quiz_id is None:
            return None
        schedules = self.school_class.quiz_schedules.select_related("quiz")
        return schedules.filter(quiz=self.quiz_id).first()


class Paper(models.Model):
    """A printed version. It is stored so that its key fits it whatever changes afterwards."""

    exam = models.ForeignKey(Exam, on_delete=models.CASCADE, related_name="papers")
    number = models.PositiveSmallIntegerField()
    items = models.JSONField()  # [[id of a QuestionVersion, what was dealt], ...]
    digest = models.CharField(max_length=32)  # of the draft from which it was dealt
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["number"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["exam", "number"], name="one_paper_per_number")
        ]

    def __str__(self) -> str:
        return f"{self.exam}, version {self.number}"
