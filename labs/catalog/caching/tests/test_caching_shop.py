"""The conclusions of the shop's experiments, whatever the seed and the moment of a move."""

from itertools import product

import pytest

from labs.catalog.caching import LAB
from labs.catalog.caching.shop.race import ORDERS
from labs.catalog.caching.shop.shelf import SLOTS, replay_optimum
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play
from tests.tiers import repeats

pytestmark = pytest.mark.quick


@pytest.fixture(params=range(repeats(1, 20)))
def run(request):
    """Play a scenario, with its moves delayed a little by the seed. Return the client's state."""

    def run_scenario(name, seconds, *script, **parameters):
        delayed = [(at_us + request.param * 20_130, *move) for at_us, *move in script]
        parameters = LAB.scenario(name).parameters | parameters
        played = play(LAB, seconds * 1_000_000, delayed, parameters, request.param)
        assert not played.notes("failed")
        assert not played.violations()
        saved = dump(played.run)
        assert dump(load(LAB, saved)) == saved
        return played.simulation.processes["c1"].node.memory

    return run_scenario


def test_a_ttl_trades_stale_reads_for_misses_and_invalidation_avoids_both(run):
    client = run(
        "sale",
        56,
        at(0, "start_sale"),
        at(13, "set_ttl", ms=2000),
        at(15, "set_ttl", ms=1000),
        at(28, "set_ttl", ms=3000),
        at(41, "set_ttl", ms=12000),
        at(42, "set_writes", writes="invalidate"),
    )
    assert [(sale.stale, sale.reads) for sale in client.sales] == [(15, 2), (1, 12), (5, 4), (0, 2)]


@pytest.mark.parametrize(
    ("leases", "stale"),
    [(False, {"rwds", "rdws", "rdsw", "drws", "drsw"}), (True, {"drws", "drsw"})],
)
def test_leases_repair_every_order_that_writes_before_it_deletes(run, leases, stale):
    prices = {
        order: run("race", 4, at(0.3, "order_steps", order=order), leases=leases).price
        for order in ORDERS
    }
    assert prices == {order: 80 if order in stale else 60 for order in ORDERS}


@pytest.mark.parametrize(
    ("victims", "misses"), [("shoe shirt book", 6), ("shoe lamp shirt book", 7)]
)
def test_only_the_right_evictions_match_the_optimum(run, victims, misses):
    evictions = [
        at(5 * turn + again, "evict_product", product=victim)
        for turn, victim in enumerate(victims.split(), 1)
        for again in (0, 0.1)
    ]
    visits = run("shelf", 24, at(0, "set_queue", state="on"), *evictions).visits
    you, lru, optimum, _ = zip(*visits, strict=True)
    assert [hits.count(False) for hits in (you, lru, optimum)] == [misses, 9, 6]


def count_most_hits(requests, held=frozenset()):
    if not requests:
        return 0
    key, *rest = requests
    if key in held or len(held) < SLOTS:
        return (key in held) + count_most_hits(rest, held | {key})
    return max(count_most_hits(rest, held - {victim} | {key}) for victim in held)


def test_no_choice_of_evictions_beats_the_optimum():
    for ending in product("abcde", repeat=4):
        requests = [*"abcd", *ending]
        hits = replay_optimum(requests)
        assert sum(hits) == count_most_hits(requests)
        assert hits[:-1] == replay_optimum(requests[:-1])


@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        ({"rate_per_s": 10}, (4, 4, 1600)),
        ({}, (20, 20, 7900)),
        ({"single_flight": True}, (1, 20, 400)),
        ({"refresh": "stale-while-revalidate"}, (1, 0, 400)),
    ],
)
def test_a_stampede_delays_the_payment_unless_one_query_serves_all(run, parameters, expected):
    double_click = at(0.1, "expire_hot_key"), at(0.3, "expire_hot_key")
    (stampede,) = run("crowd", 10, *double_click, **{"rate_per_s": 50} | parameters).stampedes
    assert (stampede.queries, stampede.delayed, round(stampede.payment_ms, -2)) == expected
