"""What kind of file this is, by its first bytes. Kinds that are no table are refused by name."""

import contextlib
import copy
import io
import zipfile
import zlib
from typing import Literal

from academy.tables.limits import UPLOAD, Limits
from academy.tables.problems import Problem, TableRefused

OLD_OFFICE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
ZIP = b"PK\x03\x04"
MANIFEST = "META-INF/manifest.xml"
WORKBOOKS = ("xl/workbook.xml", "content.xml")
BLOCK_BYTES = 64 * 1024
UNREADABLE = (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError)
OTHERS = {
    b"%PDF": "a PDF",
    b"\x89PNG": "an image",
    b"\xff\xd8\xff": "an image",
    b"GIF8": "an image",
    b"{\\rtf": "a text document (RTF)",
    b"\x1f\x8b": "a compressed file",
    b"7z\xbc\xaf": "a compressed file",
    b"Rar!": "a compressed file",
    b"SQLite format": "a database",
}
MARKUP = {
    b"<!doctype html": "a web page",
    b"<html": "a web page",
    b"<table": "a web page",
    b"<?xml": "XML",
}
IN_ARCHIVES = {
    "word/document.xml": "a Word document",
    "ppt/presentation.xml": "a presentation",
    "Index/Document.iwa": "an Apple Numbers, Pages or Keynote file",
    "xl/workbook.bin": "a binary Excel workbook (.xlsb)",
}


def kind(data: bytes, limits: Limits = UPLOAD) -> Literal["text", "workbook"]:
    """Raises TableRefused for what is neither."""
    if data.startswith(OLD_OFFICE):
        name = "a workbook with a password" if ENCRYPTED in data else "an old workbook (.xls)"
        raise refused(name)
    if data.startswith(ZIP):
        return workbook(data, limits.unpacked_bytes)
    for start, name in OTHERS.items():
        if data.startswith(start):
            raise refused(name)
    opening = data[:200].removeprefix(b"\xef\xbb\xbf").lstrip().lower()
    for start, name in MARKUP.items():
        if opening.startswith(start):
            raise refused(name)
    return "text"


def workbook(data: bytes, bytes_max: int) -> Literal["workbook"]:
    try:
        archive = zipfile.ZipFile(io.BytesIO(data))
    except zipfile.BadZipFile, ValueError, NotImplementedError:
        raise refused("a damaged workbook or archive") from None
    parts = archive.infolist()
    if any(part.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED) for part in parts):
        raise refused("an archive (.zip)")  # no spreadsheet packs in another way
    if unpacks_to_more(archive, bytes_max):
        what = "This workbook or archive is far too large once it is open."
        expected = f"one that unpacks to at most {bytes_max // 1024**2} MB."
        example = "copy the table into a new workbook and save that"
        raise TableRefused(Problem(line=1, what=what, expected=expected, example=example))
    names = {part.filename for part in parts}
    if has_password(archive):
        raise refused("a workbook with a password")
    for part, name in IN_ARCHIVES.items():
        if part in names:
            raise refused(name)
    if not any(part in names for part in WORKBOOKS):
        raise refused("an archive (.zip)")
    return "workbook"


def unpacks_to_more(archive: zipfile.ZipFile, bytes_max: int) -> bool:
    """An archive may declare false sizes, so its parts are also unpacked and counted."""
    if sum(part.file_size for part in archive.infolist()) > bytes_max:
        return True
    left = bytes_max
    for part in map(copy.copy, archive.infolist()):
        part.file_size = bytes_max + 1  # zipfile stops there
        # damage is named by whoever opens the workbook
        with contextlib.suppress(*UNREADABLE), archive.open(part) as unpacked:
            while left >= BLOCK_BYTES and (block := unpacked.read(BLOCK_BYTES)):
                left -= len(block)
    return left < BLOCK_BYTES


def has_password(archive: zipfile.ZipFile) -> bool:
    """As OpenDocument says it."""
    try:
        return b"encryption-data" in archive.read(MANIFEST)
    except (KeyError, *UNREADABLE):
        return False  # no such part, or none that can be read


def refused(name: str) -> TableRefused:
    return TableRefused(
        Problem(
            line=1,
            what=f"This is {name}.",
            expected="a table as CSV, .xlsx or .ods.",
            example="in a spreadsheet choose Save as, then CSV UTF-8 or Excel workbook (.xlsx)",
        )
    )
