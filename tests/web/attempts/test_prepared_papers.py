"""Papers that are dealt ahead: who gets one, when it is outdated, and what it saves."""

import itertools
import re
import uuid
from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.classes.models import Membership
from academy.quizzes.attempts import endings, lifecycle, papers, prerendering
from academy.quizzes.models import Attempt, PreparedItem, PreparedPaper, QuizSchedule
from academy.quizzes.preparation import paper_stock, tasks
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.item_bank import dealing, question_store
from lessons.item_bank.purposes import Purpose, find_purpose
from lessons.models import PreparedVariant, Question, Quiz
from lessons.questions import registry
from lessons.questions.model import VARIANT
from lessons.questions.types import predict
from tests import quiz_source
from tests.job_cases import work_off
from tests.quiz_source import PREDICT, VOTES, WORD, quiz_of
from tests.web.exams.small_bank import write_sum
from tests.web.schedules.quiz_steps import publish_as

SUM = write_sum("q-sum")
DAY = timedelta(days=1)


@pytest.fixture
def publish(lesson_source, instructor):
    def publish_quiz(*questions):
        publish_as(instructor, lesson_source(extra=quiz_of(*questions)))
        Question.objects.update(secret=uuid.UUID(int=1))
        return Quiz.objects.get()

    return publish_quiz


@pytest.fixture
def schedule(publish, taught, alice, bob):
    return QuizSchedule.objects.create(
        quiz=publish(SUM, VOTES), school_class=taught(alice, bob), time_limit_s=600, shuffle=False
    )


@pytest.fixture
def numbered_runs(monkeypatch):
    numbers = itertools.count()

    def deal(question, seed):
        n = next(numbers)
        shown = {"kind": "number", "title": "", "unit": "", "told": [], "options": []}
        shown["tables"] = [{"title": "The run", "columns": ["Number"], "rows": [[str(n)]]}]
        return shown | {"facts": {"measured": str(n % 3), "why": ""}, VARIANT: {"id": str(n)}}

    monkeypatch.setattr(predict.Predict, "deal", staticmethod(deal))


def deal_ahead():
    tasks.order_papers()
    work_off("default")
    return set(PreparedPaper.objects.filter(is_claimed=False).values_list("pk", flat=True))


def begin(schedule, student):
    return lifecycle.begin(student, Quiz.objects.get(), schedule.school_class)


def deal_variants(uid, count):
    recipe = papers.read_recipe(QuizSchedule.objects.get())
    return [papers.deal_paper(recipe, f"{n:032x}").variants[uid] for n in range(count)]


@pytest.mark.quick
def test_each_student_claims_a_paper_that_was_no_attempt_before(schedule, alice, bob):
    ready = deal_ahead()
    assert len(ready) == 2 and not Attempt.objects.exists()
    assert {begin(schedule, student).pk for student in (alice, bob, alice)} == ready
    assert [attempt.items.count() for attempt in Attempt.objects.all()] == [2, 2]
    assert deal_ahead() == set()


@pytest.mark.quick
def test_a_ready_paper_lets_nobody_in_early_or_from_outside(schedule, alice, instructor):
    ready = deal_ahead()
    with pytest.raises(Refused, match="no exam of yours"):
        begin(schedule, instructor)
    QuizSchedule.objects.update(opens_at=policy.now() + DAY / 2)
    with pytest.raises(Refused, match="not opened"):
        begin(schedule, alice)
    assert deal_ahead() == ready


@pytest.mark.parametrize("edit", ["wording", "questions", "order", "shuffle", "choices", "code"])
def test_after_an_edit_papers_are_dealt_again(schedule, publish, alice, bob, edit, monkeypatch):
    outdated = deal_ahead()
    {
        "wording": lambda: publish(SUM.replace("plus seven", "and seven"), VOTES),
        "questions": lambda: publish(SUM, WORD),
        "order": lambda: publish(VOTES, SUM),
        "shuffle": lambda: QuizSchedule.objects.update(shuffle=True),
        "choices": lambda: QuizSchedule.objects.update(shuffle_choices=True),
        "code": lambda: monkeypatch.setattr(prerendering, "identify_renderer", lambda: "next"),
    }[edit]()
    on_demand = begin(schedule, alice)
    ready, ahead = deal_ahead(), begin(schedule, bob)
    assert ready == {ahead.pk}
    current = {question.current for question in Question.objects.exclude(lesson=None)}
    for attempt in (on_demand, ahead):
        assert attempt.pk not in outdated
        assert {item.question_version for item in attempt.items.all()} == current


def test_papers_follow_the_dates_and_leave_nothing_behind(schedule, alice):
    at = policy.now()
    QuizSchedule.objects.update(opens_at=at + 2 * DAY)
    assert not deal_ahead()
    QuizSchedule.objects.update(opens_at=None)
    assert len(deal_ahead()) == 2
    QuizSchedule.objects.update(closes_at=at - DAY)
    assert not deal_ahead()
    schedule.overrides.create(user=alice, closes_at=at + DAY)
    ready, attempt = deal_ahead(), begin(schedule, alice)
    assert ready == {attempt.pk}
    deal_ahead()
    assert PreparedItem.objects.count() == 2
    endings.end_by_staff(attempt.pk)
    deal_ahead()
    assert (PreparedPaper.objects.count(), PreparedItem.objects.count()) == (1, 0)


