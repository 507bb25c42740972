"""Labs, exercises and briefs that a class grades, with a quiz that the site writes itself."""

from datetime import UTC, date, datetime, timedelta
from io import StringIO
from zoneinfo import ZoneInfo

import pytest
from django.core.management import call_command
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Section
from academy.exercises.models import Achievement
from academy.gradebook import cautions, grid, standings
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path
from academy.planning import copies
from academy.quiz_management import graded_items, scheduling
from academy.quizzes.attempts import challenges, deadlines, lifecycle
from academy.quizzes.models import Attempt, QuizSchedule, SectionDates
from academy.quizzes.schedules import embargoes
from academy.site.refusals import Refused
from academy.studio.models import Exhibit
from labs import runs
from labs.catalog.studio.design import plain
from labs.exercises import registry
from labs.studio import library
from lessons.content.route_lines import Line
from lessons.course import embeds
from lessons.item_bank import question_store, task_quizzes
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.routes.steps import list_cards
from tests.exercise_cases import PAGE, RIGHT, WRONG, play, question, save
from tests.job_cases import work_off
from tests.quiz_source import quiz_of
from tests.studio_cases import drawn

pytestmark = pytest.mark.django_db

ECHO, RAFT, SALE = Line("exercise", "echo"), Line("lab", "raft"), Line("brief", "ticket-sale")
ASSIGNMENT = "/quizzes/exercise_echo/"
NOTE = "earns no mark in Systems"


@pytest.fixture
def school(taught, alice):
    return taught(alice, time_zone="Europe/Berlin")


def grade(school, line=ECHO, days=7):
    return graded_items.grade(school, line, due_at=timezone.now() + timedelta(days=days))


def start(client, schedule):
    """Where the button of the assignment leads."""
    address = f"/quizzes/{schedule.quiz.name}/begin/"
    return client.post(address, {"class": schedule.school_class_id}).url


def submit():
    attempt = Attempt.objects.get(state="in_progress")
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    mark()
    return attempt


def mark():
    for queue in ("grading", "sandbox", "grading"):
        work_off(queue)


def read_gradebook(school):
    table = grid.build_grid(school)
    return {one.title: at for one, at in zip(table.columns, table.rows[0].points, strict=True)}


def test_every_task_that_can_be_graded_has_valid_questions_with_ids_of_their_own():
    lines = [Line(kind, slug) for kind in task_quizzes.KINDS for slug in list_cards(kind)]
    written = [pair for line in lines for pair in task_quizzes.write_questions(line).items()]
    assert len(dict(written)) == len(written) > len(lines)
    for uid, source in written:
        found = question_store.parse_question(uid, source)
        assert len(uid) <= 40 and not found.problems
        assert not question_store.get_question_type(found).problems(found, embeds.find_lab_info)
    refused = {line for line in lines if not graded_items.can_grade(line)}
    assert not any(line.kind == "exercise" for line in refused)
    assert {line.name for line in refused if line.kind == "brief"} == {"free-play"}


@pytest.mark.parametrize(
    "line", [Line("page", "9.1/order"), Line("exercise", "gone"), Line("quiz", "gone")]
)
def test_what_cannot_be_graded_is_refused(school, line):
    with pytest.raises(Refused, match="can be graded"):
        grade(school, line)
    assert not Quiz.objects.exists()


def test_code_from_before_the_grading_is_marked_even_if_nobody_submits_it(
    school, as_user, alice, instructor, sandbox
):
    hers = as_user(alice)
    save(hers, RIGHT)
    schedule = grade(school)
    assert hers.get(PAGE).url == ASSIGNMENT
    assert "the site submits it for you" in hers.get(ASSIGNMENT).text
    editor = start(hers, schedule)
    assert hers.get(PAGE).url == editor
    assert hers.get(editor).context["source"] == RIGHT
    graded_items.move(schedule, due_at=timezone.now() - timedelta(minutes=1))
    deadlines.end_due(1)
    mark()
    assert read_gradebook(school) == {str(schedule.quiz): 100}
    assert "takes no more attempts" in hers.get(PAGE).text
    attempt, quizzes = Attempt.objects.get(), f"/classes/{school.pk}/quizzes/"
    assert "100 %" in hers.get(f"/attempts/{attempt.pk}/").text
    pages = ["", "attempts/", f"attempts/{attempt.pk}/", "questions/"]
    for address in (
        quizzes,
        *(f"{quizzes}{schedule.pk}/{page}" for page in pages),
        f"/classes/{school.pk}/insight/",
        f"/classes/{school.pk}/insight/{schedule.pk}/",
        f"/classes/{school.pk}/regrades/questions/exercise_echo/",
    ):
        assert as_user(instructor).get(address).status_code == 200, address


def test_a_new_attempt_goes_on_from_the_last_and_a_pass_counts_on_the_track(
    school, as_user, alice, sandbox
):
    hers, schedule = as_user(alice), grade(school)
    save(hers, WRONG, start(hers, schedule))
    submit()
    editor = start(hers, schedule)
    assert hers.get(editor).context["source"] == WRONG
    save(hers, RIGHT, editor, run="")
    work_off("sandbox")
    assert Achievement.objects.get().slug == "echo"
    save(hers, "# practice", PAGE)
    assert hers.get(start(hers, schedule)).context["source"] == RIGHT


