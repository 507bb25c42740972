"""The story of a failure tells the faulty step, whatever a node says about itself."""

import re
from collections import defaultdict, deque
from dataclasses import dataclass
from enum import Enum
from math import inf

import msgspec
import pytest

from labs.engine.events import CheckEvent, FaultEvent
from labs.exercises import registry, report
from labs.exercises.case_run import CaseRun, TimeLimit
from labs.exercises.cases import Case, Fault
from labs.exercises.judge import judge
from labs.exercises.steps import ambush, ask
from labs.exercises.story import tell_story, trace_story
from labs.exercises.story.text import list_lines
from labs.sandbox.student import limits
from labs.sandbox.student.library.variables import Reader, join

ECHO = registry.find("echo")
WRONG_ECHO = """from cluster import node
count = 0
@node.on("echo")
def echo(msg):
    global count
    count += 1
    {}
    msg.reply(echo="no")
"""
APPLY_ALL = "while commit_index < index:\n            commit_index += 1\n            apply("
# The exercise, the bug as a replacement in its reference, and what one step must say.
BUGS = {
    "shared set": (
        "broadcast",
        ("{peer: set(known) for peer in node.peers}", "dict.fromkeys(node.peers, set(known))"),
        r"gets gossip_ok .*owed: \{n\d: \{\d+\}, n\d: \{\d+\}\} → \{n\d: \{\}, n\d: \{\}\}",
    ),
    "saves first": (
        "broadcast",
        (
            "known.update(numbers)\n    node.save(known=sorted(known))",
            "node.save(known=sorted(known))\n    known.update(numbers)",
        ),
        r"gets broadcast .*saves known = \[\] .*known: \{\} → \{\d+\}",
    ),
    "writes back the oldest": (
        "register",
        ("version=found[-1]", "version=found[0]"),
        r"gets query_ok .*store \{key: \w, version: \{timestamp: \[0\], value: null",
    ),
    "old votes": (
        "raft-election",
        ("term + 1, node.id, {node.id}", "term + 1, node.id, votes | {node.id}"),
        r"runs its timer election .*term: \d+ → .*votes(: \S+ →| =) \{n\d, n\d",
    ),
    "applies only the last": (
        "raft-replication",
        (APPLY_ALL, "commit_index = index\n        apply("),
        r"commit_index: 1 → 3 .*unchanged store = \{\}",
    ),
}


def trace(exercise, source):
    found = judge(exercise, source, timed=False).counterexample
    return trace_story(exercise, source, found, TimeLimit(inf))


def list_steps(story):
    """As they are shown before one is selected."""
    for row in (part.row for part in story.parts):
        facts = (f"{fact.verb} {fact.text}" for fact in row.facts if not fact.is_minor)
        yield " ".join((row.title, row.payload, *facts))


@pytest.mark.full
@pytest.mark.parametrize("bug", BUGS)
def test_the_faulty_step_is_told_and_its_code_is_open(bug):
    slug, replacement, words = BUGS[bug]
    exercise = registry.find(slug)
    source = exercise.reference.replaced((replacement,))
    story = trace(exercise, source)
    steps = list(list_steps(story))
    assert len(steps) <= 19 and any(re.search(words, step) for step in steps), "\n".join(steps)
    assert source.text.partition(replacement[1])[0].count("\n") + 1 in story.open_lines


@pytest.mark.slow
def test_events_alone_give_the_same_messages_as_a_trace():
    exercise = registry.find("register")
    source = exercise.reference.replaced((BUGS["writes back the oldest"][1],))
    found = judge(exercise, source, timed=False).counterexample
    events = CaseRun(exercise, source, found.case, watching=True).events()

    def list_sends(story):
        rows = (row for part in story.parts for row in (*part.folded, part.row))
        sends = ((row, fact) for row in rows for fact in row.facts if fact.kind == "send")
        return sorted(
            (row.t_us, row.lanes, row.payload, fact.verb, fact.text, fact.fate)
            for row, fact in sends
        )

    plain = list_sends(tell_story(exercise, events, found.at_us))
    assert len(plain) > 10
    assert plain == list_sends(trace_story(exercise, source, found, TimeLimit(inf)))


