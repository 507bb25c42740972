"""The text of a table's file."""

from academy.tables.problems import Problem, TableRefused
from labs import charsets
from lessons.conversion import separated


def decode(data: bytes) -> tuple[str, list[str]]:
    """The text, and a note if its encoding had to be guessed. Raises TableRefused."""
    try:
        text, note = separated.decode(data)
    except charsets.Undecodable as error:
        problem = Problem(
            line=error.line,
            what=str(error),
            expected="a table as CSV, .xlsx or .ods.",
            example="the format “CSV UTF-8” of a spreadsheet",
        )
        raise TableRefused(problem) from None
    return text, [note] if note else []
