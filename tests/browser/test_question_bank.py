"""An instructor writes a question with variants in the bank, tries it and edits it."""

import re

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.form_drafts.models import FormDraft
from tests.lab_page import log_in
from tests.question_forms import fill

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
