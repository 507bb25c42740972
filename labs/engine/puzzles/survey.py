"""Measures what a family gives to a student who guesses, or who has memorised one answer."""

import json
import re
from collections import Counter
from collections.abc import Sequence
from itertools import permutations
from typing import TYPE_CHECKING, NamedTuple

from labs.engine.puzzles.family import Puzzle
from labs.engine.puzzles.search import Problem, deal, guess, solves
from labs.engine.rng import Rng

if TYPE_CHECKING:
    from labs.engine.definition import Lab

GUESSES = 20  # for each case
PATTERNS_TRIED = 4


class Survey(NamedTuple):
    cases: int
    guessed: float  # the share of random answers that work
    memorised: float  # the share of the cases that one answer solves, renamed to suit each


def strip_names(answer: Sequence[str], names: Sequence[str]) -> str:
    """One line for each move, with `{0}` for the first name that appears, and so on."""
    numbers: dict[str, int] = {}

    def replace(word: re.Match[str]) -> str:
        return f"{{{numbers.setdefault(word[0], len(numbers))}}}" if word[0] in names else word[0]

    return re.sub(r"[\w-]+", replace, "\n".join(answer).replace("{", "{{").replace("}", "}}"))


def fits_pattern(lab: Lab, family: type[Puzzle], problem: Problem, pattern: str) -> bool:
    moves = family(lab, problem.case).moves
    renamed = dict.fromkeys(pattern.format(*names) for names in permutations(family.names))
    return any(
        solves(family(lab, problem.case), answer)
        for answer in map(str.splitlines, renamed)
        if len(answer) <= problem.steps_max and all(text in moves for text in answer)
    )


def survey_family(lab: Lab, family: type[Puzzle], deals: int = 48) -> Survey:
    """The memoriser tries the most common solutions."""
    dealt, rng = (deal(lab, family, seed) for seed in range(deals)), Rng(0)
    problems = {json.dumps(family(lab, one.case).identify()): one for one in dealt}.values()
    lucky = sum(
        guess(family(lab, problem.case), rng, len(problem.solution))
        for problem in problems
        for _ in range(GUESSES)
    )
    patterns = Counter(strip_names(problem.solution, family.names) for problem in problems)
    solved = max(
        sum(fits_pattern(lab, family, problem, pattern) for problem in problems)
        for pattern, _ in patterns.most_common(PATTERNS_TRIED)
    )
    return Survey(len(problems), lucky / GUESSES / len(problems), solved / len(problems))
