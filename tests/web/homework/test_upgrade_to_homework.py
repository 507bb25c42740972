"""The upgrade from embargoes: no mark changes, and no result shows earlier or later than it did."""

from datetime import date, timedelta
from decimal import Decimal
from functools import cache
from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from academy.classes.models import SchoolClass
from academy.exams import needs
from academy.gradebook import consistency
from academy.planning.models import Plan
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy, visibility
from lessons.content import course_files
from lessons.content.route_lines import Line
from lessons.item_bank import task_quizzes
from lessons.models import Lesson, Question, Quiz
from lessons.publishing import revisions
from tests import rule_cases
from tests.exercise_cases import RIGHT, WRONG, save
from tests.quiz_source import LONG, TRIPS, VOTES, quiz_of
from tests.web.homework.steps import read_mark

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
CONVERSION = "academy.quizzes.migrations.0040_convert_assessments"
DAY = timedelta(days=1)


@cache
def load_removal():
    loader = MigrationLoader(None)
    before = loader.project_state(
        [("quizzes", "0040_convert_assessments"), *loader.graph.leaf_nodes("lessons")]
    )
    return loader.get_migration("quizzes", "0041_remove_older_rules"), before.apps


def upgrade(earlier):
    """Takes the earlier rules of each schedule, where they differ from their defaults."""
    removal, apps = load_removal()
    model = apps.get_model("quizzes", "QuizSchedule")
    fields = [model._meta.get_field(step.name) for step in removal.operations]
    connection.check_constraints()  # PostgreSQL alters no table that has deferred checks
    with connection.schema_editor() as editor:
        for field in fields:
            editor.add_field(model, field)
    for schedule, rules in earlier.items():
        model.objects.filter(pk=schedule.pk).update(**rules)
    import_module(CONVERSION).convert_assessments(apps, None)
    connection.check_constraints()
    with connection.schema_editor() as editor:
        for field in fields:
            editor.remove_field(model, field)
    for schedule in earlier:
        schedule.refresh_from_db()
        assert consistency.check_class(schedule.school_class).differences == []


@pytest.fixture
def publish(lesson_source):
    def publish(*questions):
        revisions.take_file(lesson_source(extra=quiz_of(*questions)))
        return Quiz.objects.get()

    return publish


def grade(school, quiz, **rules):
    rules = {"closes_at": timezone.now() + DAY, "shuffle": False} | rules
    return scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(100))


def list_shown(attempt):
    shown = visibility.disclose_attempt(Attempt.objects.get(pk=attempt.pk))
    return {part for part in ("total", "score", "feedback", "key") if shown[part]}


@pytest.mark.parametrize(
    ("question", "rules", "now", "closed"),
    [
        (TRIPS, {}, "total score feedback", "total score feedback key"),
        (VOTES, {}, "total", "total score feedback key"),
        (TRIPS, {"key_when": "never"}, "total score feedback", "total score feedback"),
        (TRIPS, dict.fromkeys(("score_when", "feedback_when", "key_when"), "never"), "", ""),
        (VOTES, {"holds_results": True}, "", ""),
    ],
    ids=["variants", "fixed key", "no key", "nothing", "held"],
)
def test_a_student_sees_what_they_saw(school, publish, alice, question, rules, now, closed):
    exam = grade(school, publish(question))
    attempt = rule_cases.finish(rule_cases.begin(exam, alice), votes="b", trips="1")
    mark = read_mark(exam, alice)
    upgrade({exam: rules})
    assert not exam.is_homework and read_mark(exam, alice) == mark
    assert list_shown(attempt) == set(now.split())
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert list_shown(attempt) == set(closed.split())


def test_own_questions_under_embargo_become_private_in_their_text(
    school, publish, client, administrator
):
    exam = grade(school, publish(VOTES), opens_at=timezone.now() + DAY / 2)
    upgrade({exam: {}})
    lesson = Lesson.objects.get()
    source, base = lesson.published.source, lesson.published.n
    revisions.publish_edit(lesson, f"{source}\nMore.\n", author=administrator, base=base)
    assert Question.objects.get().is_private
    assert client.get("/quizzes/check-9-1/").status_code == 404
    assert needs.list_publishable(administrator) == []
    QuizSchedule.objects.update(opens_at=None, closes_at=timezone.now() - DAY)
    assert needs.list_publishable(administrator) == [exam.quiz]


