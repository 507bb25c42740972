"""`manage.py running_exams`"""

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from academy.backups.exams import describe_exams
from labs import clock


class Command(BaseCommand):
    help = "List the exams that are running or about to open. Prints nothing if there are none."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--check", action="store_true", help="exit with 1 if there are any")

    def handle(self, *args: Any, check: bool, **options: Any) -> None:
        exams = describe_exams(clock.now())
        for exam in exams:
            self.stdout.write(exam)
        if exams and check:
            raise CommandError("Stopping the site now would interrupt these exams.")
