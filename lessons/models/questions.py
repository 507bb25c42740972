"""The questions of the bank, version by version, and the quizzes that ask them.

A version is never changed, because answers and marks point at it. Publishing the same text again
finds the same version by its hash. `lessons.item_bank.question_store` writes these tables.
"""

from typing import Any

from django.conf import settings
from django.contrib.postgres.functions import RandomUUID
from django.db import models
from django.db.models import Q
from django.utils.text import Truncator

from labs import clock
from lessons.content.quiz_display import Display, is_listed, make_title
from lessons.content.route_lines import Line


class Question(models.Model):
    """A question of the bank, written either in a lesson or on its own. It keeps its type for good,
    since answers are kept under it.
    """

    uid = models.CharField(max_length=40, unique=True)
    type = models.CharField(max_length=20)
    # The lesson that contains it, or null if it stands alone or was removed.
    lesson = models.ForeignKey(
        "lessons.Lesson", null=True, on_delete=models.SET_NULL, related_name="questions"
    )
    current = models.ForeignKey(
        "lessons.QuestionVersion", null=True, on_delete=models.PROTECT, related_name="+"
    )
    # Of the current version. Its twins have the same (`lessons.item_bank.twins`).
    fingerprint = models.CharField(max_length=64, default="", db_default="")
    # Whether nobody may practise it, because it was written in an exam or stands alone.
    is_private = models.BooleanField(default=False, db_default=False)
    # Only its owner sees a question that stands alone, until it is shared with other instructors.
    stands_alone = models.BooleanField(default=False, db_default=False)
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+"
    )
    is_shared = models.BooleanField(default=False, db_default=False)
    is_withdrawn = models.BooleanField(default=False, db_default=False)
    # The next three are copied from the current version, so that selection parses nothing.
    # The sections that a student must have read, as "8.5/election". Each stands for its page.
    pages = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    difficulty = models.CharField(max_length=6, default="medium", db_default="medium")
    words = models.TextField(default="", db_default="")  # its prompt as plain text
    # Divides its variants into those for practice and those for marks.
    secret = models.UUIDField(db_default=RandomUUID(), editable=False)
    # Whether it is a prediction that an earlier release dealt from public seeds.
    had_public_runs = models.BooleanField(default=False, db_default=False)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.uid} ({self.type})"

    @property
    def label(self) -> str:
        """Names it for staff, to whom a generated id means nothing."""
        return f"“{Truncator(self.words).words(12)}”" if self.words else self.uid


class QuestionVersion(models.Model):
    question = models.ForeignKey(Question, on_delete=models.PROTECT, related_name="versions")
    n = models.PositiveIntegerField()  # 1, 2, 3 ... within the question
    source = models.TextField()  # what stands between the fences
    spec = models.JSONField()
    key = models.JSONField()
    rule = models.CharField(max_length=40, blank=True)
    points = models.DecimalField(max_digits=6, decimal_places=2)
    concepts = models.JSONField(default=list)  # slugs
    sha256 = models.CharField(max_length=64)  # of the canonical JSON of all of the above
    # False if it has too many variants to memorise, of which practice never shows those for marks.
    has_fixed_key = models.BooleanField(default=True, db_default=True)
    # Set if this is one class's correction of that version's key, which is never asked or listed.
    corrects = models.ForeignKey("self", null=True, on_delete=models.CASCADE, related_name="+")
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["question", "n"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["question", "n"], name="one_question_version_per_number"
            ),
            models.UniqueConstraint(
                fields=["question", "sha256"], name="one_question_version_per_text"
            ),
            models.CheckConstraint(name="question_points_above_zero", condition=Q(points__gt=0)),
        ]

    def __str__(self) -> str:
        return f"{self.question.uid} v{self.n}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self._state.adding:
            raise TypeError(
                "A question version is never changed; publish the lesson with another text."
            )
        super().save(*args, **kwargs)


class Quiz(models.Model):
    """A quiz block of a published lesson, or the quiz of a task (`lessons.item_bank.task_quizzes`).
    `slots`: `{"ask": uid}` or `{"pool": name, "pick": k, "of": [uids]}`, in the order asked. In
    a lesson, a slot that refers to the bank has that reference under `"borrowed"`.
    """

    name = models.CharField(max_length=40, unique=True)
    # A quiz has a lesson, or a task, which is a route's line such as "exercise echo". An exam that
    # was drawn from the bank has neither.
    lesson = models.ForeignKey(
        "lessons.Lesson", null=True, on_delete=models.PROTECT, related_name="quizzes"
    )
    task = models.CharField(max_length=100, blank=True, default="", db_default="")
    title = models.CharField(max_length=300, blank=True)  # words, no markup
    slots = models.JSONField(default=list)
    order = models.PositiveSmallIntegerField(default=0)  # in its lesson
    is_asked = models.BooleanField(default=True)  # whether a published lesson has it now
    # Its questions are for the classes that take it, and nobody else may practise or see them.
    is_exam = models.BooleanField(default=False, db_default=False)
    display = models.CharField(max_length=6, default="card", db_default="card")  # see Display
    # Its `display` before an upgrade made it private, until an author decides whether it stays so.
    public_display = models.CharField(max_length=6, blank=True, default="", db_default="")

    LISTED = ~Q(display=Display.INLINE, title="")  # `is_listed` as a filter

    class Meta:
        ordering = ["lesson__order", "order"]
        verbose_name_plural = "quizzes"
        default_permissions = ("view",)

    def __str__(self) -> str:
        return self.title or make_title(self.name)

    @property
    def label(self) -> str:
        """Its title, after the number of its lesson if it has one."""
        return f"{self.lesson.number} {self}" if self.lesson else str(self)

    @property
    def line(self) -> Line:
        """The step of a route that it grades."""
        return Line._make(self.task.split(" ", 1)) if self.task else Line("quiz", self.name)

    @property
    def is_listed(self) -> bool:
        return is_listed(self.display, self.title)

    @property
    def is_from_bank(self) -> bool:
        return self.lesson_id is None and not self.task

    @property
    def can_be_set(self) -> bool:
        return self.lesson is None or (self.is_asked and not self.lesson.withdrawn_id)

    @property
    def uids(self) -> set[str]:
        """The questions that an attempt may ask."""
        return {uid for slot in self.slots for uid in slot.get("of", [slot.get("ask")])}

    @property
    def borrowed_uids(self) -> set[str]:
        """Those that it only refers to, because they are written elsewhere."""
        slots = (slot for slot in self.slots if self.is_from_bank or "borrowed" in slot)
        return {uid for slot in slots for uid in slot.get("of", [slot.get("ask")])}

    @property
    def size(self) -> int:
        """The number of questions that an attempt asks."""
        return sum(slot.get("pick", 1) for slot in self.slots)


class OwnConcept(models.Model):
    """A concept that a published lesson defines in its text, copied so that pages need not read
    every text. The course's other concepts are in files.
    """

    slug = models.CharField(max_length=40, unique=True)
    lesson = models.ForeignKey("lessons.Lesson", on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=100)
    definition = models.TextField()  # CommonMark, inline
    section = models.CharField(max_length=80, blank=True)  # id of the heading above it

    class Meta:
        ordering = ["lesson__order", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name
