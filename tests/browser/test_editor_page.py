"""Writing on the page: an instructor sees no markup, and nothing else in the lesson changes."""

import re
from pathlib import Path

import pytest
from django.templatetags.static import static
from playwright.sync_api import expect

from academy.accounts.models import User
from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.models import Draft
from lessons.publishing import revisions
from lessons.questions import labs
from tests import documents
from tests.browser.edited_lesson import COURSE, EMPTY, LESSON, open_editor
from tests.browser.edited_lesson import ines as ines
from tests.browser.edited_lesson import lesson as lesson
from tests.editor_page import (
    block,
    choose,
    confirm,
    edit,
    go_to_end,
    has_text,
    insert,
    press,
    ready,
    select,
    set_text,
    settle,
    show,
    text_of,
    transfer,
)
from tests.tiers import choose_breadth, repeats

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
WAIT_MS = 30_000
RANDOM_EDITS = Path(__file__).with_name("random_edits.js")
MARKUP = re.compile(r":::|\{[#\w]|\bid:|pages:|q-votes|check-votes|lab:|Example:|<<<")


def find_page(page, title):
    return page.get_by_role("navigation", name="Pages").locator("li", has_text=title)


def open_page(page, title):
    find_page(page, title).get_by_role("button", name=title, exact=True).click()


def correct_the_problems(page):
    dialog = page.get_by_role("dialog")
    expect(block(page, "of five?")).to_contain_text("Say why “Two” is wrong.", timeout=WAIT_MS)
    press(page, "Check")
    assert not MARKUP.search(page.locator("main").inner_text())
    page.locator("#checked").get_by_role("button", name="Add feedback…").click()
    dialog.get_by_label("Feedback 1").fill("Two could be outvoted.", timeout=WAIT_MS)
    confirm(dialog, "Save")
    page.get_by_role("button", name="1 error").click()
    page.get_by_role("menuitem", name="Electing: There is no exercise").click()
    page.locator(".finding").get_by_role("button", name="Edit the exercise card…").click()
    dialog.get_by_label("Leads to").select_option("echo")
    confirm(dialog, "Save")
    expect(page.locator("[data-findings]")).to_be_hidden(timeout=WAIT_MS)


def play_the_figure(page):
    lab = page.locator(".sheet lab-run")
    lab.scroll_into_view_if_needed()
    lab.get_by_role("link", name="Stop the leader").click()
    page.wait_for_function("() => document.querySelector('lab-run').session.marks().length")
    lab.evaluate("(lab) => { lab.kept = lab.view }")
    select(page, "## Two")
    page.keyboard.press("End")
    page.keyboard.type(" more\nText.")
    has_text(page, "## Two more {#two}\n\nText.\n\n:::{lab}")
    assert lab.evaluate("(lab) => lab.kept === lab.view")


def fill_in_the_forms(page):
    dialog = edit(page, "Shown step by step")
    words = dialog.get_by_label("What the reader does")
    expect(words.locator("a")).to_have_text("Stop the leader", timeout=WAIT_MS)
    words.press("Control+End")  # focus alone leaves the caret at either end
    page.keyboard.type(" Go.")
    dialog.get_by_role("button", name="Add a step").click()
    page.keyboard.type("Wait.")
    dialog.get_by_role("group", name="Step 2").get_by_label("Seconds 1").fill("1,5")
    confirm(dialog, "Save")
    has_text(
        page, "1. [Stop the leader](lab:first#crash-leader). Go. {see: crash then became_leader}\n"
    )
    has_text(page, "\n2. Wait. {see: 1.5s}\n:::")
    page.get_by_label("Title of the page").fill("Elections")
    open_page(page, "Counting")
    page.get_by_role("button", name="Lesson settings").click()
    dialog.get_by_label("Title").fill("Quorums")
    dialog.get_by_label("The review begins at").select_option(label="Two more")
    confirm(dialog, "Save")
    page.locator(".sheet").get_by_text("the second part").click()
    page.get_by_role("button", name="Edit the link").click()
    dialog.get_by_label("Target").select_option(label="One")
    confirm(dialog, "Save")
    has_text(page, "See [the second part](#one).")


