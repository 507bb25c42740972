"""`manage.py test --changed`: what it selects, and that tests/areas.toml is complete."""

import re
import subprocess
import sys

import pytest

from academy.operations.launch.errors import LaunchError
from academy.operations.testing import areas, changed, checks
from academy.operations.testing.pytest_cases import is_case_of
from academy.runtime.paths import ROOT

pytestmark = pytest.mark.quick
# It also matches in a string, since some tests hand a script to another process.
IMPORT_OF_A_TEST = re.compile(
    r"^ *(from [\w.]+ import \([^)]*|(from|import) [\w., ]*)\btest_\w+", re.MULTILINE
)


def select(*files):
    return areas.select_tests(reason for file in files for reason in areas.find_reasons(file))


@pytest.fixture(scope="module")
def project_files():
    """Found without git, since a copy of the checkout may have no history."""
    folders = ("academy", "deploy", "docs", "labs", "lessons", "static", "templates", "tests")
    paths = (path for folder in folders for path in (ROOT / folder).rglob("*") if path.is_file())
    names = (path.relative_to(ROOT).as_posix() for path in paths)
    return [name for name in names if "/__pycache__/" not in name and "/." not in name]


def test_every_file_is_in_an_area(project_files):
    unknown = [file for file in project_files if areas.find_reasons(file) == [areas.UNKNOWN]]
    assert unknown == [], f"Add these to the paths of an area in {areas.TABLE}."


def test_every_test_file_is_selected_by_an_area(project_files):
    sources = (file for file in project_files if not file.startswith("tests/"))
    reasons = {reason for file in sources for reason in areas.find_reasons(file)}
    selected = areas.select_tests(one for one in reasons if one.tests != areas.EVERYTHING)
    missing = [file for file in project_files if areas.is_test_file(file) and file not in selected]
    assert missing == [], f"Add these to the tests of an area in {areas.TABLE}."


def test_nothing_imports_a_test_file(project_files):
    """A changed test file selects only itself. The scripts in made_with_* ran on old releases."""
    code = (file for file in project_files if file.endswith(".py") and "/made_with_" not in file)
    tests = (file for file in code if "tests" in file.split("/"))
    importers = [file for file in tests if IMPORT_OF_A_TEST.search((ROOT / file).read_text())]
    assert importers == [], "Move what they share into a plain module or a conftest.py."


@pytest.mark.parametrize("area", areas.read_areas(), ids=lambda area: area.name)
def test_an_area_names_only_what_exists(area):
    globs = [path.replace("{name}", "*") for path in area.paths]
    stale = [glob for glob in globs if not (any(ROOT.glob(glob)) or any(ROOT.glob(f"*/{glob}")))]
    tests = [test.partition("[")[0].replace("{name}", "*") for test in area.tests]
    assert stale + [test for test in tests if not areas.expand(test)] == []


def test_a_lab_selects_its_own_tests_and_its_cases_of_the_shared_ones():
    tests = select("labs/catalog/tickets/node.py", "labs/catalog/locks/lab.py")
    assert tests["labs/catalog/tickets/tests/test_tickets.py"] == set()
    assert tests["tests/engine/test_every_lab.py"] == {"tickets", "locks"}
    assert not any(file.startswith(("labs/catalog/raft", "tests/browser")) for file in tests)


def test_only_changed_content_brings_its_cases_of_the_full_tier():
    def list_cases(file):
        return changed.list_full_cases(areas.find_reasons(file))

    guides = "--full-cases=tests/player/test_lesson_guides.py"
    assert f"{guides}=raft" in list_cases("labs/catalog/raft/node.py")
    assert f"{guides}=8.5" in list_cases("lessons/text/8.5.md")
    assert list_cases("static/player/player.js") == []


def test_a_file_that_one_area_needs_whole_is_not_narrowed_by_another():
    tests = select("labs/catalog/tickets/node.py", "labs/engine/simulation.py")
    assert tests["tests/engine/test_every_lab.py"] == set()