def test_a_fault_is_told_if_it_struck_whatever_its_words():
    exercise = registry.find("counter")
    source = exercise.reference.replaced((("node.save(sums=sums)", ""),))
    faults = (
        Fault(50_000, 0, "heal", {}),
        Fault(60_000, 0, "resume", {"node": "n1"}),
        Fault(70_000, 0, "clock_skew", {"node": "n2", "ms": 5}),
        Fault(80_000, 0, "partition", {"nodes": ["n2"]}),
        Fault(90_000, 0, "heal", {}),
        ambush(100, 1000, "add_ok"),
    )
    calls = (ask(200, "n1", "add", value=5), ask(3200, "n2", "read"))
    run = CaseRun(
        exercise, source, Case(seed=1, nodes=2, calls=calls, faults=faults), watching=True
    )
    events = [
        msgspec.structs.replace(one, text=f"No {one.name}") if isinstance(one, FaultEvent) else one
        for one in run.events()
    ]
    at_us = next(one.t_us for one in events if isinstance(one, CheckEvent))
    rows = (part.row for part in tell_story(exercise, events, at_us).parts)
    told = [row.title for row in rows if row.kind == "fault"]
    assert told == ["No clock_skew", "No partition", "No heal", "No crash"]


@pytest.mark.slow
def test_a_step_that_crashes_keeps_its_changes_and_lines():
    story = trace(ECHO, WRONG_ECHO.format("1 / 0"))
    text = "\n".join(list_lines(story))
    assert "count: 0 → 1 [line 6]" in text and "crashes Line 7: ZeroDivisionError" in text
    assert story.parts[-2].row.lines[-2:] == (6, 7)


@pytest.mark.slow
def test_a_load_gives_what_was_saved_before_it_in_the_same_step():
    story = trace(ECHO, WRONG_ECHO.format("node.save(x=1); node.load('x'); node.save(x=2)"))
    assert "loads x = 1 [line 7]" in "\n".join(list_lines(story))


@pytest.mark.slow
@pytest.mark.parametrize(
    "forged",
    ["[[-1]]", "5", "[[],[],{},{'x': ['<b>', {}]}]", "[[],[],{},{'x': ['', {'': 'a' * 999}]}]"],
)
def test_a_forged_trace_gives_the_plain_story_and_the_same_verdict(forged):
    forge = f"import json; json.dumps = lambda *_, f=json.dumps, **__: f({forged})"
    source = WRONG_ECHO.format(forge)
    verdict = judge(ECHO, source, timed=False)
    assert verdict.text == judge(ECHO, WRONG_ECHO.format(""), timed=False).text
    told = report.explain(ECHO, source, verdict)
    assert "answers c1 echo_ok {echo: no}" in told and "[line" not in told


@pytest.mark.slow
@pytest.mark.parametrize("limit", ["TRACED_STEPS_MAX", "TRACE_BYTES_MAX"])
def test_a_trace_has_limits_of_its_own(monkeypatch, limit):
    monkeypatch.setattr(limits, limit, 1)
    assert trace(ECHO, WRONG_ECHO.format("")) is None


@pytest.mark.slow
def test_a_node_that_behaves_otherwise_when_traced_gets_no_detail():
    assert trace(ECHO, WRONG_ECHO.format("if __import__('sys').gettrace(): 1 / 0")) is None


@pytest.mark.slow
def test_values_are_bounded_and_have_no_control_characters():
    story = trace(ECHO, WRONG_ECHO.format("count = ['\\x1b\\0\\ud800' * 9999] * 9999"))
    data = msgspec.json.encode(story)
    assert b"count" in data and b"\\u00" not in data and len(data) < 3000


def test_variables_are_read_without_running_the_nodes_code():
    def refuse(*_):
        raise AssertionError

    class Sly(list):
        __repr__ = __str__ = __iter__ = __len__ = __getattribute__ = refuse

    @dataclass(slots=True)
    class Entry:
        term: int
        __repr__ = refuse

    class State:
        def __init__(self):
            self.role, self.log = Enum("Role", "LEADER").LEADER, deque([Entry(2)])

    loop = []
    loop.append(loop)
    values = {"sly": Sly([1]), "state": State(), "keys": defaultdict(set, {"5": {None}, 5: ()})}
    read = dict(Reader([__name__]).read(values | {"f": refuse, "loop": loop, "big": 9**9999}))
    assert {name: join(*variable) for name, variable in read.items()} == {
        "sly": "[1]",
        "state.role": "LEADER",
        "state.log": "[Entry{term: 2}]",
        "keys": '{"5": {null}, 5: []}',
        "loop": "[[[[[[[…]]]]]]]",
    }
