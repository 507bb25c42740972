"""TCP, QUIC and HTTP against their RFCs."""

import pytest

from labs.catalog.protocols import LAB
from labs.catalog.protocols import messages as m
from labs.catalog.protocols.transport import Sender
from labs.engine.events import MessageEvent, StateEvent
from labs.engine.testing import look, play

pytestmark = pytest.mark.quick

S, RTT_US = 1_000_000, 400_000


def first_load(**parameters):
    """The data packets that are sent in each round-trip time, and the time in which each image
    is complete, all read from the clock.
    """
    played = play(LAB, 6 * S, (), {"rtt_ms": RTT_US // 1000} | parameters)
    end_us = played.notes("loaded")[0].t_us
    sent = [one for one in played.events if isinstance(one, MessageEvent) and one.t_us < end_us]
    trips = [one.t_us // RTT_US for one in sent if isinstance(one.body, m.Segment)]
    done = [
        one.t_us // RTT_US
        for one in played.events
        if isinstance(one, StateEvent) and one.node == "browser" and 0 < one.t_us <= end_us
        if "says" in one.changed
    ]
    return [trips.count(trip) for trip in range(end_us // RTT_US)], done


def test_slow_start_begins_with_ten_packets_and_doubles_them():
    """RFC 6928, section 2, and RFC 5681, section 3.1."""
    assert first_load(files=1, file_kb=102)[0] == [0, 0, 10, 20, 40]


@pytest.mark.parametrize(("kb", "trips"), [(4, 1), (14, 1), (15, 2), (43, 2), (44, 3), (103, 4)])
def test_the_size_decides_the_round_trips_that_carry_data(kb, trips):
    """Windows of 10, 20 and 40 packets hold 14,600, 43,800 and 102,200 bytes in all."""
    measured, _, _ = look(LAB, ("data_trips", 2 * S), [], 1, "download", file_kb=kb)
    assert measured.value == str(trips)


def test_after_a_loss_the_window_is_halved_and_grows_by_one_per_round_trip():
    """RFC 5681, sections 3.1 and 3.2."""
    flights = first_load(files=1, file_kb=70, drop="on")[0]
    assert flights[4:8] == [5, 6, 7, 8]


def test_the_third_duplicate_acknowledgement_triggers_a_retransmission():
    """RFC 5681, section 3.2."""
    sender = Sender(unsent=[(0, offset) for offset in range(10)])
    sender.take()
    resent = []
    for above in ((1,), (1, 2), (1, 2, 3)):
        sender.acknowledge(0, above)
        resent.append([packet.seq for packet in sender.take()])
    assert (resent, sender.window) == ([[], [], [0]], 5)


def test_a_timeout_leaves_a_window_of_one_packet_and_doubles_the_next_timeout():
    """RFC 5681, section 3.1, and RFC 6298, section 5."""
    sender = Sender(unsent=[(0, offset) for offset in range(10)])
    sender.take()
    sender.time_out()
    assert [packet.seq for packet in sender.take()] == [0]
    assert (sender.threshold, sender.timeout_us) == (5, 2 * S)
    sender.time_out()
    assert (sender.threshold, sender.timeout_us) == (5, 4 * S)


@pytest.mark.parametrize(
    ("parameters", "done"),
    [
        ({"http": "http1"}, [3, 4, 5]),  # RFC 9293 and 8446: two handshakes; RFC 9112: in turn
        ({"http": "http1", "connections": 3}, [3, 3, 3]),
        ({"http": "http2"}, [3, 3, 3]),  # RFC 9113, section 5: concurrent streams
        ({"http": "http3"}, [2, 2, 2]),  # RFC 9001: one handshake
        ({"http": "http1", "drop": "on"}, [4, 6, 7]),  # the halved window delays image 2 as well
        ({"http": "http2", "drop": "on"}, [4]),  # RFC 9114, section 1.1: a loss stalls them all
        ({"http": "http3", "drop": "on"}, [2, 2, 3]),  # RFC 9000, section 13: only its own
    ],
)
def test_each_image_is_complete_after_the_round_trips_that_the_rfcs_imply(parameters, done):
    assert first_load(**parameters)[1] == done


@pytest.mark.parametrize("files", [2, 3])
@pytest.mark.parametrize("http", ["http1", "http2", "http3"])
def test_the_table_determines_the_round_trips_of_a_page(http, files):
    question = ("round_trips", 2 * S), [("page", 0)], 1, "images"
    measured, tables, _ = look(LAB, *question, http=http, files=files)
    ((protocol, images, _, _),) = tables["page"].rows
    assert int(measured.value) == {"HTTP/1.1": 2 + int(images), "HTTP/2": 3, "HTTP/3": 2}[protocol]


@pytest.mark.parametrize(
    ("parameters", "silent"), [({}, 6), ({"buffer_ms": 170}, 0), ({"transport": "udp"}, 1)]
)
def test_a_lost_packet_silences_a_call_until_its_retransmission_unless_it_uses_udp(
    parameters, silent
):
    """Three more frames and a round trip make the retransmission 160 ms late."""
    played = play(LAB, 2 * S, [(S, "lose_packet", {})], {"topic": "call"} | parameters)
    assert len(played.notes("silence") + played.notes("blocked")) == silent
    assert ("audio-is-played" in played.violations()) == (silent > 1)


@pytest.mark.parametrize("node", ["speaker", "listener"])
def test_a_call_over_tcp_goes_on_after_a_restart(node):
    script = [(S // 2, "crash", {"node": node}), (S, "restart", {"node": node})]
    played = play(LAB, 4 * S, script, {"topic": "call"})
    assert played.simulation.processes["listener"].snapshot["silent"] == 0
    assert not played.notes("failed")
