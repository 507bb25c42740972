"""A list that nodes keep, as a table for each of them."""

from typing import Any

import pytest
from playwright.sync_api import expect

from tests.player.panel_page import a_run, field_at, scrub, tab

pytestmark = pytest.mark.slow

ROWS = {"panel": "rows", "rows": "log", "columns": ["Term", "Command"], "empty": "No entries."}


def test_the_rows_of_all_nodes_or_of_one_follow_the_playhead(stage: Any) -> None:
    stage.more_panels = [
        ROWS | {"title": "All logs"},
        ROWS | {"title": "One log", "of": {"role": "leader"}},
    ]
    run = a_run(stage, "raft", "steady", 6)
    panel = stage.page.locator(".rows-panel:visible")
    scrub(stage.page, 5)
    tab(stage.page, "All logs")
    expect(panel.locator("caption")).to_have_text(["n1", "n2", "n3", "n4", "n5"])
    last = field_at(stage, run, "n5", "log", 5_000_000)[-1][:2]
    expect(panel.locator("tbody tr").last.locator("td")).to_have_text([str(one) for one in last])
    expect(panel.locator("tfoot:visible")).to_have_count(0)
    scrub(stage.page, 0)
    expect(panel.locator("tbody tr")).to_have_count(0)
    expect(panel.locator("tfoot:visible")).to_have_text(["No entries."] * 5)
    tab(stage.page, "One log")
    expect(panel).to_have_text("No entries.")
    scrub(stage.page, 5)
    expect(panel.locator("table")).to_have_count(1)


@pytest.mark.full
def test_a_table_of_fields_can_have_a_row_for_each_node(stage: Any) -> None:
    a_run(stage, "gossip", "missed", 4)
    scrub(stage.page, 3)
    table = stage.page.locator("table.fields:visible")
    expect(table.get_by_role("rowheader")).to_have_text(["n1", "n2", "n3", "n4"])
    expect(table.locator("tbody th + td")).to_have_text(["jackets: 0"] * 3 + ["jackets: 1"])


@pytest.mark.full
def test_a_table_of_fields_has_a_column_for_each_node_otherwise(stage: Any) -> None:
    a_run(stage, "raft", "steady", 2)
    tab(stage.page, "State")
    table = stage.page.locator("table.fields:visible")
    expect(table.locator("thead th")).to_have_text(["n1", "n2", "n3", "n4", "n5"])
    expect(table.locator("tbody tr").first.locator("> *")).to_have_text(["Role", *["follower"] * 5])
