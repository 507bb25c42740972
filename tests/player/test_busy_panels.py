"""Panels of busy labs against the real engine: what they show is what the rows say, whichever way
the playhead came; what a frame costs.
"""

import re
import statistics
from typing import Any

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from tests.player.panel_page import (
    a_run,
    field_at,
    player,
    rows_of,
    scrub,
    tab,
    until,
)
from tests.tiers import sample

pytestmark = pytest.mark.slow


def drawn(page: Any) -> None:
    """The shown chart stands as Plotly drew it for the moment."""
    until(page, "shown.Plotly && shown.box.data && p.viewer.now.now_ms > shown.drawn_ms + 150")


# One moment, three ways

PICTURES = """async (moments) => {
  const p = document.querySelector("lab-run");
  const frame = () => new Promise(requestAnimationFrame);
  const picture = (panel) => {
    const { data, layout } = panel.box ?? {};
    const lines = data?.map(({ x, y }) => [x, y]);
    const plot = data ? [lines, layout.xaxis.range, layout.yaxis.range, layout.shapes?.length, panel.head.style.transform] : null;
    const pieces = [...panel.element.querySelectorAll(".piece, [data-slot]")];
    const bars = pieces.map((one) => [one.style.cssText, one.className, { ...one.dataset }]);
    const { rates, canvas: under } = p.view.cluster.flows;
    const canvas = panel.canvas?.toDataURL();
    const words = panel.element.cloneNode(true);
    for (const node of words.querySelectorAll(".plot")) node.remove();
    return JSON.stringify([words.textContent, plot, bars, canvas, rates, under.toDataURL().length]);
  };
  const at = async (t_us) => {
    p.transport.jump(t_us);
    const panel = p.view.tabs.panels[p.view.tabs.shown];
    const begun = performance.now();
    let [last, same] = ["", 0];
    while (same < (panel.plot ? 9 : 2) || performance.now() - begun < (panel.plot ? 260 : 0)) {
      await frame();
      p.viewer.invalidate();
      const now = p.playback.here && p.viewer.now.t_us === t_us ? picture(panel) : "";
      same = now && now === last ? same + 1 : 0;
      last = now;
    }
    return last;
  };
  const forward = new Map();
  for (const t_us of moments) forward.set(t_us, await at(t_us));
  const differing = [];
  const odd = moments.filter((_, i) => i % 2);
  for (const t_us of [...moments.toReversed(), ...odd, moments.at(-1), moments[0]]) {
    const now = await at(t_us);
    if (now !== forward.get(t_us)) differing.push([t_us, forward.get(t_us).slice(0, 1500), now.slice(0, 1500)]);
  }
  return { differing, pictures: new Set(forward.values()).size };
}"""
MOMENTS = [400_000, 1_300_000, 2_050_000, 2_650_000, 3_500_001, 4_000_000, 5_270_000]


@pytest.mark.parametrize(
    ("lab", "scenario", "tabs"),
    sample(
        [
            ("caching", "write-back", ["Cache content", "Hit ratio"]),
            ("caching", "write-back", ["Requests", "One request"]),
            (
                "sharding",
                "tenth-ring",
                ["Key space", "Load by shard", "Latency of reads", "Throughput", "Keys moved"],
            ),
        ]
    ),
)
def test_forward_backward_and_by_jump_every_panel_shows_the_same(
    stage: Any, lab: str, scenario: str, tabs: list[str]
) -> None:
    a_run(stage, lab, scenario, 7)
    page = stage.page
    scrub(page, 6)  # what was seen once stays on charts: see it all first
    tab(page, "Hit ratio" if lab == "caching" else "Latency of reads")
    drawn(page)
    for name in tabs:
        tab(page, name)
        told = page.evaluate(PICTURES, MOMENTS)
        assert told["differing"] == [], name
        assert told["pictures"] >= (3 if name == "Key space" else len(MOMENTS)), name


# Ring


