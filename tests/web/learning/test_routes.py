"""Routes and the Next button: first on three small lessons, then on the course."""

import re
from dataclasses import replace

import pytest
from django.contrib.auth.models import AnonymousUser
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from academy.accounts import guests
from academy.accounts.models import User
from academy.exercises.models import Achievement
from academy.learning.models import RouteChoice
from academy.learning.paths import Path
from labs.exercises import registry
from labs.runs import known_labs
from labs.studio import library
from lessons.content import concepts
from lessons.content.concepts import Concept
from lessons.content.route_lines import Line
from lessons.content.text import parse
from lessons.course import modules
from lessons.models import Lesson, Question, Quiz, SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes import checks, files
from lessons.routes import steps as steps_module
from lessons.routes.files import Edition
from lessons.routes.steps import count_minutes, list_steps
from tests.course import put_course
from tests.studio_cases import pass_brief
from tests.web.course.course_text import LESSONS
from tests.web.learning.small_course import (
    BUILD,
    END,
    ESSENTIALS,
    find_links,
    make_route,
    next_on,
    publish_small_course,
    submit_blank,
    walk,
    write_first,
    write_lesson,
)

FIRST = [
    "/lessons/9.1/page/a/",
    "/quizzes/check-9-1/",
    "/lessons/9.1/page/c/",
    "/quizzes/labs-9-1/",
    "/labs/tickets/",
    "/exercises/echo/",
]
SECOND = ["/lessons/9.2/page/a/", "/lessons/9.2/page/c/"]
THIRD = ["/lessons/9.3/page/a/", "/lessons/9.3/page/b/", "/studio/briefs/shop/"]


@pytest.fixture
def lessons(db, monkeypatch):
    return publish_small_course(monkeypatch)


def test_an_overview_gives_the_minutes_of_the_readers_route(client, lessons):
    text = write_lesson("9.2", a="word " * 900, b="word " * 900)
    lesson = revisions.take_file(text)[0]
    minutes = sum(step.minutes for step in Path(AnonymousUser()).list_pages("9.2"))
    assert minutes < lesson.minutes
    assert f"Lesson 9.2, about {minutes} minutes on your route<" in client.get("/lessons/9.2/").text
    assert f"Lesson 9.2, about {lesson.minutes} minutes<" in client.get("/lessons/9.2/all/").text


# --- Next ---


def test_next_leads_a_visitor_through_every_kind_of_step_and_previous_back(client, lessons):
    steps = walk(client)
    assert steps == FIRST + SECOND + THIRD
    for before, address in zip(["/lessons/9.1/", *steps], [*steps, END], strict=True):
        assert find_links(client.get(address).text, "prev") == [before]
    assert not User.objects.exists()


@pytest.mark.quick
def test_next_names_the_step_and_its_minutes(client, lessons):
    assert "Next: Check yourself, 1 min" in client.get(FIRST[0]).text
    assert re.search(r"Next: Echo.* \(exercise\), 10 min", client.get("/labs/tickets/").text)
    assert "Next: 9.2 Page a, 1 min" in client.get("/exercises/echo/").text


def test_next_is_at_the_top_of_a_result(as_user, alice, lessons):
    address = submit_blank(alice, "check-9-1")
    result = as_user(alice).get(address).text
    assert result.index('rel="next"') < result.index("<article")
    assert next_on(as_user(alice), address) == FIRST[2]


@pytest.mark.quick
def test_next_passes_over_a_private_quiz(client, lessons):
    Quiz.objects.filter(name="check-9-1").update(is_exam=True)
    Question.objects.update(is_private=True)
    assert next_on(client, FIRST[0]) == FIRST[2]
    assert find_links(client.get(FIRST[2]).text, "prev") == [FIRST[0]]


