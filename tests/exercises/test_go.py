"""Nodes in Go get the same verdicts as their twins in Python.

Compiling a module takes many seconds, so all the programs here are packages of one module. It runs
the program whose name it finds on the node's disk.
"""

import os
import re
import subprocess
import sys
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from academy.operations.testing.go_toolchain import run_with_go
from labs.engine.events import MessageEvent, NoteEvent
from labs.exercises import registry, report, starters
from labs.exercises.case_run import CaseRun, chunks
from labs.exercises.cases import Call, Case, Fault
from labs.exercises.clients import field
from labs.exercises.judge import judge
from labs.sandbox.student import limits
from labs.sandbox.student.messages import message
from labs.sandbox.student.node import StudentNode
from labs.sandbox.student.programs import Module
from labs.sandbox.student.wasm import guest
from tests.tiers import sample

pytestmark = pytest.mark.slow

GO, EXERCISES = starters.LANGUAGES["go"], registry.exercises()
ECHO = EXERCISES["echo"]
SOURCES = {path.stem: path.read_text() for path in Path(__file__).with_name("go").glob("*.go")}

# By the name of the wrong solution in Python: the same mistake in the Go reference.
WRONG = {
    "echo": {
        "misspelled": [('Read("echo"', 'Read("ecko"')],
        "no-reply-id": [("msg.Reply(", 'node.Send(msg.Src, "echo_ok", ')],
        "skips-none": [("msg.Reply(", "if echo == nil { return }; msg.Reply(")],
        "other-field": [('{"echo":', '{"value":')],
    },
    "unique-ids": {
        "no-node": [('node.ID, "-", ', "")],
        "one-byte": [("count.Add(1)", "count.Add(1)%256")],
        "never-saves": [('cluster.Save("life", life)', "")],
        "start-time": [('"fmt"', '"fmt"; "time"'), ("life++", "life = time.Now().UnixMilli()")],
    },
    "broadcast": {
        "sends-once": [("numbers.list()})", "numbers.list()}); clear(numbers)")],
        "never-saves": [('cluster.Save("known", known)', "")],
        "forgets-debts": [("maps.Clone(known)", "maps.Clone(set{})")],
        "slow-gossip": [("Tick(400", "Tick(4000")],
        "stops-after-1000-ticks": [
            ("for range time.", "ticks := 0; for range time."),
            ("len(numbers) > 0", "ticks++; ticks < 2000 && len(numbers) > 0"),
        ],
    },
    "counter": {
        "shared-slot": [(":= node.ID,", ':= "n1",')],
        "adds-copies": [("max(sums[id].Added, one.Added)", "sums[id].Added + one.Added")],
        "never-saves": [('cluster.Save("sums", sums)', "")],
        "slow-gossip": [("Sleep(700", "Sleep(4000")],
    },
    "raft-election": {
        "votes-for-all": [(' && (votedFor == "" || votedFor == msg.Src)', "")],
        "counts-refusals": [(' && msg.Bool("vote_granted")', "")],
        "counts-old-votes": [("if isCurrent(msg) && role", "if isCurrent(msg); role")],
        "obeys-old-leader": [("if isCurrent(msg) {", "if isCurrent(msg) || true {")],
        "one-heartbeat": [("125 * time.Millisecond", "time.Hour")],
    },
}
TWINS = [(slug, name) for slug, mistakes in WRONG.items() for name in mistakes]

MAIN = """package main
import ("node/cluster"; %s)
func main() {
    var name string
    cluster.Load("program", &name)
    map[string]func(){%s}[name]()
}
"""


def replace_all(text, replacements):
    for old, new in replacements:
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


