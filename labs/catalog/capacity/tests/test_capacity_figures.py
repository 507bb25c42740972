"""A reader acts at any moment, so what a figure shows must not depend on luck."""

import pytest

from labs.catalog.capacity import LAB
from labs.engine.events import OperationEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


@pytest.mark.parametrize("seed", range(1, 9))
def test_after_a_rush_only_a_small_pool_recovers(seed):
    script = [
        (10 * S, "traffic", {"percent": 300}),
        (17 * S, "traffic", {"percent": 100}),
        (25 * S, "resize", {"node": "pool", "workers": 4}),
    ]
    events = play(LAB, 42 * S, script, LAB.scenario("small-pool").parameters, seed).events
    operations = [one for one in events if isinstance(one, OperationEvent)]
    begun_us = {one.operation: one.t_us for one in operations if one.type == "invoke"}

    def latencies_us(from_s, to_s):
        ended = (one for one in operations if from_s * S < one.t_us <= to_s * S)
        return [one.t_us - begun_us[one.operation] for one in ended if one.type == "ok"]

    assert max(latencies_us(0, 10)) < 2 * S
    assert min(latencies_us(22, 25)) > 3 * S
    assert max(latencies_us(39, 42)) < 2 * S
