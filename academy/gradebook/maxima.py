"""The maximum that a table of marks states: in a heading, in a column of its own, or in a cell."""

import re
from collections.abc import Sequence

from academy.classes.roster_headings import key

ROLE = "maximum"  # of a column that has the maximum of another
POINTS = r"\d{1,4}(?:[.,]\d+)?"
UNIT = r"(?:points?|pts?|marks?|punkte?|puntos|p)\b\.?"
MAXIMUM = rf"\b(?:out of|max(?:imum|imal)?\.?(?: ?(?:{UNIT}|score))?|total pts|points possible)"
# "Essay (out of 20)", and as Blackboard and Brightspace write it.
REMARKED = re.compile(
    r"(?P<title>.+?)(?: Points Grade)? ?[(\[<](?P<remark>[^()\[\]<>]*)[)\]>](?: ?\|\d+)?"
)
IN_REMARK = re.compile(
    rf"(?:{MAXIMUM}|^/|^of)\D{{0,8}}({POINTS})|^(?!\d{{4}}$)({POINTS})(?: ?{UNIT}.*)?$", re.I
)
AT_END = re.compile(
    rf"(?:[:/]|{MAXIMUM}:?) ?({POINTS})(?: ?{UNIT})?$|\s({POINTS}) ?{UNIT}$", re.IGNORECASE
)
OF_COLUMN = re.compile(rf"{MAXIMUM}(?!\w)", re.IGNORECASE)  # "Essay - Max Points"
PERCENTAGE = re.compile(r"(?<![\d ]) ?%|^%|percent|prozent", re.IGNORECASE)  # "20 %" is a weight
IN_CELL = re.compile(rf"(?P<points>.+?) ?(?:(?:/|(?:out )?of) ?(?P<most>{POINTS})|%)")
HEADING_LENGTH_MAX = 300


def split_heading(head: str) -> tuple[str, str]:
    """Its title, and the maximum that it names, or ""."""
    words = " ".join(head[:HEADING_LENGTH_MAX].split())
    if (remarked := REMARKED.fullmatch(words)) and (found := IN_REMARK.search(remarked["remark"])):
        return remarked["title"], found[1] or found[2]
    if (found := AT_END.search(words)) and found.start():
        return words[: found.start()].rstrip(" :,-–"), found[1] or found[2]
    return head, ""


def read_heading(head: str) -> str:
    return "100" if PERCENTAGE.search(head) else split_heading(head)[1]


def split_cell(text: str) -> tuple[str, str]:
    """The points of "18/20" or "90 %", and their maximum, or ""."""
    found = IN_CELL.fullmatch(text)
    return (found["points"], found["most"] or "100") if found else (text, "")


def is_column(head: str) -> bool:
    return bool(OF_COLUMN.search(head)) and not split_heading(head)[1]


def pair_columns(
    heads: Sequence[str], roles: Sequence[str], marks: Sequence[int]
) -> dict[int, int]:
    """For columns of marks, the position of their maxima. Such a column belongs to the one that it
    names, or to the only column of marks if it names none, or else to its left neighbour.
    """
    keys, pairs = [key(head) for head in heads], {}
    for at in (at for at, role in enumerate(roles) if role == ROLE):
        title = key(OF_COLUMN.sub("", heads[at])) if is_column(heads[at]) else ""
        if title:
            pairs[keys.index(title) if title in keys else at - 1] = at
        else:
            pairs.setdefault(marks[0] if len(marks) == 1 else at - 1, at)
    return pairs
