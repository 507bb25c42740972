"""Compares two texts of a lesson, and finds what became of each page.

A section is recognised by its id, by the front matter's `moved`, or by its words. A page that has
left no section behind is looked for in the other lessons. Failing that, a new page in its position
replaces it, and otherwise it is deleted. A place is written as in `moved`: "#id", "8.4#id", or a
lesson's number for its overview.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from typing import Literal

from lessons.content.pages import Page, divide, section_at
from lessons.content.splits import choose_origin, find_phrases, find_splits
from lessons.content.text import Text

Fate = Literal["kept", "renamed", "moved", "merged", "replaced", "deleted"]
type LoadTexts = Callable[
    [], Mapping[str, Text]
]  # by number; parsing is slow, so it is called on need
MOVED_SHARE_MIN = 0.5  # of a section's phrases, since lessons may quote each other


@dataclass(frozen=True, slots=True)
class CoursePage:
    number: str
    page: Page

    @property
    def name(self) -> str:
        """As routes, plans and exams store it."""
        return f"{self.number}/{self.page.id}"


@dataclass(frozen=True, slots=True, kw_only=True)
class PageChange:
    old: CoursePage
    fate: Fate
    successor: CoursePage | None  # None if the page is deleted
    parts: tuple[CoursePage, ...] = ()  # the new pages that were cut from it

    @property
    def heirs(self) -> tuple[CoursePage, ...]:
        return (self.successor, *self.parts) if self.successor else self.parts


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    number: str
    changes: tuple[PageChange, ...]  # without the pages that stay as they are
    forwards: Mapping[str, str]  # the place of each heading that the new text lacks
    pages: tuple[Page, ...] = ()  # of the new text
    fresh: tuple[Page, ...] = ()  # those of them with only new content


def compare_texts(old: Text, new: Text, load_others: LoadTexts) -> Comparison:
    number, before, after = new.matter.number, divide(old), divide(new)
    splits = find_splits(old, new)
    places = place_sections(old, new, splits)
    for page in before:
        if page.sections and places.keys().isdisjoint(page.anchors):
            places |= find_moved_sections(old, page, load_others())

    def find_page(place: str) -> CoursePage | None:
        other, _, anchor = place.partition("#")
        if other in ("", number):
            pages = after
        else:
            pages = divide(text) if (text := load_others().get(other)) else ()
        found = (CoursePage(other or number, page) for page in pages if anchor in page.anchors)
        return next(found, None)

    successors = {
        page: next((find_page(places[id]) for id in page.anchors if id in places), None)
        for page in before
    }
    if len(before) == 1 and not any(successors.values()):
        successors[before[0]] = CoursePage(number, after[0])
    added = [page for page in after if CoursePage(number, page) not in successors.values()]
    sources = {page: {splits.get(id, id) for id in page.sections} for page in added}
    old_anchors = {anchor for page in before for anchor in page.anchors}
    fresh = [page for page in added if old_anchors.isdisjoint(sources[page])]
    changes = []
    for page in before:
        cut = (part for part in added if not sources[part].isdisjoint(page.anchors))
        change = PageChange(
            old=CoursePage(number, page),
            fate=choose_fate(CoursePage(number, page), successors, places),
            successor=successors[page],
            parts=tuple(CoursePage(number, part) for part in cut),
        )
        is_lost = change.fate == "deleted" and page.id not in places
        if is_lost and (substitute := find_substitute(page, before, after)) in fresh:
            assert substitute is not None
            fresh.remove(substitute)
            change = replace(change, fate="replaced", successor=CoursePage(number, substitute))
        changes.append(change)
    return Comparison(
        number=number,
        changes=tuple(change for change in changes if change.fate != "kept" or change.parts),
        forwards=list_forwards(old, changes, places),
        pages=after,
        fresh=tuple(fresh),
    )


def place_sections(old: Text, new: Text, splits: Mapping[str, str]) -> dict[str, str]:
    """The place of each old heading that the new text has, forwards, or has the words of."""
    places = {origin: f"#{id}" for id, origin in reversed(list(splits.items()))}
    places |= dict(new.matter.moved) | {heading.id: f"#{heading.id}" for heading in new.outline}
    lost = [heading.id for heading in old.sections if heading.id not in places]
    for id, counts in count_phrases(old, lost, new).items():
        if section := choose_origin(counts):
            places[id] = f"#{section}"
    return {heading.id: places[heading.id] for heading in old.outline if heading.id in places}


def count_phrases(text: Text, ids: Sequence[str], other: Text) -> dict[str, Counter[str]]:
    """Counts these sections' phrases by their section in the other text, or else under ""."""
    counts: dict[str, Counter[str]] = {id: Counter() for id in ids}
    if ids:
        section_of = {phrase: section for section, phrase in find_phrases(other)}
        for section, phrase in find_phrases(text):
            if section in counts:
                counts[section][section_of.get(phrase, "")] += 1
    return counts


def find_moved_sections(text: Text, page: Page, others: Mapping[str, Text]) -> dict[str, str]:
    """The places of the page's sections in the first other lesson that has most of its words."""
    for number, other in others.items():
        counts = count_phrases(text, page.sections, other)
        if choose_origin(sum(counts.values(), Counter()), MOVED_SHARE_MIN):
            found = {id: choose_origin(phrases) for id, phrases in counts.items()}
            return {id: f"{number}#{section}" for id, section in found.items() if section}
    return {}


def choose_fate(
    old: CoursePage, successors: Mapping[Page, CoursePage | None], places: Mapping[str, str]
) -> Fate:
    new = successors[old.page]
    if new is None:
        return "deleted"
    if new.name == old.name:
        return "kept"

    def begins_successor(page: Page) -> bool:
        return any(places.get(id, "").endswith(f"#{new.page.id}") for id in page.sections)

    if new.number != old.number:
        return "moved" if begins_successor(old.page) else "merged"
    joined = (page for page, successor in successors.items() if successor == new)
    main = max(joined, key=lambda page: (page.id == new.page.id, begins_successor(page)))
    return "renamed" if main == old.page else "merged"


def find_substitute(lost: Page, before: Sequence[Page], after: Sequence[Page]) -> Page | None:
    """The page that has its title, or else stands between the same neighbours."""
    if namesake := next((page for page in after if page.title == lost.title), None):
        return namesake
    at = before.index(lost)
    matcher = SequenceMatcher(None, [page.id for page in before], [page.id for page in after])
    for _, start, end, new_start, new_end in matcher.get_opcodes():
        if start <= at < end and end - start == new_end - new_start:
            return after[new_start + at - start]
    return None


def list_forwards(
    old: Text, changes: Sequence[PageChange], places: Mapping[str, str]
) -> dict[str, str]:
    """A heading without a place of its own goes with its section, or else with its page."""
    number, forwards = old.matter.number, {}
    successors = {id: change.successor for change in changes for id in change.old.page.anchors}
    for heading in old.outline:
        new = successors.get(heading.id)
        place = places.get(heading.id) or places.get(section_at(old, heading.line))
        if place != f"#{heading.id}":
            place = place or (f"{new.number}#{new.page.id}" if new else number)
            forwards[heading.id] = f"{number}{place}" if place.startswith("#") else place
    return forwards
