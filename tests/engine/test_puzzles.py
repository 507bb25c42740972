"""Every family of puzzles accepts what works, and resists guessing and memorising.

The answers in `puzzle_answers.jsonl` were worked out from the text of their cases, without the
search. If one changes its verdict, so do students' stored answers: raise the lab's version.
"""

import json
from itertools import permutations
from pathlib import Path
from string import ascii_uppercase

import pytest

from labs import catalog, releases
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
KNOWN = list(map(json.loads, LINES))


def play(puzzle, letters):
    moves = dict(zip(ascii_uppercase, puzzle.moves, strict=False))
    module = releases.module(puzzle.lab, "engine.puzzles.search")
    return module.play(puzzle, [moves[letter] for letter in letters])


def collect(scene, field):
    return {shape[field] for shape in scene["shapes"] if field in shape}


@pytest.mark.parametrize("known", KNOWN, ids=lambda known: known["family"])
def test_answers_are_accepted_or_told_why_not(known):
    lab, family = FAMILIES[known["family"]]
    if "version" in known:  # its cases have changed since
        archives = reversed(releases.shipped())
        lab = next(one for one in archives if one.labs[lab.slug] == known["version"]).lab(lab.slug)
        family = next(one for one in lab.puzzles if one.name == family.name)

    assert all(play(family(lab, known["case"]), one)["is_solved"] for one in known["right"])
    for letters, verdict in known["wrong"].items():
        replay = play(family(lab, known["case"]), letters)
        assert (replay["is_solved"], replay["verdict"]) == (False, verdict)


@pytest.mark.parametrize(
    ("name", "letters", "step", "words"),
    [
        ("stale-cache", "DHABCEFG", 7, "Eva's delete in step 7"),
        ("stale-cache", "C", 1, "after reading the database"),
        ("lost-updates", "ABCDEFGH", 8, "read the owl with Ana's like in step 7"),
        ("stale-read", "ABGDEF", 5, "s2 gave Ben the new value"),
        ("stale-read", "ABGDEF", 5, "W + R > N (2 + 3 > 3)"),
        ("stale-read", "ABKEFL", 3, "W + R ≤ N (2 + 2 ≤ 4)"),
        ("linearize", "ABCDEF", 4, "Dev's read of 2 follows Cleo's write of 3"),
        ("even-ring", "BD", 1, "from s1"),
        ("write-skew", "ACEGBDFH", 7, "Cleo's transaction aborted"),
        ("atomic-commit", "BD", 0, "shard-1 loses power and aborts alone"),
        ("electable", "DMNORS", 1, "n1 has 2 votes"),
        ("two-leaders", "ACEEG", 5, "because it has voted for n1"),
        ("lost-entry", "ABEF", 4, "only a leader"),
        ("lost-payment", "ABDHCEGF", 4, "while the router was paused"),
    ],
)
def test_a_wrong_answer_is_shown_where_it_missed(name, letters, step, words):
    lab, family = FAMILIES[name]
    case = next(one["case"] for one in KNOWN if one["family"] == name and letters in one["wrong"])
    replay = play(family(lab, case), letters)
    assert words in replay["explanation"] and replay["missed"]["step"] == step
    assert set() < set(replay["missed"]["boxes"]) <= collect(replay["scene"], "name")


def test_a_double_charge_needs_both_consumers_at_once():
    lab, family = FAMILIES["double-charge"]
    for seed in range(8):
        puzzle = family(lab, (problem := search.deal(lab, family, seed)).case)
        steps = search.play(puzzle, problem.solution)["steps"]
        assert any("idle" not in step["states"] for step in steps)
    puzzle = family(lab, {"bank": "none", "customers": [0, 1, 0], "statement": [1, 2, 1]})
    recipe = ["charges", "crashes", *["charges", "acknowledges"] * 2]
    answer = [f"{puzzle.late} {action}" for action in recipe]
    replay = search.play(
        puzzle, [*answer, f"{puzzle.early} acknowledges", f"{puzzle.early} crashes"]
    )
    assert not replay["is_solved"] and "Step 3 charged order 1" in replay["explanation"]


def test_no_simple_recipe_loses_the_right_updates():
    lab, family = FAMILIES["lost-updates"]
    for seed in range(8):
        case = family.draw(lab, Rng(seed))
        for order in permutations(family.names):
            read, write, *others = turns = [
                f"{who} {verb}" for who in order for verb in ("reads", "writes")
            ]
            assert not search.solves(family(lab, case), turns[::2] + turns[1::2])
            assert not search.solves(family(lab, case), [read, *others, write])


def test_the_first_scene_has_the_cut_links_but_no_outcome():
    scenes = {}
    for known in KNOWN:
        if known["family"] in ("electable", "atomic-commit"):
            lab, family = FAMILIES[known["family"]]
            scenes[family.name] = scene = search.encode_scene(family(lab, known["case"]))
            assert not collect(scene, "tone") & {"good", "bad", "leader"}
    assert str(scenes["electable"]).count("is cut") == 2
    assert "book" not in str(scenes["atomic-commit"])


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
        assert replay["explanation"] and collect(replay["scene"], "move") == set(puzzle.moves)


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
