"""Services as boxes in layers: who asks whom, how busy each box is, what waits and what is lost."""

import re
from collections import Counter
from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.lab_page import show_panel
from tests.player.panel_page import a_run, field_at, player, scrub, until

pytestmark = pytest.mark.slow

EDGES = """Object.fromEntries([...p.view.cluster.plan.places].map(
  ([id, { x, w }]) => [id, [x - w / 2, x + w / 2]]))"""
OVERLAPS = """(() => {
  const boxes = [...p.view.cluster.nodes.values()].map(({ group }) => group.getBoundingClientRect());
  return boxes.flatMap((a, i) => boxes.slice(i + 1).filter((b) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)).length;
})()"""


def test_the_picture_of_a_storm_says_who_asks_whom_and_who_loses_what(stage):
    run = a_run(stage, "resilience", "storm", 10, rate_per_s=100)
    page = stage.page
    scrub(page, 9.6)
    edges = player(page, EDGES)
    for (_, right), (left, _) in pairwise(edges[id] for id in ("people", "front", "stock")):
        assert right < left
    assert edges["catalog"] == edges["stock"] == edges["reviews"]
    asks = player(page, "p.view.cluster.flows.rates.map(({ src, dst }) => `${src} ${dst}`)")
    assert {"people front", "front catalog", "front payment", "stock database"} <= set(asks)
    assert "catalog front" not in asks  # an answer
    lost = field_at(stage, run, "database", "dropped", 9_600_000)
    waiting = field_at(stage, run, "database", "queue", 9_600_000)
    assert re.fullmatch(r"\d+ queue full", lost)
    database = page.locator('[data-node="database"]')
    expect(database).to_have_class(re.compile("overloaded"))
    expect(database.locator(".lost")).to_have_text(lost)
    expect(database.locator(".waiting")).to_have_text(str(waiting))
    expect(database).to_have_attribute(
        "aria-label", re.compile(f"{waiting} waiting, dropped {lost}")
    )
    assert field_at(stage, run, "reviews", "dropped", 9_600_000) == ""
    expect(page.locator('[data-node="reviews"] .lost text')).to_have_count(0)
    for width in (1440, 390):
        page.set_viewport_size({"width": width, "height": 844})
        until(page, f"p.view.cluster.width <= {width} && (p.viewer.invalidate(), true)")
        assert player(page, OVERLAPS) == 0, f"boxes overlap at {width} px"


def test_a_request_that_is_selected_shows_its_way_and_its_waterfall(stage):
    a_run(stage, "resilience", "shop", 4)
    page = stage.page
    scrub(page, 3)
    marks = "[...p.view.cluster.flight.drawn.values()]"
    x, y, seq = player(
        page,
        f"(({{ message, x, y }}) => [x, y, message.seq])({marks}.find(({{ message }}) => "
        "message.dst === 'database'))",
    )
    page.locator("lab-run .cluster").click(position={"x": x, "y": y})
    trace = player(page, f"p.session.store.bySeq({seq}).body[1]")
    assert player(page, "p.view.selection.request") == trace > 0
    way = page.locator("lab-run .trail")
    expect(way).to_have_attribute(
        "aria-label", re.compile("people asks front, front asks .*, \\w+ asks database")
    )
    expect(page.locator('[data-node="database"]')).to_have_class(re.compile("passed"))
    expect(page.locator('[data-node="payment"]')).not_to_have_class(re.compile("passed"))
    expect(page.get_by_role("tab", name="One request")).to_have_attribute("aria-selected", "true")
    expect(page.locator(".fall-bar select")).to_have_value(str(trace))
    expect(page.locator(".popover")).to_be_hidden()
    rows = page.locator(".fall-rows button")
    rows.first.press("ArrowDown")
    expect(rows.nth(1)).to_be_focused()
    expect(page.locator('.fall-rows button:not([tabindex="-1"])')).to_be_focused()
    part = page.locator('.fall-rows li[data-kind="way"] button').first
    part.press("Enter")
    expect(part).to_have_attribute("aria-pressed", "true")
    part.press("Enter")
    expect(page.locator(".popover")).to_be_visible()
    page.keyboard.press("Escape")
    page.keyboard.press("Escape")
    expect(way.locator("*")).to_have_count(0)
    expect(page.get_by_role("button", name="Newest")).to_have_attribute("aria-pressed", "true")


@pytest.mark.full
def test_a_lab_can_leave_out_the_links_that_nobody_uses(stage):
    stage.lab = "streams"
    stage.open()
    until(stage.page, "p.view.cluster.links.length")
    drawn = [set(ends) for ends in player(stage.page, "p.view.cluster.links.map(l => [l.a, l.b])")]
    assert {"Ana", "log"} in drawn and {"Ana", "batch"} not in drawn


BARS = """async () => {
  const { barsOf, recentOperations } = await import('/static/player/panels/waterfall/model.js');
  const { lab, viewer: { now }, session: { store } } = document.querySelector('lab-run');
  const spec = lab.panels.find(({ panel }) => panel === 'waterfall');
  const { all } = recentOperations(spec, lab, store, now.t_us);
  return [...all.values()].filter(({ end }) => end).map((one) =>
    ({ id: one.id, why: one.end.value, bars: barsOf(one, spec, lab, store, now.t_us) }));
}"""


@pytest.mark.full
def test_a_waterfall_shows_the_queue_of_a_box_that_asks_others_and_why_a_request_failed(stage):
    a_run(stage, "resilience", "slow-reviews", 12)
    page = stage.page
    scrub(page, 11.5)
    requests = page.evaluate(BARS)
    longest_us = Counter()
    for bar in (bar for one in requests for bar in one["bars"] if bar.get("node") == "front"):
        longest_us[bar["kind"]] = max(longest_us[bar["kind"]], bar["to_us"] - bar["from_us"])
    assert longest_us["wait"] > 500_000
    assert 0 < longest_us["work"] < 10_000
    refused = next(one for one in requests if one["why"] == "queue full at front")
    show_panel(page, "One request")
    player(page, f"p.view.selection.follow({refused['id']})")
    expect(page.locator(".fall-total")).to_contain_text("queue full at front")
