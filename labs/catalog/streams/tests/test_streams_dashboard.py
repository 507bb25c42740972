"""Watermarks and late payments, for every position of the dashboard's controls."""

import pytest

from labs.catalog.streams import LAB
from labs.catalog.streams.dashboard import ALLOWANCES_MS, LIMITS, PRESET
from labs.engine.testing import play

pytestmark = pytest.mark.quick

LATE = {0: 3, 1000: 2, 2000: 1, 3000: 1, 4000: 1, 5000: 0, 6000: 0}  # by allowance
PAID = 14  # in the two windows


@pytest.mark.parametrize("policy", ["drop", "update"])
@pytest.mark.parametrize("allowance_ms", ALLOWANCES_MS)
def test_only_a_moderate_allowance_with_corrections_satisfies_the_owner(allowance_ms, policy):
    chosen = {"allowance_ms": allowance_ms, "late_events": policy}
    played = play(LAB, 15_000_000, [], PRESET | chosen)  # ten watched seconds
    assert not played.violations()
    waits_ms = [
        round(float(note.fields["waited"]) * 1000) for note in played.notes("window_closed")
    ]
    assert waits_ms[:2] == [allowance_ms + 900] * 2, "Every window pays for the allowance."
    first, second, *_ = played.simulation.processes["stream"].node.disk.windows
    missing, corrections = PAID - first.count - second.count, len(played.notes("corrected"))
    late = LATE[allowance_ms]
    assert (missing, corrections) == ((late, 0) if policy == "drop" else (0, late))
    is_timely = max(waits_ms) <= LIMITS["wait_ms"]
    is_satisfied = is_timely and not missing and corrections <= LIMITS["corrections"]
    assert is_satisfied == ((allowance_ms, policy) == (2000, "update"))
