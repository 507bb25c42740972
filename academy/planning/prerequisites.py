"""Finds the entries of a plan that rely on a page which is missing or comes too late.

Most entries need the pages that teach their concepts. A question from the bank needs the pages that
it names, because those are what it was drawn by. An optional quiz needs nothing until it is
required or graded, because a plan gets the checks of its pages unasked and keeps them when they
move.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from academy.planning.catalogue import Course, find_material
from academy.planning.terms import Entry, Term, TermWeek
from labs.studio.dealt import pools
from labs.studio.ladder import list_chapters
from lessons.concepts import own_concepts
from lessons.content.route_lines import Line
from lessons.item_bank.selection import map_sections
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Question, Quiz
from lessons.routes.checks import find_gaps


@dataclass(frozen=True, slots=True, kw_only=True)
class Prerequisite:
    """A page that should come before `entry`, which is the first to need it."""

    entry: Entry
    others: list[str]  # the keys of later entries that lack it too
    week: TermWeek
    concepts: list[str]  # the names of those that the entry needs from the page, if known
    key: str  # of the entry that has the page, or under which it can be added
    title: str
    later_week: TermWeek | None  # None if the plan lacks the page


def list_prerequisites(term: Term, course: Course) -> list[Prerequisite]:
    """In the order of the plan."""
    concepts = {one.slug: one for one in own_concepts.list_concepts()}
    places: dict[Line, tuple[Entry, TermWeek]] = {}
    for week in term.weeks:
        for entry in week.entries:
            for step in entry.steps:
                places.setdefault(step.line, (entry, week))
    quiz_names = [step.name for step in term.steps if step.kind == "quiz"]
    quizzes = list(Quiz.objects.filter(name__in=quiz_names))
    needed: dict[tuple[Line, str], dict[str, None]] = defaultdict(dict)
    topics = load_topics(quizzes)
    if any(entry.can_deal and entry.schedule for entry in term.entries):
        topics[str(DEALT)] = [(pools.SLUG, slug) for slug in list_shop_concepts()]
    for gap in find_gaps(term.steps, list(concepts.values()), course, topics):
        needed[gap.step.line, gap.page][concepts[gap.concept].name] = None
    for line, page in find_unread_pages(term, quizzes):
        needed.setdefault((line, page), {})
    positions = {line: position for position, line in enumerate(places)}

    found: dict[str, Prerequisite] = {}
    for line, page in sorted(needed, key=lambda need: positions[need[0]]):
        entry, week = places[line]
        later, later_week = places.get(Line("page", page), (None, None))
        material = find_material("page", page, course)
        is_spare_check = entry.kind == "quiz" and entry.status == "optional"
        if material is None or later is entry or is_spare_check:
            continue
        if first := found.get(page):
            if entry.key not in (first.entry.key, *first.others):
                first.others.append(entry.key)
        else:
            found[page] = Prerequisite(
                entry=entry,
                others=[],
                week=week,
                concepts=list(needed[line, page]),
                key=later.key if later else f"page:{page}",
                title=f"{material.lesson} {material.title}",
                later_week=later_week,
            )
    return list(found.values())


def list_shop_concepts() -> list[str]:
    """A brief for marks can call for any move that a chapter of the shop has taught."""
    return [slug for brief in list_chapters() if brief.chapter for slug in brief.chapter.concepts]


def find_unread_pages(term: Term, quizzes: Sequence[Quiz]) -> Iterator[tuple[Line, str]]:
    """Pairs of a quiz and a page that does not precede it, but that a borrowed question needs."""
    borrowed = {quiz.line: sorted(quiz.borrowed_uids) for quiz in quizzes if quiz.borrowed_uids}
    if not borrowed:
        return
    questions = Question.objects.filter(uid__in=set().union(*borrowed.values()))
    sections, pages = dict(questions.values_list("uid", "pages")), map_sections()
    seen: set[Line] = set()
    for step in term.steps:
        seen.add(step.line)
        for uid in borrowed.get(step.line, ()):
            for section in sections.get(uid, ()):
                if (page := pages.get(section)) and Line("page", page) not in seen:
                    yield step.line, page


def load_topics(quizzes: Sequence[Quiz]) -> dict[str, list[tuple[str, str]]]:
    """By quiz: pairs of one of its own questions and a concept that the question is about."""
    uids = {quiz.name: sorted(quiz.uids - quiz.borrowed_uids) for quiz in quizzes}
    questions = Question.objects.filter(uid__in=set().union(*uids.values()))
    topics = dict(questions.values_list("uid", "current__concepts"))
    return {
        name: [(uid, slug) for uid in own for slug in topics.get(uid) or ()]
        for name, own in uids.items()
    }
