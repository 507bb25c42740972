"""Leases and fencing tokens, for every position of the timeline's controls."""

import pytest

from labs.catalog.locks import LAB
from labs.catalog.locks.scenarios import SINGLE_SALE
from labs.catalog.locks.settings import PAUSES_S
from labs.catalog.locks.single_sale import TIMELINE_US
from labs.engine.testing import play

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    ("fencing", "fence_reads", "harmful_s"),
    [
        (False, False, [3, 4, 5, 6, 7, 8, 9]),
        (False, True, [3, 4, 5, 6, 7, 8, 9]),
        (True, False, [3, 4]),  # neither an end nor the middle of the slider
        (True, True, []),
    ],
)
def test_which_pauses_sell_the_jacket_twice(fencing, fence_reads, harmful_s, seed):
    for pause_s in PAUSES_S:
        chosen = {"fencing": fencing, "fence_reads": fence_reads, "pause_s": pause_s}
        played = play(LAB, TIMELINE_US, [], SINGLE_SALE | chosen, seed)
        assert bool(played.notes("expired")) == (pause_s >= 3)
        assert bool(played.notes("oversold")) == (pause_s in harmful_s)
        assert bool(played.violations()) == (pause_s in harmful_s)
        requests = played.simulation.processes["store"].snapshot["requests"]
        writes = [request for request in requests if request.kind == "write"]
        assert len(writes) == 1 + (pause_s >= 3), "Both writes fit on the timeline."
        assert sum(not write.is_refused for write in writes) == 1 + (pause_s in harmful_s)


def test_the_lease_expires_three_seconds_after_its_last_renewal():
    played = play(LAB, TIMELINE_US, [], SINGLE_SALE | {"pause_s": 5})
    lease = played.simulation.processes["lock1"].snapshot["leases"][0]
    assert lease.to_us == lease.renewals_us[-1] + 3_000_000


def test_a_single_sale_is_not_followed_by_another_or_by_an_alarm():
    played = play(LAB, 60_000_000, [], SINGLE_SALE)
    assert len(played.notes("delivered")) == 1
    assert not played.violations()