def cells(stage: Any, run: str, t_us: int, which: str) -> list[str]:
    members = field_at(
        stage, run, "m1", "old_members" if which == "old_owners" else "members", t_us
    )
    return [members[int(digit, 12)] for digit in field_at(stage, run, "m1", which, t_us)]


@pytest.mark.full
def test_twelve_owners_of_128_points_each_can_be_told_apart_and_read(stage: Any) -> None:
    run = a_run(
        stage, "sharding", "steady", 1, shards=12, virtual_nodes=128, spares=0, rate_per_s=200
    )
    page = stage.page
    owners = cells(stage, run, 0, "owners")
    assert len(owners) == 720
    entries = page.locator(".ring-legend button")
    expect(entries).to_have_count(12)
    looks = page.evaluate(
        "[...document.querySelectorAll('.ring-legend .swatch')].map((one) => one.dataset.tone + "
        "one.classList.contains('hatched'))"
    )
    assert len(set(looks)) == 12
    shares = dict(
        zip(
            entries.locator("b").all_inner_texts(),
            entries.locator(".share").all_inner_texts(),
            strict=True,
        )
    )
    assert all(
        abs(float(shares[f"s{i}"].removesuffix(" %")) - 100 * owners.count(f"s{i}") / 720) <= 0.5
        for i in range(1, 13)
    )
    arcs = sum(owners[i] != owners[i - 1] for i in range(720))
    assert arcs > 500
    assert player(page, "shown.model.arcs.length") == arcs
    lens = page.locator(".ring-lens span b").all_inner_texts()
    assert lens[8] == owners[0]
    assert {name for name in lens if name} <= {*owners[-8:], *owners[:9]}


@pytest.mark.full
def test_pointing_and_keys_tell_owner_and_range(stage: Any) -> None:
    run = a_run(
        stage, "sharding", "steady", 1, shards=12, virtual_nodes=128, spares=0, rate_per_s=200
    )
    page = stage.page
    owners = cells(stage, run, 0, "owners")
    box = page.locator(".ring-field canvas").bounding_box()
    # a quarter turn from the top
    page.mouse.move(box["x"] + box["width"] - 20, box["y"] + box["height"] / 2 + 0.7)
    expect(page.locator(".ring-words")).to_contain_text(f"{owners[180]} owns")
    field = page.locator(".ring-field")
    field.focus()
    page.mouse.move(5, 5)
    field.press("Home")
    expect(field).to_have_attribute("aria-valuenow", "0")
    field.press("ArrowRight")
    first = next(i for i in range(720) if owners[i] != owners[0])
    expect(field).to_have_attribute("aria-valuenow", str(first))
    end = next(i for i in range(first, 720) if owners[i] != owners[first])
    expect(page.locator(".ring-words")).to_contain_text(
        f"{owners[first]} owns {first / 2:.1f}° to {end / 2:.1f}°"
    )
    field.press("ArrowLeft")
    expect(page.locator(".ring-words")).to_contain_text(f"{owners[0]} owns")
    page.locator(".ring-legend button", has_text="s7").click()
    assert player(page, "shown.chosen") == "s7"


@pytest.mark.full
def test_what_moves_is_marked_with_whose_it_was_and_whose_it_becomes(stage: Any) -> None:
    run = a_run(stage, "sharding", "tenth-ring", 4)
    page = stage.page
    scrub(page, 2.6)
    old, new = cells(stage, run, 2_600_000, "old_owners"), cells(stage, run, 2_600_000, "owners")
    moved = [i for i in range(720) if old[i] != new[i]]
    assert moved
    assert {new[i] for i in moved} == {"s10"}
    assert player(page, "shown.model.moves.flatMap((moves, i) => (moves ? [i] : []))") == moved
    expect(page.locator(".ring-moves")).to_have_text(f"{100 * len(moved) / 720:.1f} % moves")
    page.locator(".ring-field").focus()
    page.locator(".ring-field").press("Home")
    page.locator(".ring-field").press("PageUp")
    expect(page.locator(".ring-words")).to_contain_text(
        f"this place moves from {old[moved[0]]} to s10"
    )
    scrub(page, 3.5)
    expect(page.locator(".ring-moves")).to_have_text("nothing moves")


