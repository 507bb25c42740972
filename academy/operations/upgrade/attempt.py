"""One attempt to upgrade the site: a backup, the migrations, and the rest of `prepare`.

A failure is recorded, and the same code then only repeats its report. An interruption, such as a
lost connection or a power cut, is tried again. Failed migrations change nothing, so the previous
release may have run on since. Each attempt therefore replaces the backup of the one before.

An upgrade that has migrated and then failed stays the start of the way back, also when newer code
migrates further, because only the release before it is known to work.
"""

import hashlib
import inspect
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import NoReturn

import psycopg
import redis
from django.core.management.base import CommandError
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from academy.backups.files import rotate_upgrade_backups
from academy.operations.archive import versions
from academy.operations.archive.backup import backup, stamped
from academy.operations.archive.schema import migrate_atomically
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.maintenance import UP_OPTIONS
from academy.operations.upgrade.checkout import ask_git, find_old_revision
from academy.operations.upgrade.record import Record, read_record, write_record
from academy.operations.upgrade.report import describe_error, describe_failure
from academy.runtime.log_masking import masked
from academy.version import VERSION

ATTEMPTS_MAX = 3  # an upgrade may itself cause its interruption, by using up the memory
# SQLSTATE: connection lost, deadlock, lock not available, server shutting down
TRANSIENT_STATES = ("08", "40", "55P03", "57P")
LAST_STEP = "the update of the course and the static files"


class Upgrade:
    def __init__(self, data: DataDirectory, say: Callable[[str], object], retry: bool) -> None:
        self.data, self.say, self.retry = data, say, retry
        self.record = read_record(data)

    def migrate(self) -> None:
        schema, record = hash_schema(), self.record
        if record is None or (record.old_schema != schema and self.has_run_since_failure()):
            record = self.record = Record(old_schema=schema)
        if record.old_schema == schema:
            record.old_revision = find_old_revision(self.data) or record.old_revision
        with self.attempt(record, "the backup"):
            if record.old_schema == schema:
                path = record.backup = self.replace_backup(record.backup)
            else:
                path = record.later_backup = self.replace_backup(record.later_backup)
            self.begin_step(record, "the migrations")
            self.say(f"Upgrading the database. The backup from before the upgrade is in {path}")
            migrate_atomically(
                partial(self.begin_step, record), partial(versions.record_version, path)
            )

    def has_run_since_failure(self) -> bool:
        """A release that does not know the record leaves it behind."""
        started, failed = self.data.last_start_file, self.data.upgrade_file
        return started.exists() and started.stat().st_mtime > failed.stat().st_mtime

    @contextmanager
    def finish(self) -> Iterator[None]:
        """Surrounds the steps after the migrations, which also run when there is no upgrade."""
        record = self.record
        if record is None:
            yield
            return
        has_gone_back = record.old_schema == hash_schema()
        if has_gone_back:
            self.say(f"The site is back from an upgrade that stopped in {record.step}.")
        self.retry |= record.step != LAST_STEP  # the migrations have succeeded after all
        with nullcontext() if has_gone_back else self.attempt(record, LAST_STEP):
            yield
        self.data.upgrade_file.unlink(missing_ok=True)
        if not has_gone_back:
            rotate_upgrade_backups()

    @contextmanager
    def attempt(self, record: Record, step: str) -> Iterator[None]:
        self.refuse_repetition(record)
        record.attempts += 1
        try:
            self.begin_step(record, step)
            yield
        except Exception as error:
            summary = masked(f"{type(error).__name__}: {error}".splitlines()[0])
            if is_transient(error):
                raise CommandError(
                    f"The upgrade was interrupted in {record.step}, and the next start tries "
                    f"again. {summary}"
                ) from error
            self.say(masked(describe_error(error)))
            record.error = summary
            self.fail(record)

    def refuse_repetition(self, record: Record) -> None:
        code = hash_code()
        if self.retry or record.code != code:
            record.code, record.attempts, record.error, record.report = code, 0, "", ""
        if record.attempts >= ATTEMPTS_MAX and not record.error:
            record.error = f"It was interrupted {record.attempts} times. Is there enough memory?"
        if record.error:
            self.say("This upgrade has failed before, so it was not tried again.")
            self.fail(record)

    def begin_step(self, record: Record, step: str) -> None:
        record.step = step
        write_record(self.data, record)

    def replace_backup(self, old: str) -> str:
        self.data.backups.mkdir(exist_ok=True)
        new = self.data.backups / ".before-upgrade"  # fixed, so killed attempts do not pile up
        new.unlink(missing_ok=True)
        backup(new, self.say)
        if old:
            (self.data.backups / Path(old).name).unlink(missing_ok=True)
        return str(new.replace(self.data.backups / stamped("before-upgrade")))

    def fail(self, record: Record) -> NoReturn:
        record.up_options = os.environ.get(UP_OPTIONS, record.up_options)
        record.report = describe_failure(record, self.data, hash_schema() != record.old_schema)
        with suppress(OSError):  # the report matters most when the disk is full
            write_record(self.data, record)
        raise CommandError(record.report)


def is_transient(error: BaseException | None) -> bool:
    """Django and Celery wrap the errors of their drivers, and a rollback may add another."""
    if isinstance(error, psycopg.OperationalError):
        return error.sqlstate is None or error.sqlstate.startswith(TRANSIENT_STATES)
    if isinstance(error, redis.ConnectionError | redis.TimeoutError):
        return True
    return error is not None and is_transient(error.__cause__ or error.__context__)


def hash_schema() -> str:
    """It includes the version, so an upgrade without a migration has the same way back."""
    applied = sorted(MigrationRecorder(connection).applied_migrations())
    return hashlib.sha256(f"{applied!r}{versions.read_prepared_version()}".encode()).hexdigest()


def hash_code() -> str:
    digest = hashlib.sha256(f"{VERSION} {ask_git('rev-parse', 'HEAD')}".encode())
    for _, migration in sorted(MigrationLoader(None).disk_migrations.items()):
        digest.update(Path(inspect.getfile(type(migration))).read_bytes())
    return digest.hexdigest()
