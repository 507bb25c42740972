"""Runs in which the student sends each statement."""

import pytest

from labs.catalog.transactions.tests.setups import one_round
from labs.engine.actions import at

pytestmark = pytest.mark.quick


def interleaved(turns, **parameters):
    script = [at(n, "next_statement", who=who) for n, who in enumerate(turns.split(), 1)]
    return one_round("lost sale", *script, seconds=14, by_hand=True, latency_ms=20, **parameters)


def test_nothing_runs_and_nothing_is_overdue_until_the_student_acts():
    played = interleaved("Ana Ana")
    assert not played.notes("committed")
    assert not played.violations()


@pytest.mark.parametrize(
    ("turns", "isolation", "verdict", "conflicts"),
    [
        ("Ana Ana Ana Ana Ben Ben Ben", "read committed", "round_right", 0),
        ("Ana Ben Ana Ana Ben Ben", "read committed", "round_wrong", 0),
        ("Ana Ben Ana Ana Ben Ben Ben Ben Ben", "repeatable read", "round_right", 1),
    ],
)
def test_the_order_of_the_statements_decides_the_result(turns, isolation, verdict, conflicts):
    (note,) = interleaved(turns, isolation=isolation).notes(verdict)
    assert note.fields["conflicts"] == conflicts
