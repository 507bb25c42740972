"""Finds where markup closes. Each pattern costs one pass over a text, however often it opens."""

import re
from bisect import bisect_left
from collections import defaultdict
from functools import lru_cache

Match = re.Match[str]
type Index = tuple[
    list[int], list[Match | None]
]  # the start of each sign, and what closes from there


def find_closing(
    pattern: re.Pattern[str], text: str, position: int, name: str = ""
) -> Match | None:
    """Returns the first closer from `position` on that no opener from there on takes.

    A match of `pattern` opens, unless it has the group `closer` or `skipped`. The groups `opened`
    and `closed` have the name, if several kinds of pairs share the pattern.
    """
    starts, closings = index_signs(pattern, text).get(name, ([], [None]))
    return closings[bisect_left(starts, position)]


def find_end(pattern: re.Pattern[str], text: str, position: int, name: str = "") -> int | None:
    closing = find_closing(pattern, text, position, name)
    return closing.end() if closing else None


@lru_cache(maxsize=32)
def index_signs(pattern: re.Pattern[str], text: str) -> dict[str, Index]:
    signs = defaultdict(list)
    for sign in pattern.finditer(text):
        groups = sign.groupdict()
        if not groups.get("skipped"):
            signs[groups.get("opened") or groups.get("closed") or ""].append(sign)
    return {name: pair_signs(own) for name, own in signs.items()}


def pair_signs(signs: list[Match]) -> Index:
    unpaired: list[Match] = []  # closers, of which the nearest is the last
    closings: list[Match | None] = [None]
    for sign in reversed(signs):
        if sign["closer"]:
            unpaired.append(sign)
        elif unpaired:
            unpaired.pop()
        closings.append(unpaired[-1] if unpaired else None)
    return [sign.start() for sign in signs], closings[::-1]


def skip_to(opener: str) -> str:
    """A pattern for the text up to a closer, which gives up at the next opener. With `.*?`, each
    one that is never closed would cost a search to the end of the file.
    """
    return rf"(?s:(?!{opener}).)*?"
