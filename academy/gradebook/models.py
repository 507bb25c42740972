"""The gradebook's tables: columns, categories, letter grades, rules and each cell's log.

A cell is what its newest `GradebookEvent` says. Nothing is changed in place, so every number can be
explained from the log.
"""

import secrets
from datetime import datetime
from decimal import Decimal

from django.conf import settings
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q

from academy.quizzes.models import Log
from labs import clock

COLUMNS_MAX = 100  # of a class
WEIGHT_MAX = Decimal(1000)


class Category(models.Model):
    """A group of columns that counts as one part of the total. `weight` is relative to the other
    categories and to the columns that are in none.
    """

    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.PROTECT, related_name="categories"
    )
    name = models.CharField(max_length=120)
    weight = models.DecimalField(max_digits=6, decimal_places=2, default=Decimal(1))
    drop_lowest = models.PositiveSmallIntegerField(default=0)
    # The rule up to release 0.3.0, which a category keeps until an instructor replaces it.
    drops_by_percentage = models.BooleanField(default=False, db_default=False, editable=False)

    class Meta:
        verbose_name_plural = "categories"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                name="category_weight_not_below_zero", condition=Q(weight__gte=0)
            )
        ]

    def __str__(self) -> str:
        return self.name


class MissingWorkPolicy(models.Model):
    """Says whether a class counts missing work as zero. A class without a row does."""

    school_class = models.OneToOneField(
        "classes.SchoolClass", on_delete=models.CASCADE, related_name="+"
    )
    counts_as_zero = models.BooleanField(default=True)

    class Meta:
        verbose_name_plural = "missing work policies"
        default_permissions = ()

    def __str__(self) -> str:
        return f"missing work in {self.school_class}"


class KeptGrades(models.Model):
    """Marks a class that is older than undecided cells. The numbers that it showed at the upgrade
    stay. If it was finalised or archived then, it is settled, and none of its cells is undecided.
    """

    school_class = models.OneToOneField(
        "classes.SchoolClass", on_delete=models.CASCADE, related_name="kept_grades"
    )
    upgraded_at = models.DateTimeField()
    is_settled = models.BooleanField()

    class Meta:
        verbose_name_plural = "kept grades"
        default_permissions = ()

    def __str__(self) -> str:
        return f"the kept grades of {self.school_class}"

    def covers(self, at: datetime) -> bool:
        return at < self.upgraded_at


class LetterGrade(models.Model):
    """A step of a class's scale: totals from `percent_min` up to the next step get this letter."""

    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.PROTECT, related_name="letter_grades"
    )
    letter = models.CharField(max_length=20)
    percent_min = models.DecimalField(max_digits=5, decimal_places=2)

    class Meta:
        ordering = ["-percent_min"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["school_class", "percent_min"], name="one_letter_for_a_percentage"
            )
        ]

    def __str__(self) -> str:
        return f"{self.letter} in {self.school_class}"


def generate_column_key() -> str:
    return secrets.token_hex(8)


class WorkColumns(models.Manager["Column"]):
    """Leaves out the column of final grades, which only `finalising` may change."""

    def get_queryset(self) -> models.QuerySet[Column]:
        return super().get_queryset().filter(is_final=False)


class Column(models.Model):
    """Something that counts: a quiz of the class, or a thing that is marked by hand. `weight` is
    relative to the other columns of its category, or to the other parts of the total.
    """

    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.PROTECT, related_name="columns"
    )
    schedule = models.OneToOneField(
        "quizzes.QuizSchedule",
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="column",
    )
    category = models.ForeignKey(
        Category, null=True, blank=True, on_delete=models.SET_NULL, related_name="columns"
    )
    title = models.CharField(max_length=120)
    points = models.DecimalField(
        max_digits=8, decimal_places=2, default=Decimal(100), help_text="The most there is to get."
    )
    weight = models.DecimalField(
        max_digits=6,
        decimal_places=2,
        default=Decimal(1),
        validators=[MinValueValidator(Decimal(0)), MaxValueValidator(WEIGHT_MAX)],
    )
    order = models.PositiveSmallIntegerField(default=0)
    hidden_from_students = models.BooleanField(default=False)
    removed_at = models.DateTimeField(null=True, blank=True)  # its log stays
    # Names the column in an LMS. A copy of the class keeps it, as a copy of the LMS course does.
    lms_key = models.CharField(max_length=20, default=generate_column_key, editable=False)
    is_final = models.BooleanField(default=False, db_default=False, editable=False)
    created_at = clock.DateTimeField(auto_now_add=True)

    objects = WorkColumns()
    with_final = models.Manager["Column"]()

    class Meta:
        ordering = ["order", "pk"]
        default_permissions = ("view",)
        constraints = [
            models.CheckConstraint(name="column_points_above_zero", condition=Q(points__gt=0)),
            models.CheckConstraint(name="column_weight_not_below_zero", condition=Q(weight__gte=0)),
            models.UniqueConstraint(
                fields=["school_class"],
                condition=Q(is_final=True),
                name="one_column_of_final_grades",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def counts(self) -> bool:
        """Whether it has a share of the total."""
        return bool(self.weight and (self.category is None or self.category.weight))


class GradebookEvent(Log):
    """Records a cell's new value and its reason. `graded` comes from attempts; an override or an
    exemption stands until it is lifted.
    """

    class State(models.TextChoices):
        GRADED = "graded", "graded"
        EXEMPT = "exempt", "exempt"
        OVERRIDE = "override", "set by hand"
        LIFTED = "lifted", "as graded again"
        EXTENSION = "extension", "extension"
        ASKED = "asked", "exemption asked for"  # by an assistant

    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.PROTECT, related_name="gradebook_events"
    )
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="gradebook_events"
    )
    column = models.ForeignKey(Column, on_delete=models.PROTECT, related_name="events")
    # none: nothing counts (exempt, lifted without a grade)
    points = models.DecimalField(max_digits=12, decimal_places=8, null=True)
    max = models.DecimalField(max_digits=8, decimal_places=2)
    state = models.CharField(max_length=9, choices=State.choices)
    # how a graded number came about: attempts, their marks, credit, aggregate
    why = models.JSONField(default=dict)
    reason = models.CharField(max_length=300, blank=True)
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()
        indexes = [models.Index(fields=["school_class", "column", "user", "-id"])]

    def __str__(self) -> str:
        return f"{self.user}, {self.column}: {self.points} of {self.max} ({self.state})"
