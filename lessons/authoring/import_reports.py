"""Lists the work that an import leaves: its report, which stays with the draft, the pictures that
are missing, and the slides that show speaker notes.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any
from zlib import crc32

from lessons.content import media
from lessons.content.problems import Problem
from lessons.content.text import Text
from lessons.content.text_limits import lines_of
from lessons.media.folders import links_of
from lessons.models import Draft
from lessons.pasting.report import Remark

MISSING_PICTURE = re.compile(r"\(Missing picture(?:: [^()\n]*)?\)")


def store_report(draft: Draft, report: Sequence[Remark]) -> None:
    """Each place gets the checksum of its line, by which it is found after the line has moved."""
    checksums = compute_checksums(draft.source)
    stored = [
        {
            "text": remark["text"],
            "places": [
                {**place, "checksum": checksums.get(place["line"])} for place in remark["places"]
            ],
        }
        for remark in report
    ]
    Draft.objects.filter(pk=draft.pk).update(import_report=stored)


def load_report(draft: Draft) -> list[Remark]:
    """A place whose line has been rewritten since keeps only its label."""
    lines = defaultdict(list)
    for line, checksum in compute_checksums(draft.source).items():
        lines[checksum].append(line)

    def find_line(place: dict[str, Any]) -> int:
        return min(lines[place["checksum"]], key=lambda line: abs(line - place["line"]), default=0)

    return [
        Remark(
            text=remark["text"],
            places=[
                {"line": find_line(place), "label": place["label"]} for place in remark["places"]
            ],
        )
        for remark in draft.import_report
    ]


def compute_checksums(source: str) -> dict[int, int]:
    return {line: crc32(text.encode()) for line, text in enumerate(lines_of(source), 1)}


def check_missing_pictures(source: str) -> Iterator[Problem]:
    for line, text in enumerate(lines_of(source), 1):
        if placeholder := MISSING_PICTURE.search(text):
            yield Problem(
                line=line,
                what=f"Readers will see “{placeholder[0][:80]}”.",
                expected="a picture that you drop on these words.",
                example=media.EXAMPLE,
                remedy="picture",
                advice="A picture is missing here. Choose it, or drop it on these words.",
            )


def check_speaker_notes(text: Text) -> Iterator[Problem]:
    for link in links_of(text):
        if (name := media.SLIDE_NAME.fullmatch(link.name)) and name["notes"]:
            what = "This slide seems to have speaker notes beside it, which readers will see."
            yield Problem(
                line=link.line,
                what=what,
                expected="a slide that was exported without its notes.",
                example=media.EXAMPLE,
                advice=f"{what} Leave it out, or export the slides without their notes.",
            )
