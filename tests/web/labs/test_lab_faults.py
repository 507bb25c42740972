"""A lab that exceeds its budget: its runs, its pages, and the attempts that use it."""

import itertools
import json
import uuid
from contextlib import ExitStack
from decimal import Decimal

import pytest
from django.core.cache import cache

from academy.accounts.guests import new_guest
from academy.jobs import tasks as job_tasks
from academy.quiz_management import scheduling
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import GradeEvent, State
from academy.quizzes.preparation import demand
from academy.quizzes.tasks import verify
from labs import releases, runs
from labs.budget import guard, overruns
from labs.engine.commands import Command
from labs.live import worker
from labs.live.demand import find_gone
from labs.live.stream import Cursor
from labs.models import LabFault
from labs.replay import sweeps
from labs.replay.challenges import verified
from labs.runs import faults, files, workers
from labs.runs.workers import delegate_to
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.faulty_lab import install_lab, write_lab
from tests.job_cases import work_off
from tests.quiz_source import ELECT, VOTES, quiz_of

NAMES = (f"faulty{number}" for number in itertools.count())


@pytest.fixture
def make_lab(db, tmp_path, monkeypatch):
    """Gives a function that returns the new lab's slug and the words that name its fault's line."""
    monkeypatch.setattr(faults, "_has_database", True)
    monkeypatch.setattr(overruns, "STALL_S_MAX", 0.1)
    monkeypatch.setattr(overruns, "GRACE_S", 10)
    with ExitStack() as stack:

        def make(place):
            folder = tmp_path / next(NAMES)
            line = write_lab(folder, place)
            return stack.enter_context(install_lab(folder)).slug, line

        yield make


def compute(run):
    """Returns what its player is told."""
    worker.simulate(run.pk, 10_000_000, Cursor())
    return find_gone({run}).get(run.pk, "")


def stop_worker(run):
    command = {"at_us": 1_500_000, "action": "crash", "args": {"node": "worker"}}
    runs.append(run.owner, run.pk, client_id=uuid.uuid4(), revision=0, branch=False, **command)
    return run


def test_a_fault_ends_its_run_once_and_no_other(make_lab, alice, caplog):
    slug, line = make_lab("click")
    run = stop_worker(runs.create(alice, slug))
    for _ in range(2):
        text = compute(run)
        assert text.startswith(faults.ENDED) and text.endswith(line)
        worker.seek(run.pk, 9_000_000, "token")
    assert caplog.text.count(line) == 1 and str(run.pk) in caplog.text
    assert compute(runs.create(alice, slug)) == ""


@pytest.mark.full
def test_repeated_faults_set_a_lab_aside_until_its_code_changes(
    make_lab, alice, tmp_path, monkeypatch
):
    monkeypatch.setattr(faults, "FAULTS_MAX", 4)
    slug, _ = make_lab("click")
    for _ in range(3):
        compute(stop_worker(runs.create(alice, slug)))
    assert compute(runs.create(alice, slug)).startswith(faults.SET_ASIDE)
    other = runs.create(alice, slug, parameters={"timeout_ms": 2000})
    assert compute(other) == ""
    compute(stop_worker(runs.create(alice, slug, parameters={"timeout_ms": 2500})))
    assert compute(other).startswith(faults.SET_ASIDE)
    (tmp_path / slug / "repair.py").write_text("REPAIRED = True")
    faults.digest_code.cache_clear()
    faults.digest_folder.cache_clear()
    assert compute(runs.create(alice, slug)) == ""


