"""Each trial is won only by the defences that its lesson arrives at."""

from itertools import product

import pytest

from labs.catalog.access import LAB
from labs.catalog.access.defences.figures import TRIALS
from labs.engine.actions import at
from labs.engine.testing import play

WINNERS = {
    "xss": {("allowlist", "https", "off")},
    "csrf": {("none", "post", "read"), ("lax", "post", "read")},
    "ssrf": {("address", "check")},
    "replays": {("on", "5m", "10m")},
}


def try_defences(trial, values):
    moves = zip(trial.defences, values, strict=True)
    script = [at(0, f"choose_{defence.name}", value=value) for defence, value in moves]
    played = play(LAB, 5_000_000, script, LAB.scenario(trial.topic).parameters)
    assert not played.notes("failed")
    return played


@pytest.mark.parametrize("trial", TRIALS, ids=lambda trial: trial.topic)
def test_only_the_intended_defences_meet_the_goal(trial):
    choices = product(*(defence.options for defence in trial.defences))
    winners = {values for values in choices if try_defences(trial, values).notes("goal_met")}
    assert winners == WINNERS[trial.topic]


@pytest.mark.parametrize("trial", TRIALS, ids=lambda trial: trial.topic)
def test_without_defences_every_request_gets_through(trial):
    played = try_defences(trial, [next(iter(defence.options)) for defence in trial.defences])
    (end,) = played.notes("round_ended")
    assert end.fields == {"breaches": sum(case.is_attack for case in trial.cases), "refused": 0}
