"""One source in one case: as a quick answer for the judge, or as chunks for the player.

Both come from the same simulation, and differ in when the rules are checked. For the judge they are
checked once, at the end, which is cheap and lets the most serious violation take precedence. For
the player (`watching`) they are monitors that the engine asks all the time, so that a violation is
an event at the moment at which it happens.

A run ends when the clients are finished and the case has lingered long enough. It ends early when
a node crashes, or when a monitor reports a safety violation. It goes on after a liveness violation,
because the lost data that caused it may yet come to light.
"""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from math import inf
from time import monotonic

from labs.engine.chunks import Chunk, Run
from labs.engine.events import Event, NoteEvent
from labs.engine.limits import CHUNK_US
from labs.engine.simulation import Simulation
from labs.engine.testing import commands_of
from labs.exercises.cases import Case
from labs.exercises.clients import Client
from labs.exercises.cluster import lab_of
from labs.exercises.definition import Exercise
from labs.exercises.history import History, history_of
from labs.exercises.rules import Finding, Rule, Undecided
from labs.exercises.storms import StormDetector
from labs.sandbox.student.jail_pool import JailPool
from labs.sandbox.student.limits import WORK_MAX
from labs.sandbox.student.node import StudentNode
from labs.sandbox.student.programs import Interrupted, Source, TransientFailure

OVERTIME_US = 30_000_000  # for clients that are not finished when the case is
WORK_SPAN_US = 10_000_000  # a longer case allows WORK_MAX for each such span that it begins
RUN_S_MAX = 120
ASK_EVERY_S = 0.25

logger = logging.getLogger(__name__)


def never() -> bool:
    return False


class TimeLimit:
    """Ends work that takes too long, gives the nodes too many inputs, or is no longer wanted."""

    def __init__(
        self, seconds: float, cancelled: Callable[[], bool] = never, inputs: float = inf
    ) -> None:
        self.seconds, self.cancelled, self.inputs_left = seconds, cancelled, inputs
        self.began = self.ask_at = monotonic()

    def check(self, inputs: int = 0) -> None:
        self.inputs_left -= inputs
        if self.inputs_left < 0:
            raise Interrupted("The runs had too many steps.")
        now = monotonic()
        if now - self.began >= self.seconds:
            raise TransientFailure(f"The runs took more than {self.seconds:g} s.")
        if now >= self.ask_at:
            if self.cancelled():
                raise Interrupted("The work was cancelled.")
            self.ask_at = now + ASK_EVERY_S


class _Crashed(BaseException):
    """A node has crashed, so the answer is known. The others need not run into the same loop."""


@dataclass(frozen=True, slots=True)
class RuleViolation:
    case: Case
    rule: Rule
    finding: Finding


class CaseRun:
    """It is played once. Raises Interrupted where the node is not to blame."""

    def __init__(
        self,
        exercise: Exercise,
        source: Source,
        case: Case,
        time_limit: TimeLimit | None = None,
        *,
        watching: bool = False,
        pool: JailPool | None = None,
    ) -> None:
        self.exercise, self.case, self.watching, self.pool = exercise, case, watching, pool
        self.time_limit = time_limit or TimeLimit(RUN_S_MAX)
        self.last_us = case.last_us
        work_max = WORK_MAX * (1 + self.last_us // WORK_SPAN_US)
        lab = lab_of(
            exercise,
            source,
            case,
            watching=watching,
            guard=self._guard,
            storms=StormDetector(case.nodes),
            work_max=work_max,
        )
        self.simulation = Simulation(lab, {}, case.seed)
        self.nodes = [process.node for process in self.simulation.processes.values()]

    @property
    def history(self) -> History:
        return history_of(self.simulation)

    @contextmanager
    def processes(self) -> Iterator[list[StudentNode]]:
        """The student's nodes, whose processes start side by side and end with the block."""
        nodes = [node for node in self.nodes if isinstance(node, StudentNode)]
        try:
            for node in nodes:
                node.pool = self.pool
                node.prepare()
            yield nodes
        finally:
            for node in nodes:
                node.kill()
            if self.pool:
                self.pool.end_run()

    def chunks(self) -> Iterator[Chunk]:
        run, commands = Run(self.simulation), commands_of(self.case.script())
        with self.processes():
            while not run.finished and not self._is_over(run.frontier_us):
                chunk = run.next_chunk(commands)
                self._check_own_failures()
                yield chunk

    def events(self) -> list[Event]:
        return [event for _ in self.chunks() for event in self.simulation.events]

    def violation(self) -> RuleViolation | None:
        """The first of the rules that the run breaks. Raises Undecided."""
        with suppress(_Crashed):
            for _ in self.chunks():
                pass
        undecided = Undecided("The run had too many steps.") if self.simulation.halted else None
        for rule in self.exercise.all_rules:
            try:
                if finding := rule.finding(self.history):
                    return RuleViolation(self.case, rule, finding)
            except Undecided as error:
                undecided = error
        if undecided:
            raise undecided
        return None

    def _guard(self, history: History, inputs: int) -> None:
        self.time_limit.check(inputs)
        if history.crashes and not self.watching:
            raise _Crashed

    def _is_over(self, now_us: int) -> bool:
        monitors = zip(self.exercise.all_rules, self.simulation.invariants, strict=True)
        broken = [rule for rule, monitor in monitors if monitor.violated]
        if not all(rule.liveness for rule in broken):  # after those, a safety rule may yet break
            return True
        if self.watching and not broken and self._is_violated():
            return False  # until a monitor has told it
        busy = any(isinstance(node, Client) and not node.finished for node in self.nodes)
        end_us = self.last_us + self.exercise.linger_us + (OVERTIME_US if busy else 0)
        # In whole chunks: a storm of messages cuts chunks short, and must not end the run early.
        return now_us // CHUNK_US > end_us // CHUNK_US

    def _is_violated(self) -> bool:
        with suppress(Undecided):
            rules = self.exercise.all_rules if self.simulation.now_us else ()
            return any(rule.finding(self.history) for rule in rules)
        return False

    def _check_own_failures(self) -> None:
        """The engine stops any node whose handler raises. A client or service that is gone would
        witness nothing more, and the run would seem to hold.
        """
        blamed = {crash.seq for crash in self.history.crashes}
        for event in self.simulation.events:
            if isinstance(event, NoteEvent) and event.name == "failed" and event.seq not in blamed:
                logger.error("%s: %s failed: %r", self.exercise.slug, event.node, event.fields)
                raise Interrupted(f"The judge's own code failed at {event.node}.")


def chunks(
    exercise: Exercise,
    source: Source,
    case: Case,
    cancelled: Callable[[], bool] = never,
    time_s_max: float = RUN_S_MAX,
) -> Iterator[Chunk]:
    """The run for the player of `exercise.lab`, up to the first violation of a safety rule. Raises
    Undecided if it is cancelled or cannot go on.
    """
    time_limit = TimeLimit(time_s_max, cancelled)
    try:
        yield from CaseRun(exercise, source, case, time_limit, watching=True).chunks()
    except Interrupted as error:
        raise Undecided(str(error)) from error
