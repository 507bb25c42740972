"""Draws the pools of the exercises that are named, or of all that have an alternative program."""

import sys
from collections.abc import Iterator

import msgspec

from labs.exercises.changes.model import ChangeQuestion
from labs.exercises.changes.pools import find_alternative, locate_pool
from labs.exercises.changes.search import Search, propose
from labs.exercises.definition import Exercise
from labs.exercises.registry import exercises
from labs.sandbox.student.programs import Trusted, reusing

QUARTETS_MAX, DRAWS = 3, 8


def draw_pool(exercise: Exercise, program: Trusted) -> Iterator[ChangeQuestion]:
    """Each of four changes is the key once, so no line is a better guess than another."""
    with reusing(program.text):
        proposal = propose(program.text, exercise.slug)
        assert proposal, f"{program.path} cannot be listed."
        search, seen = Search(exercise, proposal), set()
        for number in range(DRAWS):
            suspects = search.draw_suspects(f"{exercise.slug} {number}")
            changes = tuple(one.change for one in suspects)
            if changes and changes not in seen:
                seen.add(changes)
                yield from (search.build_question(suspects, key) for key in suspects)
            if len(seen) == QUARTETS_MAX:
                return


def main(slugs: list[str]) -> None:
    for exercise in (exercises()[slug] for slug in slugs or exercises()):
        if alternative := find_alternative(exercise):
            for program in (exercise.reference, alternative):
                pool = list(draw_pool(exercise, program))
                print(f"{exercise.slug}, {program.path.name}: {len(pool)} questions", flush=True)
                if not pool:
                    sys.exit("Too few changes of that program give a clear story.")
                locate_pool(program).write_bytes(msgspec.json.Encoder().encode_lines(pool))


if __name__ == "__main__":
    main(sys.argv[1:])
