"""Free play in Raft, sharding and caching, by its buttons and its picture."""

import re

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.engine.actions import at
from labs.engine.testing import play
from tests.lab_page import player, scrub, show_panel, show_picture, until
from tests.player.figure_page import advance, open_figure
from tests.tiers import sample

at_both_widths = pytest.mark.parametrize("width", sample([390, 1440]))
S = 1_000_000
PAGE_HEAD_PX = 95  # above the player on a lab's page
SETTLED = "!p.clock.held && p.playback.here"


def open_free_play(stage, slug, width):
    stage.lab = slug
    stage.page.set_viewport_size({"width": width, "height": 900})
    stage.open("free-play")
    until(stage.page, "p.view.freePlay.picture.querySelector('text')")
    player(
        stage.page,
        "void (p.clock.speed = 1e-6, p.clock.seek(p.runs.opensAt), p.viewer.forgetAfter(0))",
    )
    return stage.page, stage.page.locator(".free-play svg")


def press(page, name, then_s):
    revision = player(page, "p.session.revision")
    page.get_by_role("button", name=name).last.click()
    until(page, f"p.session.revision > {revision} && {SETTLED} && p.clock.playing")
    until_us = player(page, f"p.clock.t_us + {then_s * S}")
    player(page, f"void (p.clock.seek({until_us}), p.viewer.cut())")
    until(page, f"p.playback.here && p.playback.t_us >= {until_us}")


@at_both_widths
def test_raft_keeps_a_payment_when_it_loses_its_leader(stage, width):
    page, picture = open_free_play(stage, "raft", width)
    expect(page.get_by_role("button", name="Repair all links")).to_be_disabled()
    press(page, "Write a payment", then_s=0.5)
    expect(picture).to_contain_text("€40 paid")
    press(page, "Stop the leader", then_s=0.1)
    expect(picture).to_contain_text("No leader")
    expect(page.locator(".chip.status")).to_have_text("No leader")
    expect(page.get_by_role("button", name="Stop the leader")).to_be_disabled()
    press(page, "Cut the link between n2 and n3", then_s=1.5)
    expect(picture).to_contain_text("leads in term 2")
    expect(page.get_by_role("button", name="Repair all links")).to_be_enabled()
    press(page, "Add n6 to the cluster", then_s=0.6)
    assert "Ana=40" in player(page, "p.playback.state.nodes.n6.state.log.flat()")
    page.get_by_role("button", name="Drop a message").click()
    advance(page, 5 * S)
    page.locator("[data-action=drop_message].target").last.click()
    expect(page.locator(".say .line")).to_contain_text("dropped")


@pytest.mark.full
def test_the_readers_own_entry_stays_in_sight_after_a_change_of_leader(stage):
    page, picture = open_free_play(stage, "raft", 390)
    press(page, "Stop the leader", then_s=1.5)
    press(page, "Write a payment", then_s=3)
    expect(picture.get_by_text(re.compile(r"^Ana €40"))).to_have_count(4)


@at_both_widths
def test_a_new_shard_takes_keys_and_their_load(stage, width):
    page, picture = open_free_play(stage, "sharding", width)
    expect(picture).to_contain_text("108 % load")
    expect(page.locator(".chip.status")).to_have_text("Shard 2 overloaded")
    press(page, "Add a shard", then_s=1)
    expect(picture).to_contain_text("Moving keys under load")
    expect(page.get_by_role("button", name="Add a shard")).to_be_disabled()
    player(page, "void (p.clock.seek(11e6), p.viewer.cut())")
    expect(picture).to_contain_text("4 shards, after moving 3 of 20 keys")
    expect(picture).to_contain_text("Shard 272 % load")
    expect(picture).to_contain_text("to add Shard 4Ring3 of 20Modulo17 of 20")
    press(page, "Remove Shard 1", then_s=0.5)
    expect(picture).to_contain_text("to remove Shard 1Ring4 of 20")


