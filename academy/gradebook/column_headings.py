"""Matches the headings of an imported table to the columns of a gradebook.

A heading is the title alone or with a maximum, or as an LMS writes it. These are guesses for the
preview, in which the role of a column of marks is the id of the gradebook's column.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence

from academy.classes import roster_headings
from academy.gradebook import maxima
from academy.gradebook.export_columns import is_derived_heading, make_heading
from academy.gradebook.lms_files import rename_for_canvas
from academy.gradebook.marks_table import Marks, describe_ignored
from academy.gradebook.models import Column
from academy.tables import Problem
from academy.tables.reader import clean

# "Quiz: Clocks (Real)" of Moodle; the word is that of English and Spanish, German, French. Columns
# of percentages, letters and feedback have others.
OF_MOODLE = re.compile(r"(?P<title>.*\S) \((real|punkte|brut)\)", re.DOTALL | re.IGNORECASE)
OF_CANVAS = re.compile(r"(?P<title>.*\S) \([0-9]{4,}\)", re.DOTALL)  # "Clocks (12345)"
NAMED_MAX = 12  # columns in a message


def label_roles(columns: Sequence[Column]) -> dict[str, str]:
    marks = {str(column.pk): f"marks for {column}" for column in columns}
    return marks | {maxima.ROLE: "maximum points"} | roster_headings.IDENTIFYING


def guess_roles(columns: Sequence[Column], heads: Sequence[str]) -> list[str]:
    titles = Titles(columns)
    return [
        role if role in roster_headings.IDENTIFYING else guess_role(head, titles)
        for head, role in zip(heads, roster_headings.guess_roles(heads), strict=True)
    ]


def guess_role(head: str, titles: Titles) -> str:
    if is_derived_heading(head):
        return ""
    if len(candidates := titles.find_candidates(head)) == 1:
        return str(candidates[0].pk)
    return maxima.ROLE if maxima.is_column(head) else ""


def describe_ambiguous(columns: Sequence[Column], heads: Sequence[str]) -> list[str]:
    titles = Titles(columns)
    return [
        f"“{head[:60]}” can mean more than one column."
        for head in heads
        if titles.find_candidates(head)[1:]
    ]


def report_no_column(columns: Sequence[Column], table: Marks) -> Problem:
    heads = ", ".join(repr(head[:60]) for head in [*filter(None, table.heads)][:NAMED_MAX])
    known = ", ".join(map(make_heading, columns[:NAMED_MAX])) or "none yet"
    what = f"The gradebook has no column {heads}." if heads else "The table has no column of marks."
    return Problem(
        line=table.line,
        what=" ".join(describe_ambiguous(columns, table.heads)) or what,
        expected=f"columns of the gradebook: {known}.",
        example=",".join(["username", *map(make_heading, columns[:2])]),
    )


def list_notes(columns: Sequence[Column], table: Marks, roles: Sequence[str]) -> list[str]:
    others = [head for head, role in zip(table.heads, roles, strict=True) if not role]
    return [*describe_ambiguous(columns, others), *describe_ignored(others)]


def is_own_heading(head: str, column: Column) -> bool:
    return normalise_title(head) in (
        normalise_title(make_heading(column)),
        normalise_title(column.title),
    )


class Titles:
    """An index of a gradebook's columns by the names that a heading may give them."""

    def __init__(self, columns: Sequence[Column]) -> None:
        self.columns: dict[str, list[Column]] = {}
        for name_column in (make_heading, str):
            for column in columns:
                self.columns.setdefault(normalise_title(name_column(column)), []).append(column)
        for column in columns:
            self.columns.setdefault(normalise_title(rename_for_canvas(column)), [column])

    def find_candidates(self, head: str) -> list[Column]:
        """Returns the columns that a heading may name. There are several if it is ambiguous."""
        return next(
            filter(None, (self.columns.get(normalise_title(name)) for name in guess_titles(head))),
            [],
        )


def guess_titles(head: str) -> Iterator[str]:
    """Yields the titles that a heading may stand for, the likeliest first."""
    yield head
    yield maxima.split_heading(head)[0]
    if match := OF_CANVAS.fullmatch(head):
        yield match["title"]
    if match := OF_MOODLE.fullmatch(head):
        yield match["title"]
        yield match["title"].partition(":")[2]


def normalise_title(text: str) -> str:
    return unicodedata.normalize("NFKC", clean(text)).casefold()
