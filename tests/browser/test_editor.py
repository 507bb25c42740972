"""The editor on the whole site: its tools, and the preview that follows the typing."""

import re

import pytest
from playwright.sync_api import expect

from lessons.models import Lesson
from tests import documents
from tests.editor_page import (
    ACE,
    WAIT_MS,
    confirm,
    edit,
    go_to_end,
    has_text,
    insert,
    insert_recording,
    press,
    ready,
    recorder,
    select,
    show,
    text_of,
    transfer,
    write_step,
)
from tests.lab_page import log_in, player, until
from tests.question_forms import add_question

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def editor(ines, live_site):
    """With the source of lesson 8.5."""
    ines.goto(f"{live_site}/admin/lessons/lesson/{Lesson.objects.get(number='8.5').pk}/change/")
    ready(ines)
    show(ines, "Source")
    return ines


def test_the_preview_follows_the_typing_and_its_lab_runs_on(editor):
    preview = editor.frame_locator("iframe[name=preview]")
    lab = preview.locator("lab-run").first
    expect(lab.locator(".figure, .player").first).to_be_attached(timeout=WAIT_MS)
    lab.scroll_into_view_if_needed()
    lab.evaluate("(lab) => { lab.kept = true; }")
    scrolled = lab.evaluate("() => scrollY")
    assert scrolled > 0
    editor.evaluate(
        f"{ACE}.session.replace({{start: {{row: 2, column: 0}}, end: {{row: 2, column: 99}}}}, "
        f"'title: Another')"
    )
    editor.evaluate(
        f"{ACE}.session.insert({{row: {ACE}.session.getLength(), column: 0}}, '\\n\\nTyped **just "
        f"now**, to [nowhere](lesson:8.99).\\n')"
    )
    expect(preview.get_by_text("just now")).to_be_attached(timeout=WAIT_MS)
    assert lab.evaluate("(lab) => lab.kept && Boolean(lab.drive)")
    problem = preview.locator(".preview-findings a[data-line]")
    expect(problem).to_have_count(1)
    problem.click()
    line = int(problem.get_attribute("data-line"))
    assert editor.evaluate(f"{ACE}.getCursorPosition().row") == line - 1


@pytest.mark.full
def test_a_draft_is_saved_and_found_again(editor):
    editor.evaluate(
        f"{ACE}.session.insert({{row: {ACE}.session.getLength(), column: 0}}, '\\n\\nA "
        f"thought.\\n')"
    )
    press(editor, "Save draft")
    expect(editor.get_by_text("Saved the draft. Readers still")).to_be_visible()
    assert text_of(editor).endswith("A thought.\n")
    assert Lesson.objects.get(number="8.5").drafts.get().source.endswith("A thought.\n")


@pytest.mark.quick
def test_a_text_that_is_too_large_stays_in_the_editor(editor):
    editor.evaluate(
        f"{ACE}.session.insert({{row: {ACE}.session.getLength(), column: 0}}, 'word "
        f"'.repeat(60000))"
    )
    expect(editor.get_by_text("the limit is 278,528").first).to_be_visible()
    editor.get_by_role("button", name="Publish").click()
    expect(editor.get_by_text("Nothing was submitted.")).to_contain_text("the limit is 278,528")
    assert editor.evaluate(f"{ACE}.getValue().length") > 300_000


