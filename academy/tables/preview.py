"""The menus with which people correct what a reader guessed: the encoding, and the *role* of each
column. `parts/table_columns.html` draws them. The file travels to the browser and back with them,
so the site stores nothing before it is applied.
"""

import base64
import zlib
from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from django.http import HttpRequest

from academy.tables.limits import Limits
from academy.tables.problems import Problem, TableRefused
from academy.tables.reader import Table, shortened

SAMPLES_MAX = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """Whatever is empty is guessed."""

    encoding: str = ""
    roles: Sequence[str] = ()  # for each column, where "" ignores it


GUESSED = Choices()


class Menu(NamedTuple):
    head: str
    samples: list[str]
    role: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    data: bytes
    table: Table
    roles: Sequence[str]
    labels: Mapping[str, str]  # of the roles that a column can have

    @property
    def packed(self) -> str:
        return base64.urlsafe_b64encode(zlib.compress(self.data)).decode()

    @property
    def menus(self) -> list[Menu]:
        return [
            Menu(shortened(head) or f"Column {at + 1}", self.list_samples(at), role)
            for at, (head, role) in enumerate(zip(self.table.heads, self.roles, strict=True))
        ]

    def list_samples(self, at: int) -> list[str]:
        filled = [row.cells[at] for row in self.table.rows if row.cells[at]]
        return list(map(shortened, filled[:SAMPLES_MAX]))

    def require_distinct(self, repeatable: Container[str]) -> None:
        """Raises TableRefused if two columns have the same role."""
        for at, role in enumerate(self.roles):
            if role and role not in repeatable and (first := self.roles.index(role)) < at:
                one, other = (shortened(self.table.heads[place]) for place in (first, at))
                what = f"Both “{one}” and “{other}” are taken for {self.labels[role]}."
                expected, example = "one of them.", f"ignore “{one}”"
                raise TableRefused(
                    Problem(line=self.table.line, what=what, expected=expected, example=example)
                )


def build_preview(
    data: bytes, table: Table, guessed: Sequence[str], labels: Mapping[str, str], choices: Choices
) -> Preview:
    fits = len(choices.roles) == len(guessed) and set(choices.roles) <= {"", *labels}
    return Preview(data=data, table=table, roles=choices.roles if fits else guessed, labels=labels)


def receive_file(request: HttpRequest, limits: Limits) -> bytes | None:
    """The file that was just chosen, or the one of the preview. One byte beyond the limit shows
    that it is too large.
    """
    if (file := request.FILES.get("file")) is not None:
        return bytes(file.read(limits.size_bytes + 1))
    if "packed" not in request.POST:
        return None
    try:
        packed = base64.urlsafe_b64decode(request.POST["packed"])
        return zlib.decompressobj().decompress(packed, limits.size_bytes + 1)
    except ValueError, zlib.error:
        return b""


def receive_choices(request: HttpRequest) -> Choices:
    """Another encoding may give other headings, so their roles are then guessed again."""
    encoding = request.POST.get("encoding", "")
    is_same = encoding == request.POST.get("shown_encoding", "")
    return Choices(encoding=encoding, roles=request.POST.getlist("role") if is_same else ())
