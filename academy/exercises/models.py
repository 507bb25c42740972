"""What students wrote, what they asked the judge, and what they have reached."""

import uuid

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils import timezone

from academy.judging.models import OPEN, JudgeRequest, State
from labs import clock
from labs.runs import recordings


class Code(models.Model):
    """A student's code for an exercise: in a question of an attempt (`item`), else on the track."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)
    item = models.ForeignKey(
        "quizzes.AttemptItem", null=True, on_delete=models.CASCADE, related_name="+"
    )
    source = models.TextField(blank=True)

    class Meta:
        abstract = True


class Version(Code):
    """Only the newest version of a workspace can change, and only if it was saved automatically."""

    class Kind(models.TextChoices):
        AUTOMATIC = "automatic", "saved automatically"
        SAVED = "saved", "saved"
        SUBMITTED = "submitted", "run"
        RESTORED = "restored", "restored"
        UPLOADED = "uploaded", "uploaded"

    number = models.PositiveIntegerField()
    kind = models.CharField(max_length=9, choices=Kind.choices)
    created_at = models.DateTimeField(default=timezone.now)
    saved_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-saved_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Version {self.number}"


class Submission(Code, JudgeRequest):
    """A request to the judge of code, which runs on a sandbox worker."""

    job_kind = "submissions"
    # A verdict that refers to a run needs the whole recording of it.
    reusable = (
        Q(verdict__outcome="holds")
        | Q(verdict__syntax_error__has_key="line")
        | Q(verdict__outcome__in=("ran", "violated"), run__recording__ending=recordings.COMPLETE)
        & ~Q(verdict__contains={"counterexample": {"repeatable": False}})
    )

    class Kind(models.TextChoices):
        ONCE = "once", "one run"
        TESTS = "tests", "all tests"
        SCHEDULE = "schedule", "a replay of a schedule"
        MARK = "mark", "all tests, for a mark"
        CHANGE = "change", "the run of a question about a change"

    kind = models.CharField(max_length=8, choices=Kind.choices)
    test = models.CharField(max_length=60, blank=True)  # of one run
    case = models.JSONField(null=True, editable=False)  # of one run, in place of a test's
    first_seed = models.BigIntegerField(default=1, db_default=1)  # secret for a mark
    version = models.ForeignKey(
        Version, null=True, on_delete=models.SET_NULL, related_name="submissions"
    )
    # the recording that the player shows, or the run whose schedule is replayed
    run = models.ForeignKey("labs.Run", null=True, on_delete=models.SET_NULL, related_name="+")
    story = models.JSONField(null=True, editable=False)  # of its counterexample; see `stories`

    class Meta:
        ordering = ["-created_at"]
        default_permissions = ()
        indexes = [
            models.Index(
                fields=["created_at"], condition=Q(state__in=OPEN), name="open_submissions"
            )
        ]

    def __str__(self) -> str:
        return f"{self.slug}: {self.get_kind_display()}, {self.state}"

    @property
    def can_be_watched(self) -> bool:
        """One run streams into the player. A counterexample opens when its moment is known."""
        return bool(self.run_id) and (self.kind == self.Kind.ONCE or self.state == State.DONE)


class ProgramQuestion(models.Model):
    """A question about a student's own program, until they begin. See `program_questions`."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)  # also its seed
    schedule = models.ForeignKey("quizzes.QuizSchedule", on_delete=models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)
    submission = models.ForeignKey(Submission, on_delete=models.CASCADE, related_name="+")
    programs = models.PositiveSmallIntegerField(default=1)  # how many it was ordered for
    is_done = models.BooleanField(default=False)
    dealt = models.JSONField(null=True)  # None if no program has given a question

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["schedule", "user", "slug"], name="one_program_question"
            )
        ]

    def __str__(self) -> str:
        return f"question about {self.slug}"


class StoredModule(models.Model):
    """A WebAssembly module that a student's code names by its digest. See `modules`."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    digest = models.CharField(max_length=64)
    data = models.BinaryField()  # compressed with zlib
    uploaded_at = models.DateTimeField(default=timezone.now)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["user", "digest"], name="module_once")]

    def __str__(self) -> str:
        return f"module {self.digest[:12]}"


class Token(models.Model):
    """It lets a command line submit code for its user. See `tokens`."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=60)
    digest = models.CharField(max_length=64, unique=True)  # of the secret
    session_hash = models.CharField(max_length=64)  # of the user, when the token was created
    created_at = clock.DateTimeField(auto_now_add=True)
    reads_practice = models.BooleanField(default=False, db_default=False)  # its verdicts
    used_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ["created_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"token of account {self.user_id}"


class Achievement(models.Model):
    """Progress on the track. It stays when the code gets worse."""

    class Kind(models.TextChoices):
        HOLDS = "holds"
        BROKEN = "broken"  # a schedule shows the planted bug

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    slug = models.CharField(max_length=40)
    kind = models.CharField(max_length=6, choices=Kind.choices)
    tier = models.CharField(max_length=60, blank=True)
    reached_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["user", "slug", "kind", "tier"], name="achieved_once")
        ]

    def __str__(self) -> str:
        return f"{self.slug}: {self.kind}"
