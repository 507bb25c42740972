"""Turns the bytes of people's files into text. Any encoding but Unicode is a guess, and a note
says so.
"""

import re
from collections.abc import Iterable

UNICODE = (
    *("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-32"),
    *("utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"),
)
# What Windows, macOS and spreadsheets save. Each rarer candidate makes short files harder to read.
GUESSES = {
    **{f"cp{page}": f"Windows-{page}" for page in (874, 932, 949, 1250, 1251, 1252)},
    **{f"cp{page}": f"Windows-{page}" for page in (1253, 1254, 1255, 1256)},
    "gb18030": "GB 18030",
    "big5hkscs": "Big5",
    "iso8859-15": "Latin-9",
    "mac-roman": "Mac Roman",
}
DOS = {"cp850": "The old DOS code page 850"}  # which only spreadsheets still offer
VALUE = re.compile(r'[^,;|\t\r\n"]+')
# chardet takes no hint about the language, and finds none in a short list of names. It misreads
# small Windows-1252 rosters three times as often unless they end with an English sentence.
SENTENCE = b"\nThese are the names of the students in the class.\n"
OTHER_SCRIPT = re.compile(rb"\0|[\x80-\xff]{3}")  # or UTF-16, for which that hint would be wrong
NOT_TEXT = "This line has characters that are not text."


class Undecodable(ValueError):
    """The bytes are not text in a known encoding. `line` counts from 1."""

    def __init__(self, line: int, what: str) -> None:
        super().__init__(what)
        self.line = line


def detect_encoding(data: bytes, candidates: Iterable[str]) -> str | None:
    """None if the bytes are not text."""
    import chardet  # slow to import, and most processes read no file

    found = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=candidates, compat_names=False
    )
    return found["encoding"]


def decode(data: bytes, *, prose: bool = False) -> tuple[str, str]:
    """The text, and a note if its encoding was guessed. Raises Undecodable.

    `prose` says that the file is a document and not a table.
    """
    guesses = GUESSES if prose else GUESSES | DOS
    hint = b"" if prose or OTHER_SCRIPT.search(data) else SENTENCE
    encoding = detect_encoding(data + hint, [*UNICODE, *guesses])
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
        return text, ""
    refuse_mixture(data)
    example = choose_example(text, encoding)
    return text, (
        f"The file does not say its encoding. {guesses[encoding]} is a guess, which gives "
        f"“{example:.200}”. If that is wrong, save the file as UTF-8."
    )


def choose_example(text: str, encoding: str) -> str:
    """If possible a value that Windows-1252 spells otherwise, because it shows a wrong guess."""
    values = (value.strip() for value in VALUE.findall(text) if not value.isascii())
    return max(
        values, key=lambda one: one.encode(encoding, "replace") != one.encode("cp1252", "replace")
    )


def require_text(text: str) -> str:
    if found := re.search("[\0\ud800-\udfff]", text):
        raise Undecodable(text.count("\n", 0, found.start()) + 1, NOT_TEXT)
    return text


def refuse_mixture(data: bytes) -> None:
    """No single encoding reads a file in which two programs have written."""
    lines = {
        at: is_utf_8(line) for at, line in enumerate(data.split(b"\n"), 1) if not line.isascii()
    }
    if any(lines.values()) and not all(lines.values()):
        first = next(at for at, is_valid in lines.items() if not is_valid)
        raise Undecodable(first, "This line is not UTF-8, but others are.")


def is_utf_8(line: bytes) -> bool:
    try:
        line.decode()
    except UnicodeDecodeError:
        return False
    return True
