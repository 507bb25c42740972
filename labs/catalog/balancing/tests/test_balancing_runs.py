"""Whole runs: who wins where, and what the balancer does with its servers."""

from statistics import mean

import pytest

from labs.catalog.balancing import LAB
from labs.engine.testing import play
from labs.parts.balancing import algorithms
from labs.parts.objectives.invariants import Accounted

pytestmark = pytest.mark.slow

S = 1_000_000
SECOND = {"node": "second-server"}


def slowest_ms(scenario, seconds=8):
    """Rule -> the mean of its p99 over the run, and what broke."""
    chosen = LAB.scenario(scenario)
    played = play(LAB, seconds * S, chosen.script, chosen.parameters, chosen.seed)
    assert not played.notes("failed")
    found = {}
    for rule in algorithms.RULES:
        name = f"{rule.replace('-', '_')}_us.p99"
        values = played.series(name)
        found[rule] = sum(values) / len(values) / 1000
    return found, played.violations()


@pytest.mark.quick
def test_with_a_slow_server_rules_that_look_at_the_servers_win():
    found, broken = slowest_ms("slow-server")
    looking = {"weighted", "two-choices", "least-connections", "least-response-time"}
    assert set(sorted(found, key=found.get)[:4]) == looking
    assert min(found, key=found.get) == "least-response-time"
    assert set(broken) == {"served", "no-idle"}


def test_with_unequal_work_least_connections_wins_and_with_equal_work_round_robin_is_as_good():
    unequal, _ = slowest_ms("unequal-work")
    assert min(unequal, key=unequal.get) == "least-connections"
    assert unequal["round-robin"] > 1.2 * unequal["least-connections"]
    equal, _ = slowest_ms("equal-work")
    assert equal["round-robin"] == pytest.approx(equal["least-connections"], rel=0.05)
    assert equal["random"] > 2 * equal["round-robin"]


@pytest.mark.quick
def test_with_little_to_do_the_rule_hardly_matters():
    found, broken = slowest_ms("quiet")
    assert max(found.values()) < 1.25 * min(found.values())
    assert not broken


def test_an_office_behind_one_address_overloads_the_server_that_the_address_is_sent_to():
    found, _ = slowest_ms("office")
    assert set(sorted(found, key=found.get)[-2:]) == {"by-address", "by-hash"}


def requests_of(played, server):
    return played.simulation.processes[server].node.memory.arrived


def test_a_server_that_comes_back_gets_no_connections_at_layer_4_and_requests_at_layer_7():
    scenario = LAB.scenario("connections")
    shares = {}
    for layer in ("layer-4", "layer-7"):
        parameters = {**scenario.parameters, "layer": layer}
        played = play(LAB, 12 * S, scenario.script, parameters, scenario.seed)
        shares[layer] = requests_of(played, "s2")
    assert shares["layer-4"] < shares["layer-7"] / 2


def test_a_drained_server_finishes_what_it_has_and_gets_nothing_new():
    scenario = LAB.scenario("release")
    played = play(LAB, 6 * S, [(2 * S, "drain", SECOND)], scenario.parameters, scenario.seed)
    (note,) = played.notes("emptied")
    assert note.fields == {"server": "s2"}
    assert 0 <= note.t_us - 2 * S < S
    memory = played.simulation.processes["s2"].node.memory
    assert memory.arrived == memory.served < 70  # of 120 a second for all five


def test_what_is_done_to_a_server_is_done_to_its_twins_under_all_rules():
    parameters = {"rows": "all-rules", "servers": 2, "rate_per_s": 10}
    played = play(LAB, 2 * S, [(S, "crash", {"node": "C2"})], parameters)
    down = {id for id, one in played.simulation.processes.items() if one.status == "down"}
    assert down == {f"{letter}2" for letter in "ABCDEFGH"}


@pytest.mark.parametrize(("checks", "is_out"), [("none", 0), ("shallow", 0), ("deep", 1)])
def test_only_a_deep_check_finds_a_server_that_fails_every_request(checks, is_out):
    parameters = {**LAB.scenario("liar").parameters, "checks": checks}
    played = play(LAB, 5 * S, [(S, "break_server", SECOND)], parameters, 1)
    assert len(played.notes("taken_out")) == is_out


