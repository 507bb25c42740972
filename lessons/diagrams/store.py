"""Draws each diagram once, in a child process, and keeps the result under its source's digest."""

import threading
from collections.abc import Iterable, Iterator
from datetime import timedelta

import msgspec
from django.utils import timezone

from lessons.content import diagrams
from lessons.content.diagrams import Drawing
from lessons.content.markdown import MARKDOWN
from lessons.conversion import process
from lessons.conversion.refusal import Refused
from lessons.diagrams import mermaid
from lessons.models import Diagram, Lesson, QuestionVersion, sha256_of

CPU_S_MAX = 5
UNUSED_AGE_MAX = timedelta(days=7)
DIVIDE = "Divide it into smaller diagrams."
# Diagrams do not join the queue of conversions, where a page could wait a minute behind a file.
one_at_a_time = threading.Lock()


def load_drawing(source: str) -> Drawing:
    """Draws the diagram if nobody has yet."""
    if row := Diagram.objects.filter(sha256=sha256_of(source)).first():
        return msgspec.convert(row.drawing, Drawing)
    drawing = draw_within_limits(source)
    row = Diagram(sha256=sha256_of(source), drawing=msgspec.to_builtins(drawing))
    Diagram.objects.bulk_create([row], ignore_conflicts=True)
    return drawing


def draw_within_limits(source: str) -> Drawing:
    if len(source) > diagrams.SOURCE_MAX:
        return Drawing(fault=f"It has more than {diagrams.SOURCE_MAX:,} characters. {DIVIDE}")
    try:
        with one_at_a_time:
            return Drawing(**process.run_at_once(mermaid.draw_diagram, source, cpu_s=CPU_S_MAX))
    except process.TooCostly:
        return Drawing(fault=f"Its layout takes too much time or memory. {DIVIDE}")
    except Refused:
        return Drawing(fault="Its layout failed, and the site has logged why.")


def store_drawings(texts: Iterable[str]) -> set[str]:
    """Makes sure that no reader of these texts waits for a drawing. Returns the digests."""
    sources = {sha256_of(source): source for text in texts for source in list_sources(text)}
    stored = Diagram.objects.filter(sha256__in=sources).values_list("sha256", flat=True)
    for digest in sorted(sources.keys() - set(stored)):
        load_drawing(sources[digest])
    return set(sources)


def list_sources(text: str) -> list[str]:
    def walk(text: str) -> Iterator[str]:
        for token in MARKDOWN.parse(text) if "mermaid" in text.lower() else ():
            if token.type == "colon_fence":
                yield from walk(token.content)
            elif diagrams.is_diagram(token):
                yield token.content

    return list(walk(text))[: diagrams.COUNT_MAX]


def refresh_drawings() -> None:
    """Draws what an earlier release published as code, and deletes what previews left behind."""
    questions = QuestionVersion.objects.filter(source__icontains="mermaid")
    lessons = Lesson.objects.filter(published__source__icontains="mermaid")
    used = store_drawings(questions.values_list("source", flat=True))
    used |= store_drawings(lessons.values_list("published__source", flat=True))
    old = Diagram.objects.filter(created_at__lt=timezone.now() - UNUSED_AGE_MAX)
    old.exclude(sha256__in=used).delete()