@at_both_widths
def test_an_empty_cache_overloads_the_database(stage, width):
    page, picture = open_free_play(stage, "caching", width)
    press(page, "Change the price of the shirt", then_s=2)
    expect(picture).to_contain_text(re.compile(r"\$80 (stale|old)DB: \$75"))
    expect(picture.locator(".struck")).to_have_count(0)
    expect(picture).to_contain_text("The database is keeping up")
    press(page, "Empty the caches", then_s=1.5)
    expect(picture).to_contain_text("The database is overloaded")
    expect(picture).not_to_contain_text("older duplicates")
    expect(page.locator(".chip.rules")).to_have_text("Off: Single flight")
    page.get_by_role("switch", name="Single flight").check()
    expect(page.locator(".chip.rules")).to_be_empty()
    expect(picture).to_contain_text(re.compile(r"\d+ older duplicates are still queued"))
    expect(picture).not_to_contain_text("Refused so far: 0")
    press(page, "Stop the database", then_s=1)
    expect(picture).to_contain_text("The database is not running")
    expect(picture).to_contain_text(re.compile(r"\d+ shoppers wait in vain"))
    expect(picture).not_to_contain_text("Refused so far: 0")


@pytest.mark.full
@pytest.mark.parametrize("slug", ["raft", "sharding"])
def test_free_play_fits_a_laptop_so_that_its_timeline_covers_nothing(stage, slug):
    page, _ = open_free_play(stage, slug, 1440)
    until(page, f"p.offsetHeight <= {page.viewport_size['height'] - PAGE_HEAD_PX}")


def open_run_at(stage, slug, t_us, *log, **settings):
    stage.lab, lab = slug, find(slug)
    parameters = lab.fill_parameters(lab.scenario("free-play").parameters | settings)
    stage.open("free-play", run=stage.make(*log, until_us=t_us + S, **parameters))
    until(stage.page, "p.session.greeted && p.view.freePlay.isLoaded")
    player(stage.page, f"void (p.clock.pause(), p.clock.seek({t_us}), p.viewer.cut())")
    until(stage.page, f"p.playback.t_us === {t_us}")
    return stage.page, stage.page.locator(".free-play svg")


SPLIT = (at(1, "partition", nodes=["minority"]), at(1.01, "write_payment"))


@pytest.mark.full
def test_each_side_of_a_split_counts_and_the_fork_stays_in_view(stage):
    page, picture = open_run_at(stage, "raft", 1_250_000, *SPLIT)
    expect(picture).to_contain_text("2 of 5 acks")
    expect(page.locator(".chip.status")).to_have_text("Leader cut off")
    expect(picture).to_contain_text("3 of 5: a majority2 of 5: no majority")
    lab = find("raft")
    played = play(lab, 3 * S, SPLIT, lab.scenario("free-play").parameters, seed=7)
    for note, votes in (("election_started", 1), ("became_leader", 3)):
        scrub(page, played.notes(note)[-1].t_us / S + 0.005)
        expect(picture).to_contain_text(re.compile(f"{votes} of 5 ?votes"))
    scrub(page, 7)
    expect(picture).to_contain_text("Logs diverge at #3")
    expect(picture).to_contain_text(re.compile(r"#3 · t(erm )?3no-op.*#3 · t(erm )?1"))
    expect(picture).to_contain_text(re.compile(r"#13 .*acked by.*3 of 5$"))
    scrub(page, 30)
    assert player(page, "p.playback.state.nodes.n1.state.log_first") > 3
    expect(picture).to_contain_text("Logs diverge at #3")


