"""The rules of three papers. Only words in quotation marks are theirs.

SWIM: Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group
Membership Protocol", 2002. Demers: Demers and others, "Epidemic Algorithms for Replicated Database
Maintenance", 1987. Shapiro: Shapiro and others, "A comprehensive study of Convergent and
Commutative Replicated Data Types", 2011.
"""

import random

import pytest

from labs.catalog.gossip import LAB
from labs.catalog.gossip.document import Document, Edit, edited, merged
from labs.catalog.gossip.messages import (
    ALIVE,
    DEAD,
    SUSPECT,
    Ack,
    Belief,
    Compare,
    Ping,
    PingReq,
    Rumour,
)
from labs.engine.testing import RecordingContext, receive

pytestmark = pytest.mark.quick

LIKE = Edit("like", "photo")


def started(me="n1"):
    nodes = LAB.setup(LAB.check_parameters({})).nodes
    ctx = RecordingContext(me, tuple(id for id in nodes if id != me))
    nodes[me].on_start(ctx)
    return nodes[me], ctx


SETTINGS = started()[0].settings


def fire(node, ctx, timer):
    del ctx.timers[timer]
    node.on_timer(timer, ctx)
    return ctx.taken()


def after(me, *edits):
    copy = Document()
    for edit in edits:
        copy = edited(copy, edit, me, SETTINGS)
    return copy


def join(a, b):
    return merged(a, b, SETTINGS)


def test_swim_3_1_helpers_probe_a_silent_member_and_pass_its_answer_on():
    """SWIM, 3.1: it uses "an indirect probing subgroup of members to relay both pings and acks"."""
    node, ctx = started()
    ((target, _),) = fire(node, ctx, "probe")
    requests = dict(fire(node, ctx, "ack"))
    assert [type(one) for one in requests.values()] == [PingReq, PingReq]
    assert target not in requests
    helper, request = requests.popitem()
    ping = dict(receive(*started(helper), "n1", request))[target]
    ack = dict(receive(*started(target), helper, ping))[helper]
    receive(node, ctx, helper, dict(receive(*started(helper), target, ack))["n1"])
    fire(node, ctx, "probe")
    assert not node.believed(SUSPECT)


def test_swim_3_1_an_answer_from_an_earlier_period_does_not_count():
    """SWIM, 3.1: a message is "tagged with the unique sequence number of the protocol period"."""
    node, ctx = started()
    ((target, ping),) = fire(node, ctx, "probe")
    receive(node, ctx, target, Ack("n1", target, ping.probe - 1, ()))
    fire(node, ctx, "probe")
    assert node.believed(SUSPECT) == [target]


def test_swim_4_1_an_update_travels_inside_probes_a_limited_number_of_times():
    """SWIM, 4.1: "piggybacking the information to be disseminated on the ping, ping-req and ack
    messages".
    """
    node, ctx = started()
    update = Belief("n5", DEAD, 1)
    acks = [receive(node, ctx, "n2", Ping("n2", i, (update,)))[0][1] for i in range(11)]
    assert [update in ack.updates for ack in acks] == [True] * 9 + [False] * 2


def test_swim_4_2_a_suspect_is_removed_when_its_time_ends():
    """SWIM, 4.2: "Suspected entries in membership lists expire after a prespecified time-out"."""
    node, ctx = started()
    node.learn((Belief("n5", SUSPECT, 1),), ctx)
    assert not node.believed(DEAD)
    fire(node, ctx, "suspicion-of-n5")
    assert node.believed(DEAD) == ["n5"]


def test_swim_4_2_a_suspect_raises_its_incarnation_once_for_one_suspicion():
    """SWIM, 4.2: only on news "about itself being suspected in the current incarnation"."""
    node, ctx = started()
    for src in ("n2", "n3"):
        ((_, ack),) = receive(node, ctx, src, Ping(src, 1, (Belief("n1", SUSPECT, 1),)))
        assert ack.updates == (("n1", ALIVE, 2),)


@pytest.mark.parametrize(
    ("weaker", "stronger"),
    [((ALIVE, 2), (SUSPECT, 2)), ((SUSPECT, 2), (ALIVE, 3)), ((SUSPECT, 2), (DEAD, 2))],
)
def test_swim_4_2_the_stronger_update_wins_in_either_order(weaker, stronger):
    """SWIM, 4.2: "Confirm messages override both Suspect and Alive messages". Confirm is DEAD here.
    Unlike in the paper, it does not override a higher incarnation.
    """
    for order in ((weaker, stronger), (stronger, weaker)):
        node, ctx = started()
        node.learn(tuple(Belief("n5", *one) for one in order), ctx)
        assert node.memory.members["n5"] == ("n5", *stronger)


