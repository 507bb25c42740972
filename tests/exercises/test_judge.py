"""Verdicts, shrinking, services and the command line."""

import json
from dataclasses import replace

import msgspec
import pytest
from msgspec import structs

from labs.engine.chunks import Run
from labs.engine.dump import dump, load
from labs.engine.events import CheckEvent
from labs.engine.simulation import Simulation
from labs.engine.testing import play
from labs.exercises import registry, report, rules
from labs.exercises.__main__ import main
from labs.exercises.case_run import CaseRun, chunks
from labs.exercises.cases import Call, Case, Fault
from labs.exercises.clients import Client, Function, field
from labs.exercises.cluster import lab_of
from labs.exercises.definition import Test
from labs.exercises.history import Condition, History, Operation, Witness
from labs.exercises.judge import judge, tier_of
from labs.exercises.services import Service
from labs.exercises.shrinker import Shrinker
from labs.exercises.verdicts import ExerciseVerdict, Figures
from labs.sandbox.jail import Unavailable
from labs.sandbox.student import programs

pytestmark = pytest.mark.quick

ECHO, BROADCAST = registry.find("echo"), registry.find("broadcast")
SENDS_ONCE = BROADCAST.reference.replaced(BROADCAST.wrong[0].replacements)


def only(exercise, *calls, nodes=1, **changes):
    test = Test(name="only", title="Only", seeds=1, fixed=Case(seed=1, nodes=nodes, calls=calls))
    return replace(exercise, tests=(test,), tiers=(), wrong=(), **changes)


def test_a_counterexample_is_smallest_and_points_at_the_events_of_its_chunks():
    reports = []
    verdict = judge(BROADCAST, SENDS_ONCE, progress=reports.append)
    assert [test.outcome for test in verdict.tests[:3]] == ["holds", "violated", "not run"]
    assert [(one.phase, one.done) for one in reports[:2]] == [("testing", 0), ("testing", 1)]
    assert reports[-1].phase == "shrinking"
    found = msgspec.json.decode(msgspec.json.encode(verdict), type=ExerciseVerdict).counterexample
    case = found.case
    assert (case.seed, case.nodes, len(case.calls), len(case.faults)) == (1, 2, 2, 1)
    assert found.smallest
    played = chunks(BROADCAST, SENDS_ONCE.text, case)
    events = {event[1]: event for chunk in played for event in json.loads(chunk.events)}
    [check] = (event for event in events.values() if event[0] == "check")
    assert check[2:6] == [found.at_us, "delivered", False, verdict.text]
    steps = [" ".join(events[seq][5:7]) for seq in found.evidence]
    assert steps == ["invoke broadcast", "ok broadcast", "invoke read", "ok read"]
    assert events[found.evidence[-1]][2] == found.at_us


def test_the_shrinker_keeps_its_budget_and_the_rule():
    violation, tried = CaseRun(ECHO, ECHO.starter, ECHO.tests[2].case(1)).violation(), []

    def attempt(case):
        tried.append(case)
        return replace(violation, case=case, rule=rules.well_formed)

    shrinker = Shrinker(violation, attempt, 1, tries=5)
    assert (shrinker.shrink(), len(tried), shrinker.best) == (False, 5, violation)


@pytest.mark.full
def test_an_endless_loop_is_shrunk_to_one_call_and_no_further():
    source = ECHO.reference.text.replace("msg.reply(echo=msg.echo)", "while True: pass")
    reports = []
    found = judge(ECHO, source, progress=reports.append).counterexample
    assert (found.line, len(found.case.calls), found.smallest) == (6, 1, False)
    assert "EndlessLoop" in found.text
    assert sum(one.phase == "shrinking" for one in reports) <= 1


def test_chunks_that_are_cut_short_do_not_end_a_run_early(monkeypatch):
    monkeypatch.setattr("labs.engine.limits.CHUNK_EVENTS_MAX", 3)
    played = list(chunks(BROADCAST, BROADCAST.reference, Case(seed=1, nodes=2)))
    assert played[0].to_us < 2_000_000 <= played[-1].to_us


def test_a_traceback_has_the_lines_of_the_student_alone():
    found = judge(ECHO, ECHO.reference.text.replace("msg.echo", "msg.ecko")).counterexample
    assert (found.line, len(found.case.calls), len(found.operations)) == (6, 1, 1)
    assert found.traceback.splitlines()[1:] == [
        '  File "node.py", line 6, in echo',
        "    msg.reply(echo=msg.ecko)",
        "AttributeError: This message has no field 'ecko'; it has echo, type, msg_id.",
    ]