@pytest.mark.full
@pytest.mark.parametrize("start", ["beside the ring", "on a link's button"])
def test_a_swipe_divides_the_cluster(stage, start):
    page, picture = open_free_play(stage, "raft", 390)
    link = page.get_by_role("button", name="Cut the link between n4 and n5")
    link.scroll_into_view_if_needed()
    box = link.bounding_box()
    x, y = box["x"] + (-10 if start == "beside the ring" else 10), box["y"] + 16
    for length in (20, 170):  # the first is a slip
        page.mouse.move(x, y)
        page.mouse.down()
        page.mouse.move(x + length, y, steps=2)
        page.mouse.up()
    until(page, f"p.session.revision && {SETTLED}")
    commands = [frame for frame in stage.said if frame["kind"] == "command"]
    assert [(sent["action"], sent["args"]) for sent in commands] == [
        ("partition", {"nodes": ["n3", "n4"]})
    ]
    player(page, "p.clock.pause()")
    scrub(page, 1.2)
    expect(picture).to_contain_text("2 of 5: no majority")
    press(page, "Stop n1", then_s=0.1)
    expect(picture).to_contain_text("no side can elect or commit")


def read_model(page, module, function):
    """Calls a function of a module beside the picture with the current view."""
    return page.evaluate(
        """async ([module, name]) => {
          const p = document.querySelector("lab-run");
          const { viewOf } = await import("/static/player/figure/view.js");
          const model = await import(`/static/labs/catalog/${p.lab.slug}/pictures/${module}.js`);
          const moment = { ...p.viewer.now, lab: p.lab, store: p.session.store };
          const view = viewOf({ ...moment, settings: p.runs.settings }, p.view.freePlay.subject);
          return structuredClone(model[name](view));
        }""",
        [module, function],
    )


@pytest.mark.full
@pytest.mark.parametrize("single_flight", sample([True, False]))
def test_single_flight_merges_the_shoppers_of_a_product(stage, single_flight):
    settings = {"single_flight": single_flight, "reads_percent": 100, "database_ms": 400}
    page, picture = open_run_at(stage, "caching", 1_700_000, at(1, "flush"), **settings)
    state = player(page, "p.playback.state")
    database, waiting = state["nodes"]["db"]["state"], state["operations"].values()
    queries = read_model(page, "free-play-queue-model", "listQueries")
    drawn = [query["key"] for query in queries for _ in range(query["shoppers"])]
    assert sorted(drawn) == sorted(read["key"] for read in waiting)
    assert len(queries) == database["queue"] + database["busy"]
    assert len(queries) == len(set(drawn) if single_flight else drawn)
    assert len(drawn) > len(set(drawn))
    expect(picture).to_contain_text(f"{len(drawn)} shoppers wait for {len(queries)} queries")
    expect(picture).to_contain_text("is still waiting")


@pytest.mark.full
def test_the_header_and_the_chart_show_the_same_p99(stage):
    page, _ = open_run_at(stage, "caching", 9_950_000, at(1, "flush"))
    header = page.locator(".chip .long", has_text="p99")
    row = page.locator(".chart tr:visible", has_text="p99")
    for t_us in (2_230_000, 4_070_000, 7_510_000, 8_390_000, 9_950_000):
        player(page, f"void (p.clock.seek({t_us}), p.viewer.cut())")
        until(page, f"p.playback.t_us === {t_us}")
        p99 = re.search(r"p99 ([\d.,]+) ms", header.inner_text())[1]
        expect(row.locator("td").last).to_have_text(re.compile(rf"^{p99}\b"))


@pytest.mark.full
def test_the_stage_sets_ttl_and_capacity_and_a_tile_follows_its_node(stage):
    page, picture = open_free_play(stage, "caching", 1440)
    press(page, "Lower TTL", then_s=0.1)
    expect(picture).to_contain_text("TTLat most 10 s")
    press(page, "Lower Capacity", then_s=0.1)
    expect(picture).to_contain_text("n2: 6 of 6")
    expect(picture.get_by_text("n1", exact=True)).to_have_count(4)
    press(page, "Stop cache node n1", then_s=1)
    expect(picture.get_by_text("→n2", exact=True)).to_have_count(4)


