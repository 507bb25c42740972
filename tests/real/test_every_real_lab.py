"""What every real lab ships is complete and fits its guides. No server is started."""

import json
import re

import pytest
from django.contrib.staticfiles import finders

from labs import catalog
from labs.pages.pictures import find_picture
from labs.real import demonstrations, registry
from lessons.content import course_files, guides
from lessons.content.blocks import GuideBlock

pytestmark = pytest.mark.quick

LABS = registry.labs()
GUIDES = [
    pytest.param(LABS[block.lab], block.view.name, guide, id=guide.key)
    for file in course_files.read_all()
    for guide in file.text.parts
    if isinstance(guide, GuideBlock)
    for block in file.text.labs
    if block.name == guide.name and block.lab in LABS
]


def shown_by(lab, figure):
    """The names of the actions, notes and violations in the recording, in order."""
    for frame in demonstrations.frames(lab, figure):
        for kind, _, _, *fields in json.loads(frame)["events"]:
            if kind in ("fault", "check", "note"):
                yield fields[kind == "note"]


@pytest.mark.parametrize("lab", LABS.values(), ids=LABS)
def test_a_lab_has_its_pictures_recordings_twins_and_challenges(lab):
    assert lab.slug not in catalog.slugs()
    assert len(lab.challenges) >= 2
    for figure in lab.info()["figures"]:
        assert finders.find(find_picture(lab.slug, figure["picture"]).module)
        frames = [json.loads(one) for one in demonstrations.frames(lab, figure["name"])]
        assert [one["index"] for one in frames] == list(range(1, len(frames) + 1))
        assert [one["from_us"] for one in frames] == [0, *(one["to_us"] for one in frames[:-1])]
        notes = {row[4] for frame in frames for row in frame["events"] if row[0] == "note"}
        assert "healthy" in notes and notes <= set(lab.notes)
    for twin in lab.twins:
        assert twin.figure in [one.name for one in catalog.find(twin.lab).figures]


@pytest.mark.parametrize(("lab", "figure", "guide"), GUIDES)
def test_the_recording_shows_what_the_guide_waits_for_in_its_order(lab, figure, guide):
    terms = [term for step in guide.steps for term in guides.terms(step.see)]
    assert terms[0] == "healthy", "Otherwise nothing starts the cluster."
    shown = shown_by(lab, figure)
    for term in filter(guides.ONE_OF.fullmatch, terms):
        assert any(name in term.split(" or ") for name in shown), term


@pytest.mark.parametrize("figure", ["joins", "materialised-view"])
def test_a_page_shows_another_value_than_the_tables_exactly_when_it_is_stale(figure):
    frames = map(json.loads, demonstrations.frames(LABS["queries"], figure))
    loads = [row[5] for frame in frames for row in frame["events"] if row[4:5] == ["page_loaded"]]
    queries = [query for load in loads for query in load["queries"].values()]
    seen = {("stale" in query["verdict"], len(set(query["sample"]))) for query in queries}
    assert seen == {(False, 1), (True, 2)}


def test_the_sql_of_a_guide_runs_when_it_is_typed_as_printed():
    """Without a semicolon, Enter only begins another line."""
    guides_with_sql = [case.values[2] for case in GUIDES if case.values[2].name.startswith("pg-")]
    html = "".join(step.html for guide in guides_with_sql for step in guide.steps)
    statements = re.findall(r"<code[^>]*>([A-Z]{4}[^<]*)</code>", html)
    assert statements
    assert [one for one in statements if not one.endswith(";")] == []
