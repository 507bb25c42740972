"""Homework and exams: their dates and rules, and what differs for one student."""

from decimal import Decimal
from typing import Any

from django.conf import settings
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q

from labs import clock

GRACE_S = 15
TIME_LIMIT_S_MAX = 24 * 3600
ATTEMPTS_MAX = 20
TIME_FACTOR_MAX = Decimal(5)


class Aggregate(models.TextChoices):
    BEST = "best", "the best attempt"
    LAST = "last", "the last attempt"
    MEAN = "mean", "the mean of all attempts"


class Results(models.TextChoices):
    """When the students of an exam see their results."""

    RELEASE = "release", "when an instructor releases them"
    CLOSED = "closed", "when it has closed for everybody"
    AT_ONCE = "at_once", "marks at once, and solutions when it has closed for everybody"


class Mode(models.TextChoices):
    ROOM = "room", "in a room"
    TAKE_HOME = "take_home", "take-home"
    PAPER = "paper", "on paper"


class FixedKeys(models.IntegerChoices):
    """The kind of fixed keys in an exam. The points of a quick question give its key away."""

    NONE = 0, "none"
    WORKED = 1, "the solutions of essays, challenges, code or designs"
    QUICK = 2, "the answers of quick questions"


class QuizSchedule(models.Model):
    """A class's homework or exam. Moments are in UTC, and an empty one means no limit."""

    quiz = models.ForeignKey("lessons.Quiz", on_delete=models.PROTECT, related_name="schedules")
    school_class = models.ForeignKey(
        "classes.SchoolClass", on_delete=models.PROTECT, related_name="quiz_schedules"
    )
    # Homework is practice with a due date (`quizzes.homework`), so no attempt begins at it.
    is_homework = models.BooleanField(default=False, db_default=False, editable=False)
    mode = models.CharField(
        max_length=9, choices=Mode.choices, default=Mode.TAKE_HOME, db_default="take_home"
    )
    # In a room, the networks from which students may begin, as "192.0.2.0/24". Empty: any.
    networks = models.JSONField(
        default=list, db_default=models.Value([], models.JSONField()), blank=True
    )
    # The room's codes are derived from it (`rooms.codes`), so raising it replaces them.
    code_version = models.PositiveIntegerField(default=0, db_default=0, editable=False)
    code_replaced_at = models.DateTimeField(null=True, blank=True, editable=False)
    opens_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    closes_at = models.DateTimeField(null=True, blank=True)
    time_limit_s = models.PositiveIntegerField(
        null=True,
        blank=True,
        validators=[MinValueValidator(60), MaxValueValidator(TIME_LIMIT_S_MAX)],
    )
    grace_s = models.PositiveSmallIntegerField(default=GRACE_S, validators=[MaxValueValidator(600)])
    attempts_max = models.PositiveSmallIntegerField(
        null=True,
        blank=True,
        default=1,
        validators=[MinValueValidator(1), MaxValueValidator(ATTEMPTS_MAX)],
        help_text="Empty: no limit.",
    )
    aggregate = models.CharField(max_length=4, choices=Aggregate.choices, default=Aggregate.BEST)
    shuffle = models.BooleanField(
        default=True, help_text="Each attempt asks its questions in an order of its own."
    )
    # `shuffle` includes the choices. This shuffles them although the questions keep their order.
    shuffle_choices = models.BooleanField(default=False, db_default=False)
    # [[days or hours after the due date, percent of the marks], ...], the first rising: what
    # arrives later than the last gets 0. Empty: no discount.
    late = models.JSONField(default=list, blank=True)
    # `late` counts calendar days in this time zone, the class's when the rules were saved. Empty:
    # it counts hours.
    late_zone = models.CharField(max_length=64, blank=True, default="", db_default="")
    results = models.CharField(
        max_length=7, choices=Results.choices, default=Results.RELEASE, db_default="release"
    )
    # A release shows everything, whatever `results` says. Its first step shows only the totals.
    released_at = models.DateTimeField(null=True, blank=True)
    marks_released_at = models.DateTimeField(null=True, blank=True, editable=False)
    # The ids of the private questions whose feedback and keys the release leaves out.
    omitted = models.JSONField(
        default=list, db_default=models.Value([], models.JSONField()), blank=True, editable=False
    )
    # What the rules showed up to this moment is in `disclosures`. They have not changed since.
    disclosures_until = models.DateTimeField(null=True, blank=True, editable=False)
    # When the instructors were last told by mail that the results are ready for release.
    reminded_at = models.DateTimeField(null=True, blank=True, editable=False)
    # The most that holds for any question that the class is asked. `kept_questions` sets it.
    fixed_keys = models.PositiveSmallIntegerField(
        choices=FixedKeys.choices, default=FixedKeys.NONE, db_default=0, editable=False
    )
    # The ids of the questions that the class was asked before they were taken out of the quiz.
    former = models.JSONField(default=list, blank=True, editable=False)
    # What an exam keeps as its lesson and the bank change (`schedules.kept_questions`): versions by
    # the ids of their questions, the quiz's earlier slots, and a digest of the declined changes.
    kept_versions = models.JSONField(
        default=dict, db_default=models.Value({}, models.JSONField()), blank=True, editable=False
    )
    kept_slots = models.JSONField(null=True, blank=True, editable=False)
    declined = models.CharField(
        max_length=32, blank=True, db_default="", editable=False, default=""
    )
    # The class's order and points for the quiz of a lesson (`schedules.layouts`).
    layout = models.JSONField(
        default=list, db_default=models.Value([], models.JSONField()), blank=True, editable=False
    )
    # The ids of that quiz's questions which this class is never dealt.
    left_out = models.JSONField(
        default=list, db_default=models.Value([], models.JSONField()), blank=True, editable=False
    )
    instructions = models.TextField(blank=True, default="", db_default="")  # plain text
    # The plan no longer grades it. The row stays for its attempts, but it takes no new ones.
    ungraded_at = models.DateTimeField(null=True, blank=True, editable=False)
    # The curve (`schedules.curves`): percentage points added, and the percentage that counts as 100
    curve_added = models.DecimalField(
        max_digits=5, decimal_places=2, default=Decimal(0), db_default=Decimal(0), editable=False
    )
    curve_full = models.DecimalField(
        max_digits=5,
        decimal_places=2,
        default=Decimal(100),
        db_default=Decimal(100),
        editable=False,
    )
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = [F("due_at").asc(nulls_last=True), "pk"]
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint(
                fields=["quiz", "school_class"], name="one_schedule_for_a_quiz_and_class"
            ),
            models.CheckConstraint(
                name="a_quiz_opens_before_it_is_due",
                condition=Q(opens_at=None) | Q(due_at=None) | Q(opens_at__lt=F("due_at")),
            ),
            models.CheckConstraint(
                name="a_quiz_is_due_before_it_closes",
                condition=Q(due_at=None) | Q(closes_at=None) | Q(due_at__lte=F("closes_at")),
            ),
            models.CheckConstraint(
                name="a_quiz_opens_before_it_closes",
                condition=Q(opens_at=None) | Q(closes_at=None) | Q(opens_at__lt=F("closes_at")),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.quiz} in {self.school_class}"

    @property
    def noun(self) -> str:
        return "homework" if self.is_homework else "exam"

    @property
    def slots(self) -> list[dict[str, Any]]:
        """`layouts.list_slots` adds the class's own order and points."""
        return list(self.kept_slots or self.quiz.slots)

    @property
    def uids(self) -> set[str]:
        """The questions that the class may be asked."""
        return {uid for slot in self.slots for uid in slot.get("of", [slot.get("ask")])}

    @property
    def timing(self) -> str:
        """The `results` in force. An edit can fix a key after marks at once were chosen."""
        tells_keys = self.fixed_keys == FixedKeys.QUICK and self.mode != Mode.PAPER
        return Results.CLOSED if self.results == Results.AT_ONCE and tells_keys else self.results

    @property
    def awaits_release(self) -> bool:
        return not self.is_homework and self.results == Results.RELEASE and not self.released_at

    @property
    def withholds_marks(self) -> bool:
        return self.awaits_release and self.marks_released_at is None


