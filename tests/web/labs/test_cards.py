"""The cards of labs, exercises and briefs."""

import re
from xml.etree.ElementTree import fromstring

import pytest
from django.template.loader import render_to_string
from django.test import Client

from academy.exercises.models import Achievement
from academy.studio.models import Design, Judgement
from academy.studio.views import opening
from labs import catalog
from labs.catalog.studio.design import plain
from labs.exercises import registry
from labs.models import ChallengePassed, LabTried
from labs.pages.cards import Card, find_drawing, in_course_order, listings, read_lab_listing
from labs.runs import known_labs
from labs.studio import library
from labs.studio.dealt.pools import PRACTICE_SLUG
from labs.studio.incidents.files import OWN_SHOP, load_library
from lessons.authoring import checklist, drafts
from lessons.content import concepts, reader_text
from lessons.content.text import parse
from lessons.publishing import revisions
from tests.studio_cases import pass_brief

pytestmark = pytest.mark.django_db
CHAPTERS = {slug for slug, brief in library.briefs().items() if brief.chapter}
GALLERIES = {
    "lab": "/practice/labs/",
    "exercise": "/practice/exercises/",
    "brief": "/practice/briefs/",
}


def cards(client, kind):
    """The HTML of each card by its slug, in the order of the page."""
    listed = client.get(GALLERIES[kind]).text.partition('id="by-lesson"')[2]
    found = re.findall(r'<li class="gallery-card">.*?</li>', listed, re.S)
    return {re.search(r'href="[^"]*/([\w-]+)/"', one)[1]: one for one in found}


def states(client, kind):
    pattern = re.compile(r'gallery-state (done|started)">(?:<span.*</span> )?(.*)</p>')
    shown = cards(client, kind).items()
    return {slug: found.groups() for slug, html in shown if (found := pattern.search(html))}


def test_everything_in_the_course_has_a_listing_and_a_picture_of_its_own():
    slugs = {
        "lab": {one.slug for one in known_labs.listed()},
        "exercise": {*registry.exercises(), *registry.bugs()},
        "brief": {*library.briefs(), PRACTICE_SLUG},
        "incident": {*load_library(), OWN_SHOP},
    }
    lessons = {"", *(one.lesson for one in concepts.every())}
    for kind, listed in listings().items():
        assert set(listed) == slugs[kind], "Give it a card.yaml, or a line in cards.yaml."
        assert {one.lesson for one in listed.values()} <= lessons
        pictures = [find_drawing(kind, slug) for slug in listed if slug not in CHAPTERS]
        assert len({*pictures, find_drawing(kind, "nowhere")}) == len(pictures) + 1
        for shape in (shape for picture in pictures for shape in fromstring(picture).iter()):
            assert not {"style", "fill", "stroke"} & set(shape.attrib), "It must follow the theme."


@pytest.mark.parametrize("kind", GALLERIES)
def test_a_visitor_sees_every_card_in_the_order_of_the_course(client, kind):
    shown = cards(client, kind)
    listed = {slug: one for slug, one in listings()[kind].items() if slug not in CHAPTERS}

    def place(slug):
        lesson = [int(part) for part in listed[slug].lesson.split(".") if part]
        return not lesson, lesson, listed[slug].position

    assert list(shown) == sorted(listed, key=place)
    for slug, html in shown.items():
        assert find_drawing(kind, slug) in html
        assert listings()[kind][slug].difficulty.capitalize() in html
        assert re.search(r"\d (min|hours)<", html) and "gallery-state" not in html


def test_an_addition_gets_defaults_and_stands_after_the_others_of_its_lesson():
    named = {"nowhere": (), "studio": (), "own": ("8.5",), "resilience": (), "raft": ()}
    ordered = in_course_order(
        Card(kind="lab", slug=slug, url="/", title="<b>", summary="<i>", lessons=lessons)
        for slug, lessons in named.items()
    )
    assert [card.slug for card in ordered] == ["raft", "own", "resilience", "studio", "nowhere"]
    html = render_to_string("parts/cards.html", {"cards": ordered[1:2], "names_lesson": True})
    assert render_to_string("pictures/lab.svg") in html
    assert "Lesson 8.5" in html and "Medium" in html and "30 min" in html
    assert "<b>" not in html and "<i>" not in html


def test_a_labs_card_file_needs_only_what_differs_from_the_defaults(tmp_path):
    (tmp_path / "card.yaml").write_text("difficulty: hard\ngroup: data")
    listing = read_lab_listing(tmp_path, ("8.5",))
    assert (listing.lesson, listing.difficulty, listing.minutes) == ("8.5", "hard", 30)
    (tmp_path / "card.yaml").write_text("lesson: 8.10\nminutes: 5")
    listing = read_lab_listing(tmp_path, ())
    assert (listing.lesson, listing.minutes) == ("8.10", 5)


@pytest.mark.parametrize("text", ["minutes: long", "colour: red", "- easy", "a: [", "easy"])
def test_a_faulty_card_file_is_logged_and_left_out(tmp_path, caplog, text):
    (tmp_path / "card.yaml").write_text(text)
    assert read_lab_listing(tmp_path, ()) is None
    assert "card.yaml cannot be read" in caplog.text


