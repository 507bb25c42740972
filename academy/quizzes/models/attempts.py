"""Attempts at quizzes, what was answered and what it was worth.

`ResponseEvent` and `GradeEvent` are logs: rows are added and never changed, by code (`save`
refuses) and by the database (a trigger). Everything else about an attempt's mark is computed from
them. The folders `attempts` and `marking` write them.
"""

import uuid
from datetime import datetime, timedelta
from functools import cached_property
from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import Q

from academy.quizzes.models.regrades import RegradeRun
from labs import clock
from lessons.questions.model import VARIANT

# The two ways in which `Attempt.grading_error` can begin; see `marking.lab_faults`.
LAB_FAULT = "A lab had a fault."
NOT_USED_UP = f"{LAB_FAULT} Until it is marked, this attempt does not count towards the limit."


class Log(models.Model):
    """A row that is added and never changed."""

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self._state.adding:
            raise TypeError(f"{type(self).__name__} is a log; add a row instead.")
        super().save(*args, **kwargs)


class State(models.TextChoices):
    IN_PROGRESS = "in_progress", "in progress"
    SUBMITTED = "submitted", "submitted, being graded"
    GRADED = "graded", "graded"
    NEEDS_REVIEW = "needs_review", "waiting for an instructor"
    ABANDONED = "abandoned", "discarded"  # practice that was never handed in
    VOIDED = "voided", "does not count"


class EndReason(models.TextChoices):
    """Why an attempt ended."""

    STUDENT = "student", "submitted"
    TIME = "time", "time was up"
    CLOSED = "closed", "the quiz closed"
    STAFF = "staff", "ended by an instructor"
    COPIED = "copied", "copied from practice"  # for homework
    DOUBLE = "double", "it was started twice"  # only by the migration that forbids this


DEALS_KEPT = 10
VARIANT_IDS_KEPT = 200
HALVED = "halved"  # in what is dealt: the answer came after help with homework, and earns half
NO_DEVICE = "none"  # of a reopened attempt, until its student has entered a new code
OVER = (State.SUBMITTED, State.GRADED, State.NEEDS_REVIEW)
TIMED_OUT = (EndReason.TIME, EndReason.CLOSED)


def has_result_out(path: str) -> Q:
    """Selects the code, designs or nights whose attempt, at `path`, has shown its result."""
    conditions = {"state": State.GRADED, "awaits_result": False, "school_class__isnull": False}
    is_copy = Q(**{f"{path}__finalize_reason": EndReason.COPIED})  # its original is in practice
    return Q(**{f"{path}__{name}": value for name, value in conditions.items()}) & ~is_copy


def uses_up_attempt(state: str, grading_error: str) -> bool:
    return state != State.VOIDED and not grading_error.startswith(NOT_USED_UP)


