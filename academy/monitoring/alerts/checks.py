"""The conditions that administrators are warned of.

A check receives its current alert, if it has one. It returns the warning's text, "" if all is well,
or None if it cannot tell. None and a RedisError both leave the alert as it is, so that a restart
does not pass for a repair.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings
from django.template.defaultfilters import filesizeformat
from django.utils import timezone

from academy.backups.status import read_status
from academy.monitoring import snapshots, stalls, workers
from academy.monitoring.alerts.state import Alert
from academy.runtime.disk_space import measure_disks
from academy.site import health
from labs.live import stream

BACKUP_AGE_HOURS_MAX = 36
BACKUP_DISK_AGE_MAX = timedelta(minutes=30)
# A disk's alert ends only well above its threshold, or every temporary file would cause two mails.
LOW_MARGIN, FULL_MARGIN = 1.25, 4


@dataclass(frozen=True, slots=True)
class Check:
    title: str
    run: Callable[[Alert | None], str | None]
    begin_after_s: int = 0
    end_after_s: int = 0


def check_low_disk(alert: Alert | None) -> str | None:
    margin = LOW_MARGIN if alert else 1
    disks = measure_disks(settings.LOCAL_DIR)
    for disk in disks:
        if disk.is_low(margin):
            return (
                f"The site's disk is nearly full, with {filesizeformat(disk.free_bytes)} free. "
                "Make room, because nobody can save work on a full disk."
            )
    status = read_status()
    if status is None or timezone.now() - status.updated_at > BACKUP_DISK_AGE_MAX:
        return "" if disks or not settings.BACKUP_KEEP else None
    if status.disk.is_low(margin):
        free = filesizeformat(status.free_bytes)
        return f"The disk of the backups is nearly full, with {free} free."
    return ""


def check_full_disk(alert: Alert | None) -> str:
    if any(disk.is_full(FULL_MARGIN if alert else 1) for disk in measure_disks(settings.LOCAL_DIR)):
        return (
            "The site's disk is full, so saving work fails. Make room now, but delete none of "
            "PostgreSQL's files. The site then recovers by itself."
        )
    return ""


def check_backup_result(alert: Alert | None) -> str | None:
    if (status := read_status()) is None:
        return None if settings.BACKUP_KEEP else ""
    if status.has_failed:
        return f"The last nightly backup failed. {status.error}"
    # A restart erases the failure from the status, and then only a newer backup shows a repair.
    is_newer = alert and status.newest_at and status.newest_at > alert.began_at
    return "" if status.failed_at or is_newer else None


def check_backup_age(alert: Alert | None) -> str | None:
    if (status := read_status()) is None:
        return None if settings.BACKUP_KEEP else ""
    unsaved_since = status.newest_at or status.used_since or status.awake_since
    if timezone.now() - unsaved_since > timedelta(hours=BACKUP_AGE_HOURS_MAX):
        return f"There is no checked backup from the last {BACKUP_AGE_HOURS_MAX} hours."
    return "" if status.newest_at else None


def check_backup_scheduler(alert: Alert | None) -> str:
    is_missing = settings.BACKUP_KEEP and read_status() is None
    return "The scheduler of nightly backups is not running." if is_missing else ""


def check_workers(alert: Alert | None) -> str | None:
    if problems := workers.list_problems():
        return f"{' '.join(problems)} Look for the cause in the workers' logs."
    if stream.connection().exists(snapshots.JOBS):  # which a periodic task renews
        return ""
    if check_postgresql(None):
        return None
    return "Periodic tasks, such as ending attempts on time, are not running. Restart the site."


def check_slots(alert: Alert | None) -> str:
    return " ".join(
        f"The web process {process} serves no pages, because its requests are stuck. Restart it."
        for process in stalls.list_stuck_processes()
    )


def check_queues(alert: Alert | None) -> str:
    if queues := stalls.list_stalled_queues():
        stalled = " ".join(f"The queue “{queue}” has stopped moving." for queue in queues)
        return (
            f"{stalled} Look for a worker that hangs, or for a lock that a lost host still holds."
        )
    return ""


def check_postgresql(alert: Alert | None) -> str:
    is_up = health.verdict("postgresql", health.database) == "ok"
    return "" if is_up else "PostgreSQL is not responding, so nobody can use the site."


def check_redis(alert: Alert | None) -> str:
    is_up = all(health.verdict("redis", ping) == "ok" for ping in (health.broker, health.chunks))
    return "" if is_up else "Redis is not responding, so logins, labs and marking do not work."


CHECKS = {
    "full disk": Check("The disk is full", check_full_disk, end_after_s=60),
    "low disk": Check("Disk space is low", check_low_disk, end_after_s=60),
    "backup result": Check("A backup failed", check_backup_result),
    "backup age": Check("There is no recent backup", check_backup_age),
    "backup scheduler": Check(
        "Backups are not running", check_backup_scheduler, begin_after_s=3600
    ),
    "workers": Check("A worker is failing", check_workers, begin_after_s=120, end_after_s=300),
    "slots": Check("A web process is stuck", check_slots, end_after_s=60),
    "queues": Check("A queue does not move", check_queues, end_after_s=60),
    "postgresql": Check("PostgreSQL is down", check_postgresql, begin_after_s=60, end_after_s=60),
    "redis": Check("Redis is down", check_redis, begin_after_s=60, end_after_s=60),
}