# Heat


@pytest.mark.full
@pytest.mark.parametrize("moments_s", [(3.2,), (3.2, 1.7, 2.6)])
def test_heat_shows_the_numbers_nodes_told_at_the_end_of_each_half_second(
    stage: Any, moments_s: tuple[float, ...]
) -> None:
    run = a_run(stage, "sharding", "tenth-ring", 4)
    page = stage.page
    tab(page, "Load by shard")
    for moment_s in moments_s:
        scrub(page, moment_s)
    t_us = round(moments_s[-1] * 1e6)
    heads = [
        text for text in page.locator(".heat-table thead th:not(.now)").all_inner_texts() if text
    ]
    ends = [round(float(text) * 1e6) for text in heads]
    assert ends[-1] == t_us // 500_000 * 500_000
    for row in page.locator(".heat-table tbody tr").all():
        node = row.locator("th b").inner_text()
        told = row.locator("td").all_inner_texts()
        assert told[-1] == str(field_at(stage, run, node, "rate_per_s", t_us))
        assert told[-1 - len(ends) : -1] == [
            str(field_at(stage, run, node, "rate_per_s", end)) for end in ends
        ], node
    page.get_by_role("button", name="Utilisation").click()
    expect(page.locator(".heat-said")).to_contain_text("Utilisation: mean")
    busy = field_at(stage, run, "s1", "busy_percent", t_us)
    expect(page.locator(".heat-table tbody tr").first.locator(".now")).to_have_text(str(busy))


# Chart


@pytest.mark.full
def test_a_chart_is_loaded_when_it_is_looked_at_and_its_lines_are_the_metric_rows(
    stage: Any, requested: Any
) -> None:
    run = a_run(stage, "sharding", "tenth-ring", 6)
    page = stage.page
    scrub(page, 5.2)
    assert not any("plotly.min" in url for url in requested)
    tab(page, "Latency of reads")
    drawn(page)
    assert sum("plotly.min" in url for url in requested) == 1
    for i, name in enumerate(("p50", "p95", "p99")):
        rows = [
            row
            for row in rows_of(stage, run)
            if row[0] == "metric" and row[3] == f"ok.read_us.{name}"
        ]
        told = [(row[2] / 1e6, row[4] / 1000) for row in rows if row[2] <= 5_200_000]
        assert player(
            page, f"shown.box.data[{i}].x.map((x, k) => [x, shown.box.data[{i}].y[k]])"
        ) == [list(one) for one in told]
    assert page.locator(".plot .js-line").count() == 3
    last = [
        row
        for row in rows_of(stage, run)
        if row[0] == "metric" and row[3] == "ok.read_us.p99" and row[2] <= 5_200_000
    ][-1]
    expect(page.locator(".chart:visible .chart-values td").last).to_have_text(
        f"{last[4] / 1000:.2f} ms"
    )
    line = page.locator(".plot .js-line").first
    scrub(page, 5.9)  # a new point under the same axes
    expect(line).to_have_attribute("d", re.compile(f"^M[^L]+(L[^L]+){{{len(told)},}}$"))
    tab(page, "Throughput")
    drawn(page)
    assert sum("plotly.min" in url for url in requested) == 1
    assert (
        player(
            page, "shown.box.data[2].y.every((value) => value === 0) && shown.box.data[2].y.length"
        )
        > 8
    )


