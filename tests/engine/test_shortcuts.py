"""Each shortcut of the engine gives the same result as the plain path."""

import msgspec
import pytest

from labs.catalog import find
from labs.catalog.raft.liveness import LIVENESS
from labs.engine import flows, rng
from labs.engine.dump import dump, load
from labs.engine.network import Link, LinkSpec
from labs.engine.testing import play

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("state", [0, 1234567, rng.MASK])
def test_a_batch_has_the_numbers_that_are_made_one_by_one(state):
    generator = rng.Rng(state)
    for _ in range(3 * rng.BATCH):
        state = (state + rng.GAMMA) & rng.MASK
        assert (generator.bits(), generator.state) == (rng.mix(state), state)


def test_a_link_without_chance_draws_the_same_once_it_gets_worse():
    quick, plain = Link(LinkSpec(), 7), Link(LinkSpec(), 7)
    for condition in ({}, {"cut": True}, {"jitter_us": 500}, {}, {"loss_ppm": 500_000}):
        for link in (quick, plain):
            link.mend()
            link.worsen(condition)
        plain.fixed = None
        assert [quick.draw() for _ in range(70)] == [plain.draw() for _ in range(70)]
    quick.mend()
    assert quick.draw() and plain.draw() and quick.dump()[0] == plain.dump()[0]


def test_a_discarded_window_counts_the_links_that_a_closed_one_reports():
    closed, discarded = flows.Flows(10, 1), flows.Flows(10, 1)
    for links in (["ab", "ab", "bc", "cd"], [], ["ab"]):
        for one in (closed, discarded):
            for src, dst in links:
                one.sent[src, dst].append("hello")
            one.forget("d")
        assert discarded.discard_window() == len(closed.close_window()) == len({*links} - {"cd"})


@pytest.mark.parametrize("seed", range(6))
def test_a_run_under_chaos_is_the_same_if_no_invariant_rests(seed, monkeypatch):
    def played():
        parameters = {"clients": seed % 2, "randomised_timeouts": seed % 3 > 0}
        script = [(3_000_000, "chaos", {})]
        return dump(play(find("raft"), 12_000_000, script, parameters, seed).run)

    resting = played()
    never = property(lambda _: False, lambda *_: None)
    for invariant in LIVENESS:
        monkeypatch.setattr(invariant, "rests", never, raising=False)
    assert played() == resting


def test_a_load_shares_equal_log_entries_and_changes_nothing_else(monkeypatch):
    raft = find("raft")
    data = dump(play(raft, 4_000_000, parameters={"clients": 3}).run)
    shared = load(raft, data)
    one, other = (shared.simulation.processes[id].node.disk.log for id in ("n1", "n2"))
    assert one[0] is other[0]
    monkeypatch.setattr("labs.engine.dump._share", lambda disk, _: disk)
    plain = load(raft, data)
    assert (shared.next_chunk([]), dump(shared)) == (plain.next_chunk([]), dump(plain))


@pytest.mark.parametrize("count", [1, 15, 16, 65_535, 65_536])
def test_the_size_of_a_flow_is_the_sum_of_its_messages(count):
    assert flows.size_bytes(["hello"] * count) == count * len(msgspec.msgpack.encode("hello"))
