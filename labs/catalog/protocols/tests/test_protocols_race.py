"""What the guide of the race concludes, for every packet that the reader can drop."""

from functools import cache

import pytest

from labs.catalog.protocols import LAB
from labs.catalog.protocols.race import IMAGES, PACKETS, VERSIONS
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

ALL = range(1, PACKETS + 1)


@cache
def find_delays(*taps):
    """The delay of each image in ms, by the version of HTTP. A tap is a time and a packet."""
    script = [at(second, "race", packet=packet) for second, packet in taps]
    played = play(LAB, 4_000_000, script, {"topic": "race"})
    assert not played.violations() and not played.notes("failed")
    disks = {v: played.simulation.processes[f"browser{v}"].node.disk for v in VERSIONS}
    assert {disk.result.lost for disk in disks.values()} == {taps[-1][1]}
    return {
        version: [(a - b) // 1000 for a, b in zip(disk.result.times_us, disk.usual_us, strict=True)]
        for version, disk in disks.items()
    }


def list_late(packet, version):
    return [image for image, ms in enumerate(find_delays((1, packet))[version]) if ms]


def test_http3_delays_only_the_image_of_the_lost_packet():
    assert all(list_late(packet, 3) == [(packet - 1) % IMAGES] for packet in ALL)


def test_http2_delays_every_image_with_a_packet_at_or_behind_the_gap():
    assert [len(list_late(packet, 2)) for packet in ALL] == [3, 3, 3, 3, 3, 3, 3, 2, 1]


def test_a_loss_that_no_later_packet_reveals_costs_a_timeout():
    for version, tails in {1: [7, 8, 9], 2: [9], 3: [9]}.items():
        assert [p for p in ALL if max(find_delays((1, p))[version]) >= 1000] == tails


@pytest.mark.parametrize("taps", [((0.1, 8),), ((1, 9), (1.27, 8)), ((1, 2), (1.05, 8))])
def test_a_tap_during_a_race_has_the_same_result(taps):
    assert find_delays(*taps) == find_delays((1, 8))