@pytest.mark.parametrize(
    ("line", "text", "listing"),
    [
        (
            "    msg.reply(echo=msg.echo",
            "Line 6: SyntaxError: '(' was never",
            "msg.reply(echo=msg.echo\n         ^",
        ),
        ("msg.reply()", "Line 6: IndentationError: expected an indented", "msg.reply()\n^"),
        (
            "    await node.sleep(1)",
            "Line 6: SyntaxError: 'await' outside",
            "await node.sleep(1)\n^",
        ),
    ],
)
def test_a_syntax_error_is_shown_without_a_counterexample(line, text, listing):
    verdict = judge(ECHO, ECHO.reference.text.replace("    msg.reply(echo=msg.echo)", line))
    assert (verdict.outcome, verdict.counterexample) == ("violated", None)
    assert verdict.text.startswith(text)
    assert (verdict.syntax_error.line, verdict.syntax_error.listing) == (6, listing)


def verdict_on(body):
    """The verdict on a handler that does not reply."""
    source = f"""import asyncio
from cluster import node
async def work(): pass
node.on("ping")(lambda msg: msg.reply(value=1))
@node.on("echo")
async def echo(msg):
    {body}"""
    exercise = only(ECHO, Call(0, "c1", "n1", "echo", value=1), nodes=2, fewest_nodes=2)
    return judge(exercise, source).text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "hint"),
    [
        ("await asyncio.sleep(1)", "Use await node.sleep(ms), which counts milliseconds."),
        ("from asyncio import gather; await gather()", "Use await node.quorum("),
        ('node.call("n2", "ping").value', "An await is probably missing"),
        ('node.call("n2", "ping")["value"]', "An await is probably missing"),
        ("msg.reply(echo=work())", "An await is probably missing"),
        ("node.sleep(5)", "Line 7 calls node.sleep without await"),
        ('node.call("n2", "ping")', "Line 7 calls node.call without await"),
        ("work()", "The async function work was called and never ran."),
        ('await node.send("n2", "ping")', "Remove this await"),
        ('node.send("n2", "gossip")', 'No function handles the message "gossip".'),
        ('await node.call("n2", "gossip")', 'No function handles the message "gossip".'),
        ('eval("(")', "n1 crashed: Line 7: SyntaxError"),
    ],
)
def test_the_verdict_names_a_common_mistake(body, hint):
    assert hint in verdict_on(body)


def test_calls_that_are_awaited_later_get_no_hint():
    body = """first = node.call("n2", "ping")
    await node.sleep(100)
    await first
    await node.quorum([node.call("n2", "ping")], 1)"""
    assert verdict_on(body).endswith("got no reply within 1000 ms.")


def test_a_node_that_knows_the_values_of_the_fixed_seeds_does_not_pass():
    test = ECHO.tests[0]
    known = {call.value for seed in range(1, test.seeds + 1) for call in test.case(seed).calls}
    fitted = ECHO.reference.replaced((("msg.reply", f"msg.echo in {sorted(known)} and msg.reply"),))
    verdict = judge(replace(ECHO, tests=(test,), tiers=(), wrong=()), fitted)
    assert (verdict.outcome, verdict.seeds) == ("violated", test.seeds - 1)


def test_a_safety_violation_goes_before_an_earlier_lack_of_progress():
    late = "asked.append(1); len(asked) > 1 and msg.reply(echo=0)"
    source = ECHO.reference.replaced(
        (("(msg)", "(msg, asked=[])"), ("msg.reply(echo=msg.echo)", late))
    )
    calls = (Call(at_us, "c1", "n1", "echo", value=1) for at_us in (0, 5_000_000))
    exercise = only(ECHO, *calls, rules=ECHO.rules[::-1])
    case = exercise.tests[0].fixed
    assert CaseRun(exercise, source, case).violation().rule.name == "same-value"
    events = CaseRun(exercise, source, case, watching=True).events()
    checks = [event.checker for event in events if isinstance(event, CheckEvent)]
    assert checks == ["answered", "same-value"]


AGEING = """from cluster import node
import time
ticks, began = 0, time.monotonic()
@node.every(100)
def tick():
    global ticks
    ticks += 1
    node.save(ticks=ticks)
    if 100 < ticks < 500:
        node.send("n2", "echo", echo=0)
node.after(3_000_000, lambda: node.save(alarm=True))
@node.on("echo")
def echo(msg):
    hours = [node.now() // 3_600_000, int(time.monotonic() - began) // 3600]
    msg.reply(echo=[node.load("ticks", 0), node.load("alarm"), *hours])
"""


