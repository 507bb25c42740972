"""Summarises a lesson's pages, sections, labs and guides as its shape. A page about the whole
course needs the shapes of all lessons.

Reading a text takes half a second, and all of them several, so what came out is kept beside the
texts: a site that was just started has it for the first who logs in.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from functools import lru_cache
from typing import Any

from django.urls import reverse

from labs.users import AnyUser
from lessons.access import readers
from lessons.content.blocks import GuideBlock
from lessons.content.links import name_link_targets
from lessons.content.pages import Page, divide, section_at
from lessons.content.quiz_display import Display, is_listed
from lessons.content.reader_text import minutes_of
from lessons.content.sections import plain
from lessons.content.text import Text, parse
from lessons.models import Lesson, LessonRevision, LessonShape, Quiz

# of what is kept; another one is read anew. Raise it when the same text comes to another shape
FORM = 9


@dataclass(frozen=True, slots=True, kw_only=True)
class QuizShape:
    title: str
    section: str
    size: int  # how many questions an attempt asks
    types: list[str]  # one for each of its questions
    display: str = Display.CARD

    @property
    def is_listed(self) -> bool:
        return is_listed(self.display, self.title)


@dataclass(frozen=True, slots=True, kw_only=True)
class PredictionShape:
    """A question that a guide asks before the reader sees what happens."""

    guide: str  # its key
    lab: str  # the name of the lab block
    question: str
    action: str  # what the reader does to find out
    choices: list[str]
    right: list[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Shape:
    """Pairs are (id, words), in reading order."""

    sections: tuple[tuple[str, str], ...]  # headings of the second level
    optional: tuple[tuple[str, str], ...]  # those after the end of the lesson, not in `sections`
    within: Mapping[str, str]  # any heading -> the section it stands in
    labs: tuple[tuple[str, str], ...]  # (name of the block, slug of the lab)
    guides: tuple[tuple[str, str], ...]
    minutes: Mapping[str, int]  # by section
    pages: tuple[Page, ...]  # at least one
    moved: Mapping[str, str]  # ids that the text no longer has -> "8.3#range" or "#range"
    quizzes: Mapping[str, QuizShape]  # by name
    predictions: Mapping[str, PredictionShape]  # by `GuideStep.key`
    unread_line: int = 0  # the first that the parser skips, in a text of an earlier release
    route_additions: Mapping[str, list[str]] = field(default_factory=dict)  # as `Lesson` has them
    hosts: Mapping[str, str] = field(default_factory=dict)  # likewise
    # What `load_open_shape` has left out for one reader: when pages open, by id, and their anchors.
    held: Mapping[str, readers.Opening] = field(default_factory=dict)
    hidden: frozenset[str] = frozenset()

    @property
    def is_divided(self) -> bool:
        """Whether the lesson has an overview and pages, or is shown whole."""
        if self.hosts:  # even a single added page is shown as a page of its host
            return all(page.id for page in self.pages)
        return len(self.pages) + len(self.held) > 1 or bool(self.pages and self.hidden)

    @property
    def link_targets(self) -> set[str]:
        return name_link_targets(self.within, dict(self.labs), self.moved)

    def find_host(self, anchor: str) -> str:
        """The number of the lesson that lists this anchor's page, if that is an added page."""
        page = self.page_of(anchor) if self.hosts else None
        return self.hosts.get(page.id, "") if page else ""

    def page_of(self, anchor: str) -> Page | None:
        """The page that has this heading, `lab-NAME`, `guide-KEY` or footnote."""
        return next((page for page in self.pages if anchor in page.anchors), None)

    def find_quiz_page(self, name: str) -> Page:
        """The first page also has the text before the first heading."""
        return self.page_of(self.quizzes[name].section) or self.pages[0]

    def list_inline_quizzes(self, page: Page) -> list[str]:
        is_first = page == self.pages[0]
        return [
            name
            for name, quiz in self.quizzes.items()
            if (is_first or quiz.section in page.anchors)  # so most quizzes need no search
            and quiz.display == Display.INLINE
            and self.find_quiz_page(name) == page
        ]

    def address(self, number: str, anchor: str = "") -> str:
        """The URL of an anchor or a page's id in this lesson, which has this number. Any other
        anchor goes to the overview, which forwards those that have moved.
        """
        page = self.page_of(anchor) if self.is_divided else None
        if page is None:
            return reverse("lesson", args=[number], fragment=anchor or None)
        return _reverse_page(number, page.id, None if anchor == page.id else anchor)

    def page_address(self, number: str, page: Page) -> str:
        return self.address(number, page.id if self.is_divided else "")


@lru_cache(maxsize=4096)
def _reverse_page(number: str, page_id: str, fragment: str | None) -> str:
    return reverse("lesson_page", args=[number, page_id], fragment=fragment)


def load_shape(lesson: Lesson) -> Shape:
    """Returns the shape of the published text. The source may be deferred, because it is fetched
    only if nobody has parsed this text yet.
    """
    assert lesson.published is not None
    return add_history(load_revision_shape(lesson.published), lesson)


def load_revision_shape(revision: LessonRevision) -> Shape:
    cached = _get_cache_slot(revision.sha256)
    if not cached:
        row = LessonShape.objects.filter(sha256=revision.sha256, form=FORM).first()
        if row is None:
            data = asdict(build_shape(parse(revision.source)))
            del data["held"], data["hidden"], data["route_additions"], data["hosts"]
            row, _ = LessonShape.objects.update_or_create(
                sha256=revision.sha256, defaults={"form": FORM, "data": data}
            )
        cached.append(decode_shape(row.data))
    return cached[0]


