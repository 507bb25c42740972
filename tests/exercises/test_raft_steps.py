"""The steps on Raft accept other right designs, and refuse shortcuts and subtle mistakes."""

import re
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

import pytest

from labs.exercises.case_run import CaseRun
from labs.exercises.cases import Case
from labs.exercises.judge import judge
from labs.exercises.steps import away
from labs.exercises.track.raft import (
    ELECTION,
    EXERCISES,
    PERSISTENCE,
    REPLICATION,
    SNAPSHOTS,
    rounds,
)
from labs.exercises.track.raft.interleavings import FIGURE_8
from labs.exercises.track.raft.rules import overwritten_entries, settled_majority
from labs.sandbox.student.protocol import Crash, parse
from tests.tiers import repeats


def load_design(name):
    text = (Path(__file__).with_name("designs") / f"raft_{name}.py").read_text()
    return ELECTION.starter.replaced(((ELECTION.starter.text, text),))


PLAIN, PIPELINED, LOOPS = map(load_design, ("plain", "pipelined", "loops"))
EXTRAS = PLAIN.replaced((("EAGER = False", "EAGER = True"), ("EXTRAS = False", "EXTRAS = True")))
NO_EMPTY_ENTRY = PLAIN.replaced((("self.add(None)", "pass"),))
EMPTY_HEARTBEATS = PLAIN.replaced(
    (
        ("spawn(self.push(peer))", "spawn(self.push(peer, 0)); node.spawn(self.push(peer))"),
        ("def push(self, peer)", "def push(self, peer, most=100)"),
        ("- 1, self.last()", "- 1, min(self.last(), self.next[peer] - 1 + most)"),
        ("self.after(prev)}", "self.after(prev)[:most]}"),
    )
)
# It sends at most 100 entries, from the follower's commit index, and makes no snapshots.
BATCHES = PLAIN.replaced(
    (
        ("- 1, self.last()", "- 1, min(self.last(), self.next[peer] + 99)"),
        ("self.after(prev)}", "self.after(prev)[:100]}"),
        ("success=fits, last=self.last()", "success=fits, last=self.applied"),
        ('["index"] + 10:', '["index"] + 999:'),
    )
)
TRUSTS_MATCH = PLAIN.replaced(
    (
        (
            "min(prev, reply.last + 1)\n            await self.push(peer)",
            "max(self.match[peer] + 1, min(prev, reply.last + 1))",
        ),
    )
)
SAVES_APART = PLAIN.replaced(
    (
        (", snapshot=self.snapshot)", ")"),
        ("(self.applied), state", "(self.applied), state; node.save(snapshot=state)"),
        (
            "self.restore(msg.snapshot)",
            "self.restore(msg.snapshot); node.save(snapshot=msg.snapshot)",
        ),
    )
)
VOTER, STORE = ELECTION.reference, REPLICATION.reference
RIGHT = {
    "plain": PLAIN,
    "read-index": EXTRAS,
    "no-empty-entry": NO_EMPTY_ENTRY,
    "pipelined": PIPELINED,
    "no-pre-vote": PIPELINED.replaced((("PRE_VOTE = True", "PRE_VOTE = False"),)),
    "loops": LOOPS,
}
STRIKES = (rounds.RESTARTED_RIVALS, *rounds.REPLICATING, *rounds.PERSISTING, rounds.STRADDLING)


def broken_rule(exercise, source, name):
    """In the runs that the judge makes for this test."""
    runs = enumerate((test for test in exercise.tests for _ in range(test.seeds)), 1)
    for case in (test.case(seed) for seed, test in runs if test.name == name):
        if violation := CaseRun(exercise, source, case).violation():
            return violation.rule.name
    return None


def test_the_reference_of_a_step_fails_the_next_and_is_not_in_its_starter():
    expected = (("calm", "served"), ("follower", "linearizable"), ("long", "keeps-running"))
    for (before, step), (test, rule) in zip(pairwise(EXERCISES), expected, strict=True):
        assert step.continues == before.slug
        assert broken_rule(step, before.reference, test) == rule
        assert "request_vote" not in step.starter.text


@pytest.mark.slow
@pytest.mark.parametrize(("step", "source"), [(ELECTION, PLAIN), (SNAPSHOTS, EXTRAS)])
def test_another_design_holds_and_reaches_silver(step, source):
    once = replace(step, tests=tuple(replace(test, seeds=1) for test in step.tests))
    verdict = judge(once, source)
    assert (verdict.outcome, verdict.tier) == ("holds", "Silver"), verdict.text


