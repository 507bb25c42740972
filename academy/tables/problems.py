"""What is wrong with a table, said so that its owner can fix it."""

from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """What is wrong with a line, 1 being the first of the file or of the worksheet."""

    line: int
    what: str
    expected: str
    example: str

    def __str__(self) -> str:
        return f"line {self.line}: {self.what} Expected: {self.expected} Example: {self.example}"


class TableRefused(Exception):
    """Nothing is taken from the file."""

    def __init__(self, *problems: Problem) -> None:
        super().__init__("\n".join(map(str, problems)))
        self.problems: Sequence[Problem] = problems
