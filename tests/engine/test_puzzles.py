"""Every family of puzzles accepts what works, and resists guessing and memorising.

The answers in `puzzle_answers.jsonl` were worked out from the text of their cases, without the
search. If one changes its verdict, so do students' stored answers: raise the lab's version.
"""

import json
from pathlib import Path
from string import ascii_uppercase

import pytest

from labs import catalog
from labs.engine.errors import DefinitionError
from labs.engine.puzzles import Verdict, pick, search
from labs.engine.puzzles.survey import survey_family
from labs.engine.rng import Rng

FAMILIES = {
    family.name: (lab, family)
    for lab in map(catalog.find, catalog.slugs())
    for family in lab.puzzles
}
LINES = Path(__file__).with_name("puzzle_answers.jsonl").read_text().splitlines()


@pytest.mark.parametrize("known", list(map(json.loads, LINES)), ids=lambda known: known["family"])
def test_answers_are_accepted_or_told_why_not(known):
    lab, family = FAMILIES[known["family"]]

    def play(letters):
        puzzle = family(lab, known["case"])
        moves = dict(zip(ascii_uppercase, puzzle.moves, strict=False))
        replay = search.play(puzzle, [moves[letter] for letter in letters])
        return replay["is_solved"], replay["verdict"]

    assert all(play(letters)[0] for letters in known["right"])
    for letters, verdict in known["wrong"].items():
        assert play(letters) == (False, verdict)


@pytest.mark.parametrize("name", FAMILIES)
def test_a_case_has_a_solution_and_any_moves_can_be_played(name):
    (lab, family), rng = FAMILIES[name], Rng(1)
    problem = search.deal(lab, family, 1)
    assert search.deal(lab, family, 1) == problem
    assert search.solves(family(lab, problem.case), problem.solution)
    assert not search.solves(family(lab, problem.case), problem.solution[:-1])
    for length in list(range(12)) * 4:
        puzzle = family(lab, problem.case)
        possible = [search.make_random_move(puzzle, rng) for _ in range(length)]
        answer = [*filter(None, possible), pick(rng, list(puzzle.moves))]
        answer = answer if family.is_ordered else list(dict.fromkeys(answer))
        replay = search.play(family(lab, problem.case), answer)
        assert len(replay["steps"]) == len(answer)
        assert replay["verdict"] and all(step["result"] for step in replay["steps"])


@pytest.mark.full
@pytest.mark.parametrize("name", FAMILIES)
def test_a_family_can_be_neither_guessed_nor_memorised(name):
    survey = survey_family(*FAMILIES[name])
    print(name, survey)
    assert survey.cases >= 20 and survey.guessed <= 1 / 10 and survey.memorised <= 1 / 3


def test_the_survey_sees_through_new_names():
    lab, family = FAMILIES["two-leaders"]

    class Renamed(family):
        @classmethod
        def draw(cls, lab, rng):
            return {"servers": [["1", 4, n == 0] for n in range(3)], "salt": rng.bits()}

    assert survey_family(lab, Renamed, deals=6).memorised == 1


def test_a_case_that_is_easy_to_guess_is_not_dealt():
    lab, family = FAMILIES["even-ring"]

    class AnyTwo(family):
        def judge(self):
            return Verdict(len(self.points) == 6, "")

    with pytest.raises(DefinitionError, match="hard to guess"):
        search.deal(lab, AnyTwo, 1)
