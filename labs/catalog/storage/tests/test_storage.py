"""Replicas against the placement policy of HDFS, the bill against a sum on paper, and the reads."""

import pytest

from labs.catalog.storage import LAB, models, prices
from labs.catalog.storage.challenges import lose_rack
from labs.catalog.storage.settings import BALANCER, GLACIER, QUERY, RACK_AWARE, RACKS_LOST
from labs.engine.events import GoalEvent, MessageEvent
from labs.engine.testing import Played, agree, look, play

pytestmark = pytest.mark.quick

S = 1_000_000
RACK = {f"d{n}": (n + 2) // 3 for n in range(1, 10)}
UNAWARE = LAB.scenario("unaware")


def racks_by_block(played):
    """From the disks, whatever the name node believes."""
    disks = {id: played.simulation.processes[id].node.disk.blocks for id in RACK}
    return {block: [RACK[id] for id in RACK if block in disks[id]] for block in range(1, 9)}


def follows_the_policy(played):
    return all((len(one), len({*one})) == (3, 2) for one in racks_by_block(played).values())


@pytest.mark.parametrize("seed", range(4))
def test_a_write_goes_to_any_node_and_then_to_two_nodes_of_one_other_rack(seed):
    """Hadoop's HDFS Architecture guide, and Shvachko and others (2010), section III.B."""
    sent = [one for one in play(LAB, S, seed=seed).events if isinstance(one, MessageEvent)]
    pipelines = [one.body.nodes for one in sent if getattr(one.body, "nodes", 0)][:8]
    assert len(pipelines) == 8
    for first, second, third in pipelines:
        assert RACK[first] != RACK[second] == RACK[third] and second != third


@pytest.mark.parametrize("seed", range(6))
def test_re_replication_restores_the_policy_and_begins_with_the_last_replicas(seed):
    """Section III.C."""
    rack = seed % 3 + 1
    played = Played.start(LAB, [lose_rack(2, rack)], {}, seed).advance(4 * S)
    left = {block: len(racks) for block, racks in racks_by_block(played).items()}
    played.advance(14 * S)
    assert follows_the_policy(played)
    copied = [left[note.fields["block"]] for note in played.notes("copying")]
    assert len(copied) == sum(3 - count for count in left.values())
    urgent = min(3, [*left.values()].count(1))
    assert copied[:urgent] == [1] * urgent


def test_a_node_that_returns_costs_no_block_a_rack():
    """Section III.C: a surplus replica is removed without reducing the number of racks."""
    script = [(2 * S, "crash", {"node": "d1"}), (10 * S, "restart", {"node": "d1"})]
    played = play(LAB, 14 * S, script)
    assert played.notes("copying")
    assert all(len(one) == 3 and len({*one}) > 1 for one in racks_by_block(played).values())


def test_the_balancer_evens_out_the_nodes_and_costs_no_block_a_rack():
    """Section III.D."""
    script = [lose_rack(2, 1), (12 * S, "replace", {}), BALANCER.at(14, "on")]
    played = Played.start(LAB, script, {}, 1).advance(14 * S)
    assert played.simulation.processes["d1"].node.disk.blocks == ()
    played.advance(30 * S)
    assert {len(played.simulation.processes[id].node.disk.blocks) for id in RACK} == {2, 3}
    assert all(len(one) == 3 and len({*one}) > 1 for one in racks_by_block(played).values())


@pytest.mark.parametrize("repair", [[], [RACK_AWARE.at(1, "on")]])
def test_a_block_in_a_single_rack_is_lost_with_it_unless_rack_awareness_moves_it(repair):
    played = play(LAB, 6 * S, [*repair, lose_rack(5, 1)], UNAWARE.parameters, UNAWARE.seed)
    assert set(played.violations()) == (set() if repair else {"no-block-lost"})


@pytest.mark.parametrize("seed", range(8))
def test_a_large_file_survives_a_rack_only_with_rack_awareness_whatever_the_seed(seed):
    """Of the 84 sets of three nodes, 1 lies in rack 1, and 20 lie in racks 1 and 2."""
    script = [RACKS_LOST.at(1, 1), RACKS_LOST.at(3, 2)]
    played = Played.start(LAB, script, {"topic": "placement"}, seed)
    one, two = (played.advance(s * S).simulation.processes["cluster"].snapshot for s in (2, 4))
    assert one["aware_lost"] == 0 < one["random_lost"] < 25
    assert {RACK[id] for id in one["random_holders"]} == {1}
    assert two["random_lost"] == pytest.approx(1000 * 20 / 84, abs=45)
    assert two["aware_lost"] == pytest.approx(1000 / 3, abs=45)


def test_the_table_determines_the_number_of_copies():
    def solve(tables):
        rows = tables["locations"].rows
        return sum(RACK[id] == 1 for _, nodes in rows for id in nodes.split(", "))

    question = ("copies", 12 * S), [("locations", S)], "racks", [lose_rack(2, 1)]
    agree(LAB, solve, *question, runs=5)


def test_the_table_determines_the_storage_charge():
    question = ("storage_charge", S), [("classes", S)], 1, "tiers"
    measured, tables, _ = look(LAB, *question, infrequent_after=2, glacier_after=6)
    rows = tables["classes"].rows
    assert int(measured.value) == round(sum(2500 * int(n) * float(price) for _, n, price in rows))


def test_an_object_keeps_its_key_while_the_rules_change_its_storage_class():
    played = Played.start(LAB, [], {"topic": "tiers", "glacier_after": 3}, 1)
    seen = [
        dict(played.advance(s * S).simulation.processes["bucket"].snapshot["object"])
        for s in (2, 4)
    ]
    assert [(one["Key"], one["Age in months"], one["Storage class"]) for one in seen] == [
        ("ana/queen.jpg", 1, "Standard"),
        ("ana/queen.jpg", 3, "Glacier Instant"),
    ]


def test_the_bill_is_the_sum_of_the_price_list():
    """3, 3, 6 and 12 months in the four classes, and 300 GB or 100,000 reads at each age."""
    assert prices.bill(prices.classes_by_age([3, 6, 12]), [300] * 24) == {
        "Storage": round(2500 * (3 * 0.023 + 3 * 0.0125 + 6 * 0.004 + 12 * 0.00099)),
        "Retrieval": round(300 * (3 * 0.01 + 6 * 0.03 + 12 * 0.02)),
        "Requests": round(100 * (3 * 0.0004 + 3 * 0.001 + 6 * 0.01 + 12 * 0.1004)),
        "Transitions": round(2500 / 3 * (0.01 + 0.02 + 0.05)),
    }


def test_an_object_that_leaves_a_class_early_pays_for_its_minimum_duration():
    charged = prices.bill(prices.classes_by_age([24, 24, 23]), [0] * 24)["Storage"]
    assert charged == round(2500 * (23 * 0.023 + 6 * 0.00099))


@pytest.mark.parametrize(
    ("query", "answer", "values"),
    [
        ("profile", "Oslo, 12 likes, friends Ben and Fay", [5, 5, 32, 5]),
        ("city", "Ana and Dia", [32, 2, 12, 18]),
        ("likes", "124 likes", [32, 32, 6, 18]),
        ("friends", "Cem and Eva", [16, 16, 20, 8]),
    ],
)
def test_all_stores_give_the_same_answer_and_differ_in_what_they_read(query, answer, values):
    stores = [model() for model in models.MODELS.values()]
    assert {store.answer(query) for store in stores} == {answer}
    assert [sum(store.read.values()) for store in stores] == values


@pytest.mark.parametrize(
    ("topic", "script", "words"),
    [
        ("files", [lose_rack(2, 1), lose_rack(3, 2)], "has no replica left"),
        ("tiers", [GLACIER.at(1, 6)], "The month cost $6"),
        ("models", [QUERY.at(1, "city")], "read 32 values for “Who is in Oslo?”"),
    ],
)
def test_a_challenge_says_why_an_attempt_is_not_enough(topic, script, words):
    played = Played.start(LAB, script, {"topic": topic}, 1).advance(8 * S)
    assert words in [one.text for one in played.events if isinstance(one, GoalEvent)][-1]
