"""An exam asks about homework. Alice has written her own counter, and Bob has handed in ours."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone

from academy.exams import balance, editing, scope
from academy.exams.candidates import Candidate
from academy.exams.drafts import load_draft
from academy.exercises import program_questions
from academy.exercises.models import Achievement, ProgramQuestion, Submission
from academy.planning import editing as planning
from academy.quiz_management import releases
from academy.quizzes.preparation import tasks
from labs.engine.events import CheckEvent
from labs.exercises import registry
from labs.exercises.changes import pools
from labs.runs import recordings
from lessons.content.route_lines import Line
from lessons.item_bank.homework_questions import publish_change_questions
from lessons.models import Question
from lessons.questions.changes import read_change
from tests.job_cases import work_off
from tests.web.exams.exam_steps import SET, locate
from tests.web.exams.small_bank import publish_small_bank
from tests.web.homework.steps import assign
from tests.web.learning.small_course import make_route
from tests.web.schedules.quiz_steps import begin, hand_in

pytestmark = pytest.mark.django_db
COUNTER, UID = registry.find("counter"), "change_counter"
OURS = pools.load_pool("counter", for_marks=True)[0]
OWN = pools.find_alternative(COUNTER).text.replace("pull", "catch_up")
PRACTICE = "/exercises/counter/changes/"


def hand_in_program(student, source, outcome="holds"):
    done = {"kind": "tests", "state": "done", "verdict": {"outcome": outcome, "version": 0}}
    return Submission.objects.create(user=student, slug="counter", source=source, **done)


@pytest.fixture
def school(taught, alice, bob):
    publish_small_bank()
    publish_change_questions()
    made = taught(alice, bob)
    route = make_route("short", "page 9.1/a", "exercise counter", "page 9.2/a", "exercise lock")
    planning.start(made, route, timezone.now().date(), 2)
    return made


@pytest.fixture
def draft(school, instructor):
    def create_draft(weeks=2):
        parts = [week.make_part(week.pages) for week in scope.list_weeks(school)[:weeks]]
        return editing.create_exam(school, instructor, title="Midterm", minutes=20, parts=parts)

    return create_draft


@pytest.fixture
def exam(school, draft, instructor, as_user):
    assign(school, Line("exercise", "counter"))
    made = draft()
    as_user(instructor).post(locate(made, "set"), SET | {"mode": "take_home"})
    made.refresh_from_db()
    return made


@pytest.fixture
def quick_search(monkeypatch):
    """Says which programs were searched."""
    searched = []
    monkeypatch.setattr(
        program_questions, "ask_about", lambda _, source, *rest: searched.append(source) or OURS
    )
    return searched


def prepare():
    tasks.order_papers()
    work_off("sandbox")


def find_item(attempt):
    return attempt.items.get(question_version__question__uid=UID)


def test_a_draft_asks_only_about_the_homework_of_its_weeks(school, draft, instructor):
    def list_asked(exam):
        return {uid for uid in load_draft(exam, instructor).questions if uid.startswith("change")}

    assert list_asked(draft()) == set()
    assign(school, Line("exercise", "lock"))
    assert (list_asked(draft(weeks=1)), list_asked(draft())) == (set(), {"change_lock"})


def test_homework_gets_about_a_quarter_of_the_time_and_its_kinds_take_turns(school):
    offered = [
        Candidate(version=question.current, part="", is_about_homework=question.uid < "q-2")
        for question in Question.objects.exclude(uid__endswith="fixed")
    ]
    chosen = balance.choose_questions(offered, [], 45, "seed")
    about = [candidate for candidate in chosen if candidate.is_about_homework]
    assert {candidate.question.type for candidate in about} == {"mutant", "numeric"}
    assert 0.2 <= sum(candidate.time_s for candidate in about) / (0.9 * 45 * 60) <= 0.3


def test_a_student_is_asked_about_her_own_program_and_watches_the_run(
    exam, alice, bob, as_user, instructor, sandbox
):
    schedule, staff = exam.find_schedule(), as_user(instructor)
    hand_in_program(alice, OWN)
    hand_in_program(alice, "not passing", outcome="violated")
    hand_in_program(bob, COUNTER.reference.text)
    tasks.order_papers()
    assert "has prepared 0 of 2 programs" in staff.get(locate(exam)).text
    work_off("sandbox")
    assert "1 of 2 passing programs gave a question" in staff.get(locate(exam, "programs")).text
    assert as_user(alice).get(locate(exam, "programs")).status_code in (403, 404)

    attempt, his = begin(schedule, alice), find_item(begin(schedule, bob))
    item, hers = find_item(attempt), as_user(alice)
    assert read_change(his.dealt).listing == OURS.listing and not his.dealt["is_own"]
    page = hers.get(f"/attempts/{attempt.pk}/").text
    assert "Your program" in page and "def catch_up():" in page and "Correct answer" not in page
    watch = reverse("exercises:change_run", args=[attempt.pk, item.slot])
    assert hers.post(watch).status_code == 404

    key = str(read_change(item.dealt).key_line)
    attempt.items.filter(pk=item.pk).update(draft=key)
    hand_in(attempt)
    hand_in(his.attempt)
    hers.post(watch)
    assert not Submission.objects.filter(kind="change").exists()
    releases.release(schedule, shown=True)
    results = hers.get(f"/attempts/{attempt.pk}/").text
    assert "3 of 3" in results and "The other changes give other runs" in results
    assert as_user(bob).post(watch).status_code == 404
    assert "is recording the run" in hers.post(watch, follow=True).text
    work_off("sandbox")
    spans = recordings.spans(hers.get(watch).context["run_id"])
    checks = [one for span in spans for one in span.events if isinstance(one, CheckEvent)]
    assert checks[0].t_us == read_change(item.dealt).story.parts[-1].row.t_us


def test_beginning_waits_for_nothing(exam, alice, quick_search):
    hand_in_program(alice, OWN)
    tasks.order_papers()
    assert not find_item(begin(exam.find_schedule(), alice)).dealt["is_own"]
    prepare()
    assert not quick_search and not ProgramQuestion.objects.exists()


def test_a_newer_program_is_prepared_up_to_a_limit_and_go_is_not(exam, alice, bob, quick_search):
    hand_in_program(bob, f"// WebAssembly module of 9 bytes, SHA-256 {'0' * 64}\n")
    for number in range(5):
        hand_in_program(alice, f"version = {number}")
        prepare()
        prepare()
    assert quick_search == ["version = 0", "version = 1", "version = 2"]
    assert ProgramQuestion.objects.get(dealt__isnull=False).user == alice


def test_paper_asks_about_a_program_that_practice_never_shows(exam, as_user, instructor):
    staff = as_user(instructor)
    staff.post(locate(exam, "print"), {"count": 2})
    both = {"version": [1, 2]}
    papers, keys = (staff.get(locate(exam, name), both).text for name in ("papers", "keys"))
    assert papers.count("def pull():") == 2 and "Correct answer" not in papers
    assert len(re.findall(r'<li value="\d">Line \d+, ', keys)) == 2


def test_the_homework_says_so_and_practice_opens_with_the_solution(school, alice, as_user, client):
    assign(school, Line("exercise", "counter"))
    hers = as_user(alice)
    for page in ("/exercises/counter/", "/quizzes/exercise_counter/"):
        assert f'<a href="{PRACTICE}">Practise that question' in hers.get(page).text
    for asker in (hers, client):
        assert "def spread" not in asker.get(PRACTICE).text
        assert asker.post(f"{PRACTICE}1/run/").url == f"{PRACTICE}1/"
    Achievement.objects.create(user=alice, slug="counter", kind="holds")
    asked = hers.get(PRACTICE)
    assert "def spread" in asked.text and "Correct answer" not in asked.text
    choices = asked.context["view"]["choices"]
    answers = [hers.post(PRACTICE, {"q1-choice": choice["id"]}).text for choice in choices]
    assert sum("verdict-right" in page for page in answers) == 1
    assert sum("Correct answer" in page for page in answers) == 3
    assert hers.post(f"{PRACTICE}1/run/").url == f"{PRACTICE}1/run/"
    assert hers.get("/exercises/counter/").context["submission"] is None
    assert hers.get(f"{PRACTICE}99/").status_code == 404
