"""Concepts as readers meet them: only those of published lessons, with the place that teaches each
and the labs that show it.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import own_concepts
from lessons.content.blocks import LabBlock
from lessons.content.concepts import Concept
from lessons.content.markdown import inline
from lessons.content.text import Prose, Text, parse
from lessons.course import embeds, outlines
from lessons.models import Lesson


@dataclass(frozen=True, slots=True, kw_only=True)
class Taught:
    """A concept with its lesson."""

    concept: Concept
    lesson: Lesson

    @property
    def definition(self) -> str:
        """Sanitised HTML, inline."""
        return inline(self.concept.definition)


@dataclass(frozen=True, slots=True, kw_only=True)
class ConceptLab:
    """A lab that shows a concept, at the block nearest to the section that teaches it."""

    slug: str
    title: str
    summary: str
    block: str  # name of the block, for its anchor


def load_readable_concepts(
    user: AnyUser = readers.VISITOR, slugs: Collection[str] | None = None
) -> Mapping[str, Taught]:
    """Returns the concepts that the user may read, by slug and in the order of the course."""
    known = own_concepts.list_concepts() if slugs is None else own_concepts.find_concepts(slugs)
    published = {lesson.number: lesson for lesson in readers.list_readable(user)}
    hidden = {number: outlines.list_hidden_anchors(user, one) for number, one in published.items()}
    concepts = [
        one for one in known if one.lesson in hidden and one.section not in hidden[one.lesson]
    ]
    concepts.sort(key=lambda concept: published[concept.lesson].order)
    return {
        concept.slug: Taught(concept=concept, lesson=published[concept.lesson])
        for concept in concepts
    }


def parse_published_text(lesson: Lesson) -> Text:
    """Parses the text that readers see. The lesson must be published."""
    revision = lesson.published
    assert revision is not None
    return parse(revision.source)


def find_heading(concept: Concept, text: Text) -> str:
    """Returns the title of the section that teaches the concept, or "" if the lesson has no such
    section.
    """
    return next((heading.text for heading in text.outline if heading.id == concept.section), "")


def list_concept_labs(concept: Concept, text: Text) -> list[ConceptLab]:
    """Lists the concept's labs that exist and appear in the lesson."""
    labs = []
    for slug in concept.labs:
        block = find_nearest_block(slug, concept.section, text)
        if block is not None and (info := embeds.find_lab_info(slug)):
            labs.append(
                ConceptLab(
                    slug=slug, title=info["title"], summary=info["summary"], block=block.name
                )
            )
    return labs


def find_nearest_block(lab: str, section: str, text: Text) -> LabBlock | None:
    """Finds the lab's first block from the section on, or else the last one before it."""
    before, reached = None, False
    for part in text.parts:
        reached = reached or (isinstance(part, Prose) and f' id="{section}"' in part.html)
        if isinstance(part, LabBlock) and part.lab == lab:
            if reached:
                return part
            before = part
    return before
