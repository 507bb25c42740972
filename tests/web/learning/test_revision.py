"""Topics, the link from a wrong answer to its passage, and the deeper pages, on small lessons."""

import re
from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.accounts.models import User
from academy.learning import reviews, topic_reviews
from academy.lectures import poll_store
from academy.planning.models import Item, Plan, Week
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from lessons.concepts import coverage
from lessons.concepts.passages import PassageFinder
from lessons.content import concepts, topics
from lessons.content.concepts import Concept
from lessons.content.text import parse
from lessons.content.topics import Topic
from lessons.item_bank import question_store
from lessons.models import Audience, Lesson, Question, Quiz
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes import files
from lessons.search.queries import search_entries
from tests.quiz_source import ELECT, VOTES, quiz_of, write_inline, write_puzzle
from tests.web.attempts.practice_steps import HTMX, check, reveal
from tests.web.learning.small_course import make_route, submit_blank, write_lesson

TOPIC, REVIEW = "/topics/voting/", "/topics/voting/review/"
VOTING = Topic(
    slug="voting",
    name="Voting",
    summary="How servers decide.",
    search=("ballots",),
    concepts=("terms", "majority"),
    figure="raft/islands",
)
CONCEPTS = (
    Concept(slug="majority", name="Majority", definition="Half.", lesson="9.1", section="a"),
    Concept(slug="clock", name="Clock", definition="Ticks.", lesson="9.1", section="c"),
    Concept(slug="terms", name="Election term", definition="Eras.", lesson="9.2", section="b"),
    Concept(
        slug="lease",
        name="Lease",
        definition="Expires.",
        lesson="9.1",
        section="d",
        needs=("majority", "terms"),
    ),
)
INTERVIEW = """
## Interview questions {#interview}

**Why does voting need a majority?**

Any two majority groups overlap, as [the start](#a) shows.

**Why do clocks drift?**

Quartz is imperfect.
"""


def write_question(uid, concept="majority", needs=""):
    options = f":concepts: {concept}\n" * bool(concept) + f":needs-pages: {needs}\n" * bool(needs)
    written = VOTES.replace("q-votes", uid).replace("five?", f"five in {uid}?")
    return written.replace(":concepts: majority\n", options)


def write_figure(name):
    return f"\n:::{{lab}} raft\n:name: {name}\n:figure: {name}\nWords.\n:::\n"


def write_first():
    quiz = quiz_of(
        write_question("q-named", needs="9.1/a, 9.1/b"),
        write_question("q-concept"),
        write_question("q-clock", "clock"),
        write_question("q-bare", ""),
        ELECT,
    )
    start = write_figure("election") + write_inline(write_question("q-inline"))
    puzzle = write_inline(write_puzzle(), name="riddle")
    return write_lesson("9.1", a=start, b=puzzle, c=quiz) + INTERVIEW


def write_second():
    quiz = quiz_of(write_question("q-term", "terms")).replace("check-9-1", "check-9-2")
    return write_lesson("9.2", b=write_figure("islands") + quiz)


@pytest.fixture
def course(db, monkeypatch):
    route = make_route("essentials", "page 9.1/a", "page 9.2/a", "page 9.2/c")
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": route}, ()))
    monkeypatch.setattr(concepts, "every", lambda: CONCEPTS)
    monkeypatch.setattr(concepts, "by_slug", lambda: {one.slug: one for one in CONCEPTS})
    monkeypatch.setattr(topics, "read_files", lambda: ({"voting": VOTING}, ()))
    lessons = [revisions.take_file(source)[0] for source in (write_first(), write_second())]
    # Running a figure and dealing a puzzle take a while, and other tests cover both.
    monkeypatch.setattr("lessons.course.embeds.render_player", lambda *_: None)
    monkeypatch.setattr("lessons.questions.registry.is_quick", lambda name: name == "single")
    return lessons


def limit(*numbers):
    Lesson.objects.filter(number__in=numbers).update(audience=Audience.DATED)


def plan(school_class, now=(), later=()):
    """Plans pages, or whole lessons, for this week and the next."""
    first_day = (timezone.now() - timedelta(days=2)).date()
    made = Plan.objects.create(school_class=school_class, first_day=first_day)
    for position, names in enumerate((now, later)):
        week = Week.objects.create(plan=made, position=position)
        for order, name in enumerate(names):
            kind = "page" if "/" in name else "lesson"
            Item.objects.create(plan=made, week=week, kind=kind, name=name, position=order)