class PolicyOverride(models.Model):
    """What is different for one student: the newest row counts, whole. An empty field: as for
    everybody. Rows are never changed.

    Where the class's rule later becomes more generous than the student's, the student gets the
    class's. `stricter` and `exact` are the two ways in which an instructor says otherwise.
    """

    schedule = models.ForeignKey(QuizSchedule, on_delete=models.PROTECT, related_name="overrides")
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="policy_overrides"
    )
    opens_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    closes_at = models.DateTimeField(null=True, blank=True)
    time_limit_s = models.PositiveIntegerField(
        null=True,
        blank=True,
        validators=[MinValueValidator(60), MaxValueValidator(TIME_LIMIT_S_MAX)],
    )
    attempts_max = models.PositiveSmallIntegerField(
        null=True, blank=True, validators=[MinValueValidator(1), MaxValueValidator(ATTEMPTS_MAX)]
    )
    time_factor = models.DecimalField(
        max_digits=3,
        decimal_places=2,
        null=True,
        blank=True,
        help_text="1.5: half as much time again.",
        validators=[MinValueValidator(Decimal(1)), MaxValueValidator(TIME_FACTOR_MAX)],
    )
    # names of the fields that gave less than the class's rules when the instructor set them
    stricter = models.JSONField(default=list, blank=True)
    exact = models.BooleanField(default=False)  # all fields hold, whatever the class's rules become
    reason = models.CharField(max_length=300)
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+"
    )
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()
        indexes = [models.Index(fields=["schedule", "user", "-id"])]

    def __str__(self) -> str:
        return f"{self.user}: {self.schedule} otherwise"
