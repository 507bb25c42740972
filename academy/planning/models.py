"""A class's plan as it is stored. `terms` reads it, and `editing` changes it."""

from django.db import models
from django.db.models import F, Q

from lessons.routes.files import SLUG_MAX

WEEKS_MAX = 60  # holidays included
ITEMS_MAX = 1_000
NAME_MAX = 120
TITLE_MAX = 80
TASK_WEEKS_MAX = 6


class Plan(models.Model):
    school_class = models.OneToOneField(
        "classes.SchoolClass", on_delete=models.CASCADE, related_name="plan"
    )
    first_day = models.DateField()
    route = models.CharField(max_length=SLUG_MAX, blank=True)  # the one it was started from
    # The lesson that stores the class's added pages. A copy of the class shares it.
    own_lesson = models.ForeignKey(
        "lessons.Lesson", null=True, editable=False, on_delete=models.SET_NULL, related_name="plans"
    )
    # By the id of each added page that is not published yet, the name of the page before it.
    drafted_pages = models.JSONField(default=dict, db_default={}, editable=False)
    # The names of the pages that left it before they opened. Only a new item opens them.
    withheld_pages = models.JSONField(default=list, db_default=[], editable=False)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"plan of {self.school_class}"


class Week(models.Model):
    """Weeks follow each other from the plan's first day, so a week stores no dates."""

    plan = models.ForeignKey(Plan, on_delete=models.CASCADE, related_name="weeks")
    position = models.PositiveSmallIntegerField()
    is_holiday = models.BooleanField(default=False)
    # If it is empty, the week is named after its work.
    topic = models.CharField(max_length=TITLE_MAX, blank=True, default="", db_default="")

    class Meta:
        ordering = ["position", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{'holiday' if self.is_holiday else 'week'} in the {self.plan}"


class Item(models.Model):
    """It is graded while the class has a `QuizSchedule` for it, whose dates then apply."""

    plan = models.ForeignKey(Plan, on_delete=models.CASCADE, related_name="items")
    week = models.ForeignKey(Week, on_delete=models.RESTRICT, related_name="items")
    position = models.PositiveSmallIntegerField(default=0)  # within its week
    # A line of a route, or "lesson" with its number, or "date" with what is due.
    kind = models.CharField(max_length=8)
    name = models.CharField(max_length=NAME_MAX)
    is_optional = models.BooleanField(default=False)
    # The weeks that share its hours, of which its own is the last.
    week_count = models.PositiveSmallIntegerField(default=1, db_default=1)
    # The next two replace the week's dates. If both are empty, only sections have the item.
    has_own_dates = models.BooleanField(default=False)
    opens_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        verbose_name = "item of a plan"
        verbose_name_plural = "items of plans"
        ordering = ["position", "pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["plan", "kind", "name"], name="once_in_a_plan"),
            models.CheckConstraint(
                name="an_item_opens_before_it_is_due",
                condition=Q(opens_at=None) | Q(due_at=None) | Q(opens_at__lt=F("due_at")),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.kind} {self.name} in the {self.plan}"

    @property
    def key(self) -> str:
        return f"{self.kind}:{self.name}"


class ItemDates(models.Model):
    """A section's dates for an item that is not graded. They replace both of the class's."""

    item = models.ForeignKey(Item, on_delete=models.CASCADE, related_name="section_dates")
    section = models.ForeignKey(
        "classes.Section", on_delete=models.CASCADE, related_name="item_dates"
    )
    opens_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    # Its id in the list of dates that came before plans, by which calendars and scripts know it.
    former_id = models.BigIntegerField(null=True, editable=False)

    class Meta:
        verbose_name = "dates of an item for a section"
        verbose_name_plural = "dates of items for sections"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["item", "section"], name="item_dated_once_a_section")
        ]

    def __str__(self) -> str:
        return f"{self.item}, section {self.section}"


class Removal(models.Model):
    """Items that were removed together, so that `removals` can put them back."""

    plan = models.ForeignKey(Plan, on_delete=models.CASCADE, related_name="removals")
    label = models.TextField()  # of the first item
    items = models.JSONField()  # each a `removals.RemovedItem`

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        others = len(self.items) - 1
        return f"{self.label} and {others} more" if others else self.label
