"""The result of a conversion. The web process can load this without the readers."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from lessons.media.pictures import Picture
    from lessons.pasting.report import Remark


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    text: str
    report: list[Remark]
    title: str  # if it was asked for and the document has one
    pictures: dict[str, Picture]  # by the names that the text uses
    attachments: dict[str, bytes] = field(default_factory=dict)
    pages: list[str] = field(default_factory=list)  # the first heading's id, for each of its files

    @property
    def remarks(self) -> list[str]:
        return [remark["text"] for remark in self.report]
