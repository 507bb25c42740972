"""A lesson in pages: how it is divided, what each page shows, and where old addresses lead."""

import json
import re

import pytest

from academy.lti import content
from lessons.authoring import checklist
from lessons.content.pages import divide
from lessons.content.splits import find_splits
from lessons.content.text import parse
from lessons.models import SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions

pytestmark = pytest.mark.django_db
MARKS = """pages:
  skew: Clock skew
  order: "<Order> of events"
review: summary
optional: more
moved: {sundial: "#drift", lab-old: "9.2#first", nowhere: "9.2"}
"""
BODY = f"""Before any heading.

## Clock skew {{#skew}}

{"word " * 900}Called first.[^a] See [the lab](#happens-before) and [drift](#drift).

### Drift

Called twice.[^b]

## Lamport {{#order}}

Called last,[^c] and again.[^b]

### Happens before

:::{{lab}} raft
:name: first
:::

:::{{guide}} first
:title: Crash it
1. One. {{see: crash}}
:::

## Vectors

More.

## Summary

Short.

## More

Deeper.

[^a]: Source A.
[^b]: Source B.
[^c]: Source C.
"""


def source(marks=MARKS, body=BODY):
    return f'---\nid: "9.1"\ntitle: Clocks\nlead: What time is it?\n{marks}---\n# Clocks\n\n{body}'


@pytest.fixture
def paged(lesson_source):
    revisions.take_file(lesson_source("9.2", "Queues", "[Drift](lesson:9.1#drift)\n"))
    return revisions.take_file(source())[0]


def main_of(client, address):
    response = client.get(address)
    assert response.status_code == 200
    return response.text.partition("<main")[2].partition("</main>")[0]


def headings_of(html):
    return re.findall(r"<(h[1-3])[^>]*>(.*?)</h", html)


def link_to(html, rel):
    [found] = re.findall(rf'href="([^"]+)" rel="{rel}">(.*?)</a>', html)
    return found


def forwards_of(client, address):
    return json.loads(re.search(r'id="other-anchors"[^>]*>(.*?)<', client.get(address).text)[1])


@pytest.mark.parametrize("key", ["pages", "sittings"])
def test_marks_the_review_and_the_optional_reading_begin_pages(key):
    text = parse(source(MARKS.replace("pages", key))).require("9.1")
    assert [(p.id, p.title, p.minutes, p.sections, p.optional) for p in divide(text)] == [
        ("skew", "Clock skew", 5, ("skew",), False),
        ("order", "<Order> of events", 4, ("order", "vectors"), False),
        ("summary", "Review", 1, ("summary",), False),
        ("more", "Optional reading", 1, ("more",), True),
    ]


def test_a_group_lasts_until_the_next_one_and_is_named_once_in_each_list(client):
    text = source(f"{MARKS}groups: {{order: <Time>, more: Extras}}\n")
    assert [page.group for page in divide(parse(text))] == ["", "<Time>", "<Time>", "Extras"]
    revisions.take_file(text)
    for address in ("/lessons/9.1/", "/lessons/9.1/page/skew/", "/lessons/9.1/all/"):
        groups = re.findall('<li class="page-group">(.*?)</li>', client.get(address).text)
        assert groups == ["&lt;Time&gt;", "Extras"], address


def test_the_first_section_begins_a_page_without_a_mark():
    pages = divide(parse(source("pages: {vectors: ''}\n")))
    assert [page.title for page in pages] == ["Clock skew", "Vectors"]


def test_a_lesson_without_marks_is_shown_whole(client):
    revisions.take_file(source("optional: more\n"))
    html = main_of(client, "/lessons/9.1/")
    assert re.search("Before any.*Source A", html, re.DOTALL)
    assert re.search(r'ends here <b>Optional reading</b></p><h2 id="more">', html)
    assert client.get("/lessons/9.1/page/vectors/").url == "/lessons/9.1/#vectors"


