"""Search: what it finds, what it hides, and what it refuses."""

import re
from types import SimpleNamespace

import pytest
from django.conf import settings
from django.test import Client
from django.utils import timezone

from labs import catalog
from labs.exercises import registry
from labs.studio import library
from lessons.content import concepts
from lessons.content.sections import sections
from lessons.content.text import parse
from lessons.models import Audience, Lesson, SearchEntry
from lessons.publishing import revisions
from lessons.search import english, indexing, queries
from lessons.search import views as search_views
from lessons.search.indexing import make_section_entries
from tests.clock import travel
from tests.course import put_course
from tests.quiz_source import quiz_of, write_inline, write_puzzle

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

TEXT = """
## Vector clocks {#vectors}

A replica counts its own events. Replicas that exchanged counters are *ordered* & <safe>.

:::{note}
Lamport had a simpler one.
:::

### Deeper {#deeper}

Elections[^1] of a archivist.

[^1]: A footnote about xylophones.
"""


@pytest.fixture
def course(lesson_source, monkeypatch):
    # Other labs speak of clocks too. Only the index gets the short catalogue, because pages would
    # cache it for later tests.
    only_raft = SimpleNamespace(slugs=lambda: ("raft",), find=catalog.find)
    monkeypatch.setattr(indexing, "catalog", only_raft)
    monkeypatch.setattr(indexing, "real_labs", dict)
    monkeypatch.setattr(indexing, "make_exercise_entries", list)
    monkeypatch.setattr(indexing, "make_brief_entries", list)
    revisions.take_file(lesson_source("9.1", "Clocks", TEXT))
    revisions.take_file(lesson_source("9.2", "Queues"))
    indexing.rebuild_index()


def titles(words):
    return [re.sub("<.?mark>", "", one.title) for one in queries.search_entries(words).results]


# --- what is found ---


@pytest.mark.parametrize(("place", "found"), [(write_inline, ["Riddles"]), (quiz_of, [])])
def test_a_puzzle_is_found_only_if_its_page_shows_it(lesson_source, place, found):
    section = f"\n## Riddles {{#riddles}}\n\nTry it.\n\n{place(write_puzzle())}"
    revisions.take_file(lesson_source(extra=section))
    assert titles("puzzles") == found


@pytest.mark.quick
def test_sections_are_found_by_heading_by_stem_and_by_the_beginning_of_a_word(course):
    assert titles("vector clocks")[0] == "Vector clocks"
    assert titles("exchanging") == ["Vector clocks"]
    assert titles("archiv") == ["Deeper"]
    assert titles("lamport simpler") == ["Vector clocks"]
    assert titles("xylophone") == ["Deeper"]
    assert titles("election archivist") == ["Deeper"]


@pytest.mark.quick
def test_results_lead_to_the_section(course):
    assert queries.search_entries("archivist").results[0].url == "/lessons/9.1/#deeper"
    assert queries.search_entries("archivist").results[0].kind == "Lesson 9.1"
    assert queries.search_entries("queues").results[0].url == "/lessons/9.2/"


def test_a_word_is_found_without_its_accents_and_within_a_name(lesson_source):
    text = "Take an Erdős graph, and call `node.flushWombat()` in Łódź or Zurich on /var/quux."
    revisions.take_file(lesson_source("9.1", "Clocks", f"\n## Gossip\n\n{'So on. ' * 40}{text}\n"))
    for words in ("Erdos", "Erdős", "flushWombat", "wombats", "lodz", "Zürich", "quux", '"Erdos"'):
        assert titles(words) == ["Gossip"], words
    assert "an <mark>Erdős</mark> graph" in queries.search_entries("Erdos").results[0].text


def test_labs_and_concepts_are_found():
    put_course()
    found = {(one.kind, one.url) for one in queries.search_entries("raft").results}
    assert ("Lab", "/labs/raft/") in found
    assert ("Concept, 8.5", "/concepts/raft-election/") in found
    name = concepts.by_slug()["majority"].name
    assert titles(name)[0] == name


