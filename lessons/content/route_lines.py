"""The name of a step, as a route's file writes it and as a task's quiz stores it."""

from typing import Literal, NamedTuple

Kind = Literal["page", "quiz", "lab", "exercise", "brief", "incident"]


class Line(NamedTuple):
    """Names a step. The name of a page is its lesson and its id, as in `8.9/percentiles`."""

    kind: Kind
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"
