"""Rules say what a history must be like. Here are those that several exercises share.

A rule is asked while a run goes on, and about cases from which the shrinker has left things out.
So a right node must keep it in every beginning of every case: a rule that demands progress first
asks the history whether the cluster was calm for long enough.
"""

import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import inf
from typing import Literal

from labs.engine.events import NoteEvent
from labs.engine.histories import CHECKERS, Budget, HistoryError, check_run
from labs.exercises.history import History, Operation, quoted
from labs.sandbox.student.library.messages import Error
from labs.sandbox.student.protocol import sanitized

CHECK_STEPS_MAX = 500_000
ANSWERS = {"cas": (Error.KEY_DOES_NOT_EXIST, Error.PRECONDITION_FAILED)}

logger = logging.getLogger(__name__)


class Undecided(Exception):
    """A rule cannot tell whether it holds. The verdict is unknown, with this text."""


@dataclass(frozen=True, slots=True)
class Finding:
    """A violation in a sentence, with the few operations and facts that prove it."""

    text: str
    operations: Sequence[Operation] = ()
    facts: Sequence[NoteEvent] = ()

    @property
    def evidence(self) -> list[int]:
        steps = (event for operation in self.operations for event in operation.events())
        return sorted({event.seq for event in (*steps, *self.facts)})


Check = Callable[[History], Iterator[Finding]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    name: str
    title: str
    text: str  # what it demands
    failure: str  # what its violation is called
    check: Check
    liveness: bool = False  # it demands progress, so the violation of a safety rule goes first

    def finding(self, history: History) -> Finding | None:
        """The first one. Raises Undecided, also if a node's values make the check fail."""
        try:
            return next(self.check(history), None)
        except Undecided:
            raise
        except Exception as error:
            logger.exception("The rule %s failed", self.name)
            raise Undecided(f"The judge's own code failed in the rule {self.name}.") from error


def rule(title: str, failure: str, text: str, *, liveness: bool = False) -> Callable[[Check], Rule]:
    """Makes a rule of a generator of findings. `no_loss` gets the name `no-loss`."""
    return lambda check: Rule(
        name=check.__name__.replace("_", "-"),
        title=title,
        text=text,
        failure=failure,
        check=check,
        liveness=liveness,
    )


@rule("Keeps running", "A node crashed", "No node raises an exception or exceeds a limit.")
def keeps_running(history: History) -> Iterator[Finding]:
    for crash in history.crashes:
        asked = [one for one in history.operations if one.node == crash.node]
        waiting = [one for one in asked if one.invoked < crash.seq < (one.completed or inf)]
        culprit = "" if "storm" in crash.fields else f"{crash.node} crashed: "
        yield Finding(culprit + crash.fields["error"], waiting, [crash])


@rule("Well-formed replies", "A malformed reply", "Replies have the type and fields of the task.")
def well_formed(history: History) -> Iterator[Finding]:
    for operation in history.operations:
        if operation.malformed:
            yield Finding(describe(operation), [operation])


def describe(operation: Operation) -> str:
    """An operation and what came of it, in a sentence."""
    asked = f"{operation.client} sent {operation.words()} to {operation.node}"
    if operation.outcome is None:
        return f"{asked} and is waiting."
    silent = operation.result is None and operation.f not in ("read", "get", "status")
    return f"{asked} and got {operation.error or ('ok' if silent else quoted(operation.result))}."


def answered(
    when: Literal["up", "majority", "calm"],
    settle_us: int = 0,
    answers: Mapping[str, Sequence[int]] = ANSWERS,
) -> Rule:
    """Operations succeed if their node is up, if it reaches a majority, or if nothing is wrong:
    from `settle_us` before they begin until they end. `answers` has the error codes that count as
    success for a function; another rule must check that they are true.
    """
    conditions = {
        "up": "it is running, even if it is cut off from the others",
        "majority": "it can reach a majority of the nodes",
        "calm": "there is no fault",
    }

    def is_due(history: History, operation: Operation) -> bool:
        span = (operation.invoked_us - settle_us, operation.completed_us)
        if when == "calm":
            return history.calm(*span)
        needed = 1 if when == "up" else len(history.nodes) // 2 + 1
        return span[0] >= 0 and len(history.reached(operation.node, *span)) >= needed

    def check(history: History) -> Iterator[Finding]:
        for one in history.operations:
            refused = one.outcome in ("fail", "info") and one.code not in answers.get(one.f, ())
            if refused and one.node in history.nodes and is_due(history, one):
                yield Finding(describe(one), [one])

    grace = f" It has {settle_us / 1e6:g} s to get ready for that." if settle_us else ""
    return Rule(
        name="answered",
        title="Requests are served",
        text=f"A node serves every request while {conditions[when]}.{grace}",
        failure="A request was not served",
        check=check,
        liveness=True,
    )


def checked_by(name: str, text: str, effects: Mapping[str, str] | None = None) -> Rule:
    """A checker of `labs.engine.histories` as a rule. `effects`: name of a fact -> type of row."""
    checker = CHECKERS[name]

    def check(history: History) -> Iterator[Finding]:
        try:
            verdict, _ = check_run(name, history.events(), effects or {}, Budget(CHECK_STEPS_MAX))
        except HistoryError as error:
            raise Undecided(sanitized(error.reason, 300)) from error
        if verdict.outcome == "unknown":
            raise Undecided(verdict.text)
        if verdict.outcome == "violated":
            seqs = set(verdict.evidence)
            operations = [one for one in history.operations if {one.invoked, one.completed} & seqs]
            story = " ".join(map(describe, operations[-6:]))
            why = sanitized(" ".join(verdict.text.split("\n\n")[0].split()), 400)
            facts = [fact for fact in history.facts if fact.seq in seqs]
            yield Finding(f"{checker.failure}: {why if facts else story}", operations, facts)

    return Rule(name=name, title=checker.title, text=text, failure=checker.failure, check=check)


LINEARIZABLE = checked_by(
    "linearizable", "Each operation takes effect at one moment between its request and its reply."
)