def test_nothing_after_what_was_watched_is_drawn_and_what_was_stays(stage: Any) -> None:
    a_run(stage, "sharding", "tenth-ring", 6)
    page = stage.page
    tab(page, "Latency of reads")
    scrub(page, 3.2)
    until(page, "p.session.store.until_us > 5e6")
    drawn(page)
    assert player(page, "shown.box.data[0].x.at(-1)") == 3
    scrub(page, 1.2)
    drawn(page)
    assert player(page, "shown.box.data[0].x.at(-1)") == 3
    assert player(page, "shown.later.getBoundingClientRect().width") > 100
    page.locator(".chart-field:visible").focus()
    page.locator(".chart-field:visible").press("ArrowRight")
    expect(page.locator(".chart-values:visible caption")).to_have_text("Read, 1.7 s")
    page.locator(".chart-field:visible").press("Enter")
    until(page, "p.viewer.now.t_us === 1700000")


@pytest.mark.full
def test_regions_are_grounds_with_their_names_and_nodes_say_where_they_are(stage: Any) -> None:
    a_run(stage, "sharding", "oceans", 2)
    page = stage.page
    assert page.locator(".ground text").all_text_contents() == ["washington", "frankfurt", "tokyo"]
    expect(page.locator("[data-node='s3']")).to_have_attribute("aria-label", re.compile("in tokyo"))
    expect(page.locator("[data-node='r1']")).to_have_attribute(
        "aria-label", re.compile("^(?!.* in )")
    )


@pytest.mark.full
def test_without_the_library_the_values_stand_in_the_table_and_one_can_try_again(
    stage: Any,
) -> None:
    a_run(stage, "sharding", "steady", 3)
    page = stage.page
    page.route("**/plotly.min.js", lambda route: route.fulfill(status=404))
    scrub(page, 2.2)
    tab(page, "Latency of reads")
    expect(page.locator(".chart-state:visible")).to_contain_text("could not be loaded")
    expect(page.locator(".chart-values:visible td").first).to_contain_text("ms")
    page.unroute("**/plotly.min.js")
    page.get_by_role("button", name="Try again").click()
    drawn(page)
    assert [error for error in stage.errors if "404" not in error] == []
    stage.errors.clear()


SERIES = """async () => {
  const { metricPoints, fieldPoints } = await import("/static/player/series.js");
  const nodes = (x) => ({ n1: { status: "up", state: { x } } });
  const chunk = (index, from_us, events, x = 0) => ({ index, from_us, to_us: from_us + 2e6, keyframe: { nodes: nodes(x) }, events });
  const metric = (t_us, name) => ({ kind: "metric", t_us, name, value: t_us / 1e6 });
  const five = { kind: "state", t_us: 1.2e6, node: "n1", changed: { x: 5 } };
  const chunks = [
    chunk(1, 0, [metric(0.5e6, "a.count"), metric(0.5e6, "a.p50"), metric(1e6, "b"), five, metric(1.5e6, "a.count")]),
    chunk(2, 2e6, [metric(3e6, "a.count"), metric(3e6, "a.p50")], 5),
    chunk(4, 6e6, [metric(6.5e6, "a.count"), metric(6.5e6, "a.p50")], 9),
  ];
  const store = { order: [0, 1, 2], byIndex: (i) => chunks[i] };
  return [metricPoints(store, "a.count", 0, 8e6), metricPoints(store, "a.p50", 0, 8e6), fieldPoints(store, "n1", "x", 0, 7e6)];
}"""


@pytest.mark.full
def test_a_window_that_told_nothing_is_a_gap_or_a_count_of_zero_and_a_missing_chunk_parts_the_line(
    stage: Any,
) -> None:
    stage.open(around="<p>Nothing here.</p>")
    count, median, field = stage.page.evaluate(SERIES)
    moments = [0.5e6, 1e6, 1.5e6, 2e6, 2.5e6, 3e6, 6e6, 6.5e6]
    assert count == {"t": moments, "v": [0.5, 0, 1.5, 0, 0, 3, None, 6.5]}
    assert median == {"t": moments, "v": [0.5, None, None, None, None, 3, None, 6.5]}
    assert field == {"t": [0, 1.2e6, 4e6, 6e6, 7e6], "v": [0, 5, None, 9, 9]}