def test_papers_do_not_keep_a_quiz_from_being_unset(schedule):
    assert deal_ahead()
    schedule.delete()
    assert not PreparedPaper.objects.exists() and not PreparedItem.objects.exists()


def test_a_template_repeats_only_when_its_variants_for_marks_are_used_up(schedule):
    question = Question.objects.get(uid="q-sum")
    dealt = deal_variants("q-sum", 45)
    stock = len(set(dealt))
    assert stock > 12 and len(set(dealt[:stock])) == stock
    assert {find_purpose(question, variant) for variant in dealt} == {Purpose.MARKS}
    template = registry.find_template(question_store.load_question(question.current))
    assert template.sample.id not in dealt


def test_runs_are_stocked_first_and_then_dealt_in_rounds(schedule, publish, numbered_runs):
    publish(PREDICT)
    assert paper_stock.take_turn(schedule.pk) and not PreparedPaper.objects.exists()
    deal_ahead()
    PreparedPaper.objects.all().delete()
    stock = sorted(run.digest for run in PreparedVariant.objects.filter(purpose=Purpose.MARKS))
    dealt = deal_variants("q-predict", 2 * len(stock))
    assert len(stock) > 8
    assert sorted(dealt[: len(stock)]) == sorted(dealt[len(stock) :]) == stock


def test_a_run_that_went_to_practice_is_not_asked(schedule, publish, numbered_runs, alice):
    publish(PREDICT)
    deal_ahead()
    exposed = papers.list_used(schedule)["q-predict"]
    PreparedVariant.objects.filter(digest__in=exposed).update(purpose=Purpose.PRACTICE)
    assert dealing.get_variant_id(begin(schedule, alice).items.get().dealt) not in exposed


def test_a_prepared_page_equals_one_rendered_on_request(schedule, publish, alice, as_user):
    quick = ["VOTES", "WHICH", "TRIPS", "WORD", "PAIRS", "ORDER", "CAUSE", "TRUTH", "PREDICT"]
    publish(*(getattr(quiz_source, name) for name in [*quick, "ESSAY", "UPLOAD"]))
    attempt, client = begin(schedule, alice), as_user(alice)
    assert PreparedItem.objects.exclude(blank_html="").exclude(parsed="").count() == len(quick)
    lifecycle.save(attempt.pk, alice, 1, lifecycle.Sent(answer="b", base_rev=0))

    def read_questions():
        page = client.get(f"/attempts/{attempt.pk}/").content.decode()
        return re.findall(r'<article class="question".*?</article>', page, re.DOTALL)

    prepared = read_questions()
    PreparedItem.objects.update(renderer="earlier", parsed="outdated", blank_html="outdated")
    assert len(prepared) == len(quick) + 2 and prepared == read_questions()


@pytest.mark.parametrize("size", [2, 9])
def test_an_exam_parses_nothing_and_its_queries_do_not_grow_with_the_paper(
    schedule, publish, alice, as_user, monkeypatch, size
):
    quiz, client = publish(*(write_sum(f"q-{n}") for n in range(size))), as_user(alice)
    deal_ahead()
    monkeypatch.setattr(question_store, "parse_question", None)
    client.post(f"/quizzes/{quiz.name}/begin/", {"class": schedule.school_class_id}, follow=True)
    attempt = Attempt.objects.get()

    def count_queries(route, rev, **fields):
        """From the attempt's lock on, so without those of the middleware."""
        for slot in range(1, size + 1):
            fields |= {f"q{slot}-value": rev + 5, f"q{slot}-rev": rev}
        with CaptureQueriesContext(connection) as captured:
            client.post(f"/attempts/{attempt.pk}/{route}/", fields)
        queries = [query["sql"] for query in captured if "SAVEPOINT" not in query["sql"]]
        return len(list(itertools.dropwhile(lambda sql: "KEY UPDATE" not in sql, queries)))

    assert count_queries("drafts", 0) == 4
    assert count_queries("submit", 1, do="submit", submit_key=attempt.submit_key) <= 13
    for item in attempt.items.all():
        log = list(item.responses.values_list("seq", "kind", "answer"))
        assert log == [(1, "draft", "5"), (2, "draft", "6"), (3, "final", "6")]


@pytest.mark.parametrize(
    "rule", ["closing", "limit", "own closing", "own limit", "section", "archive"]
)
def test_a_save_obeys_a_rule_that_the_stored_deadline_does_not_show(schedule, alice, rule):
    attempt, past = begin(schedule, alice), policy.now() - timedelta(minutes=2)
    Attempt.objects.update(started_at=past - timedelta(minutes=2))
    school_class, own = schedule.school_class, {"user": alice, "exact": True}
    section = school_class.sections.create(name="Early")
    Membership.objects.filter(user=alice).update(section=section)
    {
        "closing": lambda: QuizSchedule.objects.update(closes_at=past),
        "limit": lambda: QuizSchedule.objects.update(time_limit_s=60),
        "own closing": lambda: schedule.overrides.create(closes_at=past, **own),
        "own limit": lambda: schedule.overrides.create(time_limit_s=60, **own),
        "section": lambda: schedule.section_dates.create(section=section, closes_at=past),
        "archive": lambda: type(school_class).objects.update(archived_at=past),
    }[rule]()
    with pytest.raises(Refused, match="over"):
        lifecycle.save(attempt.pk, alice, 2, lifecycle.Sent(answer="b", base_rev=0))
