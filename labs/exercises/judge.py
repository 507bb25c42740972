"""Runs a source through the tests of an exercise, and explains the first case that fails.

The judge works in three phases:

1. Search. The tests run in order, the easiest first, until a case violates a rule. Most seeds count
   up from `first_seed`, so a failure stays the same while the student works on it. Some are derived
   from the source, so that no source can be fitted to them.
2. Shrink. The failing case is made smaller for as long as it violates the same rule.
3. Repeat. The smallest case runs once more with the monitors on, as the player will show it. This
   gives the moment of the violation and the events that the verdict points at.

The runs of one test share their jails, and so do the shrinker's (`JailPool`). The last run has new
ones, as in the player. If it does not repeat the failure, the judge starts again without sharing.

Only the search decides the outcome, and the shrinker's budget is counted in runs and inputs. Time
limits merely protect a worker. A search that reaches one is unknown and `transient`, and can be
resumed. If a later phase reaches one, the counterexample is larger or less detailed.
"""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass
from functools import partial
from hashlib import blake2b
from itertools import count
from math import ceil, inf

from msgspec.structs import replace

from labs.engine.events import CheckEvent, FaultEvent, NoteEvent
from labs.engine.metrics import percentile
from labs.exercises.case_run import CaseRun, RuleViolation, TimeLimit, never
from labs.exercises.cases import Case
from labs.exercises.definition import Exercise, Test, counted
from labs.exercises.history import History
from labs.exercises.mistakes import find_mistake
from labs.exercises.monitors import Monitor
from labs.exercises.rules import Undecided, describe, keeps_running
from labs.exercises.shrinker import TRIES_MAX, Shrinker
from labs.exercises.verdicts import (
    Counterexample,
    ExerciseVerdict,
    Figures,
    Progress,
    SyntaxErrorReport,
    TestResult,
)
from labs.sandbox.student.jail_pool import JailPool
from labs.sandbox.student.programs import (
    Interrupted,
    Module,
    Source,
    TransientFailure,
    Trusted,
    assigning_blame,
    reusing,
)
from labs.sandbox.student.protocol import Crash

TESTING_S_MAX = 180
SHRINKING_S_MAX = 120
SHRINKING_INPUTS_MAX = 100_000
REPEATING_S_MAX = 60
SOURCE_SEEDS = range(10**6, 10**9)


def judge(
    exercise: Exercise,
    source: Source,
    *,
    progress: Callable[[Progress], object] = lambda progress: None,
    cancelled: Callable[[], bool] = never,
    first_seed: int = 1,
    timed: bool = True,
    search_time_factor: int = 1,
    passed_runs: int = 0,
) -> ExerciseVerdict:
    """A text or a module runs in jails. `progress` is called before each run, and what it raises
    passes through. `cancelled` is asked a few times a second. Unless it is `timed`, the phases have
    no time limits, so the verdict does not depend on the speed of the machine. To resume after a
    transient verdict, give its `seeds` as `passed_runs`.
    """
    search_s_max = TESTING_S_MAX * search_time_factor
    create_judge = partial(
        _Judge, exercise, source, progress, cancelled, first_seed, timed, search_s_max, passed_runs
    )
    with reusing(source):
        verdict = create_judge(JailPool).verdict()
        if (found := verdict.counterexample) and not found.repeatable and isinstance(source, str):
            verdict = create_judge(nullcontext).verdict()
    return replace(add_mistake(exercise, source, verdict), first_seed=first_seed)


def add_mistake(exercise: Exercise, source: Source, verdict: ExerciseVerdict) -> ExerciseVerdict:
    if failure := verdict.syntax_error or verdict.counterexample:
        return replace(verdict, mistake=find_mistake(exercise, source, verdict.text, failure.line))
    return verdict


