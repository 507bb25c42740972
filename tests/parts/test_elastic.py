"""A box whose workers come and go, and what it says of itself."""

from heapq import heappop

import pytest

from labs.parts.messages import Request
from labs.parts.servers.elastic import Elastic, ElasticConfig
from labs.parts.servers.service_time import FIXED
from tests.parts_lab import Alone

pytestmark = pytest.mark.quick


class Bench(Alone):
    """Work takes 10 ms."""

    def __init__(self, workers, **options):
        super().__init__(seed=1)
        names = tuple(f"w{number}" for number in range(1, workers + 1))
        self.box = Elastic(
            ElasticConfig(role="pool", workers=names, service_us=10_000, shape=FIXED, **options)
        )

    def ask(self, count):
        for _ in range(count):
            self.came_us.append(self.monotonic_us)
            request = Request(0, len(self.came_us) - 1, 1, "page", "k")
            self.box.on_message("people", request, self)

    def until(self, until_us):
        while self.timers and self.timers[0][0] <= until_us:
            self.monotonic_us, timer = heappop(self.timers)
            self.box.on_timer(timer, self)
        self.monotonic_us = until_us

    def sync(self):
        pass

    @property
    def taken(self):
        return len(self.box.memory.station.busy)


def test_new_workers_begin_at_once_with_those_that_wait():
    bench = Bench(workers=1)
    bench.ask(4)
    assert bench.taken == 1
    bench.box.resize(3, bench)
    assert bench.taken == 3
    bench.until(20_000)
    assert bench.took_us == [10_000, 10_000, 10_000, 20_000]


def test_workers_that_are_too_many_finish_what_they_have_begun():
    bench = Bench(workers=3)
    bench.ask(6)
    bench.box.resize(1, bench)
    assert bench.taken == 3
    bench.until(10_000)
    assert (len(bench.took_us), bench.taken) == (3, 1)
    bench.until(40_000)
    assert bench.took_us == [10_000] * 3 + [20_000, 30_000, 40_000]


@pytest.mark.parametrize(("keeps_failed", "left"), [(False, 4), (True, 0)])
def test_connections_that_nobody_closes_after_an_error_run_out(keeps_failed, left):
    bench = Bench(workers=4, keeps_failed=keeps_failed)
    bench.box.disk.failing_percent = 100
    bench.ask(4)
    bench.until(10_000)
    bench.box.disk.failing_percent = 0
    bench.ask(4)
    bench.until(20_000)
    assert len(bench.took_us) == 4 + left


def test_the_requests_inside_are_the_rate_times_the_time():
    """Little: four requests, one worker, 40 ms. Each stays 10, 20, 30 or 40 ms."""
    bench = Bench(workers=1)
    bench.ask(4)
    bench.until(40_000)
    memory = bench.box.memory
    assert memory.inside_us == memory.stayed_us == 10_000 * (1 + 2 + 3 + 4)
    assert memory.busy_us == 40_000


def test_a_box_that_nobody_watches_tells_nothing():
    told = Bench(workers=1, silent=True).box.snapshot()
    assert told["role"] == "pool"
    assert {value for name, value in told.items() if name != "role"} == {""}
    assert told.keys() == Bench(workers=1).box.snapshot().keys()
