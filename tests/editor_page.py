"""The lesson editor in a browser."""

import base64

from playwright.sync_api import expect

from tests.lab_page import until

WAIT_MS = 90_000
ACE = "ace.edit(document.querySelector('.ace_editor'))"
EDITOR = "document.forms['lesson-editor'].editor"
UNDER_MORE = ("Save draft", "Check", "Discard the draft")
SELECT = """(form, words) => {
  const { source, surface, value } = form.editor;
  const offset = value.indexOf(words);
  source.select(offset, offset + words.length);
  source.focus();
  const [start, end] = [0, 1].map((n) => surface?.positionOf(surface.index + n));
  surface?.doc.nodesBetween(start, end, ({ text }, at) => {
    const from = at + (text ?? "").indexOf(words);
    if (from >= at) surface.tiptap.commands.setTextSelection({ from, to: from + words.length });
  });
  return offset >= 0;
}"""
GO_TO_END = """({ editor: { source, surface, value } }) => {
  surface?.openPage(surface.manuscript.pages.length - 1);
  if (surface) surface.selectBlock(surface.nodes.length - 1, { atEnd: true });
  else source.select(value.length);
  source.focus();
}"""
TRANSFER = """(target, { type, texts, file }) => {
  const data = new DataTransfer();
  for (const [kind, text] of Object.entries(texts)) data.setData(kind, text);
  const bytes = file && Uint8Array.from(atob(file.content), (one) => one.charCodeAt(0));
  if (file) data.items.add(new File([bytes], file.name, { type: file.type }));
  const { left, bottom } = (target.closest(".ace_editor") ?? target).getBoundingClientRect();
  const more = { bubbles: true, cancelable: true, clientX: left + 99, clientY: bottom - 9 };
  target.dispatchEvent(type === "paste"
    ? new ClipboardEvent(type, { clipboardData: data, ...more })
    : new DragEvent(type, { dataTransfer: data, ...more }));
}"""


def ready(page):
    """After each navigation: the toolbar appears last."""
    expect(page.locator(".editor-toolbar")).to_be_visible(timeout=30_000)


def press(page, name):
    """A button that loads the editor again. Saving a draft can change the address before that."""
    if name in UNDER_MORE:
        page.locator(".editor-bar").get_by_role("button", name="More").click()
    with page.expect_event("load", timeout=WAIT_MS):  # a first check of a lesson takes long
        page.get_by_role("button", name=name, exact=True).click()
    ready(page)


def text_of(page):
    return page.evaluate(f"{EDITOR}.value")


def has_text(page, words):
    page.wait_for_function(f"(words) => {EDITOR}.value.includes(words)", arg=words)


def settle(page):
    """Waits until the site has read all that was put on the page."""
    unread = ".sheet[aria-busy=true], .sheet :is(.block, span)[aria-busy=true]"
    expect(page.locator(unread).filter(visible=True)).to_have_count(0, timeout=60_000)


def set_text(page, text):
    page.evaluate(f"(text) => {{ {EDITOR}.source.value = text }}", text)
    settle(page)


def select(page, words):
    """On the page, words inside a block select that block."""
    settle(page)
    assert page.locator("#lesson-editor").evaluate(SELECT, words)


def go_to_end(page):
    if page.locator(".sheet[aria-busy=true]").is_visible():
        settle(page)
    page.locator("#lesson-editor").evaluate(GO_TO_END)


def block(page, words):
    """The innermost block or question of the page with these words."""
    return page.locator(".sheet :is(.block, div.block-question)", has_text=words).last


def edit(page, words, tool="Edit"):
    block(page, words).get_by_role("button", name=tool, exact=True).first.click()
    return page.get_by_role("dialog")


def choose(page, within, item):
    """From the menu of a block, a question or a page."""
    within.get_by_role("button", name="Actions for").first.click()
    page.get_by_role("menuitem", name=item, exact=True).click()


def show(page, view):
    """`view` is "Page" or "Source"."""
    page.get_by_role("button", name="Source", exact=True).click()
    expect(page.locator("#lesson-editor")).to_have_attribute(
        "data-view", view.lower(), timeout=30_000
    )


def insert(page, entry):
    page.locator(".editor-toolbar").get_by_role("button", name="Insert", exact=True).click()
    page.locator(".editor-menu").get_by_role("button", name=entry, exact=True).click()
    return page.get_by_role("dialog")


def confirm(dialog, action="Insert"):
    dialog.get_by_role("button", name=action, exact=True).click()
    expect(dialog).to_have_count(0, timeout=30_000)


def transfer(page, kind="paste", texts=None, file=None, onto=None):
    """Pastes or drops. `file` is (name, type, bytes)."""
    sent = file and {
        "name": file[0],
        "type": file[1],
        "content": base64.b64encode(file[2]).decode(),
    }
    arguments = {"type": kind, "texts": texts or {}, "file": sent}
    inputs = "[data-view=source] .academy-source .ace_text-input, [data-view=page] .ProseMirror"
    (onto or page.locator(inputs)).evaluate(TRANSFER, arguments)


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