@pytest.mark.parametrize(
    ("first_us", "running", "stopped"),
    [(0, [541, True, 2, 2], [0, None, 2, 0]), (2_000_000, [41, None, 0, 0], [0, None, 0, 0])],
    ids=["quiet", "too soon after a request"],
)
def test_a_fast_forward_runs_timers_moves_all_clocks_and_loses_messages(first_us, running, stopped):
    calls = (
        Call(first_us, "c1", "n1", "echo"),
        Call(4_150_000, "c1", "n1", "echo"),
        Call(4_160_000, "c2", "n2", "echo"),
    )
    faults = (
        Fault(1000, 4_099_000, "crash", {"node": "n2"}),
        Fault(3_950_000, 0, "fast_forward", {"hours": 2}),
    )
    run = CaseRun(
        replace(ECHO, rules=(), wrong=()), AGEING, Case(seed=1, nodes=2, calls=calls, faults=faults)
    )
    assert run.violation() is None
    assert [one.result for one in run.history.operations[1:]] == [running, stopped]
    assert run.history.messages == 0


def test_without_a_sandbox_the_verdict_is_unknown(monkeypatch):
    def refuse(*args, **named):
        raise Unavailable("There is no sandbox.")

    monkeypatch.setattr(programs, "Jail", refuse)
    verdict = judge(ECHO, ECHO.reference.text)
    assert (verdict.outcome, verdict.text) == ("unknown", "There is no sandbox.")
    with pytest.raises(rules.Undecided):
        list(chunks(ECHO, "", ECHO.tests[0].case(1)))


def test_work_that_is_cancelled_or_too_long_is_unknown(monkeypatch):
    verdict = judge(ECHO, ECHO.reference, cancelled=lambda: True)
    assert (verdict.outcome, verdict.text) == ("unknown", "The work was cancelled.")
    monkeypatch.setattr("labs.exercises.judge.TESTING_S_MAX", 0)
    assert judge(ECHO, ECHO.reference).text == "The runs took more than 0 s."


def test_a_resumed_search_skips_what_has_passed_and_gives_the_same_verdict():
    whole, reports = judge(ECHO, ECHO.reference), []
    assert judge(ECHO, ECHO.reference, passed_runs=14, progress=reports.append) == whole
    assert len(reports) == 1 + sum(test.seeds for test in ECHO.tests if test.measured)


def test_an_exception_is_not_quoted_before_it_is_explained():
    reports = []
    verdict = judge(
        ECHO,
        ECHO.starter.replaced((("# Answer", "msg.reply(msg.echo) #"),)),
        progress=reports.append,
    )
    assert reports[-1].failure == "Failed “One node”. A node crashed."
    assert verdict.mistake and "TypeError" in verdict.text


def test_a_failure_is_reported_before_it_is_shrunk_within_a_counted_budget(monkeypatch):
    monkeypatch.setattr("labs.exercises.judge.SHRINKING_INPUTS_MAX", 0)
    reports = []
    verdict = judge(ECHO, ECHO.starter, progress=reports.append)
    assert [report.failure[:17] for report in reports] == ["", "Failed “One node”"]
    assert (verdict.outcome, verdict.counterexample.smallest) == ("violated", False)


def test_a_stale_read_is_not_linearizable_and_a_spent_budget_is_unknown(monkeypatch):
    register = only(
        ECHO,
        Call(0, "c1", "n1", "write", "x", 1),
        Call(100_000, "c2", "n1", "read", "x"),
        rules=(rules.LINEARIZABLE,),
        functions=(
            Function(name="write", keyed=True, sends=("value",)),
            Function(name="read", keyed=True, returns="value", type=int, absent_ok=True),
        ),
    )
    source = """from cluster import node
node.on("write")(lambda msg: msg.reply())
node.on("read")(lambda msg: msg.fail(20))"""
    assert judge(register, source).counterexample.operations == (
        "c1 sent write x 1 to n1 and got ok.",
        "c2 sent read x to n1 and got error 20 (the key does not exist).",
    )
    monkeypatch.setattr(rules, "CHECK_STEPS_MAX", 0)
    assert judge(register, source).outcome == "unknown"


