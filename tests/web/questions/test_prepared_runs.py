"""The runs of predictions are simulated by workers, stored, and divided between practice and marks.
Most tests replace the simulation with arithmetic on the run's number.
"""

import uuid

import pytest
from django.core.management import call_command
from django.db.models import F

from academy.jobs.models import Job
from academy.management.commands import prepare
from academy.operations.archive.versions import record_version
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.preparation import demand, tasks
from academy.site.refusals import Refused
from labs.replay.predictions import Unclear
from lessons.authoring import checklist
from lessons.item_bank import dealing, variant_stock
from lessons.item_bank.dealing import Purpose
from lessons.item_bank.variant_stock import RUNS_MAX, derive_run_seed
from lessons.models import PreparedVariant, Question, Quiz, VariantStock
from lessons.publishing import revisions
from lessons.questions.trials import SURVEY_RUNS
from tests.job_cases import work_off
from tests.quiz_source import PREDICT, quiz_of
from tests.web.questions.fake_workers import fake_runs as fake_runs
from tests.web.questions.fake_workers import site as site


@pytest.fixture
def publish(db, lesson_source):
    def publish_questions(*blocks):
        revisions.take_file(lesson_source(extra=quiz_of(*blocks)))
        Question.objects.update(secret=uuid.UUID(int=1))
        return Question.objects.get(uid="q-predict").current

    return publish_questions


@pytest.fixture
def version(publish):
    return publish(PREDICT)


def fill(version, runs=SURVEY_RUNS):
    tasks.stock_questions([version.pk], runs)
    work_off("default")
    version.refresh_from_db()


def list_dealt(version, purpose):
    """Every variant that can be dealt, found by asking for one that was not seen."""
    seen = []
    while True:
        dealt = dealing.deal_paper({version: "seed"}, purpose, seen)[version]
        if dealing.get_variant_id(dealt) in seen:
            return set(seen)
        seen.append(dealing.get_variant_id(dealt))


def test_practice_never_shows_a_run_for_marks_even_before_the_survey(version, fake_runs):
    early = list_dealt(version, Purpose.PRACTICE)
    fill(version)
    practice, marks = (list_dealt(version, purpose) for purpose in Purpose)
    assert not version.has_fixed_key and not Job.objects.exists()
    assert early < practice and not practice & marks
    assert len(practice | marks) == SURVEY_RUNS


def test_the_seed_of_a_run_depends_on_the_secret(version):
    before = derive_run_seed(version, 0)
    version.question.secret = uuid.UUID(int=2)
    assert len({before, derive_run_seed(version, 0), derive_run_seed(version, 1)}) == 3


@pytest.mark.parametrize(
    ("runs", "is_fixed"),
    [
        ({"variants": 1}, True),
        ({"variants": 19}, True),
        ({"variants": 20}, False),
        ({"key": lambda number: int(number < 3)}, True),
        ({"key": lambda number: 1000 + number}, True),  # within the tolerance
        ({"told": lambda number: number % 6}, True),
        ({"told": lambda number: number % 4}, False),
        ({"told": lambda number: number % 21}, False),
    ],
)
def test_few_variants_or_one_answer_make_a_fixed_key(publish, fake_runs, runs, is_fixed):
    fake_runs(**runs)
    version = publish(PREDICT.replace(":points: 2", ":points: 2\n:rtol: 0.1"))
    fill(version)
    assert version.has_fixed_key is is_fixed
    assert (list_dealt(version, Purpose.PRACTICE) == list_dealt(version, Purpose.MARKS)) is is_fixed


@pytest.mark.parametrize("sizes", [(10, 1000), (1000, 10)])
def test_what_a_version_with_a_fixed_key_shows_is_not_dealt_for_marks(publish, fake_runs, sizes):
    versions = {}
    for size in sizes:
        fake_runs(size)
        versions[size] = publish(PREDICT.replace("Who leads", f"Who of {size} leads"))
        fill(versions[size])
    shown = list_dealt(versions[10], Purpose.PRACTICE)
    assert len(shown) == 10 and not shown & list_dealt(versions[1000], Purpose.MARKS)


def test_the_public_runs_of_earlier_releases_are_not_dealt_for_marks(version, fake_runs):
    Question.objects.update(had_public_runs=True)
    fill(version)
    assert min(map(int, list_dealt(version, Purpose.MARKS))) >= variant_stock.PUBLIC_RUNS


def test_a_printed_paper_keeps_its_runs_while_the_stock_grows(version, fake_runs):
    printed = [dealing.deal(version, seed, Purpose.MARKS) for seed in "abcdef"]
    fill(version)
    assert [dealing.deal(version, seed, Purpose.MARKS) for seed in "abcdef"] == printed


def test_one_query_deals_a_whole_paper(publish, fake_runs, django_assert_num_queries):
    publish(PREDICT, PREDICT.replace("q-predict", "q-other"))
    seeds = dict.fromkeys(variant_stock.select_simulated(), "seed")
    dealing.deal_paper(seeds, Purpose.MARKS)
    with django_assert_num_queries(1):
        assert len(dealing.deal_paper(seeds, Purpose.MARKS)) == 2


def test_runs_of_an_earlier_version_of_the_lab_are_not_dealt(version, fake_runs):
    dealing.deal_paper({version: "seed"}, Purpose.MARKS)
    VariantStock.objects.update(lab_version=F("lab_version") - 1, runs_wanted=RUNS_MAX)
    fake_runs(key=lambda number: 7)
    assert dealing.deal(version, "seed", Purpose.MARKS)["facts"]["measured"] == "7"
    assert variant_stock.find_neediest() is None


