"""A student's nights so far, and the shop that the next one will strike.

Nights build on each other for as long as they begin from the same design. When the student passes a
later chapter, its design takes over, and a new series begins.
"""

from dataclasses import dataclass
from typing import Any

from academy.oncall.models import Night
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.shops import Chapter, Shop, read_shop
from labs.catalog.studio.design import plain, read_design
from labs.studio.search.growth import LEVEL_MAX, Size, get_size
from labs.studio.search.paging import Request
from labs.studio.shop import read_solution
from labs.users import AnyUser

FIRST_CHAPTER = "shop-6"
REPLAYED_MAX = 3  # nights that a repair must survive, with its own


@dataclass(frozen=True, slots=True, kw_only=True)
class Series:
    """The nights that began from one design, the oldest first."""

    chapter: Chapter
    is_ours: bool
    origin: dict[str, Any]
    nights: list[Night]

    @property
    def repaired(self) -> list[Night]:
        return [night for night in self.nights if night.repair]

    @property
    def drawing(self) -> dict[str, Any]:
        return self.repaired[-1].repair if self.repaired else self.origin

    @property
    def level(self) -> int:
        """The shop grows after each search that finds nothing."""
        return min(LEVEL_MAX, sum(bool(night.tried) for night in self.nights))

    @property
    def size(self) -> Size:
        return get_size(self.chapter.brief, self.level)

    @property
    def is_exhausted(self) -> bool:
        """Whether the search has found nothing at the largest size, so that it would again."""
        last = self.nights[-1] if self.nights else None
        return bool(last and last.tried and last.request["level"] == LEVEL_MAX)


@dataclass(frozen=True, slots=True)
class History:
    user: AnyUser
    shop: Shop
    nights: list[Night]  # the oldest first

    @property
    def current(self) -> Night | None:
        """The night that is not closed yet."""
        begun = (one for one in self.nights if one.is_searching or one.shift)
        waiting = (one for one in begun if not one.closed_at)
        return next(waiting, None)

    @property
    def debriefed(self) -> list[Night]:
        """Those whose cause the student knows."""
        return [one for one in self.nights if one.is_debriefed]

    @property
    def first_chapter(self) -> Chapter:
        chapter = self.shop.find(FIRST_CHAPTER)
        assert chapter
        return chapter

    @property
    def is_open(self) -> bool:
        """Whether the site offers the pager. Anybody can ask for a night at our shop earlier."""
        newest = self.shop.newest
        return bool(self.nights or (newest and newest.number >= self.first_chapter.number))

    def find_series(self, is_ours: bool = False) -> Series:
        """That of the newest pass, from the first chapter with nights on. Otherwise it is ours."""
        chapter, newest = self.first_chapter, self.shop.newest
        chapter = newest if newest and newest.number > chapter.number else chapter
        if is_ours or chapter.passed is None:
            is_ours, origin = True, plain(read_solution(chapter.brief.slug).design)
        else:
            origin = chapter.passed.drawing
        nights = [
            night
            for night in self.nights
            if (night.slug, night.is_ours) == (chapter.brief.slug, is_ours)
            and (night.shift or night.tried)
            and is_same_design(night.origin, origin)
        ]
        return Series(chapter=chapter, is_ours=is_ours, origin=origin, nights=nights)

    def build_request(self, series: Series) -> Request:
        accepted = (night.found for night in series.nights if night.risk)
        replayed = series.repaired[1 - REPLAYED_MAX :]
        return Request(
            had=tuple(night.finding["kind"] for night in self.nights if night.finding),
            accepted=tuple(found.kind for found in accepted if found.level == series.level),
            replayed=tuple(night.found.scenario for night in replayed),
            level=series.level,
        )


def read_history(user: AnyUser, shop: Shop | None = None) -> History:
    nights = Night.objects.filter(user=user.pk).select_related("shift", "search")
    large = ("shift__night", "shift__readings", "shift__replays", "search__runs")
    return History(user, shop or read_shop(user), list(nights.defer(*large)))


def is_same_design(one: dict[str, Any], other: dict[str, Any]) -> bool:
    """Moving a component on the board does not make another design."""
    return one == other or not list_changes(read_design(one), read_design(other))
