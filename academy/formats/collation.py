"""Alphabetical order by the Unicode Collation Algorithm: É sorts with E, Ł with L and ß as ss.

The site sorts in Python, because a PostgreSQL server may have no locale other than C and no ICU.
"""

import re
from functools import cache, lru_cache

from pyuca import Collator

DIGITS = re.compile(r"[0-9]+")
DIGITS_WIDTH = 10


@cache
def collator() -> Collator:
    """Its table takes a tenth of a second to load, so only processes that sort load it."""
    return Collator()


@lru_cache(maxsize=16_384)
def key(text: str) -> tuple[int, ...]:
    """Ignores case, and compares numbers by value, so that "Group 2" comes before "Group 10"."""
    padded = DIGITS.sub(lambda number: number[0].zfill(DIGITS_WIDTH), text.casefold())
    return tuple(collator().sort_key(padded))
