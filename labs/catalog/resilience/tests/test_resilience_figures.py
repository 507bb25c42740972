"""A reader acts at any moment, so what the small shop shows must not depend on luck."""

import pytest

from labs.catalog.resilience import LAB
from labs.engine.events import NoteEvent, OperationEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
SEEDS = range(1, 9)


def run(name, seed, until_s, *script):
    """`script`: when, which control, and which of its options."""
    figure = next(one for one in LAB.figures if one.name == name)
    controls = {control.name: control.options for control in figure.controls}
    options = [(at_s * S, controls[control][index]) for at_s, control, index in script]
    commands = [(at_us, option.action, option.args) for at_us, option in options]
    return play(LAB, until_s * S, commands, LAB.scenario(figure.scenario).parameters, seed).events


def pages(events, from_s, to_s):
    ended = (one for one in events if isinstance(one, OperationEvent) and one.type != "invoke")
    return {one.type for one in ended if one.f == "page" and from_s * S < one.t_us <= to_s * S}


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("repair", [1, 2], ids=["budget", "no retries"])
def test_a_storm_lasts_until_the_retries_are_limited(seed, repair):
    events = run("retry-storm", seed, 36, (2, "stall", 0), (14, "retries", repair))
    assert pages(events, 10, 14) == {"fail"}
    assert pages(events, 32, 36) == {"ok"}


@pytest.mark.parametrize("seed", SEEDS)
def test_the_hypothesis_holds_only_with_bulkheads(seed):
    events = run("experiment", seed, 52, (2, "run", 0), (24, "bulkheads", 1), (29, "run", 0))
    notes = [one.name for one in events if isinstance(one, NoteEvent)]
    assert [name for name in notes if name in ("refuted", "confirmed")] == ["refuted", "confirmed"]


@pytest.mark.parametrize("seed", SEEDS)
def test_with_slow_payment_the_bulkhead_itself_refuses_orders(seed):
    events = run("experiment", seed, 26, (1, "bulkheads", 1), (2, "run", 1))
    assert "refuted" in [one.name for one in events if isinstance(one, NoteEvent)]
