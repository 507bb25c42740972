"""What must not be lost of a run: what it is, and what was done to it. Chunks and checkpoints are
computed from this and live in Redis. Only a recording, which cannot be computed again, keeps its
chunks here.
"""

import uuid

from django.conf import settings
from django.db import models
from django.utils import timezone

from labs import clock
from labs.places import PlaceField


class Run(models.Model):
    """A run is a function of lab, version, parameters, seed and command log. Its revision is the
    number of commands.
    """

    class Origin(models.TextChoices):
        """How it came to be. Only what a student began or branched here can count for a grade."""

        NEW = "new", "started"
        BRANCH = "branch", "branch"
        COPY = "copy", "copy"
        SHARED = "shared", "shared copy"
        IMPORT = "import", "imported"
        RECORDED = "recorded", "recording"

    class Host(models.TextChoices):
        """Where its nodes run, and by which clock."""

        SIMULATOR = "simulator", "simulator"
        PROCESSES = "processes", "real processes"
        WALL_CLOCK = "wall_clock", "real processes, wall-clock time"
        REAL = "real", "real servers"

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="runs"
    )
    lab = models.CharField(max_length=40)
    lab_version = models.PositiveIntegerField()
    engine_version = models.PositiveIntegerField()
    scenario = models.CharField(max_length=60)
    parameters = models.JSONField(default=dict)
    seed = models.BigIntegerField()
    revision = models.PositiveIntegerField(default=0)
    name = models.CharField(max_length=80, blank=True)
    origin = models.CharField(max_length=8, choices=Origin.choices, default=Origin.NEW)
    host = models.CharField(
        max_length=10, choices=Host.choices, default=Host.SIMULATOR, db_default=Host.SIMULATOR
    )
    share_key = models.CharField(
        max_length=32,
        unique=True,
        null=True,
        blank=True,
        editable=False,
        help_text="Of a shared copy.",
    )
    place = PlaceField(
        max_length=120,
        blank=True,
        help_text="Where it was started: a lesson's lab block, or the lab's own page.",
    )
    challenge = models.CharField(
        max_length=60, blank=True, db_default="", default="", help_text="What it was started for."
    )
    parent = models.ForeignKey(
        "self", on_delete=models.SET_NULL, null=True, blank=True, related_name="branches"
    )
    branched_at_us = models.BigIntegerField(null=True, blank=True)
    created_at = clock.DateTimeField(auto_now_add=True)
    used_at = models.DateTimeField(default=timezone.now, help_text="When somebody last played it.")

    class Meta:
        indexes = [
            models.Index(fields=["owner", "place", "-created_at"]),
            models.Index(fields=["owner", "-used_at"]),
            models.Index(fields=["used_at"], condition=models.Q(name=""), name="unnamed_runs"),
        ]
        ordering = ["-created_at"]

    def __str__(self) -> str:
        return self.name or f"{self.lab}: {self.scenario}, seed {self.seed}"

    @property
    def branched_at_s(self) -> str:
        """The moment it left its parent, in seconds, as pages show it."""
        return "" if self.branched_at_us is None else f"{self.branched_at_us / 1e6:.2f}"

    @property
    def shared(self) -> bool:
        """A copy behind a link: it never changes."""
        return self.share_key is not None

    @property
    def recorded(self) -> bool:
        """Whether it has a `Recording`, and cannot be computed from its log."""
        return self.origin == self.Origin.RECORDED or self.host == self.Host.REAL


class Recording(models.Model):
    """How far a recorded run has come. `labs.runs.recordings` has the rules."""

    run = models.OneToOneField(Run, on_delete=models.CASCADE, primary_key=True)
    begun = models.BooleanField(default=False)
    begun_at = models.DateTimeField(null=True, blank=True)
    until_us = models.BigIntegerField(default=0)
    deadline = models.DateTimeField(help_text="When the next chunk must be there.")
    ending = models.TextField(blank=True, help_text="Why it ended; empty until then.")

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"recording of {self.run_id}"


