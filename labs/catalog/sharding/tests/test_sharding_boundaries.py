"""Movable boundaries: the keys follow them, and only overload makes requests fail."""

import pytest

from labs.catalog.sharding import LAB
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

PARAMETERS = LAB.scenario("boundaries").parameters


@pytest.mark.parametrize(
    ("first", "second", "held"),
    [(9, 26, [50, 50, 0]), (5, 13, [33, 35, 32]), (13, 5, [33, 35, 32]), (0, 0, [0, 0, 100])],
)
def test_a_move_during_a_migration_is_carried_out_after_it(first, second, held):
    script = [
        at(1, "move_boundary", boundary=1, letters=first),
        at(1.01, "move_boundary", boundary=2, letters=second),
    ]
    played = play(LAB, 10_000_000, script, PARAMETERS)
    shards = [played.simulation.processes[name].node for name in ("s1", "s2", "s3")]
    assert [len(shard.disk.data) for shard in shards] == held
    assert any(played.series("fail.read_us.count", after_us=7_000_000)) == (max(held) > 56)
    assert played.violations() == {}


def test_a_run_without_movable_boundaries_stays_as_it_is():
    played = play(LAB, 2_000_000, [at(1, "move_boundary")])
    assert not played.notes("migration_began")
