"""The lesson editor in a browser."""

import base64

from playwright.sync_api import expect

from tests.lab_page import until

ACE = "ace.edit(document.querySelector('.ace_editor'))"
TRANSFER = """(target, { type, texts, file }) => {
  const data = new DataTransfer();
  for (const [kind, text] of Object.entries(texts)) data.setData(kind, text);
  const bytes = file && Uint8Array.from(atob(file.content), (one) => one.charCodeAt(0));
  if (file) data.items.add(new File([bytes], file.name, { type: file.type }));
  const { left, bottom } = target.closest(".ace_editor").getBoundingClientRect();
  const more = { bubbles: true, cancelable: true, clientX: left + 99, clientY: bottom - 9 };
  target.dispatchEvent(type === "paste"
    ? new ClipboardEvent(type, { clipboardData: data, ...more })
    : new DragEvent(type, { dataTransfer: data, ...more }));
}"""


def ready(page):
    """After each navigation: the toolbar appears last, when Ace has its text."""
    expect(page.locator(".editor-toolbar")).to_be_visible(timeout=30_000)


def press(page, name):
    """A button that loads the editor again. Saving a draft can change the address before that."""
    with page.expect_event("load"):
        page.get_by_role("button", name=name, exact=True).click()
    ready(page)


def text_of(page):
    return page.evaluate(f"{ACE}.getValue()")


def has_text(page, words):
    page.wait_for_function(f"(words) => {ACE}.getValue().includes(words)", arg=words)


def select(page, words):
    assert page.evaluate(
        f"(words) => ({ACE}.focus(), Boolean({ACE}.find(words, {{ caseSensitive: true }})))", words
    )


def go_to_end(page):
    page.evaluate(f"({ACE}.focus(), {ACE}.navigateFileEnd())")


def card(page, words):
    """The card with these words, which has to be in sight."""
    return page.locator(".card-layer .card", has_text=words)


def show(page, view):
    page.get_by_role("group", name="View").get_by_role("button", name=view).click()


def insert(page, entry):
    page.locator(".editor-toolbar").get_by_role("button", name="Insert", exact=True).click()
    page.locator(".editor-menu").get_by_role("button", name=entry, exact=True).click()
    return page.get_by_role("dialog")


def confirm(dialog, action="Insert"):
    dialog.get_by_role("button", name=action, exact=True).click()
    expect(dialog).to_have_count(0, timeout=30_000)


def transfer(page, kind="paste", texts=None, file=None):
    """Pastes or drops. `file` is (name, type, bytes)."""
    sent = file and {
        "name": file[0],
        "type": file[1],
        "content": base64.b64encode(file[2]).decode(),
    }
    arguments = {"type": kind, "texts": texts or {}, "file": sent}
    page.locator(".academy-source .ace_text-input").evaluate(TRANSFER, arguments)


def recorder(page, figure, without=None):
    """The frame that records the figure of this title, perhaps without one of its controls."""
    insert(page, "Figure…")
    frame = page.locator(".editor-recorder iframe").element_handle().content_frame()
    frame.get_by_role("link", name=f"Record a guide for {figure}", exact=True).click()
    start = frame.get_by_role("button", name="Start recording")
    expect(start).to_be_enabled(timeout=30_000)
    if without:
        with frame.expect_navigation():
            frame.get_by_role("checkbox", name=without, exact=True).click()
    start.click()
    until(frame, "p.session.greeted")
    return frame


def write_step(frame, result, outcome=None):
    frame.get_by_role("button", name="Pause and write a step").click()
    frame.get_by_label("What happened, and why?").fill(result)
    if outcome:
        frame.get_by_label("The guide pauses when").select_option(outcome)


def insert_recording(page, frame):
    frame.get_by_role("button", name="Insert into the lesson").click()
    expect(page.get_by_role("dialog")).to_have_count(0, timeout=30_000)