def test_exercises_bugs_and_briefs_are_found_by_their_titles(client):
    indexing.rebuild_index()
    for title, kind, url in [
        (registry.find("broadcast").title, "Exercise", "/exercises/broadcast/"),
        (registry.find("two-bullies").title, "Exercise", "/exercises/two-bullies/"),
        (library.briefs()["shortener"].title, "Design brief", "/studio/briefs/shortener/"),
        ("A brief of your own", "Design brief", "/studio/briefs/client/"),
        ("capstone", "Design brief", "/studio/briefs/shop-10/"),
    ]:
        first = queries.search_entries(title).results[0]
        assert (first.kind, first.url) == (kind, url)
        assert client.get(url).status_code == 200
    assert {one.kind for one in queries.search_entries("exercise").results[:12]} == {"Exercise"}


def test_hints_and_hidden_scenarios_are_not_in_the_index():
    indexing.rebuild_index()
    texts = {(one.kind, one.key): one.text for one in SearchEntry.objects.all()}
    for slug, exercise in registry.exercises().items():
        assert not [hint for hint in exercise.hints if hint[:30] in texts["exercise", slug]]
    for slug, brief in library.briefs().items():
        assert texts["brief", slug].split() == brief.story.split()


def test_a_word_finds_its_synonyms_after_itself(lesson_source):
    text = "\n## Alpha\n\nThe machine died.\n\n## Beta\n\nThe server crashed.\n"
    revisions.take_file(lesson_source("9.1", "Clocks", text))
    assert titles("server crashes") == ["Beta", "Alpha"]
    assert titles("machine died") == ["Alpha", "Beta"]
    assert titles('"server crashed"') == ["Beta"]
    assert queries.search_entries("outage").meant == ""
    assert "<mark>died</mark>" in queries.search_entries("outage").results[0].text


def test_an_idiom_is_read_as_its_term_in_questions_and_in_headings(lesson_source):
    text = (
        "\n## Alpha\n\nIt crashed.\n\n## Beta\n\nIt went home.\n\n## It timed out\n\nSo it did.\n"
    )
    revisions.take_file(lesson_source("9.1", "Clocks", text))
    assert titles("it Went Down") == titles("it doesn’t work") == ["Alpha"]
    assert titles("timeout") == titles("timing out") == ["It timed out"]
    assert titles('"went down"') == ["Beta"], "quoted words are taken literally"


def test_words_that_only_frame_a_question_do_not_count(lesson_source):
    text = "\n## What happens\n\nIt happens.\n\n## Birds\n\nA pelican lands.\n"
    revisions.take_file(lesson_source("9.1", "Clocks", text))
    assert titles("what happens to a pelican") == ["Birds"]
    assert titles("happens") == ["What happens"]


def test_a_phrase_that_says_nearly_the_same_beats_scattered_words(lesson):
    phrases = {"Apart": ["server rack", "car crash"], "Together": ["main machine dies"]}
    entries = [
        indexing.make_entry("concept", name.lower(), name, "", lesson, words=words)
        for name, words in phrases.items()
    ]
    indexing.replace_entries(SearchEntry.objects.none(), entries)
    assert titles("server crashes")[0] == "Together"


def test_no_word_is_in_two_groups_of_synonyms():
    words = " ".join(english.SYNONYMS).split()
    assert len(queries.load_synonyms()) == len(words)


def test_a_heading_weighs_more_than_a_mention(lesson_source):
    revisions.take_file(
        lesson_source(
            "9.1",
            "Clocks",
            "\n## Pigeons\n\nOther words.\n\n## Others\n\nA pigeon among many other words here.\n",
        )
    )
    assert titles("pigeon") == ["Pigeons", "Others"]


def test_operators_are_understood(course):
    assert titles('"exchanged counters"') == ["Vector clocks"]
    assert titles('"counters exchanged"') == []
    assert "Vector clocks" not in titles("clocks -lamport")
    assert set(titles("xylophones or lamport")) == {"Deeper", "Vector clocks"}


def test_a_misspelt_word_is_taken_for_the_nearest_known_one(course):
    found = queries.search_entries("archvist")
    assert found.meant == "archivist"
    assert [one.url for one in found.results] == ["/lessons/9.1/#deeper"]
    assert queries.search_entries("qqqqzzzz").count == 0


def test_a_word_that_matches_nothing_is_named(course, client):
    assert queries.search_entries("bloom archvist").missing == ("bloom",)
    said = "Nothing in the course matches “bloom”"
    assert said in client.get("/search/", {"q": "bloom clocks"}).text
    assert "Nothing in the course" not in client.get("/search/", {"q": "the vector cloc"}).text