def test_a_page_offers_the_deeper_pages_whose_next_leads_back_to_the_route(client, lessons):
    page = client.get(SECOND[0]).text
    taken, deeper = page.split("2 more pages go deeper")
    assert "Your route: Essentials." in taken
    assert re.findall(r'data-sections="(\w)"', taken) == ["a", "c"]
    assert re.findall(r'data-sections="(\w)"', deeper) == ["b", "d"]
    assert 'Go deeper: <a href="/lessons/9.2/page/b/"' in page
    assert next_on(client, "/lessons/9.2/page/b/") == SECOND[1]
    assert next_on(client, "/lessons/9.2/page/d/") == THIRD[0]
    assert next_on(client, "/lessons/9.2/all/") == THIRD[0]


def test_a_card_is_optional_unless_the_readers_route_has_its_task(client, lessons):
    cards = "\n:::{exercise} unique-ids\n:::\n\n:::{brief} shop\n:::\n"
    revisions.take_file(write_lesson("9.3") + cards)

    def list_labels():
        return re.findall(r'gallery-facts"><span>([^<]+)', client.get("/lessons/9.3/all/").text)

    assert list_labels() == ["Optional exercise", "Design brief"]
    choose(client, "build")
    assert list_labels() == ["Exercise", "Optional design brief"]


def test_an_overview_leads_to_the_first_unread_page_of_the_route(as_user, client, alice, lessons):
    tracking.record_reading(alice, lessons[1], ["a"])
    assert next_on(client, "/lessons/9.2/") == SECOND[0]
    assert next_on(as_user(alice), "/lessons/9.2/") == SECOND[1]


def test_the_last_task_leads_to_the_final_only_after_the_last_page(as_user, alice, lessons):
    hers = as_user(alice)
    for number in ("9.1", "9.2"):
        hers.post(f"/lessons/{number}/read/")
        turn = Path(alice).find_turn(Line("brief", "shop"))
        assert turn.is_resuming and turn.url == next_on(hers, "/") != END
    hers.post("/lessons/9.3/read/")
    assert Path(alice).find_turn(Line("brief", "shop")).url == END


def test_a_task_off_the_route_leads_to_where_the_student_is(as_user, alice, lessons):
    tracking.record_reading(alice, lessons[0], ["a"])
    for address in ("/exercises/lock/", "/labs/raft/", "/studio/briefs/bank/"):
        assert next_on(as_user(alice), address) == FIRST[1]


@pytest.mark.parametrize(("address", "queries"), [(SECOND[0], 2), (FIRST[0], 3), (FIRST[5], 3)])
def test_the_route_costs_a_page_few_queries(as_user, alice, lessons, monkeypatch, address, queries):
    """The plans and the choice, and one for the exams beside a quiz."""
    client = as_user(alice)
    client.get(address)
    with CaptureQueriesContext(connection) as asked:
        client.get(address)
    count = len(asked)
    known = Path(alice)
    assert list(filter(known.is_open, known.steps))
    monkeypatch.setattr("academy.learning.paths.Path", lambda user, cookie, bookmark: known)
    with CaptureQueriesContext(connection) as asked:
        client.get(address)
    assert count - len(asked) == queries


# --- the home page ---


def test_the_lessons_on_the_home_page_add_up_to_the_route(client, lessons):
    revisions.take_file(write_lesson("9.2", a="word " * 900, b="word " * 900))
    listed = re.findall(r'course-minutes">(\d+) minutes', client.get("/").text)
    assert len(listed) == 3
    assert sum(map(int, listed)) == count_minutes(Path(AnonymousUser()).steps)


def test_a_look_at_a_later_lesson_does_not_move_the_next_step(as_user, alice, lessons):
    tracking.record_reading(alice, lessons[0], ["a"], at="a")
    tracking.record_reading(alice, lessons[2], ["a", "b"], at="b")
    assert next_on(as_user(alice), "/") == FIRST[1]


