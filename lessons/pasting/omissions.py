"""Records the parts that an import left out, and restores them in a text that was edited since.

An omission remembers the words around it instead of a position. Whether it is back in the text is
read from the text too, so undoing a tick in the editor needs no bookkeeping.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

HIDDEN = "Hidden text was left out."
CONTEXT_LENGTHS = (120, 30)  # the shorter one still finds a paragraph that was reworded
PARAGRAPH = re.compile(r"\n\n[^ >]")
PARAGRAPH_END = re.compile(r"\n\n|\n?\Z")


@dataclass(frozen=True, slots=True, kw_only=True)
class Omission:
    reason: str
    source: str  # Markdown, with the line breaks or the space that set it off
    replaces: str = ""  # what the text has instead, such as a cropped picture
    footnotes: str = ""  # that only this source calls
    pages: dict[str, str] = field(
        default_factory=dict
    )  # that begin in it, as front matter has them
    after: str = ""  # the text before it, unless it directly follows another omission
    before: str = ""


class Cut(NamedTuple):
    """Removes `text[start:end]`, and leaves the omission's `replaces` there."""

    start: int
    end: int
    omission: Omission


class Place(NamedTuple):
    """`start` is where the omission's source is if it `is_back`, or else where it would go."""

    id: int
    omission: Omission
    start: int
    is_back: bool

    @property
    def end(self) -> int:
        return self.start + len(self.omission.source if self.is_back else self.omission.replaces)


def set_aside(at: int, reason: str, markdown: str) -> Cut:
    """For blocks that a reader has kept out of its text, and that belong at this offset."""
    return Cut(at, at, Omission(reason=reason, source=f"\n\n{markdown}"))


def apply_cuts(text: str, cuts: Iterable[Cut]) -> tuple[str, list[Omission]]:
    """A cut within another one takes nothing more, and its omission follows that one's."""
    kept: list[str] = []
    omissions, position = [], 0
    for start, end, omission in sorted(cuts, key=lambda cut: cut.start):
        kept += [text[position:start], omission.replaces if start >= position else ""]
        omissions.append(replace(omission, after=kept[-2][-CONTEXT_LENGTHS[0] :]))
        position = max(position, end)
    kept.append(text[position:])
    following = ""
    for n in reversed(range(len(omissions))):
        following = kept[2 * n + 2].strip() or following
        omissions[n] = replace(omissions[n], before=following[: CONTEXT_LENGTHS[0]])
        following = kept[2 * n + 1] or following
    return "".join(kept), omissions


def locate(text: str, omissions: Sequence[Omission]) -> Iterator[Place]:
    """Of one import, in order. One that replaces something is skipped while that is missing."""
    cursor = 0
    for id, omission in enumerate(omissions):
        if omission.replaces:
            place = find_replacement(text, id, omission, cursor)
        else:
            start = find_start(text, omissions[id:], cursor)
            place = Place(id, omission, start, text.startswith(omission.source, start))
        if place:
            yield place
            cursor = place.end


def find_replacement(text: str, id: int, omission: Omission, cursor: int) -> Place | None:
    """The words before it tell it apart from a line that reads the same."""
    context = text.find(omission.after, cursor)
    for origin in (context + len(omission.after) if context >= 0 else cursor, cursor, 0):
        found = [
            Place(id, omission, start, is_back)
            for words, is_back in ((omission.source, True), (omission.replaces, False))
            if (start := text.find(words, origin)) >= 0
        ]
        if found:
            return min(found, key=lambda place: place.start)
    return None


def find_start(text: str, omissions: Sequence[Omission], cursor: int) -> int:
    """Of the first of these. It is the end of the text if its surroundings are gone."""
    source, after, before = omissions[0].source, omissions[0].after, omissions[0].before
    if after.strip() or cursor:
        for length in CONTEXT_LENGTHS:
            if (found := text.find(after[-length:], cursor)) >= 0:
                start = found + len(after[-length:])
                is_exact = text.startswith(source, start) or not PARAGRAPH.match(source)
                return start if is_exact else find_paragraph_end(text, start)
    starts = (text.find(before[:length], cursor) for length in CONTEXT_LENGTHS if before)
    following = next((start for start in starts if start >= 0), None)
    start = len(text.rstrip()) if following is None else text.rfind("\n\n", 0, following)
    for later in reversed(omissions):  # which may be back already
        start -= len(later.source) if text.endswith(later.source, 0, start) else 0
    return max(start, cursor)


def find_paragraph_end(text: str, position: int) -> int:
    end = PARAGRAPH_END.search(text, position)
    return end.start() if end else len(text)


def toggle(text: str, place: Place) -> str:
    """Brings an omission back, or takes it out again."""
    omission = place.omission
    words = omission.replaces if place.is_back else omission.source
    text = text[: place.start] + words + text[place.end :]
    if place.is_back:
        return text.replace(omission.footnotes, "", 1)
    return f"{text.rstrip()}{omission.footnotes}\n" if omission.footnotes else text
