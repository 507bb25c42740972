"""Parameters that a lab accepts can start and run, and too much load is capped with a sentence."""

from random import Random

import pytest

from labs.catalog import find, slugs
from labs.catalog.__main__ import main
from labs.engine import limits
from labs.engine.errors import ParameterError
from labs.engine.events import LimitEvent, NoteEvent
from labs.engine.simulation import Simulation
from labs.engine.testing import play
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
SIZES = ("servers", "nodes", "shards", "consumers", "services", "replicas", "rate_per_s")
LOAD_ACTIONS = ("traffic", "ramp", "send")


def extremes(one):
    """Of a parameter, or of an argument of an action."""
    if one.type == "int":
        return one.min, one.max
    return (False, True) if one.type == "bool" else one.choices or (one.default,)


def corner(lab, dice):
    """Random parameters that the lab accepts, each at an extreme or at its default."""
    while True:
        drawn = {one.name: dice.choice((one.default, *extremes(one))) for one in lab.parameters}
        if accepts(lab, drawn):
            return drawn


def accepts(lab, parameters):
    try:
        lab.check_parameters(parameters)
    except ParameterError:
        return False
    return True


def accidents(events):
    return [
        one
        for one in events
        if isinstance(one, LimitEvent | NoteEvent) and one.name in ("halted", "failed")
    ]


def most_load(lab):
    return [
        (0, action.name, {arg.name: extremes(arg)[arg.name != "seconds"] for arg in action.args})
        for action in lab.actions
        if action.name in LOAD_ACTIONS and all(arg.type in ("int", "choice") for arg in action.args)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("slug", slugs())
def test_each_extreme_of_each_parameter_is_refused_or_starts(slug):
    lab = find(slug)
    for parameter in lab.parameters:
        for value in extremes(parameter):
            if value != parameter.default and accepts(lab, {parameter.name: value}):
                simulation = Simulation(lab, {parameter.name: value}, 1)
                simulation.start()
                simulation.run_until(20_000)
                assert not accidents(simulation.events), (parameter.name, value)


@pytest.mark.parametrize("seed", range(repeats(1, 12)))
@pytest.mark.parametrize("slug", slugs())
def test_extreme_parameters_run_together_under_the_most_load(slug, seed):
    lab = find(slug)
    parameters = corner(lab, Random(seed))
    played = play(lab, 4 * S if seed else 1, most_load(lab), parameters, seed)
    assert not accidents(played.events), parameters


@pytest.mark.parametrize("slug", slugs())
def test_every_action_can_be_carried_out_in_the_smallest_cluster(slug):
    lab = find(slug)
    least = {one.name: min(extremes(one)) for one in lab.parameters if one.name in SIZES}
    parameters = lab.check_parameters(least)
    server = next(id for id, node in lab.setup(parameters).nodes.items() if node.kind == "server")
    aims = {"node": server, "process": server, "nodes": [server], "message": 1, "timer": "none"}
    script = [
        (
            1_000 * place,
            action.name,
            {arg.name: aims.get(arg.type, arg.default) for arg in action.args},
        )
        for place, action in enumerate(lab.actions)
    ]
    if "chaos" in {action.name for action in lab.actions}:
        script.append((S // 2, "chaos", {"per_minute": 600}))
    assert not accidents(play(lab, 2 * S, script, parameters).events)


def test_parameters_that_do_not_go_together_are_refused_with_a_sentence(capsys):
    assert main(["balancing", "--param", "servers=6", "--param", "rows=all-rules"]) == 2
    assert "there is room for 5 servers" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("parameters", "script"),
    [
        ({"rate_per_s": 2_000}, [(0, "traffic", {"percent": 2_000})]),
        ({"load": "closed", "people": 1_000, "think_ms": 1, "queue_max": 1}, []),
    ],
    ids=["open", "closed"],
)
def test_too_much_load_is_capped_and_a_note_says_so(parameters, script):
    played = play(find("capacity"), 2 * S, script, parameters)
    (note,) = played.notes("load_capped")
    assert note.fields == {"limit": "5,000 requests a second"}
    assert not accidents(played.events)
    arrived = played.simulation.processes["people"].node.memory.arrived
    assert arrived * S / played.run.frontier_us == pytest.approx(5_000, rel=0.12)


STORM = {"rate_per_s": 500, "timeout_ms": 10, "backoff": "at once", "attempts": 5} | dict.fromkeys(
    ("retry_budget", "breaker", "bulkhead", "deadline", "shedding"), False
)


@pytest.mark.slow
def test_the_cap_leaves_room_for_retries_that_multiply():
    played = play(find("resilience"), 2 * S, (), STORM)
    assert played.notes("load_capped")
    assert not accidents(played.events)


def test_a_busy_run_that_the_engine_must_end_blames_the_load(monkeypatch):
    monkeypatch.setattr(limits, "CHUNK_STEPS_MAX", 500)
    (halted,) = accidents(play(find("capacity"), 2 * S).events)
    assert halted.text.startswith("The load is too high")
