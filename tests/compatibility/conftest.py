import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from academy.runtime.paths import ROOT
from tests.compatibility.baselines import BASELINES
from tests.launch.conftest import empty_database as empty_database
from tests.launch.conftest import manage as manage

MADE = Path(__file__).parent / "made_with_6c0907c"
MADE_LATER = MADE.with_name("made_with_7ac5106")
MADE_LAST = MADE.with_name("made_with_50c7fcea")
collect_ignore = [one.name for one in BASELINES]
# Compiled modules are copied to save time, except pytest's, which keep the path of their source.
LEFT_OUT = shutil.ignore_patterns(".*", "*-pytest-*.pyc*", "*.pyc.*", "docs", *collect_ignore)


@pytest.fixture
def made():
    """The folder of what people built on commit 6c0907c."""
    return MADE


@pytest.fixture(scope="session")
def extended_checkout(tmp_path_factory):
    """A copy of this checkout with the labs, the exercise, the type of question and the lessons
    that were written for earlier releases.
    """
    place = tmp_path_factory.mktemp("extended") / "academy"
    shutil.copytree(ROOT, place, ignore=LEFT_OUT)
    for made in (MADE, MADE_LATER, MADE_LAST):
        shutil.copytree(made / "checkout", place, dirs_exist_ok=True)
    return place


@pytest.fixture(scope="session")
def extended(extended_checkout):
    """Runs pytest there, and gives how many tests passed."""
    place = extended_checkout

    def run(*arguments):
        command = [sys.executable, "-m", "pytest", "-q", *arguments]
        ended = subprocess.run(command, cwd=place, capture_output=True, text=True)
        said = ended.stdout + ended.stderr
        assert ended.returncode == 0, said
        return int(re.search(r"(\d+) passed", said)[1])

    return run
