"""When no web process could store an answer. `attempts.heartbeat` writes both tables."""

from __future__ import annotations

from django.db import models


class Heartbeat(models.Model):
    """One row, with the last moment at which a web process was serving and could write."""

    at = models.DateTimeField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"heartbeat at {self.at}"


class Outage(models.Model):
    """A gap between two heartbeats. Outages never overlap."""

    start = models.DateTimeField()
    end = models.DateTimeField(db_index=True)

    class Meta:
        ordering = ["start"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"outage from {self.start} to {self.end}"
