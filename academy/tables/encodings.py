"""The text of a table's file."""

from academy.tables.problems import Problem, TableRefused
from labs import charsets
from lessons.conversion import separated


def decode(data: bytes, chosen: str = "") -> tuple[str, charsets.Guess | None]:
    """Works like `charsets.decode`. Raises TableRefused."""
    try:
        text, guess = charsets.decode(data, chosen)
    except charsets.Undecodable as error:
        problem = Problem(
            line=error.line,
            what=str(error),
            expected="a table as CSV, .xlsx or .ods.",
            example="the format “CSV UTF-8” of a spreadsheet",
        )
        raise TableRefused(problem) from None
    return separated.remove_colours(text), guess
