"""Plays answers, and finds cases that have a solution which is hard to guess.

The site calls `play` in the release that dealt a case, so its arguments and result must stay.
"""

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import combinations, islice
from typing import TYPE_CHECKING, Any, NamedTuple

from labs.engine.errors import DefinitionError
from labs.engine.puzzles.family import Case, Explanation, Impossible, Puzzle, Verdict, shuffle
from labs.engine.rng import Rng

if TYPE_CHECKING:
    from labs.engine.definition import Lab

MOVES_MAX = 26  # each has a letter
STEPS_MIN, STEPS_MAX = 2, 10
CASES_MAX = 200  # that are drawn for one deal
PROPOSALS_MAX = 300
WALKS_MAX = 60
GUESSES, LUCKY_MAX = 30, 2
type Begin = Callable[[], Puzzle]


class Problem(NamedTuple):
    case: Case
    solution: list[str]
    steps_max: int


def play(puzzle: Puzzle, answer: Sequence[str]) -> dict[str, Any]:
    """The replay of an answer as JSON. It ends at an impossible step, which fails the answer."""
    steps: list[dict[str, Any]] = []
    replay = {"lanes": list(puzzle.show()), "start": list(puzzle.show().values()), "steps": steps}
    for number, text in enumerate(answer, 1):
        move = puzzle.moves[text]
        step = {"text": text, "actor": move.actor, "target": move.target}
        try:
            steps.append({**step, "result": move.make(), "states": list(puzzle.show().values())})
        except Impossible as reason:
            steps.append({**step, "result": str(reason), "is_impossible": True})
            what = f"Step {number}" if puzzle.is_ordered else f"“{text}”"
            why = Explanation(str(reason), number, (move.actor,))
            return replay | encode_ending(puzzle, Verdict(False, f"{what} cannot happen."), why)
        puzzle.moves_made = (*puzzle.moves_made, move)
    return replay | encode_ending(puzzle, puzzle.judge(), puzzle.explain_answer())


def encode_ending(puzzle: Puzzle, verdict: Verdict, why: Explanation) -> dict[str, Any]:
    is_solved, text = verdict
    return {
        "is_solved": is_solved,
        "verdict": text,
        "explanation": why.text,
        "missed": {} if is_solved else {"step": why.step, "boxes": list(why.boxes)},
        "scene": encode_scene(puzzle),
    }


def encode_scene(puzzle: Puzzle) -> dict[str, Any] | None:
    scene = puzzle.draw_scene()
    return scene.encode() if scene else None


def solves(puzzle: Puzzle, answer: Sequence[str]) -> bool:
    try:
        for text in answer:
            puzzle.moves[text].make()
    except Impossible:
        return False
    return puzzle.judge().is_solved


def make_random_move(puzzle: Puzzle, rng: Rng) -> str:
    """Empty if no move is possible."""
    for move in shuffle(rng, puzzle.moves.values()):
        with suppress(Impossible):
            move.make()
            return move.text
    return ""


def walk(puzzle: Puzzle, rng: Rng, length: int) -> list[str] | None:
    """Makes possible moves at random, and returns them if they reach the goal."""
    answer: list[str] = []
    while len(answer) < length and (text := make_random_move(puzzle, rng)):
        answer.append(text)
        if puzzle.judge().is_solved:
            return answer
    return None


def guess(puzzle: Puzzle, rng: Rng, length: int) -> bool:
    """Whether a random answer works. A sequence avoids impossible steps, as a student would."""
    if puzzle.is_ordered:
        return walk(puzzle, rng, length) is not None
    return solves(puzzle, shuffle(rng, puzzle.moves)[:length])


def shorten(begin: Begin, answer: list[str]) -> list[str]:
    for position in reversed(range(len(answer))):
        if solves(begin(), shorter := answer[:position] + answer[position + 1 :]):
            answer = shorter
    return answer


def find_solutions(begin: Begin, rng: Rng) -> Iterator[list[str]]:
    puzzle = begin()
    proposals = puzzle.propose()
    if proposals is None and puzzle.is_ordered:
        walks = (walk(begin(), rng, 2 * STEPS_MAX) for _ in range(WALKS_MAX))
        return (shorten(begin, answer) for answer in walks if answer)
    if proposals is None:
        sizes = range(STEPS_MAX + 1)
        proposals = (moves for size in sizes for moves in combinations(puzzle.moves, size))
    return (list(answer) for answer in islice(proposals, PROPOSALS_MAX) if solves(begin(), answer))


def try_case(lab: Lab, family: type[Puzzle], rng: Rng) -> Problem | None:
    case = json.loads(json.dumps(family.draw(lab, rng)))  # as it will be stored
    begin = partial(family, lab, case)
    puzzle = begin()
    if len(puzzle.moves) > MOVES_MAX:
        raise DefinitionError(f"The puzzle {family.name} offers more than {MOVES_MAX} moves.")
    solution = next(find_solutions(begin, puzzle.rng), None)
    if solution is None or not STEPS_MIN <= len(solution) <= STEPS_MAX:
        return None
    lucky = (True for _ in range(GUESSES) if guess(begin(), puzzle.rng, len(solution)))
    if any(islice(lucky, LUCKY_MAX, None)):
        return None
    return Problem(case, solution, len(solution) if family.is_limited else len(puzzle.moves))


def deal(lab: Lab, family: type[Puzzle], seed: int) -> Problem:
    rng = Rng(seed)
    for _ in range(CASES_MAX):
        if problem := try_case(lab, family, rng):
            return problem
    raise DefinitionError(
        f"None of {CASES_MAX} cases of the puzzle {family.name} has a solution of at most "
        f"{STEPS_MAX} moves that is hard to guess."
    )
