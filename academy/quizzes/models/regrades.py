"""A question's answers marked anew: looked at first, applied, and taken back if need be.
They change only through `academy.quizzes.regrades.requests`.
"""

import math
from decimal import Decimal
from typing import TYPE_CHECKING

from django.conf import settings
from django.db import models

from labs import clock

if TYPE_CHECKING:
    from academy.quizzes.models.attempts import Attempt


class RegradeRun(models.Model):
    """A correction to the marking of a question, which is previewed, applied and perhaps undone.

    With a `schedule` it is a rule, which covers all attempts at that assessment, whenever they are
    made. One without is from an earlier release: a batch over the attempts that the class had
    finished, or an answer that is accepted in the whole class.
    """

    class Mode(models.TextChoices):
        NEW_KEY = "new_key", "mark by the new version"
        BEST_OF = "best_of", "the better of old and new"
        ACCEPT_BOTH = "accept_both", "accept the old and the new key"
        FULL_CREDIT = "full_credit", "full marks for everybody"
        DROP_ITEM = "drop_item", "leave the question out"
        ACCEPT_ONE = "accept_one", "accept an answer"

    class State(models.TextChoices):
        DRAFT = "draft", "being computed"
        PREVIEWED = "previewed", "waits for a decision"
        APPLYING = "applying", "being applied"
        APPLIED = "applied", "applied"
        REVERTED = "reverted", "taken back"
        FAILED = "failed", "failed"

    question = models.ForeignKey(
        "lessons.Question", on_delete=models.PROTECT, related_name="regrades"
    )
    school_class = models.ForeignKey(
        "classes.SchoolClass", null=True, on_delete=models.PROTECT, related_name="regrades"
    )
    schedule = models.ForeignKey(
        "quizzes.QuizSchedule", null=True, on_delete=models.CASCADE, related_name="rules"
    )
    # From an earlier release: the batch that it replaces, and whose place in the order it takes.
    adopts = models.ForeignKey(
        "self", null=True, on_delete=models.CASCADE, related_name="adoptions"
    )
    # Ids of the versions that it is about. It also covers later ones that ask the same.
    versions = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    to_version = models.ForeignKey(
        "lessons.QuestionVersion", on_delete=models.PROTECT, related_name="+"
    )
    mode = models.CharField(max_length=12, choices=Mode.choices)
    # The answer that `accept_one` accepts, as `marking.accepted_answers` fingerprints it.
    accepted = models.CharField(max_length=64, blank=True, default="", db_default="")
    # An accepted text holds for the variants with this key, or for those of them in `variants`.
    accepted_key = models.TextField(blank=True, default="", db_default="")
    variants = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    # In a copy of the class, which has no attempt to read it from: its `text` and its `variant`.
    accepted_answer = models.JSONField(null=True, blank=True)
    # The last attempt that the job has visited since the rule was applied or undone.
    swept_to = models.UUIDField(null=True, blank=True)
    state = models.CharField(max_length=10, choices=State.choices, default=State.DRAFT)
    reason = models.CharField(max_length=300)
    error = models.CharField(max_length=500, blank=True)
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+"
    )
    created_at = clock.DateTimeField(auto_now_add=True)
    applied_at = models.DateTimeField(null=True, blank=True)
    reverted_at = models.DateTimeField(null=True, blank=True)
    reverted_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+"
    )
    revert_reason = models.CharField(max_length=300, blank=True)

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.question.uid}: {self.get_mode_display()}"

    @property
    def is_rule(self) -> bool:
        return bool(self.schedule_id or self.accepted)

    @property
    def is_in_force(self) -> bool:
        return self.state in IN_FORCE

    @property
    def corrects_key(self) -> bool:
        return self.mode in KEY_MODES

    @property
    def position(self) -> tuple[float, int]:
        """Sorts regrades in the order in which they apply. One that is not applied yet is last."""
        applied_at = (self.adopts or self).applied_at
        return (applied_at.timestamp() if applied_at else math.inf, self.pk)

    def covers(self, attempt: Attempt) -> bool:
        is_elsewhere = self.schedule is not None and self.schedule.quiz_id != attempt.quiz_id
        return self.school_class_id == attempt.school_class_id and not is_elsewhere


IN_FORCE = (RegradeRun.State.APPLYING, RegradeRun.State.APPLIED)
KEY_MODES = (RegradeRun.Mode.NEW_KEY, RegradeRun.Mode.BEST_OF, RegradeRun.Mode.ACCEPT_BOTH)


class RegradeDelta(models.Model):
    """What a regrade changes for one item: fractions of the points, and whether it crosses the line
    between passing and failing.
    """

    regrade = models.ForeignKey(RegradeRun, on_delete=models.CASCADE, related_name="deltas")
    item = models.ForeignKey("quizzes.AttemptItem", on_delete=models.CASCADE, related_name="+")
    from_version = models.ForeignKey(
        "lessons.QuestionVersion", on_delete=models.PROTECT, related_name="+"
    )
    old_points = models.DecimalField(max_digits=12, decimal_places=8)
    new_points = models.DecimalField(max_digits=12, decimal_places=8)
    old_max = models.DecimalField(max_digits=8, decimal_places=2)
    new_max = models.DecimalField(max_digits=8, decimal_places=2)
    # The mark to write: fraction, feedback, facts, grader_version; `of`: the grade it came from;
    # `left`: why it is left alone, or "". A rule keeps under `marks` what each key has given.
    new = models.JSONField(default=dict)
    pass_flip = models.SmallIntegerField(default=0)  # +1 passes now, -1 passes no more
    note = models.CharField(max_length=300, blank=True)  # why it is left alone, where it is
    applied = models.BooleanField(default=False)  # and not taken back

    class Meta:
        ordering = ["regrade", "pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["regrade", "item"], name="one_delta_per_item")
        ]

    def __str__(self) -> str:
        return f"{self.item_id}: {self.old_points} to {self.new_points}"

    @property
    def gain(self) -> Decimal:
        return self.new_points - self.old_points
