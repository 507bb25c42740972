"""How boxes ask each other: each rule of `labs.parts.calls.rpc_client`, `breaker` and `backoff`."""

from heapq import heappop, heappush
from random import Random

import pytest

from labs.parts.calls import backoff
from labs.parts.calls.breaker import CLOSED, HALF_OPEN, OPEN, Breaker
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph
from labs.parts.servers.service_time import FIXED
from tests.parts_lab import memory, simulate, times_us

pytestmark = pytest.mark.quick

MS = 1000


def chain(policy, *, servers=1, work_ms=1, rate_per_s=20, workers=50, inner=None):
    """People ask the shop, and the shop asks the stock."""
    return Graph(
        parts=(
            Component(
                name="shop",
                role="service",
                workers=1000,
                shape=FIXED,
                asks=(Arrow(to="stock", policy=policy),),
            ),
            Component(
                name="stock",
                role="service",
                servers=servers,
                workers=workers,
                service_us=work_ms * MS,
                shape=FIXED if inner is None else inner,
                drops_late=True,
            ),
        ),
        people={
            "people": (
                UsersConfig(calls=(), rate_per_s=rate_per_s),
                Arrow(to="shop", policy=Policy(timeout_us=2_000 * MS)),
            )
        },
    )


def test_a_breaker_opens_after_so_many_failures_in_a_row():
    breaker = Breaker()
    assert not breaker.failed(0, 1, 3)
    assert not breaker.failed(0, 2, 3)
    breaker.succeeded(0, 3)
    assert not breaker.failed(0, 4, 3)
    assert not breaker.failed(0, 5, 3)
    assert breaker.state == CLOSED
    assert breaker.failed(0, 6, 3)
    assert breaker.state == OPEN
    assert not breaker.allows(7, 100)


def test_a_half_open_breaker_lets_one_request_through():
    breaker = Breaker(state=OPEN, since_us=0)
    assert not breaker.allows(99, 100)
    assert breaker.allows(100, 100)
    assert breaker.state == HALF_OPEN
    assert not breaker.allows(101, 100)


@pytest.mark.parametrize(("answered", "state"), [(True, CLOSED), (False, OPEN)])
def test_the_probe_decides(answered, state):
    breaker = Breaker(state=OPEN, since_us=0)
    breaker.allows(100, 100)
    if answered:
        assert breaker.succeeded(100, 110)
    else:
        breaker.failed(100, 110, 5)
    assert breaker.state == state
    assert breaker.allows(111, 100) == answered


def test_a_success_from_before_the_breaker_closed_does_not_reset_its_count():
    breaker = Breaker(since_us=100)
    breaker.failed(101, 110, 2)
    breaker.succeeded(20, 111)
    assert breaker.failed(102, 112, 2)


def test_results_of_requests_from_before_the_probe_count_for_nothing():
    breaker = Breaker(state=OPEN, since_us=50)
    assert not breaker.succeeded(40, 60)
    breaker.allows(150, 100)
    breaker.failed(40, 160, 5)
    assert breaker.state == HALF_OPEN
    assert not breaker.succeeded(40, 160)
    assert breaker.state == HALF_OPEN


def test_a_probe_that_was_given_up_makes_room_for_the_next_one():
    breaker = Breaker(state=OPEN, since_us=0)
    breaker.allows(100, 100)
    breaker.given_up(100)
    assert breaker.allows(101, 100)


class Seeded:
    def __init__(self, seed):
        self.random = Random(seed).randint


def calls_in_conflict(rule, clients=100, seed=1):
    """How many calls it takes until all have written one row. A write that began before another
    one ended has to be made anew: the simulation of Brooker's article.
    """
    rng, calls, changed_us = Seeded(seed), 0, -1
    ends = sorted((10_000 + rng.random(0, 4_000), 0, 0) for _ in range(clients))
    while ends:
        end, begun, failures = heappop(ends)
        calls += 1
        if begun > changed_us:
            changed_us = end
            continue
        failures += 1
        begun = end + backoff.compute_pause_us(rule, 5_000, 2_000_000, failures, rng)
        heappush(ends, (begun + 10_000 + rng.random(0, 4_000), begun, failures))
    return calls


def test_with_full_jitter_clients_in_conflict_need_fewer_calls():
    calls = {
        rule: sum(calls_in_conflict(rule, seed=seed) for seed in range(20))
        for rule in (backoff.EXPONENTIAL, backoff.EQUAL_JITTER, backoff.FULL_JITTER)
    }
    assert calls[backoff.FULL_JITTER] < calls[backoff.EQUAL_JITTER] < calls[backoff.EXPONENTIAL]