def test_a_lab_shows_its_student_the_challenges_that_they_took_on(as_user, alice, bob):
    raft, locks = (catalog.find(slug).challenges for slug in ("raft", "locks"))
    LabTried.objects.create(user=alice, lab="gossip", place="lab:gossip")
    for lab, name, taken_on in [
        *(("locks", one.name, True) for one in locks),
        *[("raft", raft[0].name, True)] * 2,
        ("raft", raft[1].name, False),
        ("raft", "removed", True),
    ]:
        ChallengePassed.objects.create(
            user=alice, lab=lab, challenge=name, t_us=1, taken_on=taken_on
        )
    assert states(as_user(alice), "lab") == {
        "gossip": ("started", "Tried"),
        "raft": ("started", f"1 of {len(raft)} challenges"),
        "locks": ("done", f"{len(locks)} of {len(locks)} challenges"),
    }
    assert states(as_user(bob), "lab") == {}


def test_an_exercise_shows_its_student_that_it_is_passed(as_user, alice, bob):
    Achievement.objects.create(user=alice, slug="echo", kind=Achievement.Kind.HOLDS)
    assert states(as_user(alice), "exercise") == {"echo": ("done", "Passed")}
    assert states(as_user(bob), "exercise") == {}


def test_a_brief_shows_its_student_their_best_design(as_user, alice, bob):
    pass_brief(alice, "shop")
    for slug, mark in [("shop", 25), ("news", 0), ("bank", None)]:
        design = Design.objects.create(user=alice, slug=slug, name=slug)
        if mark is not None:
            Judgement.objects.create(
                user=alice,
                design=design,
                state="done",
                brief=plain(library.briefs()[slug]),
                verdict={"mark_percent": mark, "days": [{}]},
            )
    assert states(as_user(alice), "brief") == {
        "shop": ("done", "Passed"),
        "news": ("started", "Best design: 0 %"),
        "bank": ("started", "Started"),
    }
    assert states(as_user(bob), "brief") == {}


def test_a_story_is_cut_after_a_sentence_where_it_can_be():
    assert opening("One. Two.") == "One. Two."
    assert opening("One. Two. " + "word " * 40) == "One. Two."
    assert opening("word " * 40).endswith("word…")


def test_the_home_page_leads_a_visitor_to_three_tabs_of_practice(client):
    ways = re.search(r'<section class="ways">.*?</section>', client.get("/").text, re.S)[0]
    assert re.findall(r'href="(.*?)"', ways) == list(GALLERIES.values())
    assert ways.count("<svg") == 3


BLOCKS = (
    "\n:::{exercise} echo\nWrite *your own* <b>node</b>.\n:::\n"
    "\n:::{exercise} late-lease\n:::\n"
    "\n:::{brief} shop\n:::\n"
)


def cards_in(page):
    found = re.findall(r'<div class="gallery-card in-lesson.*?gallery-facts.*?</div>', page, re.S)
    return {re.search(r'<a href="[^"]*/([\w-]+)/"', one)[1]: one for one in found}


def test_a_lesson_and_its_preview_show_cards_with_the_state_of_the_reader(
    as_user, alice, instructor, lesson, lesson_source
):
    source = lesson_source(extra=BLOCKS)
    preview = as_user(instructor).post("/lessons/9.1/preview/", {"source": source}).text
    revisions.publish_edit(lesson, source, author=instructor, base=1)
    Achievement.objects.create(user=alice, slug="echo", kind=Achievement.Kind.HOLDS)
    Design.objects.create(user=alice, slug="shop", name="Mine")
    hers, visitors = (one.get("/lessons/9.1/").text for one in (as_user(alice), Client()))
    for page in (preview, hers, visitors):
        assert "css/cards.css" in page and "css/figure.css" in page
        echo, bug, shop = cards_in(page).values()
        assert render_to_string("pictures/exercise/echo.svg") in echo and "10 min" in echo
        assert "Write <em>your own</em> &lt;b&gt;node" in echo
        assert "Optional planted bug" in bug and "Medium" in bug
        assert 'href="/studio/briefs/shop/"' in shop and "The budget is" in shop
    states = [re.findall(r"gallery-state ?(\w*)", one) for one in cards_in(hers).values()]
    assert states == [["done"], [], ["started"]]
    assert "gallery-state" not in visitors


@pytest.mark.parametrize(
    ("kind", "slug", "meant"), [("exercise", "ecko", "echo"), ("brief", "shops", "shop")]
)
def test_an_unknown_card_is_reported_with_the_nearest_name(
    as_user, instructor, lesson, lesson_source, kind, slug, meant
):
    source = lesson_source(extra=f"\n:::{{{kind}}} {slug}\n:::\n")
    [error] = checklist.check_lesson(lesson, source).errors
    assert error.what == f"There is no {kind} {slug!r}." and f"mean {meant!r}" in error.expected
    author = as_user(instructor)
    draft = drafts.save_draft(lesson, instructor, source, base=1, saves=None)
    assert "is not available" in author.get(f"/lessons/9.1/draft/{draft.pk}/").text
    assert meant in [one["name"] for one in author.get("/lessons/9.1/names/").json()[f"{kind}s"]]


def test_a_card_adds_no_minutes():
    [card] = parse(":::{brief} shop\n" + "word " * 400 + "\n:::\n").parts
    assert card.kind == "brief" and reader_text.seconds_of(card) == 0