def test_next_does_not_return_to_a_skipped_check(as_user, alice, lessons):
    client = as_user(alice)
    tracking.record_reading(alice, lessons[0], ["a"])
    assert next_on(client, "/") == FIRST[1]
    tracking.record_visit(alice, lessons[0], section="c")
    assert next_on(client, "/") == FIRST[2]
    tracking.record_reading(alice, lessons[0], ["c"])
    Achievement.objects.create(user=alice, slug="echo", kind="holds")
    assert next_on(client, "/") == SECOND[0]


def test_a_skipped_task_holds_nobody_up_and_a_skipped_page_comes_last(as_user, alice, lessons):
    client = as_user(alice)
    tracking.record_reading(alice, lessons[0], ["c"])
    tracking.record_reading(alice, lessons[1], ["a", "c"])
    assert next_on(client, "/") == THIRD[0]
    tracking.mark_lesson_read(alice, lessons[2])
    assert next_on(client, "/") == THIRD[2]
    revisions.withdraw_lesson(lessons[2], 1, "")
    assert next_on(client, "/") == FIRST[0]


def test_the_home_page_resumes_a_page_at_its_first_unread_section(as_user, alice, lessons):
    revisions.take_file(write_first(marked=""))
    tracking.record_reading(alice, lessons[0], ["a"])
    assert next_on(as_user(alice), "/") == "/lessons/9.1/#b"


def test_a_section_that_is_split_later_does_not_move_the_next_step(as_user, alice, lessons):
    first = "".join(f"\nThe {n}th paragraph has enough words to be recognised.\n" for n in range(9))
    revisions.take_file(write_lesson("9.1", c=first))
    tracking.mark_lesson_read(alice, lessons[0])
    tracking.record_reading(alice, lessons[1], ["a"])
    revisions.take_file(write_lesson("9.1", c=f"\n## Cut {{#cut}}\n{first}"))
    assert SectionRead.objects.filter(section="cut").exists()
    assert next_on(as_user(alice), "/") == SECOND[1]


def test_the_end_says_what_was_shown_and_what_was_skipped(as_user, client, alice, lessons):
    for lesson in lessons:
        tracking.mark_lesson_read(alice, lesson)
    submit_blank(alice, "check-9-1")
    Achievement.objects.create(user=alice, slug="echo", kind="holds")
    shown, skipped = as_user(alice).get(END).text.split("Not done yet")
    assert "The end of Essentials" in shown
    assert re.findall(r"<b>(\d of \d)</b> (\w+)", shown) == [
        ("6 of 6", "pages"),
        ("1 of 2", "quizzes"),
        ("0 of 1", "lab"),
        ("1 of 1", "exercise"),
        ("0 of 1", "design"),
    ]
    links = re.findall('<li class="\\w+[^>]*>\\s*<a href="([^"]*)"', skipped)
    assert links == [FIRST[3], FIRST[4], THIRD[2]] and "Switch to Build" in skipped
    assert "Continue as a guest" in client.get(END).text


def test_whoever_read_the_former_pages_stays_finished(as_user, alice, bob, lessons, monkeypatch):
    former = make_route("", "page 9.1/c", "page 9.2/a").lines
    route = make_route("essentials", "page 9.1/a", "page 9.2/a", "page 9.2/b")
    editions = (Edition(pages=former), Edition(pages=make_route("", "page 9.3/a").lines))
    route = replace(route, former_editions=editions)
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": route}, ()))
    for user, lesson, section in (alice, 0, "c"), (alice, 1, "a"), (bob, 1, "a"):
        tracking.record_reading(user, lessons[lesson], sections={section})
    assert "1 of 3 pages read, 0 of 1 task done" in as_user(bob).get("/").text
    assert next_on(as_user(alice), "/") == END
    tracking.record_reading(alice, lessons[1], sections={"b"})
    assert [step.name for step in Path(alice).steps] == ["9.2/a", "9.2/b"]
    for address in "/", END:
        offer = as_user(alice).get(address).text.partition("New in Essentials")[2]
        assert re.findall('href="([^"]*)"', offer.partition("</section>")[0]) == FIRST[:2]


