"""The sections and slides that an author can untick in the review, which makes them omissions."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple
from zlib import crc32

from lessons.authoring import first_texts
from lessons.content.text import parse
from lessons.pasting.omissions import Cut, Omission, Place, apply_cuts

UNTICKED = "You unticked it."
SLIDE = re.compile(r"(?<=\S)\n\n+!\[(?:\\.|[^\\\]])*+\]\(media:slide-.*(?:\n.+)*")
END = re.compile(r"\n\n\[\^[\w-]+\]:|\Z")  # footnotes belong to whoever calls them


class Part(NamedTuple):
    """With the line breaks above it."""

    start: int
    end: int
    kind: str
    title: str = ""


def find_parts(source: str, places: Sequence[Place]) -> dict[str, Part]:
    """In order, by ids that survive a tick. An omission that is back has its own tick."""
    slides = (Part(*found.span(), "slide") for found in SLIDE.finditer(source))
    back = [place for place in places if place.is_back and not place.omission.replaces]
    parts, seen = {}, Counter[int]()
    for part in sorted([*find_sections(source), *slides]):
        if not any(place.start <= part.start < place.end for place in back):
            checksum = crc32(source[part.start : part.end].strip().partition("\n")[0].encode())
            seen[checksum] += 1
            parts[f"part-{checksum}-{seen[checksum]}"] = part
    return parts


def find_sections(source: str) -> Iterator[Part]:
    """Each with its subsections."""
    offsets = [0, *(line_end.end() for line_end in re.finditer("\n", source))]
    sections = parse(source).outline
    starts = [len(source[: offsets[section.line - 1]].rstrip("\n")) for section in sections]
    for n, section in enumerate(sections):
        later = (at for at in range(n + 1, len(sections)) if sections[at].level <= section.level)
        last = END.search(source, starts[n])
        end = next((starts[at] for at in later), last.start() if last else len(source))
        yield Part(starts[n], len(source[:end].rstrip("\n")), "section", section.text)


def take_out(source: str, part: Part, places: Sequence[Place]) -> tuple[str, list[Omission], int]:
    """Returns the text without the part, all omissions with their new surroundings, and the index
    of the part's own. An earlier omission within it divides it, and keeps its tick.
    """
    from lessons.pasting.gate import move_footnotes  # Django's setup should not build its parser

    inner = [one for one in places if part.start <= one.start and one.end <= part.end]
    spans, position = [], part.start
    for place in (one for one in inner if not one.omission.replaces):
        spans.append((position, place.start))
        position = place.end
    spans = [(a, b) for a, b in [*spans, (position, part.end)] if a < b]
    text = source[: part.start] + source[part.end :]
    for place in inner:
        text = text.replace(place.omission.footnotes, "", place.is_back)
    text, own = move_footnotes(
        text, [Omission(reason=UNTICKED, source=source[a:b]) for a, b in spans]
    )
    before = parse(text)
    pages, ids = dict(before.matter.pages), {section.id for section in before.sections}
    if lost := {id: title for id, title in pages.items() if id not in ids}:
        text = first_texts.set_pages(text, {id: pages[id] for id in pages if id in ids})
        own[0] = replace(own[0], pages=lost)
    kept = [one for one in places if not (one in inner and one.omission.replaces)]
    cuts = [Cut(one.start, one.end, one.omission) for one in kept]
    cuts += (Cut(*span, omission) for span, omission in zip(spans, own, strict=True))
    return text, apply_cuts(source, cuts)[1], sum(one.start <= part.start for one in kept)


def follow_pages(source: str, place: Place) -> str:
    """After `place` was toggled, the pages that it begins come or go with it."""
    if not (own := place.omission.pages):
        return source
    others = {id: title for id, title in dict(parse(source).matter.pages).items() if id not in own}
    return first_texts.set_pages(source, others if place.is_back else others | own)