@pytest.mark.full
@pytest.mark.parametrize("design", ["pipelined", "loops"])
def test_a_right_design_survives_every_strike(design):
    verdict = judge(replace(SNAPSHOTS, tests=STRIKES, tiers=()), RIGHT[design], timed=False)
    assert verdict.text == "Passed all 9 test runs."


@pytest.mark.full
@pytest.mark.parametrize("first_seed", range(10**9, 10**9 + repeats(100, 1000), 100))
@pytest.mark.parametrize("step", EXERCISES, ids=lambda step: step.slug)
@pytest.mark.parametrize("design", RIGHT)
def test_a_right_design_passes_every_step(design, step, first_seed):
    verdict = judge(step, RIGHT[design], first_seed=first_seed, timed=False)
    assert verdict.outcome == "holds", verdict.text


@pytest.mark.full
@pytest.mark.parametrize("step", EXERCISES, ids=lambda step: step.slug)
@pytest.mark.parametrize("design", RIGHT)
def test_a_right_design_holds_in_200_generated_schedules(design, step):
    for seed in range(10**9, 10**9 + repeats(200, 2000)):
        assert CaseRun(step, RIGHT[design], step.tests[-1].case(seed)).violation() is None


@pytest.mark.parametrize(
    ("source", "old", "new", "test"),
    [
        (PLAIN, "max(self.match[peer], end)", "self.last()", "last-copy"),
        (PIPELINED, "= msg.match, max(", '= peer["next"] - 1, max(', "last-copy"),
        (PIPELINED, "term_of(index) != entry[0]", "True", "last-copy"),
        (
            LOOPS,
            'values"]), numbers=dict(snapshot["numbers"]))',
            'values"]), numbers={})',
            "catching-up",
        ),
        (STORE, "msg.leader_commit, matched", "matched, matched", "five-logs"),
        (STORE, '== "leader":\n        waiting', '!= "":\n        waiting', "last-copy"),
    ],
    ids=[
        "own-log",
        "sent-is-matched",
        "always-truncates",
        "no-clients",
        "commits-all",
        "follower-appends",
    ],
)
def test_a_strike_finds_bugs_in_any_design(source, old, new, test):
    assert broken_rule(REPLICATION, source.replaced(((old, new),)), test) == "linearizable"


def test_nodes_crash_only_from_the_third_step_on():
    for step in EXERCISES:
        faults = [fault for test in step.tests for fault in test.case(1).faults]
        kills = [
            one for one in faults if one.action in ("crash", "ambush") or one.args.get("restart")
        ]
        assert bool(kills) == (step in (PERSISTENCE, SNAPSHOTS)), kills


def test_progress_is_demanded_again_after_the_last_strike():
    run = CaseRun(REPLICATION, STORE, rounds.LAST_COPY.case(1))
    assert run.violation() is None
    last = run.history.operations[-1]
    assert len(settled_majority(run.history, last.node, last.invoked_us, last.completed_us)) == 2


@pytest.mark.slow
def test_a_failing_strike_shrinks_to_the_steps_that_matter():
    wrong = next(one for one in REPLICATION.wrong if one.name == "heartbeat-truncates")
    only = replace(REPLICATION, tests=(rounds.LAST_COPY,), tiers=(), wrong=())
    found = judge(only, STORE.replaced(wrong.replacements), timed=False).counterexample
    assert found.repeatable and len(found.case.calls) <= 4 and len(found.case.faults) <= 2
    assert not any(fault.args.get("challenge") for fault in found.case.faults)
    assert any("Old messages reach" in line for line in found.faults)


def test_a_leader_without_a_majority_is_shown_with_each_voters_first_vote():
    hasty = VOTER.replaced((("len(votes) >= MAJORITY", "len(votes) >= 2"),))
    faults = tuple(away(1, 2000, "pause", id) for id in ("n1", "n2", "n3"))
    run = CaseRun(ELECTION, hasty, Case(seed=1, nodes=5, faults=faults))
    *votes, heartbeat = run.violation().finding.facts
    own = [one for one in run.history.facts if one.node == heartbeat.node]
    first = next(one for one in own if one.fields["body"] == heartbeat.fields["body"])
    assert first in votes


