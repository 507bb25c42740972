from typing import Any

from django.core.management.base import BaseCommand, CommandParser


class UncheckedCommand(BaseCommand):
    """A command without the system checks, which import every view. `prepare` runs them.

    Django offers `--skip-checks` only where there are checks, but scripts still pass it.
    """

    requires_system_checks = ()

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        parser = super().create_parser(prog_name, subcommand, **kwargs)
        parser.add_argument(
            "--skip-checks", action="store_true", help="has no effect, since no checks are run"
        )
        return parser
