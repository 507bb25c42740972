"""Whole runs of the three designs."""

import pytest

from labs.catalog.replication import LAB
from labs.catalog.replication.cluster import any_server
from labs.catalog.replication.config import DESIGNS, REPLICATIONS, SEVERAL_LEADERS
from labs.catalog.replication.member import MEMBERS, new_value
from labs.catalog.replication.scripts import cut_off, read, stop, write
from labs.catalog.replication.switches import BY_HAND, QUORUM
from labs.catalog.replication.tests.contract import BUSY
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


@pytest.mark.parametrize("design", DESIGNS)
def test_a_long_partition_leaves_a_small_state_that_can_be_loaded(design):
    parameters = BUSY | {"design": design, "servers": 4, "strict_quorum": False}
    run = play(LAB, 80 * S, [cut_off(1, "s3")], parameters).run
    saved = dump(run)
    assert len(saved) < 40_000
    assert load(LAB, saved).next_chunk([]).frame(0) == run.next_chunk([]).frame(0)


@pytest.mark.parametrize(
    ("replication", "survives"), list(zip(REPLICATIONS, (4, 3, 2, 0), strict=True))
)
def test_writes_go_on_while_enough_followers_run(replication, survives):
    for count in range(5):
        script = [*(stop(0.5, f"s{i + 2}") for i in range(count)), write(1, "s1")]
        played = play(LAB, 2 * S, script, BY_HAND | {"servers": 5, "replication": replication})
        assert bool(played.notes("saved")) == (count <= survives)


@pytest.mark.parametrize(("second_s", "conflict"), [(1.5, True), (3, False)])
def test_two_leaders_lose_a_write_only_if_the_other_did_not_know_it(second_s, conflict):
    script = [write(1, "s1"), write(second_s, "s3", "Ben")]
    played = play(LAB, 6 * S, script, BY_HAND | {"design": SEVERAL_LEADERS})
    assert bool(played.notes("conflict")) == conflict == ("no-lost-writes" in played.violations())


def test_a_session_includes_the_causes_of_what_it_read():
    """s3 has a later reply than the one that Ben saw, but lacks the post behind that one."""
    script = [cut_off(0, "s3"), write(1, "s1", key="post"), write(2, "s1", key="reply")]
    script += [write(3, "s3", "Eva", "reply"), read(3, "s1", "Ben", "reply")]
    script.append(read(4, "s3", "Ben", "post"))
    played = play(LAB, 8 * S, script, BY_HAND | {"design": SEVERAL_LEADERS, "members": 3})
    assert played.notes("too_old")
    assert "causal convergence" not in played.violations()


def test_overlapping_quorums_are_not_linearizable():
    script = [cut_off(1, "s1"), write(1, "s1"), at(2, "mend_link", a="s1", b="s2")]
    script += [read(2, "s1", "Ben"), read(3, "s3", "Eva")]
    unrepaired = {"members": 3, "read_repair": False, "anti_entropy": False}
    assert set(play(LAB, 4 * S, script, QUORUM | unrepaired).violations()) == {"linearizability"}


@pytest.mark.parametrize("design", DESIGNS)
def test_a_wiped_server_keeps_the_policy_and_gets_the_data_again(design):
    script = [at(0, "set_quorum", r=1, w=3), write(1, "s1"), at(3, "disk_loss", node="s1")]
    played = play(LAB, 14 * S, [*script, at(4, "restart_all")], BY_HAND | {"design": design})
    first = any_server(played.simulation)
    assert (first.row("picture").value, first.policy.w) == ("cat", 3)


def test_a_smaller_n_loses_nothing_and_an_impossible_one_is_refused():
    script = [cut_off(0, "s1"), write(1, "s3"), at(2, "set_quorum", n=1, r=1, w=1), at(3, "heal")]
    first = any_server(play(LAB, 6 * S, [*script, at(4, "set_quorum", n=4)], QUORUM).simulation)
    assert (first.row("picture").value, first.policy.n) == ("cat", 1)


@pytest.mark.parametrize(
    ("design", "ahead_ms", "seen"),
    [("no leader", 0, "house"), ("no leader", 5_000, "cat"), ("one leader", 5_000, "house")],
)
def test_under_last_write_wins_a_fast_clock_beats_a_later_write(design, ahead_ms, seen):
    script = [
        at(0, "clock_skew", node="s1", ms=ahead_ms),
        at(1, "write", node="s1", who="Ana"),
        at(3, "write", node="s3", who="Ben"),
        at(5, "read", node="s2", who="Ana"),
    ]
    played = play(LAB, 8 * S, script, BY_HAND | {"design": design, "r": 3, "w": 3})
    assert [note.fields["value"] for note in played.notes("saved")] == ["cat", "house"]
    assert [note.fields["value"] for note in played.notes("saw")] == [seen]
    lost = played.violations().get("no-lost-writes", "")
    assert ("last write wins" in lost) == (seen == "cat"), lost


@pytest.mark.parametrize(("state", "is_stale"), [("on", False), ("off", True)])
def test_session_guarantees_can_change_during_a_run(state, is_stale):
    script = [cut_off(1, "s3"), at(1.5, "set_sessions", state=state), write(2, "s1"), read(3, "s3")]
    played = play(LAB, 4 * S, script, BY_HAND | {"reads": "own copy", "sessions": is_stale})
    assert bool(played.notes("stale_read")) == is_stale


def test_no_value_is_written_twice_although_the_pictures_repeat():
    writes = [(who, key, n) for who in MEMBERS for key in ("picture", "post") for n in range(1, 20)]
    assert len({new_value(*one) for one in writes}) == len(writes)
    assert [new_value("Ana", "picture", n) for n in (1, 2, 6)] == ["cat", "poster", "cat 2"]
