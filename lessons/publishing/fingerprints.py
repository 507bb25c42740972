"""Digests of what an import of the course reads and writes. While both are as the last import left
them, another import would change nothing, so a restart leaves it out.
"""

import hashlib
import os
import sys
import sysconfig
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from labs import catalog
from labs.models import Poster
from lessons.models import Lesson, LessonRevision, LessonShape, MediaFile, SearchEntry
from lessons.own_folders import lesson_folders

ROOT = Path(__file__).resolve().parents[2]
PROJECT = ("academy", "labs", "lessons", "templates")


def hash_files() -> str:
    """Covers the lessons, the labs and the code that reads them. Installing a package changes the
    time of the folder `site-packages`.
    """
    folders = [
        *(ROOT / name for name in PROJECT),
        *map(Path, catalog.__path__[1:]),
        *lesson_folders(),
    ]
    files = (path for folder in folders for path in list_files(folder))
    paths = [os.path.realpath(sysconfig.get_path("purelib")), *files]
    return hash_rows([sys.version, *map(str, folders), *map(describe_file, paths)])


def hash_database() -> str:
    """Each import renews the times of the search entries, so a restored backup differs too."""
    tables = (
        Lesson.objects.values_list("pk", "published", "withdrawn", "pending", "common"),
        LessonRevision.objects.values_list("pk", "sha256"),
        LessonShape.objects.values_list("pk", "form"),
        MediaFile.objects.values_list("name"),
        Poster.objects.values_list("key"),
        SearchEntry.objects.values_list("pk", "updated_at"),
    )
    return hash_rows([list(rows.order_by("pk")) for rows in tables])


def list_files(folder: Path) -> Iterator[str]:
    for parent, children, names in os.walk(folder, followlinks=True):
        children[:] = sorted(one for one in children if not one.startswith((".", "__pycache__")))
        yield from (f"{parent}/{name}" for name in sorted(names))


def describe_file(path: str) -> str:
    with suppress(OSError):
        status = Path(path).stat()
        return f"{path} {status.st_size} {status.st_mtime_ns} {status.st_ctime_ns}"
    return path


def hash_rows(rows: Iterable[object]) -> str:
    return hashlib.sha256("\n".join(map(repr, rows)).encode()).hexdigest()