def list_links(html, heading):
    section = html.partition(f'<h2 id="{heading}"')[2].partition("</section>")[0]
    return re.findall(r'href="([^"]+)"', section)


def list_asked(attempt):
    items = attempt.items.order_by("slot")
    return list(items.values_list("question_version__question__uid", flat=True))


def begin_review(client):
    return Attempt.objects.get(pk=client.post(REVIEW).url.split("/")[2])


def count_queries(client, address):
    client.get(address)  # fills the caches
    with CaptureQueriesContext(connection) as captured:
        client.get(address)
    return len(captured)


# --- A topic's page ---


@pytest.mark.quick
def test_a_topic_gathers_its_pages_figure_puzzles_and_interview_questions(course, client):
    html = client.get(TOPIC).text
    pages = ["/lessons/9.2/page/b/", "/lessons/9.1/page/a/", "/lessons/9.1/page/b/"]
    assert list_links(html, "topic-pages") == pages
    assert list_links(html, "topic-concepts") == ["/concepts/terms/", "/concepts/majority/"]
    assert re.findall(r'id="lab-(\w+)"', html) == ["islands"]
    assert list_links(html, "topic-puzzles") == ["/lessons/9.1/page/b/#q1-riddle"]
    assert "<summary>Why does voting need a majority?</summary>" in html
    assert "Why do clocks drift?" not in html and "Quartz" not in html
    assert list_links(html, "topic-interview") == ["/lessons/9.1/page/a/"]
    assert not User.objects.exists()


def test_the_concepts_lead_to_their_topics(course, client):
    for address in ("/concepts/", "/concepts/majority/"):
        assert list_links(client.get(address).text, "topics") == [TOPIC]
    assert TOPIC not in client.get("/concepts/clock/").text
    assert TOPIC in client.get("/lessons/9.1/page/a/").text
    assert TOPIC not in client.get("/lessons/9.1/page/c/").text
    assert client.get("/topics/nothing/").status_code == 404
    assert client.get(REVIEW).status_code == 405


def test_a_topic_ticks_only_the_askers_own_reading(course, as_user, alice, bob):
    tracking.record_reading(alice, course[0], sections=["a"])
    ticks = [as_user(user).get(TOPIC).text.count('"topic-done"') for user in (alice, bob)]
    assert ticks == [1, 0]


def test_a_topic_has_only_what_its_reader_may_read(course, client, as_user, taught, alice):
    limit("9.2")
    html = client.get(TOPIC).text
    assert "/9.2/" not in html and "Election term" not in html
    assert re.findall(r'id="lab-(\w+)"', html) == ["election"]
    assert "q-term" not in list_asked(begin_review(client))

    limit("9.1")
    assert (client.get(TOPIC).status_code, client.post(REVIEW).status_code) == (404, 404)
    assert TOPIC not in client.get("/concepts/").text + client.get("/search/?q=voting").text

    plan(taught(alice), now=["9.1/a"], later=["9.1/b"])
    hers = as_user(alice)
    html = hers.get(TOPIC).text
    assert list_links(html, "topic-pages") == ["/lessons/9.1/page/a/"]
    assert "riddle" not in html and "Why does voting" not in html
    assert list_asked(begin_review(hers)) == ["q-inline"]


def test_a_topic_leaves_out_private_questions(course, client):
    Question.objects.exclude(uid="q-term").update(is_private=True)
    assert "riddle" not in client.get(TOPIC).text
    assert list_asked(begin_review(client)) == ["q-term"]

    client.logout()
    Question.objects.update(is_private=True)
    assert "Review this topic" not in client.get(TOPIC).text
    users = User.objects.count()
    assert client.post(REVIEW).url == TOPIC
    assert User.objects.count() == users


# --- Its review ---


@pytest.fixture
def short_reviews(monkeypatch):
    monkeypatch.setattr(topic_reviews, "QUESTIONS_MAX", 2)


@pytest.mark.quick
def test_a_visitor_reviews_an_unread_topic_and_finds_the_way_back(course, client, short_reviews):
    review = begin_review(client)
    assert review.user.is_guest and review.is_review
    assert list_asked(review) == ["q-term", "q-inline"]
    assert begin_review(client) == review
    lifecycle.submit(review.pk, review.user, review.submit_key, {})
    marks.grade_answers(review.pk, one_replay=False)
    assert f'href="{TOPIC}">Revise: Voting' in client.get(f"/attempts/{review.pk}/").text


