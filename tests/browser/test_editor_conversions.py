"""The editor shows how far a conversion is, can cancel it, and loses nothing at a limit."""

import pytest
from playwright.sync_api import expect

from lessons.conversion import limits
from lessons.models import MediaFile
from tests import documents
from tests.editor_page import WAIT_MS, go_to_end, has_text, insert, text_of, transfer
from tests.held_reader import converting_children, hold_documents, wait_for_ever

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_a_conversion_shows_its_progress_and_can_be_cancelled(
    new_lesson,
    monkeypatch,
    tmp_path,
    eventually,
):
    page = new_lesson
    go_to_end(page)
    cropped = r"{\pict\piccropr500\picwgoal1000\pichgoal1000\pngblip "
    word = {
        "text/html": "<style>.key {display:none}</style><p>Five<span class=key>Secret</span></p>"
        '<p><img alt="Half" src="file:///clip.png">',
        "text/rtf": cropped + documents.picture(size=(60, 40)).hex() + "}",
    }
    transfer(page, texts=word | {"text/plain": "Five"})
    has_text(page, "Five\n\n![Half](media:")
    review = page.get_by_role("dialog", name="Review the import")
    expect(review.get_by_role("checkbox", checked=False)).to_have_count(2, timeout=WAIT_MS)
    review.get_by_role("button", name="Done").click()
    expect(page.get_by_text("Hidden text was left out, after “Five”.")).to_be_visible()
    assert [file.width for file in MediaFile.objects.all() if file.name in text_of(page)] == [30]
    before = text_of(page)

    fifo = hold_documents(monkeypatch, tmp_path)
    dialog = insert(page, "Document or notes…")
    file = {"name": "a.txt", "mimeType": "text/plain", "buffer": bytes(fifo)}
    dialog.get_by_label("File").set_input_files(file)
    dialog.get_by_role("button", name="Import").click()
    expect(dialog.get_by_role("status")).to_have_text("Converting picture 7…", timeout=WAIT_MS)
    dialog.get_by_role("button", name="Cancel").click()
    eventually("the child to end", lambda: not converting_children())

    monkeypatch.setattr("lessons.pasting.documents.convert", wait_for_ever)
    transfer(page, texts={"text/html": "<p>Slow</p>", "text/plain": "Slow"})
    expect(page.get_by_text("Reading the file…")).to_be_visible(timeout=WAIT_MS)
    page.get_by_role("button", name="Cancel").click()
    eventually("the child to end", lambda: not converting_children())
    assert text_of(page) == before

    monkeypatch.setattr(limits, "ELAPSED_S_MAX", 0)
    transfer(page, texts={"text/html": "<p><b>Kept</b></p>", "text/plain": "Kept"})
    expect(page.get_by_text("Pasted as plain text. Reading this takes more")).to_be_visible()
    assert text_of(page) == f"{before}\nKept\n"  # in a paragraph after the picture