def test_a_page_that_a_site_split_off_stays_on_the_revised_route(lessons):
    former = make_route("", "page 9.2/a").lines
    Lesson.objects.filter(number="9.2").update(route_additions={"9.2/a a": ["9.2/b"]})
    later = make_route("", "page 9.2/c", "page 9.2/a").lines
    editions = (Edition(pages=former), Edition(pages=later))
    route = make_route("essentials", "page 9.2/a", "page 9.2/c", former_editions=editions)
    steps = Path(AnonymousUser()).list_steps_of(route)
    assert [step.name for step in steps] == ["9.2/a", "9.2/b", "9.2/c"]


@pytest.mark.parametrize(
    ("written", "editions"),
    [
        ("[]", []),
        ("[9.1/a, 9.1/b]", [["9.1/a", "9.1/b"]]),
        ("{0.5.0: [9.1/a], 2027: [9.1/b], empty: []}", [["9.1/a"], ["9.1/b"]]),
    ],
)
def test_former_pages_are_one_edition_or_several(tmp_path, written, editions):
    path = tmp_path / "short.yaml"
    path.write_text(f"title: Short\nsummary: Short.\nformer_pages: {written}\n")
    read = files.read_route(path).former_editions
    assert [[line.name for line in edition.pages] for edition in read] == editions


def test_an_edition_lacks_the_tasks_of_every_later_revision(tmp_path):
    path = tmp_path / "short.yaml"
    path.write_text(
        "title: Short\nsummary: Short.\nformer_pages: {1: [9.1/a], 2: [9.1/b]}\n"
        "tasks_added_after: {2: [brief: shop], 3: [exercise: echo]}\n"
    )
    read = files.read_route(path).former_editions
    assert [len(edition.pages) for edition in read] == [1, 1, 0]
    later = [sorted(line.name for line in edition.later_tasks) for edition in read]
    assert later == [["echo", "shop"], ["echo", "shop"], ["echo"]]


def pass_exercise(user, slug):
    Achievement.objects.create(user=user, slug=slug, kind=Achievement.Kind.HOLDS)


@pytest.mark.parametrize("other_lessons", ["none", "all"])
def test_later_tasks_are_optional_only_for_whoever_finished_without_them(
    alice, bob, lessons, monkeypatch, other_lessons
):
    tasks = make_route("", "exercise echo", "exercise broadcast").lines
    pages = make_route("", "page 9.1/a").lines if other_lessons == "none" else ()
    edition = Edition(later_tasks=frozenset(tasks))
    route = make_route("essentials", other_lessons=other_lessons, former_editions=(edition,))
    route = replace(route, lines=(*pages, *tasks))
    monkeypatch.setattr(steps_module, "is_built_in", lambda number: number == "9.1")

    def list_tasks(user):
        return [step.name for step in Path(user).list_steps_of(route) if step.kind == "exercise"]

    assert list_tasks(alice) == ["echo", "broadcast"]
    pass_exercise(bob, "echo")
    for user in alice, bob:
        tracking.record_reading(user, lessons[0], sections=set("abcd"))
    assert list_tasks(alice) == [] and list_tasks(bob) == ["echo", "broadcast"]
    pass_exercise(alice, "echo")
    assert list_tasks(alice) == ["echo"]
    assert [step.name for step in Path(alice).list_new_steps(route)] == ["broadcast"]


