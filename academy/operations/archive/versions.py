"""Remembers which versions have prepared the database, so that an older one can refuse it.

A release can change what stored data means without any migration. Only `prepare` and `restore`
refuse, so the processes that are still running in a rolling upgrade carry on.
"""

from django.db import connection

from academy.models import Preparation
from academy.version import VERSION, parse_version


def list_preparations() -> list[tuple[str, str]]:
    """Each version and the backup from before it, oldest first. The schema may be any release's."""
    if Preparation._meta.db_table not in connection.introspection.table_names():
        return []
    return list(Preparation.objects.order_by("pk").values_list("version", "backup"))


def read_prepared_version() -> str:
    """Empty for a new database, and for one that was last prepared by 0.7.1 or earlier."""
    return next((version for version, _ in reversed(list_preparations())), "")


def list_newer() -> list[tuple[str, str]]:
    own = parse_version(VERSION)
    return [row for row in list_preparations() if parse_version(row[0]) > own]


def record_version(backup: str = "") -> None:
    Preparation.objects.create(version=VERSION, backup=backup)
