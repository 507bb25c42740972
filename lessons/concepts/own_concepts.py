"""Concepts that instructors define in a lesson's text, beside those of `lessons/concepts/`."""

from collections.abc import Collection
from typing import Any

from django.db.models import QuerySet

from labs.queries import compile_once
from lessons.content import concepts
from lessons.content.concepts import Concept
from lessons.content.text import Text
from lessons.models import Lesson, OwnConcept


def publish_concepts(lesson: Lesson, text: Text) -> None:
    """Stores the concepts of the text that readers see from now on. The caller holds the lesson's
    row.
    """
    OwnConcept.objects.filter(lesson=lesson).delete()
    OwnConcept.objects.bulk_create(
        (
            OwnConcept(
                slug=block.slug,
                lesson=lesson,
                name=block.name,
                definition=block.definition,
                section=next(
                    (heading.id for heading in text.outline[::-1] if heading.line < block.line), ""
                ),
            )
            for block in text.concepts
        ),
        update_conflicts=True,
        unique_fields=["slug"],
        update_fields=["lesson", "name", "definition", "section"],
    )


@compile_once
def _list_rows() -> QuerySet[OwnConcept, Any]:
    return OwnConcept.objects.values_list("slug", "name", "definition", "section", "lesson__number")


def load_stored_concepts() -> list[Concept]:
    """Loads them in the order of the course. If a file has the same slug, its concept counts
    instead.
    """
    return [
        Concept(slug=slug, name=name, definition=definition, section=section, lesson=number)
        for slug, name, definition, section, number in _list_rows()
        if slug not in concepts.by_slug()
    ]


def list_concepts() -> list[Concept]:
    """Lists the concepts of the files and of the texts, by lesson."""
    return sorted(
        [*concepts.every(), *load_stored_concepts()],
        key=lambda concept: concepts.order(concept.lesson),
    )


def list_lesson_concepts(number: str) -> list[Concept]:
    known = (*concepts.every(), *load_stored_concepts())
    return [concept for concept in known if concept.lesson == number]


def find_concepts(slugs: Collection[str]) -> list[Concept]:
    """Finds the concepts with these slugs. It needs no query if the files have them all."""
    others = set(slugs) - concepts.by_slug().keys()
    filed = [concept for concept in concepts.every() if concept.slug in slugs]
    stored = load_stored_concepts() if others else []
    return filed + [concept for concept in stored if concept.slug in others]