def test_a_finisher_keeps_a_design_that_the_route_has_lost(
    alice, bob, as_user, lessons, monkeypatch
):
    edition = files.read_route(files.FOLDER / "essentials.yaml").former_editions[2]
    edition = replace(edition, pages=make_route("", "page 9.1/a").lines)
    route = make_route("essentials", "page 9.1/a", "page 9.2/a", former_editions=(edition,))
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": route}, ()))
    tracking.record_reading(alice, lessons[0], sections=set("abcd"))
    for user in alice, bob:
        pass_brief(user, "shop", brief={"slug": "shop"})
    assert "<b>1 of 1</b> design accepted" in as_user(alice).get(END).text
    assert "first-night" not in [step.name for step in Path(alice).steps]
    assert "brief" not in [step.kind for step in Path(bob).steps]


# --- choosing a route ---


def choose(client, slug, query=""):
    return client.post(f"/path/routes/{query}", {"route": slug})["Location"]


def test_a_visitors_choice_needs_no_row_and_stays_with_them_as_a_guest(client, lessons):
    assert choose(client, "build", f"?next={SECOND[0]}") == SECOND[0]
    assert walk(client)[-2:] == ["/lessons/9.2/page/b/", "/exercises/unique-ids/"]
    assert not User.objects.exists() and not RouteChoice.objects.exists()
    client.post("/accounts/guest/")
    assert RouteChoice.objects.get(user__is_guest=True).route == "build"


def test_a_guests_choice_moves_to_an_account_that_has_none(alice, bob, lessons):
    RouteChoice.objects.create(user=bob, route="essentials")
    for user in (alice, bob):
        guest = guests.new_guest()
        RouteChoice.objects.create(user=guest, route="build")
        guests.adopt(guest, user)
    assert [Path(user).route for user in (alice, bob)] == [BUILD, ESSENTIALS]


def test_a_new_route_keeps_the_progress_and_begins_at_its_first_open_step(
    as_user, alice, bob, lessons
):
    client = as_user(alice)
    submit_blank(alice, "check-9-1")
    for lesson in lessons[:2]:
        tracking.mark_lesson_read(alice, lesson)
    choose(client, "build")
    assert "2 of 2 pages read, 1 of 3 tasks done" in client.get("/").text
    assert next_on(client, "/") == "/exercises/echo/"
    assert Path(bob).route == ESSENTIALS
    choose(client, "essentials")
    assert "4 of 6 pages read, 1 of 5 tasks done" in client.get("/").text


def test_an_unknown_route_and_a_foreign_address_are_ignored(client, lessons):
    assert choose(client, "gone") == "/path/routes/"
    assert choose(client, "essentials", "?next=//elsewhere.example/") == "/path/"
    client.cookies["route"] = "gone"
    assert "Stay on Essentials" in client.get("/path/routes/").text


# --- a site that has changed its lessons ---


def test_own_lessons_join_the_default_route_in_the_sites_order(client, lessons):
    own = revisions.take_file(write_lesson("9.4"))[0]
    modules.move_lesson(own.pk, -1)
    modules.move_lesson(lessons[1].pk, -1)
    added = [f"/lessons/9.4/page/{id}/" for id in "abc"]
    assert walk(client) == SECOND + FIRST + added + THIRD


def test_a_withdrawn_lesson_is_skipped_with_its_tasks(client, lessons):
    revisions.withdraw_lesson(lessons[0], 1, "")
    assert walk(client) == SECOND + THIRD


def test_a_route_survives_other_page_marks_and_other_ids(client, lessons):
    revisions.take_file(write_first(marked=""))
    revisions.take_file(write_lesson("9.2", marked="ab"))
    revisions.take_file(re.sub(r"\b([ab])(?=[}:])", r"new-\1", write_lesson("9.3")))
    assert walk(client) == [
        *("/lessons/9.1/", FIRST[1], *FIRST[3:]),
        *("/lessons/9.2/page/a/", "/lessons/9.2/page/b/"),
        *(f"/lessons/9.3/page/{id}/" for id in ("new-a", "new-b")),
        THIRD[2],
    ]


# --- files and their check ---


