"""What was read from a table, for `manage.py tables`.

A module that reads a kind of table declares `parse_table(data: bytes) -> ParsedTable`, which raises
`TableRefused` if nothing can be taken, and goes through the same code as its upload.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedTable:
    people: Sequence[Mapping[str, str | float | None]]  # each with the same keys
    notes: Sequence[str] = ()
