"""Moving voters, edge functions and read replicas, and what pages and the data do then."""

import pytest

from labs.catalog.geo import LAB
from labs.catalog.geo.challenges import deploy
from labs.catalog.geo.invariants import members
from labs.engine.actions import at
from labs.engine.events import FaultEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def run(system, seconds, *script):
    played = play(LAB, seconds * S, script, {"system": system}, seed=1)
    assert not played.notes("failed")
    return played


def pages_ms(played):
    return {note.node.removeprefix("user-"): note.fields["ms"] for note in played.notes("loaded")}


def having(field, played):
    return {id for id, one in played.simulation.processes.items() if one.snapshot.get(field)}


@pytest.mark.parametrize(
    ("edges", "replicas", "madrid", "frankfurt", "tokyo"),
    [
        ((), (), 89 + 10, 91 + 10, 166 + 10),
        (("tokyo",), (), 89 + 10, 91 + 10, 2 + 5 * 166),
        (("madrid", "tokyo"), ("frankfurt", "tokyo"), 2 + 5 * 29, 29 + 5 * 29, 12),
        (("frankfurt",), ("frankfurt", "tokyo"), 29 + 10, 12, 166 + 10),
    ],
)
def test_a_page_pays_once_for_the_nearest_code_and_for_each_query_to_the_nearest_data(
    edges, replicas, madrid, frankfurt, tokyo
):
    played = run("cities", 4, *deploy("edge", *edges), *deploy("replica", *replicas))
    expected = {"washington": 12, "madrid": madrid, "frankfurt": frankfurt, "tokyo": tokyo}
    assert pages_ms(played) == pytest.approx(expected, rel=0.06)


def test_pages_avoid_a_lost_region_and_return_after_its_repair():
    script = [*deploy("edge", "tokyo"), *deploy("replica", "tokyo")]
    script += [at(2, "lose_region", region="tokyo")]
    assert pages_ms(run("cities", 5, *script))["tokyo"] == pytest.approx(176, rel=0.06)
    assert pages_ms(run("cities", 8, *script, at(6, "repair")))["tokyo"] == 12


def test_queries_go_to_the_next_copy_while_a_replica_is_stopped():
    script = [*deploy("edge", "madrid"), *deploy("replica", "madrid")]
    script += [at(2, "crash", node="replica-madrid")]
    assert pages_ms(run("shop", 4, *script))["madrid"] == pytest.approx(2 + 5 * 29, rel=0.06)
    assert pages_ms(run("shop", 6, *script, at(4, "repair")))["madrid"] == 12


@pytest.mark.parametrize(
    ("leaves", "node"),
    [
        (at(1, "deploy", kind="replica", region="london"), "replica-london"),
        (at(1, "move", node="n1-frankfurt", region="london"), "n1-london"),
    ],
)
def test_a_copy_in_london_violates_residency_and_is_gone_once_it_has_moved(leaves, node):
    assert node in having("stores", run("shop", 3, leaves))
    played = run("shop", 6, leaves, at(3, "move", node=node, region="madrid"))
    assert {id.split("-")[1] for id in having("stores", played)} == {"frankfurt", "madrid"}
    assert played.violations() == {"eu-residency": "A server in London has stored a copy."}


@pytest.mark.parametrize(
    ("region", "page_ms", "violated"),
    [("nowhere", 2 + 5 * 27, []), ("london", 12, ["eu-residency"]), ("frankfurt", 2 + 5 * 13, [])],
)
def test_the_replica_nearest_to_london_is_the_one_that_residency_forbids(region, page_ms, violated):
    played = run("border", 3, at(1, "set_replica_in", value=region))
    assert pages_ms(played) == pytest.approx({"london": page_ms}, rel=0.06)
    assert list(played.violations()) == violated


def test_removed_voters_stay_idle_through_later_moves_and_can_return():
    played = run(
        "voters",
        8,
        at(1, "move", node="n2-frankfurt", region="london"),
        at(2, "move", node="n4-frankfurt", region="madrid"),
        at(3, "move", node="n5-frankfurt", region="washington"),
        at(5, "move", node="n1-washington", region="frankfurt"),
    )
    expected = {"n1-frankfurt", "n2-frankfurt", "n3-frankfurt", "n1-london", "n1-madrid"}
    roles = {id: one.snapshot.get("role") for id, one in played.simulation.processes.items()}
    assert {id for id, role in roles.items() if role not in (None, "spare")} == expected
    assert set(members(played.simulation)) == having("stores", played) == expected


@pytest.mark.parametrize(
    ("system", "script", "reason"),
    [
        ("cities", deploy("edge", "madrid", "tokyo", "frankfurt"), "no edge function is left"),
        ("cities", deploy("replica", "tokyo", "tokyo"), "Tokyo has no idle machine"),
        ("regions", deploy("edge", "madrid"), "has no edge function"),
        ("shop", [at(1, "move", node="origin-frankfurt", region="madrid")], "cannot be moved"),
        ("shop", [at(1, "move", node="n1-london", region="madrid")], "cannot be moved"),
        ("shop", [at(1, "move", node="n1-frankfurt", region="nowhere")], "must be 5 voters"),
        (
            "voters",
            [at(1, "lose_region", region="madrid"), at(1, "move", node="n1-frankfurt")],
            "Madrid has no idle machine",
        ),
    ],
)
def test_a_placement_that_is_impossible_says_why(system, script, reason):
    said = [one.text for one in run(system, 2, *script).events if isinstance(one, FaultEvent)]
    assert said[-1].startswith("Nothing done: ")
    assert reason in said[-1]


@pytest.mark.parametrize(
    ("region", "page_ms"), [("tokyo", 220 + 10), ("frankfurt", 165 + 10), ("johannesburg", 12)]
)
def test_users_in_africa_need_code_and_data_on_their_own_continent(region, page_ms):
    played = run("continents", 4, *deploy("edge", region), *deploy("replica", region))
    assert pages_ms(played)["johannesburg"] == pytest.approx(page_ms, rel=0.06)
