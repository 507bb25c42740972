"""`manage.py export_data USER [--out FILE]`"""

import shutil
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError, CommandParser

from academy.privacy import export
from academy.privacy.account_lookup import named
from academy.runtime.commands import UncheckedCommand


class Command(UncheckedCommand):
    help = (
        "Write everything that the site keeps about a person, as far as this person may see "
        "it, as JSON. It is the same file as on the page “Account”."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("username")
        parser.add_argument("--out", type=Path, help="the file to write (default: standard output)")

    def handle(self, *args: Any, username: str, out: Path | None, **options: Any) -> None:
        user = named(username)
        if user is None:
            raise CommandError(f"There is no account named {username!r}.")
        with export.written(user) as file:
            if out is None:
                self.stdout.write(file.read().decode(), ending="")
                return
            try:
                with out.open("xb") as target:
                    shutil.copyfileobj(file, target)
            except OSError as error:
                raise CommandError(
                    f"{out} cannot be written: {error.strerror}. Give the name of a file that is "
                    f"not there yet."
                ) from error
