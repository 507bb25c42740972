"""Loading ahead trades blank rows for bytes."""

import pytest

from labs.catalog.request_path import LAB
from labs.catalog.request_path.scrolling import HABITS, SCREEN_ROWS
from labs.engine.actions import at
from labs.engine.testing import play


def list_screens(*script):
    played = play(LAB, 5_000_000, script, LAB.scenario("scrolling").parameters)
    assert not played.notes("failed")
    visitors = played.simulation.processes["people-ap"].node.memory
    assert visitors.is_over
    return visitors.screens


@pytest.mark.parametrize("ahead", [0, 2, 3, 4, 9])
def test_three_rows_ahead_are_the_fewest_that_leave_no_blank(ahead):
    screens = list_screens(at(1, "load_ahead", rows=ahead))
    assert any(screens[habit.name].missed for habit in HABITS) == (ahead < 3)
    assert screens["Ana"].asked == SCREEN_ROWS + ahead


def test_a_row_that_the_site_refuses_is_fetched_again():
    screens = list_screens(*(at(0.5, "load_ahead", rows=rows) for rows in range(9, -1, -1)))
    assert len(screens["Ana"].loaded) == SCREEN_ROWS


def test_the_reader_waits_for_rows_beyond_those_loaded_ahead():
    own = list_screens(at(0, "load_ahead", rows=1), at(2, "scroll", rows=2))["You"]
    assert (own.missed, sorted(own.loaded)) == ((4,), [0, 1, 2, 3, 4, 5])