@pytest.mark.full
def test_a_text_is_formatted_completed_and_filled_from_forms(new_lesson):
    page, preview = new_lesson, new_lesson.frame_locator("iframe[name=preview]")
    toolbar, help = page.locator(".editor-toolbar"), page.locator(".editor-help")
    show(page, "Source")
    select(page, "title:")
    help.get_by_role("button", name="Edit the settings").click()
    page.get_by_role("dialog").get_by_label("Title").fill('Why "leaders" fail: 5*')
    confirm(page.get_by_role("dialog"), "Save")
    expect(preview.locator("h1")).to_have_text("Why “leaders” fail: 5*", timeout=WAIT_MS)

    go_to_end(page)
    page.keyboard.type("\nFuses blow")
    toolbar.get_by_role("button", name="Numbered list").click()
    page.keyboard.type("\nDisks fill\n\nAfterwards")
    select(page, "Fuses")
    page.keyboard.press("Control+b")
    page.keyboard.press("Control+i")
    page.keyboard.press("Control+b")
    select(page, "Afterwards")
    toolbar.get_by_role("button", name="Link").click()
    page.get_by_role("dialog").get_by_label("Address").fill("raft.github.io/a (b)")
    confirm(page.get_by_role("dialog"))
    table = insert(page, "Table…")
    table.get_by_label("Heading 1").fill("a|b")
    table.get_by_label("Row 1, column 1").fill("3")
    confirm(table)
    assert (
        text_of(page)
        .rstrip()
        .endswith(
            "\n\n1. *Fuses* blow\n2. Disks fill\n\n[Afterwards](https://raft.github.io/a%20%28b%29)\n\n"
            "| a\\|b |\n| --- |\n| 3 |"
        )
    )
    expect(preview.get_by_role("columnheader", name="a|b")).to_be_in_viewport(timeout=WAIT_MS)
    preview.get_by_text("Disks fill").click()
    page.wait_for_function(
        f"() => {ACE}.session.getLine({ACE}.getCursorPosition().row).includes('Fuses')"
    )
    toolbar.get_by_role("button", name="Undo").click()
    assert "| 3 |" not in text_of(page) and "[Afterwards]" in text_of(page)

    go_to_end(page)
    page.keyboard.type("\n\n:::{lab} request-p")
    expect(page.locator(".ace_autocomplete")).to_contain_text("request-path", timeout=WAIT_MS)
    page.keyboard.press("Enter")
    assert text_of(page).endswith("\n:::{lab} request-path")
    expect(help).to_contain_text("never closed", timeout=WAIT_MS)
    help.get_by_role("button", name="Delete this figure").click()
    assert "request-path" not in text_of(page)

    go_to_end(page)
    transfer(page, texts={"text/plain": "•\tPower\n•\tPeople"})
    has_text(page, "\n\n- Power\n- People\n")
    page.get_by_role("button", name="Use the plain text instead").click()
    has_text(page, "•\tPower\n•\tPeople")
    word = {
        "text/html": '<p>Before</p><p><img alt="A ring" src="file:///C:/Temp/clip_image002.png">',
        "text/rtf": r"{\pict\pngblip\bliptag-1{\*\blipuid 0a}" + documents.picture().hex() + "}",
    }
    transfer(page, texts=word | {"text/plain": "Before"})
    has_text(page, "Before\n\n![A ring](media:picture-")
    transfer(page, "drop", file=("Slides.pdf", "application/pdf", b"%PDF-1.7"))
    page.get_by_role("button", name="Attach it instead").click()
    confirm(page.get_by_role("dialog", name="Attach a file"))
    has_text(page, "[Slides.pdf](media:slides-")


QUESTIONS = [
    ("One answer", "How many of five?", {"Choice 1": "Two", "Choice 2": "Three", "Right 2": True}),
    ("True or false", "Leaders never fail.", {"The statement is": "False"}),
    ("A number", "How many of seven?", {"Answer 1": "4"}),
    ("A few words", "What is more than half called?", {"Answer 1": "majority"}),
]
LEADER = "Object.values(p.viewer.now.state.nodes).find(({ state }) => state.role === 'leader')"


def stop_the_leader(page):
    until(page, f"{LEADER} && p.view.isDrawn")
    page.locator(f".target[aria-label*='{player(page, f'{LEADER}.id')}']").first.click()


def play_on(page, seconds):
    """In real time instead of slow motion, and long enough for any seed to have a leader."""
    end_us = player(page, f"(p.transport.setSpeed(1), p.clock.t_us + {seconds * 1e6})")
    until(page, f"p.clock.t_us > {end_us}")


def record_an_election(page):
    frame = recorder(page, "The race to lead")
    play_on(frame, seconds=1)
    stop_the_leader(frame)
    expect(frame.locator("#doing")).to_contain_text("Stop the leader", timeout=WAIT_MS)
    play_on(frame, seconds=1.5)
    write_step(frame, "The other *four* elect a new leader.", outcome="became_leader")
    frame.get_by_text("Ask for a prediction first").click()
    frame.get_by_label("Question", exact=True).fill("What happens without a leader?")
    frame.get_by_label("Right answer").fill("An election")
    frame.get_by_label("Wrong answers").fill("Nothing")
    frame.get_by_role("button", name="Add the step").click()
    frame.get_by_role("button", name="Finish").click()
    insert_recording(page, frame)
    return frame