def test_one_missed_check_does_not_take_a_server_out():
    script = [(1_400_000, "pause", SECOND), (1_900_000, "resume", SECOND)]
    parameters = {"rate_per_s": 20, "check_ms": 500}
    assert not play(LAB, 4 * S, script, parameters).notes("taken_out")
    longer = [(1_400_000, "pause", SECOND), (2_400_000, "resume", SECOND)]
    played = play(LAB, 4 * S, longer, parameters)
    assert [len(played.notes(name)) for name in ("taken_out", "put_back")] == [1, 1]


def hedged(script=(), **changes):
    """The p99 in ms and the extra requests in percent, each as its mean over the run."""
    played = play(LAB, 6 * S + 1, script, LAB.scenario("tail").parameters | changes, 1)
    assert "accounted" not in played.violations()
    return mean(played.series("ok.request_us.p99")) / 1000, mean(played.series("extra_percent"))


def test_late_hedging_halves_the_tail_and_hedging_at_once_overloads_the_servers():
    assert hedged() == (pytest.approx(350, rel=0.1), 0)
    p99_ms, extra_percent = hedged([(0, "set_hedging", {"ms": 100})])
    assert p99_ms < 190 and 5 < extra_percent < 13
    p99_ms, extra_percent = hedged(hedge_ms=1)
    assert p99_ms > 700 and extra_percent > 99


def test_hedging_does_not_help_where_the_request_itself_is_long():
    assert hedged(hedge_ms=100, same_work=True)[0] > 250


def test_least_response_time_avoids_a_server_that_loses_against_every_hedged_request():
    parameters = {"rule": "least-response-time", "slow_times": 20, "spread": "fixed"}
    played = play(LAB, 2 * S, [], parameters | {"rate_per_s": 40, "hedge_ms": 100})
    assert 0 < requests_of(played, "s1") < 15


def test_a_hedged_request_goes_to_another_server_also_where_the_address_decides():
    parameters = {"servers": 2, "rate_per_s": 10, "rule": "by-address", "office_percent": 90}
    played = play(LAB, 2 * S, [], parameters | {"hedge_ms": 1})
    assert requests_of(played, "s1") == requests_of(played, "s2") > 0


def test_a_layer_4_balancer_does_not_hedge():
    script = [(0, "set_hedging", {"ms": 1})]
    assert hedged(script, layer="layer-4", hedge_ms=1, rate_per_s=20)[1] == 0


def test_a_balancer_accounts_for_what_it_served_refused_and_failed():
    script = [(S, "break_server", SECOND)]
    script += [(2 * S, "drain", {"node": server}) for server in ("s1", "s2")]
    simulation = play(LAB, 3 * S, script, {"servers": 2, "rate_per_s": 20}).simulation
    memory = simulation.processes["lb"].node.memory
    assert memory.served and memory.refused and memory.failed
    assert Accounted().tick(simulation) is None
    memory.arrived += 1
    assert Accounted().tick(simulation).nodes == ["lb"]


def compare_hedging(seed, **parameters):
    """The p99 latencies without and with hedging, as the figure shows them."""
    played = play(LAB, 16 * S, (), LAB.scenario("hedging").parameters | parameters, seed)
    shown = played.run.simulation.processes["people"].node.snapshot()
    assert sum(shown["plain_bins"]) == sum(shown["hedged_bins"]) == shown["compared"] > 400
    return shown["plain_p99_ms"], shown["hedged_p99_ms"]


@pytest.mark.parametrize("seed", [2, 3])
def test_hedging_shortens_the_tail_of_the_same_requests_unless_it_overloads_the_servers(seed):
    plain, hedged = compare_hedging(seed, hedge_ms=0)
    assert plain == hedged
    plain, hedged = compare_hedging(seed, hedge_ms=200)
    assert hedged < 0.6 * plain
    plain, hedged = compare_hedging(seed, hedge_ms=1, rate_per_s=48)
    assert hedged > plain
