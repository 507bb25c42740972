"""Other ways to type a word. PostgreSQL keeps the accent of "Erdős", and reads `node.flush` and
`read/write` as one word each.
"""

import re
from unicodedata import normalize

WORD = re.compile(r"[./]?\w+(?:[./@-]+\w+)*")
ACCENT = re.compile("[\u0300-\u036f]")
# Unicode does not decompose these.
LETTERS = str.maketrans(
    {"ø": "o", "ł": "l", "đ": "d", "ð": "d", "ı": "i", "æ": "ae", "œ": "oe", "þ": "th"}
)
HUMP = re.compile(r"(?<=[a-z]{2})(?=[A-Z][a-z])")


def remove_accents(word: str) -> str:
    """In lower case."""
    return normalize("NFC", ACCENT.sub("", normalize("NFD", word.casefold()))).translate(LETTERS)


def list_spellings(text: str) -> list[str]:
    words = dict.fromkeys(WORD.findall(normalize("NFC", text)))
    return list(dict.fromkeys(spelling for word in words for spelling in respell(word)))


def respell(word: str) -> list[str]:
    if word.isascii() and word.isalpha() and word[1:].islower():  # as nearly all are
        return []
    names = re.findall(r"[^\W\d]\w+", word)
    parts = [name for name in names if re.search("[./@]", word) or not name.isascii()]
    parts += [part for name in names if HUMP.search(name) for part in HUMP.split(name)]
    return [plain for part in parts if (plain := remove_accents(part)) != word.lower()]


def find_respelled(text: str, typed: set[str]) -> re.Match[str] | None:
    """Finds the first word that was typed in another spelling."""
    plain = set(map(remove_accents, typed))
    return next((word for word in WORD.finditer(text) if plain & set(respell(word[0]))), None)
