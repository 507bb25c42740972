"""pytest and `manage.py test`: which tests run, and what is started for them."""

import os
import re
import shutil
import subprocess
import sys
from argparse import ArgumentTypeError, Namespace
from collections import Counter
from types import SimpleNamespace

import pytest
import yaml

from academy.operations.testing.ci_report import describe_growth, describe_tests
from academy.operations.testing.pytest_durations import recorded_seconds
from academy.operations.testing.pytest_parts import parse_part
from academy.operations.testing.pytest_site import list_needs
from academy.operations.testing.pytest_tiers import FLAGS, choose_tiers

SAMPLE = """
import pytest
def test_unmarked(): pass
@pytest.mark.quick
class TestQuick:
    def test_quick(self): pass
    @pytest.mark.slow
    def test_slow(self): pass
    @pytest.mark.parametrize(
        "lab", [pytest.param(lab, marks=pytest.mark.full) for lab in ("raft", "geo")]
    )
    def test_full(self, lab): pass
@pytest.mark.full
class TestFull:
    def test_further(self): pass
    @pytest.mark.slow
    def test_sample(self): pass
"""


PROBES = """
import os, psycopg, pytest, redis
from django.conf import settings

def test_without_servers():
    with pytest.raises(psycopg.OperationalError, match="refused"):
        psycopg.connect(os.environ["DATABASE_URL"])
    assert settings.REDIS_CHUNKS_URL != os.environ["OUTER_REDIS"]
    assert "CELERY_BROKER_URL" not in os.environ
    assert not os.environ.get("FAIL")

@pytest.mark.needs("servers")
def test_with_servers():
    assert os.environ["DATABASE_URL"] != os.environ["OUTER_DATABASE"]
    psycopg.connect(os.environ["DATABASE_URL"]).close()
    assert redis.Redis.from_url(settings.REDIS_CHUNKS_URL).ping()
    assert (settings.STATIC_ROOT / "staticfiles.json").exists()
"""


@pytest.fixture
def run_pytest(tmp_path, checkout):
    """Plain pytest with the project's settings. This run's servers stand for a running site's."""
    outer = {
        "OUTER_DATABASE": os.environ["DATABASE_URL"],
        "OUTER_REDIS": os.environ["REDIS_CHUNKS_URL"],
        "CELERY_BROKER_URL": os.environ["REDIS_BROKER_URL"],
    }

    def run(source, *arguments, **environment):
        (tmp_path / "test_sample.py").write_text(source)
        options = ["-c", checkout / "pyproject.toml", "--rootdir", tmp_path, "-v", "."]
        done = subprocess.run(
            [sys.executable, "-m", "pytest", *options, *arguments],
            cwd=tmp_path,
            env=os.environ | outer | environment,
            capture_output=True,
            text=True,
        )
        return done.stdout + done.stderr

    return run


@pytest.mark.full
def test_pytest_repeats_the_last_failure_and_starts_no_servers_for_the_other_tests(run_pytest):
    assert "1 failed, 1 deselected" in run_pytest(PROBES, "-k", "without", FAIL="1")
    output = run_pytest(PROBES, "--lf")
    assert "test_without_servers PASSED" in output and "test_with_servers" not in output


@pytest.mark.full
def test_pytest_starts_its_own_servers_for_a_test_in_a_worker(run_pytest):
    output = run_pytest(PROBES, "-k", "with_servers", "-n", "1")
    assert "1 passed" in output, output


# A machine on which PgBouncer is missing and cannot be installed.
WITHOUT_PGBOUNCER = """
from dataclasses import replace
import pytest
from academy.operations.testing.needs import NEEDS
NEEDS["pgbouncer"] = replace(NEEDS["pgbouncer"], find=lambda: None, install=lambda: None)

@pytest.mark.needs("pgbouncer")
def test_pooler(): raise AssertionError
def test_other(): pass
"""


@pytest.mark.full
def test_a_test_that_cannot_run_is_listed_with_its_remedy_and_fails_in_ci(run_pytest):
    remedy = "Needs PgBouncer. To enable: sudo apt-get install pgbouncer"
    output = run_pytest(WITHOUT_PGBOUNCER, ACADEMY_TEST_REQUIRE_ALL="")
    assert f"    1 in test_sample.py\n{remedy}\n" in output and "1 passed, 1 skipped" in output
    output = run_pytest(WITHOUT_PGBOUNCER, ACADEMY_TEST_REQUIRE_ALL="1")
    assert remedy in output and "1 passed, " in output and " 1 error in " in output


HANGS = """
import threading
import pytest
from academy.operations.testing import pytest_hangs

@pytest.fixture
def stuck_page():
    yield
    threading.Event().wait(120)

def test_page(stuck_page):
    pytest_hangs.TIMEOUT_S = 0.5
    pytest.fail("The page did not answer.")
"""


