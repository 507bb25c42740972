"""Labs, exercises, types of question and briefs written for an earlier release work unchanged."""

import json
from importlib import import_module

import pytest

from labs.catalog.studio.design import read_design
from labs.studio.brief_text import parse_brief
from labs.studio.judge import judge
from tests.compatibility.conftest import MADE, MADE_LAST, MADE_LATER


@pytest.mark.slow
def test_the_lab_passes_its_own_tests_and_those_of_every_lab(extended):
    """The arguments that an earlier manual named. The lab has 11 tests of its own."""
    assert (
        extended("labs/catalog/notebook", "tests/engine/test_every_lab.py", "-k", "notebook") >= 20
    )


@pytest.mark.slow
def test_the_labs_of_parts_and_the_exercise_pass_the_tests_of_their_kinds(extended):
    every = ("tests/engine/test_every_lab.py", "tests/exercises/test_every_exercise.py")
    assert extended(*every, "-k", "bakery or ferry or shout") >= 25


@pytest.mark.slow
@pytest.mark.needs("chromium")
def test_the_figure_draws_its_own_picture_and_its_settings_are_accepted(extended):
    assert extended("tests/player/test_every_figure.py", "-k", "ferry") >= 1


def test_the_brief_is_read_and_a_design_for_it_is_judged():
    lesson = (MADE_LATER / "checkout/course/9.3.md").read_text()
    brief = parse_brief(lesson.partition("```brief\n")[2].partition("```")[0])
    drawing = json.loads((MADE_LATER / "design.json").read_text())
    assert judge(read_design(drawing), brief).mark_percent == 100


@pytest.mark.slow
def test_the_type_of_question_and_the_lesson_pass_their_tests(extended):
    assert extended("tests/test_estimate.py", "tests/compatibility/old_type.py") == 7


@pytest.mark.parametrize("made", [MADE, MADE_LAST], ids=lambda made: made.name)
def test_what_labs_and_types_of_question_import_is_there(made):
    missing = []
    for module, *names in map(str.split, (made / "names.txt").read_text().splitlines()):
        found = import_module(module)
        missing += [f"{module}.{name}" for name in names if not hasattr(found, name)]
    assert missing == []


@pytest.mark.parametrize(
    ("folder", "names"),
    [
        (
            "academy.quizzes.attempts",
            "Conflict Over Refused Sent abandon begin finalize lock new_code redate save submit",
        ),
        ("academy.quizzes.marking", "Graded Score decide effective grade graded marked settle"),
    ],
)
def test_a_folder_has_the_names_of_the_module_that_it_was(folder, names):
    found = import_module(folder)
    with pytest.warns(DeprecationWarning, match=f"of {folder} is in {folder[:15]}"):
        assert [name for name in names.split() if not hasattr(found, name)] == []
    assert not hasattr(found, "nothing")
