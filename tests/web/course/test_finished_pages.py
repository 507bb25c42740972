"""An upgrade of the course makes no reader unfinished, and no finished item of a plan overdue."""

import re
import zipfile

import pytest

from academy.accounts.models import User
from academy.learning import paths
from academy.planning import terms
from academy.planning.catalogue import load_course
from academy.runtime.paths import ROOT
from lessons.content.course_files import is_built_in
from lessons.content.pages import divide
from lessons.content.route_lines import Line
from lessons.content.text import parse
from lessons.item_bank import question_store
from lessons.models import Lesson
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes.files import Route, list_routes
from lessons.search import indexing
from tests.web.course.course_text import LESSONS
from tests.web.planning.plan_steps import make_plan, write_lesson

pytestmark = pytest.mark.django_db
BACKUP = ROOT / "tests/compatibility/made_with_0.6.0/site.backup"
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", "\\": "\\"}  # of PostgreSQL's COPY


def list_released_sources():
    with zipfile.ZipFile(BACKUP) as archive:
        rows = archive.read("tables/lessons_lessonrevision.copy").decode().rstrip("\n").split("\n")
    written = (row.split("\t")[2] for row in rows)
    sources = (re.sub(r"\\(.)", lambda found: ESCAPES[found[1]], one) for one in written)
    return [source for source in sources if is_built_in(parse(source).matter.number)]


def make_reader(name, sections):
    """`sections` has the ids that were read, by the number of their lesson."""
    user = User.objects.create(username=name)
    for lesson in Lesson.objects.filter(number__in=sections):
        tracking.record_reading(user, lesson, sections[lesson.number])
    return user


def list_unread(user, route):
    path = paths.Path(user)
    pages = [step for step in path.list_steps_of(route) if step.kind == "page"]
    return [step.name for step in pages if not path.is_done(step)]


def list_unfinished_items(user):
    path, [term] = paths.Path(user), terms.list_terms(user, load_course())
    pages = [step for step in term.steps if step.kind == "page"]
    assert pages
    return [step.name for step in pages if not path.is_done(step)]


def make_route(name):
    return Route(slug="own", title="", summary="", lines=(Line("page", name),))


@pytest.mark.parametrize(
    ("change", "read"),
    [
        (("a=apq c",), "b"),
        (("a=apq c",), "a"),
        (("a c", "moved: {b: '#c'}\n"), "b"),
        (("a c", "moved: {b: '8.2#x'}\n"), "b"),
        (("a z c",), "b"),
    ],
)
@pytest.mark.parametrize("is_longer", [False, True])
def test_only_those_who_had_finished_a_page_have_finished_its_successor(change, read, is_longer):
    revisions.take_file(write_lesson("8.2", "x"))
    revisions.take_file(write_lesson("8.1", "a b=pq c"))
    alice, bob = make_reader("alice", {"8.1": read}), make_reader("bob", {})
    added = "## Added\n\nNew words.\n\n" * is_longer
    revisions.take_file(write_lesson("8.1", *change).replace("## c", f"{added}## c"))
    assert list_unread(alice, make_route(f"8.1/{read}")) == []
    assert len(list_unread(bob, make_route(f"8.1/{read}"))) == 1


@pytest.mark.full
def test_whatever_was_finished_in_0_6_0_stays_finished(taught, monkeypatch):
    monkeypatch.setattr(indexing, "index_lesson", lambda *_: None)  # neither holds any progress
    monkeypatch.setattr(question_store, "publish_quizzes", lambda *_: None)
    texts = [parse(source) for source in list_released_sources()]
    assert len(texts) == len(LESSONS)
    for source in list_released_sources():
        revisions.take_file(source)
    pages = {f"{text.matter.number}/{page.id}": page for text in texts for page in divide(text)}

    def read_pages(name, names):
        sections = {}
        for one in names:
            sections.setdefault(one.partition("/")[0], []).extend(pages[one].sections)
        return make_reader(name, sections)

    essentials = list_routes()["essentials"]
    assert len(essentials.former_editions) >= 2
    readers = [(read_pages(name, [name]), make_route(name)) for name in pages]
    readers += [
        (read_pages(f"edition {n}", [line.name for line in edition.pages]), essentials)
        for n, edition in enumerate(essentials.former_editions[:2])
    ]
    readers.append((read_pages("everything", pages), list_routes()["whole-module"]))
    students = []
    for first in range(3):  # so that no plan has the neighbours into which its pages are merged
        names = list(pages)[first::3]
        students.append(read_pages(f"student {first}", names))
        make_plan(taught(students[-1]), [[f"page {name}" for name in names]])
    students.append(read_pages("main", [name for name in pages if not pages[name].optional]))
    make_plan(taught(students[-1]), [[f"lesson {text.matter.number}" for text in texts]])

    for file in LESSONS:
        revisions.take_file(file.source)

    unread = {user.username: list_unread(user, route) for user, route in readers}
    unread |= {user.username: list_unfinished_items(user) for user in students}
    assert {name: left for name, left in unread.items() if left} == {}