def add_history(shape: Shape, lesson: Lesson) -> Shape:
    """Adds what the site has recorded about the lesson's earlier and added pages."""
    if not (lesson.forwards or lesson.route_additions or lesson.added_after):
        return shape
    moved = {**lesson.forwards, **shape.moved}
    return replace(shape, moved=moved, route_additions=lesson.route_additions, hosts=lesson.hosts)


def load_open_shape(user: AnyUser, lesson: Lesson) -> Shape:
    """Returns the shape without the pages that the user's plans still hold back."""
    shape = load_shape(lesson)
    held = readers.find_held_pages(user, lesson, shape.pages)
    if not held:
        return shape
    hidden = readers.list_anchors(held, shape.pages)

    def keep_open(pairs: tuple[tuple[str, str], ...], prefix: str = "") -> Any:
        return tuple(pair for pair in pairs if prefix + pair[0] not in hidden)

    return replace(
        shape,
        sections=keep_open(shape.sections),
        optional=keep_open(shape.optional),
        within={id: section for id, section in shape.within.items() if id not in hidden},
        labs=keep_open(shape.labs, "lab-"),
        guides=keep_open(shape.guides, "guide-"),
        pages=tuple(page for page in shape.pages if page not in held),
        quizzes={name: one for name, one in shape.quizzes.items() if one.section not in hidden},
        predictions={
            key: one for key, one in shape.predictions.items() if f"guide-{one.guide}" not in hidden
        },
        held={page.id: opening for page, opening in held.items() if opening},
        hidden=hidden,
    )


def list_hidden_anchors(user: AnyUser, lesson: Lesson) -> frozenset[str]:
    """Those of the pages that are held back. It loads no shape unless the user waits for one."""
    is_waiting = readers.is_waiting(user, lesson) and lesson.published_id is not None
    return load_open_shape(user, lesson).hidden if is_waiting else frozenset()


def may_read_quiz(user: AnyUser, quiz: Quiz) -> bool:
    """Whether the page on which it stands is open to the user. That of a task stands on none."""
    lesson = quiz.lesson
    if lesson is None:
        return True
    hidden = list_hidden_anchors(user, lesson)
    place = load_shape(lesson).quizzes.get(quiz.name) if hidden else None
    return readers.may_read(user, lesson) and not (place and place.section in hidden)


def load_shapes() -> dict[str, Shape]:
    """Returns the shape of every published lesson, by its number."""
    return {lesson.number: load_shape(lesson) for lesson in readers.list_published()}


def list_cut_short() -> list[tuple[Lesson, int]]:
    """The published lessons that the parser does not read whole, each with the line to correct."""
    lines = ((lesson, load_shape(lesson).unread_line) for lesson in readers.list_published())
    return [(lesson, line) for lesson, line in lines if line]


@lru_cache(maxsize=256)
def _get_cache_slot(sha256: str) -> list[Shape]:
    """Returns the list that caches the shape of this text, which is empty at first."""
    return []


def decode_shape(data: Mapping[str, Any]) -> Shape:
    pairs: dict[str, Any] = {
        name: tuple((id, words) for id, words in data[name])
        for name in ("sections", "optional", "labs", "guides")
    }
    pages = tuple(
        Page(**page | {name: tuple(page[name]) for name in ("sections", "quizzes", "anchors")})
        for page in data["pages"]
    )
    maps = {name: data[name] for name in ("within", "minutes", "moved", "unread_line")}
    quizzes = {name: QuizShape(**quiz) for name, quiz in data["quizzes"].items()}
    predictions = {
        key: PredictionShape(**prediction) for key, prediction in data["predictions"].items()
    }
    return Shape(pages=pages, quizzes=quizzes, predictions=predictions, **maps, **pairs)


def build_shape(text: Text) -> Shape:
    within, here = {}, ""
    for heading in text.outline:
        if heading.level == 2:
            here = heading.id
        within[heading.id] = here
    guides = tuple(
        (part.key, plain(part.title)) for part in text.parts if isinstance(part, GuideBlock)
    )
    return Shape(
        sections=tuple((heading.id, heading.text) for heading in text.main_sections),
        optional=tuple((heading.id, heading.text) for heading in text.optional_sections),
        within=within,
        labs=tuple((block.name, block.lab) for block in text.labs),
        guides=guides,
        minutes=minutes_of(text),
        pages=divide(text),
        moved=dict(text.matter.moved),
        unread_line=min((problem.line for problem in text.unread), default=0),
        predictions={
            step.key: PredictionShape(
                guide=part.key,
                lab=part.name,
                question=plain(step.question),
                action=plain(step.html),
                choices=[plain(choice.html) for choice in step.choices],
                right=[plain(choice.html) for choice in step.choices if choice.right],
            )
            for part in text.parts
            if isinstance(part, GuideBlock)
            for step in part.steps
            if step.choices
        },
        quizzes={
            quiz.name: QuizShape(
                title=plain(quiz.title),
                section=section_at(text, quiz.line),
                size=quiz.size,
                display=quiz.display,
                types=[question.type for question in quiz.questions],
            )
            for quiz in text.quizzes
        },
    )
