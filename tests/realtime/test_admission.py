"""Reservations and their queue, shared by two web processes through a real Redis."""

import uuid

import msgspec
import pytest
import redis.asyncio

from labs.live import admission, capacity, costs, schedule, stream
from labs.live.admission import Admission, Ticket
from labs.live.capacity import Report
from labs.live.costs import Costs, Spent
from labs.live.stream import Cursor
from labs.models import Run
from tests.isolation import empty_redis


@pytest.fixture
async def webs(settings, monkeypatch):
    """They renew their tickets when the test says so."""
    settings.LIVE_SEATS = 1
    monkeypatch.setattr(admission, "RENEW_SECONDS", 3600)
    async with redis.asyncio.Redis.from_url(settings.REDIS_CHUNKS_URL) as server:
        both = Admission(server), Admission(server)
        yield both
        for web in both:
            if web.task:
                web.task.cancel()


async def comes(web, owner, kind="raft steady", speed=1):
    """A ticket, and the frames that its socket gets."""
    told = []
    ticket = Ticket(owner, kind, f"run of {owner}", told.append, speed)
    await web.admits(ticket)
    return ticket, told


def grace_ends(owner):
    stream.connection().zincrby("admission:seen", -admission.GRACE_MS, owner)


async def test_players_are_admitted_in_the_order_in_which_they_came(webs):
    one, two = webs
    alice, to_alice = await comes(one, "alice")
    bob, to_bob = await comes(two, "bob")
    charlie, to_charlie = await comes(one, "charlie")
    assert alice.admitted and to_alice == []
    assert 0 < to_bob[0]["eta_ms"] < to_charlie[0]["eta_ms"]
    one.leave(alice)
    grace_ends("alice")
    for web in (one, two, one):
        await web.renew()
    assert bob.admitted and to_bob[-1] == {"kind": "admitted"}
    assert not charlie.admitted
    assert (to_charlie[0]["position"], to_charlie[-1]["position"]) == (2, 1)


async def test_a_reload_keeps_the_reservation_and_the_place_in_the_queue(webs):
    one, two = webs
    for name in ("alice", "bob"):
        one.leave((await comes(one, name))[0])
    await comes(one, "charlie")
    assert (await comes(two, "alice"))[0].admitted
    assert (await comes(two, "bob"))[1][0]["position"] == 1


async def test_a_lab_that_stands_still_gives_its_reservation_away(webs):
    alice, _ = await comes(webs[0], "alice")
    bob, _ = await comes(webs[0], "bob")
    alice.used_at -= admission.IDLE_SECONDS
    grace_ends("alice")
    await webs[0].renew()
    assert bob.admitted and not await webs[0].admits(alice)


async def test_reservations_and_order_outlast_an_empty_redis(webs):
    one, two = webs
    alice, _ = await comes(one, "alice")
    bob, _ = await comes(two, "bob")
    charlie, _ = await comes(one, "charlie")
    empty_redis()
    for web in (one, two, one):
        await web.renew()
    assert (alice.admitted, bob.queue_position[0], charlie.queue_position[0]) == (True, 1, 2)


def spend(owner, ms_per_virtual_s, kind="raft steady", virtual_s=20):
    """A worker has computed the owner's run."""
    Costs({f"run of {owner}": Spent(owner, kind, ms_per_virtual_s * virtual_s, virtual_s)}).charge()


def report(**changes):
    usual = {"worker": "a", "machine": "here", "cores": 2, "container": "c", "quota": 2}
    return Report(**usual | changes)


def two_workers(**changes):
    for worker in "ab":
        capacity.announce(report(worker=worker, **changes))


async def admitted(web, count, **ticket):
    return sum([(await comes(web, f"guest {n}", **ticket))[0].admitted for n in range(count)])


@pytest.mark.parametrize(("speed", "expected"), [(1, 6), (0.5, 12), (0.01, 20)])
async def test_an_expensive_lab_takes_fixed_units_by_its_speed(webs, settings, speed, expected):
    settings.LIVE_SEATS = 60
    spend("somebody", 10 * admission.FIXED_UNIT_MS)
    assert await admitted(webs[0], 20, speed=speed) == expected


