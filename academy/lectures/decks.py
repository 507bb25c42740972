"""The deck of a lesson's page, and the way from one slide to the next.

No deck is stored. Each request builds it from what the class may read at that moment, so a page
that is withdrawn, or a question that becomes private, also leaves a lecture that has begun.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from academy.classes.models import SchoolClass
from academy.lectures.slides import Pool, Slide, make_slides
from academy.planning.class_reader import ClassReader
from academy.planning.terms import load_term
from academy.quizzes.inline import questions
from lessons.access import readers
from lessons.content import layout
from lessons.content.blocks import QuizBlock
from lessons.content.pages import Page
from lessons.content.quiz_display import Display
from lessons.course.outlines import load_shape
from lessons.models import Lesson
from lessons.pages.views import get_source


@dataclass(frozen=True, slots=True, kw_only=True)
class Deck:
    reader: ClassReader
    lesson: Lesson
    page: Page
    parts: Sequence[layout.Part]
    slides: Sequence[Slide]  # from the title to the end

    @property
    def name(self) -> str:
        return f"{self.lesson.number}/{self.page.id}"

    @property
    def listed_in(self) -> Lesson:
        return readers.find_listing_lesson(self.reader, self.lesson, self.page)

    @property
    def url(self) -> str:
        return load_shape(self.lesson).page_address(self.lesson.number, self.page)

    @property
    def is_empty(self) -> bool:
        return len(self.slides) == 2

    @property
    def opening(self) -> Slide:
        """Imported slides bring their own title."""
        return self.slides[1] if self.slides[1].kind == "imported" else self.slides[0]

    def continues(self, earlier: Deck) -> bool:
        """Whether both pages are parts of one imported deck, which nothing should interrupt."""
        return self.opening.kind == "imported" and self.lesson == earlier.lesson

    def find_slide(self, key: str) -> Slide | None:
        return next((slide for slide in self.slides if slide.key == key), None)


def load_deck(school_class: SchoolClass | None, name: str) -> Deck | None:
    """For a page such as "8.5/election", or the first that the class reads of a lesson such as
    "8.5". None unless the class may read it now.
    """
    reader = ClassReader(school_class)
    found = find_page(reader, name)
    return build_deck(reader, *found) if found else None


def find_page(reader: ClassReader, name: str) -> tuple[Lesson, Page] | None:
    number, _, page_id = name.partition("/")
    lesson = readers.find_readable(reader, number)
    if lesson is None:
        return None
    if name == number:
        pages = reader.list_planned_pages(lesson)
    else:
        pages = [(lesson, page) for page in reader.list_open_pages(lesson) if page.id == page_id]
    return pages[0] if pages else None


def build_deck(reader: ClassReader, lesson: Lesson, page: Page) -> Deck:
    parts = layout.lay_out_pages(get_source(lesson), frozenset())[page.id]
    slides = make_slides(parts, load_pools(reader, parts))
    return Deck(reader=reader, lesson=lesson, page=page, parts=parts, slides=slides)


def load_pools(reader: ClassReader, parts: Sequence[layout.Part]) -> dict[str, list[Pool]]:
    """By the name of each quiz that the page shows, the candidates for each of its questions."""
    blocks = (part for part in parts if isinstance(part, QuizBlock))
    names = [block.name for block in blocks if block.display != Display.NONE and not block.exam]
    quizzes = questions.list_quizzes(names)
    versions = questions.load_readable(reader, {uid for quiz in quizzes for uid in quiz.uids})
    return {
        quiz.name: [
            tuple(versions[uid] for uid in pool if uid in versions)
            for pool in questions.list_pools(quiz)
        ]
        for quiz in quizzes
    }


def find_adjacent(deck: Deck, slide: Slide, offset: int) -> tuple[Deck, Slide] | None:
    """The next (1) or previous (-1) slide, which may be on another page."""
    index, last = deck.slides.index(slide) + offset, len(deck.slides) - 1
    neighbour = None if 0 < index < last else load_neighbour(deck, offset)
    if neighbour and offset > 0 and (index > last or neighbour.continues(deck)):
        return neighbour, neighbour.opening
    if neighbour and offset < 0 and deck.continues(neighbour):
        return neighbour, neighbour.slides[-2]
    if neighbour and index < 0:
        return neighbour, neighbour.slides[-1]
    return (deck, deck.slides[index]) if 0 <= index <= last else None


def load_neighbour(deck: Deck, offset: int) -> Deck | None:
    """The deck of the next (1) or previous (-1) page in the class's plan, or else in the lesson."""
    school_class = deck.reader.school_class
    term = load_term(school_class) if school_class else None
    steps = term.steps if term else ()
    names = [f"{step.lesson}/{step.page.id}" for step in steps if step.kind == "page" and step.page]
    if deck.name not in names:
        names = [f"{deck.lesson.number}/{page.id}" for page in load_shape(deck.lesson).pages]
    index = names.index(deck.name) + offset
    return load_deck(school_class, names[index]) if 0 <= index < len(names) else None
