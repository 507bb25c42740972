"""`manage.py bench mutants`: the share of generated mutants of the references that the judge fails.

A mutant gets the judge's own runs, up to its first failure. It runs in this process, because it is
made from a file of the project. `survivors.yaml` says why those that pass are harmless.
"""

import json
import signal
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from hashlib import blake2b
from pathlib import Path
from random import Random

import yaml

from academy.operations.launch.errors import LaunchError
from labs import exercises
from labs.exercises import patterns, registry
from labs.exercises.case_run import CaseRun
from labs.exercises.definition import Exercise
from labs.exercises.judge import draw_case
from labs.exercises.mutations import Mutant, make_mutants
from labs.exercises.rules import Undecided
from labs.sandbox.student.programs import Interrupted

SURVIVORS = Path(__file__).with_name("survivors.yaml")
RUN_PROCESSOR_S_MAX = 5  # several times the longest run of a reference


class Results:
    """What caught each program, or "" if it passed. A change to the judge's code outdates them."""

    def __init__(self, path: Path | None, first_seed: int) -> None:
        self.path, self.first_seed = path, first_seed
        folder = Path(exercises.__file__).parent
        files = sorted([*folder.rglob("*.py"), *folder.rglob(patterns.FILE)])
        self.judge = blake2b(b"".join(map(Path.read_bytes, files))).hexdigest()
        lines = path.read_text().splitlines() if path and path.exists() else []
        self.known = dict(map(json.loads, lines))

    def find(self, exercise: Exercise, text: str) -> str:
        inputs = f"{self.judge} {exercise.slug} {self.first_seed} {text}"
        key = blake2b(inputs.encode(), digest_size=16).hexdigest()
        if key not in self.known:
            self.known[key] = find_failure(exercise, text, self.first_seed)
            if self.path:
                with self.path.open("a") as file:
                    print(json.dumps([key, self.known[key]]), file=file)
        return self.known[key]


def measure(
    slugs: Sequence[str], sample: int | None, seed: int, first_seed: int, cache: Path | None
) -> dict[str, object]:
    chosen, results = choose_exercises(slugs), Results(cache, first_seed)
    return {one.slug: measure_exercise(one, sample, seed, results) for one in chosen}


def choose_exercises(slugs: Sequence[str]) -> list[Exercise]:
    """All, if none is named."""
    known = registry.exercises()
    if unknown := [slug for slug in slugs if slug not in known]:
        raise LaunchError(f"There is no exercise {unknown[0]}; there are {', '.join(known)}.")
    return [known[slug] for slug in slugs or known]


def measure_exercise(
    exercise: Exercise, sample: int | None, seed: int, results: Results
) -> dict[str, object]:
    mutants = list_mutants(exercise)
    chosen, survivors = Random(seed).sample(mutants, len(mutants))[:sample], []  # noqa: S311
    for mutant in chosen:
        failure = results.find(exercise, mutant.text)
        print(exercise.slug, failure or "passed", mutant.name, sep=" | ", file=sys.stderr)
        if not failure:
            survivors.append(mutant.name)
    explained = read_explained(exercise.slug)
    return {
        "mutants": len(mutants),
        "judged": len(chosen),
        "caught": len(chosen) - len(survivors),
        "explained": sum(name in explained for name in survivors),
        "unexplained": sorted(name for name in survivors if name not in explained),
    }


def list_mutants(exercise: Exercise) -> list[Mutant]:
    """A later step has only the changes that the step before it could not have."""
    before = registry.find(exercise.continues) if exercise.continues else None
    inherited = set()
    if before and before.reference.path == exercise.reference.path:
        inherited = {one.name for one in make_mutants(before.reference.text)}
    return [one for one in make_mutants(exercise.reference.text) if one.name not in inherited]


def read_explained(slug: str) -> set[str]:
    by_reason = yaml.safe_load(SURVIVORS.read_text(encoding="utf-8")).get(slug, {})
    return {name for names in by_reason.values() for name in names}


def find_failure(exercise: Exercise, text: str, first_seed: int) -> str:
    """The test and the rule of the first run that fails, or "" if all pass."""
    source = exercise.reference.replaced(((exercise.reference.text, text),))
    runs = ((test, number) for test in exercise.tests for number in range(test.seeds))
    for seed, (test, number) in enumerate(runs, first_seed):
        run = CaseRun(exercise, source, draw_case(test, number, source, seed))
        try:
            with limiting_processor_time():
                violation = run.violation()
        except Interrupted, Undecided:
            return f"{test.name}: no verdict"
        if violation:
            return f"{test.name}: {violation.rule.name}"
    return ""


@contextmanager
def limiting_processor_time() -> Iterator[None]:
    """A mutant may loop for ever, and has no jail that would end it."""

    def interrupt(number: int, frame: object) -> None:
        raise Interrupted("It used too much processor time.")

    before = signal.signal(signal.SIGVTALRM, interrupt)
    signal.setitimer(signal.ITIMER_VIRTUAL, RUN_PROCESSOR_S_MAX, 1)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)
