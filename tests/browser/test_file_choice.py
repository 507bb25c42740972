"""The author of an archive ticks and orders its files, for a new lesson and within the editor."""

import re

import pytest
from playwright.sync_api import expect

from lessons.models import Draft
from tests import documents
from tests.editor_page import WAIT_MS, go_to_end, has_text, insert, ready, text_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

NOTES = {"1.md": "# Leases", "2.md": "# Clocks", "3.md": "# Fences", "exam.md": "# <i>Paper"}
ARCHIVE = {"name": "notes.zip", "mimeType": "application/zip", "buffer": documents.zipped(NOTES)}


def find_choice(page):
    dialog = page.get_by_role("dialog", name="Choose what to import")
    expect(dialog.get_by_role("button", name="Import 3 pages")).to_be_focused(timeout=WAIT_MS)
    return dialog


@pytest.mark.full
def test_a_new_lesson_has_the_ticked_files_in_the_chosen_order(ines, live_site):
    ines.goto(f"{live_site}/admin/lessons/lesson/add/")
    ines.get_by_label("Lesson file").set_input_files(ARCHIVE)
    ines.get_by_role("button", name="Upload the file").click()
    dialog = find_choice(ines)
    expect(dialog.get_by_role("checkbox", name="<i>Paper exam.md Its name")).not_to_be_checked()
    dialog.get_by_role("checkbox", name="Clocks").uncheck()
    dialog.get_by_role("button", name="Move Fences up").press("Enter")
    ines.keyboard.press("Enter")
    expect(dialog.get_by_text("Fences is at position 1 of 4.")).to_be_attached()
    dialog.get_by_role("button", name="Import 2 pages").click()
    ready(ines)
    expect(ines.locator("#import-report")).to_contain_text("You unticked it.")
    assert re.findall(r"## (\w+)", text_of(ines)) == ["Fences", "Leases"]


@pytest.mark.full
def test_the_editor_asks_too_and_a_file_can_be_dragged(new_lesson, eventually):
    go_to_end(new_lesson)
    form = insert(new_lesson, "Document or notes…").first
    form.get_by_label("File").set_input_files(ARCHIVE)
    form.get_by_role("button", name="Import").click()
    find_choice(new_lesson).get_by_role("button", name="Cancel").click()
    form.get_by_role("button", name="Import").click()
    dialog = find_choice(new_lesson)
    rows = dialog.get_by_role("listitem")
    rows.nth(2).drag_to(rows.first, target_position={"x": 100, "y": 3})
    dialog.get_by_role("button", name="Import 3 pages").click()
    has_text(new_lesson, "## Fences {#fences}\n\n## Leases {#leases}\n\n## Clocks {#clocks}")
    eventually("the draft to be saved", lambda: "{#fences}" in Draft.objects.get().source)
