"""Repeated writes and the idempotency key; partitions, majorities and the witness."""

from random import Random

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.brief import Incident, Scenario
from labs.catalog.studio.design import Change, changed, plain
from labs.catalog.studio.harm import Harm
from labs.catalog.studio.palette import OFFERED_BY, ZONES
from labs.catalog.studio.placement import placements_of
from labs.catalog.studio.prices import quote
from labs.engine import testing
from labs.studio import edits
from labs.studio.brief_text import BriefError, parse_brief
from labs.studio.judge import as_judged
from labs.studio.problems import problems
from labs.studio.scenario_run import play
from labs.studio.shop import list_chapters, make_start
from tests.studio_cases import SIMPLE_BRIEF, drawing
from tests.tiers import repeats

S = 1_000_000
TEXT = """
title: The till
users: [{region: frankfurt, peak_per_s: 10}]
requests:
  - {name: order, writes: true, work_ms: 5, data_ms: 10, providers: [pay], later_s: 40,
     later_only: [pay]}
providers: [{name: pay, work_ms: 300, charges: true}]
objectives: {p99_ms: 5000, availability_percent: 95, no_duplicates: true, no_split_brain: true}
budget_dollars: 5000
"""
BRIEF = parse_brief(TEXT)
MAJORITY = {"failover": "majority"}


def draw_shop(key="per-operation", zones=ZONES, **database):
    design = drawing(
        "people lb:balancer shop:service db:database pay:provider",
        "people-lb lb-shop shop-db shop-pay",
        "frankfurt",
        people={"idempotency_key": key},
        shop={"machines": 3},
        db=database,
        pay={"provider": "pay"},
    )
    boxes = (replace(design.boxes[2], zones=ZONES), replace(design.boxes[3], zones=zones))
    design = rewire(changed(design, Change(boxes=boxes)), "shop-db", timeout_ms=500)
    return rewire(design, "lb-shop", attempts=4)


def draw_two_regions(**database):
    design = drawing(
        "people shop:functions db:database far:database pay:provider",
        "people-shop shop-db shop-far db-far shop-pay",
        "madrid",
        db=database,
        pay={"provider": "pay"},
    )
    boxes = (
        replace(design.boxes[2], region="frankfurt"),
        replace(design.boxes[3], region="london"),
    )
    return changed(design, Change(boxes=boxes))


def rewire(design, id, **settings):
    wire = next(wire for wire in design.wires if wire.id == id)
    return changed(design, edits.rewired(wire, **settings))


def play_incident(design, what, turn=0, brief=BRIEF, **fields):
    day = Scenario(name="day", seconds=9, incidents=(Incident(what=what, at_s=1, **fields),))
    return play(design, brief, day, 1, turn)


def play_live(design, seconds, *script):
    played = testing.play(LAB, seconds * S, script, board.parameters(design, BRIEF))
    assert not played.notes("failed")
    return played


def get_state(played, id):
    return played.simulation.processes[id].snapshot


def list_leaders(played):
    running = (one for one in played.simulation.processes.values() if one.status == "up")
    return [one.id for one in running if one.snapshot["role"] == "database"]


@pytest.mark.parametrize(
    ("key", "cause"),
    [("none", "No idempotency key is set on"), ("per-attempt", "The idempotency key that is set")],
)
def test_a_retry_stores_and_charges_twice_unless_the_operation_has_one_key(key, cause):
    design = rewire(draw_shop(key), "lb-shop", timeout_ms=700)
    run = play_incident(design, "slow", of="pay")
    assert "writes were stored twice" in run.result.text
    assert "customers were charged twice" in run.result.text
    assert run.result.credit_percent == 0
    suspect = run.suspects[0]
    assert suspect.text.startswith(f"The wire from lb to shop retries. {cause}")
    assert play_incident(as_judged(changed(design, suspect.change)), "slow", of="pay").result.met


def test_a_queue_redelivers_the_jobs_of_a_crashed_worker_however_long_the_timeouts_are():
    design = drawing(
        "people shop:service db:database jobs:queue cashier:workers pay:provider",
        "people-shop shop-db shop-jobs jobs-cashier cashier-pay",
        "frankfurt",
        pay={"provider": "pay"},
    )
    for id in ("jobs-cashier", "cashier-pay"):
        design = rewire(design, id, timeout_ms=10_000)
    run = play_incident(design, "crash", of="workers", for_s=1)
    assert "charged twice" in run.result.text and "stored twice" not in run.result.text
    assert run.suspects[0].text.startswith("A job that is not confirmed is redelivered by jobs")
    keyed = changed(design, run.suspects[0].change)
    assert play_incident(keyed, "crash", of="workers", for_s=1).result.met


