"""The moments at which figures are printed."""

import pytest

from labs import catalog
from labs.pages import stills
from labs.pages.stills import Still, choose_still, read_stills
from labs.real import registry

pytestmark = pytest.mark.django_db


def choose(slug, name, **changes):
    lab = catalog.find(slug)
    figure = next((figure for figure in lab.figures if figure.name == name), None)
    scenario = lab.scenario((figure.scenario or None) if figure else name)
    settings = scenario.parameters | (figure.parameters if figure else {}) | changes
    return choose_still(lab, name, scenario, settings)


def test_every_listed_still_fits_its_figure(caplog):
    listed = {
        (slug, name): one for slug in catalog.slugs() for name, one in read_stills(slug).items()
    }
    assert len(listed) > 130
    assert [key for key, still in listed.items() if choose(*key) != still] == []
    for slug, lab in registry.labs().items():
        assert read_stills(slug).keys() == lab.demonstrations.keys()
    assert "cannot be read" not in caplog.text


def test_an_impossible_still_gives_way_to_the_first_button(monkeypatch):
    listed = Still(at_us=9, moves=((1, "crash", {"node": "n5"}),))
    monkeypatch.setattr(stills, "read_stills", lambda slug: {"majority": listed})
    assert choose("raft", "majority") == listed
    assert [action for _, action, _ in choose("raft", "majority", nodes=3).moves] == ["partition"]
