"""`manage.py content validate | import | export | diff`: the course's files and the site.
`content read FILE`: what the editor's import would make of a document. It needs no database,
and runs without Django's setup, so the other actions import what they need themselves.
"""

import json
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from lessons.conversion import process
from lessons.conversion.refusal import Refused

if TYPE_CHECKING:
    from lessons.content import course_files
    from lessons.models import Lesson
    from lessons.pasting.report import Remark
    from lessons.publishing import importing

READ_KEYS = ("text", "remarks", "left_out")


class Command(BaseCommand):
    help = "Check the course's files, or take them into the site."

    def add_arguments(self, parser: CommandParser) -> None:
        actions = parser.add_subparsers(dest="action", required=True)
        for name, text in (
            ("validate", "say what is wrong with the files; change nothing"),
            ("import", "publish files that changed since the last import"),
            ("export", "write what is published into the files"),
            ("diff", "show how the files differ from what is published (exit 1 when they do)"),
        ):
            action = actions.add_parser(name, help=text)
            action.add_argument(
                "--folder",
                type=Path,
                help="where the lessons are (default: lessons/text, and LESSONS_DIR)",
            )
            if name == "import":
                action.add_argument(
                    "--no-posters",
                    action="store_true",
                    help="do not compute the labs' first moments",
                )
                action.add_argument(
                    "--quick",
                    action="store_true",
                    help="on a site without lessons, leave the posters and the trial runs of the "
                    "project's predictions to the next import",
                )
                action.add_argument(
                    "--keep-going",
                    action="store_true",
                    help="name files with errors, leave them out, and take the others",
                )
                action.add_argument(
                    "--strict",
                    action="store_true",
                    help="exit 1 when a file was kept aside, for scripts",
                )
            if name in ("export", "diff"):
                action.add_argument(
                    "numbers",
                    nargs="*",
                    metavar="NUMBER",
                    help="lessons, such as 8.5 (default: all)",
                )
            if name == "export":
                action.add_argument(
                    "--force",
                    action="store_true",
                    help="overwrite files with texts that the site does not have",
                )
        reader = actions.add_parser(
            "read", help="print a document as the editor would import it; store nothing"
        )
        reader.add_argument(
            "file", type=Path, help="a .pdf, .docx, .html, .txt, .md, .qmd, .ipynb or .zip file"
        )
        reader.add_argument(
            "--json",
            action="store_true",
            help="print one object with `text`, `remarks` and `left_out`",
        )

    def execute(self, *args: Any, **options: Any) -> Any:
        if options["action"] == "read":
            options["skip_checks"] = True  # they load the whole site, which takes a second or two
        return super().execute(*args, **options)

    def handle(self, *args: Any, **options: Any) -> None:
        if options["action"] != "read":
            from lessons.content import course_files

            options["folder"] = options["folder"] or course_files.FOLDER
        getattr(self, f"do_{options['action']}")(options)

    def do_read(self, options: dict[str, Any]) -> None:
        from lessons.pasting import documents
        from lessons.slides.importing import convert_slides, is_pdf

        file = options["file"]
        try:
            with file.open("rb") as opened:
                data = opened.read(documents.BYTES_MAX + 1)
            if is_pdf(data):
                document = convert_slides(data).document
            else:
                document = process.run(documents.convert, data, file.name)
        except OSError as error:
            raise CommandError(f"{file} cannot be read: {error.strerror}.") from error
        except Refused as refused:
            raise CommandError(f"{file}: {refused}") from refused
        if options["json"]:
            self.stdout.write(json.dumps({key: getattr(document, key) for key in READ_KEYS}))
            return
        remarks = "".join(f"\n- {remark}" for remark in map(describe_remark, document.report))
        self.stdout.write(document.text + (f"\n\nRemarks:{remarks}" if remarks else ""))

    def do_validate(self, options: dict[str, Any]) -> None:
        from lessons.publishing import importing

        files = self.read(options["folder"])
        self.require(files, importing.find_faults(files))
        for warning in importing.describe_warnings(files):
            self.stderr.write(warning)
        for number, paragraphs in importing.describe_page_changes(files).items():
            for paragraph in paragraphs:
                self.stdout.write(f"Importing {number}: {paragraph}")
        self.stdout.write(f"{len(files)} lesson{'s' * (len(files) != 1)}, no problems.")

    def read(self, folder: Path) -> list[course_files.File]:
        from lessons.content import course_files

        if not folder.is_dir():
            raise CommandError(f"There is no folder {folder}.")
        files = course_files.read_all(folder)
        for file in files:
            if file.remark:
                self.stderr.write(f"{file.path.name}, {file.remark}")
        return files

    def require(self, files: list[course_files.File], faults: list[importing.Fault]) -> None:
        for fault in faults:
            self.stderr.write(str(fault))
        if faults:
            count = sum(len(fault.problems) for fault in faults)
            lessons = sum(fault.name in {file.path.name for file in files} for fault in faults)
            others = f" and {len(faults) - lessons} other files" if len(faults) > lessons else ""
            where = f"{lessons} of {len(files)} lessons{others}"
            raise CommandError(
                f"{count} problem{'s' * (count != 1)} in {where}. Nothing was changed."
            )

    def do_import(self, options: dict[str, Any]) -> None:
        from lessons.course.outlines import list_cut_short
        from lessons.diagrams.store import refresh_drawings
        from lessons.item_bank import borrowing, question_store, quiz_changes, task_quizzes
        from lessons.item_bank.homework_questions import publish_change_questions
        from lessons.models import Lesson
        from lessons.publishing import importing
        from lessons.search import indexing

        files = self.read(options["folder"])
        quick = options["quick"] and not Lesson.objects.exists()
        faults = importing.find_faults(files, quick, trust_shipped=True)
        if not options["keep_going"]:
            self.require(files, faults)
        left_out = {fault.name for fault in faults}
        valid = [file for file in files if file.path.name not in left_out]
        for warning in () if quick else importing.describe_warnings(valid):
            self.stderr.write(warning)
        pages = importing.describe_page_changes(valid)
        affected = [
            [*pages.get(file.number, ()), *quiz_changes.describe_effects(file.source)]
            for file in valid
        ]
        taken = importing.import_files(valid)
        for (lesson, outcome), uses in zip(taken, affected, strict=True):
            self.stdout.write(f"{lesson}: {outcome}")
            for text in uses if outcome in ("created", "updated") else ():
                self.stdout.write(f"  {text}")
            if outcome == "kept aside":
                self.stdout.write(
                    "  The text was edited on the site; the file waits in the admin until "
                    "somebody chooses."
                )
        self.stdout.write(f"{indexing.rebuild_index()} entries to search.")
        importing.store_shapes()
        for lesson, line in list_cut_short():
            self.stderr.write(f"Warning: readers do not see all of {lesson}. Correct line {line}.")
        task_quizzes.refresh_quizzes()
        publish_change_questions()
        refresh_drawings()
        for file in valid:  # only now does the bank have the questions of all files
            for problem in borrowing.refresh_references(file.number):
                self.stderr.write(f"{file.path.name}, {problem}\n  The quiz goes on without it.")
        question_store.questions_changed.send(Command, uids=None)
        if not (options["no_posters"] or quick):
            posters, broken = importing.make_posters()
            faults += broken
            self.stdout.write(f"{posters} posters ready.")
        importing.store_faults(faults)
        self.tell(faults)
        waiting = sum(outcome == "kept aside" for _, outcome in taken)
        if waiting and options["strict"]:
            raise CommandError(
                f"{waiting} of {len(taken)} files were kept aside; all others are published."
            )

    def tell(self, faults: list[importing.Fault]) -> None:
        """Of files that were left out, each once."""
        from lessons.models import Lesson

        for fault in faults:
            shown = (
                Lesson.objects.filter(number=fault.number).exclude(published=None).exists()
                if fault.number
                else False
            )
            instead = (
                "Readers still see the text that was published last."
                if shown
                else "The site goes on without it."
            )
            self.stdout.write(f"\n{fault}\n  {instead}")
        if faults:
            self.stdout.write(
                "\nThe authors' pages show this too, until it is fixed and `content import` "
                "has run.\n"
            )

    def do_export(self, options: dict[str, Any]) -> None:
        from lessons.publishing import exporting

        lessons = self.published(options)
        done = [
            exporting.export_lesson(lesson, folder_for(lesson, options), force=options["force"])
            for lesson in lessons
        ]
        for one in done:
            self.stdout.write(f"{one.path}: {SAID[one.what].format(one.revision)}")
        refused = sum(one.what == "refused" for one in done)
        if refused:
            raise CommandError(
                f"{refused} of {len(done)} files were left alone: they hold changes that were "
                f"never imported. "
                "Expected: `content import` first, or `--force` to lose them. Example: content "
                "diff " + done[0].number
            )

    def do_diff(self, options: dict[str, Any]) -> None:
        from lessons.publishing import exporting

        differences = [
            exporting.diff_lesson(lesson, folder_for(lesson, options))
            for lesson in self.published(options)
        ]
        for difference in filter(None, differences):
            self.stdout.write(difference, ending="")
        if any(differences):
            sys.exit(1)

    def published(self, options: dict[str, Any]) -> list[Lesson]:
        from lessons.publishing import exporting

        if not options["folder"].is_dir():
            raise CommandError(f"There is no folder {options['folder']}.")
        for lesson in exporting.select_withdrawn(options["numbers"]):
            self.stderr.write(f"{lesson}: withdrawn, so its file is left as it is.")
        try:
            return exporting.select_published(options["numbers"])
        except exporting.Unknown as error:
            raise CommandError(str(error)) from error


def describe_remark(remark: Remark) -> str:
    """With the files and properties that it is about."""
    names = [place["label"] for place in remark["places"] if not place["line"]]
    return remark["text"] + (f" ({', '.join(names)})" if names else "")


def folder_for(lesson: Lesson, options: dict[str, Any]) -> Path:
    """The one that was asked for, else where the lesson's file is."""
    from lessons.content import course_files

    folder: Path = options["folder"]
    return course_files.folder_of(lesson.number) if folder == course_files.FOLDER else folder


SAID = {
    "written": "revision {} written",
    "unchanged": "revision {} stands there already",
    "overwritten": "revision {} written over a text that was never imported",
    "refused": "left alone, since it differs from what was imported last (published: revision {})",
}