@pytest.mark.full
def test_an_axis_is_a_round_number_that_holds_every_value(stage: Any) -> None:
    stage.open(around="<p>Nothing here.</p>")
    values = [0.003, 0.97, 1, 9.6, 9.7, 9.99, 98, 99.9, 312, 985, 1000, 12_345]
    ends = stage.page.evaluate(
        "async (values) => values.map((await "
        "import('/static/player/panels/chart/model.js')).roundUp)",
        values,
    )
    assert all(value <= end <= 1.6 * value for value, end in zip(values, ends, strict=True)), ends


# Slots


@pytest.mark.full
def test_slots_show_what_each_node_holds_in_order_with_what_came_and_was_used(stage: Any) -> None:
    run = a_run(stage, "caching", "write-back", 4)
    page = stage.page
    scrub(page, 3.3)
    state = player(page, "p.viewer.now.state.nodes.n1.state")
    tiles = page.locator('[data-place="n1"] [data-slot]')
    assert [tile.get_attribute("data-slot") for tile in tiles.all()] == [
        row[0] for row in state["slots"]
    ]
    expect(page.locator('[data-place="n1"] .slots-gap')).to_have_text(
        f"{state['objects'] - len(state['slots'])} more"
    )
    told = [
        row
        for row in rows_of(stage, run)
        if row[0] == "state" and row[3] == "n1" and "slots" in row[4] and row[2] <= 3_300_000
    ]
    since_ms = told[-2][2] / 1000
    for tile, (_, _, uses, used_ms, mark) in zip(tiles.all(), state["slots"], strict=True):
        assert (tile.get_attribute("data-mark") or "") == mark
        if used_ms < since_ms:
            assert tile.get_attribute("data-news") is None
        elif uses == 0:
            assert tile.get_attribute("data-news") == "came"
        else:
            assert tile.get_attribute("data-news") == "used"
    tiles.first.focus()
    tiles.first.press("ArrowRight")
    expect(page.locator(".slots-said")).to_contain_text(
        f"n1, {state['slots'][1][0]}; {state['slots'][1][1]:,} bytes"
    )


MANY = """async () => {
  const { createPanel } = await import("/static/player/panels/slots.js");
  const spec = { title: "Slots", slots: "s", columns: [{ is: "label" }, { is: "frequency" }, { is: "recency" }] };
  const rows = (shift) => Array.from({ length: 400 }, (_, i) => [`k${i + shift}`, i % 7, 1000 + i]);
  const panel = createPanel(spec, { lab: { topology: {} }, ask: () => {} });
  document.body.append(panel.element);
  const chunk = { index: 1, from_us: 0, to_us: 4e6, keyframe: { nodes: { n1: { status: "up", state: { s: rows(0) } } } }, events: [] };
  const s = { at: 0, drop: 3, items: [] };
  chunk.events = Array.from({ length: 8 }, (_, i) => ({ kind: "state", t_us: 4e5 * (i + 1), node: "n1", changed: { s } }));
  const store = { order: [1], version: 1, byIndex: (i) => (i === 1 ? chunk : null), at: () => chunk };
  const costs = [];
  for (let i = 1; i <= 8; i++) {
    const node = { id: "n1", kind: "server", status: "up", state: { s: [] } }; // another list each time, as after a telling
    const t_us = 4e5 * i;
    const begun = performance.now();
    panel.update({ state: { nodes: { n1: node } }, t_us, store });
    costs.push(performance.now() - begun);
  }
  const find = (selector) => [...panel.element.querySelectorAll(selector)];
  return { costs, tiles: find("[data-slot]").length, left: find(".slots-left")[0].textContent, small: find(".small").length > 0 };
}"""


