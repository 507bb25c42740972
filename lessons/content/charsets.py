"""Finds the encoding of a text file, such as a lesson or a table.

A byte order mark, UTF-8, UTF-16 and UTF-32 are certain. Everything else is a guess; a note says so.
"""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterator

MARKS = {  # the mark of UTF-16 begins that of UTF-32
    codecs.BOM_UTF8: "utf-8-sig",
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}
WIDE = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
GUESSES = {  # the more usual first
    "cp1252": "Windows-1252",
    "iso8859_15": "Latin-9",
    "cp1250": "Windows-1250",
    "cp1251": "Windows-1251",
    "mac_roman": "Mac Roman",
    "cp437": "the old DOS code page 437",
}
WIDE_SHARE_MIN = 0.1  # of zero bytes, which stand beside every ASCII character
UTF_16_START = re.compile(rb"([^\0]\0){2}|(\0[^\0]){2}")  # two ASCII characters
UNKNOWN = "The file does not say its encoding."
SAMPLE_BYTES = 64 * 1024
WORD = re.compile(r"[^\W\d_]+")
SYMBOL_SIGN = r"(?:[^\x00-\x7f\w\s’]|[¹²³¼½¾])"
SYMBOL = re.compile(rf"(?<=[^\W\d_]){SYMBOL_SIGN}|{SYMBOL_SIGN}(?=[^\W\d_])")
PUNCTUATION = re.compile("[“”„‘«»–—…·×°€£]")
VALUE = re.compile(r'[^,;|\t\r\n"]+')


class Undecodable(ValueError):
    """The bytes are not text in a known encoding. `line` counts from 1."""

    def __init__(self, line: int, what: str) -> None:
        super().__init__(what)
        self.line = line


def decode(data: bytes, *, prose: bool = False) -> tuple[str, str]:
    """The text, and a note if its encoding was guessed. Raises Undecodable.

    `prose`: the file has sentences and not names. A dash between two letters points to a wrong
    encoding in a name, but not in a sentence.
    """
    for mark, encoding in MARKS.items():
        if data.startswith(mark):
            return checked(certain(data, encoding)), ""
    if data.count(0) >= len(data) * WIDE_SHARE_MIN > 0 or UTF_16_START.match(data):
        return checked(wide(data)), ""
    checked(data.decode("latin-1"))  # where a byte is a character
    try:
        return data.decode(), ""
    except UnicodeDecodeError:
        return guessed(data, prose)


def certain(data: bytes, encoding: str) -> str:
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        line = data[: error.start].decode(encoding, "replace").count("\n") + 1
        name = encoding.removesuffix("-sig").upper()
        raise Undecodable(
            line, f"The file says that its encoding is {name}, but this line is not {name}."
        ) from None


def wide(data: bytes) -> str:
    """UTF-16 or UTF-32 without its mark: the reading with most ASCII, as separators are."""
    texts = []
    for encoding in WIDE:
        try:
            texts.append(data.decode(encoding))
        except UnicodeDecodeError:
            continue
    return max(
        texts, key=lambda text: sum(sign < "\x80" for sign in text if sign != "\0"), default="\0"
    )


def checked(text: str) -> str:
    at = text.find("\0")
    if at >= 0:
        raise Undecodable(
            text.count("\n", 0, at) + 1, "This line has characters that are not text."
        )
    return text


def guessed(data: bytes, prose: bool) -> tuple[str, str]:
    from charset_normalizer import from_bytes  # slow to import, and most files are UTF-8

    lines = [line for line in data.split(b"\n") if not line.isascii()]
    if any(map(is_utf_8, lines)):
        at = next(at for at, line in enumerate(data.split(b"\n"), 1) if not is_utf_8(line))
        raise Undecodable(at, "This line is not UTF-8, but others are.")
    sample = b"\n".join(lines)[:SAMPLE_BYTES]
    matches = from_bytes(data if prose else sample, cp_isolation=list(GUESSES))
    found = {name for match in matches for name in match.could_be_from_charset}
    readings = {name: sample.decode(name, "replace") for name in GUESSES if name in found}
    odd = {
        name: oddities(PUNCTUATION.sub(" ", text) if prose else text)
        for name, text in readings.items()
    }
    # The sort is stable: of readings that are as good, the more usual stays first.
    ranked = sorted(readings, key=odd.__getitem__)
    for name in ranked:
        try:
            text = data.decode(name)
        except UnicodeDecodeError:
            continue
        as_good = {other: readings[other] for other in ranked if odd[other] == odd[name]}
        return checked(text), note(name, as_good)
    raise Undecodable(1, "The encoding of this text is not known.")


def is_utf_8(line: bytes) -> bool:
    try:
        line.decode()
    except UnicodeDecodeError:
        return False
    return True


def oddities(text: str) -> int:
    """How many signs of a wrong encoding the text has.

    Counted are symbols inside words, capitals in the middle of words, and two scripts in a word.
    """
    words = [word for word in WORD.findall(text) if not word.isascii()]
    return len(SYMBOL.findall(text)) + sum(is_odd(word) for word in words)


def is_odd(word: str) -> bool:
    if any(sign < "\x80" for sign in word) and any(sign > "\u0370" for sign in word):
        return True
    return not (word.islower() or word.isupper() or word[1:].islower())


def note(name: str, readings: dict[str, str]) -> str:
    """What was guessed, with a value to check it by, and another reading that is as good."""
    text = readings[name]
    for other in readings:
        if readings[other] != text:
            here, there = next(differing(text, readings[other]))
            return (
                f"{UNKNOWN} {GUESSES[name]} is a guess, which gives “{here}”; {GUESSES[other]} "
                f"would give “{there}”. If “{there}” is right, save the file as UTF-8."
            )
    example = next(value for value in VALUE.findall(text) if not value.isascii()).strip()
    return f"{UNKNOWN} {GUESSES[name]} is a guess, which gives “{example}”."


def differing(text: str, other: str) -> Iterator[tuple[str, str]]:
    """Values that two readings spell differently. A byte is a character in both."""
    for value in VALUE.finditer(text):
        there = other[value.start() : value.end()]
        if value[0] != there:
            yield value[0].strip(), there.strip()
