"""Every way of not returning is stopped and located. Each case has a process, which it may end."""

import faulthandler
import multiprocessing
import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial

import pytest

from labs import catalog, releases
from labs.budget import crash_notes, guard, memory, overruns, steps
from labs.budget.overruns import BLOCKED, MEMORY, TIME, Overrun
from labs.engine import measures
from labs.engine.actions import at
from labs.engine.testing import play
from tests.faulty_lab import C_LOOP, LOOP, MARK, write_lab

SWALLOW = f"try:\n    for _ in range(10**11): pass{MARK}\nexcept BaseException: pass"
SWALLOW_AGAIN = "while True:\n    " + SWALLOW.replace("\n", "\n    ")
LEAK = f"globals().setdefault('kept', []).append(bytes(10 << 20)){MARK}"
HUGE = f"b'x' * (200 << 20){MARK}"
# Small objects can leave no room for a traceback, and only the watchdog knows the line then. So
# they are kept from the moment at which it has seen that line.
SMALL = (
    "import sys; from labs.budget.steps import watchdog; [step] = watchdog.steps.values()\n"
    "here, self.kept = sys._getframe(), ()\n"
    "for n in range(10**9): self.kept = (self.kept, 'x' * 200 + str(n)) "
    f"if (__file__, here.f_lineno) in step.frames else (){MARK}"
)
SPIN = "import time\nend = time.thread_time() + {}\nwhile time.thread_time() < end: pass" + MARK
HANG_S = 60
needs_limit = pytest.mark.skipif(not memory.CAN_LIMIT, reason="needs Linux")


def play_lab():
    play(catalog._load("faulty"), 60_000_000, [at(50, "crash", node="worker")])


def play_patiently():
    overruns.STALL_S_MAX = overruns.STEP_S_MAX = 20
    steps.IDLE_TICKS_MAX = 2000
    play_lab()


def run_child(work, load, tmp_path):
    faulthandler.dump_traceback_later(HANG_S, exit=True)
    if load:  # first, because a real lab's import would not fit into the small budget
        work = partial(work, load())
    guard.guard_installed_labs()
    overruns.STALL_S_MAX, overruns.STEP_S_MAX, overruns.GRACE_S = 0.15, 0.6, 0.2
    overruns.MEMORY_BYTES_MAX, steps.TICK_S, steps.IDLE_TICKS_MAX = 64 << 20, 0.01, 50
    catalog.__path__.append(str(tmp_path))
    crash_notes.keep_in(tmp_path)
    error = ThreadPoolExecutor().submit(work).exception()  # as a live run, not in the main one
    assert error is None or isinstance(error, Overrun)
    assert signal.getitimer(signal.ITIMER_PROF) == (0, 0) and bytes(128 << 20)
    (tmp_path / "report").write_text(str(error or ""))
    os._exit(0)


@pytest.fixture
def try_apart(tmp_path):
    """Gives a function that returns the report, and whether the process survived.

    The process is a new interpreter. A fork would inherit the locks, connections and free heap
    that earlier tests and their threads have left.
    """

    def run(work=play_lab, meanwhile=lambda child: None, load=None):
        context = multiprocessing.get_context("spawn")
        child = context.Process(target=run_child, args=(work, load, tmp_path))
        child.start()
        try:
            meanwhile(child)
            child.join(2 * HANG_S)
        finally:
            child.kill()
        has_crashed = crash_notes.has_crash(tmp_path, "faulty")
        crashes = [str(overrun) for overrun, _ in crash_notes.collect_crashes(tmp_path)]
        assert has_crashed == bool(crashes) and not list(tmp_path.glob("*.note"))
        return (crashes[0], False) if crashes else ((tmp_path / "report").read_text(), True)

    return run


@pytest.mark.parametrize("place", ["click", "start", "snapshot", "invariant", "goal", "import"])
def test_a_loop_is_interrupted_wherever_it_is(try_apart, tmp_path, place):
    line = write_lab(tmp_path / "faulty", place)
    assert try_apart() == (f"The code of the lab faulty {TIME} in {line}", True)


@pytest.mark.parametrize(
    ("fault", "reason", "survives"),
    [
        pytest.param(LOOP, TIME, True, id="loop"),
        pytest.param(SWALLOW, TIME, True, id="swallowed once"),
        pytest.param(SWALLOW_AGAIN, TIME, False, id="always swallowed"),
        pytest.param(C_LOOP, TIME, False, id="loop in C"),
        pytest.param(f"import re; re.match('(a+)+b', 'a' * 60){MARK}", TIME, False, id="regex"),
        pytest.param(f"import time; time.sleep(60){MARK}", BLOCKED, False, id="sleep"),
    ],
)
def test_each_kind_of_fault_is_stopped(try_apart, tmp_path, fault, reason, survives):
    line = write_lab(tmp_path / "faulty", "later", fault)
    assert try_apart() == (f"The code of the lab faulty {reason} in {line}", survives)


@needs_limit
@pytest.mark.parametrize("fault", [HUGE, LEAK, SMALL], ids=["huge", "slow leak", "small objects"])
def test_too_much_memory_is_refused_and_enough_is_left_for_the_report(try_apart, tmp_path, fault):
    line = write_lab(tmp_path / "faulty", "later", fault)
    report = f"The code of the lab faulty {MEMORY} in {line}"
    assert try_apart(play_patiently) == (report, True)


def loop(*arguments):
    while True:
        pass


def load_raft():
    return catalog._load("raft")


def loop_in_measure(lab):
    measures.replay(lab, {}, 1, [], {1000: loop})


def test_a_loop_in_a_measure_is_interrupted(try_apart):
    assert f"raft {TIME}" in try_apart(loop_in_measure, load=load_raft)[0]


def load_first_raft():
    return releases.shipped()[0].lab("raft")


def loop_in_invariant(lab):
    faulty = replace(lab, invariants=(type("Loops", lab.invariants[:1], {"summary": loop}),))
    releases.begin(faulty, {}, 1).next_chunk([])


def test_the_engine_of_the_first_release_is_guarded_too(try_apart):
    raft = load_first_raft()
    with guard.forbid_simulation(), pytest.raises(guard.SimulationForbidden):
        releases.begin(raft, {}, 1)
    assert f"raft {TIME}" in try_apart(loop_in_invariant, load=load_first_raft)[0]


def play_briefly():
    play(catalog._load("faulty"), 8_000_000)


def test_a_step_that_waits_for_a_processor_is_not_stopped(try_apart, tmp_path, eventually):
    write_lab(tmp_path / "faulty", "later", SPIN.format(0.1))

    def starve(child):
        eventually("the child's note", lambda: list(tmp_path.glob("*.note")), HANG_S)
        for _ in range(8):
            time.sleep(0.04)
            os.kill(child.pid, signal.SIGSTOP)
            time.sleep(0.2)
            os.kill(child.pid, signal.SIGCONT)

    assert try_apart(play_briefly, starve) == ("", True)
