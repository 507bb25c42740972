"""Formulas as releases up to 0.5.0 drew them, with latex2mathml.

It garbles some common LaTeX, but knows over 2,000 rare commands that math-core refuses. Stored
texts may use those, and stored predictions are named after its output.
"""

from functools import lru_cache

import nh3

SOURCE_MAX = 400
TAGS = {
    *("math", "mrow", "mi", "mn", "mo", "mtext", "mspace", "mfrac", "msqrt", "mroot"),
    *("msub", "msup", "msubsup", "munder", "mover", "munderover", "mtable", "mtr", "mtd"),
    *("mstyle", "mpadded", "mphantom"),
}
ATTRIBUTES = {
    *("display", "stretchy", "fence", "form", "accent", "linethickness", "mathvariant"),
    *("columnalign", "scriptlevel", "displaystyle", "width"),
}
CLEANER = nh3.Cleaner(tags=TAGS, attributes=dict.fromkeys(TAGS, ATTRIBUTES))


@lru_cache(maxsize=256)
def convert_formula(source: str, display: str) -> str | None:
    from latex2mathml.converter import convert  # which reads its table of symbols

    if len(source) > SOURCE_MAX:
        return None
    try:
        mathml = convert(source, display=display)
    except Exception:  # the library has no common base for its errors
        return None
    return None if "<mi>\\" in mathml else CLEANER.clean(mathml)  # an unknown command is a name