def test_a_caller_asks_as_often_as_its_policy_says_and_no_more():
    policy = Policy(timeout_us=10 * MS, attempts_max=3, backoff=backoff.FIXED, pause_us=20 * MS)
    simulation = simulate(chain(policy, work_ms=50), seconds=20)
    shop = memory(simulation, "shop")
    assert memory(simulation, "stock").arrived == pytest.approx(3 * shop.arrived, abs=5)
    # a millisecond of its own work, three time-outs and two pauses
    assert set(times_us(simulation, "fail.page_us")) == {71 * MS}


def test_a_retry_budget_bounds_the_retries():
    policy = Policy(timeout_us=10 * MS, attempts_max=3, budget_percent=10)
    simulation = simulate(chain(policy, work_ms=50), seconds=50)
    shop, stock = memory(simulation, "shop"), memory(simulation, "stock")
    assert stock.arrived == pytest.approx(1.1 * shop.arrived, abs=12)  # it starts with ten


def test_an_open_breaker_spares_the_other_side():
    policy = Policy(timeout_us=10 * MS, breaker_failures=5, breaker_open_us=1_000 * MS)
    simulation = simulate(chain(policy, work_ms=50), seconds=20)
    assert memory(simulation, "shop").arrived > 300
    assert memory(simulation, "stock").arrived == pytest.approx(5 + 20, abs=2)  # a probe a second


def test_a_bulkhead_bounds_what_is_under_way():
    policy = Policy(timeout_us=1_000 * MS, under_way_max=4)
    simulation = simulate(chain(policy, work_ms=500, rate_per_s=100), seconds=10)
    assert memory(simulation, "stock").arrived == pytest.approx(4 * 10 * 2, abs=5)


def test_no_hedge_goes_out_while_a_failed_attempt_waits_for_its_retry():
    policy = Policy(timeout_us=10 * MS, attempts_max=2, backoff=backoff.FIXED, hedge_us=20 * MS)
    simulation = simulate(chain(policy, work_ms=50), seconds=2)
    assert set(times_us(simulation, "fail.page_us")) == {71 * MS}


def test_workers_that_wait_for_another_box_are_shown_as_busy():
    simulation = simulate(chain(Policy(), work_ms=5_000, rate_per_s=500, workers=2000), seconds=2)
    shown = simulation.processes["shop"].node.snapshot()
    assert shown["busy_percent"] == pytest.approx(50, abs=6)  # 500 of its 1,000


def test_a_hedged_request_cuts_the_tail():
    """One request in a hundred takes long at one server; a second one seldom does as well."""
    plain = Policy(timeout_us=2_000 * MS)
    hedged = Policy(timeout_us=2_000 * MS, hedge_us=60 * MS)
    slowest = []
    for policy in (plain, hedged):
        simulation = simulate(
            chain(policy, servers=2, work_ms=20, inner="long-tail", rate_per_s=50), seconds=60
        )
        took = sorted(times_us(simulation))
        slowest.append(took[len(took) * 99 // 100])
        attempts = memory(simulation, "stock-1").arrived + memory(simulation, "stock-2").arrived
        assert attempts < 1.15 * memory(simulation, "shop").arrived
    assert slowest[1] < slowest[0] * 2 / 3


@pytest.mark.parametrize("passes", [True, False])
def test_what_nobody_waits_for_is_not_begun_where_the_deadline_is_passed_on(passes):
    policy = Policy(timeout_us=100 * MS, passes_deadline=passes)
    graph = chain(policy, work_ms=10, workers=1, rate_per_s=200)
    stock = memory(simulate(graph, seconds=10), "stock")
    assert (stock.failed > 400) == passes


def test_a_fallback_answers_where_the_other_side_does_not():
    policy = Policy(timeout_us=10 * MS, fallback_percent=80)
    simulation = simulate(chain(policy, work_ms=50, rate_per_s=100), seconds=20)
    served, failed = times_us(simulation), times_us(simulation, "fail.page_us")
    assert len(served) / (len(served) + len(failed)) == pytest.approx(0.8, abs=0.04)


@pytest.mark.parametrize(
    ("policy", "reason"),
    [
        (Policy(timeout_us=10 * MS), "timed out"),
        (Policy(timeout_us=10 * MS, breaker_failures=3), "breaker open"),
        (Policy(under_way_max=1), "bulkhead full"),
    ],
)
def test_a_box_says_why_it_gave_up_its_calls(policy, reason):
    shop = simulate(chain(policy, work_ms=500), 3).processes["shop"].node
    count, said = shop.snapshot()["dropped"].split(" ", 1)
    assert int(count) > 0 and said == reason


def test_no_older_answer_stands_in_for_a_write():
    policy = Policy(timeout_us=10 * MS, fallback_percent=100, writes=("page",))
    shop = memory(simulate(chain(policy, work_ms=500), 2), "shop")
    assert shop.failed > 0 == shop.served