@pytest.mark.parametrize("file", ["notes.txt", "academy/new_app/views.py", "academy/settings.py"])
def test_an_unknown_or_central_file_selects_everything(file):
    assert set(select(file)) == {*areas.expand("labs"), *areas.expand("tests")}


def test_a_test_file_selects_itself_and_shared_test_code_its_folder():
    assert set(select("tests/parts/test_cache.py")) == {
        "tests/parts/test_cache.py",
        areas.TABLE_TEST,
    }
    assert set(select("tests/parts/test_deleted.py")) == {areas.TABLE_TEST}
    assert set(select("tests/web/lti/conftest.py")) == set(areas.expand("tests/web/lti"))


@pytest.mark.parametrize(
    ("case", "name", "expected"),
    [
        ("[request-path-7]", "request_path", True),
        ("[6c0907c/raft]", "raft", True),
        ("[8.1-balancing-lb]", "8.1", True),
        ("[8.10-access-keys]", "8.1", False),
        ("[locks-draft]", "raft", False),
        ("", "raft", False),
    ],
)
def test_a_case_belongs_to_the_name_that_is_a_whole_word_of_its_id(case, name, expected):
    assert is_case_of(f"tests/test_raft.py::test_raft{case}", name) == expected


def test_checks_are_chosen_by_the_files_that_they_read():
    def choose(file):
        return {check.name for check in checks.select_checks([file])}

    assert choose("static/js/dates.js") == {
        "JavaScript",
        "new JavaScript has types",
        "types of JavaScript",
    }
    assert choose("tests/tiers.py") == {"lint", "format"}
    assert choose("academy/lti/models.py") >= {"layers", "types", "migrations are complete"}


def test_changed_files_are_committed_edited_moved_or_untracked(tmp_path):
    def git(*arguments):
        identity = ["-c", "user.name=Alice", "-c", "user.email=alice@example.org"]
        subprocess.run(["git", *identity, *arguments], cwd=tmp_path, check=True)

    def commit(*names):
        for name in names:
            (tmp_path / name).write_text(f"{name}\nignored\n")
        git("add", "--all")
        git("commit", "--quiet", "--no-gpg-sign", "--message", "Add files")

    git("init", "--quiet", "--initial-branch", "main")
    commit(".gitignore", "edited", "moved", "same")
    git("branch", "work")
    commit("only on main")
    git("switch", "--quiet", "work")
    commit("committed")
    git("mv", "moved", "renamed")
    for name in ("edited", "ignored", "new é"):
        (tmp_path / name).write_text("changed")

    uncommitted = ["edited", "moved", "new é", "renamed"]
    assert changed.list_changed_files("HEAD", tmp_path) == uncommitted
    assert changed.list_changed_files("main", tmp_path) == ["committed", *uncommitted]
    with pytest.raises(LaunchError, match="cannot compare this checkout with nowhere"):
        changed.list_changed_files("nowhere", tmp_path)


@pytest.mark.parametrize(
    ("check_code", "pytest_code", "verdict"),
    [(0, 0, "Passed"), (1, 0, "FAILED: lint "), (0, 1, "FAILED: tests "), (1, 2, "lint, tests ")],
)
def test_the_verdict_names_what_failed(check_code, pytest_code, verdict, monkeypatch, capsys):
    def exit_with(code):
        return [sys.executable, "-S", "-c", f"raise SystemExit({code})"]

    monkeypatch.setattr(changed, "list_changed_files", lambda ref: ["academy/lti/grades.py"])
    monkeypatch.setattr(checks, "CHECKS", [checks.Check("lint", exit_with(check_code), ("*.py",))])
    code = changed.run_changed("HEAD", exit_with(pytest_code), dry_run=False)
    output = capsys.readouterr().out
    assert code == int(verdict != "Passed")
    assert "Area: LTI\n  changed  academy/lti/grades.py\n  tests    tests/web/lti\n" in output
    assert verdict in output.splitlines()[-1]