def use_again(page, frame, use):
    page.get_by_role("button", name="Also make a question or a challenge").click()
    frame.get_by_label(use).check()


def write_the_lesson(page, live_site):
    page.goto(f"{live_site}/admin/")
    page.get_by_role("link", name="Write a new lesson").click()
    page.get_by_label("Title", exact=True).fill("Leaders")
    page.get_by_label("Who can read it").first.select_option("everyone")
    press(page, "Create the lesson")
    go_to_end(page)
    transfer(page, texts={"text/html": documents.WORD_CLIPBOARD, "text/plain": "Why leaders fail"})
    has_text(page, "| 3 | 2 |")
    transfer(page, file=("IMG_0001.JPG", "image/jpeg", documents.picture("JPEG", (480, 200))))
    page.get_by_label("Alternative text").fill("Five servers [sketch]")
    page.get_by_label("Caption").fill('Our "first" design')
    confirm(page.get_by_role("dialog"))
    frame = record_an_election(page)
    use_again(page, frame, "A “Predict, then run” question")
    frame.get_by_label("What is asked").select_option(label="Which server leads in the end?")
    insert_recording(page, frame)
    for question in QUESTIONS:
        add_question(page, *question)
    press(page, "Publish")
    expect(page.get_by_text("Revision 1 is published.")).to_be_visible()


@pytest.mark.full
def test_a_lesson_is_made_without_markup_published_and_taken(ines, live_site, django_user_model):
    page = ines
    page.set_viewport_size({"width": 1440, "height": 900})
    write_the_lesson(page, live_site)
    source = Lesson.objects.get(number="8.11").published.source
    assert "{see: crash then became_leader}" in source and "s crash(node=leader)\n" in source

    page.goto("about:blank")  # or the editor would go on asking, as the student
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    page.goto(f"{live_site}/lessons/8.11/")
    expect(page.locator(".prose ul ul")).to_have_text("Logs were never rotated")
    expect(page.locator(".picture figcaption")).to_contain_text("Figure 1. Our “first” design")
    picture = page.get_by_alt_text("Five servers [sketch]")
    picture.scroll_into_view_if_needed()
    expect(picture).to_have_js_property("naturalWidth", 480, timeout=WAIT_MS)
    strip = page.locator(".guide-strip")
    strip.get_by_role("button", name="An election").click()
    stop_the_leader(page)
    expect(strip).to_contain_text("You predicted it. The other *four* elect", timeout=2 * WAIT_MS)

    page.get_by_role("link", name="Take the quiz").click()
    page.get_by_role("button", name=re.compile("Practi[cs]e|Start")).first.click()
    expect(page.locator("[data-count]")).to_have_text("0 of 5 answered", timeout=WAIT_MS)
    page.locator(".question", has_text="Stop the leader").get_by_role("radio").first.check()
    page.get_by_label("Three", exact=True).check()
    page.get_by_label("False", exact=True).check()
    page.locator(".question", has_text="of seven").get_by_role("textbox").fill("4")
    page.locator(".question", has_text="more than half").get_by_role("textbox").fill("Majority")
    expect(page.locator("[data-count]")).to_have_text("5 of 5 answered", timeout=WAIT_MS)
    page.get_by_role("button", name=re.compile("Submit|Finish")).click()
    # the prediction is a guess, in a run of the student's own
    expect(page.locator(".mark")).to_have_text(re.compile("^(80|100) %$"), timeout=WAIT_MS)


@pytest.mark.full
def test_a_recording_with_chosen_controls_becomes_a_challenge(new_lesson):
    page = new_lesson
    go_to_end(page)
    frame = recorder(page, "One slow server", without="Load")
    player(frame, "p.transport.setSpeed(4)")
    for stop in ("1", "5"):
        frame.get_by_role("slider", name="Server 1").fill(stop)
    expect(frame.locator("#doing")).to_contain_text(
        "Recorded: Set “Server 1” to “6× slower”. Pause", timeout=WAIT_MS
    )
    expect(frame.locator("[data-number=errors].bad")).to_be_visible(timeout=WAIT_MS)
    write_step(frame, "Server 1 loses 17 requests.", outcome="errors > 1")
    frame.get_by_role("button", name="Add the step").click()
    expect(frame.get_by_text("run, “17” may be different.")).to_be_visible()
    frame.get_by_label("it is the same in every run").check()
    frame.get_by_role("button", name="Add the step").click()
    frame.get_by_role("button", name="Edit", exact=True).click()
    frame.get_by_label("What happened, and why?").fill("Its queue overflows.")
    frame.get_by_role("button", name="Save the step").click()
    expect(frame.locator("#steps li > span")).to_have_text(["Its queue overflows."])
    frame.get_by_role("button", name="Finish").click()
    warns_on_leaving = "() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))"
    assert frame.evaluate(warns_on_leaving)
    insert_recording(page, frame)
    assert not frame.evaluate(warns_on_leaving)
    use_again(page, frame, "A challenge")
    frame.get_by_label("The goal").fill("Make requests fail.")
    insert_recording(page, frame)
    text = text_of(page)
    assert text.count(":controls: algorithm, speed\n") == 2
    assert "{needs: speed} {see: speed >= 6 then errors > 1}" in text
    assert "1. Make requests fail. {see: slow or set_rule then errors > 1}" in text


