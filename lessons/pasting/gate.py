"""The one check that every import passes, once it is a lesson's Markdown.

It takes out the sections, slides and labelled paragraphs that `private_titles` recognises, and
keeps each as an omission. So the reader of a format needs no rule about solutions, and sets aside
only what its own markup hides.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from lessons.pasting import private_titles
from lessons.pasting.omissions import Cut, Omission, apply_cuts
from lessons.pasting.private_passages import Screener, read_words
from lessons.pasting.report import Place, Remark, number_places
from lessons.pasting.result import Document

LEAD = "\n\n"  # so that the first block has a gap before it, like all others
HEADING = re.compile(r"^#{2,3} (.*)", re.MULTILINE)
HEADING_ID = re.compile(r"^#{2,3} .*\{#([\w-]+)\}$", re.MULTILINE)
INNER_LINK = re.compile(r"(?<![!\\])\[((?:\\.|[^\[\]\\])*+)\]\(#([\w-]+)(?: \"[^\n\"]*\")?\)")
CALL = re.compile(r"\[\^([\w-]+)\](?!:)")
FOOTNOTE = re.compile(r"\n\n\[\^([\w-]+)\]:.*(?:\n+ {4}.*)*")


def screen(document: Document, hidden: Iterable[Cut] = ()) -> Document:
    """Returns what readers get, with the omissions. `hidden` is what the reader has set aside."""
    text = LEAD + document.text
    reason = "" if document.pages else private_titles.judge_title(document.title)
    whole = Cut(0, len(text), Omission(reason=reason, source=text))
    found = [whole] if reason else Screener(text, document.pages, document.title).find_cuts()
    own = [
        cut._replace(start=cut.start and cut.start + len(LEAD), end=cut.end and cut.end + len(LEAD))
        if not cut.omission.replaces
        else cut._replace(start=cut.start + len(LEAD), end=cut.end + len(LEAD))
        for cut in hidden
    ]
    kept, omissions = apply_cuts(text, [*own, *found])
    kept, omissions = move_footnotes(kept, omissions)
    lost_ids = set(HEADING_ID.findall(text)) - set(HEADING_ID.findall(kept))
    kept = INNER_LINK.sub(lambda link: link[1] if link[2] in lost_ids else link[0], kept)
    return replace(
        document,
        text=kept.strip("\n"),
        report=list(follow_remarks(document.report, text, found)),
        pages=[id for id in document.pages if id not in lost_ids],
        omissions=omissions,
    )


def screen_lines(source: str, first: int, last: int) -> tuple[str, list[Omission]]:
    """For Markdown that was pasted into these rows of a lesson, which count from 0."""
    lines = source.split("\n")
    start = len("\n".join(lines[:first]).rstrip())
    end = len("\n".join(lines[: last + 1]))
    cuts = Screener(source[start:end]).find_cuts()
    return apply_cuts(source, (Cut(start + a, start + b, omission) for a, b, omission in cuts))


def move_footnotes(text: str, omissions: list[Omission]) -> tuple[str, list[Omission]]:
    """A footnote goes with the first omission that calls it, unless the text calls it too."""
    called = set(CALL.findall(text))
    footnotes = {one[1]: one[0] for one in FOOTNOTE.finditer(text) if one[1] not in called}
    unmoved, moved = dict(footnotes), []
    for omission in omissions:
        own = "".join(unmoved.pop(label, "") for label in CALL.findall(omission.source))
        moved.append(replace(omission, footnotes=own))
    gone = footnotes.keys() - unmoved.keys()
    return FOOTNOTE.sub(lambda one: "" if one[1] in gone else one[0], text), moved


def follow_remarks(remarks: Sequence[Remark], text: str, cuts: Sequence[Cut]) -> Iterator[Remark]:
    """Moves each remark to its new lines, drops those within a cut, and adds one for the cuts."""
    starts = [0, *(line_end.end() for line_end in re.finditer("\n", text))]
    cut_starts = [cut.start for cut in cuts]
    lost = [0, *accumulate(count_lost_lines(cut) for cut in cuts)]
    headings = [heading for heading in HEADING.finditer(text) if not is_cut(heading.start(), cuts)]

    def move(place: Place) -> Place | None:
        if not place["line"]:
            return place
        offset = starts[min(place["line"] + 1, len(starts) - 1)]
        line = place["line"] - lost[bisect_right(cut_starts, offset)]
        return None if is_cut(offset, cuts) else Place(line=line, label=place["label"])

    for remark in remarks:
        places = [moved for place in remark["places"] if (moved := move(place))]
        if places or not remark["places"]:
            yield Remark(text=remark["text"], places=places)
    by_reason: dict[str, list[tuple[int, str]]] = {}
    for n, cut in enumerate(cuts):
        above = bisect_right(headings, cut.start, key=lambda heading: heading.start())
        section = read_words(headings[above - 1][1]) if above else "the beginning"
        line = max(1, bisect_right(starts, cut.start) - len(LEAD) - lost[n])
        by_reason.setdefault(cut.omission.reason, []).append((line, section))
    for reason, own in by_reason.items():
        yield Remark(text=f"A passage was left out. {reason}", places=number_places(own))


def count_lost_lines(cut: Cut) -> int:
    return cut.omission.source.count("\n") - cut.omission.replaces.count("\n")


def is_cut(offset: int, cuts: Sequence[Cut]) -> bool:
    before = bisect_right(cuts, offset, key=lambda cut: cut.start)
    return bool(before) and offset < cuts[before - 1].end