@pytest.mark.full
def test_a_run_ends_with_its_failures_when_a_teardown_hangs(run_pytest):
    output = run_pytest(HANGS, "-n1", "--dist=loadfile")
    assert "line 9 in stuck_page" in output
    assert "crashed while running 'test_sample.py::test_page'" in output
    assert "Failed: The page did not answer." in output and "replacing" not in output


def test_the_workflow_runs_every_stage_of_ci(checkout):
    stages = re.search(r"^stages=\((.*)\)", (checkout / ".ci/run").read_text(), re.MULTILINE)[1]
    workflow = yaml.safe_load((checkout / ".github/workflows/ci.yml").read_text())
    matrix = workflow["jobs"]["stage"]["strategy"]["matrix"]
    assert [*matrix["stage"], "slow"] == stages.split()
    count = len(matrix["include"])
    parts = [{"stage": "slow", "part": f"{number + 1}/{count}"} for number in range(count)]
    assert matrix["include"] == parts


@pytest.mark.parametrize(
    ("file", "fixtures", "needs"),
    [
        ("labs/catalog/raft/tests/test_raft.py", [], set()),
        ("labs/catalog/raft/tests/test_raft.py", ["django_db_setup"], {"servers", "database"}),
        ("tests/engine/test_engine.py", [], set()),
        ("tests/web/site/test_pages.py", [], {"servers"}),
        ("tests/new/test_new.py", ["playwright"], {"servers", "chromium"}),
    ],
)
def test_needs_follow_from_the_folder_and_the_fixtures(file, fixtures, needs, checkout):
    item = SimpleNamespace(
        path=checkout / file,
        fixturenames=fixtures,
        iter_markers=lambda name: [],
        get_closest_marker=lambda name: None,
    )
    assert list_needs(item) == needs


@pytest.mark.parametrize(
    ("options", "tiers"),
    [
        ({}, "quick"),
        ({"file_or_dir": ["tests/web"]}, "quick slow"),
        ({"keyword": "raft"}, "quick slow"),
        ({"lf": True}, "quick slow"),
        ({"file_or_dir": ["tests/web"], "tiers": "slow"}, "slow"),
    ],
)
def test_selected_tests_run_whether_they_are_quick_or_slow(options, tiers):
    assert choose_tiers(Namespace(**{"tiers": None} | options)) == tiers


@pytest.mark.full
def test_engine_tests_run_without_servers_or_a_browser(manage):
    code, said = manage("test", "--", "tests/engine/test_placement.py", "-q", PATH="", CHROMIUM="")
    assert code == 0 and " passed" in said, said


@pytest.fixture
def run_tiers(tmp_path, checkout):
    """Runs the sample with only the plug-ins that choose tests. Returns those, and the output."""
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    names = ("tiers", "durations", "order", "parts", "cases")
    plug_ins = [f"-pacademy.operations.testing.pytest_{name}" for name in names]

    def run(tiers, *arguments):
        output = subprocess.check_output(
            [sys.executable, "-m", "pytest", *plug_ins, "-q", "-rp", *arguments],
            cwd=tmp_path,
            env={
                "ACADEMY_TEST_TIERS": tiers,
                "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
                "PYTHONPATH": str(checkout),
            },
            text=True,
        )
        return re.findall(r"PASSED .*::test_(\S+)", output), output

    return run


def test_a_test_is_in_ci_unless_it_asks_for_another_tier(run_tiers):
    assert run_tiers("slow")[0] == ["unmarked", "slow", "sample"]
    assert run_tiers(FLAGS["--ci"][0])[0] == ["unmarked", "quick", "slow", "sample"]
    assert len(run_tiers(FLAGS["--full"][0])[0]) == 7


def test_a_quick_run_imports_only_files_with_quick_tests_and_names_the_other_tiers(
    run_tiers, tmp_path
):
    (tmp_path / "test_other.py").write_text("raise ImportError")
    passed, output = run_tiers("quick")
    assert passed == ["quick"]
    assert "the rest of CI: python3 manage.py test --slow\n" in output
    assert "every further case: python3 manage.py test --full\n" in output


def test_a_quick_test_that_a_quick_run_would_miss_is_refused(run_tiers, tmp_path):
    (tmp_path / "test_other.py").write_text(
        "from pytest import mark as m\n@m.quick\ndef test_a(): ..."
    )
    with pytest.raises(subprocess.CalledProcessError) as refusal:
        run_tiers("slow")
    assert refusal.value.returncode == pytest.ExitCode.USAGE_ERROR


def test_the_full_cases_of_one_lab_can_join_a_run(run_tiers):
    assert run_tiers("quick", "--full-cases=test_sample.py=raft")[0] == ["quick", "full[raft]"]


