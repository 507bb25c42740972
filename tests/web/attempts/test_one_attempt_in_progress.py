"""One attempt in progress, on every PostgreSQL that the site supports and after every upgrade."""

import uuid

import pytest
from django.core import checks
from django.db import IntegrityError, connection, transaction
from django.db.migrations.loader import MigrationLoader

from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule, State
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

BEFORE, AFTER = ("quizzes", "0004_practice_closed"), ("quizzes", "0005_one_in_progress")


@pytest.fixture
def quiz(db, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    return Quiz.objects.get()


@pytest.fixture(params=["practice", "class"])
def school(request, quiz, taught, alice):
    if request.param == "practice":
        return None
    made = taught(alice)
    QuizSchedule.objects.create(quiz=quiz, school_class=made, attempts_max=None)
    return made


def test_postgresql_14_skips_no_constraint(db, monkeypatch):
    monkeypatch.setattr(
        type(connection.features), "supports_nulls_distinct_unique_constraints", False
    )
    assert checks.run_checks(tags=[checks.Tags.models], databases=["default"]) == []


def test_the_database_refuses_a_second_attempt_in_progress(quiz, school, alice):
    second = lifecycle.begin(alice, quiz, school)
    second.pk, second.number = uuid.uuid4(), 2
    with pytest.raises(IntegrityError, match="in_progress"), transaction.atomic():
        second.save(force_insert=True)


def test_the_tables_for_an_old_backup_accept_several():
    state = MigrationLoader(None, replace_migrations=False).project_state(BEFORE)
    names = {one.name for one in state.models["quizzes", "attempt"].options["constraints"]}
    assert names == {"one_attempt_per_number", "an_attempt_that_is_over_says_when"}


def test_an_upgrade_keeps_the_answers_of_attempts_that_were_begun_twice(
    quiz, school, alice, as_user
):
    made = []
    for answer in ("b", "a", None):
        made.append(lifecycle.begin(alice, quiz, school))
        lifecycle.save(made[-1].pk, alice, 1, Sent(answer=answer, base_rev=0))
        Attempt.objects.update(state=State.ABANDONED)
    loader = MigrationLoader(None, replace_migrations=False)
    migration = loader.get_migration(*AFTER)
    connection.check_constraints()
    with connection.schema_editor() as editor:
        migration.unapply(loader.project_state(BEFORE), editor)
    Attempt.objects.update(state=State.IN_PROGRESS)
    with connection.schema_editor() as editor:
        migration.apply(loader.project_state(BEFORE), editor)

    older, newer, empty = (Attempt.objects.get(pk=one.pk) for one in made)
    assert (newer.state, newer.items.get().draft) == (State.IN_PROGRESS, "a")
    assert empty.state == (State.VOIDED if school else State.ABANDONED)
    marks.grade(older.pk)
    [marked] = marks.graded([older])[older.pk]
    assert (marked.final.answer, marked.grade.fraction) == ("b", 1)
    assert "because it was started twice" in as_user(alice).get(f"/attempts/{older.pk}/").text
