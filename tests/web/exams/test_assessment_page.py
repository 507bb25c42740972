"""The page of an assessment. Ines instructs, and Alice, Bob and Dora are students."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from academy.classes.models import Role
from academy.exams import editing, setting
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.pages import presentation
from academy.quizzes.regrades import question_changes
from lessons.models import Question, Quiz
from tests.quiz_source import ESSAY, VOTES
from tests.web.exams.exam_steps import SET, locate, part, read_grades, sit, store_alone
from tests.web.exams.small_bank import publish, write_sum
from tests.web.schedules.quiz_steps import begin

pytestmark = pytest.mark.django_db
HOUR = timedelta(hours=1)


@pytest.fixture
def students(alice, bob, person):
    return [alice, bob, person("dora")]


@pytest.fixture
def school(taught, students):
    publish(1, write_sum("q-sum", varies=False), VOTES)
    return taught(*students)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def exam(school, instructor, ines):
    """The sum has 3 points, and the votes have 7."""
    exam = editing.create_exam(school, instructor, title="Midterm", minutes=30, parts=[])
    ines.post(locate(exam, "add"), {"ticked": "", "uids": ["q-sum", "q-votes"]})
    exam.refresh_from_db()
    first, second = (f"points-{slot['id']}" for slot in exam.slots)
    ines.post(locate(exam, "edit"), {"layout": 1, first: 3, second: 7})
    return exam


@pytest.fixture
def midterm(exam, ines):
    ines.post(locate(exam, "set"), SET)
    return QuizSchedule.objects.get()


def list_asked(attempt):
    questions = (presentation.asked(item).question for item in attempt.items.order_by("slot"))
    return [(question.uid, question.points) for question in questions]


def read_settings(client, schedule):
    form = client.get(part(schedule, "change")).context["form"]
    return {field.name: field.value() for field in form if field.value() not in (None, False)}


@pytest.mark.quick
def test_points_order_and_instructions_reach_the_student(exam, midterm, ines, as_user, alice):
    edit, last = locate(exam, "edit"), exam.slots[1]["id"]
    ines.post(edit, {"layout": 1, "shuffle": "on", "up": last})
    ines.post(edit, {"instructions": "No <notes>."})
    for wrong in ("0", "-1", "NaN", "1.234", "101"):
        page = ines.post(edit, {"layout": 1, f"points-{last}": wrong}, follow=True)
        assert "Nothing was saved. Question 1" in page.text
    attempt = begin(midterm, alice)
    assert list_asked(attempt) == [("q-votes", 7), ("q-sum", 3)]
    assert not QuizSchedule.objects.get().shuffle
    for url in (f"/quizzes/{midterm.quiz.name}/", f"/attempts/{attempt.pk}/"):
        assert "No &lt;notes&gt;." in as_user(alice).get(url).text
    ines.post(edit, {"layout": 1, f"points-{last}": 1})
    assert "10 points" in ines.get(part(midterm, "results")).text


def test_the_layout_of_a_lessons_quiz_holds_for_one_class(school, ines, alice, bob, person):
    quiz, one = Quiz.objects.get(name="check-9-1"), Decimal(1)
    rules = {"released_at": timezone.now()}
    schedule = scheduling.set_quiz(school, quiz, rules=rules, points=one, weight=one)
    sent = {"layout": 1, "down": "q-sum", "points-q-sum": "2.5", "points-q-votes": 4}
    ines.post(part(schedule, "content"), sent)
    assert list_asked(begin(schedule, alice)) == [("q-votes", 4), ("q-sum", 2.5)]
    ines.post(part(schedule, "content"), sent | {"points-q-sum": 9})
    assert list_asked(begin(schedule, bob)) == [("q-votes", 4), ("q-sum", 2.5)]
    assert ("q-sum", 1) in list_asked(lifecycle.begin(person("erin"), quiz, None))
    printed = reverse("exams:print_quiz", args=[school.pk, schedule.pk])
    paper, key = ines.get(printed).text, ines.get(printed, {"key": 1}).text
    letter = re.findall(r'-choice" value="(\w+)"', paper).index("b") + 1
    assert "6.5 points" in paper and f'<li value="{letter}">' in key


def test_an_essay_is_scaled_to_its_points(exam, school, instructor, ines, alice):
    publish(2, ESSAY)
    essay = Question.objects.get(type="essay")
    editing.add_question(exam, instructor, essay.uid)
    editing.arrange_slots(exam, instructor, {f"points-{exam.slots[2]['id']}": "30"})
    schedule = setting.set_exam(exam, instructor, rules={})
    item = sit(schedule, alice, None, None, "Because.").items.get(slot=3)
    url = part(schedule, "answer", essay.uid, item.pk)
    criteria = ines.get(url).context["form"].criteria
    ines.post(url, {f"score-{criterion.id}": criterion.points for criterion in criteria})
    assert read_grades(school) == {alice.pk: 75}


def test_a_doubtful_question_comes_first_and_its_regrades_keep_the_points(
    midterm, school, ines, students
):
    for student in students:
        sit(midterm, student, "10", "a")
    assert set(read_grades(school).values()) == {15}
    page = ines.get(part(midterm, "questions")).text
    assert page.index("Question 2") < page.index("check the key") < page.index("Question 1")
    root, sent = f"/classes/{school.pk}/regrades/questions/q-votes/", {"assessment": midterm.pk}
    answer = re.search(r'name="answer" value="(\w+)"', page)[1]
    compared = ines.post(f"{root}key/", sent | {"right": "a", "why": "So."}, follow=True)
    assert "30 % to 100 %" in compared.text
    sent["version"] = compared.context["row"].version.n
    for path, choice, most in (
        ("accept/", {"answer": answer}, 7),
        *(("new/", {"mode": mode}, 7) for mode in ("new_key", "accept_both", "full_credit")),
        ("new/", {"mode": "drop_item"}, 0),
    ):
        preview = ines.post(root + path, sent | choice, follow=True)
        cells = [student.cells[0] for student in preview.context["changes"].students]
        assert [(cell.before, cell.after) for cell in cells] == [("30 %", "100 %")] * 3
        assert {delta.new_max for delta in preview.context["page"]} == {most}
    assert "still changing" not in ines.get(part(midterm, "results")).text
    midterm.rules.filter(mode="drop_item").update(state="applying")
    assert "still changing" in ines.get(part(midterm, "results")).text


def test_a_changed_key_is_shown_without_the_editors_ids():
    assert question_changes.said(["2280f7"], {"2280f7": "Two"}) == "“Two”"


def test_queries_do_not_grow_with_the_students(midterm, ines, students):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            for name in ("questions", "results", "assessment"):
                ines.get(part(midterm, name))
        return len(queries)

    sit(midterm, students[0], "9", "a")
    before = min(count_queries(), count_queries())
    for student in students[1:]:
        sit(midterm, student, "8", "c")
    assert count_queries() == before


def test_it_opens_on_the_part_that_matters(midterm, ines, alice):
    def open_after(**changes):
        QuizSchedule.objects.update(**changes)
        page = ines.get(f"/quizzes/{midterm.quiz.name}/", follow=True).text
        return re.search(r'assessment-parts.*?aria-current="true">(\w+)', page, re.S)[1]

    now = timezone.now()
    assert open_after(opens_at=now + 2 * HOUR) == "Questions"
    assert open_after(opens_at=now - HOUR) == "Live"
    sit(midterm, alice, "10", "b")
    assert open_after(due_at=now, closes_at=now) == "Marking"
    assert open_after(marks_released_at=now) == "Results"


def test_settings_keep_what_a_form_leaves_out(exam, ines):
    ines.post(locate(exam, "set"), SET | {"mode": "room", "networks": "192.0.2.7/24"})
    schedule = QuizSchedule.objects.get()
    sent = read_settings(ines, schedule) | {"closes_at": SET["closes_at"].replace("10:", "09:")}
    del sent["mode"], sent["networks"]
    assert ines.post(part(schedule, "change"), sent).status_code == 302
    saved = QuizSchedule.objects.get()
    assert (saved.mode, saved.networks, saved.results) == ("room", ["192.0.2.0/24"], "release")
    assert saved.due_at == saved.closes_at == schedule.closes_at - HOUR


def test_archiving_during_an_exam_asks_a_browser_but_not_a_script(midterm, school, ines, alice):
    begin(midterm, alice)
    for accept, is_archived in (("text/html", False), ("*/*", True)):
        reply = ines.post(f"/classes/{school.pk}/archive/", headers={"Accept": accept})
        school.refresh_from_db()
        assert school.archived == is_archived == ("End 1 attempt" not in reply.text)


def test_a_change_that_would_end_an_attempt_asks_first(midterm, ines, alice):
    ines.defaults["HTTP_ACCEPT"] = "text/html"
    begin(midterm, alice)
    Attempt.objects.update(started_at=timezone.now() - HOUR / 3)
    url, sent = part(midterm, "change"), read_settings(ines, midterm)
    assert ines.post(url, sent | {"time_limit": 25}).status_code == 302
    before = Attempt.objects.values("state", "deadline_at").get()
    asked = ines.post(url, sent | {"time_limit": 5})
    assert "End 1 attempt in progress?" in asked.text and "message success" not in asked.text
    assert Attempt.objects.values("state", "deadline_at").get() == before
    ines.post(url, dict(asked.context["fields"]) | {"end_attempts": 1})
    assert Attempt.objects.get().is_over


def test_marks_of_papers_are_entered_curved_and_released(exam, school, ines, as_user, alice, bob):
    ines.post(locate(exam, "set"), SET | {"mode": "paper"})
    schedule = QuizSchedule.objects.get()
    hers, his = (f"score-{school.memberships.get(user=user).pk}" for user in (alice, bob))
    sheet, blank = part(schedule, "questions"), {"last_event": 0, hers: "", his: ""}
    assert ines.post(sheet, blank | {hers: 11}).status_code == 422
    ines.post(sheet, blank | {hers: "6.5"})
    ines.post(sheet, blank | {his: 0})  # from a sheet that was opened before her mark
    ines.post(part(schedule, "curve") + "?method=added&amount=10", {"reason": "It was hard."})
    assert read_grades(school) == {alice.pk: 37.5, bob.pk: 5}
    assert releases.count_turnout(schedule).finished == 2
    mark = reverse("gradebook:mark", args=[school.pk, schedule.column.pk])
    assert "6.5 of 10" not in as_user(alice).get(mark).text
    ines.post(part(schedule, "release"), {"do": "release", "sure": 1})
    page = as_user(alice).get(mark)
    assert "6.5 of 10" in page.text and page.context["explanation"].agrees
    online = read_settings(ines, schedule) | {"mode": "room"}
    assert "Clear them" in ines.post(part(schedule, "change"), online).text
    ines.post(sheet, ines.get(sheet).context["form"].initial | {his: ""})
    assert read_grades(school) == {alice.pk: 37.5, bob.pk: None}


def test_an_empty_exam_offers_ones_own_questions(school, instructor, ines):
    store_alone("q-own", instructor, pages=[])
    sent = {"title": "Mine", "minutes": 20, "empty": 1}
    page = ines.post(reverse("exams:new", args=[school.pk]), sent, follow=True)
    assert [candidate.uid for candidate in page.context["candidates"]] == ["q-own"]
    assert "Mine" in ines.get(reverse("exams:list", args=[school.pk]), follow=True).text


@pytest.mark.quick
def test_only_staff_open_it_and_assistants_only_read(midterm, school, as_user, person, alice, bob):
    school.memberships.filter(user=bob).update(role=Role.ASSISTANT)
    for user, status in ((alice, 403), (person("charlie"), 404), (bob, 200)):
        client = as_user(user)
        for name in ("assessment", "content", "questions", "results"):
            assert client.get(part(midterm, name), follow=True).status_code == status
    assert client.post(part(midterm, "content"), {"instructions": "Mine"}).status_code == 403
    assert client.post(part(midterm, "results") + "?remove", {"reason": "x"}).status_code == 405


def test_adding_the_ticked_questions_asks_for_a_tick(exam, ines):
    page = ines.post(locate(exam, "add"), {"ticked": ""}, follow=True)
    assert "Tick at least one" in page.text and page.redirect_chain[0][0] == locate(exam, "add")
