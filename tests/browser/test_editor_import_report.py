"""Uploaded notes open in the editor, under a report that leads to each place."""

import pytest
from playwright.sync_api import expect

from tests.editor_page import press, text_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_the_report_leads_to_the_place_of_a_comment(ines, live_site):
    notes = b"# Quorums\n\nFirst.\n\n## Overlap\n\nHow many? <!-- Four. -->\n\nLast."
    ines.goto(f"{live_site}/admin/lessons/lesson/add/")
    file = {"name": "notes.md", "mimeType": "text/markdown", "buffer": notes}
    ines.get_by_label("Lesson file").set_input_files(file)
    press(ines, "Upload the file")
    link = ines.locator("#import-report").get_by_role("link", name="Overlap")
    link.press("Enter")
    expect(link).not_to_be_focused()
    ines.keyboard.press("End")
    ines.keyboard.type(" Guess.")
    assert "How many? Guess.\n" in text_of(ines)