@pytest.mark.full
def test_it_takes_three_accounts_to_set_a_lab_aside_for_a_fourth(
    make_lab, alice, bob, administrator, instructor
):
    slug, _ = make_lab("click")
    bystander, run = runs.create(instructor, slug), stop_worker(runs.create(alice, slug))
    sweeps.work(sweeps.begin(alice, run, count=1, until_us=9_000_000))
    with pytest.raises(faults.LabFaulty):
        verified(runs.RunSpec.of(run), "false-alarm")
    for owner in (alice, alice, new_guest(), new_guest(), bob):
        assert compute(stop_worker(runs.create(owner, slug)))
    assert compute(bystander) == ""
    for owner in (alice, new_guest()):
        assert compute(runs.create(owner, slug)).startswith(faults.SET_ASIDE)
    compute(stop_worker(runs.create(administrator, slug)))
    assert compute(bystander).startswith(faults.SET_ASIDE)


@pytest.mark.full
def test_many_commands_at_one_moment_are_no_fault(make_lab):
    commands = [Command(seq, 0, "renew", {}) for seq in range(1, 301)]
    engine = releases.begin(runs.lab("crypto"), {}, 1)
    engine.next_chunk(commands)
    assert engine.simulation.applied == len(commands)


def test_a_file_whose_setup_loops_is_refused(make_lab, alice):
    slug, line = make_lab("setup")
    run = runs.create(alice, slug)
    run.parameters["timeout_ms"] = 777
    with pytest.raises(runs.RunRequestRefused, match=line):
        files.read(alice, files.written(run).encode())


@pytest.mark.full
def test_a_state_that_is_too_large_for_a_checkpoint_ends_its_run(make_lab, alice, monkeypatch):
    monkeypatch.setattr(overruns, "CHECKPOINT_BYTES_MAX", 10)
    assert overruns.STATE in compute(runs.create(alice, make_lab("click")[0]))


@pytest.mark.full
def test_a_loop_on_real_processes_is_located_too(make_lab, alice, sandbox, monkeypatch, tmp_path):
    monkeypatch.setattr(overruns, "STALL_S_MAX", 1)  # waiting for the jail takes some
    monkeypatch.setenv("LABS_DIR", str(tmp_path))
    slug, line = make_lab("later")
    run = runs.create(alice, slug, host="processes")
    for _ in range(3):  # a slice may end after any chunk
        worker.simulate(run.pk, 10_000_000, Cursor(), on_processes=True)
    assert find_gone({run})[run.pk].endswith(line)


@pytest.mark.full
def test_a_sweep_stops_at_its_first_fault(make_lab, alice):
    slug, line = make_lab("later")
    sweep = sweeps.begin(alice, runs.create(alice, slug), count=20, until_us=9_000_000)
    assert not sweeps.work(sweep)
    [finding] = sweeps.look(alice, sweep)["findings"]
    assert finding["text"].endswith(line)


@pytest.mark.full
def test_parameters_whose_setup_loops_are_tried_once(make_lab, alice, as_user, caplog):
    slug, line = make_lab("setup")
    for _ in range(2):
        body = json.dumps({"parameters": {"timeout_ms": 777}})
        answer = as_user(alice).post(f"/labs/{slug}/runs/", body, "application/json")
        assert answer.json()["text"].endswith(line)
    assert caplog.text.count(line) == 1


@pytest.mark.parametrize("place", ["start", "later"])
def test_a_page_opens_and_its_player_is_told_of_the_fault(make_lab, client, caplog, place):
    slug, line = make_lab(place)
    for _ in range(2):
        answer = client.get(client.get(f"/labs/{slug}/").context["beginning_url"])
        assert answer.json()["text"].endswith(line) and "Cache-Control" not in answer
    assert caplog.text.count(line) == 1


def test_a_page_opens_without_a_worker_and_its_poster_comes_later(db, client, monkeypatch):
    asked = []
    monkeypatch.setattr(demand, "send_once", lambda _, *message, queue: asked.append(message))
    with workers.delegate_to(demand.CeleryWorkers()):
        url = client.get("/labs/raft/").context["poster_url"]
        assert client.get(url).json()["code"] == "busy"
    workers.store_result(*asked[0])
    with workers.delegate_to(demand.CeleryWorkers()):
        assert client.get(url).json()["index"] == 1
        cache.clear()
        assert client.get("/labs/raft/").context["poster_json"]


