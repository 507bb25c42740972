"""Head-of-line blocking in three versions of HTTP, for every packet that can be dropped."""

from functools import cache
from itertools import combinations

import pytest

from labs.catalog.protocols import LAB
from labs.catalog.protocols.race import IMAGES, PACKETS, VERSIONS
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

ALL = range(1, PACKETS + 1)


@cache
def find_delays(*taps, moves=()):
    """The delay of each image in ms, by the version of HTTP. A tap is a time and a packet."""
    script = [at(second, "race", packet=packet) for second, packet in taps]
    script += [at(1.1, "reorder", packet=packet, place=place) for packet, place in moves]
    played = play(LAB, 3_000_000, script, {"topic": "race"})
    assert not played.violations() and not played.notes("failed")
    nodes = {v: played.simulation.processes[f"browser{v}"].node for v in VERSIONS}
    assert {node.disk.result.lost for node in nodes.values()} == {taps[-1][1]}
    return {
        v: [(a - b) // 1000 for a, b in zip(node.disk.result.times_us, node.due_us, strict=True)]
        for v, node in nodes.items()
    }


def list_late(packet, version):
    return [image for image, ms in enumerate(find_delays((1, packet))[version]) if ms]


def test_http3_delays_only_the_image_of_the_lost_packet():
    assert all(list_late(packet, 3) == [(packet - 1) % IMAGES] for packet in ALL)


def test_http2_delays_every_image_with_a_packet_at_or_behind_the_gap():
    assert [len(list_late(packet, 2)) for packet in ALL] == [3, 3, 3, 3, 3, 3, 3, 2, 1]


def test_a_loss_that_no_later_packet_reveals_costs_two_round_trips_instead_of_one():
    for version, tails in {1: [7, 8, 9], 2: [9], 3: [9]}.items():
        trips = [round(find_delays((1, p))[version][(p - 1) % IMAGES] / 100) for p in ALL]
        assert trips == [2 if packet in tails else 1 for packet in ALL]


@pytest.mark.parametrize("places", [*combinations(range(1, 7), 3), (1, 2, 9), (7, 8, 9)])
def test_the_umbrella_is_on_time_under_http2_only_ahead_of_the_gap(places):
    to_the_end = ((9, 9), (6, 9), (3, 9))
    moves = (*to_the_end, *zip((7, 8, 9), places, strict=True))
    delays = find_delays((1, 5), moves=moves)
    assert (delays[2][-1] == 0) == (max(places) < 5)
    assert (delays[3][-1] == 0) == (5 not in places)


def test_another_order_alone_makes_no_image_late():
    assert find_delays((1, 0), moves=((9, 1), (1, 5))) == {v: [0, 0, 0] for v in VERSIONS}


@pytest.mark.parametrize("taps", [((0.1, 8),), ((1, 9), (1.27, 8)), ((1, 2), (1.05, 8))])
def test_a_tap_during_a_race_has_the_same_result(taps):
    assert find_delays(*taps) == find_delays((1, 8))
