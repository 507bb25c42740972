"""The benchmark of the judge makes valid mutants, and counts them honestly."""

import pytest

from academy.operations.bench import mutants
from labs.exercises import registry
from labs.exercises.mutations import make_mutants

pytestmark = pytest.mark.quick


def test_a_mutant_changes_one_place_and_never_what_is_only_shown():
    source = 'def f(é, b):\n    "Why"\n    if é < b:\n        g(é + b)\n    node.show(n=b + 1)\n'
    made = make_mutants(source)
    assert [one.name.partition(" → ")[2] for one in made] == [
        *("if True:", "if False:", "if (é <= b):", "if (é != b):"),
        *("pass", "g((é - b))", "g(é)", "g(b)"),
    ]
    assert made[-1].text == source.replace("é + b", "b")


def test_the_reference_passes_and_an_endless_loop_is_caught(monkeypatch):
    echo = registry.find("echo")
    assert mutants.find_failure(echo, echo.reference.text, 1) == ""
    monkeypatch.setattr(mutants, "RUN_PROCESSOR_S_MAX", 0.1)
    assert mutants.find_failure(echo, "while True: pass", 1).endswith("keeps-running")


def test_a_program_is_judged_once_for_each_first_seed(tmp_path, monkeypatch):
    judged = []
    monkeypatch.setattr(mutants, "find_failure", lambda *inputs: judged.append(inputs) or "")
    for first_seed in (1, 1, 2):
        found = mutants.measure(["counter"], 3, 1, first_seed, tmp_path / "cache")["counter"]
    assert (len(judged), found["judged"], found["caught"]) == (6, 3, 0)


@pytest.mark.full
@pytest.mark.parametrize("exercise", registry.exercises().values(), ids=registry.exercises())
def test_every_explained_survivor_is_a_mutant_of_todays_reference(exercise):
    names = {one.name for one in mutants.list_mutants(exercise)}
    assert mutants.read_explained(exercise.slug) <= names
