"""Labs, lessons and types of questions of one's own, outside of the project."""

import os
import shutil
import subprocess
import sys

import pytest

from academy.runtime.paths import ROOT
from labs.catalog import slugs

LABS = " ".join(sorted({*slugs(), "notebook"}))
MADE = ROOT / "tests" / "compatibility" / "made_with_6c0907c" / "checkout"
COURSE = """
import django, json
django.setup()
from labs import catalog
from lessons.content import course_files
from lessons.questions import registry
print(json.dumps({
    "labs": catalog.slugs(),
    "lessons": [file.number for file in course_files.read_all()],
    "faults": [list(map(str, one)) for one in (catalog.faults(), registry.faults())],
}))
"""


@pytest.fixture
def run(tmp_path):
    """Runs Python in another folder, as the site's own processes do; gives what it printed."""

    def run(*arguments, **environment):
        ended = subprocess.run(
            [sys.executable, *arguments],
            cwd=tmp_path,
            env={**os.environ, "PYTHONPATH": str(ROOT), **environment},
            capture_output=True,
            text=True,
        )
        assert ended.returncode == 0, ended.stderr
        return ended.stdout

    return run


@pytest.fixture
def labs(tmp_path):
    shutil.copytree(MADE / "labs" / "catalog", tmp_path / "labs")
    return tmp_path / "labs"


@pytest.fixture
def lessons(tmp_path):
    folder = tmp_path / "lessons"
    shutil.copytree(MADE / "course", folder)
    (folder / "questions").mkdir()
    return folder


LISTED = "from labs import catalog; print(*catalog.slugs(), *map(str, catalog.faults().values()))"


def test_a_lab_in_a_folder_of_ones_own_runs(run, labs):
    said = run("-m", "labs.catalog", "notebook", "--until", "2s", "--digest", LABS_DIR=str(labs))
    assert len(said.strip()) == 32


@pytest.mark.full
def test_faulty_labs_are_named_and_keep_nobody_from_the_others(run, labs, tmp_path):
    (labs / "broken").mkdir()
    (labs / "broken" / "__init__.py").write_text("\nLAB = 1 / 0\n")
    shutil.copytree(labs / "notebook", labs / "raft")
    said = run("-c", LISTED, LABS_DIR=f"{labs}{os.pathsep}{tmp_path / 'gone'}")
    assert said.startswith(f"{LABS} Fault(")
    assert f"file='{labs}/broken/__init__.py', line=2, what='ZeroDivisionError" in said
    assert f"file='{labs}/raft', line=1, what='Another lab has the name raft" in said
    assert f"file='{tmp_path}/gone', line=1, what='There is no such folder." in said


@pytest.mark.full
def test_an_installed_package_declares_its_labs(run, labs, tmp_path):
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine" / "__init__.py").touch()
    labs.rename(tmp_path / "mine" / "labs")
    about = tmp_path / "mine-1.0.dist-info"
    about.mkdir()
    (about / "METADATA").write_text("Metadata-Version: 2.1\nName: mine\nVersion: 1.0\n")
    (about / "entry_points.txt").write_text("[academy.labs]\nmine = mine.labs\nlost = lost.labs\n")
    said = run("-c", LISTED, PYTHONPATH=f"{ROOT}{os.pathsep}{tmp_path}")
    assert said.startswith(f"{LABS} Fault(file='lost.labs'")


@pytest.mark.slow
def test_lessons_of_ones_own_are_in_the_course_and_a_broken_type_is_named(run, labs, lessons):
    (lessons / "questions" / "broken.py").write_text("import nothing_of_this_name\n")
    said = run("-c", COURSE, LABS_DIR=str(labs), LESSONS_DIR=str(lessons))
    assert '"8.10", "9.1", "9.2"]' in said
    assert f"{lessons}/questions/broken.py" in said


@pytest.mark.full
def test_a_lesson_of_ones_own_replaces_the_one_with_its_number(run, lessons):
    (lessons / "8.5.md").write_text("Mine.\n")
    code = """
import django
django.setup()
from lessons.content.course_files import folder_of, read_all
print([file.source for file in read_all() if file.path.stem == "8.5"], folder_of("8.5"))
"""
    assert run("-c", code, LESSONS_DIR=str(lessons)) == f"['Mine.\\n'] {lessons}\n"
