from typing import Any

from django.core.management.base import CommandError, CommandParser

from academy.accounts import one_time_links
from academy.runtime.commands import UncheckedCommand


class Command(UncheckedCommand):
    help = (
        "Print the path of a one-time page that logs in the first instructor. The command "
        "prints nothing once a member of staff has logged in."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--first-instructor",
            action="store_true",
            help="required, so that nobody makes such a link by accident",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if not options["first_instructor"]:
            raise CommandError(
                "Use login_link --first-instructor. For any other user, use reset_link USERNAME."
            )
        path = one_time_links.first_login_path()
        if path:
            self.stdout.write(path)
