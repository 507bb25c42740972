"""Whole runs: stampedes, write-back, and what is measured."""

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from labs.catalog.caching import LAB
from labs.catalog.caching.objects import MIXED_BYTES, size_bytes
from labs.catalog.caching.policies.__main__ import replay
from labs.engine.chunks import Run
from labs.engine.commands import Command
from labs.engine.dump import dump, load
from labs.engine.events import MessageEvent, MetricEvent, OperationEvent, StateEvent
from labs.engine.metrics import percentile
from labs.engine.simulation import Simulation
from labs.engine.testing import play

pytestmark = pytest.mark.slow

S = 1_000_000


@pytest.mark.quick
def test_a_crashed_cache_node_is_passed_over_and_its_keys_move_on_along_the_ring():
    parameters = {
        "rate_per_s": 600,
        "nodes": 3,
        "ttl_ms": 60_000,
        "bound_ms": 60_000,
        "warm": True,
        "compare": False,
        "keys": 300,
    }
    played = play(LAB, 6 * S, [(2 * S, "crash", {"node": "n1"})], parameters, 7)
    given_up, hits = played.series("info.read_us.count"), played.series("hit_percent.cache")
    # a third of the reads were for n1, and not half of those were given up
    assert 0 < sum(given_up) < 600 * 4 / 3 / 2
    assert min(hits[4:7]) < min(hits[:4])  # every half second: what n1 held is missed by the others
    assert hits[-1] > min(hits[4:7])


def test_only_the_stopped_node_is_suspected_and_only_until_it_is_back():
    script = [(2 * S, "crash", {"node": "n2"}), (5 * S, "restart_all", {})]
    played = play(LAB, 8 * S, script, {"nodes": 3, "clients": 1, "compare": False})
    [suspected], [cleared] = played.notes("suspected"), played.notes("cleared")
    assert suspected.fields == cleared.fields == {"server": "n2"}
    assert 2.25 * S < suspected.t_us < 2.5 * S
    assert 5 * S < cleared.t_us < 6.1 * S
    assert played.simulation.processes["n2"].node.memory.gets


def test_a_stopped_database_does_not_make_the_caches_suspect():
    parameters = {"rate_per_s": 20, "reads": "read-through", "compare": False}
    played = play(LAB, 5 * S, [(S, "crash", {"node": "database"})], parameters)
    assert sum(played.series("info.read_us.count"))
    assert not played.notes("suspected")


@pytest.mark.parametrize("seed", range(5))
def test_healthy_caches_keep_the_staleness_bound_under_light_traffic(seed):
    parameters = {"nodes": 3, "keys": 50, "ttl_ms": 60_000, "bound_ms": 1_500, "compare": False}
    light = {"rate_per_s": 100, "reads_percent": 90}
    assert play(LAB, 16 * S, [], parameters | light, seed).violations() == {}


@pytest.mark.quick
def test_the_policies_side_by_side_see_every_request_of_the_trace():
    """The chart's hits are those of the command on the same keys, from the very first request."""
    parameters = {
        "rate_per_s": 1_000,
        "nodes": 1,
        "clients": 1,
        "capacity_kb": 60,
        "reads_percent": 100,
        "keys": 300,
    }
    simulation, trace = Simulation(LAB, parameters, 7), []
    node = simulation.processes["n1"].node
    on_get = node.on_get

    def listen(src, body, ctx):
        trace.append((body.key, 1_000))
        on_get(src, body, ctx)

    node.on_get = listen
    run, hits = Run(simulation), {}
    while run.frontier_us < 4 * S:
        run.next_chunk([])
    node.tell(simulation.processes["n1"].context)  # what came since the last time
    for name, policy in node.memory.beside.items():
        hits[name] = replay(name, 60_000, trace)
        again = type(policy)(capacity=60_000)
        again.play(trace)
        assert again == policy
    assert len(trace) > 3_500
    assert len({count for count, _ in hits.values()}) > 3  # and they differ


def test_percentiles_come_from_every_request_not_from_the_sample():
    """What one in twenty operations shows would be another number; measured here by the clients
    themselves.
    """
    took = []

    class Listening(Simulation):
        def complete(self, operation, outcome, value):
            invoked = self.operations[operation]
            if (outcome, invoked.f) == ("ok", "read"):
                took.append(self.now_us - invoked.t_us)
            super().complete(operation, outcome, value)

    simulation = Listening(LAB, {"rate_per_s": 1_000, "compare": False}, 7)
    run, told, shown = Run(simulation), {}, 0
    while run.frontier_us < 2 * S:
        run.next_chunk([])
        told |= {
            e.name: e.value
            for e in simulation.events
            if isinstance(e, MetricEvent) and e.t_us == 500_000
        }
        shown += sum(
            isinstance(e, OperationEvent) and e.type == "invoke" and e.t_us < 500_000
            for e in simulation.events
        )
    first = sorted(took[: int(told["ok.read_us.count"])])
    assert len(first) > 400
    assert told["ok.read_us.p99"] == percentile(first, 99)
    assert shown < 20


def test_a_sampled_request_is_shown_with_all_its_messages():
    played = play(LAB, 3 * S, [], {"rate_per_s": 500}, 7)
    shown = {e.operation for e in played.events if isinstance(e, OperationEvent)}
    traces = {e.body.trace for e in played.events if isinstance(e, MessageEvent)}
    assert traces <= shown
    longest = [
        e
        for e in played.events
        if isinstance(e, MessageEvent) and type(e.body).__name__ == "ReadReply"
    ]
    assert longest
    assert all(e.body.waited_us >= 0 for e in longest)


