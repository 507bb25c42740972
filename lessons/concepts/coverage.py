"""Checks that the lessons cover what the course promises: every concept has its section, its lab on
the page of its lesson, and a question.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache

from lessons.concepts import prerequisites
from lessons.content.concepts import FOLDER, Concept
from lessons.content.text import Text
from lessons.content.topics import Topic


@dataclass(frozen=True, slots=True, kw_only=True)
class Promise:
    """A line of `slugs.txt`."""

    lesson: str
    slug: str
    lab: str | None  # None where the concept is explained only


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """A concept held against its lesson."""

    concept: Concept
    heading: str | None  # words of the section that teaches it; None: there is no such section
    labs: tuple[str, ...]  # exist and stand in the lesson
    absent: tuple[str, ...]  # exist and do not stand there
    unknown: tuple[str, ...]  # do not exist
    questions: tuple[str, ...]  # ids of those that test it, in any lesson

    @property
    def holes(self) -> list[str]:
        concept = self.concept
        no_section = (
            []
            if self.heading is not None
            else [f"lesson {concept.lesson} has no section {concept.section!r}"]
        )
        no_question = [] if self.questions else ["no question tests it"]
        return [
            *no_section,
            *(f"lesson {concept.lesson} does not show the lab {lab!r}" for lab in self.absent),
            *(f"there is no lab {lab!r}" for lab in self.unknown),
            *no_question,
        ]


@cache
def read_promises() -> tuple[Promise, ...]:
    """Reads `lessons/concepts/slugs.txt`. Raises ValueError on a line that is not three words."""
    lines = (FOLDER / "slugs.txt").read_text(encoding="utf-8").splitlines()
    rows = [line.split() for line in lines if line.strip() and not line.startswith("#")]
    return tuple(
        Promise(lesson=lesson, slug=slug, lab=None if lab == "-" else lab)
        for lesson, slug, lab in rows
    )


def build_rows(
    concepts: Sequence[Concept], texts: Mapping[str, Text], labs: Collection[str]
) -> list[Row]:
    """`texts` by lesson number; `labs` are the slugs that exist."""
    asked: dict[str, list[str]] = {}
    for question in (question for text in texts.values() for question in text.questions):
        for slug in question.concepts:
            asked.setdefault(slug, []).append(question.uid)
    return [
        build_row(concept, texts.get(concept.lesson), labs, asked.get(concept.slug, ()))
        for concept in concepts
    ]


def build_row(
    concept: Concept, text: Text | None, labs: Collection[str], questions: Iterable[str]
) -> Row:
    embedded = {block.lab for block in text.labs} if text else set()
    return Row(
        concept=concept,
        heading=next(
            (heading.text for heading in text.outline if heading.id == concept.section), None
        )
        if text
        else None,
        labs=tuple(lab for lab in concept.labs if lab in labs and lab in embedded),
        absent=tuple(lab for lab in concept.labs if lab in labs and lab not in embedded),
        unknown=tuple(lab for lab in concept.labs if lab not in labs),
        questions=tuple(questions),
    )


def check_promises(concepts: Sequence[Concept], promised: Sequence[Promise]) -> Iterator[str]:
    """Yields the differences between the files of concepts and the course's list."""
    by_slug = {concept.slug: concept for concept in concepts}
    for promise in promised:
        concept = by_slug.pop(promise.slug, None)
        if concept is None:
            yield (
                f"{promise.slug} is promised for lesson {promise.lesson}, and "
                f"lessons/concepts/{promise.lesson}.yaml does not have it."
            )
        elif concept.lesson != promise.lesson:
            yield (
                f"{promise.slug} is promised for lesson {promise.lesson} and is in "
                f"{concept.lesson}."
            )
        elif promise.lab and promise.lab not in concept.labs:
            yield (
                f"{promise.slug} ({concept.lesson}) is promised with the lab {promise.lab} and "
                f"names {', '.join(concept.labs) or 'none'}."
            )
    yield from (
        f"{slug} ({concept.lesson}) is not in lessons/concepts/slugs.txt."
        for slug, concept in by_slug.items()
    )


def check_front_matter(concepts: Sequence[Concept], texts: Mapping[str, Text]) -> Iterator[str]:
    """Reports lessons whose front matter lists other concepts than their file, or in
    another order.
    """
    for number, text in texts.items():
        listed, filed = (
            text.matter.concepts,
            tuple(concept.slug for concept in concepts if concept.lesson == number),
        )
        if listed == filed:
            continue
        different = sorted(set(listed) ^ set(filed))
        yield (
            f"The front matter of {number}.md and {number}.yaml differ: "
            f"{', '.join(different) or 'the order of the concepts'}."
        )


def check_topics(
    topics: Iterable[Topic], concepts: Sequence[Concept], texts: Mapping[str, Text]
) -> Iterator[str]:
    """Reports the concepts and figures that a topic names and the course no longer has."""
    lessons = {concept.slug: concept.lesson for concept in concepts}
    for topic in topics:
        for slug in topic.concepts:
            if slug not in lessons:
                yield f"The topic {topic.slug} has {slug}, which is not a concept."
        numbers = {lessons.get(slug) for slug in topic.concepts}
        blocks = (block for n, text in texts.items() if n in numbers for block in text.labs)
        if topic.figure and not any(map(topic.prefers, blocks)):
            yield f"The topic {topic.slug} has the figure {topic.figure}, but its lessons do not."


def find_problems(
    concepts: Sequence[Concept], texts: Mapping[str, Text], labs: Collection[str]
) -> list[str]:
    """Returns a sentence for each problem of coverage."""
    holes = [
        f"{row.concept.slug}: {hole}."
        for row in build_rows(concepts, texts, labs)
        for hole in row.holes
    ]
    return [
        *prerequisites.check_needs(concepts),
        *check_promises(concepts, read_promises()),
        *check_front_matter(concepts, texts),
        *holes,
    ]
