from django.conf import settings
from django.db import models
from django.db.models.functions import Now
from django.utils import timezone


class Job(models.Model):
    """Work that has yet to be done. The row is deleted when it is done or given up."""

    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=64)  # the primary key of the row that the work is about
    # The job is deleted with this account. None for work that a class needs in any case.
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+"
    )
    sender = models.CharField(max_length=40)  # senders take turns: "user:7", "class:3"
    turn_at = models.DateTimeField(default=timezone.now)  # sets the order, and delays nothing
    due_at = models.DateTimeField(db_default=Now())  # no worker takes the job before this
    tries = models.PositiveSmallIntegerField(default=0)  # since the job last made progress
    claim = models.UUIDField(null=True)  # the fencing token of the worker that took it last
    created_at = models.DateTimeField(default=timezone.now)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["kind", "key"], name="queued_once")]

    def __str__(self) -> str:
        return f"{self.kind} {self.key}"
