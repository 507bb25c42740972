"""The status of nightly backups. The scheduler publishes it in Redis, because web processes may not
see the folder, and a full disk could not record its own failure. A lost status is rebuilt from the
files.
"""

from datetime import datetime
from typing import Any

import msgspec
from django.conf import settings
from django.utils import timezone

from academy.runtime.disk_space import Disk
from labs.live import stream

KEY = "backups:status"
GAUGES = {
    "backup_age_seconds": "Age of the newest nightly backup that passed its check.",
    "backup_failed": "1 if the last nightly backup or its check failed.",
    "backup_disk_free_bytes": "Free space on the disk of the backups.",
    "backup_disk_nearly_full": "1 if the disk of the backups is nearly full.",
}


class Status(msgspec.Struct, frozen=True, kw_only=True):
    updated_at: datetime
    awake_since: datetime  # when the site last started or woke up
    used_since: datetime | None = None  # when its first account was created
    newest_at: datetime | None = None
    newest_path: str = ""
    count: int = 0
    failed_at: datetime | None = None
    error: str = ""
    free_bytes: int = 0
    disk_bytes: int = 0

    @property
    def has_failed(self) -> bool:
        if self.failed_at is None:
            return False
        return self.newest_at is None or self.newest_at < self.failed_at

    @property
    def disk(self) -> Disk:
        return Disk(self.free_bytes, self.disk_bytes)


def read_status() -> Status | None:
    """None if nightly backups are off, or their scheduler has not run yet. Raises RedisError."""
    stored: Any = stream.connection().get(KEY) if settings.BACKUP_KEEP else None
    return msgspec.json.decode(stored, type=Status) if stored else None


def publish_status(status: Status) -> None:
    stream.connection().set(KEY, msgspec.json.encode(status))


def read_gauges() -> dict[str, float]:
    """The age is infinite while no backup is known, so one alert also covers a dead scheduler."""
    if not settings.BACKUP_KEEP:
        return {}
    gauges = {"backup_age_seconds": float("inf")}
    if status := read_status():
        gauges["backup_failed"] = status.has_failed
        gauges["backup_disk_free_bytes"] = status.free_bytes
        gauges["backup_disk_nearly_full"] = status.disk.is_low()
        if status.newest_at:
            gauges["backup_age_seconds"] = (timezone.now() - status.newest_at).total_seconds()
    return gauges
