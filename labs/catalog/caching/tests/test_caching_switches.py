"""A rule that is turned off in the middle of a run is missed too."""

import pytest

from labs.catalog.caching import LAB
from labs.engine.testing import play

pytestmark = pytest.mark.quick

SWITCHES = {switch.name: switch for switch in LAB.switches}


@pytest.mark.parametrize("name", sorted(set(SWITCHES) - {"invalidate_after_write"}))
def test_a_rule_turned_off_during_the_run_is_missed_as_well(name):
    switch = SWITCHES[name]
    script = [(1_000, "set_rule", {"rule": name, "state": "off"}), *switch.script]
    assert (
        switch.exposed_by
        in play(LAB, switch.until_us, script, switch.parameters, switch.seed).violations()
    )
