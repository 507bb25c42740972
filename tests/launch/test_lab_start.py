"""`manage.py start-lab FOLDER`, and the tutorial that begins with it.

`.ci/run` also checks the untouched starter with `test-lab`, from an installed package.
"""

import os
import re
import shlex
import subprocess
import sys

import pytest

from academy.operations import lab_start
from academy.operations.launch.errors import LaunchError
from academy.runtime.paths import ROOT

TUTORIAL = (ROOT / "docs" / "extending" / "tutorial.md").read_text(encoding="utf-8")
BLOCK = re.compile(r"^(?:(Replace|Create) `(\S+)`:\n\n)?```(\w+)\n(.*?)^```$", re.M | re.S)
CHECK_LESSON = """
import django, pathlib
django.setup()
from lessons.content import references, text
from lessons.course import embeds
parsed = text.parse(pathlib.Path("my_lessons/9.1.md").read_text())
print([part.kind for part in parsed.parts], references.check(parsed, embeds.find_lab_info, {}))
"""


def test_the_starter_is_short_and_has_the_name_of_its_folder(tmp_path, capsys):
    folder = tmp_path / "my labs" / "two_phase"
    assert lab_start.main([str(folder)]) == 0
    source = "".join(file.read_text() for file in folder.rglob("*.*"))
    assert source.count("\n") <= 150
    assert 'title="Two phase"' in source
    assert "from labs.catalog.two_phase import LAB" in source
    assert "starter" not in source.lower()
    printed = capsys.readouterr().out
    assert "open /labs/two-phase/" in printed
    assert f"LABS_DIR='{folder.parent}' python3 manage.py up" in printed


@pytest.mark.parametrize(
    ("name", "refusal"),
    [
        ("mine", "already exists"),
        ("mine/notes.txt", "already exists"),
        ("mine/notes.txt/paxos", "is a file"),
        ("new/Two-Phase", "as in two_phase."),
        ("new/2pc", "Begin with a letter"),
        ("new/käse", "as in two_phase_commit."),
        ("new/" + "x" * 41, "at most 40"),
        ("new/import", "is a keyword"),
        ("new/raft", "already uses the name raft"),
        ("new/etcd", "already uses the name etcd"),
    ],
)
def test_an_existing_folder_or_a_bad_name_is_refused_and_nothing_is_written(
    tmp_path, name, refusal
):
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine" / "notes.txt").write_text("Keep this.")
    with pytest.raises(LaunchError, match=re.escape(refusal)):
        lab_start.main([str(tmp_path / name)])
    assert sorted(path.name for path in tmp_path.rglob("*")) == ["mine", "notes.txt"]


@pytest.mark.full
def test_the_tutorial_builds_a_lab_that_passes_its_checks_and_a_lesson_that_shows_it(
    manage, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    commands = []
    for verb, name, language, source in BLOCK.findall(TUTORIAL):
        if language == "sh":
            commands += [shlex.split(line) for line in source.splitlines()]
            if "start-lab" in source:
                assert manage(*commands[0][1:])[0] == 0
            continue
        file = tmp_path / name
        assert file.exists() == (verb == "Replace"), name
        file.parent.mkdir(exist_ok=True)
        file.write_text(source, encoding="utf-8")
    *_, test_lab, up = commands

    code, printed = manage(*test_lab[1:], ACADEMY_TEST_TIERS="slow")
    assert "holds  Without the key an early retry charges twice\n" in printed
    assert code == 0, printed

    folders = dict(word.split("=") for word in up if "=" in word)
    environment = os.environ | folders | {"PYTHONPATH": str(ROOT)}
    checked = subprocess.check_output([sys.executable, "-c", CHECK_LESSON], env=environment)
    assert checked.decode() == "['prose', 'lab', 'guide'] []\n"
