"""The picture of a busy lab: the way of a request from left to right, what waits where, requests
that can be seen, and how clients fare.
"""

import json
import re

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from tests.player.panel_page import a_run, player, scrub, until

pytestmark = pytest.mark.slow

PLACES = "Object.fromEntries([...p.view.cluster.plan.places].map(([id, { x }]) => [id, x]))"
DRAWN = """[...p.view.cluster.flight.drawn.values()].map(({ message, x, y }) =>
  [message.seq, Math.round(x), Math.round(y)])"""


@pytest.mark.full
def test_a_request_goes_from_left_to_right(stage):
    a_run(stage, "sharding", "steady", 1)
    x = player(stage.page, PLACES)
    assert x["c1"] < x["r1"] == x["r2"] < x["s1"] == x["s4"] == x["s5"]
    assert x["m1"] < x["r1"]  # no request passes the coordinator


@pytest.mark.full
@pytest.mark.parametrize(("lab", "scenario"), [("sharding", "steady"), ("caching", "steady")])
def test_requests_are_seen_at_every_speed(stage, lab, scenario):
    a_run(stage, lab, scenario, 8)
    scrub(stage.page, 7)
    seen = player(
        stage.page,
        """import('/static/player/run/clock.js').then(({ SPEEDS }) => SPEEDS.map((speed) => {
          p.clock.speed = speed;
          // two seconds of the reader's time, ten moments of it
          const counts = Array.from({ length: 10 }, (_, i) => {
            p.clock.t_us = 7e6 - i * Math.min(2e5 * speed, 6e5);
            p.draw(performance.now(), 8e6);
            return p.view.cluster.flight.drawn.size;
          });
          return [speed, Math.max(...counts), counts.reduce((sum, one) => sum + one) / 10];
        }))""",
    )
    assert len(seen) > 5
    for speed, most, mean in seen:
        assert most > 0, f"nothing moves at {speed}x"
        assert mean > 3 or speed < 0.5, f"hardly anything moves at {speed}x"
        assert most <= 60, f"a swarm at {speed}x"


@pytest.mark.full
def test_a_still_picture_is_the_one_that_was_seen_moving(stage):
    a_run(stage, "sharding", "steady", 6)
    played, jumped = player(
        stage.page,
        f"""(async () => {{
          const at = (t_us) => (p.clock.t_us = t_us, p.draw(performance.now(), 6e6), {DRAWN});
          for (let t_us = 3e6; t_us < 4e6; t_us += 16_000) at(t_us);
          const played = at(4e6);
          at(1e6);
          return [played, at(4e6)];
        }})()""",
    )
    assert played
    assert played == jumped


@pytest.mark.full
def test_who_goes_from_event_to_event_sees_each_where_it_is(stage):
    a_run(stage, "sharding", "steady", 6)
    scrub(stage.page, 4)
    stage.page.get_by_role("button", name="Next event").click()
    until(stage.page, "p.clock.exact && p.viewer.now.t_us === p.clock.t_us")
    real = player(stage.page, "p.viewer.now.state.flight.map((message) => message.seq)")
    assert sorted(seq for seq, _, _ in player(stage.page, DRAWN)) == sorted(real)


def test_a_full_shard_looks_full_and_the_head_says_that_requests_fail(stage):
    a_run(stage, "sharding", "celebrity", 6)
    page = stage.page
    scrub(page, 5)
    full = page.locator(".node.overloaded")
    expect(full).to_have_count(1)
    expect(full).to_contain_text("full")
    expect(full.locator(".waiting")).to_have_text("500")
    health = page.locator(".chip.health")
    expect(page.locator(".chip.status")).to_contain_text("Failing now")
    expect(health).to_contain_text("requests/s fail, p99 5")
    scrub(page, 0.4)
    expect(page.locator(".node.overloaded")).to_have_count(0)


@pytest.mark.full
def test_the_figures_in_the_head_are_those_of_all_requests(stage):
    run = a_run(stage, "sharding", "steady", 6)
    scrub(stage.page, 5)
    metrics = {}
    for _, chunk in stage.runs[run].chunks:
        for row in json.loads(chunk.events):
            if row[0] == "metric" and 3_000_000 < row[2] <= 5_000_000:
                metrics.setdefault(row[3], []).append(row[4])
    answered = sum(metrics["ok.read_us.count"]) + sum(metrics["ok.write_us.count"])
    slowest = max(metrics["ok.read_us.p99"] + metrics["ok.write_us.p99"])
    words = f"{round(answered / 2)} requests/s, p99 {slowest / 1000:#.3g} ms"
    expect(stage.page.locator(".chip.health .long")).to_have_text(words)


@pytest.mark.full
def test_a_lab_without_measures_counts_its_operations(stage):
    a_run(stage, "raft", "steady", 6)
    scrub(stage.page, 5)
    expect(stage.page.locator(".chip.status")).to_have_text("On target")
    expect(stage.page.locator(".chip.health .long")).to_have_text(
        re.compile(r"^[\d.]+ requests/s, p99 [\d.]+ ms$")
    )


@pytest.mark.full
def test_a_quiet_lab_without_an_objective_shows_no_rate(stage):
    a_run(stage, "streams", find("streams").scenarios[0].name, 6)
    scrub(stage.page, 5)
    expect(stage.page.locator(".chip.health")).not_to_contain_text("/s")


@pytest.mark.full
@pytest.mark.parametrize(("scenario", "count"), [("steady", 0), ("oceans", 3)])
def test_faults_of_zones_are_offered_where_there_are_zones(stage, scenario, count):
    a_run(stage, "sharding", scenario, 1)
    stage.page.get_by_role("button", name="Controls", exact=True).click()
    items = stage.page.locator(".menu-item")
    expect(items.first).to_be_visible()
    expect(items.filter(has_text=re.compile("^(Lose|Bring|Cut) a zone"))).to_have_count(count)


@pytest.mark.full
def test_the_legend_lists_the_marks_that_occur(stage):
    a_run(stage, "sharding", "steady", 3)
    shown = stage.page.locator(".legend li:visible")
    expect(shown.filter(has_text=re.compile("^Request$"))).to_have_count(1)
    for absent in ("Transfer", "Replicate", "lost"):
        expect(shown.filter(has_text=absent)).to_have_count(0)


@pytest.mark.full
def test_a_rule_that_is_turned_off_stands_in_the_head(stage):
    a_run(stage, "caching", "stampede", 1)
    expect(stage.page.locator(".chip.rules")).to_have_text("Off: Single flight")


@pytest.mark.full
def test_the_header_follows_rules_that_change_during_a_run(stage):
    stage.lab = "pipeline"
    turn_off = (1_000_000, "set_switch", {"switch": "outbox", "state": "off"})
    stage.open(run=stage.make(turn_off, until_us=4_000_000))
    until(stage.page, "p.view.cluster.plan")
    player(stage.page, "p.transport.pause()")
    scrub(stage.page, 1.5)
    expect(stage.page.locator(".chip.rules")).to_contain_text("Off:")
    scrub(stage.page, 0.5)
    expect(stage.page.locator(".chip.rules")).to_have_text("")
