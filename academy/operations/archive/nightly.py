"""One nightly backup: write it, restore it into a scratch database, and only then delete old ones.

A backup whose check failed stays, marked as unchecked, because the fault may lie with the check.
Such files are rotated among themselves, so they never displace a checked one. Temporary names are
fixed, so a run removes what a killed one left.
"""

import hashlib
import os
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

from django.conf import settings
from django.db import connection
from django.template.defaultfilters import filesizeformat
from django.utils import timezone

from academy.backups import files
from academy.jobs.advisory_lock import advisory_lock
from academy.operations.archive import restore
from academy.operations.archive.backup import backup
from academy.operations.archive.file import ArchiveError
from academy.operations.launch.data_directory import SPACE_MB
from academy.runtime.disk_space import Disk, measure_disks

COPIES = 3  # the file, the scratch database and its write-ahead log may all share one disk


def make_nightly_backup(keep: int) -> Path:
    """Returns the new file. If `keep` is 0, no old one is deleted."""
    folder = files.get_folder()
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with advisory_lock("prepare"):  # excludes an upgrade as well as another nightly backup
        new = folder / ".new"
        new.unlink(missing_ok=True)
        require_space(folder)
        made_at = timezone.now()
        backup(new)
        unchecked = new.replace(folder / made_at.strftime(files.UNCHECKED_NAME))
        try:
            check_by_restoring(unchecked)
            checked = unchecked.replace(folder / made_at.strftime(files.DATED_NAME))
        finally:
            rotate_unchecked(made_at, keep)
        if keep:
            rotate_checked(made_at, keep)
    return checked


def rotate_unchecked(now: datetime, keep: int) -> None:
    """Keeps the last of each day, because a failed check is retried every two hours."""
    backups = files.list_dated(files.UNCHECKED_NAME, now)
    last_by_day = {made_at.date(): path for made_at, path in reversed(backups)}
    kept = list(last_by_day.values())[-keep:]
    for _, path in backups:
        if keep and path not in kept:
            path.unlink()


def rotate_checked(now: datetime, keep: int) -> None:
    """Unchecked backups expire too, once `keep` checked ones are as new."""
    checked = files.list_checked(now)
    if len(checked) >= keep:
        oldest_at, _ = checked[keep - 1]
        for _, path in checked[keep:] + files.list_dated(files.UNCHECKED_NAME, oldest_at):
            path.unlink()
        (files.get_folder() / "unchecked.academy").unlink(missing_ok=True)  # of release 0.4.0


def require_space(folder: Path) -> None:
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_database_size(current_database())")
        needed_bytes = COPIES * cursor.fetchone()[0] + SPACE_MB * 1_000_000
    disks = [Disk.measure(folder), *measure_disks(settings.LOCAL_DIR)]
    if any(disk.free_bytes < needed_bytes for disk in disks):
        raise ArchiveError(
            f"A backup and its check need {filesizeformat(needed_bytes)} of free disk space."
        )


def check_by_restoring(path: Path) -> None:
    url = os.environ["DATABASE_URL"]
    # A hash, because PostgreSQL would cut a suffix off a long name and so leave the site's own.
    scratch = f"backup_check_{hashlib.sha256(urlsplit(url).path.encode()).hexdigest()[:12]}"
    with restore.maintenance(url) as server:
        restore.drop(server, scratch)
        try:
            restore.create_database(server, scratch)
            restore.load_into(restore.replace_database(url, scratch), path)
        finally:
            restore.drop(server, scratch)
