"""Divides a sweep: CI runs a sample, the full tier every case, and soak more seeds and rounds."""

import os

import pytest

from academy.operations.testing.pytest_tiers import MAIN_LABS


def repeats(usually, in_soak):
    """A number of seeds or rounds, never of distinct cases. `--soak` gives the larger one."""
    return in_soak if os.environ.get("ACADEMY_TEST_TIERS", "").endswith("soak") else usually


def choose_breadth(in_ci, in_full):
    """For a sweep inside one test, whose cases cannot be parameters."""
    return in_full if "full" in os.environ.get("ACADEMY_TEST_TIERS", "") else in_ci


def covering(cases, features_of):
    """Leaves in CI a few cases that together have all their features, and moves the others to
    the full tier. `features_of` takes the values of a case and returns a set.
    """
    cases = list(map(wrap_case, cases))
    features = [features_of(*case.values) for case in cases]
    missing, kept = set().union(*features), set()
    while missing:
        best = max(range(len(cases)), key=lambda at: len(features[at] & missing))
        kept.add(best)
        missing -= features[best]
    return [case if at in kept else move_to_full(case) for at, case in enumerate(cases)]


def covering_labs(cases, features_of=lambda *_: set(), lab_of=lambda slug, *_: slug):
    """The same for a sweep over labs, where CI also keeps a case of each of the `MAIN_LABS`."""
    cases = list(map(wrap_case, cases))
    absent = MAIN_LABS - {lab_of(*case.values) for case in cases}
    assert not absent, f"The sweep has no case of {', '.join(sorted(absent))}."
    return covering(cases, lambda *values: features_of(*values) | MAIN_LABS & {lab_of(*values)})


def sample(cases, count=1):
    """Leaves the first cases in CI, and moves the others to the full tier. It is not for labs."""
    cases = list(cases)
    return [*cases[:count], *map(move_to_full, cases[count:])]


def move_to_full(case):
    case = wrap_case(case)
    return pytest.param(*case.values, id=case.id, marks=[*case.marks, pytest.mark.full])


def wrap_case(case):
    """A case is a value, a tuple of values or a `pytest.param`."""
    if hasattr(case, "marks"):
        return case
    return pytest.param(*(case if isinstance(case, tuple) else [case]))
