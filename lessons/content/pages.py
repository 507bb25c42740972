"""Divides a lesson into pages, at the sections that its front matter marks.

The first section, the review and the optional reading always begin a page. A lesson without marks
is a single page.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from lessons.content.blocks import GuideBlock, LabBlock
from lessons.content.reader_text import all_minutes_of
from lessons.content.sections import HEADING_ID, by_section
from lessons.content.text import Prose, Text

FOOTNOTE_CALL = re.compile(r'<a href="#(fn\d+)" id="(fnref[\d:]+)"')


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    id: str  # of its first section
    title: str
    minutes: int
    sections: tuple[str, ...]  # the page is read when these are
    quizzes: tuple[str, ...]  # in reading order, without exams
    anchors: tuple[str, ...]  # every id on it that an address can name
    optional: bool = False
    group: str = ""  # the title under which lists show it


def divide(text: Text) -> tuple[Page, ...]:
    """In reading order, and at least one. Optional pages come last."""
    minutes, optional = all_minutes_of(text), {heading.id for heading in text.optional_sections}
    titles = find_starts(text)
    first = next(iter(titles), "")
    page_of = {"": first}
    current = first
    for heading in text.sections:
        current = page_of[heading.id] = heading.id if heading.id in titles else current
    anchors, groups = list(find_anchors(text)), map_groups(text, titles)
    listed = (quiz for quiz in text.quizzes if quiz.is_listed and not quiz.exam)
    quizzes = [(section_at(text, quiz.line), quiz.name) for quiz in listed]

    def build(id: str, title: str) -> Page:
        own = [section for section, page in page_of.items() if page == id]
        # The single page of an undivided lesson shows the optional sections but does not need them.
        needed = [section for section in own if id in optional or section not in optional]
        return Page(
            id=id,
            title=title,
            minutes=sum(minutes.get(section, 0) for section in needed),
            sections=tuple(filter(None, needed)),
            quizzes=tuple(name for section, name in quizzes if section in needed),
            anchors=tuple(dict.fromkeys(anchor for section, anchor in anchors if section in own)),
            optional=id in optional,
            group=groups[id],
        )

    return tuple(build(id, title) for id, title in titles.items())


def find_starts(text: Text) -> dict[str, str]:
    """The id and the title of each page."""
    matter, sections = text.matter, text.sections
    if not matter.pages or not sections:
        return {sections[0].id if sections else "": matter.title}
    titles = {sections[0].id: "", matter.review: "Review", matter.optional: "Optional reading"}
    titles |= dict(matter.pages)
    return {
        heading.id: titles[heading.id].strip() or heading.text
        for heading in sections
        if heading.id in titles
    }


def map_groups(text: Text, page_ids: Iterable[str]) -> dict[str, str]:
    """The title of each page's group, which lasts until the next one begins."""
    starts, title, groups = dict(text.matter.groups), "", {}
    for id in page_ids:
        title = groups[id] = starts.get(id, title).strip()
    return groups


def section_at(text: Text, line: int) -> str:
    """The id of the section that has this line of the source, or "" before the first."""
    above = text.sections
    n = bisect_right(above, line, key=lambda heading: heading.line)
    return above[n - 1].id if n else ""


def find_anchors(text: Text) -> Iterator[tuple[str, str]]:
    """Pairs of a section and an id in it. A footnote belongs to the sections that call it."""
    for heading in text.outline:
        yield section_at(text, heading.line), heading.id
    section = ""
    for part in text.parts:
        if isinstance(part, LabBlock):
            yield section, f"lab-{part.name}"
        elif isinstance(part, GuideBlock):
            yield section, f"guide-{part.key}"
        elif isinstance(part, Prose):
            for html in by_section(part.html):
                section = start[1] if (start := HEADING_ID.match(html)) else section
                yield from ((section, id) for call in FOOTNOTE_CALL.findall(html) for id in call)


def label_page(needed: Sequence[Page], page: Page) -> str:
    """For example "Page 2 of 5, about 9 minutes". A page that is not `needed` is optional."""
    which = f"Page {needed.index(page) + 1} of {len(needed)}" if page in needed else "Optional page"
    return f"{which}, about {page.minutes} minute{'s' * (page.minutes != 1)}"