@pytest.mark.parametrize(
    ("cost_ms", "speed", "busy", "expected"),
    [(25, 1, 0, 24), (50, 1, 0, 13), (50, 0.1, 0, 29), (25, 1, 0.5, 18)],
    ids=["usual", "half as fast", "slow motion", "half a core is taken"],
)
async def test_players_are_admitted_by_measured_cost_and_load(
    webs, settings, cost_ms, speed, busy, expected
):
    settings.LIVE_SEATS = 0
    two_workers(busy=busy)
    spend("somebody", cost_ms)
    assert await admitted(webs[0], 40, speed=speed) == pytest.approx(expected, abs=1)


@pytest.mark.parametrize(("labs", "expected"), [(1, 29), (8, 58)])
async def test_only_players_of_one_lab_are_expected_to_act_together(webs, settings, labs, expected):
    settings.LIVE_SEATS = 0
    two_workers(busy=2, own=0.4)  # without headroom
    for lab in range(labs):
        spend("somebody", 50, kind=f"lab-{lab}:steady")
    for n in range(60):
        await comes(webs[0], f"guest {n}", f"lab-{n % labs}:steady", speed=0.1)
    await webs[0].renew()
    assert 60 - webs[0].waiting() == pytest.approx(expected, abs=1)


def fill_site(reserved_ms, mean_ms):
    """The moving average is dated ahead, so it stands still until the next claim."""
    stream.connection().hset("admission:reserved", "everybody else", reserved_ms)
    stream.connection().hset("admission:totals", mapping={"mean_taken": mean_ms, "at": 10**14})


@pytest.mark.parametrize(
    ("labs", "busy", "reserved_ms", "mean_ms", "is_admitted"),
    [
        pytest.param(8, 1, 2000, 2000, True, id="half of the CPU is idle"),
        pytest.param(1, 1, 2000, 2000, False, id="a class in one lab"),
        pytest.param(8, 1.6, 2000, 2000, False, id="no headroom"),
        pytest.param(8, 1, 2000, 1000, False, id="the load does not show yet"),
        pytest.param(8, 1, 4800, 4800, False, id="overbooked to the limit"),
    ],
)
async def test_readers_are_admitted_into_reserved_time_that_nobody_uses(
    webs, settings, labs, busy, reserved_ms, mean_ms, is_admitted
):
    settings.LIVE_SEATS = 0
    two_workers(busy=busy, own=0.32)
    for number in range(8):
        await comes(webs[0], f"guest {number}", f"lab-{number % labs}:steady")
    fill_site(reserved_ms, mean_ms)
    assert (await comes(webs[0], "alice", "lab-0:steady"))[0].admitted == is_admitted


@pytest.mark.parametrize(
    ("cost_ms", "is_late", "is_limited"),
    [(80, False, False), (80, True, True), (2600, False, True)],
)
async def test_overbooking_does_not_throttle_a_reader_whose_figure_gets_heavier(
    webs, settings, cost_ms, is_late, is_limited
):
    settings.LIVE_SEATS = 0
    two_workers(busy=1.6, own=0.32)
    for name in ("alice", "bob", "charlie", "dora"):
        await comes(webs[0], name, f"lab of {name}")
    fill_site(2000, 2000)
    spend("alice", cost_ms)
    if is_late:
        stream.connection().set("admission:late", "")
    await webs[0].renew()
    assert stream.connection().exists("live:limit:alice") == is_limited


def test_idle_cores_are_no_headroom_for_a_worker_that_is_full():
    assert capacity.measure_headroom_ms([report(cores=16, quota=16, busy=1, own=0.8)]) == 0


async def test_a_reader_goes_on_after_a_pause_although_the_site_has_filled_up(webs, settings):
    def read_reservation():
        return float(stream.connection().hget("admission:reserved", "alice"))

    settings.LIVE_SEATS = 0
    two_workers()
    spend("alice", 5.05, virtual_s=40)  # 5 would put the reservation exactly on a rounding step
    alice, _ = await comes(webs[0], "alice")
    playing = read_reservation()
    alice.used_at -= 11
    await webs[0].renew()
    assert read_reservation() < playing / 2
    stream.connection().hset("admission:reserved", "everybody else", 1600)
    await webs[0].admits(alice)
    await webs[0].renew()
    assert read_reservation() == playing
    assert not stream.connection().exists("live:limit:alice")