@pytest.mark.full
def test_hundreds_of_slots_are_small_tiles_and_cheap_and_with_all_in_sight_what_left_was_evicted(
    stage: Any,
) -> None:
    stage.open(around="<p>Nothing here.</p>")
    told = stage.page.evaluate(MANY)
    assert (told["tiles"], told["small"]) == (376, True)
    assert told["left"].startswith("Evicted or removed: k21, k22, k23")
    print(f"\n400 slots, of which 3 leave: {statistics.median(told['costs'][1:]):.1f} ms")


# Waterfall


@pytest.mark.full
def test_a_waterfall_is_the_messages_of_one_operation_and_the_time_between_them(stage: Any) -> None:
    run = a_run(stage, "caching", "steady", 3)
    page = stage.page
    lab = find("caching")
    rows = rows_of(stage, run)
    places = {
        t.__name__: list(t.__struct_fields__).index("trace") + 1
        for t in lab.messages
        if "trace" in t.__struct_fields__
    }
    asked = {row[4]: row for row in rows if row[0] == "operation" and row[5] == "invoke"}
    ended = {row[4]: row for row in rows if row[0] == "operation" and row[5] == "ok"}
    of = {
        id: [row for row in rows if row[0] == "message" and row[7][places[row[7][0]]] == id]
        for id in ended
    }
    fetched = next(
        id
        for id in ended
        if any(row[7][0] == "ReadReply" for row in of[id]) and ended[id][2] < 2_800_000
    )
    tab(page, "One request")
    scrub(page, ended[fetched][2] / 1e6 + 0.0001)
    page.locator(".fall-bar select").select_option(str(fetched))
    whole, took = asked[fetched], ended[fetched][2] - asked[fetched][2]
    expect(page.locator(".fall-total")).to_contain_text("done, ")
    expect(page.locator('.fall-rows li[data-kind="whole"]')).to_contain_text(
        f"{whole[3]} read {whole[7]}" if whole[7] else whole[3]
    )
    ways = page.locator('.fall-rows li[data-kind="way"]')
    before = [row for row in of[fetched] if row[2] <= ended[fetched][2] + 100]
    expect(ways).to_have_count(len(before))
    for line, row in zip(ways.all(), before, strict=True):
        assert line.locator("b").inner_text() == f"{row[3]} → {row[4]}"
        left = float(
            line.locator(".piece").evaluate("(piece) => piece.style.left").removesuffix("%")
        )
        span = max(took, *(min(one[5], ended[fetched][2] + 100) - whole[2] for one in before))
        assert left == pytest.approx(100 * (row[2] - whole[2]) / span, abs=0.5)
    reply = next(row for row in before if row[7][0] == "ReadReply")
    fields = next(list(t.__struct_fields__) for t in lab.messages if t.__name__ == "ReadReply")
    waited_us = reply[7][fields.index("waited_us") + 1]
    waits = page.locator('.fall-rows li[data-kind="wait"]')
    expect(waits).to_have_count(1 if waited_us else 0)
    expect(page.locator('.fall-rows li[data-kind="work"]').first).to_be_visible()
    scrub(page, (whole[2] + 100) / 1e6)
    expect(page.locator(".fall-total")).to_contain_text("under way")


# Flows


@pytest.mark.full
def test_links_carry_what_flowed_in_the_last_second_and_the_legend_says_what_a_mark_stands_for(
    stage: Any,
) -> None:
    run = a_run(stage, "sharding", "steady", 4)
    page = stage.page
    scrub(page, 3.05)
    expect(page.locator(".legend .sample")).to_contain_text("a sample of the requests")
    sums: dict[str, int] = {}
    for row in rows_of(stage, run):
        if row[0] == "flow" and 2_000_000 < row[2] <= 3_000_000:
            sums[f"{row[3]} {row[4]}"] = sums.get(f"{row[3]} {row[4]}", 0) + row[6]
    assert sums
    assert (
        player(
            page,
            "Object.fromEntries(p.view.cluster.flows.rates.map(({ src, dst, per_s }) => [`${src} "
            "${dst}`, per_s]))",
        )
        == sums
    )
    painted = (
        "(({ context, canvas }) => context.getImageData(0, 0, canvas.width, "
        "canvas.height).data.some(Boolean))(p.view.cluster.flows)"
    )
    assert player(page, painted)


