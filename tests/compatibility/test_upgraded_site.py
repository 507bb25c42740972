"""The oldest sites are upgraded, and lose no run and no attempt.

A whole file goes to one process, so later backups are in `test_upgraded_terms.py` and
`test_upgraded_releases.py`.
"""

import json
from pathlib import Path

import pytest

from academy.runtime.paths import ROOT
from labs.catalog.studio.design import read_design
from labs.studio.brief_text import parse_brief
from labs.studio.judge import judge
from tests.compatibility.restored_site import ask

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
NEW = HERE / "made_with_7ac5106"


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


@pytest.mark.full
def test_a_site_of_6c0907c(site):
    site(ROOT, "restore", HERE / "made_with_6c0907c/attempts.backup")
    assert_nothing_is_lost(site, ROOT, {"raft", "sharding", "caching"})


PAGES = """pages(
    "alice", "/runs/", "/exercises/broadcast/", "/exercises/echo/versions/", "/practice/briefs/",
    *(f"/attempts/{one.pk}/" for one in Attempt.objects.filter(user__username="alice")),
    *(f"/studio/designs/{one.pk}/" for one in Design.objects.filter(item=None)),
)"""


def test_a_site_of_7ac5106_whose_own_lab_is_not_ported_and_then_removed(site, extended_checkout):
    site(extended_checkout, "restore", NEW / "site.backup")
    site(extended_checkout, "prepare", "--without-static", "--quick")
    labs = {"raft", "sharding", "caching", "autoscale", "bakery"}
    found = assert_nothing_is_lost(site, extended_checkout, labs)
    kinds = {"studio", "gossip", "locks", "exercise-broadcast", "bug-double-charge"}
    assert kinds <= {lab for lab, _ in found["runs"]}
    assert ask(site, extended_checkout, broken=PAGES)["broken"] == []

    found = ask(site, ROOT, runs="watch(lab='bakery')", regraded="regrade(dealt__lab='bakery')")
    assert found["runs"] and all(is_whole for _, is_whole in found["runs"])
    assert found["regraded"] and not any(differs for _, differs in found["regraded"])


def test_a_design_of_7ac5106_still_meets_the_brief_in_its_lesson():
    lesson = (NEW / "checkout/course/9.3.md").read_text()
    brief = parse_brief(lesson.partition("```brief\n")[2].partition("```")[0])
    drawing = json.loads((NEW / "design.json").read_text())
    assert judge(read_design(drawing), brief).mark_percent == 100
