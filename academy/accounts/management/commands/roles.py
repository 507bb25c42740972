from typing import Any

from django.core.management.base import CommandParser

from academy.accounts import roles
from academy.runtime.commands import UncheckedCommand


class Command(UncheckedCommand):
    help = (
        "Show which rights the groups of the site lack. They can lack some after an upgrade "
        "that adds rights."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--add",
            action="store_true",
            help="give the groups the rights that they lack; no right is taken away",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        for name in sorted(group for group, _ in roles.ROLES.values() if group):
            lacks = [f"{one.content_type.app_label}.{one.codename}" for one in roles.missing(name)]
            if lacks and options["add"]:
                roles.give(name)
            said = "has been given" if options["add"] else "lacks"
            self.stdout.write(
                f"{name} {said} {', '.join(lacks)}" if lacks else f"{name} has all its rights"
            )