def test_a_run_that_two_workers_simulate_counts_once(version, fake_runs):
    for stock in [variant_stock.open_stock(version), variant_stock.open_stock(version)]:
        variant_stock.add_run(stock)
    assert VariantStock.objects.get().runs == PreparedVariant.objects.count() == 1


def test_a_start_orders_the_runs_of_set_quizzes(version, taught, monkeypatch):
    QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=taught())
    monkeypatch.setattr(prepare.Command, "import_course", lambda *_: None)
    assert not VariantStock.objects.exists()
    record_version()
    call_command("prepare", "--without-static")
    assert VariantStock.objects.get().runs_wanted == RUNS_MAX
    assert Job.objects.filter(kind="variants").exists()


def test_a_failing_lab_costs_no_attempt_and_is_tried_again(version, fake_runs, alice):
    fake_runs(key=lambda number: 1 / 0)
    fill(version)
    with pytest.raises(Refused, match="no run for the question q-predict"):
        lifecycle.begin(alice, Quiz.objects.get())
    assert not Attempt.objects.exists()
    fake_runs()
    tasks.stock_bank()
    assert not Job.objects.exists(), "nobody has opened this quiz since"
    fill(version)
    assert PreparedVariant.objects.count() == SURVEY_RUNS


@pytest.mark.slow
def test_runs_are_prepared_as_a_quiz_is_opened_taken_and_set(site, version, client, alice, taught):
    def count_prepared():
        site.work()
        return PreparedVariant.objects.count()

    quiz = Quiz.objects.get()
    assert count_prepared() == 0
    client.get(f"/quizzes/{quiz.name}/")
    assert count_prepared() == SURVEY_RUNS
    lifecycle.begin(alice, quiz)
    assert site.waited_s == 0 and SURVEY_RUNS < count_prepared() < RUNS_MAX
    QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice))
    assert count_prepared() == RUNS_MAX


@pytest.mark.slow
def test_waiting_for_a_run_costs_neither_an_attempt_nor_time(site, version, alice, taught):
    quiz, school_class = Quiz.objects.get(), taught(alice)
    QuizSchedule.objects.create(quiz=quiz, school_class=school_class, attempts_max=1)
    site.is_working = False
    with pytest.raises(Refused, match="still being prepared"):
        lifecycle.begin(alice, quiz, school_class)
    with pytest.raises(Refused, match="still being prepared"):
        lifecycle.begin_review(alice, quiz, [version])
    assert not Attempt.objects.exists()

    site.messages, site.is_working, site.waited_s = [], True, 0
    attempt = lifecycle.begin(alice, quiz, school_class)
    assert attempt.number == 1 and attempt.started_at > site.paused_at
    variant_id = dealing.get_variant_id(attempt.items.get().dealt)
    assert dealing.find_purpose(version.question, variant_id) == Purpose.MARKS


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        ({}, []),
        ({"key": lambda number: int(number % 8 == 0)}, ["'0' is right in 88% of the variants."]),
        ({"variants": 6}, ["is only 6"]),
        ({"cases": 6}, ["is only 6"]),
        ({"told": lambda number: number % 3}, ["from the told parameters alone"]),
    ],
)
def test_publishing_warns_of_runs_that_can_be_memorised(
    lesson, lesson_source, fake_runs, runs, expected
):
    fake_runs(**runs)
    checked = checklist.check_lesson(lesson, lesson_source(extra=quiz_of(PREDICT)))
    warnings = [warning.what for warning in checked.warnings if "variants" in warning.what]
    assert not checked.errors
    assert all(words in what for words, what in zip(expected, warnings, strict=True))


@pytest.mark.slow
def test_an_author_reads_what_the_worker_found(site, lesson, lesson_source, fake_runs):
    def refuse(number):
        raise Unclear("Nobody leads.")

    fake_runs(key=refuse)
    checked = checklist.check_lesson(lesson, lesson_source(extra=quiz_of(PREDICT)))
    assert [error.what for error in checked.errors] == ["Nobody leads."]


@pytest.mark.slow
def test_an_author_waits_only_for_runs_that_have_changed(site, version, lesson_source):
    def check(block):
        return checklist.check_lesson(version.question.lesson, lesson_source(extra=quiz_of(block)))

    site.is_working = False
    assert not check(PREDICT).errors and site.waited_s == 0
    checked = check(PREDICT.replace(":points: 2", ":points: 2\n:think_ms: 400"))
    assert checked.is_pending and "Expected" not in str(checked.errors[0])


def test_runs_that_a_class_waits_for_take_turns_with_the_labs(version, fake_runs, monkeypatch):
    queues = []

    def run_at_once(arguments, queue, **options):
        queues.append(queue)
        tasks.make_ready(*arguments)

    monkeypatch.setattr(tasks, "TURN_S", 0)
    monkeypatch.setattr(tasks.make_ready, "apply_async", run_at_once)
    demand.CeleryWorkers().ask_to_make_ready(version.pk, Purpose.MARKS)
    stock = version.stocks.get()
    assert queues == ["live"] * (stock.runs + 1)
    assert stock.variants.filter(purpose=Purpose.MARKS).count() == 4