async def test_newcomers_use_the_reservations_of_readers_who_have_left(webs, settings):
    settings.LIVE_SEATS = 0
    two_workers()
    spend("somebody", 50)
    assert await admitted(webs[0], 13) == 13
    waiting, _ = await comes(webs[1], "alice")
    assert not waiting.admitted
    webs[0].leave(next(one for one in webs[0].tickets if one.owner == "guest 0"))
    stream.connection().zincrby("admission:seen", -admission.AWAY_MS, "guest 0")
    await webs[1].renew()
    assert waiting.admitted
    assert (await comes(webs[0], "guest 0"))[0].admitted  # it was a slow reload after all
    assert not (await comes(webs[1], "bob"))[0].admitted


@pytest.mark.parametrize(("kind", "expected"), [("raft:steady:new", 60), ("paxos:steady:new", 49)])
async def test_new_parameters_are_priced_like_the_rest_of_their_lab(webs, settings, kind, expected):
    settings.LIVE_SEATS = 0
    two_workers()
    spend("somebody", 5, kind="raft:steady:old")
    assert await admitted(webs[0], 60, kind=kind) == expected


@pytest.mark.parametrize(
    ("reports", "cores"),
    [
        ([report()] * 4, 2),
        ([report(cores=1, quota=1)] * 4, 1),
        ([report(cores=16, quota=16)], capacity.SITE_PER_WORKER),
        ([report(cores=16, quota=0.5)] * 2, capacity.SITE_PER_WORKER / 2),
        ([report(), report(), report(machine="other"), report(machine="other")], 4),
        ([report(busy=capacity.OVERHEAD, own=0.5)] * 2, 2),
        ([report(busy=2)] * 2, 2 * capacity.SHARE_MIN),
    ],
    ids=["laptop", "pinned", "one process", "quota", "two machines", "own load", "foreign load"],
)
def test_the_capacity_is_what_workers_can_use(reports, cores):
    assert capacity.capacity_ms(reports) == pytest.approx(1000 * capacity.UTILISATION_MAX * cores)


def is_scheduled(owner):
    asked = schedule.Request(
        run=uuid.uuid4(), revision=0, until_us=1, cursor=Cursor(), ready_us=0, at_us=0, owner=owner
    )
    schedule._ASK(args=[msgspec.json.encode([asked])])
    return bool(schedule.take("a"))


async def test_one_expensive_run_neither_fills_the_site_nor_takes_the_time_of_others(
    webs, settings
):
    settings.LIVE_SEATS = 0
    two_workers()
    for _ in range(3):
        spend("alice", 25)
    for name in ("alice", "greedy"):
        await comes(webs[0], name)
    for _ in range(2):
        spend("greedy", 2600, virtual_s=2)
        await webs[0].renew()
    spend("alice", 25)
    assert (is_scheduled("alice"), is_scheduled("greedy")) == (True, False)
    assert await admitted(webs[1], 5) == 5


async def test_a_player_who_is_alone_may_use_the_whole_site(webs, settings):
    settings.LIVE_SEATS = 0
    await comes(webs[0], "alice")
    for _ in range(2):
        spend("alice", 2600)
        await webs[0].renew()
    assert is_scheduled("alice")


def test_other_parameters_are_another_kind_of_run():
    light, heavy = (Run(lab="capacity", parameters={"people": count}) for count in (1, 1000))
    assert costs.kind_of(light) != costs.kind_of(heavy)


async def test_workers_that_are_late_take_nobody_new(webs, settings):
    settings.LIVE_SEATS = 100
    alice, _ = await comes(webs[0], "alice")
    stream.connection().zadd(schedule.QUEUE, dict.fromkeys(range(admission.OVERDUE_MAX + 1), 0))
    bob, _ = await comes(webs[0], "bob")
    await webs[0].renew()
    assert alice.admitted and not bob.admitted
