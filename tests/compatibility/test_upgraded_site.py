"""A site of an earlier release is upgraded in the middle of a term, and loses nothing."""

import json
import os
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from academy.runtime.paths import ROOT
from tests.compatibility.conftest import MADE_LAST
from tests.compatibility.kept_rows import count_kept_rows
from tests.launch.conftest import new_database

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
NEW = HERE / "made_with_7ac5106"
TERM = json.loads((MADE_LAST / "expected.json").read_text(encoding="utf-8"))
PLANNED = HERE / "made_with_ece786c4"
PLAN = json.loads((PLANNED / "expected.json").read_text(encoding="utf-8"))
TEST_CLIENT = "from django.test.utils import setup_test_environment; setup_test_environment()"


def site_on(database_url, folder, **variables):
    """Runs `manage.py` of a checkout on this database; gives what it printed."""
    (folder / "local").mkdir()
    own = {"DATABASE_URL": database_url, "ACADEMY_LOCAL": str(folder / "local"), **variables}

    def run(checkout, *arguments):
        command = [sys.executable, checkout / "manage.py", *arguments]
        environment = {**os.environ, **own, "ACADEMY_PYTHON": "system", "LOG_LEVEL": "ERROR"}
        done = subprocess.run(command, env=environment, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run


@pytest.fixture
def site(empty_database, tmp_path):
    return site_on(empty_database, tmp_path)


def ask(site, checkout, module="upgraded_site", **questions):
    """The answers of functions in a module of this folder."""
    asked = ", ".join(f"{name}={call}" for name, call in questions.items())
    script = f"{TEST_CLIENT}\nfrom tests.compatibility.{module} import *\nreport({asked})"
    return json.loads(site(checkout, "shell", "-v0", "-c", script).partition("REPORT")[2])


def assert_nothing_is_lost(site, checkout, labs):
    found = ask(
        site,
        checkout,
        runs="watch()",
        regraded="regrade()",
        predictions="predictions()",
        open="finish_open_attempt()",
        appeal="appeal()",
    )
    assert labs <= {lab for lab, _ in found["runs"]}
    assert [lab for lab, is_whole in found["runs"] if not is_whole] == []
    assert found["regraded"] and [one for one in found["regraded"] if one[1]] == []
    assert found["predictions"] and all(found["predictions"])
    assert found["open"] == {lab: [True, True, 1] for lab in labs}
    assert found["appeal"] == [[200, 404]] * len(labs)
    return found


def test_a_site_of_6c0907c(site):
    site(ROOT, "restore", HERE / "made_with_6c0907c/attempts.backup")
    assert_nothing_is_lost(site, ROOT, {"raft", "sharding", "caching"})


PAGES = """pages(
    "alice", "/runs/", "/exercises/broadcast/", "/exercises/echo/versions/", "/studio/",
    *(f"/attempts/{one.pk}/" for one in Attempt.objects.filter(user__username="alice")),
    *(f"/studio/designs/{one.pk}/" for one in Design.objects.filter(item=None)),
)"""


def test_a_site_of_7ac5106_whose_own_lab_is_removed_afterwards(site, extended_checkout):
    site(extended_checkout, "restore", NEW / "site.backup")
    labs = {"raft", "sharding", "caching", "autoscale", "bakery"}
    found = assert_nothing_is_lost(site, extended_checkout, labs)
    kinds = {"studio", "gossip", "locks", "exercise-broadcast", "bug-double-charge"}
    assert kinds <= {lab for lab, _ in found["runs"]}
    assert ask(site, extended_checkout, broken=PAGES)["broken"] == []

    site(extended_checkout, "prepare", "--without-static", "--quick")
    found = ask(site, ROOT, runs="watch(lab='bakery')", regraded="regrade(dealt__lab='bakery')")
    assert found["runs"] and all(is_whole for _, is_whole in found["runs"])
    assert found["regraded"] and not any(differs for _, differs in found["regraded"])


@pytest.mark.parametrize(("made", "slug"), [(NEW, "bakery"), (MADE_LAST, "ferry")])
def test_a_file_of_an_own_lab_plays_on_the_engine_that_made_it(made, slug, site, extended_checkout):
    expected = json.loads((made / "runs/expected.json").read_text())[slug]["digest"]
    options = (made / f"runs/{slug}.json", "--until", "6s", "--digest")
    assert site(extended_checkout, "replay", *options) == f"{expected}\n"


@pytest.fixture(scope="module")
def term(extended_checkout, tmp_path_factory):
    """What `upgraded_term.py` finds on the site of 50c7fcea, which is restored only once."""
    with new_database() as url:
        site = site_on(url, tmp_path_factory.mktemp("term"))
        site(extended_checkout, "restore", MADE_LAST / "site.backup")
        count_kept_rows(MADE_LAST / "site.backup", url)
        return ask(site, extended_checkout, "upgraded_term", term="survey()")["term"]


@pytest.mark.parametrize("subject", TERM)
def test_a_site_of_50c7fcea_keeps_its(subject, term):
    assert not isinstance(term[subject], str), term[subject]  # a traceback
    assert term[subject] == TERM[subject]


@pytest.fixture(scope="module")
def plan(tmp_path_factory):
    """What `upgraded_plan.py` finds on the site of ece786c4, which is restored only once."""
    backup = PLANNED / "site.backup"
    with zipfile.ZipFile(backup) as archive:
        key = archive.read("secret_key").decode()  # tokens, like sessions, end with another one
    variables = {"SECRET_KEY": key, "LESSONS_DIR": str(PLANNED / "checkout/lessons")}
    with new_database() as url:
        site = site_on(url, tmp_path_factory.mktemp("plan"), **variables)
        site(ROOT, "restore", backup)
        count_kept_rows(backup, url)
        return ask(site, ROOT, "upgraded_plan", plan="survey()")["plan"]


@pytest.mark.parametrize("subject", PLAN)
def test_a_site_of_ece786c4_keeps_its(subject, plan):
    assert not isinstance(plan[subject], str), plan[subject]  # a traceback
    assert plan[subject] == PLAN[subject]


@pytest.mark.parametrize(
    ("release", "module"),
    [
        ("0.4.0", "upgraded_exam"),
        ("0.5.0", "upgraded_room"),
        ("0.6.0", "upgraded_course"),
        ("0.7.0", "upgraded_slides"),
    ],
)
def test_a_site_keeps_what_was_new_in_its_release(release, module, site, empty_database):
    made = HERE / f"made_with_{release}"
    site(ROOT, "restore", made / "site.backup")
    count_kept_rows(made / "site.backup", empty_database)
    expected = json.loads((made / "expected.json").read_text(encoding="utf-8"))
    assert ask(site, ROOT, module, found="survey()")["found"] == expected