def move_and_delete(page):
    before = text_of(page)
    choose(page, block(page, "of seven?"), "Move up")
    expect(page.get_by_label("Question 1")).to_contain_text("of seven?", timeout=WAIT_MS)
    page.keyboard.press("Alt+ArrowUp")
    has_text(page, "::::\n\n:::{note}")
    page.keyboard.press("Delete")
    assert "seven" not in text_of(page)
    page.locator(".editor-notice").get_by_role("button", name="Undo").click()
    for _ in range(2):
        page.keyboard.press("Control+z")
    assert text_of(page) == before
    settle(page)
    top = {"x": 9, "y": 2}
    page.locator(".block .grip").drag_to(page.locator(".note"), steps=5, target_position=top)
    page.keyboard.type("A new paragraph.")
    has_text(page, "::::\n\nA new paragraph.\n\n:::{note}")


def test_a_lesson_is_corrected_rearranged_and_published(ines, live_site, lesson):
    open_editor(ines, live_site, lesson, LESSON)
    for step in (correct_the_problems, play_the_figure, fill_in_the_forms, move_and_delete):
        step(ines)
        assert not MARKUP.search(ines.locator("main").inner_text())
    written = text_of(ines)
    press(ines, "Publish")
    lesson.refresh_from_db()
    assert lesson.published.source == written
    assert written.startswith(
        '---\nid: "9.1"\ntitle: "Quorums"\n# a comment, which no form may lose\n'
        'pages:\n  one: Counting\n  "two": "Elections"\nreview: "two"\n---\n# Quorums\n'
    )

    view = ines.get_by_role("link", name="View the page")
    expect(view).to_have_attribute("href", f"{live_site}/lessons/9.1/page/one/")
    ines.set_viewport_size({"width": 1440, "height": 500})
    ines.goto(f"{live_site}/lessons/9.1/all/")
    ines.locator("#lab-first").evaluate("(lab) => lab.scrollIntoView({ behavior: 'instant' })")
    ines.get_by_role("button", name="Teach").click()
    ines.get_by_role("link", name="Edit", exact=True).click()
    ready(ines)
    expect(ines.locator(".ProseMirror-selectednode")).to_have_accessible_name("Live figure")
    edit(ines, "Live figure", "Swap")
    gallery = ines.frame_locator(".editor-recorder iframe")
    gallery.get_by_role("button", name="Insert One slow server").click()
    above, below = written.split(":::{lab}")[0], written.split("1.5s}\n:::")[1]
    swapped = text_of(ines).removeprefix(above).removesuffix(below)
    assert re.fullmatch(r":::\{lab\} balancing\n:name: first\n(.+\n)+:::", swapped)
    expect(ines.locator(".editor-notice")).to_contain_text("and its caption are replaced")
    ines.get_by_role("button", name="Keep the old caption").click()
    has_text(ines, re.search(":caption: .*\n", written)[0])
    assert ":::{lab} balancing" in text_of(ines)


@pytest.mark.full
def test_typing_does_only_what_was_meant(ines, live_site, lesson):
    open_editor(ines, live_site, lesson, EMPTY)
    press(ines, "Check")
    ines.locator("#checked").get_by_role("button", name="Hide this notice").click()
    expect(ines.locator("#checked")).to_have_count(0)
    title = ines.locator(".sheet-title")
    title.focus()
    title.dispatch_event("keydown", {"key": "Enter", "keyCode": 229})  # Safari's input method
    expect(title).to_be_focused()
    title.press("Enter")
    ines.keyboard.type("$5-$10, a$b\n/sew")
    has_text(ines, r"\$5-\$10, a\$b")
    ines.keyboard.press("Backspace")
    ines.keyboard.type("q\n")
    expect(ines.get_by_role("dialog").get_by_label("Kind")).to_have_value("Sequence diagram")