def test_a_stampede_is_seen_and_single_flight_stops_it():
    scenario = LAB.scenario("stampede")
    seen = play(LAB, 8 * S, scenario.script, scenario.parameters, scenario.seed)
    stopped = play(
        LAB, 8 * S, scenario.script, {**scenario.parameters, "single_flight": True}, scenario.seed
    )
    assert max(seen.series("ok.read_us.p99")) > 300_000 > max(stopped.series("ok.read_us.p99"))
    assert (
        max(seen.series("database_wait_us.p99"))
        > 500_000
        > max(stopped.series("database_wait_us.p99"))
    )


@pytest.mark.parametrize("refresh", ["early", "stale-while-revalidate"])
def test_a_refresh_before_or_after_the_time_is_up_keeps_a_hot_key_from_being_missed(refresh):
    scenario = LAB.scenario("expiry")
    played = play(
        LAB, 6 * S, [], {**scenario.parameters, "refresh": refresh, "keys": 10}, scenario.seed
    )
    assert played.violations() == {}
    without = play(LAB, 6 * S, [], {**scenario.parameters, "keys": 10}, scenario.seed)
    assert without.violations()


def test_write_back_merges_writes_of_one_key():
    """Of many writes of a key between two flushes the database gets the last."""
    load_of = {}
    for writes in ("write-back", "write-through"):
        parameters = {
            "rate_per_s": 400,
            "reads_percent": 0,
            "keys": 20,
            "writes": writes,
            "workers": 32,
            "compare": False,
        }
        played = play(LAB, 4 * S, [], parameters, 7)
        load_of[writes] = played.simulation.processes["db"].node.memory.served
        assert played.violations() == {}
    assert load_of["write-back"] < load_of["write-through"] / 4


def test_under_write_back_a_dead_database_costs_no_write_until_the_buffer_is_full():
    parameters = {
        "rate_per_s": 300,
        "reads_percent": 70,
        "writes": "write-back",
        "dirty_max": 60,
        "keys": 500,
        "ttl_ms": 600_000,
        "bound_ms": 600_000,
        "compare": False,
        "warm": True,
    }
    script = [(2 * S, "crash", {"node": "database"}), (6 * S, "restart_all", {})]
    played = play(LAB, 10 * S, script, parameters, 7)
    assert played.violations() == {}
    assert sum(played.series("ok.write_us.count")[4:6]) > 50
    assert sum(played.series("fail.write_us.count")) > 0
    node = played.simulation.processes["db"].node
    assert len(node.disk.versions) > 120


@settings(max_examples=4, deadline=None, phases=[Phase.generate])
@given(data=st.data(), seed=st.integers(0, 2**31 - 1))
def test_dump_and_load_with_every_setting_leave_the_rest_unchanged(data, seed):
    """What test_every_lab does with the defaults, here with other parameters and the lab's own
    actions.
    """
    parameters = {"rate_per_s": 400, "keys": 300}
    for name in ("policy", "reads", "writes", "refresh", "sizes", "popularity", "warm"):
        parameter = next(p for p in LAB.parameters if p.name == name)
        parameters[name] = data.draw(st.sampled_from(parameter.choices or (True, False)))
    log = [
        Command(
            1,
            700_000,
            "set_policy",
            {"policy": data.draw(st.sampled_from(LAB.action("set_policy").args[0].choices))},
        ),
        Command(2, 900_000, "scan", {"per_s": 500}),
        Command(3, 1_200_000, "power_loss", {"node": "any-cache"}),
        Command(4, 1_500_000, "set_capacity", {"kb": 30}),
        Command(5, 2_100_000, "restart_all", {}),
        Command(6, 2_500_000, "flush", {}),
    ]
    whole, run = Run(Simulation(LAB, parameters, seed)), Run(Simulation(LAB, parameters, seed))
    frames = [whole.next_chunk(log).frame(0) for _ in range(2)]
    assert run.next_chunk(log).frame(0) == frames[0]
    assert load(LAB, dump(run)).next_chunk(log).frame(0) == frames[1]
    assert not any(getattr(e, "name", "") == "failed" for e in whole.simulation.events)


def test_the_slots_that_are_told_are_the_content():
    played = play(LAB, 2 * S, [], {"rate_per_s": 300, "capacity_kb": 20, "nodes": 1}, 7)
    rows = [
        e.changed["slots"]
        for e in played.events
        if isinstance(e, StateEvent) and "slots" in e.changed
    ]
    assert rows
    node = played.simulation.processes["n1"].node
    assert len(node.memory.shown) <= 24
    keys, sizes, uses, used_ms, marks = zip(*node.slots(), strict=True)
    assert set(keys) == set(node.memory.entries)
    assert set(sizes) == {1_000}
    assert max(uses) > min(uses)
    assert list(used_ms) == sorted(used_ms)  # LRU: the next to go was used longest ago
    assert set(marks) <= {"", "dirty", "absent"}


def test_sizes_are_one_kilobyte_on_average():
    assert sum(MIXED_BYTES) == 1_000 * len(MIXED_BYTES)
    mean = sum(size_bytes(f"k{i}", True) for i in range(2_000)) / 2_000
    assert 900 < mean < 1_100


def test_a_new_ttl_and_what_a_write_does_take_effect_while_the_cache_runs():
    parameters = LAB.scenario("few-keys").parameters | {"bound_ms": 4_000}

    def violations(*script):
        return play(LAB, 20 * S, list(script), parameters, 7).violations()

    expire = (S, "set_writes", {"writes": "expire"})
    assert not violations()
    assert "staleness-bound" in violations(expire)
    # the values that were cached at the start would otherwise live for ten minutes
    assert not violations(expire, (2 * S, "set_ttl", {"ms": 1_000}))