@pytest.mark.full
def test_every_key_sits_on_an_arc_of_its_shard_and_queues_are_drawn(stage):
    add = at(0.1, "add_shard", node="spare")
    page, picture = open_run_at(stage, "sharding", 9 * S, add, rate_per_s=48)
    arcs = read_model(page, "free-play-model", "listArcs")
    shards = read_model(page, "free-play-model", "readShards")
    cats = [cat for shard in shards for cat in shard["cats"]]
    assert len(cats) == 20
    for cat in cats:
        own = [arc for arc in arcs if arc["shard"] == cat["shard"]]
        assert any((cat["degrees"] - arc["from"]) % 360 <= arc["to"] - arc["from"] for arc in own)
        assert cat["isMoved"] == (cat["shard"] == "s4")
    waiting = sum(shard["node"]["state"]["waiting"] for shard in shards)
    assert waiting > 0
    expect(picture.locator("circle.tone-empty")).to_have_count(4 * 4 - waiting)


@pytest.mark.full
def test_a_phone_shows_each_copy_of_the_famous_cat(stage):
    stage.page.set_viewport_size({"width": 390, "height": 900})
    spread = at(0.1, "spread", key="hot", holders=3)
    _, picture = open_run_at(stage, "sharding", 5 * S, spread, popularity="hot")
    expect(picture).to_contain_text("copied: 3 shards")
    sunglasses = picture.locator("path.tone-ink.fill-solid")
    expect(sunglasses).to_have_count(4)  # with the pair on the ring


def test_a_run_from_before_the_score_still_draws(stage):
    former = {"scored": False, "virtual_nodes": 128, "keys": 36, "spares": 3}
    _, picture = open_run_at(
        stage, "sharding", 1_600_000, rate_per_s=48, service_us=50_000, **former
    )
    expect(picture).to_contain_text("36 keys on 3 shards")
    expect(picture).to_contain_text("107 % load")


@pytest.mark.full
def test_a_rebalancing_that_waits_for_a_stopped_shard_says_so(stage):
    lab, add = find("sharding"), (S, "add_shard", {"node": "spare"})
    [cut_over] = play(lab, 12 * S, [add], lab.scenario("free-play").parameters).notes("cut_over")
    stop = (cut_over.t_us - 100, "crash", {"node": "s2"})
    page, picture = open_run_at(stage, "sharding", cut_over.t_us + S, add, stop)
    expect(picture).to_contain_text("Start Shard 2 to finish the rebalancing")
    expect(page.get_by_role("button", name="Add a shard")).to_have_attribute(
        "title", re.compile("Every shard must confirm the last change")
    )


@pytest.mark.full
def test_the_figure_of_recovery_says_when_a_database_is_restoring(stage):
    stage.lab = "recovery"
    run = stage.make(at(1, "drop_table"), at(1.1, "restore"), until_us=3 * S)
    stage.open("quiet", run=run)
    show_picture(stage.page)
    until(stage.page, "p.session.greeted")
    player(stage.page, "void (p.clock.pause(), p.clock.seek(1_200_000), p.viewer.cut())")
    expect(stage.page.locator(".figure-picture > svg")).to_contain_text("Primaryrestoring")


@pytest.mark.full
def test_ten_terms_have_their_own_colours_and_a_spare_is_no_follower(stage):
    handovers = [at(1 + turn / 2, "transfer", node="any-follower") for turn in range(9)]
    page, picture = open_run_at(stage, "raft", 5_900_000, *handovers, think_ms=600_000)
    fills = set()
    for term in (4, 7, 10):
        scrub(page, 0.45 + term / 2)
        expect(picture).to_contain_text(f"leads in term {term}")
        fills.update(
            picture.locator("rect.fill-solid").evaluate_all(
                "marks => marks.map((mark) => getComputedStyle(mark).fill)"
            )
        )
    assert len(fills) == 10
    show_panel(page, "Space-time")
    expect(page.locator(".st-names span", has_text="spare")).to_have_text(["n6spare", "n7spare"])


