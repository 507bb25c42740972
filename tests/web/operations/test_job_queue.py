"""The job queue, with kinds of job that only these tests have, and with those of the site."""

import threading
from contextlib import suppress
from datetime import timedelta

import pytest
from django.db import connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.models import F
from django.db.models.functions import Now

from academy.exercises.models import Submission
from academy.jobs import broker, retry_policy, tasks, worker
from academy.jobs.models import Job
from academy.jobs.queue import KINDS, Again, JobKind
from academy.monitoring import snapshots
from academy.monitoring.tasks import sample
from academy.quiz_management import scheduling
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.models import Attempt, GradeEvent, RegradeRun
from academy.studio import judgements
from academy.studio.models import Judgement
from labs.live import redis_client, rush
from labs.studio.brief_text import parse_brief
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.exercise_cases import ECHO, RIGHT
from tests.job_cases import retry_to_the_end, skip_pauses, work_off
from tests.quiz_source import ELECT, VOTES, quiz_of
from tests.studio_cases import QUESTION, STRONG

pytestmark = pytest.mark.django_db
QUEUE = "tests"  # no worker serves it


@pytest.fixture
def ran():
    return []


@pytest.fixture
def kind(monkeypatch, ran):
    """Registers a kind of job, which notes the key of each job in `ran`."""

    def make(then=lambda job: None, name="errand", **options):
        def run(job):
            ran.append(job.key)
            return then(job)

        monkeypatch.setitem(KINDS, name, JobKind(name=name, run=run, queue=QUEUE, **options))
        return KINDS[name]

    monkeypatch.setitem(broker.TIME_LIMITS_S, QUEUE, 1)
    yield make


def fails(job):
    raise retry_policy.Failed("No luck.")


def crashes(job):
    raise KeyError("a secret")


def dies(job):
    raise SystemExit


def seconds_until_due():
    [wait] = Job.objects.values_list(F("due_at") - Now(), flat=True)
    return wait.total_seconds()


def test_senders_take_turns(kind, ran):
    errand = kind()
    for key in ("a1", "a2", "a3", "b1", "c1", "b2"):
        errand.enqueue(key, sender=key[0])
    assert [errand.place(key) for key in ("a1", "b1", "a3")] == [1, 2, 6]
    work_off(QUEUE)
    assert ran == ["a1", "b1", "c1", "a2", "b2", "a3"] and not Job.objects.exists()


def test_a_job_exists_only_if_its_transaction_commits_and_only_once(kind, ran):
    errand = kind()
    with suppress(SystemExit), transaction.atomic():
        errand.enqueue("undone")
        raise SystemExit
    for key in ("twice", "twice", "cancelled"):
        errand.enqueue(key)
    errand.enqueue("later", after_s=60)
    errand.cancel(["cancelled"])
    work_off(QUEUE)
    assert ran == ["twice"]


def test_a_job_that_is_enqueued_while_it_runs_runs_again(kind, ran):
    errand = kind(lambda job: errand.enqueue(job.key) if len(ran) == 1 else None)
    errand.enqueue("a")
    assert work_off(QUEUE) == 2


@pytest.mark.parametrize(
    ("then", "reason"),
    [(fails, "No luck."), (crashes, retry_policy.CRASHED), (dies, retry_policy.LOST)],
)
def test_a_job_is_retried_with_backoff_and_then_given_up(kind, ran, then, reason):
    reasons = []
    kind(then, give_up=lambda job, reason: reasons.append(reason)).enqueue("a")
    for pause in (2, 4, 8, 16, None):
        skip_pauses()
        assert not reasons
        with suppress(SystemExit):
            worker.work(QUEUE)
        assert pause is None or pause / 2 < seconds_until_due() <= pause
    retry_to_the_end(QUEUE)
    assert (len(ran), reasons) == (5, [reason])


def test_a_kind_that_cannot_give_up_is_retried_with_the_longest_pause(kind):
    kind(fails).enqueue("a")
    Job.objects.update(tries=32_767)
    assert work_off(QUEUE) == 1 and 590 < seconds_until_due() <= 600


@pytest.mark.parametrize(("keep_place", "order"), [(True, "aaaaaaab"), (False, "abaaaaaa")])
def test_a_long_job_goes_on_in_turns_without_using_up_its_tries(kind, ran, keep_place, order):
    def turn(job):
        return Again(keep_place=keep_place) if job.key == "a" and ran.count("a") < 7 else None

    errand = kind(turn, give_up=lambda job, reason: None)
    for key in "ab":
        errand.enqueue(key, sender=key)
    work_off(QUEUE)
    assert "".join(ran) == order


def test_what_a_batch_leaves_runs_alone(kind, ran):
    batches = []
    errand = kind(run_batch=lambda keys: batches.append(keys) or ["b", "c"])
    for key in "abc":
        errand.enqueue(key)
    work_off(QUEUE)
    assert (batches, ran) == ([["a", "b", "c"]], ["b", "c"])


def test_the_jobs_of_a_batch_that_crashes_run_alone(kind, ran):
    errand = kind(run_batch=lambda keys: 1 / 0)
    for key in "ab":
        errand.enqueue(key)
    work_off(QUEUE)
    assert ran == ["a", "b"]


def run_other_worker():
    def work():
        skip_pauses()
        work_off(QUEUE)
        connection.close()

    thread = threading.Thread(target=work)
    thread.start()
    thread.join()


@pytest.mark.django_db(transaction=True)
def test_a_slow_service_occupies_one_worker(kind, ran):
    kind(lambda job: run_other_worker(), name="grades", service="LMS").enqueue("slow")
    kind(name="roster", service="LMS").enqueue("same service")
    kind().enqueue("a design")
    worker.work(QUEUE)
    assert ran == ["slow", "a design"]
    outside = [one for name, one in KINDS.items() if name.startswith(("lti_", "mail"))]
    assert {one.service for one in outside} == {"LMS", "mail server"}


