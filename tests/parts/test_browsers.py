"""Names, connections and windows, against the rules of the RFCs."""

import pytest

from labs.engine.testing import RecordingContext, receive
from labs.parts.calls.rpc_client import Call
from labs.parts.clients.browsers import (
    FIRST_WINDOW_BYTES,
    PAGE,
    RESOLVE,
    SITE,
    BrowserConfig,
    Browsers,
    NameServer,
    count_round_trips,
    list_steps,
)
from labs.parts.messages import OK, Probe, ProbeReply, Reply, Request
from labs.parts.servers.regional import CONNECT, Regional, RegionalConfig

pytestmark = pytest.mark.quick

DOORS = ("near", "far")


def windows(size_bytes, window=FIRST_WINDOW_BYTES):
    """RFC 6928 and slow start, window by window."""
    count, sent = 0, 0
    while sent < size_bytes:
        count, window, sent = count + 1, 2 * window, sent + window
    return count


@pytest.mark.parametrize("size_bytes", [1, 14_600, 14_601, 43_800, 43_801, 600_000, 5_000_000])
def test_an_answer_takes_as_many_round_trips_as_windows_hold_it(size_bytes):
    assert count_round_trips(size_bytes) == windows(size_bytes)


def test_a_page_opens_a_connection_and_its_images_find_a_grown_window():
    light, heavy = list_steps(PAGE, 14_000, 150_000), list_steps(PAGE, 56_000, 600_000)
    assert light == ("connect", "agree on keys", "page", "images", "more", "more")
    assert len(heavy) == 2 + windows(56_000) + windows(600_000, 8 * FIRST_WINDOW_BYTES)
    assert list_steps("order", 14_000, 150_000) == ("connect", "agree on keys", "order")


def browsers(ttl_us):
    calls = (Call(servers=("dns",)), Call(servers=DOORS))
    node = Browsers(BrowserConfig(calls=calls, ttl_us=ttl_us))
    ctx = RecordingContext("people", ())
    node.on_start(ctx)
    return node, ctx


def visit(node, ctx, address):
    """What the first question of a new visitor is, and who gets it."""
    ctx.taken()
    node.on_timer("arrive", ctx)
    dst, request = ctx.taken()[0]
    if request.kind == RESOLVE:
        answer = Reply(request.trace, request.id, request.attempt, OK, address)
        assert receive(node, ctx, "dns", answer)[0][0] == address
    return dst, request.kind


def test_an_address_is_kept_for_its_time_to_live():
    node, ctx = browsers(ttl_us=5_000_000)
    assert visit(node, ctx, "near") == ("dns", RESOLVE)
    ctx.clock_us = 4_999_999
    assert visit(node, ctx, "far") == ("near", CONNECT)
    ctx.clock_us = 5_000_000
    assert visit(node, ctx, "far") == ("dns", RESOLVE)
    assert node.memory.address == "far"
    assert node.calls()[SITE].servers == DOORS


def name_server():
    node = NameServer(RegionalConfig(role="dns", workers=("w1",)))
    node.rewire((Call(servers=DOORS),))
    node.disk.near = {"people": DOORS}
    ctx = RecordingContext("dns", ())
    node.on_start(ctx)
    return node, ctx


def resolved(node, ctx):
    receive(node, ctx, "people", Request(1, 1, 1, RESOLVE, ""))
    node.on_timer("w1", ctx)
    return ctx.taken()[-1][1].why


def test_a_name_server_names_the_nearest_door_that_answers_its_probes():
    node, ctx = name_server()
    assert resolved(node, ctx) == "near"
    node.on_timer("probe", ctx)
    assert [dst for dst, body in ctx.taken() if isinstance(body, Probe)] == [*DOORS]
    receive(node, ctx, "far", ProbeReply(True))
    node.on_timer("probe", ctx)
    assert resolved(node, ctx) == "far"
    receive(node, ctx, "near", ProbeReply(True))
    assert resolved(node, ctx) == "near"


def test_a_name_server_that_does_not_watch_goes_on_naming_a_lost_door():
    node, ctx = name_server()
    node.disk.watches = False
    for _ in range(2):
        node.on_timer("probe", ctx)
    assert resolved(node, ctx) == "near"


def test_round_trips_of_a_connection_need_no_worker_and_a_box_not_rented_is_silent():
    node, ctx = Regional(RegionalConfig(role="door", workers=("w1",))), RecordingContext("door", ())
    node.on_start(ctx)
    assert receive(node, ctx, "people", Request(1, 1, 1, CONNECT, ""))[0][1].status == OK
    assert node.memory.arrived == 0
    node.disk.rented = False
    assert receive(node, ctx, "people", Request(1, 2, 1, CONNECT, "")) == []