def syntax_verdict(
    violation: RuleViolation, tests: tuple[TestResult, ...] = ()
) -> ExerciseVerdict | None:
    """If the run failed because the source does not compile."""
    for crash in (fact.fields for fact in violation.finding.facts if "listing" in fact.fields):
        error = SyntaxErrorReport(crash["line"], crash["listing"])
        return ExerciseVerdict(
            outcome="violated", text=crash["error"], seeds=0, tests=tests, syntax_error=error
        )
    return None


def seed_from(source: Source, seed: int) -> int:
    """A seed that changes with the source, so that no source can be fitted to it."""
    if isinstance(source, Module):
        source = source.digest
    text = source.text if isinstance(source, Trusted) else source
    digest = blake2b(f"{seed} {text}".encode(errors="replace"), digest_size=8).digest()
    return SOURCE_SEEDS[int.from_bytes(digest) % len(SOURCE_SEEDS)]


def draw_case(test: Test, number: int, source: Source, seed: int) -> Case:
    """For run `number` of a test. Most runs stay the same while a student edits, like the tier."""
    if test.long or (0 < number == test.seeds - 1 and not test.measured):
        seed = seed_from(source, seed)
    return test.case(seed)


@dataclass
class _Judge:
    exercise: Exercise
    source: Source
    progress: Callable[[Progress], object]
    cancelled: Callable[[], bool]
    first_seed: int
    timed: bool
    search_s_max: float
    passed_runs: int
    open_pool: Callable[[], AbstractContextManager[JailPool | None]]

    def __post_init__(self) -> None:
        self.results = tuple(
            TestResult(name=one.name, title=one.title) for one in self.exercise.tests
        )
        self.measured: list[History] = []

    def _limit(self, seconds: float, inputs: float = inf) -> TimeLimit:
        return TimeLimit(seconds if self.timed else inf, self.cancelled, inputs)

    @property
    def seeds(self) -> int:
        return sum(result.seeds for result in self.results)

    def verdict(self) -> ExerciseVerdict:
        try:
            self._compile()
        except Interrupted as error:
            return self._give_up(error)
        self.time_limit = self._limit(self.search_s_max)
        for test, result in zip(self.exercise.tests, self.results, strict=True):
            try:
                with self.open_pool() as pool:
                    violation = self._search(test, result, pool)
            except (Interrupted, Undecided) as error:
                result.outcome = "unknown"
                return self._give_up(error)
            if violation and (invalid := syntax_verdict(violation, self.results)):
                return invalid
            result.outcome = "violated" if violation else "holds"
            if violation:
                with self.open_pool() as pool:
                    smallest = self._shrink(test, violation, pool)
                found = self._repeat(smallest)
                return replace(self._say(result, found.text), counterexample=found)
        runs = "the test run" if self.seeds == 1 else f"all {self.seeds} test runs"
        verdict = self._say(result, f"Passed {runs}.")
        if not self.measured:
            return verdict
        figures = measure(self.exercise, self.measured)
        return replace(verdict, figures=figures, tier=tier_of(self.exercise, figures))

    def _compile(self) -> None:
        """Before the time limit of the search begins. Its first run reports an invalid module."""
        if isinstance(self.source, Module):
            text = "Compiling the module"
            self.progress(Progress(phase="compiling", test="", done=0, total=1, text=text))
            with suppress(Crash), assigning_blame():
                self.source.compile()

    def _give_up(self, error: Interrupted | Undecided) -> ExerciseVerdict:
        return ExerciseVerdict(
            outcome="unknown",
            text=str(error),
            seeds=self.seeds,
            tests=self.results,
            transient=isinstance(error, TransientFailure),
        )

    def _say(self, last: TestResult, text: str) -> ExerciseVerdict:
        assert last.outcome != "not run"
        return ExerciseVerdict(
            outcome=last.outcome, text=text, seeds=self.seeds, tests=self.results
        )

    def _search(
        self, test: Test, result: TestResult, pool: JailPool | None
    ) -> RuleViolation | None:
        total = sum(one.seeds for one in self.exercise.tests)
        for number in range(test.seeds):
            if self.seeds < self.passed_runs and not test.measured:
                result.seeds += 1
                continue
            text = f"{test.title}: run {number + 1} of {test.seeds}"
            self.progress(
                Progress(phase="testing", test=test.name, done=self.seeds, total=total, text=text)
            )
            case = draw_case(test, number, self.source, self.first_seed + self.seeds)
            run = CaseRun(self.exercise, self.source, case, self.time_limit, pool=pool)
            if violation := run.violation():
                return violation
            result.seeds += 1
            if test.measured:
                self.measured.append(run.history)
        return None

    def _shrink(
        self, test: Test, violation: RuleViolation, pool: JailPool | None
    ) -> Counterexample:
        time_limit, tries = self._limit(SHRINKING_S_MAX, SHRINKING_INPUTS_MAX), count()
        # An exception's own words wait for the verdict, which explains them first.
        rule = violation.rule
        cause = f"{rule.failure}." if rule == keeps_running else violation.finding.text
        failure = f"Failed “{test.title}”. {cause}"

        def attempt(case: Case) -> RuleViolation | None:
            text, done = f"Shrinking a failing run: {size_of(shrinker.case)}", next(tries)
            step = Progress(
                phase="shrinking", test=test.name, done=done, total=TRIES_MAX, text=text
            )
            self.progress(replace(step, failure=failure))
            with suppress(Undecided):
                return CaseRun(self.exercise, self.source, case, time_limit, pool=pool).violation()
            return None

        shrinker = Shrinker(violation, attempt, self.exercise.fewest_nodes)
        smallest = shrinker.shrink()
        best = shrinker.best
        return Counterexample(
            case=best.case,
            rule=best.rule.name,
            text=best.finding.text,
            at_us=0,
            operations=tuple(map(describe, best.finding.operations)),
            shrunk_from=(len(violation.case.calls), len(violation.case.faults)),
            smallest=smallest,
            repeatable=False,
        )

    def _repeat(self, found: Counterexample) -> Counterexample:
        """Play the case as the player will show it, so that the verdict points at its events."""
        time_limit = self._limit(REPEATING_S_MAX)
        run = CaseRun(self.exercise, self.source, found.case, time_limit, watching=True)
        try:
            events = run.events()
        except Interrupted:
            return found
        checks = {event.checker: event for event in events if isinstance(event, CheckEvent)}
        check = checks.get(found.rule) or next(iter(checks.values()), None)
        if check is None:
            return found
        monitor = next(one for one in run.simulation.invariants if one.name == check.checker)
        assert isinstance(monitor, Monitor)
        before = [event for event in events if event.seq < check.seq]
        faults = (event for event in before if isinstance(event, FaultEvent))
        notes = (event for event in before if isinstance(event, NoteEvent))
        traceback = next((note.fields for note in notes if note.name == "traceback"), {})
        return replace(
            found,
            rule=check.checker,
            text=check.text,
            at_us=check.t_us,
            evidence=tuple(check.evidence),
            operations=monitor.offending,
            faults=tuple(f"{fault.t_us / 1e6:.3f} s: {fault.text}." for fault in faults),
            traceback=traceback.get("text", ""),
            line=traceback.get("line", 0),
            repeatable=True,
        )


def size_of(case: Case) -> str:
    faults = counted(len(case.faults) + len(case.by_hand), "fault")
    return f"{counted(case.nodes, 'node')}, {counted(len(case.calls), 'operation')} and {faults}"


def measure(exercise: Exercise, histories: Sequence[History]) -> Figures:
    operations = sum(len(history.operations) for history in histories)
    messages = sum(history.messages for history in histories)
    latencies = sorted(us for history in histories for us in exercise.latencies_us(history)) or [0]
    slow_us = percentile(latencies, 95)
    return Figures(round(messages / max(1, operations), 2), ceil(slow_us / 1000))


def tier_of(exercise: Exercise, figures: Figures) -> str:
    reached = (
        tier.name
        for tier in reversed(exercise.tiers)
        if figures.messages_per_operation <= tier.messages_per_operation
        and figures.latency_ms <= tier.latency_ms
    )
    return next(reached, "")
