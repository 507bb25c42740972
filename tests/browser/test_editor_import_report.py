"""An import opens in the editor, with a review of what it left out and a report of its changes."""

import pytest
from playwright.sync_api import expect

from tests.editor_page import WAIT_MS, confirm, go_to_end, press, show, text_of, transfer

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.full
def test_the_report_leads_to_the_place_of_a_comment(ines, live_site):
    notes = b"# Quorums\n\nFirst.\n\n## Overlap\n\nHow many? <!-- Four. -->\n\nLast."
    ines.goto(f"{live_site}/admin/lessons/lesson/add/")
    file = {"name": "notes.md", "mimeType": "text/markdown", "buffer": notes}
    ines.get_by_label("Lesson file").set_input_files(file)
    press(ines, "Upload the file")
    ines.get_by_role("dialog", name="Review the import").get_by_role("button", name="Done").click()
    link = ines.locator("#import-report").get_by_role("link", name="Overlap")
    link.press("Enter")
    expect(link).not_to_be_focused()
    ines.keyboard.press("End")
    ines.keyboard.type(" Guess.")
    assert "How many? Guess.\n" in text_of(ines)


QUESTION, ANSWER = "How many of five may fail?", "Two of them."
PASTES = {
    "Markdown": {"text/plain": f"## Votes\n\n{QUESTION}\n\n**Solution:** {ANSWER}\n\n## Reads"},
    "plain text": {"text/plain": f"{QUESTION}\nAnswer: {ANSWER}"},
    "HTML": {"text/plain": "a", "text/html": f"<p>{QUESTION}<h2>Answer key</h2><p>{ANSWER}"},
}


@pytest.mark.parametrize(
    ("view", "kind"),
    [
        ("Page", "Markdown"),
        *(
            pytest.param(view, kind, marks=pytest.mark.full)
            for view, kind in (("Source", "Markdown"), ("Page", "plain text"), ("Page", "HTML"))
        ),
    ],
)
def test_a_pasted_solution_starts_unticked_and_one_tick_brings_it_back(new_lesson, view, kind):
    page = new_lesson
    go_to_end(page)
    if view == "Source":  # where the browser does the pasting
        show(page, view)
        page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        page.evaluate("text => navigator.clipboard.writeText(text)", PASTES[kind]["text/plain"])
        page.locator(".academy-source .ace_text-input").press("Control+v")
    else:
        transfer(page, texts=PASTES[kind])
    review = page.get_by_role("dialog", name="Review the import")
    expect(review.get_by_label("Show to students")).to_be_focused(timeout=WAIT_MS)
    expect(review).to_contain_text(ANSWER)
    screened = text_of(page)
    assert QUESTION in screened and ANSWER not in screened
    page.keyboard.press("Space")
    expect(review.get_by_role("status").last).to_have_text("0 of 1 left out")
    assert ANSWER in text_of(page).partition(QUESTION)[2].partition("## Reads")[0]
    page.keyboard.press("Space")
    confirm(review, "Done")
    assert text_of(page) == screened
    if kind == "Markdown":
        page.get_by_role("button", name="Review the import").click()
        review.get_by_label("Keep this section: Votes").click()
        expect(review.get_by_label("Show to students").first).to_be_focused(timeout=WAIT_MS)
        assert QUESTION not in text_of(page) and "## Reads" in text_of(page)


@pytest.mark.full
def test_plain_text_that_replaces_a_paste_is_reviewed_once(new_lesson):
    page, plain = new_lesson, f"{QUESTION}\nAnswer: {ANSWER}"
    go_to_end(page)
    html = f"<p><b>{QUESTION}</b><p>Answer: {ANSWER}"
    transfer(page, texts={"text/plain": plain, "text/html": html})
    review = page.get_by_role("dialog", name="Review the import")
    expect(review.get_by_label("Show to students")).to_be_focused(timeout=WAIT_MS)
    confirm(review, "Done")
    page.get_by_role("button", name="Use the plain text instead").click()
    expect(review.get_by_role("status").last).to_have_text("1 of 1 left out", timeout=WAIT_MS)
    confirm(review, "Done")
    assert f"\n{QUESTION}\n" in text_of(page) and ANSWER not in text_of(page)

    html = f'<p>And of seven? <span style="color:white">{ANSWER}</span>'
    transfer(page, texts={"text/plain": f"And of seven? {ANSWER}", "text/html": html})
    expect(review.get_by_role("status").last).to_have_text("2 of 2 left out", timeout=WAIT_MS)
    confirm(review, "Done")
    expect(page.get_by_text("Pasted with its formatting.")).to_be_visible()
    expect(page.get_by_role("button", name="Use the plain text instead")).to_have_count(0)
