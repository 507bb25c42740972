"""`manage.py rollback_plan SINCE`, with which `rollback` learns what it must restore."""

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import msgspec
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import ProgrammingError

from academy.accounts.models import User
from academy.backups.files import UPGRADE_NAME, list_dated
from academy.exercises.models import Submission
from academy.gradebook.models import GradebookEvent
from academy.operations.archive.versions import list_preparations
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.upgrade.previous import Plan
from academy.quizzes.models import Attempt, ResponseEvent
from academy.studio.models import Design

WORK: dict[str, tuple[Any, str]] = {
    "answers": (ResponseEvent, "received_at"),
    "finished attempts": (Attempt, "submitted_at"),
    "submitted programs": (Submission, "created_at"),
    "edited designs": (Design, "saved_at"),
    "entries in gradebooks": (GradebookEvent, "created_at"),
    "new accounts": (User, "date_joined"),
}


class Command(BaseCommand):
    help = "Print as JSON the backup that undoes all upgrades since a time, and the work since."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("since", type=float, help="in seconds since 1970")

    def handle(self, *args: Any, since: float, **options: Any) -> str:
        return msgspec.json.encode(make_plan(datetime.fromtimestamp(since, UTC))).decode()


def make_plan(since: datetime) -> Plan:
    """An upgrade names its backup in the transaction of its migrations, so one that failed or was
    killed before their end does not count.
    """
    data, name, made_at = DataDirectory(), "", datetime.now(UTC)
    for _, path in reversed(list_preparations()):
        if path and (stamp := read_time(Path(path).name)) > since:
            name, made_at = Path(path).name, stamp
    restores = list_dated("replaced-%Y%m%d-%H%M%S.academy", made_at, data.backups)
    was_restored = any(restored_at > since for restored_at, _ in restores)
    if not name:
        return Plan(was_restored=was_restored)
    if not (data.backups / name).exists():
        raise CommandError(f"Going back needs {data.backups / name}, which is no longer there.")
    return Plan(
        backup=name,
        made_at=f"{made_at:%Y-%m-%d %H:%M} UTC",
        lost=count_work(made_at),
        was_restored=was_restored,
    )


def read_time(name: str) -> datetime:
    return datetime.strptime(name, UPGRADE_NAME).replace(tzinfo=UTC)


def count_work(since: datetime) -> dict[str, int]:
    counts = {}
    for what, (model, column) in WORK.items():
        with suppress(ProgrammingError):  # older code asks only if the newer has never served
            counts[what] = model._base_manager.filter(**{f"{column}__gt": since}).count()
    return counts
