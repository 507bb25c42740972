"""What readers get of a lesson, as parts with linked terms: one page, or the whole text.

`numbers` are always those of the lessons whose concepts the reader can see.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from html import escape
from itertools import count

from lessons.content import terms
from lessons.content.blocks import Block, FigureBlock, GuideBlock, LabBlock, PictureBlock
from lessons.content.expiry import expiring_cache
from lessons.content.pages import Page, divide, label_page
from lessons.content.reader_text import FOOTNOTES, all_minutes_of
from lessons.content.sections import HEADING_ID, by_section, html_of, plain
from lessons.content.text import Prose, Text, parse

Part = Prose | Block
HEADING = re.compile(r'<h2 id="(?P<id>[^"]+)">(?P<words>.*?)</h2>', re.DOTALL)
FOOTNOTE = re.compile(r'<li id="(fn\d+)".*?(?=<li id="fn|</ol>\s*</section>\s*$)', re.DOTALL)
FOOTNOTE_CALL = re.compile(r'(<a href="#(fn\d+)" id="fnref[^>]*>)\[[\d:]+\]')
BACK_LINK = re.compile(r' ?<a href="#(fnref[\d:]+)"[^>]*>.*?</a>')
STRAIGHT_QUOTES = str.maketrans("‘’“”", "''\"\"")
FIGURE_MENTION = re.compile(r"\bfig(?:ures?|\.)\s\d", re.IGNORECASE)
LAB_LINK = re.compile(r'<a [^>]*\bdata-lab="([^"]+)"')


@expiring_cache(maxsize=64)
def lay_out_lesson(source: str, numbers: frozenset[str]) -> tuple[Part, ...]:
    """The whole text, which says where each page begins, or else how long each section takes."""
    text = parse(source)
    pages, minutes = divide(text), all_minutes_of(text)
    starts = {page.id: page for page in pages}
    needed = [page for page in pages if not page.optional]

    def annotate(heading: re.Match[str]) -> str:
        if len(pages) > 1:
            page = starts.get(heading["id"])
            if page is None:
                return heading[0]
            title = "" if is_title(heading, page) else page.title
            return mark_start(label_page(needed, page), title) + heading[0]
        if heading["id"] == text.matter.optional:
            return mark_start("The lesson ends here", "Optional reading") + heading[0]
        n = minutes.get(heading["id"], 0)
        return f'{heading[0]}<p class="section-time ui">{n} minute{"s" * (n != 1)}</p>'

    return tuple(
        replace(part, html=HEADING.sub(annotate, part.html)) if isinstance(part, Prose) else part
        for part in terms.linked(text, numbers)
    )


def mark_start(label: str, title: str) -> str:
    return f'<p class="page-start ui">{label} <b>{escape(title)}</b></p>'


def is_title(heading: re.Match[str], page: Page) -> bool:
    def normalise(words: str) -> str:
        return words.casefold().translate(STRAIGHT_QUOTES)

    return normalise(plain(heading["words"])) == normalise(page.title)


@expiring_cache(maxsize=64)
def lay_out_pages(source: str, numbers: frozenset[str]) -> dict[str, tuple[Part, ...]]:
    """By the page's id, which is left to its title: the page's first heading does not have it."""
    text = parse(source)
    pages = divide(text)
    found: dict[str, list[Part]] = {page.id: [] for page in pages}
    current, footnotes = found[pages[0].id], ""
    for part in terms.linked(text, numbers):
        if not isinstance(part, Prose):
            current.append(part)
            continue
        prose, marker, rest = part.html.partition(FOOTNOTES)
        if marker:
            prose, footnotes = prose.rstrip().removesuffix("<hr>"), rest
        for html in filter(str.strip, by_section(prose)):
            heading = HEADING_ID.match(html)
            current = found.get(heading["id"], current) if heading else current
            if current and isinstance(current[-1], Prose):
                current[-1] = Prose(html=current[-1].html + html)
            else:
                current.append(Prose(html=html))
    laid_out = {
        page.id: tuple(
            add_footnotes(list(add_labs(open_page(found[page.id], page), text)), footnotes)
        )
        for page in pages
    }
    if FIGURE_MENTION.search(source):  # its author relies on the numbers of the whole text
        return laid_out
    # Each page counts from 1, because a route skips pages and the numbers would jump.
    return {id: tuple(renumber_figures(parts, count(1))) for id, parts in laid_out.items()}


def renumber_figures(parts: Iterable[Part], numbers: Iterator[int]) -> Iterator[Part]:
    for part in parts:
        if isinstance(part, LabBlock | FigureBlock | PictureBlock) and part.figure:
            part = replace(part, figure=next(numbers))
        yield part


def open_page(parts: Iterable[Part], page: Page) -> Iterator[Part]:
    """Drops a first heading that repeats the page's title. Its subheadings then rise by a level."""
    is_rising = False
    for part in parts:
        if not isinstance(part, Prose):
            yield part
            continue
        pieces = []
        for html in by_section(part.html):
            if heading := HEADING.match(html):
                is_rising = heading["id"] == page.id and is_title(heading, page)
                if heading["id"] == page.id:
                    kept = "" if is_rising else f"<h2>{heading['words']}</h2>"
                    html = kept + html[heading.end() :]
            pieces.append(re.sub(r"(</?)h3\b", r"\1h2", html) if is_rising else html)
        if html := "".join(pieces).strip():
            yield Prose(html=html)


def find_driven_labs(part: Part) -> list[str]:
    """The names of the labs that a guide or the `lab:` links of a part need."""
    names = [part.name] if isinstance(part, GuideBlock) else []
    return names + [name for html in html_of(part) for name in LAB_LINK.findall(html)]


def add_labs(parts: Iterable[Part], text: Text) -> Iterator[Part]:
    """Repeats a lab of another page where this one needs it: above a guide, or below a link."""
    parts = list(parts)
    missing = {lab.name: lab for lab in text.labs}
    for part in parts:
        if isinstance(part, LabBlock):
            missing.pop(part.name, None)
    for part in parts:
        labs = [missing.pop(name) for name in find_driven_labs(part) if name in missing]
        if isinstance(part, GuideBlock):
            yield from labs
            yield part
        else:
            yield part
            yield from labs


def add_footnotes(parts: Sequence[Part], footnotes: str) -> Iterator[Part]:
    """Ends a page with those of the lesson's footnotes that it calls, numbered from 1."""
    numbers: dict[str, int] = {}

    def renumber(call: re.Match[str]) -> str:
        return f"{call[1]}[{numbers.setdefault(call[2], len(numbers) + 1)}]"

    prose = ""
    for part in parts:
        if isinstance(part, Prose):
            prose += part.html
            part = Prose(html=FOOTNOTE_CALL.sub(renumber, part.html))
        yield part
    notes = {note[1]: note[0] for note in FOOTNOTE.finditer(footnotes)}
    items = ""
    while len(numbers) > (n := items.count('<li id="fn')):  # a footnote may call another
        items += FOOTNOTE_CALL.sub(renumber, notes[list(numbers)[n]])
    if items:
        shown = prose + items
        items = BACK_LINK.sub(lambda link: link[0] if f'id="{link[1]}"' in shown else "", items)
        yield Prose(html=f'{FOOTNOTES}><ol class="footnotes-list">{items}</ol></section>')