def test_a_sites_own_route_is_read_and_a_broken_one_is_reported(tmp_path, monkeypatch):
    (tmp_path / "routes").mkdir()
    written = "title: Short\nsummary: Brief.\nsteps:\n  - page: 8.0/stops\n"
    (tmp_path / "routes/short.yaml").write_text(written)
    (tmp_path / "routes/essentials.yaml").write_text(written.replace("page", "video"))
    monkeypatch.setattr(files, "lesson_folders", lambda: (tmp_path,))
    routes, [fault] = files.read_folders.__wrapped__()
    assert routes["short"].lines == (Line("page", "8.0/stops"),)
    assert routes["essentials"].title == "Essentials" and "'video'" in fault


@pytest.mark.parametrize(
    ("lines", "problem"),
    [
        (["page 9.1/c"], "lock on page 9.1/c needs majority, but its page 9.1/b does not come"),
        (["page 9.1/c", "page 9.1/b"], "lock on page 9.1/c needs majority"),
        (["page 9.1/a"], "q-votes in quiz check-9-1 asks about majority"),
        (["exercise raft-election", "page 9.1/b"], "exercise raft-election needs majority"),
        (["brief shop-5", "page 9.1/b"], "brief shop-5 needs majority, but its page 9.1/b does"),
        (["brief shop-8"], "brief shop-8 needs rate-limiting, which is not a concept"),
        (["page 9.1/b", "brief palace"], "there is no brief palace"),
        (["page 9.1/b", "page 9.1/z"], "there is no page 9.1/z"),
        (["page 9.1/b", "page 9.1/a", "page 9.1/c", "exercise raft-election"], None),
    ],
)
def test_the_check_finds_what_a_route_relies_on_but_skipped(lines, problem):
    common = {"name": "", "definition": "", "lesson": "9.1"}
    taught = [
        Concept(slug="majority", section="b", **common),
        Concept(slug="lock", section="c", needs=("majority",), **common),
        *(Concept(slug=slug, section="", **common) for slug in ("split-brain", "raft-election")),
    ]
    found = list(checks.check_route(make_route("r", *lines), taught, {"9.1": parse(write_first())}))
    assert [what[: len(problem or "")] for what in found] == ([problem] if problem else [])


# --- the course ---


@pytest.mark.slow
def test_no_route_of_the_course_relies_on_a_page_that_it_skipped():
    texts = {file.number: file.text for file in LESSONS}
    assert checks.check_routes(concepts.every(), texts) == []
    course = checks.outline_texts(texts)
    steps = {slug: list_steps(route, course) for slug, route in files.list_routes().items()}
    assert 5.5 <= count_minutes(steps["essentials"]) / 60 < 9
    assert 13.5 <= count_minutes(steps["build-it"]) / 60 <= 16.5
    everything = {step.line for step in steps["whole-module"]}
    assert everything >= {
        *(Line("lab", lab.slug) for lab in known_labs.listed()),
        *(Line("exercise", slug) for slug in (*registry.exercises(), *registry.bugs())),
        *(Line("brief", slug) for slug in library.briefs() if slug != "free-play"),
        *(
            Line("quiz", quiz.name)
            for text in texts.values()
            for quiz in text.quizzes
            if quiz.display == "card"
        ),
    }


@pytest.mark.full
def test_next_alone_leads_from_the_home_page_through_all_of_essentials(client, alice):
    put_course(searchable=False)
    walked = walk(client)
    assert walked == [step.url for step in Path(alice).steps]
    assert {address.split("/")[2] for address in walked if "/page/" in address} == set(
        Lesson.objects.values_list("number", flat=True)
    )
    assert "/exercises/echo/" in walked and "/studio/briefs/shop/" not in walked
    assert walked[-1] == "/studio/briefs/client/"
    landing = Client().post("/accounts/guest/", follow=True)
    assert landing.redirect_chain[-1][0] == walked[0]
    assert 'id="lab-first-story"' not in landing.text, "the home page has told that story"
