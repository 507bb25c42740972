"""Whatever is drawn: it runs, it can be replayed, and its fixes lead to a design that works."""

from random import Random

import pytest
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.design import Change, Component, Wire, changed, plain
from labs.catalog.studio.palette import COMPONENT_TYPES, WIRE
from labs.engine.chunks import Run
from labs.engine.dump import dump, load
from labs.engine.simulation import Simulation
from labs.engine.testing import commands_of, play
from labs.studio.library import briefs, list_standalone, reference
from labs.studio.problems import problems
from labs.studio.repairs import describe_changes, list_repairs
from labs.studio.scenario_run import play as play_scenario
from tests.tiers import repeats

pytestmark = pytest.mark.quick

SLUGS = [*list_standalone(), "free-play"]


def cases(count):
    """One for each brief, and `count` with `--soak`."""
    return pytest.mark.parametrize("case", range(repeats(len(SLUGS), count)))


def any_settings(rng, known):
    def value(one):
        if one.type == "int":
            return rng.randint(one.min, min(one.max, 2 * one.default + 3))
        return rng.choice(one.choices or (True, False))

    return {one.name: value(one) for one in known if rng.random() < 0.4}


def any_change(rng, design):
    """Something is removed, rewired, set, moved, or put into a wire."""
    new = f"n{rng.randrange(10**9)}"
    if len(design.wires) < 2:
        return Change(boxes=(Component(id=new, part="people"),))
    component, other, wire = *rng.choices(design.boxes, k=2), rng.choice(design.wires)
    asks = COMPONENT_TYPES[next(one.part for one in design.boxes if one.id == wire.source)].asks

    def drawn(id, part, region=component.region):
        zones, settings = (
            tuple("abc"[: rng.randint(1, 3)]),
            any_settings(rng, COMPONENT_TYPES[part].settings),
        )
        return (Component(id=id, part=part, region=region, zones=zones, settings=settings),)

    def joined(id, source, target):
        return (Wire(id=id, source=source, target=target, settings=any_settings(rng, WIRE)),)

    through = joined(wire.id, wire.source, new) + joined(f"w{new}", new, wire.target)
    changes = [
        (1, Change(remove=(rng.choice([component.id, wire.id]),))),
        (1, Change(boxes=drawn(component.id, rng.choice(list(COMPONENT_TYPES))))),
        (1, Change(boxes=drawn(component.id, component.part, "london"))),
        (4, Change(boxes=drawn(component.id, component.part))),
        (3, Change(wires=joined(wire.id, wire.source, wire.target))),
        (2, Change(wires=joined(new, component.id, other.id))),
        (3, Change(boxes=drawn(new, rng.choice(asks or ["cache"])), wires=through)),
    ]
    return rng.choice([change for weight, change in changes for _ in range(weight)])


def start(case):
    slug = SLUGS[case % len(SLUGS)]
    return Random(case), briefs()[slug], reference(slug)


@pytest.mark.slow
@cases(27)
def test_a_run_with_edits_and_faults_is_the_same_from_every_checkpoint(case):
    rng, brief, design = start(case)
    parameters, script = board.parameters(design, brief), []
    for at_us in range(300_000, 7_000_000, 450_000):
        node = {"node": rng.choice(design.boxes).id}
        fault = rng.choice(["crash", "pause", "resume", "slow", "fail", *["restart_all"] * 3])
        design = changed(design, change := any_change(rng, design))
        script.append((at_us, "edit", {"change": plain(change)}))
        script.append((at_us + 99, rng.choice([fault, fault, "rehearse", "zone_down"]), node))
    played = play(LAB, 8_000_000, script, parameters, case)
    assert not played.notes("failed")
    assert "accounted" not in played.violations()
    assert played.simulation.parameters["design"] == plain(design)
    run = Run(Simulation(LAB, parameters, case))
    while run.index < played.run.index:
        run = load(LAB, dump(run))
        run.next_chunk(commands_of(script))
    assert run.digest == played.run.digest


@pytest.mark.slow
@cases(27)
def test_fixes_end_in_a_design_in_which_every_request_has_a_route(case):
    rng, brief, design = start(case)
    for _ in range(20):
        design = changed(design, any_change(rng, design))
    for _ in range(80):
        if not (found := problems(design, brief)):
            break
        design = changed(design, found[0].fix)
    assert found == []
    processes = play(LAB, 2_000_000, (), board.parameters(design, brief)).simulation.processes
    generators = [one.node for one in processes.values() if one.node.kind == "client"]
    assert generators
    assert not [why for crowd in generators for why in crowd.memory.reasons if "no route" in why]


@pytest.mark.full
@cases(150)
def test_every_missed_day_has_a_cause_on_the_board(case):
    rng, brief, design = start(case)
    for _ in range(8):
        design = changed(design, any_change(rng, design))
    while found := [problem for problem in problems(design, brief) if problem.blocks]:
        design = changed(design, found[0].fix)
    scenario = replace(rng.choice(brief.days), p99_ms=5)
    played = play_scenario(design, brief, scenario, case, case)
    ids = {one.id for one in (*design.boxes, *design.wires)}
    assert played.measured and {one.culprit for one in played.suspects} <= ids
    for repair in list_repairs(design, brief, played):
        assert describe_changes(design, repair.design)


def test_two_databases_for_the_same_data_must_be_joined():
    design = reference("messenger")
    [problem] = problems(
        changed(design, Change(remove=(design.wires[-1].id,))), briefs()["messenger"]
    )
    assert (problem.box, problem.blocks) == ("store-br", True)
    assert problem.text == "What is written to store-us never reaches store-br."


@pytest.mark.parametrize(
    ("removed", "past", "marked"),
    [
        (("w5",), (), "queue"),
        (("w5", "w7"), (), "queue"),
        (("cdn",), (), "limiter"),
        (("w1",), (), "cdn"),
        (("w5",), (Wire(id="past", source="shop", target="payment"),), "queue"),
    ],
)
def test_a_fix_leads_through_the_boxes_that_are_drawn(removed, past, marked):
    brief = briefs()["ticket-sale"]
    design = drawn = changed(reference("ticket-sale"), Change(remove=removed, wires=past))
    assert problems(design, brief)[0].box == marked
    for _ in removed:
        design = changed(design, problems(design, brief)[0].fix)
    assert (problems(design, brief), design.boxes) == ([], drawn.boxes)
