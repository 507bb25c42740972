"""How much two programs have in common, whatever their names, comments, layout and order.

A program is the set of its n-grams of tokens, in which all names are the same token. The n-grams of
the starter file do not count. The measure is the Jaccard index of two such sets. The code is only
split by a regular expression, and never parsed or run.

A WebAssembly module is compared by the Go source that came with it. Nothing proves that it was
built from that source, so two equal modules are the same code, whatever came with them.
"""

import re
from functools import lru_cache
from keyword import kwlist
from typing import NamedTuple

from lessons.questions.model import Program

GRAM_TOKENS = 8
GRAMS_MIN = 60  # shorter solutions are alike because there is only one way to write them
PERCENT_MIN = 70
TOKEN = re.compile(
    r"""(?P<comment>\#[^\n]*|\"{3}.*?\"{3}|'{3}.*?'{3})
    |(?P<literal>"[^"\n]*"|'[^'\n]*'|\d[\w.]*)
    |(?P<name>\w+)
    |[^\s,]""",
    re.DOTALL | re.VERBOSE,
)
GO_TOKEN = re.compile(
    r"""(?P<comment>//[^\n]*|/\*.*?(?:\*/|\Z))
    |(?P<literal>"[^"\n]*"|'[^'\n]*'|`[^`]*`|\d[\w.]*)
    |(?P<name>\w+)
    |[^\s,;]""",
    re.DOTALL | re.VERBOSE,
)
GO_KEYWORDS = """break case chan const continue default defer else fallthrough for func go goto if
import interface map package range return select struct switch type var"""


class Syntax(NamedTuple):
    token: re.Pattern[str]
    keywords: frozenset[str]


class Fingerprint(NamedTuple):
    """It can be compared only within this process."""

    grams: set[int]  # empty where the student wrote too little
    module: str


PYTHON, GO = Syntax(TOKEN, frozenset(kwlist)), Syntax(GO_TOKEN, frozenset(GO_KEYWORDS.split()))


def fingerprint(program: Program) -> Fingerprint:
    syntax = GO if program.module else PYTHON
    own = grams(program.source, syntax) - starter_grams(program.starter, syntax)
    return Fingerprint(own if len(own) >= GRAMS_MIN else set(), program.module)


@lru_cache(maxsize=64)
def starter_grams(starter: str, syntax: Syntax) -> set[int]:
    return grams(starter, syntax)


def grams(source: str, syntax: Syntax) -> set[int]:
    tokens = [
        found[0] if found[0] in syntax.keywords else found.lastgroup or found[0]
        for found in syntax.token.finditer(source)
        if found.lastgroup != "comment"
    ]
    return set(map(hash, zip(*(tokens[start:] for start in range(GRAM_TOKENS)), strict=False)))


def percent(one: Fingerprint, other: Fingerprint) -> int:
    if one.module and one.module == other.module:
        return 100
    shared = len(one.grams & other.grams)
    return shared and 100 * shared // (len(one.grams) + len(other.grams) - shared)