def test_a_question_need_not_stand_in_a_text_word_by_word(course):
    assert titles("why are two replicas not ordered")[0] == "Vector clocks"
    assert titles("what does the archivist eat")[0] == "Deeper"


def test_words_beside_a_concept_find_it(lesson_source):
    revisions.take_file(lesson_source("9.1", "Clocks", "\n## Pigeons\n\nTheir mail is slow.\n"))
    lesson = Lesson.objects.get()
    carried = indexing.make_entry("concept", "carried", "Carriers", "", lesson, words=["slow mail"])
    indexing.replace_entries(SearchEntry.objects.none(), [carried])
    assert titles("slow mail")[0] == "Carriers"
    assert titles("why is my mail so slow")[0] == "Carriers"


def test_what_was_found_is_marked_and_nothing_else_is_markup(course):
    text = queries.search_entries("ordered").results[0].text
    assert "<mark>ordered</mark> &amp; &lt;safe&gt;" in text
    assert re.sub("</?mark>", "", text).count("<") == 0


def test_a_text_cannot_forge_a_mark(lesson_source):
    revisions.take_file(lesson_source("9.1", "Clocks"))
    odd = indexing.make_entry(
        "section", "9.1#odd", "Odd", "A \x02pelican\x03 <mark>sings</mark>.", Lesson.objects.get()
    )
    indexing.replace_entries(SearchEntry.objects.none(), [odd])
    text = queries.search_entries("sings").results[0].text
    assert "\x02" not in text
    assert "&lt;mark&gt;<mark>sings</mark>&lt;/mark&gt;" in text


def test_a_text_shown_to_its_end_does_not_say_that_more_follows(lesson_source):
    revisions.take_file(
        lesson_source(
            "9.1", "Clocks", "\n## Short\n\nThe pelican stands on one leg until it falls.\n"
        )
    )
    assert (
        queries.search_entries("pelican").results[0].text
        == "The <mark>pelican</mark> stands on one leg until it falls."
    )


def test_a_piece_of_a_longer_text_says_that_it_is_one(lesson_source):
    before, after = (" ".join(f"{word} {n}." for n in range(60)) for word in ("Before", "After"))
    revisions.take_file(
        lesson_source("9.1", "Clocks", f"\n## Long\n\n{before} The pelican. {after}\n")
    )
    text = queries.search_entries("pelican").results[0].text
    assert text.startswith("… ")
    assert text.endswith(" …")


# --- what a lesson is made of ---


def test_a_lesson_is_read_by_section_without_its_markup(lesson_source):
    found = {one.id: one for one in sections(parse(lesson_source(extra=TEXT)))}
    assert list(found) == ["first", "second-idea", "vectors", "deeper"]
    assert found["vectors"].title == "Vector clocks"
    assert found["vectors"].text.startswith(
        "A replica counts its own events. Replicas that exchanged counters are ordered & <safe>."
    )
    assert "[1]" not in found["deeper"].text
    assert "↩" not in found["deeper"].text


def test_no_result_of_a_guide_is_indexed():
    text = parse((settings.BASE_DIR / "lessons/text/8.3.md").read_text())
    entries = make_section_entries(Lesson(number="8.3", title="Sharding"), text)
    indexed = " ".join(entry.text for entry in entries)
    assert "Move a live shard" in indexed
    assert "Payments refused" not in indexed and "{refused}" not in indexed


# --- it follows what is shown ---


def test_the_entries_follow_the_shown_text(course, lesson_source, instructor):
    lesson = Lesson.objects.get(number="9.1")
    revisions.publish_edit(
        lesson,
        lesson_source("9.1", "Clocks", "\n## Sundials\n\nShadows.\n"),
        author=instructor,
        base=lesson.published.n,
    )
    assert titles("lamport") == []
    assert titles("sundial") == ["Sundials"]


def test_an_unpublished_lesson_is_not_found_and_its_words_are_not_suggested(course):
    Lesson.objects.filter(number="9.1").update(published=None)
    assert queries.search_entries("archivist").count == 0
    assert queries.search_entries("archvist").meant == ""