@pytest.mark.django_db(transaction=True)
def test_no_other_worker_takes_a_running_job_or_another_one_of_its_user(kind, ran, alice, bob):
    errand = kind(lambda job: run_other_worker() if job.key == "hers" else None)
    errand.enqueue("hers", user=alice.pk)
    errand.enqueue("her second", user=alice.pk)
    errand.enqueue("his", user=bob.pk)
    worker.work(QUEUE)
    assert ran == ["hers", "his"]


def test_a_worker_runs_only_the_jobs_of_its_queue(kind, ran):
    kind().enqueue("a")
    assert not worker.work("grading") and not ran
    assert {name: kind.queue for name, kind in KINDS.items() if kind.queue == "sandbox"} == {
        "submissions": "sandbox",
        "program-questions": "sandbox",
    }


def test_few_wake_ups_wait_in_the_broker_however_long_its_queue_is(kind):
    kind().enqueue("a")
    broker.client().lpush(QUEUE, *["another task"] * 200)
    for _ in range(5):
        tasks.sweep()
    assert broker.client().llen(QUEUE) == 200 + broker.WAKE_UPS_MAX


@pytest.fixture
def hand_in(lesson_source):
    """Hands in a practice quiz with a choice and two challenges."""
    second = ELECT.replace("{question} ", "{question} second-")
    revisions.take_file(lesson_source(extra=quiz_of(VOTES, ELECT, second)))

    def act(user, *, played):
        attempt = lifecycle.begin(user, Quiz.objects.get())
        items = attempt.items.filter(dealt__has_key="challenge") if played else ()
        answers = {item.slot: {"run": str(challenges.begin(item, user).pk)} for item in items}
        sent = {slot: lifecycle.Sent(answer=one, base_rev=0) for slot, one in answers.items()}
        lifecycle.submit(attempt.pk, user, attempt.submit_key, sent)
        return attempt

    return act


def state(attempt):
    return Attempt.objects.get(pk=attempt.pk).state


def test_quick_marks_go_between_the_replays_of_an_attempt(hand_in, alice, bob):
    slow = hand_in(alice, played=True)
    worker.work("grading")
    quick = hand_in(bob, played=False)
    Job.objects.filter(user=alice).update(turn_at=Now() - timedelta(hours=1))
    worker.work("grading")
    replayed = GradeEvent.objects.filter(item__attempt=slow, facts__has_key="run")
    assert state(quick) == "graded" and replayed.count() == 1
    work_off("grading")
    assert state(slow) == "graded"


def test_marking_waits_while_a_class_queues(hand_in, alice):
    attempt = hand_in(alice, played=False)
    Job.objects.update(due_at=Now() - worker.OVERDUE)
    redis_client.connection().set(rush.KEY, 1)
    tasks.work("grading")
    tasks.sweep()
    assert state(attempt) == "submitted" and tasks.sweep.has_work()
    redis_client.connection().delete(rush.KEY)
    tasks.work("grading")
    assert state(attempt) == "graded"


def test_the_sweeper_makes_quick_marks_while_the_workers_replay(hand_in, alice, bob):
    slow, quick = hand_in(alice, played=True), hand_in(bob, played=False)
    sample()
    assert snapshots.queue_lengths()["grading"] >= 2, "workers are scaled by this number"
    Job.objects.update(due_at=Now() + timedelta(minutes=1))
    tasks.sweep()
    assert state(quick) == "submitted" and not tasks.sweep.has_work()
    Job.objects.update(due_at=Now() - worker.OVERDUE)
    assert tasks.sweep.has_work()
    tasks.sweep()
    assert (state(slow), state(quick)) == ("submitted", "graded")


@pytest.mark.slow
@pytest.mark.usefixtures("sandbox")
def test_work_that_was_pending_before_the_upgrade_is_done(lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, quiz, question = taught(alice, bob), Quiz.objects.get(), Question.objects.get()
    scheduling.set_quiz(school, quiz, rules={}, points=1, weight=1)
    for user in (alice, bob):
        attempt = lifecycle.begin(user, quiz, school)
        lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
    for regrade in ("draft", "applying", "applied"):
        RegradeRun.objects.create(
            question=question,
            school_class=school,
            to_version=question.current,
            mode="new_key",
            state=regrade,
        )
    code = {"slug": "echo", "kind": "once", "test": ECHO.tests[0].name, "source": RIGHT}
    brief = parse_brief(QUESTION.split("```")[1].removeprefix("brief"))
    for request in ("running", "cancelled"):
        Submission.objects.create(user=alice, state=request, **code)
    Judgement.objects.create(user=bob, kind="exhibit", **judgements.columns(STRONG, brief))
    Job.objects.all().delete()

    loader = MigrationLoader(None, replace_migrations=False)
    for name in (("quizzes", "0008"), ("exercises", "0002"), ("studio", "0002")):
        migration = loader.get_migration_by_prefix(*name)
        before = loader.project_state((migration.app_label, migration.name), at_end=False)
        for step in (migration.unapply, migration.apply):
            connection.check_constraints()
            with connection.schema_editor() as editor:
                step(before.clone(), editor)
    assert Job.objects.count() == 6
    for queue in ("grading", "sandbox", "default"):
        work_off(queue)
    assert [one.state for one in Attempt.objects.all()] == ["graded"] * 2
    assert [one.state for one in RegradeRun.objects.all()] == ["applied", "applied", "previewed"]
    assert [one.verdict.get("outcome") for one in Submission.objects.all()] == [None, "ran"]
    assert Judgement.objects.get().verdict["mark_percent"] == 100