@pytest.mark.parametrize(
    ("marks", "said"),
    [
        ("pages: {drift: Late}", "'drift', which is not a section"),
        ("sittings: {four: Late}", "'four', which is not a section"),
        ("pages: [one]", "`pages` is ['one']"),
        ("groups: {vectors: Clocks}", "'vectors', which is not a page"),
        ("groups: [one]", "`groups` is ['one']"),
        ("review: skew", "too early"),
        ("optional: order\nreview: vectors", "too early"),
        ("optional: [more]", "`optional` is ['more']"),
        ("moved: {old: 'https://example.org/'}", "`moved` is"),
    ],
)
def test_a_wrong_mark_is_named_with_its_line(marks, said):
    (problem,) = parse(source(f"{marks}\n")).problems
    assert said in problem.what and problem.line == 5


def test_the_overview_lists_the_pages_and_loads_none_of_them(client, paged):
    html = main_of(client, "/lessons/9.1/")
    assert "What time is it?" in html and 'href="/lessons/9.1/all/"' in html
    listed = re.findall(r'/page/(\w+)/">.*?</a> <span class="outline-minutes">(\d+) min', html)
    assert listed == [("skew", "5"), ("order", "4"), ("summary", "1"), ("more", "1")]
    assert link_to(html, "next")[0] == "/lessons/9.1/page/skew/"
    assert "Called" not in html and "player/" not in client.get("/lessons/9.1/").text


def test_a_page_shows_its_sections_and_names_the_next(client, paged):
    html = main_of(client, "/lessons/9.1/page/skew/")
    assert "Page 1 of 3, about 5 minutes" in html
    assert "Before any heading" in html and "Lamport" not in html
    assert link_to(html, "next") == (
        "/lessons/9.1/page/order/",
        "Next: &lt;Order&gt; of events, 4 min",
    )
    assert "player/" not in client.get("/lessons/9.1/page/skew/").text
    assert "player/figure.js" in client.get("/lessons/9.1/page/order/").text
    assert "Optional page, about 1 minute<" in main_of(client, "/lessons/9.1/page/more/")


def test_a_title_is_shown_once_and_no_level_is_skipped(client, paged):
    assert headings_of(main_of(client, "/lessons/9.1/page/skew/")) == [
        ("h1", "Clock skew"),
        ("h2", "Drift"),
    ]
    html = main_of(client, "/lessons/9.1/page/order/")
    assert [level for level, _ in headings_of(html)] == ["h1", "h2", "h3", "h2"]
    assert html.count('id="order"') == 1


def test_a_page_has_its_own_footnotes(client, paged):
    html = main_of(client, "/lessons/9.1/page/order/")
    assert re.findall(r'href="#(fn\d)"[^>]*>(.*?)<', html) == [("fn3", "[1]"), ("fn2", "[2]")]
    assert re.findall(r"Source (\w)", html) == ["C", "B"]
    assert re.findall(r'href="([^"]+)" class="footnote-backref"', html) == ["#fnref3", "#fnref2:1"]
    assert html.count('title="Back to the text"') == 2
    assert "footnotes" not in main_of(client, "/lessons/9.1/page/more/")


def test_the_whole_lesson_says_where_its_pages_begin(client, paged):
    html = main_of(client, "/lessons/9.1/all/")
    assert re.findall(r'class="page-start ui">(.*?)</p><h2 id="(\w+)"', html)[:2] == [
        ("Page 1 of 3, about 5 minutes <b></b>", "skew"),
        ("Page 2 of 3, about 4 minutes <b>&lt;Order&gt; of events</b>", "order"),
    ]
    assert 'href="#happens-before"' in html and "Deeper." in html


