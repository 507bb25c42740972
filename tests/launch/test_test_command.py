"""`manage.py test`: which tests run, and what is started for them."""

import re
import shutil
import subprocess
import sys
from types import SimpleNamespace

import pytest

from academy.operations.testing.pytest_durations import recorded_seconds
from academy.operations.testing.test_run import named_paths, needs_servers
from tests.conftest import pytest_collection_modifyitems

SAMPLE = """
import pytest
pytestmark = pytest.mark.slow
def test_slow(): pass
@pytest.mark.quick
def test_quick(): pass
@pytest.mark.quick
@pytest.mark.parametrize("n", [pytest.param(1, marks=pytest.mark.soak)])
def test_soak(n): pass
"""


@pytest.mark.parametrize(
    ("arguments", "needed"),
    [
        ([], True),
        (["-k", "labs"], True),
        (["tests/engine", "-q"], False),
        (["labs/catalog/raft", "tests/parts/test_balancer.py::test_one", "-k", "tests"], False),
        (["tests/engine", "tests/web"], True),
    ],
)
def test_servers_are_started_unless_only_pure_tests_are_named(arguments, needed):
    assert needs_servers(named_paths(arguments)) == needed


@pytest.mark.slow
def test_engine_tests_run_without_servers_or_a_browser(manage):
    code, said = manage("test", "--", "tests/engine/test_placement.py", "-q", PATH="", CHROMIUM="")
    assert code == 0 and " passed" in said, said


@pytest.mark.slow
@pytest.mark.parametrize("tier", ["quick", "slow", "soak"])
def test_each_test_is_in_one_tier(tier, tmp_path, checkout):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    done = subprocess.run(
        [
            sys.executable,
            "-m",
            "pytest",
            "-p",
            "academy.operations.testing.pytest_tiers",
            "--co",
            "-q",
        ],
        cwd=tmp_path,
        env={
            "ACADEMY_TEST_TIERS": tier,
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
            "PYTHONPATH": str(checkout),
        },
        capture_output=True,
        text=True,
    )
    assert re.findall(r"::test_([a-z]+)", done.stdout) == [tier], done.stdout + done.stderr


# Makes each phase of a test last as many seconds as the number in its name.
CLOCK = """
import pytest
@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    report.duration = int(item.name.removeprefix("test_"))
    return report
"""


def test_a_run_on_two_processes_leaves_the_durations_of_its_files(tmp_path, checkout, monkeypatch):
    (tmp_path / "conftest.py").write_text(CLOCK)
    (tmp_path / "test_a.py").write_text("def test_5(): pass")
    (tmp_path / "test_b.py").write_text("def test_3(): pass\ndef test_4(): pass")
    plug_ins = ["-p", "xdist.plugin", "-p", "academy.operations.testing.pytest_durations"]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", *plug_ins, "-n", "2"],
        cwd=tmp_path,
        env={
            "ACADEMY_TEST_TIERS": "slow",
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
            "PYTHONPATH": str(checkout),
        },
        capture_output=True,
        text=True,
    )
    assert "21 s  test_b.py\n   15 s  test_a.py\n   36 s  in all" in done.stdout, done.stderr

    shutil.copytree(tmp_path / ".durations", tmp_path / "tests/durations")
    monkeypatch.setenv("ACADEMY_TEST_TIERS", "quick slow")
    assert recorded_seconds(tmp_path) == {"test_b.py": 21, "test_a.py": 15}


def test_long_files_start_first_and_files_with_a_browser_last(tmp_path, monkeypatch):
    monkeypatch.setenv("ACADEMY_TEST_TIERS", "slow")
    (tmp_path / "tests/durations").mkdir(parents=True)
    (tmp_path / "tests/durations/slow.txt").write_text("90 s page\n40 s long\n2 s short\n")
    items = [
        SimpleNamespace(path=file, nodeid=f"{file}::test", fixturenames=fixtures)
        for file, fixtures in [
            ("new-page", ["playwright"]),
            ("page", ["playwright"]),
            ("new", []),
            ("short", []),
            ("long", []),
        ]
    ]
    pytest_collection_modifyitems(SimpleNamespace(rootpath=tmp_path), items)
    assert [one.path for one in items] == ["long", "short", "new", "page", "new-page"]
