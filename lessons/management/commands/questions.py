"""`questions read FILE` shows what an import would make of a question bank. `questions write
FILE` exports the quizzes of a lesson's file, and `questions deal FILE` prints variants of their
questions. None of them needs a database.

`read` runs without Django's setup, which only its child process needs, so whatever imports a model
is imported where it is used.
"""

import json
from functools import partial
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING, Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from lessons.conversion import limits, process
from lessons.conversion.refusal import Refused

if TYPE_CHECKING:
    from lessons.content.blocks import QuizBlock
    from lessons.questions.model import Question

DEALS_MAX = 10_000


class Command(BaseCommand):
    help = (
        "Reads a question bank, writes one in GIFT, Moodle XML or Canvas's QTI, or deals variants "
        "of a lesson's questions. Stores nothing."
    )
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("action", choices=["read", "write", "deal"])
        parser.add_argument("file", type=Path, help="The bank to read, or a lesson's file.")
        parser.add_argument(
            "--json", action="store_true", help="With read or deal: one JSON object per line."
        )
        parser.add_argument(
            "--format",
            help="With write: gift, moodle or qti. qti is a ZIP archive, so redirect it to a file.",
        )
        parser.add_argument(
            "--columns", help="With read: a table's columns, as in ,question,choice,choice,key."
        )
        parser.add_argument(
            "--no-headings",
            action="store_true",
            help="With --columns: the first row is a question.",
        )
        parser.add_argument(
            "--keys", default="", help="With read: letters, from-1, from-0, text or extra."
        )
        parser.add_argument("--count", type=int, default=1, help="With deal: variants of each.")
        parser.add_argument("--seed", default="0", help="With deal: the same seed deals the same.")
        parser.add_argument("--id", action="append", help="With deal: only this question.")

    def handle(self, *args: Any, action: str, file: Path, **options: Any) -> None:
        if action == "read":
            self.read(file, **options)
        elif action == "deal":
            self.deal(file, **options)
        else:
            self.write(file, options["format"])

    def deal(self, file: Path, count: int, seed: str, **options: Any) -> None:
        from labs.engine.errors import LabError
        from lessons.item_bank import dealing
        from lessons.questions.variants import survey

        if not 0 < count <= DEALS_MAX:
            raise CommandError(f"--count must be from 1 to {DEALS_MAX}.")
        asked = self.collect_questions(file)
        if unknown := set(options["id"] or ()) - asked.keys():
            raise CommandError(f"{file} has no question {min(unknown)}.")
        questions = [asked[uid] for uid in options["id"] or asked]
        if problems := [problem for one in questions for problem in survey.find_problems(one)]:
            raise CommandError("\n".join(f"{file.name}, {problem}" for problem in problems))
        for doubt in (doubt for question in questions for doubt in survey.find_doubts(question)):
            self.stderr.write(f"Warning: {file.name}, {doubt}")
        for question, n in product(questions, range(count)):
            try:
                variant = dealing.describe_variant(question, f"{seed}/{question.uid}/{n}")
            except LabError as error:
                raise CommandError(f"{question.uid}: {error}") from error
            self.stdout.write(json.dumps(variant) if options["json"] else format_variant(variant))

    def collect_questions(self, file: Path) -> dict[str, Question]:
        """The file's own questions, and those that it names from the course's files."""
        from lessons.content import course_files

        quizzes = self.load_quizzes(file, "dealt")
        asked = {question.uid: question for quiz in quizzes for question in quiz.questions}
        named = [reference.text for quiz in quizzes for reference in quiz.references]
        course = course_files.read_all() if named else []
        known = {one.uid: one for lesson in course for one in lesson.text.questions} | asked
        for text in named:
            if text not in known:
                self.stderr.write(f"{text!r} is left out, because it needs a site's bank.")
        return asked | {uid: known[uid] for uid in named if uid in known}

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

    def load_quizzes(self, file: Path, done: str = "exported") -> list[QuizBlock]:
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
            raise CommandError(f"Nothing was {done}. Correct line {wrong[0]} first.")
        return list(text.quizzes)

    def read(self, file: Path, **options: Any) -> None:
        layout = {
            "roles": options["columns"].split(",") if options["columns"] else [],
            "has_headings": not options["no_headings"],
            "notation": options["keys"],
        }
        try:
            with file.open("rb") as opened:
                data = opened.read(limits.FILE_MEGABYTES_MAX * limits.MEGABYTE + 1)
            kind, remarks, questions = process.run(summarise, data, layout, needs_django=True)
        except OSError as error:
            raise CommandError(f"{file} cannot be read: {error.strerror}.") from error
        except Refused as refused:
            raise CommandError(f"{file}: {refused}") from refused
        for remark in remarks:
            self.stderr.write(remark)
        for number, (told, key) in enumerate(questions, 1):
            self.stdout.write(json.dumps(told) if options["json"] else in_words(number, told, key))
        if not options["json"]:
            usable = sum(told["type"] is not None for told, _ in questions)
            self.stdout.write(f"{kind}: {usable} of {len(questions)} can be imported.")


def summarise(
    data: bytes, layout: dict[str, Any]
) -> tuple[str, list[str], list[tuple[dict[str, Any], str]]]:
    """The format, the remarks, and each question with its key. Runs in a conversion's child."""
    from lessons.exchange import preview, reading
    from lessons.exchange.entries import Layout
    from lessons.media.album import Album

    bank = reading.read(data, Album(reading.PICTURES_MAX).add, Layout(**layout))
    if bank.needs_columns:
        raise Refused(
            f"No column is headed “Question”. The first row has: "
            f"{', '.join(cells[0] for cells in bank.samples)}. Name the columns, as in "
            "--columns question,choice,choice,key, and add --no-headings if that row is a question."
        )
    if bank.needs_notation:
        bank.remark("Some keys have more than one meaning. Use --keys to settle them at once.")
    questions = []
    for entry in bank.entries:
        key = preview.describe_key(entry)
        questions.append((reading.summary(entry), key and f"Key: {key} (from {entry.key_source})"))
    return bank.format, bank.remarks, questions


def in_words(number: int, told: dict[str, Any], key: str) -> str:
    kind = told["type"] or "not imported"
    lines = [f"{number}. [{kind}] line {told['line']}: {told['prompt'][:100]}", *told["problems"]]
    lines += [key] if key else []
    return "\n    ".join("".join(filter(str.isprintable, line)) for line in lines)


def format_variant(variant: dict[str, Any]) -> str:
    choices = f" [{' | '.join(variant['choices'])}]" if variant["choices"] else ""
    return f"{variant['id']}: {variant['prompt']}{choices} => {variant['key']}"
