import uuid
from functools import cached_property
from typing import Any

from django.conf import settings
from django.db import models
from django.urls import reverse
from django.utils import timezone

from academy.quizzes.models.attempts import has_result_out
from academy.studio.models import SENTENCE_MAX
from labs.catalog.studio.design import read
from labs.studio.incidents.actions import Action
from labs.studio.incidents.files import OWN_SHOP, Plan, ShopNight, Variant
from labs.studio.search import nights

# The shifts that count as solved in a route: two of the three answers are enough.
SOLVED = models.Q(verdict__restoration__restored=True, verdict__diagnosis__mark__gte=65)
# The shifts whose verdicts their student may know.
OWN = models.Q(attempt=None) | has_result_out("attempt")
# The nights that count in a route, once they are closed. Accepting a risk alone is not enough.
HANDLED = models.Q(shift__verdict__restoration__restored=True) | ~models.Q(repair={})


class Shift(models.Model):
    """One student's night with one incident. Jobs derive `readings` and `verdict` by replay."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    attempt = models.ForeignKey(
        "quizzes.Attempt", null=True, blank=True, on_delete=models.CASCADE, related_name="+"
    )
    slug = models.CharField(max_length=40)
    night = models.JSONField()  # the whole variant, so a changed file leaves the shift as it was
    actions = models.JSONField(default=list)
    readings = models.JSONField(default=dict)  # `turns`: how many of the actions they include
    post_mortem = models.JSONField(default=dict)
    asked_at = models.DateTimeField(null=True, blank=True)  # when the judge was asked
    replays = models.JSONField(default=dict)  # so far; any worker can go on from them
    verdict = models.JSONField(default=dict)  # `restoration`, and then `diagnosis` or `repair`
    error = models.TextField(default="")  # why a job gave up
    created_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-created_at"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["attempt", "slug"], name="one_shift_for_an_incident")
        ]

    def __str__(self) -> str:
        return f"A shift with {self.slug}"

    def get_absolute_url(self) -> str:
        """That of an answer names its attempt, so that a busy site serves it first."""
        if self.attempt_id:
            return reverse("oncall:shift", kwargs={"pk": self.attempt_id, "id": self.pk})
        return reverse("oncall:shift", kwargs={"id": self.pk})

    @property
    def is_at_shop(self) -> bool:
        """Whether it belongs to a `Night`. It then has no `variant`, and no post-mortem."""
        return self.slug == OWN_SHOP

    @cached_property
    def plan(self) -> Plan:
        return read(self.night, ShopNight) if self.is_at_shop else self.variant

    @cached_property
    def variant(self) -> Variant:
        return read(self.night, Variant)

    @property
    def is_ended(self) -> bool:
        return self.asked_at is not None if self.is_at_shop else bool(self.post_mortem)

    @property
    def taken(self) -> tuple[Action, ...]:
        return tuple(read(one, Action) for one in self.actions)

    @property
    def offers_choices(self) -> bool:
        """Choices are easier to guess, so a graded night has them only if it is introductory."""
        incident = self.variant.incident
        return bool(incident.causes) and (incident.introductory or self.attempt_id is None)

    @property
    def is_behind(self) -> bool:
        return bool(self.readings.get("turns") != len(self.actions))

    @property
    def waits_for_judge(self) -> bool:
        return self.asked_at is not None and not self.verdict and not self.error


class Night(models.Model):
    """A night at a student's shop: the search for it, its shift, and the repair or the accepted
    risk that closes it. A search that found nothing is closed at once, and has only `tried`.
    """

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)  # of the chapter
    is_ours = models.BooleanField(default=False)  # the shop is our design of it
    origin = models.JSONField()  # the drawing that passed the chapter
    drawing = models.JSONField()  # with the repairs of earlier nights
    request = models.JSONField()  # an `paging.Request`
    search = models.ForeignKey(
        "studio.Judgement", null=True, on_delete=models.SET_NULL, related_name="+"
    )
    finding = models.JSONField(default=dict)  # has the cause, so it waits for the debrief
    tried = models.JSONField(default=list)
    shift = models.OneToOneField(Shift, null=True, on_delete=models.CASCADE, related_name="+")
    board = models.ForeignKey(
        "studio.Design", null=True, on_delete=models.SET_NULL, related_name="+"
    )
    repair = models.JSONField(default=dict)  # the newest drawing that passed on the board
    cost_dollars = models.PositiveIntegerField(null=True)  # of the repair
    risk = models.CharField(max_length=SENTENCE_MAX, blank=True)  # why it is accepted
    created_at = models.DateTimeField(default=timezone.now)
    closed_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ["created_at", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"A night after {self.slug}"

    @cached_property
    def found(self) -> nights.Night:
        return read(self.finding, nights.Night)

    @property
    def is_searching(self) -> bool:
        return self.search is not None and self.search.is_open

    @property
    def is_debriefed(self) -> bool:
        return self.shift is not None and bool(self.shift.verdict)

    @property
    def repair_verdict(self) -> dict[str, Any]:
        """The judge's verdict on the repair, or only its bill if no more was kept."""
        bill = {"cost_dollars": self.cost_dollars, "budget_dollars": self.found.budget_dollars}
        kept = self.shift.verdict.get("repair", {}) if self.shift else {}
        return bill | {"days": [], "boxes": []} | dict(kept)

    @property
    def is_survived(self) -> bool:
        """Whether its student restored the service."""
        verdict = self.shift.verdict if self.shift else {}
        return bool(verdict and verdict["restoration"]["restored"])
