"""Applies all missing migrations in one transaction.

Django commits each one separately, so a failure would leave a database that neither the old release
nor the new one can use. A restore migrates in the same way as an upgrade, so the tests of old
backups cover both.
"""

from collections.abc import Callable
from typing import Any

from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import connection, transaction


def migrate_atomically(on_step: Callable[[str], None] = lambda step: None) -> None:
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

    with transaction.atomic():
        call_command(Command(), interactive=False, verbosity=0)
