"""Applies all missing migrations in one transaction.

Django commits each one separately, so a failure would leave a database that neither the old release
nor the new one can use. A restore migrates in the same way as an upgrade, so the tests of old
backups cover both.

Under Kubernetes, the old pods serve on meanwhile, and their queries queue behind an `ALTER` that
waits for a long reader. So a migration waits only briefly for a lock, and then all begin again,
as they do if PostgreSQL ends a deadlock with such a reader first.
"""

import time
from collections.abc import Callable
from typing import Any

import psycopg
from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import OperationalError, connection, transaction

LOCK_TIMEOUT_MS = 2000  # above deadlock_timeout, after which autovacuum gives way
PAUSE_S, TRIES_MAX = 8, 30
GAVE_WAY = (psycopg.errors.LockNotAvailable, psycopg.errors.DeadlockDetected)


def migrate_atomically(
    on_step: Callable[[str], None] = lambda step: None, then: Callable[[], None] = lambda: None
) -> None:
    """`then` runs in the same transaction, after the last migration."""
    for _ in range(TRIES_MAX - 1):
        try:
            return try_to_migrate(on_step, then)
        except OperationalError as error:
            if not isinstance(error.__cause__, GAVE_WAY):
                raise
        time.sleep(PAUSE_S)
    return try_to_migrate(on_step, then)


def try_to_migrate(on_step: Callable[[str], None], then: Callable[[], None]) -> None:
    class Command(migrate.Command):
        def migration_progress_callback(
            self, action: str, migration: Any = None, fake: bool = False
        ) -> None:
            if action == "apply_start":
                on_step(f"the migration {migration}")
            elif action == "apply_success":
                # As a commit would. PostgreSQL cannot alter a table while its checks are deferred.
                connection.check_constraints()
                on_step(f"the step after the migration {migration}")

    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SELECT set_config('lock_timeout', %s, true)", [str(LOCK_TIMEOUT_MS)])
        call_command(Command(), interactive=False, verbosity=0)
        then()