def build(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    run_with_go(GO.build, folder)
    return Module((folder / GO.program).read_bytes())


@pytest.fixture(scope="module")
def module(tmp_path_factory):
    programs = SOURCES | {"manual": re.search(r"```go\n(.*?)```", GO.manual, re.S)[1]}
    for slug, exercise in EXERCISES.items():
        if "go" in starters.languages(exercise):
            programs[f"{slug} starter"] = starters.files(exercise, "go")["main.go"]
    for slug, name in TWINS:
        programs[f"{slug} {name}"] = replace_all(SOURCES[slug], WRONG[slug][name])
    files = starters.files(ECHO, "go")
    for number, text in enumerate(programs.values()):
        exported = [("package main", f"package p{number}"), ("func main()", "func Main()")]
        files[f"p{number}/main.go"] = replace_all(text, exported)
    files["main.go"] = MAIN % (
        "; ".join(f'"node/p{number}"' for number in range(len(programs))),
        ", ".join(f'"{name}": p{number}.Main' for number, name in enumerate(programs)),
    )
    return build(tmp_path_factory.mktemp("go"), files)


@pytest.fixture
def program(module, monkeypatch):
    on_start = StudentNode.on_start

    def choose(name):
        def start(node, ctx):
            node.disk.values = node.disk.values | {"program": f'"{name}"'}
            on_start(node, ctx)

        monkeypatch.setattr(StudentNode, "on_start", start)
        return module

    return choose


def first_violation(exercise, module, tests):
    cases = (test.case(seed) for test in tests for seed in range(1, test.seeds + 1))
    with module.reusing():
        return next(filter(None, (CaseRun(exercise, module, one).violation() for one in cases)))


def ask(*values):
    return tuple(
        Call(100_000 * number, "c1", "n1", "echo", value=value)
        for number, value in enumerate(values, 1)
    )


@pytest.mark.parametrize("slug", sample(WRONG, 2))
def test_a_reference_holds_in_one_run_of_each_test(program, slug):
    cheap = (test for test in EXERCISES[slug].tests if slug == "broadcast" or not test.long)
    tests = tuple(replace(test, seeds=1) for test in cheap)
    verdict = judge(replace(EXERCISES[slug], tests=tests), program(slug), timed=False)
    assert verdict.outcome == "holds", verdict.text


@pytest.mark.full
@pytest.mark.parametrize("slug", WRONG)
def test_a_reference_holds_and_reaches_the_best_tier(program, slug):
    verdict = judge(EXERCISES[slug], program(slug), timed=False)
    assert verdict.tier == EXERCISES[slug].tiers[-1].name, (verdict.text, verdict.figures)


@pytest.mark.parametrize(("slug", "name"), sample(TWINS, 3))
def test_a_wrong_solution_breaks_the_same_rule_in_the_same_test(program, slug, name):
    exercise = EXERCISES[slug]
    [twin] = (one for one in exercise.wrong if one.name == name)
    tests = [test for test in exercise.tests if test.name == twin.test]
    assert first_violation(exercise, program(f"{slug} {name}"), tests).rule.name == twin.breaks


@pytest.mark.full
def test_a_story_has_messages_and_saves_but_no_lines(program):
    exercise, source = EXERCISES["broadcast"], program("broadcast forgets-debts")
    told = report.explain(exercise, source, judge(exercise, source, timed=False))
    assert "saves known = " in told and "has on its disk known = " in told and "[line" not in told


@pytest.mark.quick
def test_the_track_is_offered_in_go_and_planted_bugs_are_not():
    shipped = (one for one in EXERCISES.values() if one.wrong)
    assert {starters.languages(one) for one in shipped} == {("python", "go")}
    for bug in registry.bugs().values():
        assert starters.files(bug.repair, "python") == {"node.py": bug.source.text}
        with pytest.raises(KeyError):
            starters.files(bug.repair, "go")


@pytest.mark.parametrize("slug", sample(EXERCISES, 2))
def test_a_starter_runs_and_fails(program, slug):
    exercise = EXERCISES[slug]
    violation = first_violation(exercise, program(f"{slug} starter"), exercise.tests)
    assert violation.rule.name not in ("keeps-running", "well-formed"), violation.finding.text


def test_the_go_files_are_formatted():
    run_with_go('test -z "$(gofmt -l labs tests/exercises | tee /dev/stderr)"', Path.cwd())


def test_a_lost_write_is_shrunk_and_can_be_played(program):
    broadcast, module = EXERCISES["broadcast"], program("broadcast never-saves")
    tests = tuple(test for test in broadcast.tests if test.name == "reply")
    found = judge(replace(broadcast, tests=tests, tiers=()), module, timed=False).counterexample
    assert (found.rule, found.repeatable, found.case.nodes) == ("delivered", True, 2)
    assert len(found.case.calls) == 2
    first, second = ([one.digest for one in chunks(broadcast, module, found.case)] for _ in "12")
    assert first == second


def test_a_storm_is_named(program):
    broadcast = EXERCISES["broadcast"]
    violation = first_violation(broadcast, program("storm"), broadcast.tests)
    assert "messages multiply without end" in violation.finding.text


def test_a_counter_in_seq_kv_counts_up_and_down(program):
    counter = EXERCISES["counter"]
    [test] = (test for test in counter.tests if test.name == "down")
    assert CaseRun(counter, program("counter-in-store"), test.case(1)).violation() is None


@contextmanager
def occupy_cores():
    """Two loops for each core, which end by themselves after ten minutes."""
    loop = "import time\nend = time.monotonic() + 600\nwhile time.monotonic() < end: pass"
    with ExitStack() as stack:
        for _ in range(2 * len(os.sched_getaffinity(0))):
            stack.callback(stack.enter_context(subprocess.Popen([sys.executable, "-c", loop])).kill)
        yield


def judge_until_decided(exercise, data):
    """With the site's time limits, and resuming as the site does."""
    passed_runs = 0
    for factor in (1, 2, 3):
        verdict = judge(exercise, Module(data), passed_runs=passed_runs, search_time_factor=factor)
        if not verdict.transient:
            break
        passed_runs = max(passed_runs, verdict.seeds)
    return verdict


@pytest.mark.full
@pytest.mark.parametrize(("mistake", "outcome"), [("none", "holds"), ("never-saves", "violated")])
def test_busy_cores_do_not_change_a_verdict(tmp_path, mistake, outcome):
    broadcast = EXERCISES["broadcast"]
    source = replace_all(SOURCES["broadcast"], WRONG["broadcast"].get(mistake, []))
    data = build(tmp_path, starters.files(broadcast, "go") | {"main.go": source}).data
    idle = judge_until_decided(broadcast, data)
    assert idle.outcome == outcome, idle.text
    with occupy_cores():
        assert judge_until_decided(broadcast, data) == idle


def play(module, seed=1, **case):
    run = CaseRun(ECHO, module, Case(seed=seed, nodes=case.pop("nodes", 1), **case))
    return run, run.events()


def prints(events):
    notes = (one for one in events if isinstance(one, NoteEvent) and one.name == "print")
    return [(note.t_us // 1000, note.fields["text"]) for note in notes if note.node == "n1"]


def test_the_seed_decides_random_numbers_and_the_order_of_maps(program):
    module = program("tricks")
    with module.reusing():
        drawn = [prints(play(module, seed, calls=ask("chance"))[1]) for seed in (1, 1, 2)]
    assert drawn[0] == drawn[1]
    parts = (one[0][1].split("\n") for one in drawn[1:])
    assert [first != second for first, second in zip(*parts, strict=True)] == [True] * 3


def test_time_is_simulated_and_only_the_wall_clock_jumps(program):
    skew = Fault(500_000, 0, "clock_skew", {"node": "n1", "ms": -60_000})
    _, events = play(program("tricks"), calls=ask("sleep"), faults=(skew,))
    assert [text for _, text in prints(events)] == ["700ms 2025-12-31 23:59:00"]


def test_a_reply_to_an_earlier_life_does_not_fit_a_new_call(program):
    crash = Fault(200_000, 50_000, "crash", {"node": "n1"})
    calls = (*ask("call"), Call(300_000, "c2", "n1", "echo", value="call"))
    run, _ = play(program("tricks"), nodes=2, calls=calls, faults=(crash,))
    assert [one.result for one in run.history.ok("echo")] == ["c2"]


def test_a_node_reaches_itself_the_disk_and_the_player(program):
    crash = Fault(500_000, 50_000, "crash", {"node": "n1"})
    calls = (*ask("keep"), Call(900_000, "c2", "n1", "echo", value="keep"))
    run, events = play(program("tricks"), calls=calls, faults=(crash,))
    assert [one.result for one in run.history.ok("echo")] == ["ä", "ää"]
    assert {one.src for one in events if isinstance(one, MessageEvent)} == {"c1", "c2", "n1"}
    memory = run.nodes[0].memory
    assert (memory.shown, memory.log.entries) == ({"kept": "ää"}, ((3, "x=1"),))


def test_only_broadcast_sends_a_topology(program):
    module, case = program("tricks"), Case(seed=1, nodes=2)
    with module.reusing():
        told = [
            prints(CaseRun(one, module, case).events()) for one in (ECHO, EXERCISES["broadcast"])
        ]
    assert told == [[], [(0, '{"n1":["n2"],"n2":["n1"]}')]]


@pytest.mark.quick
def test_null_is_an_empty_list_or_dict_and_nothing_else():
    body = message("read_ok", {"x": None})
    assert [field(body, "x", type) for type in (list[int], dict[str, int], int | None)] == [
        [],
        {},
        None,
    ]
    with pytest.raises(ValueError, match="got null"):
        field(body, "x", int)


def test_an_error_without_a_code_is_a_timeout(program):
    run, _ = play(program("tricks"), calls=ask("omitempty"))
    [operation] = run.history.operations
    assert (operation.code, operation.malformed) == (0, False)


def test_the_example_of_the_manual_runs_and_names_a_missing_handler(program):
    run, _ = play(program("manual"), calls=ask(1))
    assert run.history.operations[0].code == 10
    assert run.history.hinted("") == ' No function handles the message "echo".'


@pytest.mark.quick
def test_the_manual_has_the_limits():
    numbers = (limits.MODULE_BYTES_MAX, guest.STEP_FUEL, guest.LIFE_FUEL, guest.CALLS_MAX)
    numbers += (guest.LIFE_CALLS_MAX,)
    assert all(f" {number:,} " in GO.manual for number in numbers)


@pytest.mark.parametrize(
    ("trick", "summary", "trace"),
    [
        ("panic", r"main\.go:\d+: panic: assignment to entry in nil map", r"\.fail\(.*\n\t.*\.go"),
        ("loop", "1,000,000,000 instructions", r"\.spin"),
        ("memory", "more than 256 MiB", "out of memory"),
        ("signal", "signal.Notify.* Remove the call", "signal.Notify"),
        ("index", "names begin at n1, not n0", "out of range"),
        ("fatal", "status 1. Its last output was: giving up", "giving up"),
    ],
)
def test_a_node_that_dies_says_where(program, trick, summary, trace):
    _, events = play(program("tricks"), calls=ask(trick))
    notes = {one.name: one.fields for one in events if isinstance(one, NoteEvent)}
    assert re.search(summary, notes["failed"]["error"])
    assert re.search(trace, notes["traceback"]["text"])
