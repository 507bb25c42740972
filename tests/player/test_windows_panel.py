"""Windows of event time, with the watermark and late events."""

from typing import Any

import pytest
from playwright.sync_api import expect

from tests.player.panel_page import a_run, scrub, tab

pytestmark = pytest.mark.slow


def test_a_window_closes_and_loses_late_events_also_when_seen_backwards(stage: Any) -> None:
    a_run(stage, "streams", "tunnel", 12)
    scrub(stage.page, 11)
    tab(stage.page, "Windows")
    panel = stage.page.locator(".windows")
    stream, batch = (panel.locator("tbody tr").last.locator("td").nth(at) for at in (0, 1))
    expect(stream).to_contain_text("3 dropped")
    expect(panel.locator("text.dropped")).to_have_count(3)
    expect(batch).to_contain_text("at 10.3 s")
    scrub(stage.page, 3)
    expect(stream).to_contain_text("so far, open")
    expect(batch).to_have_text("–")
    expect(panel.locator("text.dropped, g.closed")).to_have_count(0)


def test_a_run_without_a_stream_says_so(stage: Any) -> None:
    a_run(stage, "streams", "accounts", 2)
    tab(stage.page, "Windows")
    expect(stage.page.get_by_text("This run has no stream.")).to_be_visible()
