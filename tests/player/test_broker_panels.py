"""Partitions and queues in the log panel, and work after the answer in the waterfall."""

from typing import Any

import pytest
from playwright.sync_api import expect

from tests.player.panel_page import a_run, scrub, tab

pytestmark = pytest.mark.slow


def test_a_log_shows_its_readers_and_keeps_what_they_have_read(stage: Any) -> None:
    a_run(stage, "pipeline", "steady", 2)
    partition = stage.page.get_by_role("group", name="partition 2")
    scrub(stage.page, 1.8)
    expect(partition.locator(".e.c")).to_have_text("Max #1offset 0")
    scrub(stage.page, 1.2)
    expect(partition.locator(".e.c")).to_have_count(0)
    expect(partition.locator(".lags")).to_have_text("consumer 1 1 behind")


@pytest.mark.full
def test_a_queue_shows_only_what_is_not_done(stage: Any) -> None:
    a_run(stage, "pipeline", "queue", 2)
    scrub(stage.page, 1.2)
    expect(stage.page.get_by_role("group", name="payment queue")).to_contain_text(
        "consumer 1 has Max #1"
    )
    expect(stage.page.get_by_role("group", name="mail queue")).to_contain_text("empty")


def test_a_trace_has_its_own_log_lines_and_grows_long_after_the_answer(stage: Any) -> None:
    a_run(stage, "pipeline", "steady", 6, orders_per_minute=6, work_ms=2000)
    tab(stage.page, "One order")
    lines = stage.page.locator(".fall-log li")
    scrub(stage.page, 2.6)
    expect(lines).to_have_count(4)
    scrub(stage.page, 3.5)
    expect(lines.last).to_contain_text("The bank charged 45 euros for Max's order #1")
