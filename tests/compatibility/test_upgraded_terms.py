"""A site is upgraded in the middle of a term, and loses nothing."""

import json
import zipfile
from pathlib import Path

import pytest

from academy.runtime.paths import ROOT
from tests.compatibility.conftest import MADE_LAST
from tests.compatibility.kept_rows import count_kept_rows
from tests.compatibility.restored_site import ask, site_on
from tests.launch.conftest import new_database

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
TERM = json.loads((MADE_LAST / "expected.json").read_text(encoding="utf-8"))
ARCHIVE_OWN_LABS = "from labs.runs.versions import archive_own_labs; archive_own_labs()"
PLANNED = HERE / "made_with_ece786c4"
PLAN = json.loads((PLANNED / "expected.json").read_text(encoding="utf-8"))
# His class grades both quizzes, so they have become private, and are on no route but its plan.
BOB = PLAN["routes_and_progress"]["bob"]
BOB["steps"] = [step for step in BOB["steps"] if not step.startswith("quiz ")]


@pytest.fixture(scope="module")
def term(extended_checkout, tmp_path_factory):
    """What `upgraded_term.py` finds on the site of 50c7fcea, which is restored only once. Its own
    lab no longer imports at first, and is then ported.
    """
    with new_database() as url:
        before = site_on(url, tmp_path_factory.mktemp("old"), LABS_DIR=str(MADE_LAST / "unported"))
        before(ROOT, "restore", MADE_LAST / "site.backup")
        count_kept_rows(MADE_LAST / "site.backup", url)
        before(ROOT, "shell", "-v0", "-c", ARCHIVE_OWN_LABS)  # as the next start does
        site = site_on(url, tmp_path_factory.mktemp("term"))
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
