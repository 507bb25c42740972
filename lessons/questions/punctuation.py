"""Compares short texts without the differences that keyboards and habits cause."""

import re
import unicodedata

# Normalising turns the acute accent, which some people type as an apostrophe, into two characters.
QUOTES = re.compile('["`\u2018-\u201f\u2039\u203a\u00ab\u00bb\u02bc\u2032]| \u0301')
DASHES = re.compile("[\u2010-\u2015\u2212]")
# Beside a word of two letters or more, so that -1, n-1 and 1-2 keep theirs.
HYPHEN = re.compile(r"(?<=[^\W\d]{2})--?(?=\w)|(?<=\w)-(?=[^\W\d]{2})")
OPERATOR = re.compile(r" ?([+*/=<>^]) ?| (-) ")
SENTENCE_END = re.compile(r"(?<=[^.\s]) ?[.,;]$|(?<=[^\W\d]{2}) ?[.!?]+$")


def loosen(text: str) -> str:
    """The text without case, and without the punctuation that cannot change its meaning."""
    folded = unicodedata.normalize("NFKC", text).casefold()
    visible = "".join(char for char in folded if unicodedata.category(char) != "Cf")
    plain = SENTENCE_END.sub("", " ".join(QUOTES.sub("'", DASHES.sub("-", visible)).split()))
    if quoted := re.fullmatch("'(.+)'", plain):
        plain = SENTENCE_END.sub("", quoted[1].strip())
    return OPERATOR.sub(r"\1\2", HYPHEN.sub(" ", plain))
