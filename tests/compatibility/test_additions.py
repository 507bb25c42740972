"""Labs, exercises, types of question and briefs written for an earlier release work unchanged."""

import json
import re
import subprocess
import sys
from importlib import import_module

import pytest

from labs.catalog.studio.design import read_design
from labs.studio.brief_text import parse_brief
from labs.studio.judge import judge
from tests.compatibility.conftest import MADE, MADE_LAST, MADE_LATER

EVERY_LAB = "tests/engine/test_every_lab.py"
EVERY_EXERCISE = "tests/exercises/test_every_exercise.py"
EVERY_FIGURE = "tests/player/test_every_figure.py"
OWN_TYPE = ("tests/test_estimate.py", "tests/compatibility/old_type.py")
SELECTION = (
    "(notebook or bakery or shout) and not test_every_figure or ferry or test_estimate or old_type"
)


@pytest.fixture(scope="module")
def count_passed(extended_checkout):
    """Runs pytest once in that checkout. Gives a function that counts the tests which passed."""
    paths = ("labs/catalog/notebook", EVERY_LAB, EVERY_EXERCISE, EVERY_FIGURE, *OWN_TYPE)
    command = [sys.executable, "-m", "pytest", "-q", "-rpfE", *paths, "-k", SELECTION]
    ended = subprocess.run(command, cwd=extended_checkout, capture_output=True, text=True)
    assert ended.returncode == 0, ended.stdout + ended.stderr
    passed = re.findall(r"^PASSED (.*)", ended.stdout, re.MULTILINE)

    def count(paths, names=""):
        return sum(test.startswith(paths) and bool(re.search(names, test)) for test in passed)

    return count


@pytest.mark.slow
def test_the_lab_passes_its_own_tests_and_those_of_every_lab(count_passed):
    """The lab has 11 tests of its own."""
    assert count_passed(("labs/catalog/notebook", EVERY_LAB), "notebook") >= 20


@pytest.mark.slow
def test_the_labs_of_parts_and_the_exercise_pass_the_tests_of_their_kinds(count_passed):
    assert count_passed((EVERY_LAB, EVERY_EXERCISE), "bakery|ferry|shout") >= 25


@pytest.mark.slow
@pytest.mark.needs("chromium")
def test_the_figure_draws_its_own_picture_and_its_settings_are_accepted(count_passed):
    assert count_passed(EVERY_FIGURE, "ferry") >= 1


@pytest.mark.slow
def test_the_type_of_question_and_the_lesson_pass_their_tests(count_passed):
    assert count_passed(OWN_TYPE) == 7


def test_the_brief_is_read_and_a_design_for_it_is_judged():
    lesson = (MADE_LATER / "checkout/course/9.3.md").read_text()
    brief = parse_brief(lesson.partition("```brief\n")[2].partition("```")[0])
    drawing = json.loads((MADE_LATER / "design.json").read_text())
    assert judge(read_design(drawing), brief).mark_percent == 100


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
