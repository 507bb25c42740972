"""Starts the nightly backup when it is due.

The scheduler polls instead of firing at a fixed time, so a machine that slept through the night
catches up. The backup runs in a child process, which is stopped if an exam begins. Where exams
never end, it gives way only for some hours.
"""

import logging
import os
import shutil
import subprocess
import time
from contextlib import suppress
from datetime import datetime, timedelta

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db.models import Min
from django.utils import timezone
from msgspec.structs import replace

from academy.backups import files
from academy.backups.exams import is_exam_time
from academy.backups.status import Status, publish_status, read_status
from academy.jobs.advisory_lock import try_advisory_lock
from academy.runtime import progress
from academy.runtime.log_masking import masked
from academy.runtime.paths import command_line

logger = logging.getLogger(__name__)
WARM_UP = timedelta(minutes=15)  # a site is often started just before a class arrives
SLEEP_GAP = timedelta(minutes=30)  # a longer gap between two polls means that the site was away
RETRY_AFTER = timedelta(hours=2)
YIELD_FOR = timedelta(hours=10)  # so it is made before the warning about 36 hours without one
BACKUP_S_MAX = 3 * 3600
EXAM_POLL_S = 3
CLEAN_UP_S = 30


def back_up_if_due() -> str:
    """Returns the reason if it tried and failed."""
    files.expire_clear_backups()
    if not settings.BACKUP_KEEP:
        return ""
    with try_advisory_lock("backup scheduler") as locked:
        if not locked:
            return ""
        status = refresh_status(read_status())
        yields = not is_overdue(status)
        if not is_due(status) or (yields and is_exam_time(timezone.now())):
            return ""
        if error := masked(run_backup(yields)):
            status = replace(status, failed_at=timezone.now(), error=error[:500])
            logger.warning("The nightly backup failed. %s", error)
        refresh_status(status)
    return error


def refresh_status(previous: Status | None) -> Status:
    now = timezone.now()
    if previous is None:
        used_since = get_user_model().objects.aggregate(first=Min("date_joined"))["first"]
        previous = Status(updated_at=now, awake_since=now, used_since=used_since)
    folder, backups = files.get_folder(), files.list_checked(now)
    disk = shutil.disk_usage(next(filter(os.path.exists, (folder, *folder.parents))))
    was_awake = abs(now - previous.updated_at) < SLEEP_GAP
    status = replace(
        previous,
        updated_at=now,
        awake_since=previous.awake_since if was_awake else now,
        newest_at=backups[0][0] if backups else None,
        newest_path=str(backups[0][1]) if backups else "",
        count=len(backups),
        free_bytes=disk.free,
        disk_bytes=disk.total,
    )
    publish_status(status)
    return status


def is_due(status: Status) -> bool:
    now = status.updated_at
    if now - status.awake_since < WARM_UP:
        return False
    if status.failed_at and abs(now - status.failed_at) < RETRY_AFTER:
        return False
    return status.newest_at is None or status.newest_at < find_last_night(now)


def is_overdue(status: Status) -> bool:
    """Time in which the site was away does not count."""
    since = status.awake_since
    if status.newest_at:
        since = max(since, find_last_night(status.newest_at) + timedelta(days=1))
    return status.updated_at - since >= YIELD_FOR


def find_last_night(now: datetime) -> datetime:
    today = now.replace(hour=settings.BACKUP_HOUR, minute=0, second=0, microsecond=0)
    return today if today <= now else today - timedelta(days=1)


def run_backup(yields: bool) -> str:
    """Returns the reason of a failure. Giving way to an exam is no failure."""
    with subprocess.Popen(  # noqa: S603
        command_line("backup", "--nightly"),
        env={**os.environ, "ACADEMY_PYTHON": "system"},  # so it installs and starts nothing
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        errors="replace",
    ) as child:
        try:
            return watch_backup(child, yields)
        finally:
            child.terminate()
            with suppress(subprocess.TimeoutExpired):
                child.wait(CLEAN_UP_S)
            child.kill()


def watch_backup(child: subprocess.Popen[str], yields: bool) -> str:
    deadline = time.monotonic() + BACKUP_S_MAX
    while time.monotonic() < deadline:
        with suppress(subprocess.TimeoutExpired):
            output = child.communicate(timeout=EXAM_POLL_S)[0].strip()
            logger.info("Nightly backup: %s", progress.relay(output.splitlines(keepends=True)))
            if child.returncode == 0:
                return ""
            reason = output.partition("CommandError: ")[2]
            return reason or f"It ended with code {child.returncode}. See the worker's log."
        if yields and is_exam_time(timezone.now()):
            logger.info("The nightly backup is postponed, because an exam begins.")
            return ""
    return f"It took more than {BACKUP_S_MAX // 3600} hours."
