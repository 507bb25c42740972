"""An author imports slides, and arranges them among figures and questions."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.models import Audience, Lesson
from tests.editor_page import (
    WAIT_MS,
    choose,
    confirm,
    edit,
    go_to_end,
    has_text,
    insert,
    press,
    ready,
    set_text,
    text_of,
)
from tests.slide_pdfs import UPRIGHT, box, paper, pdf, slide, words

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
DECK = [slide("Raft", "Elect"), slide("Raft", "Elect", "Append"), slide("Key"), slide("Sagas")]


def as_file(data):
    return {"name": "Week 7.pdf", "mimeType": "application/pdf", "buffer": data}


def start_lesson(page, live_site, data, omitted=""):
    page.goto(f"{live_site}/admin/lessons/lesson/add/")
    page.get_by_label("Lesson file").set_input_files(as_file(data))
    page.get_by_role("button", name="Upload the file").click()
    if omitted:
        review = page.get_by_role("dialog", name="Review the import")
        expect(review.locator(".import-omission img")).to_have_attribute(
            "alt", omitted, timeout=WAIT_MS
        )
        confirm(review, "Done")
    overview = page.get_by_role("dialog", name="Arrange the slides")
    expect(overview).to_be_visible(timeout=WAIT_MS)
    return overview


def list_parts(source):
    text = parse(source)
    assert not text.problems
    return [getattr(part, "alt", part.kind) for part in text.parts if part.kind != "prose"]


@pytest.mark.full
def test_a_slide_that_is_left_out_leaves_no_trace(ines, live_site):
    overview = start_lesson(ines, live_site, pdf(*DECK, slide("Exam answers")), "Exam answers.")
    overview.get_by_role("button", name="New page here, at slide 2").click()
    overview.get_by_role("checkbox", name="Slide 2: Key").uncheck()
    expect(overview.get_by_role("checkbox", name="Slide 2: Key")).to_be_focused()
    expect(overview.get_by_role("status").last).to_contain_text("2 slides on 2 pages · 1 left out")
    source = text_of(ines)
    assert [page.title for page in divide(parse(source))] == ["Raft", "Sagas"]
    assert "key" not in source.lower()
    ines.keyboard.press("Space")
    assert list_parts(text_of(ines)) == ["Raft. Elect. Append.", "Key.", "Sagas."]


@pytest.mark.full
def test_figures_and_questions_go_between_the_slides(ines, live_site):
    overview = start_lesson(ines, live_site, pdf(*DECK))
    overview.get_by_role("checkbox", name="Slide 2: Key").uncheck()
    overview.get_by_role("button", name="Figure after slide 1").click()
    ines.frame_locator(".editor-recorder iframe").locator(".gallery-insert").first.click()
    overview.get_by_role("button", name="Question after slide 3").click()
    question = ines.get_by_role("dialog", name="New question")
    question.get_by_label("Type", exact=True).select_option(label="True or false")
    question.locator("[autofocus]").click()
    ines.keyboard.type("A saga holds locks.")
    question.get_by_label("The statement is").select_option(label="False")
    confirm(question)
    choose(ines, overview.locator("[data-kind=quiz]"), "Move earlier")
    overview.get_by_role("checkbox", name="Slide 2: Key").check()
    assert list_parts(text_of(ines)) == ["Raft. Elect. Append.", "lab", "Key.", "quiz", "Sagas."]

    overview.get_by_role("button", name="New page here, at slide 3").click()
    overview.get_by_label("Title of page 2").fill("Long transactions")
    overview.get_by_role("button", name="New page here, at slide 2").click()
    overview.get_by_role("button", name="Join with the page above: Page 2").click()
    choose(ines, overview.locator(".slide-card").first, "Show its steps as separate slides")
    assert list_parts(text_of(ines))[:2] == ["Raft. Elect.", "Raft. Elect. Append."]
    choose(
        ines, overview.locator(".slide-card").nth(1), "Make it the next step of the slide before"
    )
    confirm(overview, "Done")

    dialog = edit(ines, "Slide in 2 steps")
    dialog.get_by_label("Alternative text").fill("Two phases")
    confirm(dialog, "Save")
    press(ines, "Publish")
    text = parse(Lesson.objects.latest("pk").published.source)
    assert [page.title for page in divide(text)] == ["Raft", "Long transactions"]
    assert [(one.alt, len(one.steps)) for one in text.parts if one.kind == "picture"] == [
        ("Two phases", 1),
        ("Key.", 0),
        ("Sagas.", 0),
    ]


@pytest.mark.full
def test_insert_takes_slides_at_the_cursor_and_attaches_running_text(new_lesson):
    page = new_lesson
    set_text(page, text_of(page).partition("# Leaders\n")[0] + "# Leaders\n\nAbove.\n\nBelow.\n")
    page.get_by_text("Above.", exact=True).click()
    frame = box(60, 480, 480, 270, ".9 .9 .9")
    noted = words("Tell", 60, 420, 12)
    dialog = insert(page, "Slides…")
    deck = pdf(frame + words("Raft", 80, 700, 30) + noted, noted, size=UPRIGHT)
    dialog.get_by_label("PDF file").set_input_files(as_file(deck))
    dialog.get_by_role("button", name="Import").click()
    review = page.get_by_role("dialog", name="Review the import")
    expect(review.get_by_role("checkbox", checked=False)).to_have_count(2, timeout=WAIT_MS)
    review.get_by_label("Show to students").first.check()
    confirm(review, "Done")
    confirm(page.get_by_role("dialog", name="Arrange the slides"), "Done")
    above, picture, below = parse(text_of(page)).parts
    assert ("Above" in above.html, picture.alt, "Below" in below.html) == (
        True,
        "Raft. Tell.",
        True,
    )

    go_to_end(page)
    dialog = insert(page, "Slides…")
    dialog.get_by_label("PDF file").set_input_files(as_file(paper()))
    dialog.get_by_role("button", name="Import").click()
    expect(dialog).to_contain_text("running text", timeout=WAIT_MS)
    page.keyboard.press("Enter")
    confirm(page.get_by_role("dialog", name="Attach a file"))
    has_text(page, "[Week 7.pdf](media:week-7-")


def test_the_site_keeps_a_private_slide_out_and_readers_step_through_a_build(ines, live_site):
    start_lesson(ines, live_site, pdf(*DECK, slide("Exam answers")), "Exam answers.")
    ines.reload()
    ready(ines)
    ines.get_by_role("button", name="Review the import").click()
    review = ines.get_by_role("dialog", name="Review the import")
    expect(review.get_by_label("Show to students")).not_to_be_checked()
    confirm(review, "Done")
    press(ines, "Publish")
    lesson = Lesson.objects.latest("pk")
    assert "Exam" not in lesson.published.source
    Lesson.objects.update(audience=Audience.EVERYONE)

    ines.goto(f"{live_site}/lessons/{lesson.number}/")
    figure = ines.locator(".slide-picture").first
    expect(figure.get_by_role("img")).to_have_accessible_name("Raft. Elect. Append.")
    figure.get_by_role("button", name="Previous step").press("Enter")
    expect(figure.get_by_role("img")).to_have_accessible_name("Raft. Elect.")
    expect(figure.get_by_role("status")).to_contain_text("Step 1 of 2")

    ines.goto(f"{live_site}{reverse('handout', args=[lesson.number])}")
    ines.get_by_role("link", name="Show every step").click()
    expect(ines.locator(".handout-slides img")).to_have_count(4)
    first, second = (one.bounding_box() for one in ines.locator(".handout-slides img").all()[:2])
    assert first["y"] == second["y"]