def test_swim_4_3_each_pass_probes_each_member_once():
    """SWIM, 4.3: targets are chosen "not randomly from this list, but in a round-robin fashion"."""
    node, ctx = started()
    for _ in range(2):
        assert sorted(fire(node, ctx, "probe")[0][0] for _ in ctx.peers) == list(ctx.peers)


def test_demers_1_3_push_pull_brings_both_copies_up_to_date():
    """Demers, 1.3. In the words of the introduction, an exchange between sites "resolves any
    differences between the two".
    """
    (a, at_a), (b, at_b) = started("n1"), started("n2")
    a.edit(LIKE, at_a)
    b.edit(LIKE, at_b)
    ((_, pull),) = receive(b, at_b, "n1", Compare(a.disk.document.seen))
    ((_, push),) = receive(a, at_a, "n2", pull)
    assert receive(b, at_b, "n1", push) == []
    assert a.snapshot()["likes"] == b.snapshot()["likes"] == 2
    assert receive(b, at_b, "n1", Compare(a.disk.document.seen)) == []


def test_demers_1_4_a_node_tells_a_rumour_for_some_rounds_and_never_again():
    """Demers, 1.4. In the words of the introduction, a site at last "retains the update without
    propagating it further".
    """
    node, ctx = started()
    rumour = Rumour(after("n2", LIKE))
    receive(node, ctx, "n2", rumour)
    for _ in range(SETTINGS.rounds):
        assert len(dict(fire(node, ctx, "round"))) == SETTINGS.fan_out
    receive(node, ctx, "n3", rumour)
    assert "round" not in ctx.timers


def test_shapiro_2_3_a_merge_is_commutative_associative_and_idempotent():
    """Shapiro, 2.3.1: "merge is idempotent and commutative"."""
    rng, copies, states = random.Random(1), dict.fromkeys("abc", Document()), [Document()]
    for _ in range(150):
        me, verb = (
            rng.choice("abc"),
            rng.choice(["like", "unlike", "set", "add", "delete", "type", "erase"]),
        )
        known = join(copies[me], rng.choice(states))
        copies[me] = edited(known, Edit(verb, rng.choice("xy"), rng.randrange(4)), me, SETTINGS)
        states.append(copies[me])
        a, b, c = rng.choices(states, k=3)
        assert join(a, b) == join(b, a) == join(join(a, b), b)
        assert join(join(a, b), c) == join(a, join(b, c))


def test_shapiro_3_1_a_counter_takes_the_larger_entries_and_counts_decrements_apart():
    """Shapiro, 3.1.2: "Merge takes the maximum of each entry". For decrements, see 3.1.3."""
    both = join(Document(likes=(("A", 3), ("B", 1))), Document(likes=(("A", 2), ("B", 4))))
    assert both.like_count() == 7
    assert join(both, after("C", Edit("unlike", "photo"))).like_count() == 6


def test_shapiro_3_2_each_register_keeps_the_write_with_the_higher_timestamp():
    """Shapiro, 3.2.1: the merge "selects the value with the maximal timestamp"."""
    a = after("a", Edit("set", "hats", 2), Edit("set", "jackets", 0))
    b = after("b", Edit("set", "jackets", 9), Edit("set", "boots", 4))
    assert join(a, b).stock_by_product() == {"boots": 4, "hats": 2, "jackets": 0}


def test_shapiro_3_3_a_deletion_takes_only_the_tags_that_it_has_seen():
    """Shapiro, 3.3.5: tags "observed at the source replica are removed, and only those"."""
    phone = after("phone", Edit("delete", "tuna"))
    assert join(phone, Document()).shopping_list() == []
    assert join(phone, after("laptop", Edit("add", "tuna"))).shopping_list() == ["tuna"]


def test_shapiro_3_5_a_word_keeps_its_place_after_a_word_that_was_erased():
    """Shapiro, on the replicated growable array: "removing a vertex leaves a tombstone, in order to
    accommodate a concurrent add operation".
    """
    a = after("a", Edit("type", "the", 1), Edit("type", "old", 2))
    b = after("b", Edit("erase", "Feed"), Edit("type", "Wash", 0), Edit("type", "now", 9))
    assert " ".join(join(a, b).text()) == "Wash the old cat now"