def test_a_review_begins_with_the_weakest_concept(course, as_user, alice, short_reviews):
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-2"))
    hers = as_user(alice)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {1: Sent(answer="b", base_rev=0)})
    marks.grade_answers(attempt.pk, one_replay=False)
    assert "100 %" in hers.get(TOPIC).text
    assert list_asked(begin_review(hers)) == ["q-inline", "q-term"]


def test_a_review_never_replaces_one_that_has_answers(course, as_user, alice, short_reviews):
    hers, other = as_user(alice), reviews.ask_questions(alice, ["q-clock"])
    other.items.update(draft="a")
    assert hers.post(REVIEW).url == "/path/review/"
    assert reviews.find_running(alice) == other

    other.items.update(draft=None)
    review = begin_review(hers)
    assert review != other
    review.items.update(draft="a")
    assert f'href="/attempts/{review.pk}/">Finish your review' in hers.get(TOPIC).text


# --- Search and the files ---


def test_search_leads_first_to_the_topic_that_it_names(course):
    for words in ("Voting", "ballot", "I have an interview on voting next week", "votinng"):
        found = search_entries(words)
        assert found.results[0].url == TOPIC, words
        assert found.count == len(found.results)
    for words in ("voting majority", '"voting"', "interview"):
        assert TOPIC not in [result.url for result in search_entries(words).results], words


def test_the_check_names_the_concepts_and_figures_that_a_topic_has_lost():
    texts = {"9.1": parse(write_lesson("9.1")), "9.2": parse(write_second())}
    assert list(coverage.check_topics([VOTING], CONCEPTS, texts)) == []
    assert list(coverage.check_topics([VOTING], CONCEPTS[:2], texts)) == [
        "The topic voting has terms, which is not a concept.",
        "The topic voting has the figure raft/islands, but its lessons do not.",
    ]


def test_a_site_replaces_a_topic_and_survives_a_faulty_file(tmp_path, monkeypatch):
    monkeypatch.setattr(concepts, "list_folders", lambda: [concepts.FOLDER, tmp_path])
    own = tmp_path / "topics.yaml"
    own.write_text("- {slug: caching, name: Ours, summary: Ours., concepts: [cdn]}")
    assert topics.read_files.__wrapped__()[0]["caching"].name == "Ours"
    own.write_text("- {slug: caching}")
    found, [fault] = topics.read_files.__wrapped__()
    assert (found["caching"].name, fault.name) == ("Caching", "topics.yaml")


# --- From a wrong answer to its passage ---


def find_passage(user, uid):
    row = Question.objects.get(uid=uid)
    return PassageFinder(user).find_passage(question_store.load_question(row.current), row.pages)


def list_passages(html):
    return re.findall(r'Explained in <a href="([^"]+)"', html)


def test_a_passage_follows_from_the_pages_and_concepts_of_a_question(course, alice):
    expected = {
        "q-named": "/lessons/9.1/page/b/#b",
        "q-concept": "/lessons/9.1/page/a/#a",
        "q-inline": "/lessons/9.1/page/a/#a",
        "q-bare": "/lessons/9.1/",
    }
    assert {uid: find_passage(alice, uid).url for uid in expected} == expected
    assert find_passage(alice, "q-concept").figure_url == ""
    assert find_passage(alice, "q-elect").figure_url == "/lessons/9.1/page/a/#lab-election"


def test_a_passage_is_never_on_a_page_that_is_closed_to_the_reader(course, taught, alice, bob):
    limit("9.1")
    plan(taught(alice), now=["9.1/a"], later=["9.1/b"])
    assert find_passage(alice, "q-named").url == "/lessons/9.1/page/a/#a"
    assert find_passage(alice, "q-clock") is None
    assert find_passage(bob, "q-named") is None


@pytest.mark.quick
def test_a_checked_answer_links_to_its_passage_only_if_it_is_wrong(course, as_user, alice):
    hers, attempt = as_user(alice), lifecycle.begin(alice, Quiz.objects.get(name="check-9-2"))
    item, passage = attempt.items.get(), ["/lessons/9.2/page/b/#b"]
    assert list_passages(hers.get(f"/attempts/{attempt.pk}/").text) == []
    assert list_passages(check(hers, item, {"choice": "a"}, headers=HTMX)) == passage
    assert list_passages(reveal(hers, item, headers=HTMX)) == passage
    assert list_passages(check(hers, item, {"choice": "b"}, headers=HTMX)) == []


