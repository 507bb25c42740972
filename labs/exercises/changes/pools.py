"""The questions about our own programs, which `python -m labs.exercises.changes` draws.

Practice asks about an exercise's reference. Marks ask about the program `alternative.py` beside
it, which no page shows.
"""

from functools import cache
from pathlib import Path

import msgspec

from labs.exercises.changes.model import ChangeQuestion
from labs.exercises.definition import Exercise
from labs.exercises.registry import exercises
from labs.sandbox.student.programs import Trusted


def find_alternative(exercise: Exercise) -> Trusted | None:
    """In a folder of several exercises, `reference_NAME.py` has `alternative_NAME.py`."""
    reference = exercise.reference.path
    path = reference.with_name("alternative" + reference.name.removeprefix("reference"))
    return Trusted(path) if path.exists() else None


def locate_pool(program: Trusted) -> Path:
    return program.path.with_suffix(".changes.jsonl")


@cache
def load_pool(slug: str, *, for_marks: bool) -> list[ChangeQuestion]:
    """Empty if the exercise has none."""
    exercise = exercises().get(slug)
    program = exercise and (find_alternative(exercise) if for_marks else exercise.reference)
    if not program or not locate_pool(program).exists():
        return []
    return msgspec.json.Decoder(ChangeQuestion).decode_lines(locate_pool(program).read_bytes())


@cache
def list_slugs() -> list[str]:
    """The exercises that an exam can ask about."""
    programs = {slug: find_alternative(exercise) for slug, exercise in exercises().items()}
    return [slug for slug, program in programs.items() if program and locate_pool(program).exists()]
