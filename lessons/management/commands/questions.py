"""`questions read FILE`: what an import would make of a question bank. It needs no database."""

import json
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from lessons.banks import reading
from lessons.conversion import process
from lessons.media.album import Album
from lessons.media.refusal import Refused


class Command(BaseCommand):
    help = "Reads a question bank in GIFT, Moodle XML or Canvas's QTI, and stores nothing."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("action", choices=["read"])
        parser.add_argument("file", type=Path)
        parser.add_argument(
            "--json", action="store_true", help="Print one JSON object for each question."
        )

    def handle(self, *args: Any, file: Path, **options: Any) -> None:
        try:
            with file.open("rb") as opened:
                data = opened.read(reading.BYTES_MAX + 1)
            kind, remarks, questions = process.run(summarise, data, needs_django=True)
        except OSError as error:
            raise CommandError(f"{file} cannot be read: {error.strerror}.") from error
        except Refused as refused:
            raise CommandError(f"{file}: {refused}") from refused
        for remark in remarks:
            self.stderr.write(remark)
        for number, told in enumerate(questions, 1):
            self.stdout.write(json.dumps(told) if options["json"] else in_words(number, told))
        if not options["json"]:
            usable = sum(told["type"] is not None for told in questions)
            self.stdout.write(f"{kind}: {usable} of {len(questions)} can be imported.")


def summarise(data: bytes) -> tuple[str, list[str], list[dict[str, Any]]]:
    """The format, the remarks and the questions. Runs in a conversion's child process."""
    bank = reading.read(data, Album(reading.PICTURES_MAX).add)
    return bank.format, bank.remarks, [reading.summary(entry) for entry in bank.entries]


def in_words(number: int, told: dict[str, Any]) -> str:
    kind = told["type"] or "not imported"
    lines = [f"{number}. [{kind}] line {told['line']}: {told['prompt'][:100]}", *told["problems"]]
    return "\n    ".join("".join(filter(str.isprintable, line)) for line in lines)
