"""Where a run was started, which decides sharing, access in an exam, progress and pausing.

A place is stored as `KIND:KEY`, sometimes with `:DETAIL`, or as `PAGE#NAME` for a block of a page.
Browsers name places too, so any text is one: it has no kind, or a key that names no row. To add a
kind, add it to `Kind`, and to those of the sets below it that apply.
"""

import re
from enum import StrEnum
from typing import TYPE_CHECKING, Any
from uuid import UUID

from django.db import models
from django.db.models.query_utils import DeferredAttribute

ROW_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
SLOT = re.compile(r"[0-9]{1,4}")


class Kind(StrEnum):
    """The comments give the key and the detail."""

    LAB = "lab"  # its slug: the lab's own page
    SHARED = "shared"  # the id of the shared copy behind a link
    LECTURE = "lecture"  # its id
    DESIGN = "design"  # its id
    ATTEMPT = "attempt"  # its id, and the slot of a challenge
    CHECKED = "checked"  # an item of an open attempt, and the seed of its prediction
    REVIEW = "review"  # an item of a finished attempt

    @property
    def prefix(self) -> str:
        return f"{self}:"


# A student may need these runs for an answer, so they go on while other labs pause.
GRADED = frozenset({Kind.ATTEMPT, Kind.DESIGN})
# These belong to a question, so a picture or a link of them could pass an answer on.
OF_QUESTIONS = frozenset({Kind.ATTEMPT, Kind.CHECKED, Kind.REVIEW})
# Others can start runs here through a link, which its owner may revoke.
OF_LINKS = frozenset({Kind.SHARED, Kind.DESIGN})


class Place(str):
    """It is its stored text, so it can go into a query or a page as it is."""

    __slots__ = ()

    @classmethod
    def at(cls, kind: Kind, key: object, detail: object = None) -> Place:
        return cls(f"{kind}:{key}" if detail is None else f"{kind}:{key}:{detail}")

    @classmethod
    def in_page(cls, page: str, block: str) -> Place:
        return cls(f"{page}#{block}")

    @property
    def kind(self) -> Kind | None:
        return next((kind for kind in Kind if self.startswith(kind.prefix)), None)

    @property
    def key(self) -> str:
        return self.split(":")[1] if self.kind else ""

    @property
    def detail(self) -> str:
        return "".join(self.split(":", 2)[2:]) if self.kind else ""

    @property
    def page(self) -> str:
        """A lesson's number, or the name of another page with blocks, such as `home`."""
        return "" if self.kind else self.partition("#")[0]

    @property
    def is_graded(self) -> bool:
        return self.kind in GRADED

    @property
    def is_of_question(self) -> bool:
        return self.kind in OF_QUESTIONS

    @property
    def attempt(self) -> UUID | None:
        return self.read_id(Kind.ATTEMPT)

    @property
    def slot(self) -> int | None:
        return int(self.detail) if self.attempt and SLOT.fullmatch(self.detail) else None

    @property
    def design(self) -> UUID | None:
        return self.read_id(Kind.DESIGN)

    def read_id(self, kind: Kind) -> UUID | None:
        return UUID(self.key) if self.kind == kind and ROW_ID.fullmatch(self.key) else None


def match_places(kind: Kind, key: object, column: str = "place") -> models.Q:
    """Matches the places of this kind and key, with any detail or none."""
    place = Place.at(kind, key)
    return models.Q((column, place)) | models.Q((f"{column}__startswith", f"{place}:"))


class PlaceAttribute(DeferredAttribute):
    def __set__(self, row: models.Model, text: str) -> None:
        row.__dict__[self.field.attname] = Place(text)


if TYPE_CHECKING:
    PlaceColumn = models.CharField[str, Place]
else:
    PlaceColumn = models.CharField


class PlaceField(PlaceColumn):
    """Gives a `Place`, whether the text was loaded or assigned."""

    descriptor_class = PlaceAttribute

    def from_db_value(self, text: str | None, *context: Any) -> Place | None:
        return None if text is None else Place(text)

    def deconstruct(self) -> Any:
        """Migrations see a plain column, and so do not depend on this class."""
        name, _, args, options = super().deconstruct()
        return name, "django.db.models.CharField", args, options