def test_the_sweeper_of_jobs_may_not_simulate(db, monkeypatch):
    def simulate():
        releases.begin(runs.lab("raft"), {}, 1)

    monkeypatch.setattr(job_tasks.worker, "help_with_quick_jobs", simulate)
    with pytest.raises(guard.SimulationForbidden):
        job_tasks.sweep()


def test_a_schools_question_type_can_still_use_the_engine_in_a_request():
    with delegate_to(object()), pytest.warns(guard.SimulationForbidden):
        assert releases.begin(runs.lab("raft"), {}, 1).next_chunk([]).to_us > 0


def test_only_an_administrator_sees_the_list_of_faults(make_lab, alice, administrator, as_user):
    slug, line = make_lab("later")
    compute(runs.create(alice, slug))
    assert line in as_user(administrator).get("/admin/labs/labfault/").text
    assert as_user(alice).get("/admin/labs/labfault/").status_code == 302


@pytest.fixture
def begin(make_lab, lesson_source, taught, alice, bob):
    """Gives a function that begins Alice's only attempt at a quiz with the lab's challenge."""

    def begin_attempt(place, *others, is_graded=True):
        slug, _ = make_lab(place)
        challenge = ELECT.replace("raft", slug).replace("elect-after-crash", "false-alarm")
        revisions.take_file(lesson_source(extra=quiz_of(challenge, *others)))
        quiz, school_class = Quiz.objects.get(), taught(alice, bob) if is_graded else None
        if is_graded:
            rules = {"shuffle": False, "attempts_max": 1}
            scheduling.set_quiz(school_class, quiz, rules=rules, points=Decimal(2), weight=1)
        return lifecycle.begin(alice, quiz, school_class)

    return begin_attempt


def hand_in(attempt):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    work_off("grading")
    attempt.refresh_from_db()
    return marks.score(marks.graded([attempt])[attempt.pk])


def test_a_fault_costs_neither_the_mark_nor_the_attempt(begin, alice, bob, as_user):
    attempt = begin("click")
    compute(stop_worker(challenges.begin(attempt.items.get(), alice)))
    assert hand_in(attempt) == marks.Score(open=1) and attempt.state == State.NEEDS_REVIEW
    assert "nodes.py, line" in attempt.grading_error
    assert "not used up an attempt" in as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert lifecycle.begin(alice, attempt.quiz, attempt.school_class).number == 2
    untouched = lifecycle.begin(bob, attempt.quiz, attempt.school_class)
    assert hand_in(untouched) == marks.Score(max=Decimal(2))


def test_the_other_questions_are_marked_and_an_instructor_decides(begin, alice, instructor):
    attempt = begin("later", VOTES)
    item = attempt.items.get(slot=1)
    compute(challenges.begin(item, alice))  # without a command, so the answer is blank
    assert hand_in(attempt) == marks.Score(max=Decimal(1), open=1) and attempt.is_used_up
    marks.decide(item, GradeEvent.Kind.EXCUSED, actor=instructor, reason="The lab hung.")
    attempt.refresh_from_db()
    assert (attempt.state, attempt.grading_error) == (State.GRADED, "")


def test_practice_leaves_the_question_out(begin, alice):
    attempt = begin("click", is_graded=False)
    item = attempt.items.get()
    run = stop_worker(challenges.begin(item, alice))
    verify(item.pk, str(run.pk))
    assert challenges.look(item, run).outcome == "fault"
    assert hand_in(attempt) == marks.Score() and attempt.state == State.GRADED
    assert LabFault.objects.count() == 1


def test_a_quiz_begins_although_no_worker_tries_its_seeds(transactional_db, begin, monkeypatch):
    monkeypatch.setattr(demand, "send_once", lambda *message, **options: None)
    monkeypatch.setattr("labs.replay.challenges.SEED_WAIT_S", 0.01)
    with workers.delegate_to(demand.CeleryWorkers()):
        assert begin("click").items.get().dealt["seed"]
