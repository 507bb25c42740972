"""The fleet against Kubernetes' documentation: autoscaler, scheduler and rolling update."""

import pytest

from labs.parts.autoscaling.autoscaler import Asked, Scaler, compute_desired, recommend, stabilise
from labs.parts.autoscaling.desired_state import (
    Place,
    Wanted,
    count_by_zone,
    find_free_place,
    plan_next_step,
)

pytestmark = pytest.mark.quick

S = 1_000_000


@pytest.mark.parametrize(
    ("replicas", "value", "target", "expected"),
    [
        (3, 50, 30, 5),
        (5, 28, 50, 3),
        (1, 200, 100, 2),  # the documentation's own examples: twice the value doubles the number,
        (4, 50, 100, 2),  # and half of it halves the number
        (10, 109, 100, 10),  # within the tolerance of 10 %
        (10, 91, 100, 10),
        (10, 111, 100, 12),
        (10, 89, 100, 9),
    ],
)
def test_the_number_is_the_ceiling_of_replicas_times_value_over_target(
    replicas, value, target, expected
):
    assert compute_desired(replicas, replicas, replicas * value, target) == expected


def test_replicas_that_start_are_not_asked_for_again():
    assert compute_desired(3, 3, 3 * 100, 60) == 5
    assert compute_desired(5, 3, 3 * 100, 60) == 5
    assert compute_desired(5, 3, 3 * 200, 60) == 10


@pytest.mark.parametrize(
    ("replicas", "ready", "value", "expected"),
    [
        (10, 5, 30, 8),  # (5 x 30 + 5 x 60) / 60; the five with metrics alone would ask for 3
        (10, 2, 40, 10),  # with the others at the target, the mean is within the tolerance
        (10, 5, 100, 10),  # with the others idle, the direction would reverse
        (10, 0, 0, 10),
    ],
)
def test_ready_replicas_without_metrics_dampen_a_change(replicas, ready, value, expected):
    unmeasured = replicas - ready
    assert compute_desired(replicas, ready, ready * value, 60, unmeasured=unmeasured) == expected


def test_a_scale_down_ignores_replicas_that_are_not_ready():
    assert compute_desired(10, 5, 5 * 30, 60) == 3
    assert recommend(Scaler(), 10, 5, (5 * 30, 0, 0), unmeasured=2) == 5


@pytest.mark.parametrize(("replicas", "expected"), [(1, 5), (3, 7), (4, 8), (10, 20)])
def test_one_step_doubles_the_number_or_adds_four(replicas, expected):
    scaler = Scaler(busy_percent=5, least=1, most=500)
    assert recommend(scaler, replicas, replicas, (100 * replicas, 0, 0)) == expected


def test_the_minimum_is_reached_in_one_step():
    assert recommend(Scaler(least=12, most=20), 2, 2, (200, 0, 0)) == 12


def test_the_signal_that_asks_for_most_replicas_counts_within_the_limits():
    scaler = Scaler(busy_percent=50, requests_per_s=40, waiting=5, least=2, most=9)
    assert recommend(scaler, 4, 4, (200, 240, 0)) == 6
    assert recommend(scaler, 4, 4, (400, 240, 0)) == 8
    assert recommend(scaler, 5, 5, (200, 240, 100)) == 9
    assert recommend(scaler, 4, 4, (10, 10, 0)) == 2
    off = Scaler(busy_percent=0)
    assert recommend(off, 4, 4, (400, 240, 0)) == 4


def test_the_number_falls_only_to_the_largest_of_the_window_and_rises_at_once():
    asked = [Asked(0, 6), Asked(S, 4), Asked(2 * S, 3)]
    assert stabilise(8, asked) == 6
    assert stabilise(5, asked) == 5
    assert stabilise(8, asked[1:]) == 4
    assert stabilise(2, asked) == 3


def places(**found):
    """Place -> version, and "-" for a replica that is not ready."""
    return {
        id: Place(zone=id[0], version=abs(version), ready=version > 0)
        for id, version in found.items()
    }


def test_a_replica_starts_in_the_zone_that_has_the_fewest():
    found = places(a1=1, a2=0, b1=1, b2=0, c1=0)
    assert find_free_place(found) == "c1"
    assert find_free_place(found, spread=False) == "a2"
    found["c1"].lost = True
    assert find_free_place(found) == "a2"


def update(wanted, replicas, found):
    """Plays an update to its end; every replica gets ready a round later, if it works. Gives the
    most that ran and the fewest that were ready.
    """
    most, least = 0, len(found)
    for _ in range(50):
        while (step := plan_next_step(wanted, replicas, found))[0]:
            what, id = step
            found[id].version = wanted.version if what == "start" else 0
            found[id].ready = False
            running = [place for place in found.values() if place.runs]
            most = max(most, len(running))
            least = min(least, sum(place.ready for place in running))
        for place in found.values():
            place.ready = place.runs and place.version != 2
    return most, least


@pytest.mark.parametrize(("surge", "unavailable"), [(1, 0), (0, 1), (2, 1), (3, 0), (0, 3), (9, 9)])
def test_an_update_keeps_to_surge_and_unavailable(surge, unavailable):
    found = places(a1=1, a2=0, a3=0, b1=1, b2=1, b3=0, c1=1, c2=0, c3=0)
    wanted = Wanted(replicas=4, version=3, surge=surge, unavailable=unavailable)
    most, least = update(wanted, 4, found)
    assert most <= 4 + surge
    assert least >= max(0, 4 - unavailable)
    assert [place.version for place in found.values() if place.runs] == [3] * 4
    assert max(count_by_zone(found).values()) <= 2


def test_a_version_that_never_gets_ready_stops_the_update_and_the_old_one_goes_on():
    found = places(a1=1, a2=0, b1=1, b2=0, c1=1, c2=0)
    assert update(Wanted(replicas=3, version=2), 3, found) == (4, 3)
    assert sorted(place.version for place in found.values() if place.runs) == [1, 1, 1, 2]
    update(Wanted(replicas=3, version=1), 3, found)
    assert [place.version for place in found.values() if place.runs] == [1, 1, 1]


def test_what_is_lost_is_a_difference_like_any_other():
    found = places(a1=1, a2=0, b1=1, b2=0)
    assert plan_next_step(Wanted(replicas=2), 2, found) == ("", "")
    found["a1"].lost = True
    assert plan_next_step(Wanted(replicas=2), 2, found) == ("start", "a2")
