"""Matches the headings of an imported table to the columns of a gradebook.

It is written as the export writes it, with the title alone, or as Moodle and Canvas write it. What
means no column is passed over, and a note names it.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence

from academy.gradebook.cell_values import format_exact
from academy.gradebook.export_columns import format_heading, make_heading
from academy.gradebook.lms_files import rename_for_canvas
from academy.gradebook.marks_table import Marks, Row, describe_ignored, parse_heading
from academy.gradebook.models import Column
from academy.tables import Problem, TableRefused, numbers
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.reader import clean

# "Quiz: Clocks (Real)" of Moodle; the word is that of English and Spanish, German, French. Columns
# of percentages, letters and feedback have others.
OF_MOODLE = re.compile(r"(?P<title>.*\S) \((real|punkte|brut)\)", re.DOTALL | re.IGNORECASE)
OF_CANVAS = re.compile(r"(?P<title>.*\S) \([0-9]{4,}\)", re.DOTALL)  # "Clocks (12345)"
NAMED_MAX = 12  # columns in a message
SAME_POINTS = "numbers out of the same points."


def locate_columns(columns: Sequence[Column], table: Marks) -> dict[int, int]:
    """Returns the position in the table of each gradebook column, by its id. Raises
    TableRefused.
    """
    titles = Titles(columns)
    places: dict[int, int] = {}
    problems = []
    for at, head in enumerate(table.heads):
        candidates = titles.find_candidates(head)
        if len(candidates) == 1 and candidates[0].pk not in places:
            places[candidates[0].pk] = at
            problems += check_possible_points(candidates[0], at, table.possible)
        elif mistake := check_heading(head, candidates, titles):
            what, expected = mistake
            example = make_heading((candidates or columns)[0])
            problems.append(Problem(line=table.line, what=what, expected=expected, example=example))
    if not places and not problems:
        problems.append(report_no_column(columns, table))
    if problems:
        raise TableRefused(*problems[:PROBLEMS_MAX])
    return places


def check_possible_points(column: Column, at: int, possible: Row | None) -> list[Problem]:
    """Compares the column's points with the row in which Canvas states the possible points."""
    readings = numbers.readings(possible.cells[at]) if possible else ()
    if possible is None or not readings or column.points in readings:
        return []
    what = (
        f"{format_exact(readings[0])} points are possible in the file, "
        f"but {describe_points(column)}"
    )
    return [
        Problem(line=possible.line, what=what, expected=SAME_POINTS, example=make_heading(column))
    ]


def check_heading(
    head: str, candidates: Sequence[Column], titles: Titles
) -> tuple[str, str] | None:
    """Returns what is wrong with a heading and what was expected, or None if it names no column."""
    if len(candidates) == 1:
        return (
            f"{head[:60]!r} is {candidates[0]}, and an earlier heading means the same column.",
            "each column once.",
        )
    if candidates:
        return (
            f"{head[:60]!r} can mean more than one column.",
            "a title for each column of the gradebook.",
        )
    declaration = parse_heading(head)
    others = titles.find_candidates(declaration[0]) if declaration else ()
    if others:
        return f"{head[:60]!r}: {' '.join(map(describe_points, others))}", SAME_POINTS
    return None


def describe_points(column: Column) -> str:
    return f"{column} has {format_exact(column.points)} points in the gradebook."


def report_no_column(columns: Sequence[Column], table: Marks) -> Problem:
    heads = ", ".join(repr(head[:60]) for head in table.heads[:NAMED_MAX] if head)
    known = ", ".join(map(make_heading, columns[:NAMED_MAX])) or "none yet"
    return Problem(
        line=table.line,
        what=f"The gradebook has no column {heads}."
        if heads
        else "The table has no column of marks.",
        expected=f"columns of the gradebook: {known}.",
        example=",".join(["username", *map(make_heading, columns[:2])]),
    )


def list_notes(columns: Sequence[Column], table: Marks, places: Mapping[int, int]) -> list[str]:
    """Lists the ignored headings, and those that name their column differently from the
    gradebook.
    """
    others = [head for at, head in enumerate(table.heads) if at not in places.values()]
    matches = [
        (table.heads[places[column.pk]], column) for column in columns if column.pk in places
    ]
    notes = [
        f"The column “{head}” is read as {column}."
        for head, column in matches
        if not is_own_heading(head, column)
    ]
    return [*notes, *describe_ignored(others)]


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
    if declaration := parse_heading(head):
        yield format_heading(*declaration)  # with a decimal comma it is the same
    if match := OF_CANVAS.fullmatch(head):
        yield match["title"]
    if match := OF_MOODLE.fullmatch(head):
        yield match["title"]
        yield match["title"].partition(":")[2]


def normalise_title(text: str) -> str:
    return unicodedata.normalize("NFKC", clean(text)).casefold()
