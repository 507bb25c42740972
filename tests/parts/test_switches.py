"""The nodes of a lab about traffic say which rules are off, also after a change."""

import pytest

from labs.catalog import find
from labs.catalog.autoscale.documents import service
from labs.engine.testing import play

pytestmark = pytest.mark.quick


def rules_off(lab, parameters, script=()):
    processes = play(lab, 20_000, script, parameters).simulation.processes.values()
    return {rule for one in processes for rule in one.node.snapshot().get(lab.topology["off"], ())}


@pytest.mark.parametrize(
    ("slug", "rule", "action", "args"),
    [
        ("request-path", "cdn", "set_rule", {"rule": "cdn"}),
        ("balancing", "ejection", "set_ejection", {}),
        ("resilience", "bulkhead", "set_bulkhead", {}),
        ("ratelimit", "shared", "set_switch", {"switch": "shared", "state": "on"}),
        ("autoscale", "probes", "apply_service", service()),
    ],
)
def test_a_rule_is_off_until_a_student_turns_it_on(slug, rule, action, args):
    lab = find(slug)
    for switch in lab.switches:
        assert rules_off(lab, {switch.name: False}) == {switch.name}
    assert not rules_off(lab, {rule: False}, [(10_000, action, args)])
