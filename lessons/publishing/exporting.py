"""Exports lessons to the course's files, byte for byte, and compares the two."""

import difflib
import os
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from lessons.content import encoding, media
from lessons.content.line_ends import END
from lessons.media import folders, store
from lessons.models import Lesson, LessonRevision, Origin

Outcome = Literal["written", "unchanged", "refused", "overwritten"]
BYTES_SHOWN_MAX = 4 * 1024 * 1024  # of a file that is compared; a lesson has at most 272 kB


@dataclass(frozen=True, slots=True, kw_only=True)
class Export:
    number: str
    path: Path
    what: Outcome
    revision: int


class Unknown(LookupError):
    """A number that no published lesson has."""


def select_published(numbers: Sequence[str]) -> list[Lesson]:
    """Selects the requested lessons, or all, in the order of the course. Raises Unknown."""
    lessons = list(Lesson.objects.select_related("published").exclude(published=None))
    missing = sorted(
        set(numbers) - {lesson.number for lesson in [*lessons, *select_withdrawn(numbers)]}
    )
    if missing:
        known = ", ".join(lesson.number for lesson in lessons) or "none"
        raise Unknown(
            f"No lesson {missing[0]!r} is published. Expected: one of {known}. Example: content "
            f"export 8.5"
        )
    return [lesson for lesson in lessons if not numbers or lesson.number in numbers]


def select_withdrawn(numbers: Sequence[str]) -> list[Lesson]:
    """Selects the requested lessons that are withdrawn. Their files are neither written nor
    compared.
    """
    return [
        lesson
        for lesson in Lesson.objects.exclude(withdrawn=None)
        if not numbers or lesson.number in numbers
    ]


def export_lesson(lesson: Lesson, folder: Path, *, force: bool = False) -> Export:
    """Write the published text. A file with a text that the site does not have is left alone,
    unless `force`.
    """
    assert lesson.published is not None
    path, source = folder / f"{lesson.number}.md", lesson.published.source.encode()
    existing = path.read_bytes() if path.exists() else None
    outcome: Outcome = (
        "unchanged"
        if existing == source
        else "written"
        if existing is None or is_known_text(lesson, existing)
        else "overwritten"
    )
    if outcome == "overwritten" and not force:
        outcome = "refused"
    if outcome in ("written", "overwritten"):
        write_atomically(path, source)
    if outcome != "refused":
        write_media(lesson.published.source, folder / folders.FOLDER)
    return Export(number=lesson.number, path=path, what=outcome, revision=lesson.published.n)


def write_media(source: str, folder: Path) -> None:
    """The pictures and attachments that are not there yet."""
    for name in sorted(media.names_in(source)):
        if not (folder / name).exists() and (data := store.read(name)) is not None:
            folder.mkdir(exist_ok=True)
            write_atomically(folder / name, data)


def is_known_text(lesson: Lesson, existing: bytes) -> bool:
    """Checks whether a file is the last import or an edit that was exported, since both are kept as
    revisions.
    """
    known: list[LessonRevision] = list(lesson.revisions.filter(origin=Origin.FILE)[:1]) + list(
        lesson.revisions.filter(origin=Origin.ADMIN)
    )
    return any(decode_file(existing) == revision.source for revision in known)


def decode_file(data: bytes) -> str:
    """Decodes a file as an import does, whatever editor saved it."""
    try:
        return encoding.decode(data)[0]
    except encoding.Unreadable:
        return data[:BYTES_SHOWN_MAX].decode(errors="backslashreplace")


def write_atomically(path: Path, source: bytes) -> None:
    """Writes the whole file or nothing, so a full disk leaves the old one."""
    descriptor, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    try:
        with os.fdopen(descriptor, "wb") as file:
            file.write(source)
        Path(name).chmod(0o644)
        Path(name).replace(path)
    except BaseException:
        Path(name).unlink(missing_ok=True)
        raise


def diff_lesson(lesson: Lesson, folder: Path) -> str:
    """Returns a unified diff from the file to the published text, or "" if they are the
    same bytes.
    """
    assert lesson.published is not None
    path = folder / f"{lesson.number}.md"
    existing = decode_file(path.read_bytes()) if path.exists() else ""
    names = (
        str(path) if path.exists() else "(no file)",
        f"{lesson.number} revision {lesson.published.n}",
    )
    return "".join(
        show_line_ends(
            difflib.unified_diff(
                split_lines(existing), split_lines(lesson.published.source), *names, lineterm="\n"
            )
        )
    )


def split_lines(source: str) -> list[str]:
    """Splits a text and keeps the line ends, so that another line end is a difference."""
    lines, at = [], 0
    for end in END.finditer(source):
        lines.append(source[at : end.end()])
        at = end.end()
    return [*lines, source[at:]] if at < len(source) else lines


def show_line_ends(diff: Iterator[str]) -> Iterator[str]:
    for number, line in enumerate(diff):
        body = line.rstrip("\r\n")
        end = line[len(body) :]
        yield body + {"\r\n": "\\r", "\r": "\\r (alone)"}.get(end, "") + "\n"
        if not end and number > 1:
            yield "\\ No newline at end of file\n"
