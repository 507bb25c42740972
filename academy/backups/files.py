"""The files of automatic backups. A nightly one is marked as unchecked until it has passed its
check, and files with other names are never rotated.
"""

import zipfile
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.utils import timezone

DATED_NAME = "nightly-%Y%m%d-%H%M%S.academy"
UNCHECKED_NAME = "nightly-%Y%m%d-%H%M%S-unchecked.academy"
UPGRADE_NAME = "before-upgrade-%Y%m%d-%H%M%S.academy"
UPGRADES_KEPT, UPGRADES_KEPT_FOR = 3, timedelta(days=30)


def get_folder() -> Path:
    return Path(settings.LOCAL_DIR) / "backups" / "nightly"


def list_checked(until: datetime) -> list[tuple[datetime, Path]]:
    return list_dated(DATED_NAME, until)


def list_dated(
    pattern: str, until: datetime, folder: Path | None = None
) -> list[tuple[datetime, Path]]:
    """Newest first. Later dates come from a wrong clock, and must not displace real backups."""
    backups = []
    for path in (folder or get_folder()).glob("*.academy"):
        with suppress(ValueError):
            made_at = datetime.strptime(path.name, pattern).replace(tzinfo=UTC)
            if made_at <= until:
                backups.append((made_at, path))
    return sorted(backups, reverse=True)


def rotate_upgrade_backups() -> None:
    """Call it only after an upgrade has succeeded, because a failed one still needs its backup."""
    now, folder = timezone.now(), get_folder().parent
    for made_at, path in list_dated(UPGRADE_NAME, now, folder)[UPGRADES_KEPT:]:
        if now - made_at > UPGRADES_KEPT_FOR:
            with suppress(OSError):  # an old file must not keep the site from starting
                path.unlink()


def expire_clear_backups() -> None:
    """The upgrade of an old database leaves its secrets in clear, so that the old release can
    restore them. Such a backup is not among the newest that are kept for ever.
    """
    folder = get_folder().parent
    if folder.with_name("upgrade.json").exists():  # an unfinished upgrade still needs it
        return
    for _, path in list_dated(UPGRADE_NAME, timezone.now() - UPGRADES_KEPT_FOR, folder):
        with suppress(OSError, zipfile.BadZipFile):
            if zipfile.Path(path, "secret_key").exists():
                path.unlink()
