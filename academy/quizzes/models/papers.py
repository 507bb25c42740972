"""Papers that are dealt before a student begins (`attempts.papers`).

They name no person and can be deleted at any time. Their keys have no constraints in the database,
so a paper never blocks an edit or a deletion, and `preparation.paper_stock` removes what is left.
"""

import uuid

from django.db import models

from academy.quizzes.models.schedules import QuizSchedule
from labs import clock


class PreparedPaper(models.Model):
    """The attempt that claims it gets the same id and seed."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    schedule = models.ForeignKey(
        QuizSchedule, on_delete=models.CASCADE, db_constraint=False, related_name="prepared_papers"
    )
    recipe = models.CharField(max_length=32)  # a digest of all that it was dealt from
    seed = models.CharField(max_length=32)
    variants = models.JSONField(default=dict)  # their ids, by the id of the question
    is_claimed = models.BooleanField(default=False)
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()
        indexes = [
            models.Index(
                fields=["schedule"], condition=models.Q(is_claimed=False), name="papers_in_stock"
            )
        ]

    def __str__(self) -> str:
        return f"paper {self.pk}"


class PreparedItem(models.Model):
    """A future AttemptItem, with what `attempts.prerendering` has made of it."""

    paper = models.ForeignKey(
        PreparedPaper, on_delete=models.CASCADE, db_constraint=False, related_name="items"
    )
    slot = models.PositiveSmallIntegerField()
    question_version_id = models.BigIntegerField()
    seed = models.CharField(max_length=32)
    dealt = models.JSONField()
    renderer = models.CharField(max_length=32)  # a digest of the code that made the next two
    parsed = models.TextField(blank=True)
    blank_html = models.TextField(blank=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["paper", "slot"], name="one_prepared_item_per_slot")
        ]

    def __str__(self) -> str:
        return f"{self.paper_id} question {self.slot}"
