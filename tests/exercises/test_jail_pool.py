"""Jails that serve several runs behave like new ones."""

from textwrap import dedent

import psutil
import pytest

from labs.engine.events import NoteEvent
from labs.exercises import registry
from labs.exercises.case_run import CaseRun
from labs.exercises.cases import Case, Fault
from labs.exercises.judge import judge
from labs.sandbox.student import jail_pool
from labs.sandbox.student.jail_pool import JailPool
from labs.sandbox.student.programs import reusing

pytestmark = pytest.mark.slow

ECHO = registry.find("echo")
RESTART = Fault(100_000, 100_000, "crash", {"node": "n1"})
# Out of reach of the clean-up, which looks only at the attributes of modules and classes.
COUNT_LIVES = "import json\njson.loads.lives = lives = getattr(json.loads, 'lives', []) + [0]\n"


def play(source, pool, seed=1):
    return CaseRun(ECHO, source, Case(seed=seed, nodes=2, faults=(RESTART,)), pool=pool)


def list_prints(run):
    return [event.fields["text"] for event in run.events() if isinstance(event, NoteEvent)]


def test_a_jail_serves_later_runs_but_never_two_lives_of_one_run():
    source = COUNT_LIVES + "print(len(lives))"
    others = set(psutil.Process().children(recursive=True))
    with reusing(source):
        with JailPool() as pool:
            runs = [list_prints(play(source, pool)) for _ in range(3)]
            started = set(psutil.Process().children(recursive=True)) - others
        assert sum(not process.is_running() for process in started) == 3
    assert runs == [["1"] * 3, ["2"] * 3, ["3"] * 3]


UNTIDY = """
import builtins, dataclasses, enum, logging, random, sys, time, uuid
import helpers
from cluster import Message, node
print(hasattr(sys, "mark"), hasattr(builtins, "mark"), hasattr(Message, "mark"), helpers.seen)
sys.mark = builtins.mark = Message.mark = 1
helpers.seen.append(node.id)
send = type(node).send
type(node).send = lambda *arguments: print("sent") or send(*arguments)
node.send(node.peers[0], "hello")
logging.basicConfig(level=logging.INFO)
logging.info("%s %s %s", random.random(), uuid.uuid4(), time.time())
@dataclasses.dataclass
class Entry:
    role: enum.Enum
print(Entry(enum.Enum("Role", "LEADER").LEADER))
async def wait():
    try:
        await node.sleep(10**6)
    finally:
        print("collected", random.random(), file=sys.stderr)
node.spawn(wait())
wait()
sys.stdout = None
# ==== Next file: helpers.py
seen = []
"""


def test_an_untidy_program_has_the_same_digests_in_used_jails():
    def digest(seed, pool):
        run = play(UNTIDY, pool, seed)
        *_, last = run.chunks()
        assert not run.history.crashes
        return last.digest, run.history.hints

    with reusing(UNTIDY), JailPool() as pool:
        assert [digest(seed, pool) for seed in (1, 2, 3)] == [
            digest(seed, None) for seed in (1, 2, 3)
        ]


def test_a_jail_that_has_computed_for_long_is_not_used_again(monkeypatch):
    monkeypatch.setattr(jail_pool, "USED_PROCESSOR_S_MAX", 0)
    source = COUNT_LIVES + "print(len(lives))"
    with reusing(source), JailPool() as pool:
        assert [list_prints(play(source, pool)) for _ in range(2)] == [["1"] * 3] * 2


def test_a_failure_that_only_used_jails_show_does_not_count():
    verdict = judge(ECHO, COUNT_LIVES + "assert len(lives) == 1\n" + ECHO.reference.text)
    assert verdict.outcome == "holds"


def test_state_that_is_hidden_in_the_interpreter_does_not_replace_the_disk():
    source = dedent("""
    import json
    from cluster import node
    @node.on("generate")
    def generate(msg):
        json.loads.count = getattr(json.loads, "count", 0) + 1
        msg.reply(id=json.loads.count * 10 + node.nodes.index(node.id))
    """)
    found = judge(registry.find("unique-ids"), source).counterexample
    assert found.repeatable and "n1 was started again" in found.faults[-1]