def test_parts_share_out_the_files_by_their_durations(run_tiers, tmp_path):
    for name in "ab":
        (tmp_path / f"test_{name}.py").write_text(f"def test_{name}(): pass")
    (tmp_path / "tests/durations").mkdir(parents=True)
    (tmp_path / "tests/durations/slow.txt").write_text("90 s test_b.py\n40 s test_a.py\n")
    assert run_tiers("slow", "--part=1/2")[0] == ["b"]
    assert run_tiers("slow", "--part=2/2")[0] == ["a", "unmarked", "slow", "sample"]


@pytest.mark.parametrize("text", ["0/2", "3/2", "2", "a/b"])
def test_a_part_that_does_not_exist_is_refused(text):
    with pytest.raises(ArgumentTypeError, match="write 2/6"):
        parse_part(text)


def test_the_workflow_runs_every_part_of_the_full_tier(checkout):
    job = yaml.safe_load((checkout / ".github/workflows/ci.yml").read_text())["jobs"]["full"]
    parts = job["strategy"]["matrix"]["part"]
    assert parts == [f"{number + 1}/{len(parts)}" for number in range(len(parts))]


# Makes each phase of a test last as many seconds as the number in its name.
CLOCK = """
import pytest
@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    report.duration = int(item.name.removeprefix("test_"))
    return report

from academy.operations.testing import pytest_durations
seconds = []
pytest_durations.perf_counter = lambda: sum(seconds)
@pytest.fixture(autouse=True)
def costly():
    seconds.append(2)
    yield
    seconds.append(5)
"""


@pytest.mark.full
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
    assert (tmp_path / ".durations/fixtures.txt").read_text() == "   21 s  costly in conftest\n"

    shutil.copytree(tmp_path / ".durations", tmp_path / "tests/durations")
    monkeypatch.setenv("ACADEMY_TEST_TIERS", "quick slow")
    assert recorded_seconds(tmp_path) == {"test_b.py": 21, "test_a.py": 15}


@pytest.mark.full
@pytest.mark.parametrize(
    ("tiers", "arguments", "is_whole"),
    [
        ("slow", (), True),
        ("slow", ("-k", "unmarked"), False),
        ("slow", ("--part=1/2",), False),
        ("slow", ("test_sample.py",), False),
        ("quick slow full", (), False),
    ],
)
def test_only_a_whole_tier_leaves_its_durations(run_tiers, tmp_path, tiers, arguments, is_whole):
    assert run_tiers(tiers, *arguments)[0]
    assert (tmp_path / ".durations/slow.txt").exists() == is_whole


def test_a_slower_machine_does_not_count_as_growth():
    recorded = Counter(same=90, grown=10, gone=50)
    heading, *files = describe_growth(Counter(same=160, grown=40, added=30), recorded)
    assert "2.00 of their recorded time" in heading
    assert files == ["   +30 s, to 30 s  added (new)", "   +20 s, to 40 s  grown"]


@pytest.fixture
def files(tmp_path):
    """Two tests in each file. The one that takes longest has a browser."""
    (tmp_path / "test_sample.py").unlink()
    (tmp_path / "conftest.py").write_text("import pytest\n@pytest.fixture\ndef playwright(): pass")
    for name in ("a", "b", "c", "page"):
        fixtures = "playwright" * (name == "page")
        tests = (f"def test_{name}_{number}({fixtures}): pass" for number in (1, 2))
        (tmp_path / f"test_{name}.py").write_text("\n".join(tests))
    (tmp_path / "tests/durations").mkdir(parents=True)
    (tmp_path / "tests/durations/slow.txt").write_text(
        "90 s test_page.py\n40 s test_c.py\n2 s test_b.py\n"
    )


def test_long_files_start_first_and_files_with_a_browser_last(run_tiers, files):
    assert " ".join(run_tiers("slow")[0]) == "c_1 c_2 b_1 b_2 a_1 a_2 page_1 page_2"


def test_a_seed_shuffles_the_files_and_their_tests(run_tiers, files):
    assert " ".join(run_tiers("slow", "--shuffle=3")[0]) == "b_2 b_1 a_1 a_2 c_1 c_2 page_2 page_1"


@pytest.mark.full
def test_the_full_tier_is_shuffled_and_prints_the_seed_that_repeats_its_order(run_tiers, files):
    passed, output = run_tiers("quick slow full", "-pxdist.plugin", "-n1")
    seed = re.search(r"To repeat it, add: --shuffle (\d+)", output)[1]
    assert len(passed) == 8 and run_tiers("slow", "--shuffle", seed)[0] == passed


def test_the_closing_line_counts_the_tests_of_all_runs(run_tiers, tmp_path):
    for tier in ("quick", "slow"):
        run_tiers(tier, "--tally=tally", "-pxdist.plugin", "-n1")
    outcomes = Counter((tmp_path / "tally").read_text().split()) + Counter(failed=1, error=1)
    assert describe_tests(outcomes) == "tests: 4 passed, 2 failed, 0 skipped"
