"""One student's shop: the state of each chapter, and the design that a chapter starts from."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from academy.studio.chapters.changes import list_changes
from academy.studio.models import Decision, FirstPass
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Design, plain, read_design
from labs.studio.shop import carry, list_chapters, make_start
from labs.users import AnyUser


@dataclass(frozen=True, slots=True, kw_only=True)
class Chapter:
    number: int  # from 1
    brief: Brief
    passed: FirstPass | None
    decision: Decision | None

    @property
    def url(self) -> str:
        return reverse("studio:brief", args=[self.brief.slug])


@dataclass(frozen=True, slots=True)
class Shop:
    chapters: tuple[Chapter, ...]

    @property
    def passed(self) -> list[Chapter]:
        return [chapter for chapter in self.chapters if chapter.passed]

    @property
    def newest(self) -> Chapter | None:
        """The last chapter that is passed, whose design is the shop as it stands."""
        return next(reversed(self.passed), None)

    @property
    def upcoming(self) -> Chapter | None:
        return self.find_next(self.newest) if self.newest else self.chapters[0]

    def find(self, slug: str) -> Chapter | None:
        return next((one for one in self.chapters if one.brief.slug == slug), None)

    def find_next(self, chapter: Chapter) -> Chapter | None:
        return next(iter(self.chapters[chapter.number :]), None)

    def find_previous(self, chapter: Chapter) -> Chapter | None:
        return self.chapters[chapter.number - 2] if chapter.number > 1 else None

    def find_own_start(self, chapter: Chapter) -> Design | None:
        """The student's design of the previous chapter as it arrives, if they have passed that."""
        previous = self.find_previous(chapter)
        if previous is None or previous.passed is None:
            return None
        return carry(read_design(previous.passed.drawing), chapter.brief)

    def find_start(self, chapter: Chapter) -> Design:
        """The student's own design, or else ours of the previous chapter, as it arrives."""
        return self.find_own_start(chapter) or make_start(chapter.brief)

    def find_origin(self, chapter: Chapter, design: Design) -> Design:
        """The start from which this design was most likely made. A student may have begun the
        chapter before passing the previous one, or may have taken our design over.
        """
        starts = (self.find_start(chapter), make_start(chapter.brief))
        return min(starts, key=lambda start: len(list_changes(start, design)))

    def find_first_drawing(self, chapter: Chapter) -> dict[str, Any]:
        """Returns the starting design, or the student's own if an attempt has passed already."""
        return chapter.passed.drawing if chapter.passed else plain(self.find_start(chapter))


def read_shop(user: AnyUser) -> Shop:
    slugs = [brief.slug for brief in list_chapters()]
    own = {"user": user.pk, "slug__in": slugs}
    passes = index_by_slug(FirstPass.objects.filter(**own))
    decisions = index_by_slug(Decision.objects.filter(**own).order_by("saved_at"))
    return make_shop(passes, decisions)


def make_shop(passes: dict[str, FirstPass], decisions: dict[str, Decision]) -> Shop:
    return Shop(
        tuple(
            Chapter(
                number=number,
                brief=brief,
                passed=passes.get(brief.slug),
                decision=decisions.get(brief.slug),
            )
            for number, brief in enumerate(list_chapters(), start=1)
        )
    )


def index_by_slug(rows: Iterable[Any]) -> dict[str, Any]:
    return {row.slug: row for row in rows}


def is_chapter(slug: str) -> bool:
    return any(brief.slug == slug for brief in list_chapters())


def find_start(user: AnyUser, slug: str) -> Design | None:
    """What is on this user's board at first. None if the slug is no chapter's."""
    if not is_chapter(slug):
        return None
    shop = read_shop(user)
    chapter = shop.find(slug)
    return shop.find_start(chapter) if chapter else None
