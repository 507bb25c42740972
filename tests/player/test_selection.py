"""What CI keeps of the figures and guides still has every picture, control and kind of step."""

from typing import get_args, get_type_hints

import pytest

from labs import catalog
from labs.engine.figures import Control
from tests.browser import real_labs
from tests.player import figure_cases as figures
from tests.player import guide_steps as guides
from tests.player.conftest import ROOT
from tests.tiers import covering, covering_labs


def in_ci(cases):
    return [one.values for one in cases if "full" not in {mark.name for mark in one.marks}]


def test_a_case_with_a_feature_of_its_own_stays_in_ci():
    cases = [pytest.param(letters, id=letters) for letters in ("a", "ab", "b", "abc", "bd", "c")]
    chosen = covering(cases, set)
    assert in_ci(chosen) == [("abc",), ("bd",)]
    assert [(one.id, one.values) for one in chosen] == [(one.id, one.values) for one in cases]


def test_a_sample_of_labs_has_the_main_labs_and_every_feature():
    features = {"access": {"form"}, "caching": {"form"}, "geo": {"map"}, "locks": set()}
    features |= {"raft": set(), "sharding": set()}
    kept = in_ci(covering_labs(features, features.get))
    assert kept == [("caching",), ("geo",), ("raft",), ("sharding",)]
    with pytest.raises(AssertionError, match="no case of raft, sharding"):
        covering_labs(["access", "caching"], features.get)


def test_ci_draws_every_picture_once():
    folders = (ROOT / "labs/catalog", ROOT / "labs/real")
    files = (file for folder in folders for file in folder.glob("**/pictures/*.js"))
    modules = [file.stem for file in files if "export default" in file.read_text()]
    drawn = [figure["picture"] for _, figure in in_ci(figures.FOR_EACH_PICTURE)]
    real = [figure.picture for _, figure in in_ci(real_labs.FOR_EACH_PICTURE)]
    free = [lab.free_play for lab in map(catalog.find, catalog.slugs()) if lab.free_play]
    drawn += [figure.picture for figure in free]  # by test_free_play.py
    assert sorted(drawn + real) == sorted(modules)


def test_ci_uses_the_mouse_on_every_kind_of_control():
    kept = in_ci(figures.FOR_EACH_CONTROL)
    used = {control["kind"] for _, figure in kept for control in figure["controls"]}
    used.add("form")  # only challenges have one, and tests/browser/test_challenges.py fills it in
    assert used == set(get_args(get_type_hints(Control)["kind"]))


def test_a_few_guides_in_ci_have_every_kind_of_step():
    kept = in_ci(guides.FOR_EACH_KIND_OF_STEP)
    played = set().union(*(guides.kinds_of_steps(*one) for one in kept))
    assert played == set().union(*(guides.kinds_of_steps(*one.values) for one in guides.GUIDES))
    assert played >= {"time", "status", "note", "link in the text", "click on node", "prediction"}
    assert len(kept) <= len(guides.GUIDES) // 10