@pytest.mark.full
@pytest.mark.parametrize(
    ("slug", "name", "step"),
    [
        ("raft", "islands", "Write x=42"),
        ("sharding", "alphabet", "Add a shard"),
        ("caching", "old-price", "Empty the caches"),
    ],
)
def test_a_disabled_headline_action_leads_to_free_play_and_back(stage, slug, name, step):
    figure = next(figure for figure in find(slug).info()["figures"] if figure["name"] == name)
    page = open_figure(stage, slug, figure)
    player(page, "p.openWorkbench()")
    page.get_by_role("button", name="Show the network diagram").click()
    expect(page.get_by_role("button", name=step)).to_be_disabled()
    page.get_by_role("button", name="Switch to “Free play”").first.click()
    expect(page.locator(".free-play svg text").first).to_be_visible()
    expect(page.locator(".quick button").first).to_be_enabled()
    page.get_by_role("button", name="Back to the figure").click()
    until(page, f"p.view.isDrawn && {SETTLED} && p.runs.scenario.name === '{figure['scenario']}'")


CROWDED = {
    "raft": {"nodes": 7, "compact_entries": 1, "loss_percent": 10},
    "sharding": {"shards": 8, "spares": 4, "keys": 600, "routers": 3, "popularity": "hot"},
    "caching": {"nodes": 5, "clients": 3, "keys": 60, "absent_percent": 20, "writes": "write-back"},
}


@pytest.mark.full
@pytest.mark.parametrize("slug", CROWDED)
def test_the_picture_copes_with_another_set_up_and_with_every_node_stopped(stage, slug):
    stage.lab, lab = slug, find(slug)
    parameters = lab.fill_parameters(lab.scenario("free-play").parameters | CROWDED[slug])
    servers = [id for id, node in lab.setup(parameters).nodes.items() if node.kind == "server"]
    log = [(2 * S, "crash", {"node": id}) for id in servers]
    run = stage.make(*log, (3 * S, "restart_all", {}), until_us=6 * S, **parameters)
    stage.open("free-play", run=run)
    until(stage.page, "p.session.store.until_us >= 4e6 && p.view.freePlay.isLoaded")
    for t_us in (0, 1_900_000, 2_500_000, 3_900_000):
        player(stage.page, f"void (p.clock.pause(), p.clock.seek({t_us}), p.viewer.cut())")
        until(stage.page, f"p.playback.t_us === {t_us}")
        assert not re.search("undefined|NaN", stage.page.locator(".free-play").inner_html())
    expect(stage.page.locator(".free-play svg text").first).to_be_visible()


@pytest.mark.full
def test_a_stopped_shard_is_an_outage_before_any_of_its_requests_has_failed(stage):
    stop, start = (3 * S, "crash", {"node": "s3"}), (11 * S, "restart", {"node": "s3"})
    open_run_at(stage, "sharding", 10 * S, stop, start, service_us=50_000)
    status = stage.page.locator(".chip.status")
    expect(status).to_have_text(re.compile(r"Shard 3 down: \d+ requests hang"))
    expect(stage.page.locator(".free-play svg")).to_contain_text(re.compile(r"\d+ hang"))
    scrub(stage.page, 18)
    expect(status).to_have_text("Earlier requests are timing out")


@pytest.mark.full
def test_a_recovery_is_not_dated_before_the_outage(stage):
    stop, start = (3 * S, "crash", {"node": "s3"}), (4 * S, "restart", {"node": "s3"})
    open_run_at(stage, "sharding", 3_900_000, stop, start, service_us=50_000)
    status = stage.page.locator(".chip.status")
    expect(status).to_have_text("Shard 3 down")
    scrub(stage.page, 4.5)
    expect(status).to_have_text("Recovered at 3.90 s")


@pytest.mark.full
def test_the_times_of_the_load_panel_fit_their_columns(stage):
    page, _ = open_run_at(stage, "sharding", 35 * S, rate_per_s=12)
    times = page.locator(".heat-table thead th:not(.now)")
    expect(times.last).to_have_text("35.0")
    assert times.evaluate_all("(all) => all.every((th) => th.scrollWidth <= th.clientWidth)")
