"""Figures in lessons and on a lab's page: what an author can choose, and what is refused."""

import json
import re

import pytest

from labs import runs
from lessons.content.references import check
from lessons.content.text import parse
from lessons.course import embeds

HEAD = '---\nid: "9.1"\ntitle: Clocks\n---\n# Clocks\n\n'
ASKS = """1. What happens?
   - [ ] Nothing
   - [x] It *fills*

   Drag it. {see: SEE}

   Full.
"""


def text(*options, step=""):
    block = ":::{lab} balancing\n:name: lb\n" + "".join(f"{one}\n" for one in options) + ":::\n\n"
    return parse(HEAD + block + (f":::{{guide}} lb\n{step}:::\n" if step else ""))


def problems(parsed):
    return [
        one.what for one in parsed.problems or check(parsed, embeds.find_lab_info, {"9.1": set()})
    ]


def figure_in(html):
    return json.loads(re.search(r'data-part="figure">(.*?)</script>', html)[1])


@pytest.mark.django_db
def test_an_author_chooses_the_task_the_controls_and_the_numbers(rf, alice):
    parsed = text(
        ":figure: slow-server", ":task: Try </script>.", ":controls: passive, load", ":numbers:"
    )
    assert problems(parsed) == []
    request = rf.get("/")
    request.user = alice
    figure = figure_in(embeds.render_player(parsed.labs[0], request, "9.1"))
    assert figure["task"] == "Try </script>."
    assert [one["name"] for one in figure["controls"]] == ["passive", "load"]
    assert figure["numbers"] == []


@pytest.mark.django_db
def test_a_page_describes_each_lab_once(rf, alice):
    block = ":::{{lab}} {}\n:name: {}\n:::\n\n".format
    parsed = parse(HEAD + block("balancing", "a") + block("raft", "b") + block("balancing", "c"))
    request = rf.get("/")
    request.user = alice
    players = [one.player for one in embeds.embed_parts(parsed.labs, request, "9.1")]
    described = [re.search(r'data-part="lab">(.*?)</script>', one)[1] for one in players]
    assert [one and json.loads(one)["slug"] for one in described] == ["balancing", "raft", ""]


def test_a_step_has_a_prediction_and_a_result():
    parsed = text(
        ":figure: slow-server", step=ASKS.replace("SEE", "speed >= 4 then 2s then p99 > 9")
    )
    assert problems(parsed) == []
    (step,) = parsed.parts[-1].steps
    assert [(one.html, one.right) for one in step.choices] == [
        ("Nothing", False),
        ("It <em>fills</em>", True),
    ]
    assert [part.strip() for part in (step.question, step.html, step.result)] == [
        "<p>What happens?</p>",
        "<p>Drag it.</p>",
        "<p>Full.</p>",
    ]


@pytest.mark.parametrize(
    ("options", "step", "what"),
    [
        ([":figure: slow"], "", "no figure 'slow'"),
        ([":figure: slow-server", ":controls: knob"], "", "no control 'knob'"),
        ([":figure: slow-server", ":numbers: p99, plain, hedged, errors"], "", "at most 3 numbers"),
        ([":figure: slow-server", ":scenario: quiet"], "", "plays the scenario three-servers"),
        ([":figure: slow-server"], ASKS.replace("SEE", "p95 > 9"), "shows no 'p95 > 9'"),
        ([":figure: slow-server"], ASKS.replace("SEE", "algorithm = best"), "shows no"),
        ([":figure: slow-server"], ASKS.replace("SEE", "p99 is high"), "cannot be read"),
        ([":figure: slow-server"], ASKS.replace("[x]", "[ ]"), "prediction of the step"),
        ([], ASKS.replace("SEE", "p99 > 9"), "shows no 'p99 > 9'"),
    ],
)
def test_a_mistake_is_named(options, step, what):
    (found,) = problems(text(*options, step=step))
    assert what in found


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("query", "name"),
    [("", "slow-server"), ("?figure=hedging", "hedging"), ("?scenario=quiet", None)],
)
def test_a_labs_page_opens_with_a_figure_unless_a_scenario_is_asked_for(client, query, name):
    html = client.get(f"/labs/balancing/{query}").text
    assert (figure_in(html) or {}).get("name") == name
    assert ("/workbench/" in html) == (name is None)


@pytest.mark.django_db
def test_a_figure_that_the_lab_lacks_is_not_found(client):
    assert client.get("/labs/balancing/?figure=nothing").status_code == 404


@pytest.mark.django_db
def test_only_its_owner_is_offered_the_run_that_was_left_on_the_page(client, alice, bob):
    run = runs.create(alice, "balancing", place="lab:balancing")
    for user, offered in ((alice, True), (bob, False)):
        client.force_login(user)
        assert (str(run.pk) in client.get("/labs/balancing/").text) == offered
