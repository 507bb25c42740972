"""The result of a conversion. The web process can load this without the readers."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, TypedDict

if TYPE_CHECKING:
    from lessons.media.pictures import Picture
    from lessons.pasting.omissions import Omission
    from lessons.pasting.report import Remark


class Candidate(TypedDict):
    """A file of an archive that its author can tick."""

    path: str
    title: str
    use: str  # "page", "part" of a page that includes it, or "attachment"
    reason: str  # why it starts unticked, or ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    text: str
    report: list[Remark]
    title: str  # if it was asked for and the document has one
    pictures: dict[str, Picture]  # by the names that the text and its omissions use
    attachments: dict[str, bytes] = field(default_factory=dict)
    pages: list[str] = field(default_factory=list)  # the first heading's id, for each of its files
    left_out: dict[str, str] = field(default_factory=dict)  # the reason for each such file
    omissions: list[Omission] = field(default_factory=list, repr=False)

    @property
    def remarks(self) -> list[str]:
        return [remark["text"] for remark in self.report]