def test_making_all_entries_anew_changes_nothing_and_drops_what_is_gone(course):
    SearchEntry.objects.create(kind="lab", key="gone", title="A lab that is no more", text="")
    before = set(
        SearchEntry.objects.exclude(key="gone").values_list("kind", "key", "title", "text")
    )
    indexing.rebuild_index()
    assert set(SearchEntry.objects.values_list("kind", "key", "title", "text")) == before


# --- the page ---


def test_everybody_searches_without_javascript(client, course, as_user, alice, instructor):
    for asking in (client, as_user(alice), as_user(instructor)):
        response = asking.get("/search/?q=archivist")
        page = response.content.decode()
        assert response.status_code == 200
        assert 'href="/lessons/9.1/#deeper"' in page
        assert "1 result." in page
        assert "<!doctype html>" in page


def test_htmx_gets_the_results_alone(client, course):
    response = client.get("/search/?q=archivist", headers={"HX-Request": "true"})
    page = response.content.decode()
    assert "<!doctype" not in page
    assert 'hx-swap-oob="innerHTML"' in page
    assert 'href="/lessons/9.1/#deeper"' in page
    assert "HX-Request" in response["Vary"]
    assert "no-store" in response["Cache-Control"]


def test_going_back_with_htmx_gets_the_whole_page(client, course):
    headers = {"HX-Request": "true", "HX-History-Restore-Request": "true"}
    assert "<!doctype html>" in client.get("/search/?q=archivist", headers=headers).content.decode()


def test_what_was_asked_is_escaped(client, course):
    page = client.get("/search/", {"q": '"><script>alert(1)</script>'}).content.decode()
    assert "<script>alert" not in page


@pytest.mark.parametrize(
    "q",
    [
        "",
        "   ",
        "!!!",
        "'",
        "\\",
        "a & b | !c:*",
        "(((",
        "the",
        "ł",
        "日本",
        '"',
        "-",
        "- -",
        "or",
        "x" * 200,
        "'" * 200,
        "a " * 100,
    ],
)
def test_any_words_are_answered(client, course, q):
    assert client.get("/search/", {"q": q}).status_code == 200


def test_too_many_characters_are_refused_with_the_reason(client, course):
    for headers in ({}, {"HX-Request": "true"}):
        response = client.get("/search/", {"q": "x" * 201}, headers=headers)
        assert response.status_code == 400
        assert (
            "At most 200 characters can be searched for; these are 201."
            in response.content.decode()
        )


def test_a_nul_is_refused(client, course):
    assert client.get("/search/?q=a%00b").status_code == 400


def test_the_search_is_only_read(client, course):
    assert client.post("/search/", {"q": "x"}).status_code == 405


def test_who_searches_too_often_waits(client, course, monkeypatch, as_user, alice):
    monkeypatch.setattr(search_views, "OF_ADDRESS_MAX", 2)
    monkeypatch.setattr(search_views, "OF_MEMBER_MAX", 3)
    travel(timezone.now(), tick=False)  # all within one minute
    assert [client.get("/search/?q=x").status_code for _ in range(3)] == [200, 200, 429]
    assert "Wait a minute" in client.get("/search/?q=x").content.decode()
    assert client.get("/search/").status_code == 200
    member = as_user(alice)
    assert [member.get("/search/?q=x").status_code for _ in range(4)] == [200, 200, 200, 429]


def test_the_bar_has_a_box_and_a_link_and_the_search_has_one_box(client, course):
    home = client.get("/").content.decode()
    assert 'id="bar-q"' in home
    assert 'href="/search/" aria-label="Search"' in home
    page = Client().get("/search/").content.decode()
    assert page.count("data-search") == 1


def test_a_lessons_number_finds_that_lesson_first_unless_it_is_hidden(course, lesson_source):
    revisions.take_file(lesson_source("9.3", "More", "\n## After 9.1 {#after}\n\nSee 9.1.\n"))
    for words in ("9.1", "Lesson 9.1"):
        found = queries.search_entries(words).results
        assert found[0].url == "/lessons/9.1/" and {one.kind for one in found} == {"Lesson 9.1"}
    Lesson.objects.filter(number="9.1").update(audience=Audience.DATED)
    assert "Clocks" not in titles("9.1")
