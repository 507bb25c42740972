"""Annotated solutions: the reference, with the notes of `solution.yaml` in its folder."""

from functools import cache
from itertools import pairwise
from typing import NamedTuple

import msgspec

from labs.engine.errors import DefinitionError
from labs.exercises import registry
from labs.exercises.definition import Exercise


class Annotations(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    idea: str
    notes: dict[str, str]  # in Markdown, by a piece of the line at which each begins
    related: tuple[str, ...] = ()  # the slugs of exercises that much the same code solves


class Passage(NamedTuple):
    code: str
    note: str


@cache
def read_annotations(exercise: Exercise) -> Annotations | None:
    path = exercise.reference.path.with_name("solution.yaml")
    if not path.exists():
        return None
    return msgspec.yaml.decode(path.read_bytes(), type=dict[str, Annotations]).get(exercise.slug)


def split_solution(exercise: Exercise) -> list[Passage]:
    """The whole reference, cut before each line that has a note. Raises DefinitionError."""
    lines, annotations = exercise.reference.text.splitlines(), read_annotations(exercise)
    notes = {0: ""}
    for piece, note in annotations.notes.items() if annotations else ():
        places = [number for number, line in enumerate(lines) if piece in line]
        if len(places) != 1:
            raise DefinitionError(
                f"{len(places)} lines of {exercise.slug}'s solution have {piece!r}."
            )
        notes[places[0]] = note
    return [
        Passage("\n".join(lines[start:end]).rstrip(), notes[start])
        for start, end in pairwise([*sorted(notes), len(lines)])
    ]


def list_related(slug: str) -> set[str]:
    """The exercises that this one's solution would give away, including itself. That holds in both
    directions, because an earlier step is most of the code of a later one.
    """
    groups = []
    for exercise in map(registry.find, (*registry.exercises(), *registry.bugs())):
        annotations = read_annotations(exercise)
        related = annotations.related if annotations else ()
        groups.append({exercise.slug, exercise.continues, *related} - {""})
    family = {slug}
    while more := [group for group in groups if group & family and group - family]:
        family.update(*more)
    return family
