"""Code, the lines of a cell and a deep list come through the editor whole."""

from html import escape

import pytest
from playwright.sync_api import expect

from tests.browser.edited_lesson import EMPTY, open_editor
from tests.browser.edited_lesson import ines as ines
from tests.browser.edited_lesson import lesson as lesson
from tests.editor_page import go_to_end, has_text, set_text, settle, text_of, transfer

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
CODE = "# renew early\ndef renew(lease):\n    if lease.left < 2:\n        __send__(lease)"
LINES = "".join(f"<div><span>{escape(line)}</span></div>" for line in CODE.split("\n"))
VS_CODE = f'<div style="font-family: Menlo, monospace; white-space: pre;">{LINES}</div>'


def nest(levels):
    return "".join(f"{'  ' * n}- level {n + 1}\n" for n in range(levels))


def test_pasted_code_and_the_lines_of_a_cell(ines, live_site, lesson):
    open_editor(ines, live_site, lesson, f"{EMPTY}\n| Kind |\n|---|\n| read |\n| kept |\n\nSo:\n")
    ines.get_by_role("cell", name="read").click()
    ines.keyboard.press("End")
    ines.keyboard.press("Shift+Enter")
    ines.keyboard.type("write")
    transfer(ines, texts={"text/plain": "s\nscan"})
    go_to_end(ines)
    transfer(ines, texts={"text/plain": CODE, "text/html": VS_CODE})
    has_text(ines, f"| read<br>writes<br>scan |\n| kept |\n\nSo:\n\n```\n{CODE}\n```")
    settle(ines)
    ines.get_by_role("button", name="Paste it as text instead").click()
    expect(ines.get_by_role("heading", name="renew early")).to_be_visible()
    assert "```" not in text_of(ines)
    go_to_end(ines)
    transfer(ines, texts={"text/plain": "# seeds\n__a__"})
    ines.get_by_role("button", name="Paste it as code instead").click()
    has_text(ines, "```\n# seeds\n__a__\n```")


@pytest.mark.full
def test_a_list_stops_at_nine_levels_and_a_deeper_one_stays_source(ines, live_site, lesson):
    text = f"{EMPTY}\n{nest(9)}{'  ' * 8}- last\n"
    open_editor(ines, live_site, lesson, text)
    ines.get_by_text("last", exact=True).click()
    ines.keyboard.press("Tab")
    expect(ines.get_by_text("A list can have 9 levels.")).to_be_visible()
    assert text_of(ines) == text
    deeper = f"{EMPTY}\n{nest(10)}\n## Below\n"
    set_text(ines, deeper)
    expect(ines.get_by_text("can only be edited as source")).to_contain_text("nested too deeply")
    assert text_of(ines) == deeper


@pytest.mark.full
def test_code_in_a_page_and_cells_from_a_spreadsheet(ines, live_site, lesson):
    open_editor(ines, live_site, lesson, f"{EMPTY}\n| A | B |\n|---|---|\n| x | y |\n\nSo:\n")
    ines.get_by_role("cell", name="x").click()
    transfer(ines, texts={"text/plain": '"read\n""all"""\tb\n'})
    has_text(ines, '| read<br>"all" | b |')
    go_to_end(ines)
    html = f"<p>Do <b>this</b>.</p><pre>{escape(CODE)}</pre>"
    transfer(ines, texts={"text/plain": f"Do this.\n{CODE}", "text/html": html})
    has_text(ines, f"Do **this**.\n\n```\n{CODE}\n```")
