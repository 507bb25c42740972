"""`manage.py prepare`: database, course and static files as this version wants them. `up` and the
containers run it before they serve.
"""

import hashlib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path
from shlex import quote
from subprocess import PIPE, STDOUT, Popen
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.finders import get_finders
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError, connection, transaction
from django.db.migrations.executor import MigrationExecutor

from academy.backups.files import expire_clear_backups
from academy.jobs.advisory_lock import advisory_lock
from academy.monitoring.workers import forget_workers
from academy.operations.archive import versions
from academy.operations.archive.load import known, named
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.processes import error_message
from academy.operations.upgrade.attempt import Upgrade
from academy.operations.upgrade.own_code import refuse_broken_code
from academy.operations.upgrade.previous import remember_previous
from academy.quizzes.preparation.tasks import stock_set_quizzes
from academy.runtime.paths import HERE, TYPED, command_line
from academy.site.database.roles import grant_jail_rights
from academy.version import VERSION
from labs.runs.versions import archive_own_labs
from lessons.models import FileFault, Lesson
from lessons.publishing import fingerprints


class Command(BaseCommand):
    help = (
        "Bring the database, the course and the static files up to date. Every upgrade backs up "
        "existing data first and names the backup."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--without-static",
            action="store_true",
            help="static files were collected when the image was made",
        )
        parser.add_argument(
            "--quick",
            action="store_true",
            help="on a new site, leave the posters and trial runs of labs to the next `prepare`",
        )
        parser.add_argument(
            "--first-login",
            action="store_true",
            help="print the path of the instructor's first login, if nobody has used it",
        )
        parser.add_argument("--retry", action="store_true", help="try a failed upgrade again")

    def handle(self, *args: Any, **options: Any) -> None:
        require_transactions()
        with advisory_lock("prepare"):  # several containers may start at once
            remember_previous(DataDirectory())
            upgrade = Upgrade(DataDirectory(), self.stdout.write, options["retry"])
            self.migrate(upgrade)
            with upgrade.finish():
                grant_jail_rights()
                archive_own_labs()
                with nullcontext() if options["without_static"] else self.collect_meanwhile():
                    self.import_course(options["quick"])
                stock_set_quizzes()
        expire_clear_backups()
        forget_workers()
        if options["first_login"]:
            call_command("login_link", "--first-instructor", stdout=self.stdout)

    def migrate(self, upgrade: Upgrade) -> None:
        executor = MigrationExecutor(connection)
        refuse_newer(executor.loader.applied_migrations)
        plan = executor.migration_plan(executor.loader.graph.leaf_nodes())
        prepared_by = versions.read_prepared_version()
        if not plan and prepared_by == VERSION:
            return
        if prepared_by or (plan and executor.loader.applied_migrations):
            refuse_broken_code()
        # A restore or a plain `migrate` leaves no version, and neither did releases up to 0.7.1.
        if executor.loader.applied_migrations and (plan or prepared_by or Lesson.objects.exists()):
            upgrade.migrate()
        else:
            if plan:
                call_command("migrate", interactive=False, verbosity=0)
            versions.record_version()
        if plan:
            self.stdout.write(f"Database: {len(plan)} migrations applied.")

    def import_course(self, quick: bool) -> None:
        """An import that was quick or found faults is repeated at the next start."""
        stamp = Path(settings.LOCAL_DIR) / "course.imported"
        files = fingerprints.hash_files()
        with suppress(OSError):
            if stamp.read_text() == files + fingerprints.hash_database():
                self.stdout.write("The course is unchanged.")
                return
        options = ["--keep-going", *(["--quick"] if quick else [])]
        call_command("content", "import", *options, stdout=self.stdout, stderr=self.stderr)
        if not quick and not FileFault.objects.exists():
            with suppress(OSError):  # a container may have no data directory
                stamp.write_text(files + fingerprints.hash_database())

    @contextmanager
    def collect_meanwhile(self) -> Iterator[None]:
        """Collects the static files in another process, and only when a source changed, because
        hashing and compressing them takes longer than the rest of a restart.
        """
        stamp = Path(settings.STATIC_ROOT).with_suffix(".collected")
        wanted = fingerprint()
        if stamp.exists() and stamp.read_text() == wanted:
            yield
            return
        stamp.unlink(missing_ok=True)
        command = command_line("collectstatic", "--no-input", "--clear", "--verbosity", "0")
        with Popen(command, stdout=PIPE, stderr=STDOUT, errors="replace") as collector:  # noqa: S603
            yield
            output, _ = collector.communicate()
        if collector.returncode:  # a file names one that is not there, or the disk is full
            raise CommandError(f"Static files could not be collected: {error_message(output)}")
        stamp.write_text(wanted)
        self.stdout.write("Static files collected.")


def require_transactions() -> None:
    try:
        with transaction.atomic(), connection.cursor() as cursor:
            cursor.execute("SELECT 1")
    except DatabaseError as error:
        if "statement pooling" not in str(error):
            raise
        raise CommandError(
            "DATABASE_URL names a connection pooler in statement mode, which allows no "
            "transactions. Set its pool_mode to transaction or session."
        ) from None


def refuse_newer(applied: Iterable[tuple[str, str]]) -> None:
    """An old checkout could read parts of a newer database, and would write to it what is no longer
    so.
    """
    ours = known()
    # what is left of an app that this version no longer has is old, not new
    apps = {app for app, _ in ours}
    if newer := versions.list_newer():
        difference = f"it has {newer[-1][0]}, and this is {VERSION}"
        way_back = describe_way_back(newer[0][1])
    elif unknown := sorted(one for one in applied if one[0] in apps and one not in ours):
        difference = f"this one does not know {named(unknown)}"
        way_back = describe_way_back("".join(row[1] for row in versions.list_preparations()[-1:]))
    else:
        return
    raise CommandError(
        f"The database was upgraded by a newer version of Academy: {difference}. Nothing was "
        f"changed. Update {HERE}, or restore {way_back}"
    )


def describe_way_back(backup: str) -> str:
    if backup and Path(backup).exists():
        return f"the backup from before the upgrade: {TYPED} restore {quote(backup)} --replace"
    elsewhere = f" The upgrade made {backup}, which is not on this machine now." if backup else ""
    return (
        f"a backup from before the upgrade: {TYPED} restore FILE --replace, where FILE is in "
        f"{DataDirectory().backups}{elsewhere and '.'}{elsewhere}"
    )


def fingerprint() -> str:
    digest = hashlib.sha256()
    for finder in get_finders():
        for name, storage in finder.list([]):
            status = Path(storage.path(name)).stat()
            digest.update(f"{name} {status.st_size} {status.st_mtime_ns}\n".encode())
    return digest.hexdigest()
