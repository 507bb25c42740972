"""Designs that look right and are not: unstruck incidents, dual writes and retry storms."""

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.brief import Incident, Scenario
from labs.catalog.studio.design import Change, changed
from labs.catalog.studio.effects import OPERATIONS_MAX, Effects
from labs.catalog.studio.load_generator import LoadGenerator
from labs.catalog.studio.scenarios import nodes
from labs.engine.event_queue import CHAOS
from labs.engine.simulation import Simulation
from labs.studio import edits
from labs.studio.brief_text import BriefError, parse_brief
from labs.studio.ladder import FOLDER
from labs.studio.library import briefs, reference
from labs.studio.scenario_run import play
from tests.studio_cases import lacking

pytestmark = pytest.mark.slow

PAYMENTS, RETRIES = briefs()["shop-4"], briefs()["shop-6"]


def play_named(design, brief, name, seed=1):
    return play(design, brief, next(one for one in brief.days if one.name == name), seed)


def make_scenario(*incidents, seconds=8):
    return Scenario(
        name="trial", seconds=seconds, p99_ms=5000, availability_percent=0, incidents=incidents
    )


def test_a_crash_of_workers_strikes_a_service_that_does_their_job():
    design = lacking("shop-4", "people", {"idempotency_key": "none"})
    [workers] = [one for one in design.boxes if one.part == "workers"]
    design = changed(design, Change(boxes=(replace(workers, part="service"),)))
    for wire in (one for one in design.wires if "workers" in (one.source, one.target)):
        design = changed(design, edits.rewired(wire, timeout_ms=10_000))
    result = play_named(design, PAYMENTS, "slow-payment").result
    assert "The machine workers.1 was lost." in result.text and "charged twice" in result.text
    assert play_named(design, replace(PAYMENTS, aims_incidents=UNSET), "slow-payment").result.met


@pytest.mark.parametrize(
    ("incident", "lack"),
    [
        (Incident(what="crash", of="cache"), "no cache"),
        (Incident(what="slow", of="queue"), "no queue"),
        (Incident(what="cut-leader"), "no follower"),
        (Incident(what="cut-zone"), "no second zone"),
        (Incident(what="cut-region"), "no second region"),
    ],
)
def test_an_incident_that_struck_nothing_is_not_survived(incident, lack):
    brief, scenario = briefs()["shop-0"], make_scenario(incident, seconds=4)
    run = play(reference("shop-0"), brief, scenario, 1)
    assert (run.result.met, run.result.credit_percent) == (False, 0)
    assert lack in run.result.text and lack in run.result.cause
    assert play(reference("shop-0"), replace(brief, aims_incidents=UNSET), scenario, 1).result.met


def rehearse(design, brief, name):
    """Returns the board's text at the end of the scenario."""
    simulation = Simulation(LAB, board.parameters(design, brief), 1)
    simulation.start()
    day = 1 + [one.name for one in brief.days].index(name)
    simulation.push(0, CHAOS, simulation.applied, ["rehearse", {"day": day, "turn": 1}])
    simulation.run_until(15_000_000)
    return next(nodes(simulation, LoadGenerator)).disk.rehearsal["rehearsal_text"]


def test_a_rehearsal_agrees_with_the_judge():
    assert "struck nothing" in rehearse(lacking("shop-4", "queue", {}), PAYMENTS, "queue-down")
    dual = lacking("shop-4", "database", {"outbox": False})
    assert "stored but never charged" in rehearse(dual, PAYMENTS, "queue-down")
    assert "100 % were served" in rehearse(reference("shop-4"), PAYMENTS, "queue-down")


def test_a_dual_write_leaves_orders_uncharged_and_the_outbox_is_its_remedy():
    dual = lacking("shop-4", "database", {"outbox": False})
    run = play_named(dual, PAYMENTS, "queue-down")
    assert "stored but never charged" in run.result.text and run.result.credit_percent == 0
    assert "dual write" in run.suspects[0].text
    assert play_named(changed(dual, run.suspects[0].change), PAYMENTS, "queue-down").result.met


@pytest.mark.parametrize(
    "failover", [Incident(what="crash", of="database"), Incident(what="cut-leader")]
)
def test_the_rows_of_an_outbox_survive_a_failover(failover):
    """The queue is down from the start, so the first leader can relay none of them."""
    scenario = make_scenario(Incident(what="crash", of="queue", at_s=0, for_s=6), failover)
    run = play(reference("shop-5"), briefs()["shop-5"], scenario, 1)
    assert run.result.met, run.result.text
    assert run.components["payment"]["requests"] > 20


def test_a_charge_whose_key_may_have_expired_is_not_missing():
    full = Effects(tuple(range(10_000, 10_000 + OPERATIONS_MAX)))
    assert full.count_missing({5, 10_001, 99_999}) == 1
    assert Effects((1, 3)).count_missing({1, -2, 3, 4}) == 2


def test_a_brief_cannot_demand_charges_that_nobody_makes():
    text = (FOLDER / "chapters" / "shop-4.yaml").read_text(encoding="utf-8")
    with pytest.raises(BriefError, match="no_partial_writes"):
        parse_brief(text.replace(", charges: true", ""))


def test_retries_in_every_layer_lose_the_storm_and_are_named_as_its_cause():
    design = reference("shop-6")
    for wire in (one for one in design.wires if one.target != "reviews"):
        design = changed(design, edits.rewired(wire, attempts=4, backoff="at once"))
    run = play_named(design, RETRIES, "storm")
    assert not run.result.met
    assert run.suspects[0].text == (
        "Retries on the wire from Customers to Load balancer and the wire from Load balancer to "
        "Shop multiplied, so one request could reach Shop 16 times. That retry storm kept it "
        "overloaded."
    )
    assert play_named(changed(design, run.suspects[0].change), RETRIES, "storm").result.met