@pytest.mark.parametrize(
    "use", ["[Stop it](lab:first#crash-leader)", ":::{guide} first\n1. Two. {see: crash}\n:::"]
)
def test_a_page_that_drives_the_lab_of_another_page_shows_it_too(client, use):
    revisions.take_file(source(body=BODY.replace("Short.", use)))
    html = main_of(client, "/lessons/9.1/page/summary/")
    assert html.count("<lab-run") == 1 and "/#lab-first" not in html


def test_links_lead_straight_to_the_page(client, paged):
    html = main_of(client, "/lessons/9.1/page/skew/")
    assert 'href="/lessons/9.1/page/order/#happens-before"' in html and 'href="#drift"' in html
    assert 'href="/lessons/9.1/page/skew/#drift"' in main_of(client, "/lessons/9.2/")
    assert 'href="/lessons/9.1/page/order/#vectors"' in client.get("/search/?q=vectors").text


def test_every_other_anchor_is_forwarded(client, paged):
    forwards = forwards_of(client, "/lessons/9.1/")
    assert {
        "order": "/lessons/9.1/page/order/",
        "drift": "/lessons/9.1/page/skew/#drift",
        "lab-first": "/lessons/9.1/page/order/#lab-first",
        "guide-crash-it": "/lessons/9.1/page/order/#guide-crash-it",
        "fn2": "/lessons/9.1/page/skew/#fn2",
        "sundial": "/lessons/9.1/page/skew/#drift",
        "lab-old": "/lessons/9.2/#first",
        "nowhere": "/lessons/9.2/",
    }.items() <= forwards.items()
    assert "fn2" not in forwards_of(client, "/lessons/9.1/page/order/")
    assert set(forwards_of(client, "/lessons/9.1/all/")) == {"sundial", "lab-old", "nowhere"}


def test_an_id_that_moves_in_a_circle_ends_at_the_overview(client):
    revisions.take_file(source("pages: {order: Order}\nmoved: {a: '#b', b: '#a'}\n"))
    assert forwards_of(client, "/lessons/9.1/")["a"] == "/lessons/9.1/"


def test_a_page_that_was_merged_into_another_redirects(client, paged):
    assert client.get("/lessons/9.1/page/vectors/").url == "/lessons/9.1/page/order/#vectors"
    assert client.get("/lessons/9.1/page/sundial/").url == "/lessons/9.1/page/skew/#drift"
    assert client.get("/lessons/9.1/page/never/").status_code == 404


def test_a_withdrawn_lesson_shows_no_page(client, paged):
    revisions.withdraw_lesson(paged, 1)
    for address in ("/lessons/9.1/page/skew/", "/lessons/9.1/all/"):
        assert client.get(address).status_code == 410


def test_a_page_is_ticked_when_its_sections_are_read(as_user, alice, paged):
    def ticked():
        html = main_of(as_user(alice), "/lessons/9.1/")
        return re.findall(r'done" data-sections="(\w+)', html), html

    tracking.record_reading(alice, paged, {"skew", "order", "more"})
    assert ticked()[0] == ["skew", "more"]
    assert "You have read 1 of 3 pages" in ticked()[1]
    as_user(alice).post("/lessons/9.1/read/")
    assert ticked()[0] == ["skew", "order", "summary", "more"]


def test_continue_leads_to_the_page(client, as_user, alice, paged):
    tracking.record_reading(alice, paged, {"skew"}, at="vectors")
    client.cookies["section"] = "9.1/vectors"
    assert client.get("/path/next/").url == "/lessons/9.1/page/order/#vectors"
    assert as_user(alice).get("/path/next/").url == "/lessons/9.1/page/order/"
    assert (
        'at <a href="/lessons/9.1/page/order/#vectors"' in as_user(alice).get("/lessons/9.1/").text
    )


def test_an_lms_can_link_to_a_page(paged):
    item = content.offered(None)["Pages of lessons"][0]
    assert item.title == "9.1 Clock skew"
    assert content.destination(item.page) == ("/lessons/9.1/page/skew/", "")