@pytest.mark.full
def test_prose_and_pages_are_written_by_keyboard_and_undone(ines, live_site, lesson):
    page, keys = ines, ines.keyboard
    Draft.objects.create(
        lesson=lesson, author=User.objects.get(username="ines"), source=EMPTY, base=1
    )
    open_editor(page, live_site, lesson)
    keys.type("A **majority** of $n$ is 2*3 / 4.\n- One\nTwo\n\n/tab\n")
    for heading in "ABC":
        keys.type(heading)
        keys.press("Tab")
    keys.type("1|2\n\nEnd /foot\nLamport")
    has_text(page, "A **majority** of $n$ is 2\\*3 / 4.\n\n- One\n- Two\n\n| A | B | C |\n")
    has_text(page, "| 1\\|2 | | |\n| | | |\n\nEnd [^note-1]\n\n[^note-1]: Lamport")
    expect(page.locator(".sheet math")).to_be_visible(timeout=WAIT_MS)
    page.get_by_role("button", name="Add a page").click()
    keys.type('7 "servers"\nHello\n## Clocks\nThey drift.')
    select(page, "Clocks")
    insert(page, "Page break")
    titles = page.locator(".page-name")
    expect(titles).to_have_text(["Votes", '7 "servers"', "Clocks"])
    titles.last.press("Alt+ArrowUp")
    written = text_of(page)
    assert [one.title for one in divide(parse(written))] == ["Votes", "Clocks", '7 "servers"']
    choose(page, find_page(page, "servers"), "Delete")
    choose(page, find_page(page, "Clocks"), "Merge with the page above")
    assert "pages:" not in text_of(page) and "Hello" not in text_of(page)
    has_text(page, "## Clocks\n\nThey drift.\n\n[^note-1]: Lamport")
    for _ in range(2):
        keys.press("Control+z")
    assert text_of(page) == written
    show(page, "Source")
    select(page, "Hello")
    keys.insert_text("Goodbye")
    show(page, "Page")
    expect(page.get_by_label("Text of the page")).to_have_text("Goodbye", timeout=WAIT_MS)
    undo = page.get_by_role("button", name="Undo")
    while undo.get_attribute("aria-disabled") == "false":
        keys.press("Control+z")
    assert text_of(page) == EMPTY


@pytest.mark.full
def test_blocks_are_cut_pasted_dropped_and_inserted_offline(ines, live_site, lesson):
    body = "### Odd   {#odd}\n\n__So__ [it](concept:majority).[^a]\n\n|a|b|\n|-:|-|\n|1|2|\n\nEnd."
    text = f"{EMPTY}## One\n\n{body}\n\n(Missing picture: A ring)\n\n[^a]: Paxos.\n"
    dialog = open_editor(ines, live_site, lesson, text)
    go_to_end(ines)
    for key in "ax":
        ines.keyboard.press(f"Control+{key}")
    assert "Odd" not in text_of(ines)
    ines.keyboard.press("Control+v")
    assert text_of(ines) == text
    picture = ("ring.png", "image/png", documents.picture())
    transfer(ines, "drop", file=picture, onto=ines.locator(".missing-picture"))
    confirm(dialog)
    has_text(ines, "End.\n\n![A ring](media:ring-")
    select(ines, "End.")
    ines.context.set_offline(True)
    transfer(ines, texts={"text/plain": "## Pasted\n\n- in a *tunnel*"})
    ines.keyboard.type("Typed.")
    has_text(ines, "|1|2|\n\n## Pasted\n\n- in a *tunnel*\n\nTyped.\n\n![A ring]")
    ines.context.set_offline(False)
    expect(ines.locator(".sheet li em")).to_have_text("tunnel", timeout=WAIT_MS)
    transfer(ines, texts={"text/plain": "# More\n\nToo.[^a]\n\n[^a]: Raft."})
    has_text(ines, "## More\n\nToo.[^a-2]")
    has_text(ines, "[^a]: Paxos.\n[^a-2]: Raft.")
    set_text(ines, f"{EMPTY}Another lesson.[^a]\n\n[^a]: Zab.\n")
    go_to_end(ines)
    ines.keyboard.press("Control+v")
    has_text(ines, "(concept:majority).[^a-2]")
    has_text(ines, "[^a]: Zab.\n[^a-2]: Paxos.")


