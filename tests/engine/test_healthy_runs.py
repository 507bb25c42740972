"""In a healthy system that is not overloaded, nobody is suspected, ejected or failed over, and no
request times out. Each run draws all its settings at once, because a false alarm usually needs
several of them, such as light traffic together with a slow database.
"""

from collections import Counter
from random import Random

import pytest

from labs.catalog import find, slugs
from labs.engine.actions import at
from labs.engine.chunks import Run
from labs.engine.simulation import Simulation
from labs.engine.testing import Played, commands_of
from tests.engine.healthy_systems import SYSTEMS, WITHOUT_DETECTION
from tests.tiers import choose_breadth, repeats

S = 1_000_000


class WatchedSimulation(Simulation):
    """Counts the alarms, including those of the requests that a busy run does not record."""

    def __init__(self, slug, parameters, seed):
        super().__init__(find(slug), parameters, seed)
        self.system, self.alarms = SYSTEMS[slug], Counter()

    def count_alarm(self, name):
        if self.now_us >= self.system.settles_s * S:
            self.alarms[name] += 1

    def note(self, node, name, fields):
        if name in ("failed", *self.system.alarms.split()):
            self.count_alarm(name)
        super().note(node, name, fields)

    def complete(self, operation, outcome, value):
        if outcome not in self.system.outcomes:
            self.count_alarm(f"request {outcome}")
        super().complete(operation, outcome, value)

    def send(self, src, dst, body):
        is_suspicious = self.system.is_suspicious
        if is_suspicious and is_suspicious(self, self.processes[src].node, dst, body):
            self.count_alarm("suspicion")
        super().send(src, dst, body)


def draw_settings(slug, random):
    choices = {parameter.name: parameter.choices for parameter in find(slug).parameters}
    drawn = {}
    for name, values in SYSTEMS[slug].settings.items():
        value = random.choice(values or choices[name] or (False, True))
        drawn |= dict(zip(name, value, strict=True)) if isinstance(name, tuple) else {name: value}
    return drawn


def draw_bursts(system, random):
    at_us = S
    while system.burst and at_us < system.seconds * S:
        yield at_us, *system.burst
        at_us += random.randint(S // 2, 2 * S)
        yield at_us, *system.lull
        at_us += random.randint(S // 2, 5 * S)


def count_alarms(slug, parameters, script=(), seed=0):
    simulation = WatchedSimulation(slug, parameters, seed)
    Played(Run(simulation), commands=commands_of(script)).advance(SYSTEMS[slug].seconds * S)
    return simulation.alarms


def test_every_lab_has_healthy_settings_or_detects_no_failures():
    assert {*SYSTEMS, *WITHOUT_DETECTION} == set(slugs())
    for slug, system in SYSTEMS.items():
        assert set(system.alarms.split()) <= set(find(slug).notes), slug


@pytest.mark.parametrize("slug", SYSTEMS)
def test_a_healthy_system_raises_no_alarm(slug):
    system = SYSTEMS[slug]
    for seed in range(choose_breadth(3, repeats(60, 200))):
        random = Random(seed)
        settings = draw_settings(slug, random)
        script = [*system.script, *(draw_bursts(system, random) if seed % 2 else ())]
        assert not count_alarms(slug, settings, script, seed), (seed, settings)


SLOW_DATABASE = {"rate_per_s": 10, "database_ms": 400, "workers": 64, "timeout_ms": 5000}
SLOW_LINKS = {"rate_per_s": 10, "latency_us": 100_000, "jitter_us": 100_000}
LIGHT = {"good_per_s": 2, "greedy_per_s": 0, "without_counter": "nobody passes"}


@pytest.mark.parametrize(
    ("slug", "settings"),
    [
        pytest.param("caching", {"nodes": 3, "rate_per_s": 20}, id="a Set has no reply"),
        pytest.param("caching", SLOW_DATABASE | {"reads": "read-through"}, id="a slow database"),
        pytest.param("caching", SLOW_LINKS | {"timeout_ms": 5000}, id="distant caches"),
        pytest.param("ratelimit", LIGHT | {"latency_us": 30_000}, id="a distant counter"),
        pytest.param("ratelimit", LIGHT | {"count_us": 60_000}, id="a slow counter"),
        pytest.param("sharding", SLOW_LINKS | {"shards": 11}, id="distant shards"),
    ],
)
def test_a_quiet_or_slow_node_is_not_taken_for_dead(slug, settings):
    assert not count_alarms(slug, settings, SYSTEMS[slug].script)


@pytest.mark.parametrize(
    ("slug", "settings", "alarm"),
    [
        pytest.param(
            "balancing",
            {"checks": "deep", "spread": "long-tail", "check_ms": 100, "rate_per_s": 5},
            "taken_out",
            id="a deep check waits behind a slow request",
        ),
        pytest.param(
            "failover",
            {"loss_percent": 25, "threshold": 1},
            "detected",
            id="one lost check causes a failover",
        ),
        pytest.param(
            "locks",
            {"renewal": False, "work_ms": 4000},
            "expired",
            id="a lease ends before the work",
        ),
        pytest.param(
            "locks",
            {"lock_servers": 5, "workers": 4, "lease_ms": 1500, "gap_ms": 200, "latency_ms": 300},
            "expired",
            id="the grants of a split vote are not renewed",
        ),
        pytest.param(
            "pipeline",
            {"work_ms": 1000, "ack_timeout_ms": 500},
            "no_ack",
            id="the work outlasts the acknowledgement timeout",
        ),
        pytest.param(
            "raft",
            {"heartbeat_ms": 400},
            "lost_patience",
            id="heartbeats are rarer than the election timeout",
        ),
        pytest.param(
            "resilience",
            {"timeout_ms": 10, "rate_per_s": 20},
            "breaker_opened",
            id="the timeout is below the usual latency",
        ),
        pytest.param(
            "streams",
            {"per_phone": True, "between_ms": 5000},
            "suspicion",
            id="a quiet source counts as idle",
        ),
    ],
)
def test_a_false_suspicion_is_the_lesson_where(slug, settings, alarm):
    assert any(alarm in count_alarms(slug, settings, seed=seed) for seed in range(10))


@pytest.mark.full
@pytest.mark.parametrize("slug", SYSTEMS)
def test_the_same_watch_notices_a_stopped_server(slug):
    system = SYSTEMS[slug]

    def stop_each_server():
        for seed in range(5):
            settings = draw_settings(slug, Random(seed))
            for server in Simulation(find(slug), settings, seed).servers:
                script = [*system.script, at(system.settles_s + 1, "crash", node=server)]
                yield set(count_alarms(slug, settings, script, seed)) - {"failed"}

    has_detector = system.is_suspicious is not None
    assert any("suspicion" in alarms if has_detector else alarms for alarms in stop_each_server())