@pytest.mark.full
def test_a_diagram_is_drawn_as_it_is_typed_and_an_error_names_its_line(new_lesson):
    dialog = insert(new_lesson, "Diagram…")
    expect(dialog.get_by_role("img", name="Sequence diagram")).to_be_visible(timeout=WAIT_MS)
    dialog.get_by_label("Label 1").fill('vote; "me"')
    confirm(dialog)
    expect(edit(new_lesson, 'vote; "me"').get_by_label("Label 1")).to_have_value('vote; "me"')
    dialog.get_by_text("Write it in Mermaid").click()
    dialog.get_by_label("Source").fill("flowchart LR\n  a --> b[Cache\n  b --> c")
    dialog.get_by_role("button", name="Save", exact=True).click()
    expect(dialog.get_by_text("Line 2: “a --> b[Cache”")).to_be_visible(timeout=WAIT_MS)
    expect(dialog.get_by_label("Source")).to_be_focused(timeout=WAIT_MS)
    new_lesson.keyboard.insert_text("  a --> b[Cache]")  # over the line, which is selected
    expect(dialog.get_by_role("img", name="Flowchart")).to_be_visible(timeout=WAIT_MS)
    confirm(dialog, "Save")
    has_text(new_lesson, "```mermaid\nflowchart LR\n  a --> b[Cache]\n  b --> c\n```")


@pytest.mark.full
def test_every_other_entry_of_the_insert_menu_writes_a_valid_block(new_lesson):
    page = new_lesson
    show(page, "Source")
    select(page, "Replace these words")
    page.keyboard.press("ArrowRight")
    word = {"name": "a.docx", "mimeType": "application/zip", "buffer": documents.docx()}
    for entry, fields in {
        "Footnote…": {"Footnote": "1. Lamport, *1978*."},
        "Formula…": {"Formula": "p < 5%"},
        "Side note…": {"Note": ":::"},
        "Code…": {"Code": "```\n  x = 1"},
        "Exercise or brief…": {"Sentence": "Write a *node*."},
        "Video…": {"Address": "videos.example/raft", "Title": "A [long] talk"},
        "Drawing…": {"Caption": "A diagram."},
        "Workbench…": {"Caption": "Explore."},
    }.items():
        dialog = insert(page, entry)
        for label, value in fields.items():
            dialog.get_by_label(label, exact=True).fill(value)
        confirm(dialog)
    page.get_by_role("button", name="Edit this figure").click()
    dialog.get_by_label("Caption").fill("Explore freely.")
    confirm(dialog, "Save")
    insert(page, "Document or notes…").get_by_label("File").set_input_files(word)
    confirm(dialog, "Import")
    select(page, "| 3 | 2 |")
    page.get_by_role("button", name="Edit this table").click()
    dialog.get_by_label("Row 1, column 1").fill("Three")
    confirm(dialog, "Save")
    press(page, "Publish")
    expect(page.get_by_text("Revision 1 is published.")).to_be_visible()
    page.get_by_role("link", name="View the page").click()
    for selector, words in {
        ".footnotes": "1. Lamport, *1978*.",
        ".prose math": "p<5%",
        ".note": ":::",
        ".prose pre": "``` x = 1",
        ".gallery-summary": "Write a *node*.",
        "a.video": "A [long] talk",
        ".drawing:has(svg) figcaption": "A diagram.",
        ".lab-figure figcaption": "Explore freely.",
        ".prose td": "Three",
    }.items():
        expect(page.locator(selector).first).to_contain_text(words)
