"""What each kind of submission does. Its verdict is plain data with `outcome` and `text`."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from itertools import chain, repeat
from typing import Any

from msgspec import Struct, convert, to_builtins

from academy.accounts.models import User
from academy.exercises import modules, stories
from academy.exercises.models import Submission
from labs.engine.events import CheckEvent, NoteEvent
from labs.exercises import case_run, registry
from labs.exercises.cases import Case
from labs.exercises.definition import Exercise
from labs.exercises.judge import add_mistake, judge, size_of, syntax_verdict
from labs.exercises.mistakes import explain_go_failure, find_mistake
from labs.exercises.rules import Undecided
from labs.exercises.storms import STORM
from labs.exercises.verdicts import Progress
from labs.models import Run
from labs.replay import challenges
from labs.runs import recordings
from labs.sandbox.student.programs import Interrupted, Module, Source
from lessons.questions.programs import NOT_STORABLE

TIME_FACTOR_MAX = 4  # to stay well below the time limit of the worker's task
PROGRESS_S = 0.3


class Checkpoint(Struct, frozen=True):
    """The state of a submission whose earlier tries ran out of time. It is kept in `progress`."""

    version: int  # of the exercise
    passed_runs: int = 0
    retries: int = 0

    @property
    def time_factor(self) -> int:
        return min(1 + self.retries, TIME_FACTOR_MAX)


def read_checkpoint(submission: Submission) -> Checkpoint:
    version = registry.find(submission.slug).version
    stored = submission.progress.get("checkpoint", {})
    return Checkpoint(**stored) if stored.get("version") == version else Checkpoint(version)


def allot_run_time_s(submission: Submission) -> float:
    return case_run.RUN_S_MAX * read_checkpoint(submission).time_factor


def name_failure(exercise: Exercise, rule: str, text: str) -> str:
    return STORM if text.startswith(STORM) else exercise.rule(rule).failure


def explain_failure(submission: Submission, source: Source, text: str) -> str:
    return explain_go_failure(text, submission.source) if isinstance(source, Module) else text


@dataclass
class ProgressWriter:
    """Stores the first step of each test and phase, and of the others as many as a page shows."""

    submission: Submission
    checkpoint: Checkpoint
    stage: tuple[str, str] = ("", "")
    due_at: float = 0

    def write(self, step: Progress) -> None:
        if (step.phase, step.test) == self.stage and time.monotonic() < self.due_at:
            return
        self.stage, self.due_at = (step.phase, step.test), time.monotonic() + PROGRESS_S
        kept = {"checkpoint": to_builtins(self.checkpoint)}
        self.submission.while_open.update(progress=storable(to_builtins(step)) | kept)


def list_results(submission: Submission) -> list[dict[str, Any]]:
    """The tests of a running submission, in the form that its verdict will have them. They run in
    order, and the judge stops at the first failure, so those before the current one have passed.
    """
    tests, progress = registry.find(submission.slug).tests, submission.progress
    names = [test.name for test in tests]
    if progress.get("test") not in names:
        return []
    passed = names.index(progress["test"])
    outcomes = ["holds"] * passed + ["violated" if progress.get("failure") else "running"]
    return [
        {"title": test.title, "outcome": outcome, "seeds": test.seeds}
        for test, outcome in zip(tests, chain(outcomes, repeat("not run")), strict=False)
    ]


def run_tests(submission: Submission) -> dict[str, Any]:
    """The counterexample of a mark is not recorded: the student could watch it before release."""
    exercise, source = registry.find(submission.slug), modules.load_program(submission)
    checkpoint = read_checkpoint(submission)
    found = judge(
        exercise,
        source,
        progress=ProgressWriter(submission, checkpoint).write,
        cancelled=lambda: not submission.while_open.exists(),
        first_seed=submission.first_seed,
        search_time_factor=checkpoint.time_factor,
        passed_runs=checkpoint.passed_runs,
    )
    verdict = to_builtins(found) | {"version": exercise.version}
    if example := found.counterexample:
        verdict["text"] = explain_failure(submission, source, found.text)
        verdict["counterexample"] |= {
            "size": size_of(example.case),
            "failure": name_failure(exercise, example.rule, example.text),
        }
        if submission.kind != Submission.Kind.MARK and submission.while_open.exists():
            with suppress(Undecided):  # the verdict stands without a whole recording
                record(submission, source, example.case)
                stories.record_story(submission, source, example)
    return verdict


def run_once(submission: Submission) -> dict[str, Any]:
    exercise, source = registry.find(submission.slug), modules.load_program(submission)
    test = next(one for one in exercise.tests if one.name == submission.test)
    time_limit = case_run.TimeLimit(allot_run_time_s(submission))
    try:
        start = case_run.CaseRun(exercise, source, Case(seed=1, nodes=1), time_limit).violation()
    except Interrupted as error:
        raise Undecided(str(error)) from error
    if start and (misspelled := syntax_verdict(start)):
        return dict(to_builtins(add_mistake(exercise, source, misspelled)))
    run = record(submission, source, test.case(1))
    events = [event for span in recordings.spans(run.pk) for event in span.events]
    check = next((one for one in events if isinstance(one, CheckEvent) and not one.holds), None)
    if check is None:
        text = f"This was one run of “{test.title}”. Run the tests to pass the exercise."
        return {"outcome": "ran", "text": text}
    notes = (one for one in events if isinstance(one, NoteEvent) and one.seq < check.seq)
    crash = next((note.fields for note in notes if note.name == "traceback"), {})
    example = {
        "failure": name_failure(exercise, check.checker, check.text),
        "at_us": check.t_us,
        "traceback": crash.get("text"),
        "line": crash.get("line"),
    }
    mistake = find_mistake(exercise, source, check.text, crash.get("line", 0))
    return {
        "outcome": "violated",
        "text": explain_failure(submission, source, check.text),
        "counterexample": example,
        "mistake": to_builtins(mistake),
    }


def run_change(submission: Submission) -> dict[str, Any]:
    record(submission, submission.source, convert(submission.case, Case))
    return {"outcome": "ran", "text": ""}


def record(submission: Submission, source: Source, case: Case) -> Run:
    """The page can play the run while it is made. Raises Undecided."""
    exercise, row = registry.find(submission.slug), submission.while_open
    owner = User(pk=submission.user_id)  # this worker may not read accounts
    run = recordings.create(owner, exercise.lab, parameters={}, seed=case.seed)
    row.update(run=run)
    time_s = allot_run_time_s(submission)
    recordings.record(
        run, case_run.chunks(exercise, source, case, lambda: not row.exists(), time_s)
    )
    recording = recordings.current(run.pk)
    if recording is None or recording.ending != recordings.COMPLETE:
        raise Undecided(recording.ending if recording else "The recording was deleted.")
    return run


def replay_schedule(submission: Submission) -> dict[str, Any]:
    if submission.run is None:
        raise Undecided("The run was deleted.")
    challenge = registry.bugs()[submission.slug].lab.challenges[0]
    found = challenges.verify(submission.run, challenge.name)
    outcome = {"met": "broken", "not_met": "unbroken"}.get(found.outcome, "unknown")
    return found.facts() | {"outcome": outcome}


def storable(value: Any) -> Any:
    """A verdict quotes the node, which may say characters that PostgreSQL refuses."""
    if isinstance(value, dict):
        return {name: storable(part) for name, part in value.items()}
    if isinstance(value, list | tuple):
        return [storable(part) for part in value]
    return NOT_STORABLE.sub("\ufffd", value) if isinstance(value, str) else value


BY_KIND: dict[str, Callable[[Submission], dict[str, Any]]] = {
    Submission.Kind.ONCE: run_once,
    Submission.Kind.TESTS: run_tests,
    Submission.Kind.MARK: run_tests,
    Submission.Kind.SCHEDULE: replay_schedule,
    Submission.Kind.CHANGE: run_change,
}
