from typing import Any

from django.core.management.base import CommandParser

from academy.accounts import guests
from academy.runtime.commands import UncheckedCommand


class Command(UncheckedCommand):
    help = "Delete guests who have not visited the site for a while, and their runs."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--days",
            type=int,
            default=guests.IDLE_DAYS,
            help=f"how many days a guest must have been away (default {guests.IDLE_DAYS})",
        )
        parser.add_argument(
            "--dry-run",
            action="store_true",
            help="say how many guests would be deleted, and delete none",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if options["days"] < 1:
            self.stderr.write("--days must be 1 or more.")
            raise SystemExit(1)
        if options["dry_run"]:
            self.stdout.write(
                f"{guests.idle_guests(options['days']).count()} guests would be deleted."
            )
            return
        self.stdout.write(f"{guests.expire_guests(options['days'])} guests deleted.")