class RecordedChunk(models.Model):
    """The frame of one chunk, compressed with zlib. `index` counts from 1."""

    recording = models.ForeignKey(Recording, on_delete=models.CASCADE, related_name="chunks")
    index = models.PositiveIntegerField()
    frame = models.BinaryField()

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["recording", "index"], name="recorded_chunk_once")
        ]

    def __str__(self) -> str:
        return f"chunk {self.index} of {self.recording_id}"


class RunCommand(models.Model):
    """One line of a run's log. `seq` counts from 1; `at_us` never falls. A retry carries the same
    `client_id`.
    """

    run = models.ForeignKey(Run, on_delete=models.CASCADE, related_name="commands")
    seq = models.PositiveIntegerField()
    client_id = models.UUIDField(default=uuid.uuid4)
    at_us = models.BigIntegerField()
    action = models.CharField(max_length=40)
    args = models.JSONField(default=dict)
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["seq"]
        constraints = [
            models.UniqueConstraint(fields=["run", "seq"], name="command_seq_once"),
            models.UniqueConstraint(fields=["run", "client_id"], name="command_client_id_once"),
        ]

    def __str__(self) -> str:
        return f"{self.seq}: {self.action} at {self.at_us} us"


class LabTried(models.Model):
    """A student took part in a lab at a place: a lesson's lab block (`8.5#raft-first`) or the lab's
    own page. Stays when the run goes.
    """

    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="labs_tried"
    )
    lab = models.CharField(max_length=40)
    place = PlaceField(max_length=120)
    tried_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["user", "place", "lab"], name="lab_tried_once")
        ]

    def __str__(self) -> str:
        return f"{self.user}: {self.lab} at {self.place}"


class ChallengePassed(models.Model):
    """A challenge was met in a run, as a worker saw it. It is shown as progress if the student had
    taken the challenge on. A mark is made only of its replay.
    """

    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="challenges_passed"
    )
    lab = models.CharField(max_length=40)
    challenge = models.CharField(max_length=60)
    # the pass stays when it goes
    run = models.ForeignKey(
        Run, null=True, on_delete=models.SET_NULL, related_name="challenges_passed"
    )
    t_us = models.BigIntegerField()  # the moment in the run
    taken_on = models.BooleanField(
        default=True, db_default=True, help_text="The run was started for this challenge."
    )
    passed_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["run", "challenge"], name="challenge_passed_once_in_a_run"
            )
        ]

    def __str__(self) -> str:
        return f"{self.user}: {self.challenge} of {self.lab}"

    @property
    def moment(self) -> str:
        """Seconds, as an address names a moment: `#t=12.5`. Rounded up, so that what happened then
        has happened.
        """
        return f"{-(-self.t_us // 1000) / 1000:.3f}"


class Poster(models.Model):
    """The first chunk of a scenario, which a page shows before any run exists. `frame` is empty
    until it has been computed; see `labs.runs.posters`.
    """

    key = models.CharField(max_length=64, unique=True)
    lab = models.CharField(max_length=40)
    frame = models.TextField()
    created_at = clock.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return f"{self.lab} {self.key[:8]}"


class LabArchive(models.Model):
    """The code of the site's own labs in one version each; see `labs.runs.versions`."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    engine_version = models.PositiveIntegerField()
    labs = models.JSONField(help_text="The version of each lab, by its slug.")
    data = models.BinaryField()
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.labs} on engine {self.engine_version}"


class LabFault(models.Model):
    """A computation in which a lab exceeded its budget; see `labs.runs.faults`."""

    lab = models.CharField(max_length=40)
    code = models.CharField(max_length=32, help_text="A digest of the lab's code.")
    parameters = models.CharField(max_length=32, help_text="A digest of the run's parameters.")
    key = models.CharField("computation", max_length=60, help_text="A run's id, or a digest.")
    text = models.TextField("fault")
    # Without a constraint, because a crash may be recorded after its account was deleted.
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.CASCADE, null=True, db_constraint=False, related_name="+"
    )
    created_at = clock.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ("view", "delete")
        ordering = ["-created_at"]
        constraints = [models.UniqueConstraint(fields=["code", "key"], name="lab_fault_once")]

    def __str__(self) -> str:
        return self.text
