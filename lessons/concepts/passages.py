"""Finds the passage that explains a question, among the pages that one reader may read.

It is on the last page that the question needs, at the section that teaches one of the question's
concepts if that page has it. A question that names no pages needs the section in which it stands,
but a section with a whole quiz may hold nothing else, so there its concepts decide.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from django.urls import reverse

from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import own_concepts
from lessons.content import concepts
from lessons.content.concepts import Concept
from lessons.content.pages import Page
from lessons.content.quiz_display import Display
from lessons.course import addresses, outlines
from lessons.models import Lesson
from lessons.questions.model import Question


@dataclass(frozen=True, slots=True, kw_only=True)
class Passage:
    title: str
    url: str
    lesson: str  # the number under which readers find it
    figure_url: str = ""  # if the question is about a lab that has a figure on that page


class Place(NamedTuple):
    number: str
    page: Page
    anchor: str


@dataclass(frozen=True)
class PassageFinder:
    """For one request. Its queries do not grow with the questions."""

    user: AnyUser

    @cached_property
    def lessons(self) -> dict[str, Lesson]:
        return {lesson.number: lesson for lesson in readers.list_readable(self.user)}

    @cached_property
    def shapes(self) -> dict[str, outlines.Shape]:
        return {n: outlines.load_open_shape(self.user, one) for n, one in self.lessons.items()}

    @cached_property
    def stored_concepts(self) -> dict[str, Concept]:
        return {concept.slug: concept for concept in own_concepts.load_stored_concepts()}

    def find_passage(self, question: Question, stored_pages: Sequence[str]) -> Passage | None:
        """`stored_pages` are those of the question's row in the bank."""
        needed = list(self.locate_sections(question.pages or stored_pages))
        telling = [place for place in needed if question.pages or not self.has_own_quiz(place)]
        taught = list(self.locate_sections(list(self.list_concept_sections(question))))
        if telling:
            last = telling[-1]
            on_page = (place for place in taught if place[:2] == last[:2])
            return self.describe_place(next(on_page, last), question)
        if taught:
            return self.describe_place(taught[0], question)
        return self.describe_lesson(needed[-1]) if needed else None

    def list_concept_sections(self, question: Question) -> Iterator[str]:
        for slug in question.concepts:
            if concept := concepts.by_slug().get(slug) or self.stored_concepts.get(slug):
                yield f"{concept.lesson}/{concept.section}"

    def locate_sections(self, names: Sequence[str]) -> Iterator[Place]:
        """Follows names such as "8.5/election" if they have moved, and drops the closed ones."""
        for name in names:
            former_number, _, former_anchor = name.partition("/")
            number, anchor = addresses.follow_anchor(self.shapes, former_number, former_anchor)
            shape = self.shapes.get(number)
            if shape and (page := shape.page_of(anchor)):
                yield Place(number, page, anchor)
            elif shape and shape.pages and not former_anchor and "" not in shape.hidden:
                yield Place(number, shape.pages[0], "")

    def has_own_quiz(self, place: Place) -> bool:
        """Whether the section shows a quiz as a card, or under a title."""
        quizzes = self.shapes[place.number].quizzes.values()
        shown = (quiz for quiz in quizzes if quiz.is_listed and quiz.display != Display.NONE)
        return any(quiz.section == place.anchor for quiz in shown)

    def describe_place(self, place: Place, question: Question) -> Passage:
        number, page, anchor = place
        shape = self.shapes[number]
        address, section = shape.page_address(number, page), shape.within.get(anchor, "")
        headings = dict((*shape.sections, *shape.optional))
        begins_page = shape.is_divided and section == page.id
        figures = [
            f"{address}#lab-{name}"
            for name, lab in shape.labs
            if lab == question.spec.get("lab") and f"lab-{name}" in page.anchors
        ]
        return Passage(
            title=page.title if begins_page else headings.get(section, page.title),
            url=f"{address}#{anchor}" if anchor else address,
            lesson=shape.find_host(anchor) or number,
            figure_url=next(iter(figures), ""),
        )

    def describe_lesson(self, place: Place) -> Passage | None:
        """An added page has no lesson of its own that readers know."""
        lesson = self.lessons[place.number]
        if lesson.stores_added_pages:
            return None
        url = reverse("lesson", args=[lesson.number])
        return Passage(title=lesson.title, url=url, lesson=lesson.number)
