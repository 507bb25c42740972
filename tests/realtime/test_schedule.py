"""Workers and their schedule against a real Redis, one step at a time."""

import uuid
import zlib

import msgspec
import pytest

from labs import runs
from labs.live import schedule, stream, warm_runs, worker, worker_loop
from labs.live.schedule import Request
from labs.live.stream import Cursor
from labs.live.worker_loop import Loop
from tests.isolation import empty_redis

pytestmark = pytest.mark.django_db
SECOND = 1_000_000


@pytest.fixture(autouse=True)
def one_chunk_in_a_turn(monkeypatch):
    monkeypatch.setattr(worker_loop, "TURN_SECONDS", 0)


@pytest.fixture
def run(django_user_model):
    return runs.create(django_user_model.objects.create_user("alice"), "raft", "steady")


@pytest.fixture
def begun(monkeypatch):
    """The simulation with which each slice began, and its second."""
    slices, played = [], worker.played

    def noted(engine, *rest):
        slices.append((engine, engine.frontier_us // SECOND))
        return played(engine, *rest)

    monkeypatch.setattr(worker, "played", noted)
    return slices


def request(run_id, until_s, left_s=0, revision=0, index=0):
    """Of a player who has so many seconds left to play."""
    until_us = until_s * SECOND
    return Request(
        run=run_id,
        revision=revision,
        until_us=until_us,
        cursor=Cursor(0, index),
        at_us=until_us,
        ready_us=until_us + left_s * SECOND,
    )


def ask(*requests):
    schedule._ASK(args=[msgspec.json.encode(requests)])


def take(name, *done):
    return next(iter(schedule.take(name, [done] if done else [])), None)


def compute(loop, asked):
    ask(asked)
    assert not all(loop.step() for _ in range(100))


def crash(run, revision, at_us):
    given = {"action": "crash", "args": {"node": "leader"}, "branch": False}
    runs.append(run.owner, run.pk, client_id=uuid.uuid4(), revision=revision, at_us=at_us, **given)


def ends_as_its_log_says(run, until_s):
    [(_, newest)] = stream.connection().xrevrange(stream.stream_key(run.pk), count=1)
    *_, (chunk, _) = runs.RunSpec.of(run).play(until_s * SECOND)
    return zlib.decompress(newest[b"frame"]) == chunk.frame(run.commands.count())


@pytest.mark.slow
def test_the_player_who_runs_out_first_is_served_first():
    calm, waiting, short = sorted(uuid.uuid4() for _ in range(3))
    ask(request(calm, 4, left_s=2), request(waiting, 4), request(short, 4, left_s=1))
    assert [take("a").run for _ in range(3)] == [waiting, short, calm]


def test_requests_for_one_run_are_one_job_also_while_it_is_computed():
    run_id = uuid.uuid4()
    ask(request(run_id, 6), request(run_id, 4))
    job = take("a")
    assert job.until_us == 6 * SECOND
    ask(request(run_id, 8))
    assert take("b") is None
    job = take("a", job, 6 * SECOND)
    assert job.until_us == 8 * SECOND
    assert take("a", job, 8 * SECOND) is None


def test_a_job_waits_for_the_worker_that_knows_the_run_but_not_past_its_deadline(eventually):
    run_id = uuid.uuid4()
    ask(request(run_id, 2))
    take("a", take("a"), 2 * SECOND)
    ask(request(run_id, 4, left_s=3))
    assert take("b") is None
    assert eventually("the job", lambda: take("b")).run == run_id


def test_a_job_that_was_not_begun_keeps_its_place():
    later, first = sorted(uuid.uuid4() for _ in range(2))
    ask(request(first, 4))
    job = take("a")
    stream.connection().blpop(["nothing"], 0.01)  # the clock of Redis moves on
    ask(request(later, 4))
    assert take("a", job, 0).run == first


def test_a_command_overtakes_a_job_that_is_due():
    due, acted = sorted(uuid.uuid4() for _ in range(2))
    ask(request(due, 4), msgspec.structs.replace(request(acted, 4), rewinds=True))
    assert take("a").run == acted


def test_a_command_cancels_the_job_before_it():
    run_id = uuid.uuid4()
    ask(request(run_id, 10), request(run_id, 4, revision=1))
    assert take("a").revision == 1
    assert take("b") is None


def test_a_worker_goes_on_with_the_simulation_in_its_memory(run, begun):
    compute(Loop(), request(run.pk, 6))
    assert begun == [(begun[0][0], second) for second in (0, 2, 4)]
    assert ends_as_its_log_says(run, 6)


def test_what_a_worker_remembers_yields_to_the_log(run):
    one, other = Loop(), Loop()
    compute(one, request(run.pk, 6))
    crash(run, 0, 5_900_000)
    compute(other, request(run.pk, 6, revision=1))
    compute(one, request(run.pk, 8))  # for a player who has not heard of the command
    assert ends_as_its_log_says(run, 8)


def test_workers_give_an_empty_redis_their_checkpoints_and_marks(run, begun):
    one = Loop()
    compute(one, request(run.pk, 20))
    marks = stream.markers(run.pk)
    empty_redis()
    one.announce_at = 0
    one.step()
    assert stream.markers(run.pk) == marks
    begun.clear()
    crash(run, 0, 17 * SECOND)
    compute(Loop(), request(run.pk, 20, revision=1, index=10))
    assert [second for _, second in begun] == [16, 18]
    assert ends_as_its_log_says(run, 20)


@pytest.mark.parametrize("limit", ["RUNS_MAX", "ENGINES_MAX", "ENGINES_BYTES_MAX", "KEEP_SECONDS"])
def test_a_worker_forgets_past_each_limit_and_computes_the_same(run, begun, monkeypatch, limit):
    monkeypatch.setattr(warm_runs, limit, 0)
    monkeypatch.setattr(worker_loop, "ANNOUNCE_SECONDS", 0)
    compute(Loop(), request(run.pk, 4))
    assert begun[0][0] is not begun[1][0]
    assert ends_as_its_log_says(run, 4)


def test_a_run_that_fails_takes_no_other_run_of_its_round_with_it(run, monkeypatch):
    loop, broken = Loop(), runs.create(run.owner, "raft", "steady")
    for one in (run, broken):
        compute(loop, request(one.pk, 2))
    monkeypatch.setattr(worker_loop, "ROUND_SECONDS", 60)
    loop.warm_runs.runs[broken.pk].engine.next_chunk = None
    ask(request(broken.pk, 4), request(run.pk, 4, left_s=1))
    assert loop.step() and not loop.step()
    assert ends_as_its_log_says(run, 4) and ends_as_its_log_says(broken, 2)


def test_the_job_of_a_deleted_run_is_dropped():
    compute(Loop(), request(uuid.uuid4(), 4))
    assert schedule.length() == 0


def test_workers_rest_until_a_request_wakes_them_all(monkeypatch):
    empty_redis()
    monkeypatch.setattr(schedule, "STEAL_MS", 10)
    assert schedule.wait("one", may_rest=False)
    ask(request(uuid.uuid4(), 4))
    assert stream.connection().llen("live:wake:any") == schedule.JOBS_SEEN_MAX
    assert take("one") and not take("one")
    assert not schedule.wait("other", may_rest=False), "it may have to take over that run"
