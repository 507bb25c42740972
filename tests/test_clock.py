"""The tests' clock moves for the test, its database and its workers together."""

from datetime import UTC, datetime, timedelta

import pytest
from django.db.models.functions import Now
from django.utils import timezone

from academy.jobs.models import Job
from labs.queries import fetch_rows
from tests import clock
from tests.worker_orders import Orders

THEN = datetime(2001, 2, 3, 4, 5, 6, 7, UTC)


def read_clocks():
    return [timezone.now(), *fetch_rows("SELECT clock_timestamp(), statement_timestamp()")[0]]


@pytest.mark.clock(THEN, tick=False)
def test_a_stopped_clock_shows_the_same_moment_everywhere(db):
    job = Job.objects.create(kind="none", key="1", turn_at=Now())
    job.refresh_from_db()
    assert {*read_clocks(), fetch_rows("SELECT now()")[0][0], job.due_at, job.turn_at} == {THEN}


def test_the_clock_runs_on_after_a_journey_and_is_put_back(db):
    before = timezone.now()
    clock.travel(THEN)
    clock.travel(timedelta(days=1))
    assert {(at - THEN).days for at in read_clocks()} == {1}
    assert timezone.now() < read_clocks()[1] < timezone.now()
    clock.reset()
    assert {(at - before).days for at in read_clocks()} == {0}


def test_workers_share_one_series_of_seeds_for_each_test(tmp_path):
    def draw(test):
        Orders(tmp_path).begin_test(test)
        return [Orders(tmp_path).draw_hex(16) for _ in range(3)]

    assert draw("one") == draw("one")
    assert len({*draw("one"), *draw("another")}) == 6