class Divider(Service):
    def serve_divide(self, src, request, ctx):
        by = field(request, "by", int)
        Witness(ctx).saw("divided", by=by)
        return {"result": 12 // by}


class Persistent(Client):
    def follow(self, operation, ctx):
        return None if operation.outcome == "ok" else Call(0, ctx.me, "n1", "echo", value=4)


DIVIDING = ECHO.reference.replaced(
    (("def", "async def"), ("msg.echo", '(await node.call("db", "divide", by=msg.echo)).result'))
)


def dividing(by, at_us=0):
    call = Call(at_us, "c1", "n1", "echo", value=by)
    return only(ECHO, call, services={"db": Divider}, client=Persistent, rules=())


def test_a_service_checks_requests_and_witnesses_and_a_client_follows_up():
    exercise = replace(dividing("four"), overheard=("divide",))
    run = CaseRun(exercise, DIVIDING, exercise.tests[0].fixed)
    events, history = run.events(), run.history
    assert [(one.code, one.result) for one in history.operations] == [(12, None), (None, 3)]
    assert [fact in events for fact in history.witnessed("divided")] == [True]
    assert [fact.fields["body"]["by"] for fact in history.witnessed("sent")] == ["four", 4]
    assert history.messages == 2


def test_a_node_that_makes_a_service_fail_does_not_pass():
    verdict = judge(dividing(0), DIVIDING)
    assert (verdict.outcome, verdict.text) == ("unknown", "The judge's own code failed at db.")


def test_a_node_that_makes_a_rule_fail_does_not_pass():
    careless = replace(ECHO.rules[0], check=lambda history: history.operations[0].result + 1)
    assert judge(replace(ECHO, rules=(careless,), wrong=()), ECHO.reference).outcome == "unknown"


def test_a_trusted_node_goes_on_from_a_checkpoint_in_the_middle_of_an_await():
    exercise = dividing(4, at_us=1_975_000)
    lab = lab_of(exercise, DIVIDING, exercise.tests[0].fixed)
    run = Run(Simulation(lab, {}, 1))
    run.next_chunk(())
    assert "timeout" in run.simulation.processes["n1"].timers
    assert load(lab, dump(run)).next_chunk(()) == run.next_chunk(())


def test_a_node_is_not_blamed_for_a_time_out_made_by_hand():
    lab = lab_of(ECHO, ECHO.starter, Case(seed=1, nodes=1))
    ask = (0, "ask_echo", {"node": "n1", "echo": 5})
    assert list(play(lab, 1, [ask]).violations()) == ["answered"]
    hurry = (1000, "fire_timer", {"node": "c1", "timer": "timeout"})
    assert play(lab, 1, [ask, hurry]).violations() == {}


@pytest.mark.parametrize(
    ("conditions", "due"),
    [
        ([], "up majority calm"),
        ([Condition(0, ("n2",))], "up majority"),
        ([Condition(0, ("n2",), (("n3", "n1"),))], "up"),
        ([Condition(150, ("n1",)), Condition(160)], ""),
        ([Condition(0, ("n1",)), Condition(60)], ""),
        ([Condition(0, ("n1",)), Condition(40), Condition(201, ("n1",))], "up majority calm"),
    ],
)
def test_an_answer_is_due_only_where_it_was_possible(conditions, due):
    read = Operation(client="c1", node="n1", f="read", key="", value=0, invoked=1, invoked_us=100)
    read = structs.replace(read, outcome="info", completed_us=200)
    history = History(nodes=("n1", "n2", "n3"), operations=[read], conditions=conditions)
    kinds = ("up", "majority", "calm")
    assert [when for when in kinds if any(rules.answered(when, 50).check(history))] == due.split()


def test_a_fault_that_aims_at_the_leader_ends():
    source = ECHO.reference.replaced((("@", 'node.id == "n2" and node.show(role="leader")\n@'),))
    case = Case(seed=1, nodes=3, faults=(Fault(1000, 1000, "crash", {"node": "leader"}),))
    run = CaseRun(ECHO, source, case)
    run.events()
    assert run.history.conditions == [Condition(1000, ("n2",)), Condition(2000)]


def test_a_tier_needs_both_of_its_targets():
    figures = ((2, 500), (2.01, 500), (2, 801), (21, 1))
    assert [tier_of(BROADCAST, Figures(*one)) for one in figures] == [
        "Gold",
        "Silver",
        "Bronze",
        "",
    ]


def test_the_command_line_judges_a_file(tmp_path, capsys):
    file = tmp_path / "node.py"
    file.write_text(ECHO.starter.text, encoding="utf-8-sig")
    assert main(["echo", str(file), "--trace"]) == 1
    out = capsys.readouterr().out
    assert "n1 printed: c1 sent Hello" in out
    assert "1 node, 1 operation and 0 faults" in out
    assert "Failed   One node\nNot run  All kinds" in out
    assert main(["echo", "--own", "reference", "--json"]) == 0
    verdict = msgspec.json.decode(capsys.readouterr().out, type=ExerciseVerdict)
    told = report.describe(ECHO, verdict)
    assert told.startswith("Passed   One node") and "Gold" not in told
    assert report.describe(registry.find("counter"), verdict).endswith("ms: Gold.")
    with pytest.raises(SystemExit, match="2"):
        main(["echo", str(tmp_path / "missing.py")])
    assert capsys.readouterr().err.endswith("missing.py: No such file or directory.\n")
