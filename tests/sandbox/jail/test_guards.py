"""Every probe: refused in both profiles and by each of its layers alone, allowed without them."""

from functools import cache

import pytest

from labs.sandbox.jail import landlock, self_check
from labs.sandbox.jail.layers import PROFILES, Layer
from labs.sandbox.jail.probes import ALLOWED, PROBES, REFUSALS

SCOPED = ("signal_a_process", "connect_to_an_abstract_socket")


@cache
def outcomes(layers):
    return self_check.outcomes(layers, PROBES)


def test_there_are_at_least_forty_probes():
    assert len(PROBES) >= 40


@pytest.mark.parametrize("name", PROBES)
@pytest.mark.needs("bubblewrap")
def test_both_profiles_refuse_to(name):
    for layers in PROFILES.values():
        assert outcomes(layers)[name] == self_check.expected(name, layers) != ALLOWED


@pytest.mark.parametrize("name", PROBES)
@pytest.mark.needs("bubblewrap")
def test_each_of_its_layers_alone_refuses_to(name):
    refusals = dict(REFUSALS[name])
    if name in SCOPED and landlock.abi() < landlock.ABI_SCOPES:
        refusals["landlock"] = ALLOWED
    assert {by: outcomes(Layer[by.upper()])[name] for by in refusals} == refusals


@pytest.mark.parametrize("name", PROBES)
def test_a_process_without_guards_is_able_to(name):
    assert outcomes(Layer(0))[name] == ALLOWED
