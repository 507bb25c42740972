"""Schedules under which a cluster once stood still though nothing held it up. Each file can be
played with `python -m labs.catalog raft --script`.
"""

from pathlib import Path

import pytest

from labs.catalog.__main__ import script_of
from labs.catalog.raft import LAB
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
FOLDER = Path(__file__).parent / "schedules"


def scheduled(name, until_us, scenario="steady", **parameters):
    chosen = LAB.scenario(scenario)
    settings = LAB.check_parameters(chosen.parameters | parameters)
    script = script_of(LAB, FOLDER / f"{name}.json", settings)
    return play(LAB, until_us, script, settings, chosen.seed)


def writes(played, from_us, until_us):
    """The writes that were committed in that time."""
    return [
        note
        for note in played.notes("committed")
        if from_us < note.t_us <= until_us and "=" in note.fields["command"]
    ]


def test_a_leader_that_reaches_one_of_four_steps_down_and_writes_go_on():
    """n4 hears it, so without check quorum n1 and n2 never find a third vote."""
    played = scheduled("half-reached-leader", 20 * S, "paper")
    assert [note.node for note in played.notes("lost_quorum")] == ["n3"]
    assert writes(played, 2 * S, 5 * S), "within ten election time-outs"
    assert played.violations() == {}
    stuck = scheduled("half-reached-leader", 20 * S, "paper", check_quorum=False)
    assert not writes(stuck, 2 * S, 20 * S)
    assert set(stuck.violations()) == {"leader-in-time"}


def test_a_server_that_never_answers_is_given_up_and_the_next_changes_are_made():
    played = scheduled("silent-learner", 52 * S, nodes=3, spares=2)
    [gave_up] = played.notes("gave_up")
    assert gave_up.fields["server"] == "n4"
    changes = [
        note.fields["command"]
        for note in played.notes("committed")
        if note.fields["command"].startswith("members")
    ]
    assert changes == ["members n1 n2 n3 n5", "members n2 n3 n5"]
    assert played.violations() == {}


def test_a_hand_over_to_a_server_that_is_removed_ends_with_it():
    slow = {"election_ms_min": 1500, "election_ms_max": 3000, "heartbeat_ms": 300}
    played = scheduled("removed-successor", 12 * S, think_ms=100, **slow)
    [ended] = played.notes("transfer_ended")
    assert (ended.t_us, ended.fields["why"]) == (4_200_000, "n1 was removed")
    assert writes(played, 4_200_000, 5_200_000), "long before an election time-out is over"
    assert played.violations() == {}
