"""Turns the lines of a route into steps, given the lessons that a site has published.

Instructors edit, withdraw, reorder and add lessons, and the route must survive all of that. A line
that names nothing is skipped. A page's line finds whichever page now holds that section. A
lesson in which no line finds anything contributes all of its main pages, unless the site knows that
the route's pages were deleted or moved.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from django.urls import reverse

from labs.catalog.studio.chapter import Chapter
from labs.exercises import registry
from labs.pages.cards import Card, in_course_order
from labs.pages.cards import Kind as CardKind
from labs.runs import known_labs
from labs.studio import library
from labs.studio.incidents.files import OWN_SHOP, OWN_SHOP_TITLE, load_library
from labs.studio.ladder import list_chapters
from labs.users import AnyUser
from lessons.content.course_files import is_built_in
from lessons.content.pages import Page
from lessons.content.quiz_display import Display, make_title
from lessons.content.reader_text import QUESTION_S
from lessons.content.route_lines import Kind, Line
from lessons.course.outlines import Shape, load_open_shape, load_shape
from lessons.models import Lesson
from lessons.questions.registry import is_quick
from lessons.routes.additions import update_lines
from lessons.routes.files import Route

CHALLENGE_S = 240  # for a question that needs a lab, an editor or the studio
TASK_KINDS: tuple[CardKind, ...] = ("lab", "exercise", "brief", "incident")
EVERYTHING = Route(slug="", title="", summary="", other_lessons="all")


@dataclass(frozen=True, slots=True, kw_only=True)
class Outline:
    """A published lesson, in a form by which steps can be cached."""

    number: str
    version: str  # changes whenever the shape does
    shape: Shape = field(compare=False)
    title: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    line: Line
    title: str
    url: str
    minutes: int
    lesson: str = ""  # its number; a lab, exercise or brief goes with the step before it
    page: Page | None = None  # the page itself, or the one that a quiz stands on
    display: str = Display.CARD  # of a quiz, which otherwise is a step only where a line names it
    host: str = ""  # the number of the lesson to which a class has added the page

    @property
    def listed_in(self) -> str:
        """The number of the lesson under which readers find it."""
        return self.host or self.lesson

    @property
    def kind(self) -> Kind:
        return self.line.kind

    @property
    def name(self) -> str:
        return self.line.name

    @property
    def chapter(self) -> Chapter | None:
        """What makes its brief a chapter of the student's shop."""
        brief = library.briefs().get(self.name) if self.kind == "brief" else None
        return (brief.chapter or None) if brief else None


def outline_open_pages(user: AnyUser, lessons: Iterable[Lesson]) -> tuple[Outline, ...]:
    """Without the pages that are held back from this user."""
    published = (lesson for lesson in lessons if lesson.published)
    return tuple(make_outline(lesson, load_open_shape(user, lesson)) for lesson in published)


def outline_lessons(lessons: Iterable[Lesson]) -> tuple[Outline, ...]:
    return tuple(make_outline(lesson, load_shape(lesson)) for lesson in lessons if lesson.published)


def make_outline(lesson: Lesson, shape: Shape) -> Outline:
    assert lesson.published is not None
    history = (lesson.forwards, lesson.route_additions, lesson.added_after)
    version = (lesson.published.sha256, *history, *sorted(shape.hidden))
    return Outline(number=lesson.number, version=repr(version), shape=shape, title=lesson.title)


@lru_cache(maxsize=32)
def list_steps(route: Route, course: tuple[Outline, ...]) -> tuple[Step, ...]:
    """Each step once, in the order of the route. `course` is in the site's order."""
    shapes = {lesson.number: lesson.shape for lesson in course}
    lines = list(update_lines(route, shapes))
    vacated = find_vacated_lessons(route.lines, shapes)
    steps = list(follow_lines(lines, course, vacated))
    if route.other_lessons != "none":
        named = vacated | {step.lesson for step in steps if step.kind == "page"}
        for lesson in course:
            if lesson.number not in named and (route == EVERYTHING or not lesson.shape.hosts):
                whole = list_whole_lesson(lesson, optional=route.other_lessons == "all")
                steps += whole if route == EVERYTHING else drop_cardless(whole)
        order = {lesson.number: n for n, lesson in enumerate(course)}
        steps.sort(key=lambda step: order.get(step.lesson, -1))
    unique: dict[Line, Step] = {}
    for step in steps:
        unique.setdefault(step.line, step)
    return tuple(unique.values())


def list_edition_pages(former: Route, course: tuple[Outline, ...]) -> list[Step]:
    """The pages of a former edition. A lesson that the site has added is no part of it."""
    if any(line.kind == "page" for line in former.lines):
        steps = list_steps(replace(former, other_lessons="none"), course)
    else:
        steps = tuple(step for step in list_steps(former, course) if is_built_in(step.lesson))
    return [step for step in steps if step.kind == "page"]


def find_vacated_lessons(lines: Sequence[Line], shapes: Mapping[str, Shape]) -> set[str]:
    """Finds the lessons in which a page of these lines has been deleted or moved."""
    pages = (line.name.partition("/") for line in lines if line.kind == "page")
    return {number for number, _, id in pages if number in shapes and id in shapes[number].moved}


