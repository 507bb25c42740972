"""Whole Raft clusters: what the scenarios show, and what a leader's failure does."""

import pytest

from labs.catalog.raft import LAB
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.state import LEADER
from labs.engine.events import FaultEvent, OperationEvent
from labs.engine.testing import play
from tests.tiers import repeats

pytestmark = pytest.mark.quick


def test_the_steady_scenario_shows_one_candidate_and_one_clean_election():
    scenario = LAB.scenario("steady")
    played = play(LAB, 4_000_000, parameters=scenario.parameters, seed=scenario.seed)
    assert len(played.notes("election_started")) == 1
    [won] = played.notes("became_leader")
    assert won.t_us < 700_000
    assert played.notes("committed")[0].t_us < 1_000_000


def test_the_leader_crash_scenario_shows_a_second_leader_of_a_higher_term():
    scenario = LAB.scenario("leader-crash")
    played = play(LAB, 6_000_000, scenario.script, scenario.parameters, scenario.seed)
    first, second = played.notes("became_leader")
    [fault] = [e for e in played.events if isinstance(e, FaultEvent)]
    assert fault.text == f"{first.node} was stopped"
    assert second.fields["term"] > first.fields["term"]
    assert second.node != first.node


@pytest.mark.parametrize("seed", range(repeats(5, 20)))
def test_a_stopped_leader_is_replaced_and_writes_go_on(seed):
    played = play(LAB, 6_000_000, [(2_000_000, "crash", {"node": "leader"})], seed=seed)
    assert played.violations() == {}
    done = [
        e
        for e in played.events
        if isinstance(e, OperationEvent) and e.type == "ok" and e.f == "write"
    ]
    assert done[-1].t_us > 4_000_000


@pytest.mark.parametrize("seed", range(repeats(4, 10)))
def test_a_leader_in_a_minority_accepts_a_write_that_never_commits_there(seed):
    played = play(
        LAB,
        5_000_000,
        [(2_000_000, "partition", {"nodes": ["leader", "any-follower"]})],
        {"check_quorum": False},
        seed,
    )
    [fault] = [e for e in played.events if isinstance(e, FaultEvent)]
    inside = fault.args["nodes"]
    committed_inside = [
        e for e in played.notes("committed") if e.node in inside and e.t_us > 2_020_000
    ]
    assert committed_inside == []
    leaders = [
        id
        for id, p in played.simulation.processes.items()
        if isinstance(p.node, RaftNode) and p.node.memory.role == LEADER
    ]
    assert len(leaders) == 2, "the old one still believes it leads"
    assert played.violations() == {}


@pytest.mark.parametrize("seed", range(repeats(4, 10)))
def test_with_check_quorum_a_leader_in_a_minority_steps_down_within_an_election_time_out(seed):
    played = play(
        LAB, 5_000_000, [(2_000_000, "partition", {"nodes": ["leader", "any-follower"]})], seed=seed
    )
    first, second = played.notes("became_leader")
    [lost_quorum] = played.notes("lost_quorum")
    assert lost_quorum.node == first.node
    assert 2_200_000 < lost_quorum.t_us < 2_370_000, "the next heartbeat after the time-out"
    term = played.simulation.processes[first.node].node.disk.current_term
    assert second.fields["term"] > term == 1, "it knows of no newer term"
    assert played.violations() == {}


def test_losing_an_entry_with_two_rules_off_does_not_count():
    challenge = next(one for one in LAB.challenges if one.name == "lose-committed")
    scenario = LAB.scenario(challenge.scenario)
    parameters = {**scenario.parameters, "majority": False, "log_check": False}
    played = play(LAB, 12_000_000, challenge.solution, parameters, scenario.seed)
    assert "leader-completeness" in played.violations()
    assert played.goal("lose-committed") == 0


@pytest.mark.parametrize("is_on", [True, False])
@pytest.mark.parametrize(
    ("extension", "fault", "note"),
    [
        ("pre_vote", ("partition", {"nodes": ["any-follower"]}), "lost_patience"),
        ("check_quorum", ("deafen", {"node": "leader"}), "lost_quorum"),
    ],
)
def test_an_extension_can_change_during_a_run(extension, fault, note, is_on):
    change = {"extension": extension, "state": "on" if is_on else "off"}
    script = [(1_000_000, "set_extension", change), (1_100_000, *fault)]
    played = play(LAB, 2_500_000, script, {extension: not is_on, "clients": 0})
    assert any(one.t_us > 1_000_000 for one in played.notes(note)) == is_on
