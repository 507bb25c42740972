"""The folder of nightly backups. A file is marked as unchecked until it has passed its check, and
files with other names are never rotated.
"""

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from django.conf import settings

DATED_NAME = "nightly-%Y%m%d-%H%M%S.academy"
UNCHECKED_NAME = "nightly-%Y%m%d-%H%M%S-unchecked.academy"


def get_folder() -> Path:
    return Path(settings.LOCAL_DIR) / "backups" / "nightly"


def list_checked(until: datetime) -> list[tuple[datetime, Path]]:
    return list_dated(DATED_NAME, until)


def list_dated(pattern: str, until: datetime) -> list[tuple[datetime, Path]]:
    """Newest first. Later dates come from a wrong clock, and must not displace real backups."""
    backups = []
    for path in get_folder().glob("*.academy"):
        with suppress(ValueError):
            made_at = datetime.strptime(path.name, pattern).replace(tzinfo=UTC)
            if made_at <= until:
                backups.append((made_at, path))
    return sorted(backups, reverse=True)
