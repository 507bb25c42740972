"""The conclusions of the bank's figures hold on any seed."""

from random import Random

import pytest

from labs.catalog.raft.bank.actions import BANK_ACTIONS
from labs.catalog.raft.invariants import SAFETY
from labs.catalog.raft.lab import LAB
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

SEEDS = range(1, 21)


def play_bank(name, seconds, moves, seed=1, **parameters):
    scenario = LAB.scenario(name)
    script = [*scenario.script, *moves]
    played = play(LAB, seconds * 1_000_000, script, scenario.parameters | parameters, seed)
    assert not played.notes("failed")
    return played


def read_state(played, node):
    return played.simulation.processes[node].node.snapshot()


def list_outcomes(played, customer):
    return [payment.outcome for payment in read_state(played, customer)["payments"]]


def list_holders(played, customer):
    logs = {server: read_state(played, server)["log"] for server in played.simulation.servers}
    return [server for server, log in logs.items() if customer in {entry.client for entry in log}]


def measure_failover_ms(timeout_ms, seed):
    moves = [at(0.2, "set_timeout", ms=timeout_ms), at(0.4 + seed * 0.006, "crash", node="n1")]
    (note,) = play_bank("timer-race", 2, moves, seed).notes("served_again")
    return note.fields["wait_ms"]


def test_only_shorter_timeouts_bring_the_wait_below_the_goal():
    assert min(measure_failover_ms(300, seed) for seed in SEEDS) >= 280
    assert sum(measure_failover_ms(100, seed) < 280 for seed in SEEDS) >= 15


def test_no_election_finishes_with_timeouts_below_a_round_trip():
    played = play_bank("timer-race", 2, [at(0.2, "set_timeout", ms=20)])
    assert len(played.notes("became_leader")) == 1
    assert list_outcomes(played, "Ana")[-1] == "waiting"


@pytest.mark.parametrize(("acknowledgers", "outcome"), [("2", "waiting"), ("24", "paid")])
def test_a_payment_in_all_logs_still_needs_two_acknowledgements(acknowledgers, outcome):
    moves = [at(0.5, "drop_held", a="n1", b="n2")]
    moves += [at(1, "deliver_held", a="n1", b=f"n{number}") for number in "2345"]
    moves += [at(1.2, "deliver_held", a=f"n{number}", b="n1") for number in acknowledgers]
    for seed in SEEDS:
        played = play_bank("held-messages", 2, moves, seed)
        assert len(list_holders(played, "Ana")) == 5
        assert list_outcomes(played, "Ana") == [outcome]


@pytest.mark.parametrize(
    ("candidates", "log_check", "role", "holders"),
    [("55", True, "candidate", 3), ("5", False, "leader", 1), ("525", True, "leader", 5)],
)
def test_a_stale_server_wins_only_unchecked_or_caught_up(candidates, log_check, role, holders):
    moves = [
        at(0.7 + turn * 0.4, "campaign", node=f"n{number}")
        for turn, number in enumerate(candidates)
    ]
    for seed in SEEDS:
        played = play_bank("stale-log", 2, moves, seed, log_check=log_check)
        assert list_outcomes(played, "Ana") == ["paid"]
        assert read_state(played, "n5")["role"] == role
        assert len(list_holders(played, "Ana")) == holders


def test_the_longest_log_loses_to_a_later_term_and_wins_a_tie():
    played = play_bank("stale-log", 1, [at(0.7, "campaign", node="n5")])
    n2, n4, n5 = (read_state(played, server) for server in ("n2", "n4", "n5"))
    assert len(n5["log"]) > len(n2["log"])
    assert (n2["ballot"][2:], n4["ballot"][2:]) == (("stale", "term", 1, 2), ("yes", "index", 4, 1))


@pytest.mark.parametrize(("successor", "outcome"), [("n2", "paid"), ("n3", "overwritten")])
def test_the_next_leaders_log_decides_a_payment_that_a_crash_interrupted(successor, outcome):
    moves = [at(0.5, "deliver_held", a="n1", b="n2"), at(0.6, "crash", node="n1")]
    played = play_bank("held-messages", 2, [*moves, at(0.7, "campaign", node=successor)])
    assert list_outcomes(played, "Ana") == [outcome]


def test_joining_the_islands_overwrites_the_minoritys_payment():
    moves = [at(0.4, "move_server", node=f"n{number}", island="Ben") for number in "345"]
    moves += [at(2, "pay", customer="Ana"), at(2, "pay", customer="Ben"), at(3.5, "heal")]
    for seed in SEEDS:
        played = play_bank("islands", 4, moves, seed)
        assert list_outcomes(played, "Ana") == ["overwritten"]
        assert read_state(played, "n1")["overwritten"] == "Ana=40"
        assert (len(list_holders(played, "Ana")), len(list_holders(played, "Ben"))) == (0, 5)


def test_customers_are_told_the_truth_however_the_servers_move():
    for seed in SEEDS:
        choose, moves = Random(seed).choice, [at(6, "heal")]
        for turn in range(2, 30):
            name, server = choose(["Ana", "Ben"]), f"n{choose('12345')}"
            moves.append(at(turn / 5, "move_server", node=server, island=name))
            moves.append(at(turn / 5, "pay", customer=choose(["Ana", "Ben"])))
        played = play_bank("islands", 8, moves, seed)
        assert not {invariant.name for invariant in SAFETY} & set(played.violations())
        kept = {(entry.client, entry.serial) for entry in read_state(played, "n1")["log"]}
        for name in ("Ana", "Ben"):
            for payment in read_state(played, name)["payments"]:
                is_kept = (name, payment.serial) in kept
                assert payment.outcome == ("paid" if is_kept else "overwritten")


def test_the_banks_actions_are_harmless_in_every_scenario():
    moves = [
        at(1, action.name, **{arg.name: arg.default or "n2" for arg in action.args})
        for action in BANK_ACTIONS
    ]
    for scenario in LAB.scenarios:
        play_bank(scenario.name, 2, moves)
