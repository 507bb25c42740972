"""`manage.py test-lab FOLDER`, on the lab that somebody wrote for commit 6c0907c."""

import shutil

import pytest

from academy.runtime.paths import ROOT
from tests.faulty_lab import C_LOOP, LOOP, write_lab

pytestmark = pytest.mark.slow

MADE = ROOT / "tests" / "compatibility" / "made_with_6c0907c" / "checkout" / "labs" / "catalog"


@pytest.fixture
def lab(tmp_path):
    (tmp_path / "beside").mkdir()
    (tmp_path / "beside" / "__init__.py").write_text("raise SystemExit('not asked for')")
    return shutil.copytree(MADE / "notebook", tmp_path / "notebook")


@pytest.mark.full
def test_it_says_what_holds_of_every_lab_and_of_this_one(manage, lab):
    code, said = manage("test-lab", lab)
    assert "holds  Every pointer in a definition resolves\n" in said
    assert "holds  Without a rule that can be turned off its checker fires (sync_first)\n" in said
    assert "holds  A keeper that stops is missed and comes back\n" in said
    assert "raft" not in said
    assert said.endswith("21 checks hold, 0 fail.\n")
    assert code == 0


def test_it_says_what_does_not_hold_and_ends_with_1(manage, lab):
    definition = lab / "switches.py"
    definition.write_text(definition.read_text().replace("exposed_by=", "exposed_by='x' or "))
    shutil.rmtree(lab / "tests")
    code, said = manage("test-lab", lab)
    assert "fails  Without a rule that can be turned off its checker fires (sync_first)\n" in said
    assert said.endswith("9 checks hold, 1 fail.\n")
    assert code == 1


@pytest.mark.full
def test_a_lab_that_cannot_be_imported_is_told_by_file_and_line(manage, lab):
    (lab / "node.py").write_text("import msgspec\n1 / 0\n")
    code, said = manage("test-lab", lab)
    fault = f"{lab}/node.py, line 2: ZeroDivisionError: division by zero"
    assert said == f"manage.py test-lab: {fault}\n"
    assert code == 1


@pytest.mark.full
def test_a_folder_without_a_lab_and_a_taken_name_are_refused(manage, lab, tmp_path):
    assert "is not a lab. " in manage("test-lab", tmp_path)[1]
    assert (
        "The project already has a lab raft" in manage("test-lab", lab.rename(tmp_path / "raft"))[1]
    )


@pytest.mark.full
@pytest.mark.parametrize(("place", "fault"), [("click", LOOP), ("later", C_LOOP)], ids=["py", "c"])
def test_a_loop_is_reported_by_file_and_line(manage, tmp_path, place, fault):
    line = write_lab(tmp_path / "spin", place, fault)
    code, said = manage("test-lab", tmp_path / "spin")
    assert said.endswith(f"The code of the lab spin used too much processor time in {line}\n")
    assert code == 1


@pytest.mark.full
def test_a_loop_that_hypothesis_finds_is_not_shrunk(manage, tmp_path):
    tries = tmp_path / "tries"
    note_try = f"with open({str(tries)!r}, 'a') as file: file.write('x')"
    line = write_lab(tmp_path / "spin", "later", f"{note_try}\n{LOOP}")
    assert manage("test-lab", tmp_path / "spin")[1].endswith(f"{line}\n")
    assert tries.read_text() == "x"
