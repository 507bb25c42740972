"""The rules against their theory: queues by Mitzenmacher, shares by weight, keys by hashing."""

from collections import Counter
from heapq import heappop, heappush
from math import log
from random import Random

import pytest

from labs.engine.testing import RecordingContext
from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend, pick

pytestmark = pytest.mark.quick

SERVERS = tuple(f"s{number}" for number in range(100))


class Seeded(RecordingContext):
    def __init__(self):
        super().__init__("balancer", ())
        self.rng = Random(7)

    def random(self, low, high):
        return self.rng.randint(low, high)


def queues(rule, load, arrivals):
    """Servers with at least i requests, as parts of all, and the mean longest queue: seen by
    arrivals after the first third.
    """
    ctx, backends, departures = Seeded(), {name: Backend() for name in SERVERS}, []
    weights, now, seen, longest, looks = [1] * len(SERVERS), 0.0, Counter(), 0, 0
    for turn in range(arrivals):
        now += ctx.rng.expovariate(load * len(SERVERS))
        while departures and departures[0][0] <= now:
            at, name = heappop(departures)
            backends[name].under_way -= 1
            if backends[name].under_way:
                heappush(departures, (at + ctx.rng.expovariate(1), name))
        if turn > arrivals // 3 and turn % 100 == 0:
            lengths = [backend.under_way for backend in backends.values()]
            for least in range(1, 8):
                seen[least] += sum(length >= least for length in lengths) / len(SERVERS)
            longest, looks = longest + max(lengths), looks + 1
        name = pick(rule, backends, SERVERS, weights, turn, "", ctx)
        backends[name].under_way += 1
        if backends[name].under_way == 1:
            heappush(departures, (now + ctx.rng.expovariate(1), name))
    return {least: count / looks for least, count in seen.items()}, longest / looks


def test_two_choices_keep_queues_as_short_as_the_theory_says():
    """A server has at least i requests with probability load^i by random choice, and with
    load^(2^i - 1) by the better of two (Mitzenmacher 2001, section 2).
    """
    load, servers = 0.8, len(SERVERS)
    at_random, longest_at_random = queues(algorithms.RANDOM, load, 60_000)
    of_two, longest_of_two = queues(algorithms.TWO_CHOICES, load, 60_000)
    for least in (1, 2, 3, 4):
        assert at_random[least] == pytest.approx(load**least, abs=0.05)
        assert of_two[least] == pytest.approx(load ** (2**least - 1), abs=0.05)
    # the length that one server of all is expected to have
    assert longest_at_random == pytest.approx(log(servers) / log(1 / load), rel=0.25)
    assert longest_of_two == pytest.approx(log(1 + log(servers) / log(1 / load), 2), rel=0.25)


def shares(rule, keys=("",), weights=(1, 1, 1, 1), names=SERVERS[:4], turns=6_000):
    """How many of so many turns each server gets."""
    ctx, backends = Seeded(), {name: Backend() for name in names}
    return Counter(
        pick(rule, backends, names, weights, turn, keys[turn % len(keys)], ctx)
        for turn in range(turns)
    )


def test_each_gets_the_share_that_its_weight_says_and_nobody_gets_all_turns_in_a_row():
    weights = (5, 1, 3, 1)
    found = shares(algorithms.WEIGHTED, weights=weights, turns=1_000)
    assert [found[name] for name in SERVERS[:4]] == [500, 100, 300, 100]
    ctx, backends = Seeded(), {name: Backend() for name in SERVERS[:4]}
    turns = [
        pick(algorithms.WEIGHTED, backends, SERVERS[:4], weights, turn, "", ctx)
        for turn in range(10)
    ]
    assert turns.count("s0") == 5
    assert "s0 s0 s0" not in " ".join(turns)


KEYS = tuple(f"a{number}" for number in range(3_000))


@pytest.mark.parametrize("rule", [algorithms.BY_ADDRESS, algorithms.BY_HASH])
def test_hashing_gives_each_server_about_as_many_clients(rule):
    found = shares(rule, keys=KEYS, turns=len(KEYS))
    assert all(found[name] == pytest.approx(750, rel=0.3) for name in SERVERS[:4])


@pytest.mark.parametrize(
    ("rule", "moved"), [(algorithms.BY_ADDRESS, 3 / 4), (algorithms.BY_HASH, 1 / 4)]
)
def test_without_one_of_four_servers_so_many_clients_change_theirs(rule, moved):
    """A hash modulo the number of servers moves three in four; a ring moves only the clients of the
    server that is gone.
    """
    ctx, backends = Seeded(), {name: Backend() for name in SERVERS}
    before, after = (
        [pick(rule, backends, names, [1] * 4, 0, key, ctx) for key in KEYS]
        for names in (SERVERS[:4], SERVERS[:3])
    )
    changed = sum(one != other for one, other in zip(before, after, strict=True))
    assert changed / len(KEYS) == pytest.approx(moved, abs=0.06)


def test_least_response_time_weighs_the_time_by_what_is_under_way():
    backends = {"quick": Backend(under_way=2, recent_us=10), "slow": Backend(0, recent_us=40)}
    chosen = [
        pick(algorithms.LEAST_TIME, backends, ("quick", "slow"), (1, 1), 0, "", Seeded())
        for backends["quick"].under_way in (2, 4)
    ]
    assert chosen == ["quick", "slow"]