def test_a_question_in_a_page_links_to_its_passage(course, as_user, alice):
    hers = as_user(alice)
    stamp = re.search(r'name="stamp" value="(\w+)"', hers.get("/lessons/9.1/page/a/").text)[1]
    for form in ({"q1-here-choice": "a"}, {"check": "solution"}):
        html = hers.post("/quizzes/here/1/", form | {"stamp": stamp}, headers=HTMX).text
        assert list_passages(html) == ["/lessons/9.1/page/a/#a"]
    assert "The right answer is shown above." in html


def test_a_result_links_its_wrong_answers_without_a_query_for_each(course, as_user, alice):
    hers = as_user(alice)
    short = submit_blank(alice, "check-9-2")
    assert list_passages(hers.get(short).text) == ["/lessons/9.2/page/b/#b"]
    queries = count_queries(hers, short)
    quiz = quiz_of(*(write_question(f"q-more-{n}", "terms") for n in range(4)))
    revisions.take_file(write_lesson("9.2", b=quiz.replace("check-9-1", "check-9-2")))
    long = submit_blank(alice, "check-9-2")
    assert len(list_passages(hers.get(long).text)) == 4
    assert count_queries(hers, long) <= queries


def test_a_result_has_no_passage_before_its_feedback(course, as_user, taught, alice):
    school, quiz = taught(alice), Quiz.objects.get(name="check-9-2")
    QuizSchedule.objects.create(
        quiz=quiz, school_class=school, released_at=timezone.now(), omitted=["q-term"]
    )
    attempt = lifecycle.begin(alice, quiz, school)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    marks.grade_answers(attempt.pk, one_replay=False)
    html = as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert "Question 1" in html and list_passages(html) == []


def test_a_poll_links_a_wrong_vote_once_it_is_revealed(course, as_user, taught, instructor, alice):
    school, ines, hers = taught(alice), as_user(instructor), as_user(alice)
    address = f"/classes/{school.pk}/lecture/poll/"
    ines.post(f"{address}draw/", {"uid": "q-term"})
    form = {"poll": poll_store.load_poll(school.pk).id}
    ines.post(f"{address}advance/", form | {"stage": "open"})
    assert list_passages(hers.post(f"{address}vote/", form | {"q1-choice": "a"}).text) == []
    ines.post(f"{address}advance/", form | {"stage": "revealed"})
    assert list_passages(hers.get(address).text) == ["/lessons/9.2/page/b/#b"]
    poll_store.close_poll(school.pk)


# --- Deeper pages ---


def list_deeper(client, page):
    links = list_links(client.get(f"/lessons/{page.replace('/', '/page/')}/").text, "go-deeper")
    return [link.split("/")[-2] for link in links]


@pytest.mark.quick
def test_the_last_page_of_a_lesson_offers_what_follows_from_the_reading(course, as_user, alice):
    hers = as_user(alice)
    assert list_deeper(hers, "9.2/a") == []
    assert list_deeper(hers, "9.2/c") == ["d", "b"]
    assert list_deeper(hers, "9.1/a") == ["b", "d"], "d needs a concept of a, and c continues b"
    tracking.record_reading(alice, course[0], sections=["b"])
    assert list_deeper(hers, "9.1/a") == ["c", "d"]


def test_a_page_that_the_instructor_has_skipped_is_not_offered(
    course, as_user, taught, instructor, alice
):
    school = taught(alice)
    plan(school, now=["9.2/a", "9.2/b", "9.2/c", "9.1/a"])
    as_user(instructor).post(f"/classes/{school.pk}/plan/skip-page/?page=9.2/b", {"confirmed": ""})
    assert not Item.objects.filter(name="9.2/b").exists()
    assert list_deeper(as_user(alice), "9.2/c") == ["d"]
    page = as_user(alice).get("/lessons/9.2/page/a/").text
    assert "Go deeper" not in page
    deeper, skipped = page.split("1 more page goes deeper")[1].split("1 page is skipped")
    assert "/page/d/" in deeper and "/page/b/" not in deeper
    assert "/page/b/" in skipped.split("</details>")[0]
    progress = as_user(alice).get("/progress/", follow=True).text
    assert "1 more page goes deeper" in progress and "2 more pages" not in progress
