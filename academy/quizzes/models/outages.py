"""When the site, or one of its hosts, could store no answer. `attempts.heartbeat` writes it all."""

from django.db import models


class Heartbeat(models.Model):
    """One row, with the last moment at which a web process was serving and could write."""

    at = models.DateTimeField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"heartbeat at {self.at}"


class WebHost(models.Model):
    """The same for one host, as long as it is expected to serve."""

    name = models.TextField(primary_key=True)
    at = models.DateTimeField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.name


class Outage(models.Model):
    """A gap between two heartbeats. Outages never overlap."""

    start = models.DateTimeField()
    end = models.DateTimeField(db_index=True)
    is_partial = models.BooleanField(default=False, db_default=False)  # other hosts were serving

    class Meta:
        ordering = ["start"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"outage from {self.start} to {self.end}"