def follow_lines(
    lines: Sequence[Line], course: Sequence[Outline], vacated: set[str]
) -> Iterator[Step]:
    """Labs, exercises and briefs are left out together with the lesson that they follow."""
    lessons = {lesson.number: lesson for lesson in course}
    found = {line: find_step(line, course) for line in lines}
    intact = vacated | {step.lesson for step in found.values() if step and step.kind == "page"}
    number = ""
    for line in lines:
        step = found[line]
        if line.kind == "page":
            number = line.name.partition("/")[0]
            if lesson := lessons.get(number):
                main = [page for page in lesson.shape.pages if not page.optional]
                pages = [step.page] if step and step.page else [] if number in intact else main
                for page in pages:
                    yield from drop_cardless(list_page_steps(lesson, page, quick_only=True))
        elif step and (step.lesson or not number or number in lessons):
            yield replace(step, lesson=step.lesson or number)


def drop_cardless(steps: Iterable[Step]) -> Iterator[Step]:
    return (step for step in steps if step.display == Display.CARD)


def find_step(line: Line, course: Sequence[Outline]) -> Step | None:
    if line.kind == "page":
        number, _, id = line.name.partition("/")
        for lesson in course:
            if lesson.number == number and (page := lesson.shape.page_of(id)):
                return make_page_step(lesson, page)
        return None
    if line.kind == "quiz":
        places = ((lesson, page) for lesson in course for page in lesson.shape.pages)
        found = (
            make_quiz_step(one, page, line.name)
            for one, page in places
            if line.name in page.quizzes
        )
        return next(found, None)
    card = list_cards(line.kind).get(line.name)
    return make_card_step(card) if card else None


def list_whole_lesson(lesson: Outline, optional: bool) -> Iterator[Step]:
    """Its pages and quizzes, whatever Practice lists under it, and last its chapter. Only the
    chapter in which students meet their shop follows the first page, and only the night at that
    shop comes after a chapter.
    """
    cards = (card for kind in TASK_KINDS for card in list_cards(kind).values())
    own = (card for card in cards if card.listing.lesson == lesson.number)
    tasks = [replace(make_card_step(card), lesson=lesson.number) for card in own]
    opening = [step for step in tasks if step.line == Line("brief", list_chapters()[0].slug)]
    pages = (page for page in lesson.shape.pages if optional or not page.optional)
    for position, page in enumerate(pages):
        yield from list_page_steps(lesson, page, quick_only=False)
        if position == 0:
            yield from opening
    others = (step for step in tasks if step not in opening)
    night = Line("incident", OWN_SHOP)
    yield from sorted(others, key=lambda step: (step.line == night, step.chapter is not None))


def list_page_steps(lesson: Outline, page: Page, quick_only: bool) -> Iterator[Step]:
    yield make_page_step(lesson, page)
    for name in page.quizzes:
        if not quick_only or is_mostly_quick(lesson.shape.quizzes[name].types):
            yield make_quiz_step(lesson, page, name)


def is_mostly_quick(types: Sequence[str]) -> bool:
    return 2 * sum(map(is_quick, types)) >= len(types)


def name_page(number: str, page: Page) -> Line:
    return Line("page", f"{number}/{page.id}")


def make_page_step(lesson: Outline, page: Page) -> Step:
    return Step(
        line=name_page(lesson.number, page),
        title=page.title,
        url=lesson.shape.page_address(lesson.number, page),
        minutes=max(1, page.minutes),
        lesson=lesson.number,
        page=page,
        host=lesson.shape.hosts.get(page.id, ""),
    )


def make_quiz_step(lesson: Outline, page: Page | None, name: str) -> Step:
    quiz = lesson.shape.quizzes[name]
    question_s = QUESTION_S if is_mostly_quick(quiz.types) else CHALLENGE_S
    return Step(
        line=Line("quiz", name),
        title=quiz.title or make_title(name),
        url=reverse("quizzes:quiz", args=[name]),
        minutes=max(1, round(quiz.size * question_s / 60)),
        display=quiz.display,
        lesson=lesson.number,
        page=page,
        host=lesson.shape.find_host(quiz.section),
    )


def make_card_step(card: Card) -> Step:
    line = Line(card.kind, card.slug)
    return Step(line=line, title=card.title, url=card.url, minutes=card.listing.minutes)


@lru_cache
def list_cards(kind: CardKind) -> dict[str, Card]:
    """By slug, in the order of the course."""
    if kind == "lab":
        view, rows = "labs:lab", [(one.slug, one.title, one.lessons) for one in known_labs.listed()]
    elif kind == "exercise":
        found = map(registry.find, (*registry.exercises(), *registry.bugs()))
        view, rows = "exercises:editor", [(one.slug, one.title, one.lessons) for one in found]
    elif kind == "incident":
        rows = [(slug, one.title, ()) for slug, one in load_library().items()]
        view, rows = "oncall:incident", [*rows, (OWN_SHOP, OWN_SHOP_TITLE, ())]
    else:
        view, rows = "studio:brief", [(*one, ()) for one in library.list_titles().items()]
    cards = (
        Card(
            kind=kind,
            slug=slug,
            url=reverse(view, args=[slug]),
            title=title,
            summary="",
            lessons=lessons,
        )
        for slug, title, lessons in rows
    )
    return {card.slug: card for card in in_course_order(cards)}


def load_cards() -> None:
    """Reading the tasks takes a second, which the first student after a start must not wait for."""
    for kind in TASK_KINDS:
        list_cards(kind)


def count_minutes(steps: Sequence[Step]) -> int:
    """A page's minutes include the quizzes that it shows, which must not count twice."""
    pages = {step.line for step in steps if step.kind == "page"}
    return sum(
        step.minutes
        for step in steps
        if step.display == Display.NONE
        or not (step.kind == "quiz" and step.page and name_page(step.lesson, step.page) in pages)
    )
