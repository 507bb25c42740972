"""`questions read FILE` shows what an import would make of a question bank, and `questions write
FILE` exports the quizzes of a lesson's file. Neither needs a database.

`read` runs without Django's setup, which only its child process needs, so whatever imports a model
is imported where it is used.
"""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from lessons.conversion import limits, process
from lessons.conversion.refusal import Refused

if TYPE_CHECKING:
    from lessons.content.blocks import QuizBlock


class Command(BaseCommand):
    help = "Reads or writes a question bank in GIFT, Moodle XML or Canvas's QTI. Stores nothing."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("action", choices=["read", "write"])
        parser.add_argument("file", type=Path, help="The bank to read, or the lesson to export.")
        parser.add_argument(
            "--json", action="store_true", help="With read: one JSON object for each question."
        )
        parser.add_argument(
            "--format",
            help="With write: gift, moodle or qti. qti is a ZIP archive, so redirect it to a file.",
        )

    def handle(self, *args: Any, action: str, file: Path, **options: Any) -> None:
        if action == "read":
            self.read(file, **options)
        else:
            self.write(file, options["format"])

    def write(self, file: Path, format: str | None) -> None:
        from lessons.exchange import writing
        from lessons.media import folders

        if format is None or format not in writing.WRITERS:
            raise CommandError(f"Choose a --format: {', '.join(writing.WRITERS)}.")
        if format == "qti" and self.stdout.isatty():
            raise CommandError("QTI is a ZIP archive. Redirect it to a file, as in > quizzes.zip")
        read_picture = partial(folders.beside, file.parent)
        made = writing.write_all(self.load_quizzes(file), format, file.stem, read_picture)
        if binary := getattr(self.stdout, "buffer", None):
            binary.write(made.data)
        else:
            self.stdout.write(made.data.decode())
        changes = [f"{out.question.uid}: {one}" for out in made.questions for one in out.problems]
        exported = sum(not out.is_left_out for out in made.questions)
        total = f"{exported} of {len(made.questions)} questions were exported."
        for line in (*changes, *made.remarks, total):
            self.stderr.write(line, style_func=str)

    def load_quizzes(self, file: Path) -> list[QuizBlock]:
        """As in the editor, a problem outside the quizzes does not stop the export."""
        from lessons.content import course_files

        if not file.exists():
            raise CommandError(f"{file} does not exist.")
        lesson = course_files.read(file)
        text = lesson.text
        for remark in filter(None, (lesson.remark, *text.problems)):
            self.stderr.write(f"{file.name}, {remark}")
        if not text.quizzes:
            raise CommandError(f"{file} has no quiz that can be read.")
        spans = [span for span in text.spans if any(quiz.line in span for quiz in text.quizzes)]
        if wrong := [one.line for one in text.problems if any(one.line in span for span in spans)]:
            raise CommandError(f"Nothing was exported. Correct line {wrong[0]} first.")
        return list(text.quizzes)

    def read(self, file: Path, **options: Any) -> None:
        try:
            with file.open("rb") as opened:
                data = opened.read(limits.FILE_MEGABYTES_MAX * limits.MEGABYTE + 1)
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
    from lessons.exchange import reading
    from lessons.media.album import Album

    bank = reading.read(data, Album(reading.PICTURES_MAX).add)
    return bank.format, bank.remarks, [reading.summary(entry) for entry in bank.entries]


def in_words(number: int, told: dict[str, Any]) -> str:
    kind = told["type"] or "not imported"
    lines = [f"{number}. [{kind}] line {told['line']}: {told['prompt'][:100]}", *told["problems"]]
    return "\n    ".join("".join(filter(str.isprintable, line)) for line in lines)
