"""Every order of the six statements, at every level that the figures offer."""

import pytest

from labs.catalog.transactions import LAB
from labs.catalog.transactions.database import READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE
from labs.catalog.transactions.invariants import shop_of
from labs.catalog.transactions.scheduler import SCHEDULES, SESSIONS
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
TRY_S = 5
OVERLAPPING = set(SCHEDULES) - {"AAABBB", "BBBAAA"}


def play_scheduled(scenario, seconds, *script, **parameters):
    return play(LAB, seconds * S, script, LAB.scenario(scenario).parameters | parameters)


@pytest.mark.parametrize(
    ("scenario", "level", "holds"),
    [
        ("scheduled-sales", READ_COMMITTED, False),
        ("scheduled-sales", REPEATABLE_READ, True),
        ("scheduled-sales", SERIALIZABLE, True),
        ("scheduled-vets", READ_COMMITTED, False),
        ("scheduled-vets", REPEATABLE_READ, False),
        ("scheduled-vets", SERIALIZABLE, True),
    ],
)
def test_an_overlap_beats_a_weak_level_and_aborts_the_later_commit_at_a_strict_one(
    scenario, level, holds
):
    script = [at(1 + TRY_S * n, "reorder", schedule=one) for n, one in enumerate(SCHEDULES)]
    played = play_scheduled(scenario, 1 + TRY_S * len(script), *script, isolation=level)
    tries = shop_of(played.simulation).memory.tries
    assert tuple(one.schedule for one in tries) == SCHEDULES
    for one in tries:
        overlaps = one.schedule in OVERLAPPING
        assert one.is_right == (holds or not overlaps), one
        assert one.aborted == (SESSIONS[one.schedule[-1]] if holds and overlaps else ""), one
    assert bool(played.notes("other_aborted")) == holds
    assert len(played.notes("wrote_late")) == (0 if holds else 3)
    assert bool(played.violations()) != holds


@pytest.mark.parametrize(
    ("second", "counts"),
    [("AABBBA", True), ("ABABAB", False), ("BBABAA", False), ("AAABBB", False)],
)
def test_the_other_sale_must_be_aborted_with_the_same_first_statement(second, counts):
    script = [at(1, "reorder", schedule="AABABB"), at(6, "reorder", schedule=second)]
    played = play_scheduled("scheduled-sales", 11, *script, isolation=REPEATABLE_READ)
    assert bool(played.notes("other_aborted")) == counts


def test_a_result_stays_until_a_new_level_plays_the_same_schedule():
    played = play_scheduled(
        "scheduled-sales",
        40,
        at(1, "reorder", schedule="ABABAB"),
        at(6, "play_story", story="report"),
        at(20, "set_isolation", level=REPEATABLE_READ),
    )
    assert [note.t_us // S for note in played.notes("round_began")] == [0, 1, 20]
    assert shop_of(load(LAB, dump(played.run)).simulation).memory.tries == (
        (READ_COMMITTED, "ABABAB", False, ""),
        (REPEATABLE_READ, "ABABAB", True, "Ben"),
    )