@pytest.mark.parametrize(
    "database", [{"replicas": 1, "synchronous": True}, {"replicas": 2} | MAJORITY]
)
def test_the_keys_survive_a_failover(database):
    """The first attempts wait for the provider until the replica has taken over."""
    design = rewire(draw_shop(**database), "lb-shop", timeout_ms=2000)
    slow = (S, "slow", {"node": "pay", "times": 20})
    played = play_live(design, 6, slow, (2 * S, "crash", {"node": "db.1-1"}))
    successor = played.simulation.processes["db.1-2"].node
    log = successor.disk.log
    assert successor.leads() and set(log.writes) == {"db.1-1", "db.1-2"}
    assert log.length == len(set(log.effects.recent))


def test_a_brief_that_does_not_ask_neither_counts_duplicates_nor_offers_the_settings():
    objectives = replace(BRIEF.objectives, no_duplicates=UNSET, no_split_brain=UNSET)
    providers = (replace(BRIEF.providers[0], charges=UNSET),)
    plain_brief = replace(BRIEF, objectives=objectives, providers=providers)
    design = rewire(draw_shop("none"), "lb-shop", timeout_ms=700)
    assert play_incident(design, "slow", brief=plain_brief, of="pay").result.met
    every = set(OFFERED_BY)
    offers = ((SIMPLE_BRIEF, set()), (BRIEF, every - {"outbox"}), (list_chapters()[5], every))
    for brief, expected in offers:
        offered = {
            one["name"] for part in board.palette(brief)["parts"] for one in part["settings"]
        }
        assert offered & set(OFFERED_BY) == expected


def test_a_provider_that_charges_needs_the_objective():
    with pytest.raises(BriefError, match="need no_duplicates: true"):
        parse_brief(TEXT.replace("no_duplicates: true, ", ""))


@pytest.mark.parametrize("what", ["cut-zone", "cut-leader"])
@pytest.mark.parametrize("replicas", [1, 2])
def test_failover_by_timeout_gets_two_leaders_and_loses_writes(what, replicas):
    design = draw_shop(replicas=replicas, synchronous=True)
    run = play_incident(design, what)
    assert "A shard had two leaders at once." in run.result.text and run.result.lost_writes
    assert run.suspects[0].text.endswith("which is split brain.")
    assert play_incident(changed(design, run.suspects[0].change), what).result.lost_writes == 0


@pytest.mark.parametrize("third", [{"replicas": 2}, {"replicas": 1, "witness": "frankfurt"}])
@pytest.mark.parametrize("what", ["cut-zone", "dead-zone"])
def test_three_votes_in_three_zones_survive_any_of_them(third, what):
    brief = replace(BRIEF, objectives=replace(BRIEF.objectives, availability_percent=75))
    for turn in range(3):
        assert play_incident(draw_shop(**third, **MAJORITY), what, turn, brief).result.met


def test_the_minority_refuses_and_the_old_leader_follows_after_the_partition():
    cut = (S, "zone_cut", {"zone": "a"})
    design = draw_shop(replicas=2, **MAJORITY)
    during = play_live(design, 5, cut)
    assert list_leaders(during) == ["db.1-2"]
    assert [get_state(during, id).get("cut_off") for id in ("db.1-1", "db.1-2")] == [True, None]
    assert "no majority" in during.simulation.processes["db.1-1"].node.memory.diagnostics.dropped
    after = play_live(design, 7, cut, (5 * S, "heal", {}))
    old = after.simulation.processes["db.1-1"]
    assert (old.node.disk.leader, old.node.disk.term, old.snapshot["cut_off"]) == (
        "db.1-2",
        1,
        False,
    )


def test_two_votes_that_need_a_majority_stop_altogether():
    design = draw_shop(zones=("a", "b"), replicas=1, **MAJORITY)
    run = play_incident(design, "cut-zone")
    assert run.result.availability_percent < 30 and not run.result.lost_writes
    assert run.suspects[0].text.startswith("db needs 2 of its 2 votes, and only 1 stayed")
    assert run.suspects[0].remedy == "a leader and two followers in three zones"
    played = play_live(design, 4, (S, "zone_cut", {"zone": "a"}))
    assert list_leaders(played) == []
    assert "until a majority elects a leader" in get_state(played, "people.Frankfurt")["harm"]


def test_a_witness_in_another_region_is_not_lost_with_a_replicas_zone():
    design = draw_shop(zones=("a", "c"), replicas=1, witness="madrid", **MAJORITY)
    database = next(one for one in design.boxes if one.part == "database")
    assert sorted(one.zone for one in placements_of(database, BRIEF)) == ["a", "b", "c"]


