from typing import ClassVar, Self

from django.db import models
from django.utils import timezone

from academy.jobs.queue import KINDS


class State(models.TextChoices):
    WAITING = "waiting"
    RUNNING = "running"
    DONE = "done"
    CANCELLED = "cancelled"


OPEN = (State.WAITING, State.RUNNING)
POLL_MS_MIN, POLL_MS_MAX = 700, 10_000


class JudgeRequest(models.Model):
    """A request for a verdict. While it is open, it has a job in the queue under its primary key.

    A subclass adds the columns `user`, `item` and `kind`. Requests with the same `digest` get the
    same verdict, and one without a digest is always judged.
    """

    job_kind: ClassVar[str]
    reusable: ClassVar[models.Q]  # matches the rows whose verdict another run would only repeat
    objects: ClassVar[models.Manager[Self]]

    state = models.CharField(max_length=9, choices=State.choices, default=State.WAITING)
    progress = models.JSONField(default=dict)  # text, done, total
    verdict = models.JSONField(default=dict)
    digest = models.CharField(max_length=32, default="", db_default="", editable=False)
    created_at = models.DateTimeField(default=timezone.now)

    class Meta:
        abstract = True

    @property
    def is_open(self) -> bool:
        return self.state in OPEN

    @property
    def place(self) -> int:
        return KINDS[self.job_kind].place(self.pk)

    @property
    def poll_ms(self) -> int:
        """A second for each request ahead, since a queue that polls fast takes the judges' time."""
        ahead = self.place - 1 if self.state == State.WAITING else 0
        return min(max(1000 * ahead, POLL_MS_MIN), POLL_MS_MAX)

    @property
    def while_open(self) -> models.QuerySet[Self]:
        """Its row, unless it was cancelled, deleted or judged. A worker writes only through it."""
        return self.unfinished().filter(pk=self.pk)

    @classmethod
    def unfinished(cls) -> models.QuerySet[Self]:
        return cls.objects.filter(state__in=OPEN)
