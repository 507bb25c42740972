"""The conclusions of the repair hold over the range of its controls."""

from itertools import product

import pytest

from labs.catalog.streams import LAB
from labs.catalog.streams.repair import DAYS, PRESET
from labs.engine.actions import at
from labs.engine.testing import play

ERRORS = {"correct": (0, 0, 0, 0, 40, 40), "faulty": (160, 120, 120, 70, 70, 70)}  # by day


def replay(second, day, code="correct", receipts="off"):
    return [
        at(second, "choose_day", day=day),
        at(second, "deploy", code=code),
        at(second, "set_receipts", state=receipts),
        at(second, "replay_week"),
    ]


def play_repair(script):
    played = play(LAB, 20_000_000, script, PRESET)
    assert not played.notes("failed")
    return played


@pytest.mark.parametrize(
    ("day", "code", "receipts"), list(product(DAYS, ("correct", "faulty"), ("on", "off")))
)
def test_only_a_quiet_replay_from_the_last_good_snapshot_meets_the_goal(day, code, receipts):
    played = play_repair(replay(1, day, code, receipts))
    (ended,) = played.notes("round_ended")
    scores, events = ended.fields, 24 - 4 * DAYS.index(day)
    assert scores["error"] == ERRORS[code][DAYS.index(day)]
    assert scores["downtime"] == pytest.approx(300 * events, rel=0.05)
    sent = played.simulation.processes["mail"].snapshot["receipts"]
    assert scores["emails"] == sent == (events if receipts == "on" else 0)
    assert bool(played.notes("goal_met")) == (
        (day, code, receipts) == ("Thursday", "correct", "off")
    )


@pytest.mark.parametrize("second", [7.5, 10], ids=["interrupted", "finished"])
def test_each_replay_begins_with_the_damaged_snapshots(second):
    played = play_repair(replay(1, "Monday", receipts="on") + replay(second, "Saturday"))
    scores = played.notes("round_ended")[-1].fields
    assert (scores["error"], scores["emails"]) == (40, 0)


def test_a_repair_survives_a_restart():
    script = [*replay(1, "Thursday"), at(8, "crash", node="totals"), at(9, "restart_all")]
    assert play_repair(script).simulation.processes["totals"].snapshot["scores"]["error"] == 0