@pytest.mark.parametrize("state", ["closed", "released", "extended"])
def test_a_paper_that_another_class_hid_waits_for_a_release(
    school, taught, publish, hers, alice, bob, state
):
    over = grade(school, publish(VOTES), attempts_max=2)
    attempt = rule_cases.finish(rule_cases.begin(over, alice), votes="b")
    running = grade(taught(name="Other"), over.quiz)
    now = timezone.now()
    if state == "extended":
        over.overrides.create(user=bob, closes_at=now + DAY, reason="Ill.")
    released_at = now if state == "released" else None
    upgrade({over: {"closes_at": now, "grace_s": 0, "released_at": released_at}, running: {}})
    assert list_shown(attempt) == {"total"} and over.withholds_marks == (state == "extended")
    receipt = hers.get(f"/attempts/{attempt.pk}/").text
    assert "100 %" in receipt and "How many votes" not in receipt
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    releases.release(over, shown=True)
    assert list_shown(attempt) == {"total", "score", "feedback", "key"}


def test_questions_of_a_quiz_that_is_over_stay_public(school, publish):
    upgrade({grade(school, publish(VOTES), closes_at=timezone.now() - DAY): {}})
    assert not Question.objects.get().is_private


def test_built_in_fixed_keys_are_swapped_where_nobody_has_begun(
    school, taught, lesson_source, alice, instructor, monkeypatch
):
    spare = quiz_of(TRIPS).replace("check-9-1", "spare")
    revisions.take_file(lesson_source(extra=quiz_of(VOTES) + spare))
    monkeypatch.setattr(course_files, "built_in_questions", lambda: {"q-votes", "q-trips"})
    quiz = Quiz.objects.get(name="check-9-1")
    begun, unbegun = grade(school, quiz), grade(taught(name="Later"), quiz)
    rule_cases.begin(begun, alice)
    upgrade({begun: {}, unbegun: {}})
    assert [Quiz(slots=one.slots).uids for one in (begun, unbegun)] == [{"q-votes"}, {"q-trips"}]
    named = [list(needs.list_needs(one.school_class, instructor)) for one in (begun, unbegun)]
    assert [[need.title[:21] for need in own] for own in named] == [["Students can practise"], []]
    assert not Question.objects.filter(is_private=True)


def test_extra_time_moves_no_date_that_it_did_not_move(school, publish, alice):
    exam = grade(school, publish(LONG), time_limit_s=600)
    school.memberships.filter(user=alice).update(time_factor=2)
    upgrade({exam: {"extends_dates": False}})
    rules = policy.for_user(exam, alice)
    assert (rules.time_limit_s, rules.closes_at) == (1200, exam.closes_at)


def test_an_assignment_becomes_homework_and_its_mark_is_the_best_so_far(
    school, hers, alice, sandbox
):
    quiz = task_quizzes.publish_quiz(Line("exercise", "echo"))
    homework = grade(school, quiz, attempts_max=2, aggregate="mean")
    for source in (RIGHT, WRONG):
        attempt = rule_cases.begin(homework, alice)
        save(hers, source, f"/attempts/{attempt.pk}/1/code/")
        lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
        read_mark(homework, alice), read_mark(homework, alice)
    upgrade({homework: {}})
    assert homework.is_homework and read_mark(homework, alice) == 50
    save(hers, RIGHT, run="")
    assert read_mark(homework, alice) == 100


def test_a_dealt_brief_stays_an_exam_with_its_limit_of_attempts(school):
    exam = grade(school, task_quizzes.publish_quiz(task_quizzes.DEALT), attempts_max=2)
    upgrade({exam: {}})
    assert (exam.is_homework, exam.attempts_max) == (False, 2)


def test_a_class_gets_the_days_that_it_lacks_from_its_plan(school, taught):
    dated = taught(name="Dated", closes_on=date(2040, 6, 1))
    for one in (school, dated):
        Plan.objects.create(school_class=one, first_day=date(2040, 1, 2)).weeks.create(position=0)
    import_module(CONVERSION).fill_class_days(load_removal()[1], None)
    assert list(SchoolClass.objects.order_by("pk").values_list("opens_on", "closes_on")) == [
        (date(2040, 1, 2), date(2040, 1, 8)),
        (date(2040, 1, 2), date(2040, 6, 1)),
    ]
