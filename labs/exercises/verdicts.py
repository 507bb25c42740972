"""What the judge says, as data that JSON can hold. Its texts may quote a student's node."""

from typing import Literal

import msgspec

from labs.engine.histories.verdict import Outcome
from labs.exercises.cases import Case


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    phase: Literal["compiling", "testing", "shrinking"]
    test: str  # its name
    done: int  # runs of this phase
    total: int  # at most
    text: str
    failure: str = ""  # as it was found, while it is being shrunk


class TestResult(msgspec.Struct, kw_only=True):
    """Of one test. The judge stops at the first that does not hold."""

    name: str
    title: str
    outcome: Outcome | Literal["not run"] = "not run"
    seeds: int = 0  # on which it held


class Counterexample(msgspec.Struct, frozen=True, kw_only=True):
    case: Case
    rule: str
    text: str
    at_us: int  # of the check event in the chunks of the case
    evidence: tuple[int, ...] = ()  # seqs of events in these chunks
    operations: tuple[str, ...]  # the offending ones, in sentences
    faults: tuple[str, ...] = ()  # all before the violation, in sentences
    traceback: str = ""
    line: int = 0  # of the source, where a node crashed
    shrunk_from: tuple[int, int]  # operations and faults
    smallest: bool  # False: the shrinker stopped early
    repeatable: bool = True  # False: one more run of the case did not show it


class SyntaxErrorReport(msgspec.Struct, frozen=True):
    """A syntax error, or a module that does not compile. It needs no run to be understood, so it
    has no counterexample.
    """

    line: int  # 0 for a module
    listing: str  # that line, with a mark under the place; or the compiler's words


class Mistake(msgspec.Struct, frozen=True, kw_only=True):
    """A common mistake that probably caused the failure."""

    line: int
    place: str = ""  # its number for a reader, with its file unless that is the main one
    code: str  # that line
    text: str


class Figures(msgspec.Struct, frozen=True):
    messages_per_operation: float
    latency_ms: int  # the 95th percentile


class ExerciseVerdict(msgspec.Struct, frozen=True, kw_only=True):
    outcome: Outcome
    text: str
    seeds: int  # on which it held
    tests: tuple[TestResult, ...]
    counterexample: Counterexample | None = None
    syntax_error: SyntaxErrorReport | None = None
    mistake: Mistake | None = None
    figures: Figures | None = None
    tier: str = ""  # the name of the best that it reached
    first_seed: int = 1  # with which the judge gives this verdict again
    transient: bool = False  # it is unknown because of the machine, so another try may decide