STORY = "Two servers never agree on the time, because each quartz crystal runs at its own rate."
UNCUT = f"## One\n\nFirst.\n\n### Sub\n\nText.\n\n## Two\n\nIntro.\n\n{STORY}\n\n## Old\n\nGone.\n"
CUT = (
    "## One\n\nFirst.\n\n## Sub\n\nRewritten.\n\n## Two\n\nIntro.\n\n"
    f"## Crystals\n\n{STORY.replace('never', 'rarely')}\n\n"
    "## Renamed\n\nOther words.\n\n## Fresh\n\nNobody has read these words yet.\n"
)


def read_by(user):
    return set(SectionRead.objects.filter(user=user).values_list("section", flat=True))


@pytest.mark.parametrize("how", ["import", "edit", "withdrawn"])
def test_a_section_that_was_cut_from_a_read_one_is_read(alice, bob, instructor, how):
    lesson, _ = revisions.take_file(source("", UNCUT))
    tracking.record_reading(alice, lesson, {"one", "two", "old"})
    tracking.record_reading(bob, lesson, {"two"})
    cut = source("moved: {old: '#renamed'}\n", CUT)
    if how == "withdrawn":
        revisions.withdraw_lesson(lesson, 1)
    if how == "edit":
        revisions.publish_edit(lesson, cut, author=instructor, base=1)
    else:
        revisions.take_file(cut)
    assert read_by(alice) == {"one", "sub", "two", "crystals", "old", "renamed"}
    assert read_by(bob) == {"two", "crystals"}


@pytest.mark.parametrize(("applied", "read"), [(0, {"one", "sub"}), (2, {"one"}), (None, {"one"})])
def test_what_a_browser_held_before_a_cut_carries_over(as_user, alice, applied, read):
    revisions.take_file(source("", UNCUT))
    revisions.take_file(source("", CUT))
    report = {"lessons": {"9.1": {"sections": ["one"], "splits": applied}}}
    as_user(alice).post("/progress/read/", report, content_type="application/json")
    assert read_by(alice) == read


def test_the_check_warns_of_long_pages_and_of_labs_on_other_pages(paged):
    assert checklist.check_lesson(paged, source()) == checklist.Checklist(errors=(), warnings=())
    uses = "[Stop](lab:first#crash-leader)\n\n:::{guide} first\n1. Two. {see: crash}\n:::"
    text = source(body=BODY.replace("Short.", uses).replace("More.", "word word word\n\n" * 1200))
    checked = checklist.check_lesson(paged, text)
    assert not checked.errors
    assert [(text.splitlines()[w.line - 1], w.what.split(",")[0]) for w in checked.warnings] == [
        ("## Lamport {#order}", "The page '<Order> of events' takes about 23 minutes."),
        ("[Stop](lab:first#crash-leader)", "This link drives a lab on another page"),
        (":::{guide} first", "This guide drives a lab on another page"),
    ]


@pytest.mark.parametrize("place", ["#gone", "9.2#gone", "9.9"])
def test_an_id_cannot_move_to_nowhere(paged, place):
    (error,) = checklist.check_lesson(paged, source(f"moved: {{old: '{place}'}}\n")).errors
    assert error.line == 5 and ("'gone'" in error.what or "no lesson 9.9" in error.what)


def test_a_heading_that_others_link_to_may_go_if_it_has_moved(paged):
    body = BODY.replace("### Drift", "").replace("(#drift)", "(#skew)")
    assert "Lesson 9.2" in checklist.check_lesson(paged, source("", body)).errors[0].what
    assert not checklist.check_lesson(paged, source("moved: {drift: '#skew'}\n", body)).errors


def test_a_section_around_a_quiz_was_cut_from_the_one_that_had_it():
    quiz = "::::{quiz} check\n::::\n"
    old, new = (parse(source("", f"## One\n\n{heading}{quiz}")) for heading in ("", "## Quiz\n\n"))
    assert find_splits(old, new) == {"quiz": "one"}
