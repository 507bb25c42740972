"""Only a wall that gives both pools what Little's law asks for meets the goal."""

import pytest

from labs.catalog.resilience import LAB
from labs.catalog.resilience.shop import wall
from labs.engine.actions import at
from labs.engine.events import OperationEvent
from labs.engine.testing import play

S = 1_000_000


def play_round(*script, seconds=11):
    played = play(LAB, seconds * S, script, LAB.scenario(wall.TOPIC).parameters)
    assert not played.notes("failed")
    return played


def list_lost(played):
    operations = [one for one in played.events if isinstance(one, OperationEvent)]
    return [wall.Customers.visits[int(one.key) - 1] for one in operations if one.type == "fail"]


@pytest.mark.parametrize("workers", range(wall.WORKERS))
def test_pages_need_three_workers_and_orders_seven(workers):
    played = play_round(at(0, "move_wall", workers=workers))
    (ended,) = played.notes("round_ended")
    assert ended.t_us <= 6 * S
    lost = list_lost(played)
    assert (ended.fields["orders"] > 0) == (wall.ANA in lost) == (workers not in (1, 2, 3))
    assert (ended.fields["pages"] > 0) == (wall.BEN in lost) == (workers in (1, 2))
    assert wall.BEN_AGAIN in lost
    assert bool(played.notes("goal_met")) == (workers == 3)


def test_without_a_wall_nobody_is_lost_before_the_fault():
    lost = list_lost(play_round(at(0, "open_shop")))
    assert min(visit.at_ms for visit in lost) > wall.FAULT_MS
    assert sum(visit in wall.ORDERS for visit in lost) == 14


def test_orders_that_hang_do_not_meet_the_goal():
    script = (at(0, "move_wall", workers=3), at(3, "crash", node=wall.GATEWAY))
    played = play_round(*script, seconds=13)
    assert played.notes("round_ended")
    assert not played.notes("goal_met")


def test_a_move_during_the_fault_begins_a_whole_new_round():
    played = play_round(at(0, "open_shop"), at(4, "move_wall", workers=3), seconds=15)
    assert [note.fields for note in played.notes("round_ended")] == [
        {"orders": 0, "pages": 0, "wall": 3}
    ]
