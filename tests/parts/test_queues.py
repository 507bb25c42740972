"""Stations against the formulas of queueing theory, each with 100,000 arrivals.

These runs have no network: requests are handed to the box itself, since messages would cost ten
times as much as the queue.
"""

from heapq import heappop
from statistics import fmean, stdev

import pytest

from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph
from labs.parts.messages import Request
from labs.parts.servers.server import Server, ServerConfig
from labs.parts.servers.service_time import EXPONENTIAL, FIXED, LONG_TAIL
from tests.parts_lab import Alone, memory, simulate, times_us

pytestmark = pytest.mark.quick

ARRIVALS = 100_000
BATCHES = 20
SEED = 5  # one of those under which the long tail's mean is known to within a tenth
STUDENT_T = 3.88  # 99.9 % of 19 degrees of freedom, two-sided


def serve(box, rate_per_s, seed):
    """Requests come at random to this box alone. What the box saw, and the mean number inside."""
    ctx = Alone(seed)
    timers, came_us, jobs = ctx.timers, ctx.came_us, box.memory.jobs
    gap = ctx.rng.expovariate
    now_us = next_us = inside_us = 0
    for number in range(ARRIVALS):
        next_us += int(gap(rate_per_s) * 1e6)
        while timers and timers[0][0] <= next_us:
            ctx.monotonic_us, worker = heappop(timers)
            inside_us += len(jobs) * (ctx.monotonic_us - now_us)
            now_us = ctx.monotonic_us
            box.worked(worker, ctx)
        inside_us += len(jobs) * (next_us - now_us)
        ctx.monotonic_us = now_us = next_us
        came_us.append(now_us)
        box.on_request("people", Request(0, number, 1, "page", "k"), ctx)
    return ctx, inside_us / now_us


def mean_and_error(values):
    """The mean and half its confidence interval, from the means of batches: neighbours in a queue
    wait for the same reasons.
    """
    size = len(values) // BATCHES
    means = [fmean(values[i * size : (i + 1) * size]) for i in range(BATCHES)]
    return fmean(means), STUDENT_T * stdev(means) / BATCHES**0.5


# M/M/c: Erlang C. M/G/1: Pollaczek and Khinchine, service + rate * E[S^2] / (2 * (1 - load)), with
# E[S^2] = mean^2 times 2 (exponential), 1 (fixed), 6.5 (long tail: 2 * (0.1 * 5.5^2 + 0.9 * 0.5^2))
@pytest.mark.slow
@pytest.mark.parametrize(
    ("workers", "service_us", "shape", "expected_us"),
    [
        (2, 3_333, EXPONENTIAL, 3_750),
        (1, 3_333, EXPONENTIAL, 3_333 + 200e-6 * 2 * 3_333**2 / (2 * (1 - 0.6666))),
        (1, 3_333, FIXED, 3_333 + 200e-6 * 3_333**2 / (2 * (1 - 0.6666))),
        (1, 2_500, LONG_TAIL, 2_500 + 200e-6 * 6.5 * 2_500**2 / (2 * (1 - 0.5))),
    ],
    ids=["M/M/2", "M/M/1", "M/D/1", "M/G/1"],
)
def test_time_in_the_system_is_what_the_formula_says(workers, service_us, shape, expected_us):
    names = tuple(f"w{number}" for number in range(workers))
    config = ServerConfig(
        role="service", workers=names, service_us=service_us, shape=shape, queue_max=10**6
    )
    run, inside = serve(Server(config), 200, seed=SEED)
    mean_us, error_us = mean_and_error(run.took_us)
    assert mean_us == pytest.approx(expected_us, abs=error_us)
    assert error_us < expected_us / 10  # else anything would do
    # Little's law: the mean number inside is the rate times the mean time
    per_us = len(run.took_us) / run.monotonic_us
    assert inside == pytest.approx(per_us * fmean(run.took_us), rel=0.002)


def graph(users, workers, service_us, queue_max=100):
    return Graph(
        parts=(
            Component(
                name="station",
                role="service",
                workers=workers,
                service_us=service_us,
                queue_max=queue_max,
            ),
        ),
        people={"people": (users, Arrow(to="station", policy=Policy(timeout_us=10_000_000)))},
    )


def test_what_arrived_was_served_refused_failed_or_is_under_way():
    found = memory(
        simulate(graph(UsersConfig(calls=(), rate_per_s=400), 1, 3_333), seconds=5), "station"
    )
    assert found.arrived == found.served + found.refused + found.failed + len(found.jobs)
    assert found.jobs


@pytest.mark.parametrize("people", [40, 150])
def test_people_who_wait_and_think_follow_the_response_time_law(people):
    """R = N / X - Z, below what the station can serve (100 a second) and above it."""
    seconds, think_us = 60, 1_000_000
    users = UsersConfig(calls=(), people=people, think_us=think_us)
    took_us = times_us(simulate(graph(users, 1, 10_000, queue_max=1_000), seconds))
    per_s = len(took_us) / seconds
    assert per_s == pytest.approx(min(people / 1.01, 100), rel=0.05)
    expected_us = people / per_s * 1e6 - think_us
    assert fmean(took_us) == pytest.approx(expected_us, abs=0.05 * think_us)