@pytest.mark.parametrize(
    ("step", "source", "old", "new", "test", "rule"),
    [
        (ELECTION, VOTER, '("candidate")', '("leader"); heartbeat()', "calm", "elected"),
        (
            SNAPSHOTS,
            NO_EMPTY_ENTRY,
            " and self.term_at(safe) == term",
            "",
            "figure-8",
            "linearizable",
        ),
        (SNAPSHOTS, PLAIN, " and index > self.applied:", ":", "old-snapshot", "linearizable"),
        (REPLICATION, EXTRAS, 'if await self.poll("confirm"', "if (1", "frozen", "linearizable"),
        (SNAPSHOTS, PLAIN, 'dict(snapshot["clients"])', "{}", "doubles", "linearizable"),
    ],
)
def test_a_shortcut_is_refused(step, source, old, new, test, rule):
    assert broken_rule(step, source.replaced(((old, new),)), test) == rule


MATCHED, INSTALL = "msg.prev + len(msg.entries))", "self.restore(msg.snapshot)"


@pytest.mark.parametrize(
    ("step", "source", "old", "new", "test", "rule"),
    [
        (
            REPLICATION,
            PLAIN,
            ":] = [entry]",
            ': index - self.snapshot["index"]] = [entry]',
            "stale-suffix",
            "linearizable",
        ),
        (REPLICATION, EMPTY_HEARTBEATS, MATCHED, "self.last())", "stale-suffix", "linearizable"),
        (PERSISTENCE, BATCHES, MATCHED, "self.last())", "common-prefix", "linearizable"),
        (
            REPLICATION,
            PLAIN,
            "self.heard = msg.src,",
            "self.vote, self.heard = msg.src, None,",
            "heartbeat-vote",
            "one-vote",
        ),
        (
            SNAPSHOTS,
            PLAIN,
            'self.holds(index, msg.snapshot["term"])',
            "False",
            "prefix",
            "linearizable",
        ),
        (
            SNAPSHOTS,
            TRUSTS_MATCH,
            f"{INSTALL}\n            self.save()",
            INSTALL,
            "install-crash",
            "served",
        ),
        (
            SNAPSHOTS,
            SAVES_APART,
            "; node.save(snapshot=msg.snapshot)",
            "",
            "installed",
            "linearizable",
        ),
    ],
)
def test_a_schedule_tells_a_design_from_its_mutant(step, source, old, new, test, rule):
    assert broken_rule(step, source, test) is None
    assert broken_rule(step, source.replaced(((old, new),)), test) == rule


def test_a_cluster_that_is_stuck_on_a_lost_entry_gets_that_entry_named():
    wrong = next(one for one in REPLICATION.wrong if one.name == "loses-a-committed-entry")
    only = replace(REPLICATION, tests=(FIGURE_8,), tiers=(), wrong=())
    found = judge(only, STORE.replaced(wrong.replacements)).counterexample
    assert (found.rule, found.repeatable) == ("leader-completeness", True)
    assert re.match(r"A committed entry was lost.* entry \d of term 1, which is .*cas", found.text)


def test_a_right_node_is_not_judged_by_the_names_of_its_fields():
    misleading = PLAIN.replaced(
        (("commit=self.applied", "safe=self.applied, commit=999"), ("msg.commit", "msg.safe"))
    )
    run = CaseRun(REPLICATION, misleading, FIGURE_8.case(1))
    assert run.violation() is None
    assert any(overwritten_entries(run.history))


def test_figure_8_spares_a_right_leader_that_appends_no_empty_entry():
    assert broken_rule(REPLICATION, NO_EMPTY_ENTRY, "figure-8") is None


def test_the_player_gets_roles_terms_and_logs():
    run = CaseRun(REPLICATION, STORE, REPLICATION.tests[0].case(1))
    run.events()
    shown = [node.snapshot() for node in run.nodes[:3]]
    assert sorted(one["role"] for one in shown) == ["follower", "follower", "leader"]
    for one in shown:
        assert (one["badge"], one["entries"][3], one["committed"]) == ("term 1", (1, "x=0"), 7)


def test_a_shown_log_is_bounded_and_plain():
    source = "from cluster import node\nnode.show_log([(2, '\\0' * 99)] * 100, first=11)"
    run = CaseRun(REPLICATION, source, Case(seed=1, nodes=1))
    run.events()
    shown = run.nodes[0].snapshot()
    assert (shown["first"], shown["entries"]) == (79, ((2, "\ufffd" * 12),) * 32)
    with pytest.raises(Crash, match="length <= 32"):
        parse(b'[1,[],{},"",null,[[%s],1,0]]' % b",".join([b'[1,"x"]'] * 33), 1)