@pytest.mark.full
def test_each_remedy_removes_its_problem(ines, live_site, lesson):
    revisions.take_file('---\nid: "9.2"\ntitle: T\n---\n# T\n\n[Count](lesson:9.1#one)\n')
    quiz = LESSON[LESSON.index("::::{quiz}") : LESSON.index("## Two")].replace(
        "Two\n", "Two | No.\n"
    )
    head = '---\nid: "9.1"\ntitle: Votes\nconcepts: [gone]\n---\n# Votes\n\n'
    prose = "## Reworded\n\n#### Deep\n\n[A\u200bB](http://example.org/)\n\n•\tPower\n•\tPeople\n\n"
    dialog = open_editor(ines, live_site, lesson, head + prose + quiz * 2)
    labels = ["Choose the heading…", "Correct the level", "Make it a separate one", "Use https"]
    for label in [*labels, "Remove it", "Convert it", "Remove the concept"]:
        remedy = ines.locator(".finding").get_by_role("button", name=label, exact=True)
        remedy.first.click()
        if label.endswith("…"):
            confirm(dialog, "Save")
        expect(remedy).to_have_count(0, timeout=WAIT_MS)
    expect(ines.locator(".finding")).to_have_count(0, timeout=WAIT_MS)
    has_text(ines, "## Reworded {#one}\n\n### Deep\n\n[AB](https://example.org/)\n\n- Power\n")


@pytest.mark.full
def test_an_author_chooses_between_two_readable_versions(ines, live_site, lesson):
    def reword(verb, number):
        return original.replace("See", verb).replace("of seven", f"of {number}")

    original, adam = lesson.published.source, User.objects.create_superuser("adam")
    open_editor(ines, live_site, lesson, reword("Read", "nine"))
    revisions.publish_edit(lesson, reword("Skip", "six"), author=adam, base=1, note="")
    press(ines, "Publish")
    ines.get_by_role("button", name="Merge in the editor").click()
    for name, word in (("Your version", "Read"), ("Published as revision 2", "six?")):
        side = ines.get_by_role("region", name=name)
        expect(side.locator("mark")).to_have_text(word, timeout=WAIT_MS)
        assert not MARKUP.search(ines.locator("main").inner_text())
        side.get_by_role("button", name="Keep this version").click()
    press(ines, "Publish")
    lesson.refresh_from_db()
    assert lesson.published.source == reword("Read", "six")


@pytest.mark.full
def test_publishing_waits_for_a_puzzle_and_goes_on(ines, live_site, lesson, monkeypatch):
    waiting = [labs.report_pending]
    trials = "lessons.questions.trials"
    monkeypatch.setattr(f"{trials}.find_problems", lambda one: [report(one) for report in waiting])
    monkeypatch.setattr(f"{trials}.find_warnings", lambda _: [])
    open_editor(ines, live_site, lesson)
    dialog = insert(ines, "Puzzle…")
    dialog.get_by_label("Question", exact=True).fill("Break it.")
    expect(dialog.locator(".question-todo li")).to_have_text("Choose a puzzle.", timeout=WAIT_MS)
    dialog.get_by_role("radio", name="Elect two leaders").check()
    dialog.get_by_role("button", name="Add a diagram…").click()
    confirm(ines.get_by_role("dialog", name="Insert a diagram"))
    expect(dialog.locator("formatted-field .diagram img")).to_be_visible(timeout=WAIT_MS)
    confirm(dialog)
    has_text(ines, "Break it.\n\n```mermaid\n")
    press(ines, "Publish")
    expect(ines.locator("#checked")).to_contain_text("0 of 1 done")
    waiting.clear()
    expect(ines.get_by_text("Revision 2 is published.")).to_be_visible(timeout=WAIT_MS)
    assert "being prepared" not in ines.request.get(f"{live_site}/lessons/9.1/all/").text()
    block(ines, "A puzzle").scroll_into_view_if_needed()
    variant = ines.frame_locator(".block-variant")
    expect(variant.get_by_text("Break it.")).to_be_visible(timeout=2 * WAIT_MS)


@pytest.mark.full
def test_random_edits_are_published_as_they_were_seen(ines, live_site, lesson):
    open_editor(ines, live_site, lesson)
    ines.route(re.compile("/editor/(blocks|review)/|/autosave/"), lambda route: route.abort())
    names = ("manuscript", "library", "page_changes")
    modules = {name: live_site + static(f"js/editor/page/{name}.js") for name in names}
    rounds = choose_breadth(0, repeats(3, 50))
    texts = [(LESSON, repeats(15, 500)), *((file.read_text(), rounds) for file in COURSE)]
    for seed, (text, rounds) in enumerate(texts, 2):
        arguments = {"text": text, "seed": seed, "rounds": rounds, "modules": modules}
        assert ines.evaluate(RANDOM_EDITS.read_text(), arguments) == [], text[:40]