def test_the_crash_of_one_of_two_votes_is_blamed_on_the_majority():
    brief = list_chapters()[5]
    start = make_start(brief)
    database = next(one for one in start.boxes if one.part == "database")
    design = changed(start, Change(boxes=(database.having(**MAJORITY),)))
    crash = next(one for one in brief.days if one.name == "database-crash")
    assert "needs 2 of its 2 votes" in play(design, brief, crash, 1).suspects[0].text


@pytest.mark.parametrize("replicas", [0, 1])
def test_two_regions_survive_the_loss_of_either_only_with_a_witness_in_a_third(replicas):
    brief = replace(BRIEF, objectives=replace(BRIEF.objectives, availability_percent=60))
    design = draw_two_regions(replicas=replicas, **MAJORITY)
    design = changed(design, Change(boxes=(design.boxes[3].having(replicas=replicas),)))
    run = play_incident(design, "dead-region", 0, brief)
    assert not run.result.met and run.suspects[0].remedy == "a witness in Madrid"
    design = changed(design, Change(boxes=(design.boxes[2].having(witness="toronto"),)))
    for what in ("dead-region", "cut-region"):
        for turn in (0, 1, 3):  # the service is in the third of the four regions
            assert play_incident(design, what, turn, brief).result.met


def test_a_witness_does_not_elect_a_replica_that_lacks_acknowledged_writes():
    played = play_live(
        draw_shop(replicas=1, witness="frankfurt", **MAJORITY),
        9,
        (S, "crash", {"node": "db.1-2"}),
        (5 * S, "crash", {"node": "db.1-1"}),
        (5 * S, "restart", {"node": "db.1-2"}),
    )
    leader, follower = (played.simulation.processes[id].node.disk for id in ("db.1-1", "db.1-2"))
    assert leader.acknowledged > follower.log.length
    assert list_leaders(played) == []


def test_a_witness_costs_a_small_machine_and_needs_failover_by_majority():
    without, design = draw_shop(size="large"), draw_shop(size="large", witness="london")
    rents = [quote(one.boxes[3], BRIEF)["rent"] for one in (without, design)]
    assert rents[1] - rents[0] == quote(design.boxes[2].having(machines=1), BRIEF)["rent"]
    assert "Fail over by majority" in [one.fix_title for one in problems(design, BRIEF)]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [repeats((1, 2, 3, 4, 5, 68), range(200))], ids=len)
def test_no_sequence_of_faults_makes_a_majority_lose_or_repeat_a_write(seeds):
    """With the seed 68, a replica with an old log takes one vote from the winner in every term."""
    for seed in seeds:
        dice = Random(seed)
        replicas, witness = dice.choice([(1, "frankfurt"), (2, "none"), (3, "tokyo"), (4, "none")])
        voters = [f"db.1-{n + 1}" for n in range(replicas + 1)]
        voters += ["db.1-Witness"] * (witness != "none")
        script = []
        for t_us in range(S, 15 * S, 700_000):
            a, b = dice.sample(voters, 2)
            faults = [
                *((name, {"node": a}) for name in ("crash", "restart", "pause", "resume")),
                ("cut_one_way", {"a": a, "b": b}),
                ("zone_cut", {"zone": dice.choice(ZONES)}),
                ("leader_cut", {}),
                *[("heal", {}), ("restart", {"node": "db"}), ("resume", {"node": "db"})] * 2,
            ]
            script.append((t_us, *dice.choice(faults)))
        script += [(15 * S, name, {"node": "db"}) for name in ("restart", "resume")]
        design = draw_shop(replicas=replicas, witness=witness, **MAJORITY)
        played = play_live(design, 21, *script, (15 * S, "heal", {}))
        assert (Harm.measure(played.simulation), len(list_leaders(played))) == (Harm(), 1), seed


def test_a_live_run_says_what_the_customers_notice():
    design = rewire(draw_shop("none", replicas=1), "lb-shop", timeout_ms=300)
    played = play_live(design, 6, (S, "zone_cut", {"zone": "a"}))
    state = get_state(played, "people.Frankfurt")
    for words in ("two leaders", "charged twice", "booked twice for one “order”", "it is gone"):
        assert words in state["harm"]
    assert state["harm_at"] == "db pay"
    violated = {one.name for one in played.simulation.invariants if one.violated}
    assert violated >= {"no-duplicates", "one-leader", "nothing-lost"}


def test_a_running_database_can_change_to_failover_by_majority():
    design = draw_shop(replicas=2)
    change = plain(Change(boxes=(design.boxes[3].having(witness="london", **MAJORITY),)))
    played = play_live(design, 5, (S, "edit", {"change": change}))
    assert list_leaders(played) == ["db.1-1"]
    assert played.simulation.processes["db.1-1"].node.disk.acknowledged