@pytest.mark.full
def test_a_lab_that_shows_every_message_has_neither_flows_nor_words_about_them(stage: Any) -> None:
    stage.open()
    until(stage.page, "p.playback.state && p.view.cluster.plan")
    expect(stage.page.locator(".legend .sample")).to_be_hidden()
    assert player(stage.page, "p.view.cluster.flows.rates") == []


@pytest.mark.full
@pytest.mark.parametrize(("lab", "longest"), [("raft", "follower"), ("caching", "cache")])
def test_the_word_in_a_node_stays_within_its_shape(stage: Any, lab: str, longest: str) -> None:
    stage.lab = lab
    stage.open()
    until(stage.page, "p.playback.state && p.view.cluster.plan")
    widths = player(
        stage.page,
        "[...p.view.cluster.nodes.values()].filter(({ r, beside }) => r >= 26 && !beside)"
        ".map(({ r, word, shape }) => [word.textContent, word.getBBox().width, "
        "shape.getBBox().width, r])",
    )
    assert longest in [word for word, *_ in widths]
    assert [word for word, wide, room, _ in widths if wide > 0.96 * room] == []


# What it costs


def play(page: Any, from_s: float, to_s: float) -> list[float]:
    """Milliseconds of script in each frame while it plays."""
    scrub(page, from_s)
    page.evaluate(
        """() => {
          const p = document.querySelector("lab-run");
          const costs = (p.costs = []);
          const frame = p.frame;
          p.frame = function (now_ms) {
            const begun = performance.now();
            const goesOn = frame.call(p, now_ms);
            costs.push(performance.now() - begun);
            return goesOn;
          };
          p.transport.play();
        }"""
    )
    until(page, f"p.clock.t_us >= {to_s * 1e6}")
    return player(page, "(p.transport.pause(), delete p.frame, p.costs)")


@pytest.mark.parametrize(
    ("lab", "tabs"),
    [
        ("sharding", ["Key space", "Load by shard", "Latency of reads", "Throughput"]),
        ("caching", ["Cache content", "Hit ratio", "One request"]),
    ],
)
@pytest.mark.full
def test_a_run_of_2000_requests_a_second_plays_smoothly(
    stage: Any, lab: str, tabs: list[str]
) -> None:
    a_run(stage, lab, "steady", 12)
    page = stage.page
    player(page, "(p.clock.speed = 4)")
    probe = page.context.new_cdp_session(page)
    for name in tabs:
        tab(page, name)
        if page.locator(".chart-field:visible").count():
            drawn(page)
        costs = sorted(play(page, 2, 6))
        p95 = costs[int(len(costs) * 0.95)] if costs else 0.0
        probe.send("HeapProfiler.collectGarbage")
        heap_mb = probe.send("Runtime.getHeapUsage")["usedSize"] / 1e6
        told = (
            f"script median {statistics.median(costs):.1f} ms, p95 {p95:.1f} ms, most "
            f"{costs[-1]:.0f} ms; heap {heap_mb:.0f} MB"
        )
        print(f"\n{lab}, {name}: {len(costs)} frames, {told}")
        # what a frame may cost is measured, here and by bench_frames.py, and never asserted
        assert costs, name
        assert heap_mb < 200


@pytest.mark.full
def test_a_line_is_whole_where_a_window_is_as_long_as_a_chunk(stage: Any) -> None:
    a_run(stage, "balancing", find("balancing").scenarios[0].name, 8)
    scrub(stage.page, 7)
    lines = (
        "[...document.querySelectorAll('.chart .js-line')].map((line) => line.getAttribute('d'))"
    )
    until(stage.page, f"{lines}.filter((path) => path?.includes('L')).length === 8")
