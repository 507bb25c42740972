"""Labs, exercises and briefs that a class grades, with a quiz that the site writes itself."""

from datetime import UTC, date, datetime, timedelta
from io import StringIO
from zoneinfo import ZoneInfo

import pytest
from django.core.management import call_command
from django.utils import timezone

from academy.classes.models import Section
from academy.exercises import progress
from academy.exercises.models import Version
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path
from academy.planning import copies
from academy.quiz_management import graded_items, scheduling
from academy.quizzes import tasks
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, QuizSchedule, SectionDates
from academy.site.refusals import Refused
from lessons.content.route_lines import Line
from lessons.course import embeds
from lessons.item_bank import question_store, task_quizzes
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.routes.steps import list_cards
from tests import rule_cases
from tests.exercise_cases import PAGE, RIGHT, WRONG, question
from tests.job_cases import work_off
from tests.quiz_source import quiz_of

pytestmark = pytest.mark.django_db

ECHO, RAFT, SALE = Line("exercise", "echo"), Line("lab", "raft"), Line("brief", "ticket-sale")


@pytest.fixture
def school(taught, alice):
    return taught(alice, time_zone="Europe/Berlin")


def grade(school, line=ECHO, days=7):
    return graded_items.grade(school, line, due_at=timezone.now() + timedelta(days=days))


def test_every_task_that_can_be_graded_has_valid_questions_with_ids_of_their_own():
    lines = [Line(kind, slug) for kind in task_quizzes.KINDS for slug in list_cards(kind)]
    written = [pair for line in lines for pair in task_quizzes.write_questions(line).items()]
    assert len(dict(written)) == len(written) > len(lines)
    for uid, source in written:
        found = question_store.parse_question(uid, source)
        assert len(uid) <= 40 and not found.problems
        assert not question_store.get_question_type(found).problems(found, embeds.find_lab_info)
    refused = {line for line in lines if not graded_items.find_kind(line)}
    assert not any(line.kind == "exercise" for line in refused)
    assert {line.name for line in refused if line.kind == "brief"} == {"free-play"}


@pytest.mark.parametrize(
    "line", [Line("page", "9.1/order"), Line("exercise", "gone"), Line("quiz", "gone")]
)
def test_what_cannot_be_graded_is_refused(school, line):
    with pytest.raises(Refused, match="can be graded"):
        grade(school, line)
    assert not Quiz.objects.exists()


def test_moving_keeps_the_times_of_day_across_a_clock_change(school, alice, instructor):
    def berlin(day, hour):
        return datetime(2040, 3, day, hour, tzinfo=ZoneInfo("Europe/Berlin")).astimezone(UTC)

    schedule = graded_items.grade(school, ECHO, due_at=berlin(18, 22), opens_at=berlin(12, 8))
    QuizSchedule.objects.update(closes_at=berlin(20, 22))
    section = Section.objects.create(school_class=school, name="Tuesday")
    SectionDates.objects.create(schedule=schedule, section=section, due_at=berlin(20, 9))
    attempt = Attempt.objects.create(
        quiz=schedule.quiz, school_class=school, user=alice, number=1, started_at=timezone.now()
    )
    moved = graded_items.move(schedule, due_at=berlin(25, 22))
    assert (moved.opens_at, moved.closes_at) == (berlin(19, 8), berlin(27, 22))
    assert SectionDates.objects.get().due_at == berlin(27, 9)
    attempt.refresh_from_db()
    assert attempt.deadline_at == berlin(27, 22)
    with pytest.raises(Refused, match="due before it opens"):
        graded_items.move(schedule, due_at=berlin(1, 8), opens_at=berlin(2, 8))


def test_an_extension_alone_keeps_the_schedule(school, alice, instructor):
    assert not graded_items.ungrade(grade(school))
    assert not QuizSchedule.objects.exists() and not school.columns.exists()
    schedule = grade(school)
    later = dict.fromkeys(("due_at", "closes_at"), schedule.due_at + timedelta(days=30))
    scheduling.override(schedule, alice, actor=instructor, reason="Ill.", **later)
    assert graded_items.ungrade(schedule)
    grade(school)
    assert list_agendas(Path(alice))[0].entries[0].due_at == later["due_at"]


def test_a_copy_of_the_class_grades_what_is_graded_now(school, alice, instructor):
    schedule, dropped = grade(school), grade(school, SALE)
    Attempt.objects.create(
        quiz=dropped.quiz, school_class=school, user=alice, number=1, started_at=timezone.now()
    )
    graded_items.ungrade(dropped)
    made = copies.copy(
        school, instructor, name="Next", opens_on=date(2040, 1, 2), time_zone="Europe/Berlin"
    )
    assert [one.quiz for one in made.quiz_schedules.all()] == [schedule.quiz]
    assert [one.title for one in made.columns.all()] == [str(schedule.quiz)]


def test_an_import_keeps_the_quiz_and_follows_the_lab(school, tmp_path, lesson_source):
    schedule = grade(school, RAFT)
    versions = dict(Question.objects.values_list("uid", "current"))
    (tmp_path / "9.1.md").write_text(lesson_source())
    Quiz.objects.update(slots=schedule.quiz.slots[1:])  # as if the lab had gained a challenge since
    call_command("content", "import", f"--folder={tmp_path}", "--no-posters", stdout=StringIO())
    quiz = QuizSchedule.objects.get().quiz
    assert quiz == schedule.quiz and quiz.slots == schedule.quiz.slots
    assert dict(Question.objects.exclude(type="mutant").values_list("uid", "current")) == versions


def test_code_in_an_exam_passes_and_can_be_opened_once_its_result_is_out(
    school, as_user, alice, bob, lesson_source, sandbox
):
    revisions.take_file(lesson_source(extra=quiz_of(question())))
    hers, exam = as_user(alice), rule_cases.set_exam(school, results="release")
    attempt = rule_cases.begin(exam, alice)
    for source in (WRONG, RIGHT):
        hers.post(f"/attempts/{attempt.pk}/1/code/save/", {"source": source, "save": ""})
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    for queue in ("grading", "sandbox", "grading"):
        work_off(queue)
    address = f"{PAGE}versions/{Version.objects.get(source=WRONG).pk}/"
    assert not progress.standings(alice)["echo"].passed
    assert hers.get(address).status_code == 404

    QuizSchedule.objects.update(released_at=timezone.now())
    tasks.hand_over_work()
    assert progress.standings(alice)["echo"].passed
    assert hers.get(PAGE).context["source"] == RIGHT
    assert (hers.get(address).status_code, as_user(bob).get(address).status_code) == (200, 404)
