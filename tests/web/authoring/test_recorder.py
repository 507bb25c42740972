"""The site's side of the recorder: the set-up of a figure, and what a recorded run can be asked."""

import json
import re

import pytest

pytestmark = pytest.mark.django_db
PAGE = "/lessons/9.1/record/"
ELECTION = {"lab": "raft", "figure": "election"}
PLAYED = {
    "lab": "raft",
    "scenario": "steady",
    "parameters": {"clients": 0},
    "script": [[700_000, "crash(node=leader)"]],
    "shown_us": 750_000,
    "measured_us": 2_000_000,
}


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


def test_the_set_up_keeps_only_what_differs_from_the_figure(ines):
    def options(**chosen):
        page = ines.get(PAGE, ELECTION | chosen).content.decode()
        assert "<lab-run" in page
        return json.loads(re.search('id="recorder"[^>]*>(.*?)</script>', page)[1])["options"]

    assert options() == {"figure": "election"}
    chosen = {"set-up": "", "controls": "power", "set-nodes": "3", "set-clients": "0"}
    assert options(**chosen) == {"figure": "election", "numbers": "", "nodes": "3"}


@pytest.mark.parametrize(
    ("chosen", "said"),
    [
        ({"set-nodes": "4"}, "“Servers” cannot be “4”. Use one of 3, 5, 7."),
        ({"set-up": "", "controls": ["power"] * 4}, "at most 3 controls"),
        ({"figure": "none"}, "Choose a figure"),
    ],
)
def test_a_set_up_that_cannot_be_played_is_explained(ines, chosen, said):
    page = ines.get(PAGE, ELECTION | chosen).content.decode()
    assert said in page and "<lab-run" not in page


@pytest.mark.parametrize(
    ("figure", "offered"),
    [
        ("islands", ["3", "5", "Off", "On"]),
        ("pre-vote", ["3", "5", "7", "10 ms", "20 ms", "40 ms", "Off", "On"]),
    ],
)
def test_the_settings_that_matter_come_first_with_what_the_picture_can_show(ines, figure, offered):
    page = ines.get(PAGE, {"lab": "raft", "figure": figure}).text
    first = page.partition('id="set-up"')[2].partition("</fieldset>")[0]
    assert "Servers" in first and "checkbox" not in first
    assert re.findall("<option[^>]*>(.*?)</option>", first) == offered
    assert page.count('name="set-nodes"') == 1


def test_a_figure_that_declares_no_settings_offers_its_own_rates_and_times(ines):
    page = ines.get(PAGE, {"lab": "transactions", "figure": "two-phase-commit"})
    offered = {one["name"]: list(dict(one["options"])) for one in page.context["main_settings"]}
    assert offered["pause_ms"] == ["500", "1000", "2000"] and "story" not in offered


def test_a_thumbnail_is_the_figures_own_player(ines):
    assert 'data-figure="election"' in ines.get("/lessons/figures/raft/election/").text
    for unknown in ("raft/none", "none/election"):
        assert ines.get(f"/lessons/figures/{unknown}/").status_code == 404


def test_only_measures_that_fit_the_recorded_run_are_offered(ines):
    found = ines.post("/lessons/record/askable/", {"played": json.dumps(PLAYED)}).json()
    names = {one["name"] for one in found["measures"]}
    assert "leader" in names and "repaired_by" not in names
    assert "patience" in {one["name"] for one in found["tables"]}


@pytest.mark.parametrize(
    "change",
    [
        {"lab": "none"},
        {"measured_us": 10**9},
        {"script": [[1, "melt()"]]},
        {"parameters": {"a": 1}},
    ],
)
def test_a_run_that_is_none_is_refused(ines, change):
    answer = ines.post("/lessons/record/askable/", {"played": json.dumps(PLAYED | change)})
    assert answer.status_code == 422


def test_blocks_are_checked_before_they_are_inserted(ines):
    blocks = (
        ":::{lab} raft\n:name: a\n:figure: election\n:::\n:::{guide} a\n1. Do. {see: NAME}\n:::"
    )

    def problems(name):
        return ines.post(f"{PAGE}check/", {"source": blocks.replace("NAME", name)}).json()[
            "problems"
        ]

    assert problems("crash") == [] and "Step 1 needs “melt”" in problems("melt")[0]


def test_the_recorder_is_for_those_who_write_lessons(client, as_user, alice):
    for visitor in (client, as_user(alice)):
        assert visitor.get(PAGE).status_code == 403
        assert visitor.get("/lessons/figures/raft/election/").status_code == 403
        assert visitor.post(f"{PAGE}check/").status_code == 403
        assert visitor.post("/lessons/record/askable/").status_code == 403