class Attempt(models.Model):
    """`school_class` none: practice, which counts for nothing. `deadline_at` none: no limit.

    A review is practice with questions from several quizzes. Its `quiz` is that of the first.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    quiz = models.ForeignKey("lessons.Quiz", on_delete=models.PROTECT, related_name="attempts")
    school_class = models.ForeignKey(
        "classes.SchoolClass", null=True, on_delete=models.PROTECT, related_name="attempts"
    )
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="attempts"
    )
    number = models.PositiveIntegerField()  # 1, 2, 3 ... of this user, quiz and class
    state = models.CharField(max_length=12, choices=State.choices, default=State.IN_PROGRESS)
    seed = models.CharField(max_length=32)  # hexadecimal, secret: everything dealt comes from it
    started_at = models.DateTimeField()
    deadline_at = models.DateTimeField(null=True, blank=True)
    submitted_at = models.DateTimeField(null=True, blank=True)
    # Its student's due time when it was first submitted, or that moment if there was none.
    due_at = models.DateTimeField(null=True, blank=True)
    submit_key = models.UUIDField(default=uuid.uuid4)
    finalize_reason = models.CharField(max_length=8, choices=EndReason.choices, blank=True)
    # Shown to staff when marking has failed. It decides nothing, because the job counts its tries.
    grading_tries = models.PositiveSmallIntegerField(default=0)
    grading_error = models.CharField(max_length=500, blank=True)
    # Where staff have reopened an attempt, this one continues it: see `marking.reopening`.
    continues = models.ForeignKey(
        "self", null=True, blank=True, on_delete=models.SET_NULL, related_name="continuations"
    )
    reopened_until = models.DateTimeField(null=True, blank=True)  # the earliest deadline
    first_submitted_at = models.DateTimeField(null=True, blank=True)
    # between `started_at` and the reopening, the time in which nobody could work on it
    closed_for = models.DurationField(default=timedelta(0))
    # the end of the last outage whose time was given back, to it or to an attempt that it continues
    made_up_until = models.DateTimeField(null=True, blank=True)
    is_review = models.BooleanField(default=False, db_default=False)
    # a review of one attempt's wrong answers, or with `final_of` the deciding questions of a final
    is_retry = models.BooleanField(default=False, db_default=False)
    # The key of a route, if this review is its final. It has no feedback until it is submitted.
    final_of = models.CharField(max_length=200, blank=True, default="", db_default="")
    # If this review is one question in a page: its position in the block `quiz`. See `inline`.
    page_slot = models.PositiveSmallIntegerField(null=True, blank=True)
    # In a room, the only device that may write it (`attempts.devices`). Empty everywhere else.
    device = models.CharField(max_length=32, blank=True, default="", db_default="")
    # It is graded, and its student cannot see the result yet (`marking.own_work`).
    awaits_result = models.BooleanField(default=False, db_default=False)

    # It is a copy of homework in which there is more to earn.
    is_partial = models.BooleanField(default=False, db_default=False)
    # What its student had been shown when an upgrade changed the rules, and so keeps seeing: for
    # each of `policy.PARTS`, the highest `FixedKeys` of the questions for which that holds.
    kept_parts = models.JSONField(null=True, blank=True, editable=False)

    earliest_end: datetime | None = None  # an annotation: see `schedules.earliest_end`

    class Meta:
        ordering = ["-started_at"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["user", "quiz", "school_class", "number"],
                condition=Q(school_class__isnull=False),
                name="one_attempt_per_number",
            ),
            # Two constraints, because Django skips one with `nulls_distinct` on PostgreSQL 14.
            models.UniqueConstraint(
                fields=["user", "quiz", "school_class"],
                condition=Q(state="in_progress"),
                name="one_attempt_in_progress",
            ),
            models.UniqueConstraint(
                fields=["user", "quiz"],
                condition=Q(state="in_progress", school_class=None, is_review=False),
                name="one_practice_in_progress",
            ),
            models.UniqueConstraint(
                fields=["user", "final_of"],
                condition=Q(state="in_progress", is_review=True),
                name="one_review_in_progress",
            ),
            models.UniqueConstraint(
                fields=["user", "quiz", "page_slot", "number"],
                condition=Q(page_slot__isnull=False),
                name="one_first_try_in_a_page",
            ),
            models.CheckConstraint(
                name="an_attempt_that_is_over_says_when",
                condition=Q(state__in=["in_progress", "abandoned", "voided"])
                | Q(submitted_at__isnull=False),
            ),
        ]
        indexes = [
            models.Index(
                fields=["deadline_at"],
                condition=Q(state="in_progress"),
                name="attempts_with_a_deadline",
            ),
            models.Index(fields=["school_class", "quiz", "user"]),
            models.Index(
                fields=["school_class", "quiz", "submitted_at"],
                condition=Q(school_class__isnull=False),
                name="last_submission",
            ),
            models.Index(
                fields=["school_class"], condition=Q(awaits_result=True), name="awaited_results"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user}: {self.quiz}, attempt {self.number}"

    @cached_property
    def uids(self) -> list[str]:
        """Of its questions. A list of attempts gets them as an annotation with this name."""
        return list(self.items.values_list("question_version__question__uid", flat=True))

    @property
    def is_decider(self) -> bool:
        return bool(self.final_of) and self.is_retry

    @property
    def title(self) -> str:
        if self.final_of:
            return "Deciding questions" if self.is_decider else "The self-test"
        if self.is_retry:
            return "Retry of wrong answers"
        return "Review" if self.is_review else str(self.quiz)

    @property
    def label(self) -> str:
        """What follows "attempt" on a page. A continuation uses up no attempt, so it is shown with
        the number of the original, as in "1 (reopened)".
        """
        original, count = self, 0
        while original.continues:
            original, count = original.continues, count + (not original.has_late_answers)
        remarks = [f"reopened {count} times" if count > 1 else "reopened"] if count else []
        remarks += ["with late answers"] if self.has_late_answers else []
        return f"{original.number} ({', '.join(remarks)})" if remarks else str(original.number)

    @property
    def is_over(self) -> bool:
        return self.state in OVER

    @property
    def waits_after_lab_fault(self) -> bool:
        return self.grading_error.startswith(LAB_FAULT)

    @property
    def is_used_up(self) -> bool:
        return uses_up_attempt(self.state, self.grading_error)

    @property
    def practice(self) -> bool:
        return self.school_class_id is None

    @property
    def is_copy(self) -> bool:
        return self.finalize_reason == EndReason.COPIED

    @property
    def is_result_out(self) -> bool:
        """Only for an attempt with an answer for a judge."""
        return self.state == State.GRADED and not (self.awaits_result or self.practice)

    @property
    def has_timed_out(self) -> bool:
        return self.is_over and self.finalize_reason in TIMED_OUT

    @property
    def continued_by(self) -> Attempt | None:
        """The attempt that last took its place. There are several if a reopening was undone."""
        return self.continuations.order_by("number").last() if self.state == State.VOIDED else None

    @property
    def awaits_device(self) -> bool:
        return self.state == State.IN_PROGRESS and self.device == NO_DEVICE

    @property
    def has_late_answers(self) -> bool:
        """Whether it continues another attempt because an instructor accepted late answers."""
        return self.continues_id is not None and self.reopened_until is None

    @property
    def counts_as_of(self) -> datetime | None:
        """The moment that decides whether it was late. Reopening does not move it."""
        return self.submitted_at and (self.first_submitted_at or self.submitted_at)

    def surely_runs_at(self, at: datetime) -> bool:
        """If not, only its rules can tell."""
        return self.state == State.IN_PROGRESS and at < (self.earliest_end or at)

    def time_used(self, now: datetime) -> timedelta:
        return max(timedelta(0), (self.submitted_at or now) - self.started_at - self.closed_for)


def list_variant_ids(deals: list[list[Any]]) -> list[str]:
    ids: list[str] = []
    for _, dealt, *forgotten in deals:
        if forgotten:
            ids += forgotten[0]
        elif dealt and VARIANT in dealt:
            ids.append(dealt[VARIANT]["id"])
    return ids


class AttemptItem(models.Model):
    """One question of an attempt, at the version that was current when it began, and what was dealt
    to this student.
    """

    attempt = models.ForeignKey(Attempt, on_delete=models.CASCADE, related_name="items")
    slot = models.PositiveSmallIntegerField()  # 1, 2, 3 ... in the order asked
    question_version = models.ForeignKey(
        "lessons.QuestionVersion", on_delete=models.PROTECT, related_name="+"
    )
    seed = models.CharField(max_length=32)
    dealt = models.JSONField(default=dict)
    # Of a variant that an earlier release dealt, once `regrades.stored_keys` has checked it.
    has_wrong_key = models.BooleanField(null=True, blank=True)
    # In practice, [the last `draft_rev`, what was dealt] of the variants before this one, because
    # another tab may still show one. The oldest are forgotten, and stand as one entry with null
    # and a list of their ids.
    earlier_deals = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    draft = models.JSONField(null=True, blank=True)
    # {"fields", "note"}: what was typed and what the student was told about it, if the question
    # read it as another text, or could not read it. In the second case the draft is null.
    typed = models.JSONField(null=True, blank=True)
    draft_rev = models.PositiveIntegerField(default=0)
    drafted_at = models.DateTimeField(null=True, blank=True)
    draft_event = models.UUIDField(null=True, blank=True)  # the browser's id for the draft
    # In practice, the checks of the present variant: see `attempts.tries`.
    tries = models.JSONField(default=dict, db_default=models.Value({}, models.JSONField()))

    # Annotations: see `attempts.prerendering` and `attempts.locks`.
    parsed: str | None = None
    blank_html: str | None = None
    logged_events: list[uuid.UUID]

    class Meta:
        ordering = ["attempt", "slot"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["attempt", "slot"], name="one_item_per_slot")
        ]
        indexes = [
            models.Index(  # for `regrades.stored_keys`
                fields=["attempt"],
                condition=Q(**{f"dealt__{VARIANT}__has_key": "source"})
                & ~Q(**{f"dealt__{VARIANT}__has_key": "arithmetic"}),
                name="items_with_older_variants",
            )
        ]

    def __str__(self) -> str:
        return f"{self.attempt_id} question {self.slot}"

    def remember_deal(self) -> None:
        deals = [*self.earlier_deals, [self.draft_rev, self.dealt]]
        if oldest := deals[:-DEALS_KEPT]:
            ids = list_variant_ids(oldest)[-VARIANT_IDS_KEPT:]
            deals = [[oldest[-1][0], None, ids], *deals[-DEALS_KEPT:]]
        self.earlier_deals = deals

    def list_shown_variants(self) -> list[str]:
        """Their ids, oldest first."""
        return list_variant_ids([*self.earlier_deals, [self.draft_rev, self.dealt]])

    def was_dealt_since(self, rev: int) -> bool:
        return bool(self.earlier_deals) and 0 <= rev <= self.earlier_deals[-1][0]


class ResponseEvent(Log):
    """What arrived from the student. A final one is what is graded; a late one arrived after time
    and is kept, not graded.
    """

    class Kind(models.TextChoices):
        DRAFT = "draft"
        CHECK = "check"
        FINAL = "final"
        LATE = "late"
        ASIDE = "aside"  # from a displaced device; it counts only if staff accept it
        REDEAL = "redeal"  # the lines above it are about another variant

    item = models.ForeignKey(AttemptItem, on_delete=models.CASCADE, related_name="responses")
    seq = models.PositiveIntegerField()  # 1, 2, 3 ... of the item
    kind = models.CharField(max_length=6, choices=Kind.choices)
    answer = models.JSONField(null=True)  # None: blank or unreadable
    typed = models.JSONField(null=True, blank=True)  # as in AttemptItem
    client_event_id = models.UUIDField(null=True, blank=True)
    received_at = models.DateTimeField()
    # from then until it was stored
    waited = models.DurationField(default=timedelta(0), db_default=timedelta(0))

    class Meta:
        ordering = ["item", "seq"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["item", "seq"], name="one_response_per_number"),
            models.UniqueConstraint(
                fields=["item", "client_event_id"], name="one_response_per_client_event"
            ),
            models.UniqueConstraint(
                fields=["item"], condition=Q(kind="final"), name="one_final_response"
            ),
        ]
        indexes = [  # of the few answers that may need the staff
            models.Index(
                fields=["item"],
                condition=Q(kind__in=["late", "aside"]),
                name="responses_not_counted",
            ),
            models.Index(
                fields=["item"],
                condition=Q(kind="final", answer__isnull=True),
                name="responses_without_answer",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.item_id} {self.kind} {self.seq}"

    @property
    def typed_text(self) -> str:
        """The fields of `typed` on one line, or "" if there are none."""
        fields = self.typed["fields"] if self.typed else {}
        return ", ".join(value for values in fields.values() for value in values if value)


class Receipt(Log):
    """What the student holds in hand: one for each attempt. `lines`: for each question, what
    arrived last, when, and whether it counts.
    """

    attempt = models.OneToOneField(Attempt, on_delete=models.CASCADE, related_name="receipt")
    code = models.CharField(max_length=20, unique=True)
    lines = models.JSONField()
    created_at = models.DateTimeField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.code


class GradeEvent(Log):
    """What a grader decided of a response, and by which versions. What counts of an item:
    `marks.effective`.
    """

    class Kind(models.TextChoices):
        AUTO = "auto", "graded"
        REGRADE = "regrade", "regraded"
        MANUAL = "manual", "graded by hand"
        OVERRIDE = "override", "overridden"
        EXCUSED = "excused", "excused"
        CLEARED = "cleared", "decision by hand taken back"

    item = models.ForeignKey(AttemptItem, on_delete=models.CASCADE, related_name="grades")
    response = models.ForeignKey(
        ResponseEvent, null=True, on_delete=models.CASCADE, related_name="grades"
    )
    question_version = models.ForeignKey(
        "lessons.QuestionVersion", on_delete=models.PROTECT, related_name="+"
    )
    grader_version = models.PositiveIntegerField()
    kind = models.CharField(max_length=8, choices=Kind.choices)
    fraction = models.DecimalField(max_digits=9, decimal_places=8)
    points = models.DecimalField(max_digits=12, decimal_places=8)
    # 0 where the item is excused or dropped
    points_max = models.DecimalField(max_digits=8, decimal_places=2)
    feedback = models.JSONField(default=list)  # [[id, right or null, html]]
    facts = models.JSONField(default=dict)
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    reason = models.CharField(max_length=300, blank=True)
    regrade = models.ForeignKey(
        RegradeRun, null=True, blank=True, on_delete=models.PROTECT, related_name="grades"
    )
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["item", "pk"]
        default_permissions = ()
        indexes = [
            models.Index(fields=["item"], condition=Q(facts__has_key="run"), name="marks_of_runs")
        ]
        constraints = [
            models.UniqueConstraint(
                fields=["response", "question_version", "grader_version"],
                condition=Q(kind="auto"),
                name="graded_once_by_each_version",
            ),
            models.CheckConstraint(
                name="a_fraction_is_from_0_to_1", condition=Q(fraction__gte=0, fraction__lte=1)
            ),
        ]

    def __str__(self) -> str:
        return f"{self.item_id}: {self.points} of {self.points_max} ({self.kind})"


class AnswerFile(models.Model):
    """The file that answers a question. The answer has its name, size and hash."""

    item = models.OneToOneField(AttemptItem, on_delete=models.CASCADE, related_name="file")
    data = models.BinaryField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"file of {self.item_id}"


class LateFile(models.Model):
    """The last file that arrived for a question after time, which an instructor may accept."""

    item = models.OneToOneField(AttemptItem, on_delete=models.CASCADE, related_name="late_file")
    data = models.BinaryField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"late file of {self.item_id}"


class AttemptRun(models.Model):
    """A run that was begun for a challenge of an attempt, with the seed and the parameters dealt.
    Only these and their branches count.
    """

    item = models.ForeignKey(AttemptItem, on_delete=models.CASCADE, related_name="runs")
    run = models.OneToOneField("labs.Run", on_delete=models.CASCADE, related_name="for_attempt")
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.item_id}: {self.run_id}"


class ChallengeAttempt(Log):
    """What a replay of a run's log said of a challenge. The same log is judged once by each
    version, and again when its attempt is reopened.
    """

    item = models.ForeignKey(
        AttemptItem, on_delete=models.CASCADE, related_name="challenge_attempts"
    )
    run = models.ForeignKey("labs.Run", null=True, on_delete=models.SET_NULL, related_name="+")
    run_uuid = models.UUIDField()  # stays when the run goes
    challenge = models.CharField(max_length=60)
    lab_version = models.PositiveIntegerField()
    engine_version = models.PositiveIntegerField()
    commands_digest = models.CharField(max_length=64)
    outcome = models.CharField(max_length=12)  # met, not_met, unavailable, unfinished
    percent = models.PositiveSmallIntegerField()
    text = models.CharField(max_length=300, blank=True)
    evidence = models.JSONField(default=list)  # seqs of events
    t_us = models.BigIntegerField(null=True)  # the moment it was met
    digest = models.CharField(max_length=64, blank=True)  # of the run up to there
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["-pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=[
                    "item",
                    "run_uuid",
                    "challenge",
                    "commands_digest",
                    "lab_version",
                    "engine_version",
                ],
                name="one_verdict_for_a_log",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.challenge} in {self.run_uuid}: {self.outcome}"
