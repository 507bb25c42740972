"""An instructor writes a question with variants in the bank, and makes a quiz from the bank."""

import re

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.form_drafts.models import FormDraft
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.editor_page import confirm, edit, go_to_end, insert, press, ready, text_of
from tests.lab_page import log_in
from tests.question_forms import fill
from tests.web.exams.small_bank import publish_small_bank

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SLOW_MS = 30_000


def test_a_question_with_variants_is_written_tried_and_edited(page, live_site):
    log_in(page, live_site, User.objects.create_user("ines", is_staff=True, is_superuser=True))
    page.goto(f"{live_site}/bank/")
    page.get_by_role("button", name="New question…").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_text("Variants", exact=True).click()
    dialog.get_by_role("button", name="Add variable").click()
    fields = {"Answer 1": "{{ 2*ms }}", "Name 1": "ms", "Values 1": "10..90"}
    fill(dialog, "A number", "One way takes {{ ms }} ms. How long is a round trip?", fields)
    dialog.get_by_role("button", name="Add answer").click()
    dialog.get_by_label("Answer 2", exact=True).fill("{{ ms }}")
    expect(dialog.get_by_label("Worth").locator(":checked")).to_have_text(["Right", "Wrong"])
    prompt = dialog.frame_locator("iframe").locator(".prompt")
    expect(prompt).to_contain_text(re.compile(r"takes \d+ ms"), timeout=SLOW_MS)
    first = prompt.inner_text()
    dialog.get_by_role("button", name="Another variant").click()
    expect(prompt).not_to_have_text(first, timeout=SLOW_MS)
    dialog.get_by_role("button", name="Save").click()

    ms = int(re.search(r"\d+", page.locator("#q1-prompt").inner_text())[0])
    assert not FormDraft.objects.exclude(content="").exists()
    page.locator("[name=q1-value]").fill(str(2 * ms))
    page.get_by_role("button", name="Check").click()
    expect(page.get_by_text("Your answer earns 1 of 1")).to_be_visible(timeout=SLOW_MS)

    page.wait_for_load_state()
    page.get_by_role("button", name="Edit…").click()
    dialog.get_by_label("Conditions").fill("ms != 50")
    dialog.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Version 2 (current)")).to_be_visible(timeout=SLOW_MS)


@pytest.mark.full
def test_a_quiz_is_made_from_the_bank_without_writing_a_question(page, live_site):
    publish_small_bank()
    lesson, _ = revisions.take_file('---\nid: "9.4"\ntitle: Sums\n---\n# Sums\n\n## One\n\nText.\n')
    log_in(page, live_site, User.objects.create_user("ines", is_staff=True, is_superuser=True))
    page.goto(f"{live_site}/admin/lessons/lesson/{lesson.pk}/change/")
    ready(page)
    go_to_end(page)
    dialog = insert(page, "Question…")
    dialog.get_by_role("button", name="Take from the bank").click()
    dialog.get_by_label("Find a question").wait_for()
    dialog.get_by_label("Readers see").select_option("")
    dialog.get_by_label("Title of the quiz").fill("Recap")
    dialog.get_by_label("Find a question").fill("seven 9.1")
    dialog.get_by_role("button", name="Add q-1-b").click()
    dialog.get_by_role("button", name="Add a draw").click()
    dialog.get_by_label("Number of questions").fill("4")
    dialog.get_by_label("Pages").select_option(label="All of 9.2")
    dialog.get_by_label("Type").select_option(label="A number")
    expect(dialog).to_contain_text("Only 3 questions", timeout=SLOW_MS)
    confirm(dialog, "Finish later")
    page.get_by_role("button", name="Continue", exact=True).click()
    dialog.get_by_label("Number of questions").fill("2")
    confirm(dialog)
    written = text_of(page)
    assert ":ask: q-1-b\n:draw: 2 pages=9.2 type=numeric\n" in written

    edit(page, "Recap", "Settings")
    expect(dialog.get_by_label("Type")).to_have_value("numeric", timeout=SLOW_MS)
    confirm(dialog, "Save")
    assert text_of(page) == written

    go_to_end(page)
    dialog = insert(page, "Question…")
    dialog.get_by_role("button", name="Take from the bank").click()
    dialog.get_by_label("Find a question").fill("seven 9.1")
    dialog.get_by_role("button", name="Add q-1-b").click()
    confirm(dialog)
    assert ":display: inline\n:ask: q-1-b\n" in text_of(page)
    press(page, "Publish")
    assert Quiz.objects.get(lesson=lesson, title="Recap").size == 3
