"""Turns a lesson's page into slides: a title, its figures, diagrams, tables and questions, an end.

No deck is stored. Each request builds it from what the class may read at that moment, so a page
that is withdrawn, or a question that comes under embargo, also leaves a lecture that has begun.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from academy.classes.models import SchoolClass
from academy.planning.class_reader import ClassReader
from academy.planning.terms import load_term
from academy.quizzes.inline import questions
from academy.quizzes.schedules.visibility import Use, Viewer
from lessons.access import readers
from lessons.content import diagrams, layout
from lessons.content.blocks import FigureBlock, LabBlock, NoteBlock, PictureBlock, QuizBlock
from lessons.content.pages import Page
from lessons.content.quiz_display import Display
from lessons.content.sections import plain
from lessons.content.text import Prose
from lessons.course.outlines import load_shape
from lessons.models import Lesson, QuestionVersion
from lessons.pages.views import get_source

Pool = tuple[QuestionVersion, ...]
DIAGRAM_OR_TABLE = re.compile(rf"{diagrams.FIGURE.pattern}|<table\b.*?</table>", re.DOTALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class Slide:
    kind: str
    key: str  # unique in its deck. Unlike a position, it survives the loss of another slide.
    title: str = ""
    part: LabBlock | FigureBlock | PictureBlock | None = None
    html: str = ""  # of a diagram or a table
    pool: Pool = ()  # the questions of which it asks one
    place: tuple[str, int] = ("", 0)  # of that question: its quiz and its slot

    @property
    def template(self) -> str:
        return f"lectures/slides/{self.kind}.html"


TITLE = Slide(kind="title", key="title", title="Title")
END = Slide(kind="end", key="end", title="End of this page")


@dataclass(frozen=True, slots=True, kw_only=True)
class Deck:
    reader: ClassReader
    lesson: Lesson
    page: Page
    parts: Sequence[layout.Part]
    slides: Sequence[Slide]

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
        return self.slides[1] is END

    def find_slide(self, key: str) -> Slide | None:
        return next((slide for slide in self.slides if slide.key == key), None)


def load_deck(school_class: SchoolClass | None, name: str) -> Deck | None:
    """For a page such as "8.5/election", or the first that the class reads of a lesson such as
    "8.5". None unless the class may read it now.
    """
    reader, (number, _, page_id) = ClassReader(school_class), name.partition("/")
    lesson = readers.find_readable(reader, number)
    if lesson is None:
        return None
    if name == number:
        pages = reader.list_planned_pages(lesson)
    else:
        pages = [(lesson, page) for page in reader.list_open_pages(lesson) if page.id == page_id]
    return build_deck(reader, *pages[0]) if pages else None


def build_deck(reader: ClassReader, lesson: Lesson, page: Page) -> Deck:
    parts = layout.lay_out_pages(get_source(lesson), frozenset())[page.id]
    pools = load_pools(reader, parts)
    slides = number_slides([slide for part in parts for slide in make_slides(part, pools)])
    return Deck(reader=reader, lesson=lesson, page=page, parts=parts, slides=(TITLE, *slides, END))


def load_pools(reader: ClassReader, parts: Sequence[layout.Part]) -> dict[str, list[Pool]]:
    """By the name of each quiz that the page shows, the candidates for each of its questions."""
    blocks = (part for part in parts if isinstance(part, QuizBlock))
    names = [block.name for block in blocks if block.display != Display.NONE and not block.exam]
    quizzes = questions.list_quizzes(names)
    versions = questions.load_readable(reader, {uid for quiz in quizzes for uid in quiz.uids})
    allowed = versions.keys() - Viewer().find_hidden(Use.PUBLIC)
    return {
        quiz.name: [
            tuple(versions[uid] for uid in pool if uid in allowed)
            for pool in questions.list_pools(quiz)
        ]
        for quiz in quizzes
    }


def make_slides(part: layout.Part, pools: Mapping[str, list[Pool]]) -> Iterator[Slide]:
    match part:
        case LabBlock() | FigureBlock() | PictureBlock():
            key = f"{part.kind}-{part.name}"
            yield Slide(kind="figure", key=key, title=plain(part.caption), part=part)
        case Prose() | NoteBlock():
            for html in DIAGRAM_OR_TABLE.findall(part.html):
                kind = "table" if html.startswith("<table") else "diagram"
                yield Slide(kind=kind, key=kind, html=html)
        case QuizBlock():
            for slot, pool in enumerate(pools.get(part.name, ()), 1):
                if pool:
                    key = f"quiz-{part.name}-{slot}"
                    yield Slide(kind="question", key=key, pool=pool, place=(part.name, slot))


def number_slides(slides: Sequence[Slide]) -> Iterator[Slide]:
    """Gives each a title such as "Question 2", and tells apart those that have the same key."""
    kinds, keys = Counter[str](), Counter[str]()
    for slide in slides:
        kinds[slide.kind] += 1
        keys[slide.key] += 1
        title = f"{slide.kind.capitalize()} {kinds[slide.kind]}: {slide.title}".removesuffix(": ")
        yield replace(slide, key=f"{slide.key}:{keys[slide.key]}", title=title)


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