def test_a_design_is_carried_over_and_judged_on_every_scenario(school, as_user, alice):
    hers, drawing = as_user(alice), plain(library.reference(SALE.name))
    practice = drawn(hers, drawing, SALE.name)
    schedule = grade(school, SALE)
    assert NOTE in hers.get(practice).text
    assert hers.get("/studio/briefs/ticket-sale/").url == "/quizzes/brief_ticket-sale/"
    workspace = hers.get(start(hers, schedule), follow=True).context["workspace"]
    assert workspace.drawing == drawing
    assert workspace.judged_brief == library.briefs()[SALE.name]
    hers.post(f"{practice}delete/")
    studio = hers.get("/studio/").context
    assert [one.slug for one in studio["cards"] if one.state] == [SALE.name]
    assert studio["designs"] == []
    gallery = f"/classes/{school.pk}/gallery/ticket-sale/"
    assert "gallery is closed" in hers.get(gallery).text
    graded_items.ungrade(schedule)
    assert "gallery is closed" not in hers.get(gallery).text


def test_a_design_from_after_the_gallery_is_named(school, as_user, alice, person):
    hers, carol, schedule = as_user(alice), person("carol"), grade(school, SALE)
    seat = members.enrol(school, carol, JoinMethod.CODE)[0]
    drawing = plain(library.reference(SALE.name))
    Exhibit.objects.create(user=carol, seat=seat, slug=SALE.name, drawing=drawing)
    school.quiz_schedules.update(due_at=None, closes_at=timezone.now())
    hers.get(f"/classes/{school.pk}/gallery/ticket-sale/")
    drawn(hers, drawing, SALE.name)
    school.quiz_schedules.update(closes_at=None)
    start(hers, schedule)
    [caution] = cautions.list_cautions(standings.load_standing(schedule, alice))
    assert "from after alice opened classmates’ designs" in caution


def test_a_lab_is_marked_by_the_share_of_its_challenges(school, as_user, alice):
    hers, schedule, lab = as_user(alice), grade(school, RAFT), runs.lab("raft")
    for query in ("", f"?challenge={lab.challenges[0].name}"):
        assert hers.get(f"/labs/raft/{query}").url == "/quizzes/lab_raft/"
    for query in ("?practice", f"?scenario={lab.scenarios[0].name}"):
        assert NOTE in hers.get(f"/labs/raft/{query}").text
    assert hers.get(start(hers, schedule)).status_code == 200
    item = Attempt.objects.get().items.get(slot=1)
    play(challenges.begin(item, alice), lab.challenges[0].solution)
    submit()
    assert round(read_gradebook(school)[str(schedule.quiz)]) == round(100 / len(lab.challenges))


def test_a_planted_bug_begins_on_the_page_that_has_its_lab(school, as_user, alice):
    hers, schedule = as_user(alice), grade(school, Line("exercise", next(iter(registry.bugs()))))
    page = hers.get(start(hers, schedule)).text
    assert "/1/lab/begin/" in page and "/1/code/" in page


def test_others_keep_the_public_task_and_cannot_take_the_assignment(
    school, taught, client, as_user, bob, instructor
):
    taught(bob, name="Other")
    schedule, *_ = (grade(school, line) for line in (ECHO, RAFT, SALE))
    for visitor in (client, as_user(bob), as_user(instructor)):
        for address in (PAGE, "/labs/raft/", "/studio/briefs/ticket-sale/"):
            page = visitor.get(address)
            assert page.status_code == 200 and "earns no mark" not in page.text
        assert not page.context["embargo"]
        assert visitor.get(ASSIGNMENT).url == PAGE
        visitor.post(f"{ASSIGNMENT}begin/")
        visitor.post(f"{ASSIGNMENT}begin/", {"class": school.pk})
    assert not Attempt.objects.exists()
    assert str(schedule.quiz) not in as_user(bob).get("/quizzes/").text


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


def test_ungrading_keeps_attempts_and_marks_for_when_it_is_graded_again(
    school, as_user, alice, sandbox
):
    assert not graded_items.ungrade(grade(school))
    assert not QuizSchedule.objects.exists() and not school.columns.exists()
    hers, schedule = as_user(alice), grade(school)
    save(hers, RIGHT, start(hers, schedule))
    attempt = submit()
    assert graded_items.ungrade(schedule)
    assert read_gradebook(school) == {} and list_agendas(Path(alice))[0].entries == []
    assert "earns no mark" not in hers.get(PAGE).text
    assert f"/attempts/{attempt.pk}/" in hers.get(ASSIGNMENT).text
    assert start(hers, schedule) == ASSIGNMENT
    assert grade(school, days=14).pk == schedule.pk
    assert read_gradebook(school) == {str(schedule.quiz): 100}


def test_an_extension_alone_keeps_the_schedule(school, alice, instructor):
    schedule = grade(school)
    later = dict.fromkeys(("due_at", "closes_at"), schedule.due_at + timedelta(days=30))
    scheduling.override(schedule, alice, actor=instructor, reason="Ill.", **later)
    assert graded_items.ungrade(schedule)
    grade(school)
    assert list_agendas(Path(alice))[0].entries[0].due_at == later["due_at"]


def test_a_lessons_quiz_is_under_embargo_only_while_it_is_graded(school, alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(question())))
    schedule = grade(school, Quiz.objects.get().line)
    assert set(embargoes.embargoed(timezone.now())) == {"q-code"}
    lifecycle.begin(alice, schedule.quiz, school)
    graded_items.ungrade(schedule)
    assert not embargoes.embargoed(timezone.now())


def test_a_copy_of_the_class_grades_what_is_graded_now(school, alice, instructor):
    schedule, dropped = grade(school), grade(school, SALE)
    lifecycle.begin(alice, dropped.quiz, school)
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
    assert dict(Question.objects.values_list("uid", "current")) == versions
