"""Turns the bytes of people's files into text, with one call of chardet. Any encoding but Unicode
is a guess, which a preview lets people change.
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass

UNICODE = (
    *("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-32"),
    *("utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"),
)
# What Windows, macOS and spreadsheets save. Each rarer candidate makes short files harder to read.
NAMES = {
    "cp1252": "Western European (Windows-1252)",
    "iso8859-1": "Western European (Latin-1)",
    "iso8859-15": "Western European (Latin-9)",
    "mac-roman": "Western European (Mac Roman)",
    "cp850": "Western European (DOS 850)",
    "cp1250": "Central European (Windows-1250)",
    "cp1254": "Turkish (Windows-1254)",
    "cp1251": "Cyrillic (Windows-1251)",
    "cp1253": "Greek (Windows-1253)",
    "cp1255": "Hebrew (Windows-1255)",
    "cp1256": "Arabic (Windows-1256)",
    "cp874": "Thai (Windows-874)",
    "cp932": "Japanese (Shift JIS)",
    "cp949": "Korean (Windows-949)",
    "gb18030": "Simplified Chinese (GB 18030)",
    "big5hkscs": "Traditional Chinese (Big5)",
}
CHOICES = NAMES | {
    "iso8859-2": "Central European (Latin-2)",
    "cp1257": "Baltic (Windows-1257)",
    "cp1258": "Vietnamese (Windows-1258)",
}
VALUE = re.compile(r'[^,;|\t\r\n"<>]+')
EXAMPLE_LENGTH_MAX = 40
NOT_TEXT = "This line has characters that are not text."


class Undecodable(ValueError):
    """The bytes are not text in a known encoding. `line` counts from 1."""

    def __init__(self, line: int, what: str) -> None:
        super().__init__(what)
        self.line = line


@dataclass(frozen=True, slots=True, kw_only=True)
class Guess:
    encoding: str
    notes: list[str]  # none once somebody has chosen the encoding
    choices: list[tuple[str, str]]  # each encoding that fits, and a label with the example in it


def detect_encoding(data: bytes, candidates: Iterable[str]) -> str | None:
    """None if the bytes are not text."""
    import chardet  # slow to import, and most processes read no file

    found = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=candidates, compat_names=False
    )
    return found["encoding"]


def decode(data: bytes, chosen: str = "") -> tuple[str, Guess | None]:
    """The text, and the guess unless it is Unicode. `chosen` is one of a guess's choices. Raises
    Undecodable.
    """
    encoding = chosen if chosen in CHOICES else detect_encoding(data, [*UNICODE, *NAMES])
    if encoding is None:
        raise Undecodable(data.count(b"\n", 0, max(data.find(0), 0)) + 1, NOT_TEXT)
    try:
        text = require_text(data.decode(encoding))
    except UnicodeDecodeError as error:
        line = data[: error.start].decode(encoding, "replace").count("\n") + 1
        name = encoding.removesuffix("-sig").upper()
        what = f"The file's encoding is {name}, but this line is not {name}."
        raise Undecodable(line, what) from None
    if encoding in UNICODE or text.isascii():
        return text, None
    example = choose_example(text, encoding)
    note = (
        f"The file does not say its encoding. {CHOICES[encoding]} is a guess, which gives "
        f"“{example}”. If that is wrong, choose another in the preview, or save the file as UTF-8."
    )
    choices = list_choices(data, example.encode(encoding, "replace"))
    return text, Guess(encoding=encoding, notes=[] if chosen else [note], choices=choices)


def choose_example(text: str, encoding: str) -> str:
    """If possible a value that Windows-1252 spells otherwise, because it shows a wrong guess."""
    values = (value for value in VALUE.findall(text) if not value.isascii())
    value: str = max(
        values, key=lambda one: one.encode(encoding, "replace") != one.encode("cp1252", "replace")
    )
    first = next(at for at, sign in enumerate(value) if not sign.isascii())
    start = value.rfind(" ", 0, max(0, first - EXAMPLE_LENGTH_MAX // 2)) + 1
    return value[start : start + EXAMPLE_LENGTH_MAX].strip()


def list_choices(data: bytes, example: bytes) -> list[tuple[str, str]]:
    choices = []
    for encoding, name in CHOICES.items():
        with suppress(UnicodeDecodeError):
            data.decode(encoding)
            choices.append((encoding, f"{example.decode(encoding, 'replace')} – {name}"))
    return choices


def require_text(text: str) -> str:
    if found := re.search("[\0\ud800-\udfff]", text):
        raise Undecodable(text.count("\n", 0, found.start()) + 1, NOT_TEXT)
    return text
