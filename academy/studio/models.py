"""What students drew, what the judge said of it, and what they show to their classes."""

import uuid

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from academy.judging.models import OPEN, JudgeRequest

NAME_MAX = 80
SENTENCE_MAX = 400


class Drawn(models.Model):
    """`drawing` has the format of `labs.catalog.studio.design`."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    drawing = models.JSONField(default=dict)

    class Meta:
        abstract = True


class Design(Drawn):
    """For a question of an attempt (`item`), drawing and revision are those of the saved answer."""

    name = models.CharField(max_length=NAME_MAX)
    slug = models.CharField(max_length=40)  # of the brief
    item = models.OneToOneField(
        "quizzes.AttemptItem", null=True, on_delete=models.CASCADE, related_name="+"
    )
    revision = models.PositiveIntegerField(default=0)
    estimate = models.JSONField(default=dict)  # the fields of the sheet, as they were typed
    share_key = models.CharField(max_length=32, unique=True, null=True, editable=False)
    saved_at = models.DateTimeField(default=timezone.now)
    is_chapter = models.BooleanField(db_default=False, default=False)  # of the user's shop
    brief = models.JSONField(default=dict, db_default={})  # its own, in place of the slug's

    class Meta:
        ordering = ["-saved_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        return reverse("studio:design", args=[self.pk])

    @property
    def is_repair(self) -> bool:
        """Whether it is the copy of a shop that is repaired after a night on call. Its brief is a
        chapter with further scenarios and a larger budget, so it cannot pass that chapter.
        """
        return "chapter" in self.brief

    @property
    def is_of_shop(self) -> bool:
        return self.is_chapter or self.is_repair


class Exhibit(Drawn):
    """A copy of a drawing in the gallery of a class. It leaves the class with its maker."""

    seat = models.ForeignKey("classes.Membership", on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)  # of the brief
    named = models.BooleanField(default=False)  # the maker agreed that the class sees their name
    created_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["created_at"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["seat", "slug"], name="exhibited_once")]

    def __str__(self) -> str:
        return f"An exhibit for {self.slug}"


class Judgement(Drawn, JudgeRequest):
    """A request to the judge. It outlives its design or exhibit a while, to count for the quota.

    `verdict` is a `labs.studio.verdict.DesignVerdict`, or `{"error": text}`. A judgement that has
    its verdict is opened again if the student asks for `advice`, a `labs.studio.verdict.Advice`.
    """

    job_kind = "designs"
    reusable = Q(kind="design", verdict__has_key="mark_percent")  # the others explain no miss

    class Kind(models.TextChoices):
        DESIGN = "design"
        EXHIBIT = "exhibit"
        MARK = "mark"
        NIGHT = "night"  # the search for one, whose verdict is for `academy.oncall`
        LIMITS = "limits"  # see `limits.surveys`

    kind = models.CharField(max_length=7, choices=Kind.choices)
    design = models.ForeignKey(Design, null=True, on_delete=models.SET_NULL, related_name="+")
    exhibit = models.ForeignKey(Exhibit, null=True, on_delete=models.SET_NULL, related_name="+")
    item = models.ForeignKey(
        "quizzes.AttemptItem", null=True, on_delete=models.CASCADE, related_name="+"
    )
    brief = models.JSONField()  # may have hidden days, so it never leaves the server
    conditions = models.CharField(max_length=32)  # verdicts with the same ones can be compared
    runs = models.JSONField(default=dict)  # results so far, with which any worker can go on
    first = models.JSONField(default=list, db_default=[])  # the scenarios to play first
    advice = models.JSONField(default=dict, db_default={})
    cost_dollars = models.PositiveBigIntegerField(default=0, db_default=0)  # only with LIMITS

    class Meta:
        ordering = ["-created_at"]
        default_permissions = ()
        indexes = [
            models.Index(fields=["created_at"], condition=Q(state__in=OPEN), name="open_judgements")
        ]

    def __str__(self) -> str:
        return f"Judgement of a {self.kind}: {self.state}"


class FirstPass(Drawn):
    """When a student first passed a brief, and the newest design that passed it. Both stay when
    that design changes or goes.
    """

    slug = models.CharField(max_length=40)  # of the brief
    passed_at = models.DateTimeField(default=timezone.now)  # when the judge was asked
    brief = models.JSONField(default=dict)  # may have hidden days, so it never leaves the server
    verdict = models.JSONField(default=dict)

    class Meta:
        ordering = ["-passed_at"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["user", "slug"], name="first_pass_once")]

    def __str__(self) -> str:
        return f"The first pass of {self.slug}"


class Decision(models.Model):
    """A student's decision in a chapter of their shop, with the rejected alternative and the cost.
    Nothing marks it.

    A guest who logs in can bring a second one for the same chapter, and then the newer is shown.
    """

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)  # of the brief
    choice = models.CharField(max_length=SENTENCE_MAX, blank=True)
    rejected = models.CharField(max_length=SENTENCE_MAX, blank=True, db_default="", default="")
    cost = models.CharField(max_length=SENTENCE_MAX, blank=True)
    saved_at = models.DateTimeField(default=timezone.now)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"A decision in {self.slug}"


class Commission(models.Model):
    """A brief that was dealt to a student for practice, with the change that follows it.

    The design's own `brief` is the first one, and from the stage `ADAPTING` on the changed one.
    """

    class Stage(models.TextChoices):
        DRAWING = "drawing", "Begun"
        PASSED = "passed", "Passed"
        ADAPTING = "adapting", "Changed"
        ADAPTED = "adapted", "Done"

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    design = models.OneToOneField(Design, on_delete=models.CASCADE, related_name="+")
    code = models.CharField(max_length=8)  # of its instance, so that the next one is another
    is_easy = models.BooleanField()
    stage = models.CharField(max_length=8, choices=Stage.choices, default=Stage.DRAWING)
    changed_brief = models.JSONField()
    change = models.TextField()  # as the client tells it
    first_drawing = models.JSONField(default=dict)  # the newest that passed the first brief
    choice = models.CharField(max_length=SENTENCE_MAX, blank=True)
    rejected = models.CharField(max_length=SENTENCE_MAX, blank=True)
    cost = models.CharField(max_length=SENTENCE_MAX, blank=True)
    created_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-created_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"The commission {self.code}"
