"""A class's progress: who is behind, what stays private, and what the class got wrong."""

import csv
import io
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.class_progress.totals import Answer, add_up, count_answers
from academy.classes import members, sections
from academy.classes.models import JoinMethod, Membership, Role, SchoolClass
from academy.exercises.models import Achievement
from academy.gradebook.models import GradebookEvent
from academy.lectures.models import Lecture
from academy.planning.models import Item, Plan, Week
from academy.privacy import erasure
from academy.quiz_management import graded_items
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.inline.answers import check_answer
from academy.quizzes.inline.questions import list_questions
from academy.quizzes.models import PolicyOverride
from lessons.content.route_lines import Line
from lessons.course.outlines import load_shape
from lessons.models import Prediction, Question, Quiz, SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.job_cases import work_off
from tests.quiz_source import VOTES, quiz_of
from tests.web.learning.small_course import write_lesson

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
GUIDE = """
:::{lab} raft
:name: first
:figure: election
:::

:::{guide} first
1. Who leads after a crash?
   - [ ] Nobody
   - [x] Another server

   Stop the leader. {see: crash}
:::
"""
QUIZ = Line("quiz", "check-9-1")
NOTICE = "follows your progress"


@pytest.fixture
def lesson(lesson_source):
    revisions.take_file(lesson_source("9.2", "Outside the plan"))
    return revisions.take_file(lesson_source(extra=GUIDE + quiz_of(VOTES)))[0]


@pytest.fixture
def school(taught, alice, bob, lesson):
    """In its second week. The first had a page, a quiz, an optional lab and a plain date."""
    made = taught()
    plan = Plan.objects.create(school_class=made, first_day=timezone.now().date() - timedelta(9))
    past, now = (Week.objects.create(plan=plan, position=n) for n in range(2))
    for kind, name in (("page", "9.1/first"), QUIZ, ("lab", "raft"), ("date", "Report")):
        Item.objects.create(plan=plan, week=past, kind=kind, name=name, is_optional=kind == "lab")
    Item.objects.create(plan=plan, week=now, kind="exercise", name="echo")
    for student in (alice, bob):
        join(made, student)
    return made


@pytest.fixture
def staff(as_user, instructor):
    return as_user(instructor)


def join(school, user):
    members.note_progress_notice(members.enrol(school, user, JoinMethod.CODE)[0])
    return user


def enrolment_of(user):
    return Membership.objects.get(user=user)


def answer(user, choice, school=None, checked=None):
    attempt = lifecycle.begin(user, Quiz.objects.get(name=QUIZ.name), school)
    if checked:
        lifecycle.note_check(attempt.items.get(), checked, timezone.now())
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {1: Sent(answer=choice, base_rev=0)})


def predict(user, lesson, choice):
    (key,) = load_shape(lesson).predictions
    tracking.record_predictions(user, lesson, [f"{key}:{choice}"])


def export(client, school, query=""):
    """By user name: both weeks, the last activity, and what is overdue."""
    text = client.get(f"/classes/{school.pk}/progress/export/{query}").content.decode("utf-8-sig")
    return {row[0]: row[6:] for row in list(csv.reader(io.StringIO(text)))[1:]}


def list_topics(client, school):
    topics = client.get(f"/classes/{school.pk}/topics/").context["topics"]
    return [(one.words, one.total.wrong, one.total.asked, one.total.favourite) for one in topics]


@pytest.mark.quick
def test_staff_see_who_is_behind(school, staff, alice, bob, lesson):
    tracking.mark_lesson_read(alice, lesson)
    answer(alice, "a")
    Achievement.objects.create(user=bob, slug="echo", kind="holds")
    today = timezone.now().date().isoformat()
    assert export(staff, school) == {
        "alice": ["100", "0", today, "0", "0", ""],
        "bob": ["0", "100", today, "0", "2", "Clocks; Check yourself"],
    }
    table = staff.get(f"/classes/{school.pk}/progress/")
    assert [row.enrolment.user for row in table.context["rows"]] == [bob, alice]
    assert "Write to the 1 who is behind" in table.text
    assert "1 student is behind" in staff.get(f"/classes/{school.pk}/").text
    page = staff.get(f"/classes/{school.pk}/progress/{enrolment_of(bob).pk}/")
    states = [tally.states for tally in page.context["standing"].tallies]
    assert states == [["overdue", "overdue", "optional"], ["done"]]


def test_missed_homework_is_shown_apart_from_unread_pages(school, staff, alice, bob, lesson):
    Membership.objects.update(agreed_at=timezone.now() - timedelta(9))
    graded_items.grade(school, QUIZ, due_at=timezone.now() + timedelta(1))
    answer(alice, "b")
    work_off("grading")
    tracking.mark_lesson_read(bob, lesson)
    school.quiz_schedules.update(due_at=timezone.now(), closes_at=timezone.now())
    page = BeautifulSoup(staff.get(f"/classes/{school.pk}/progress/").text, "html.parser")
    assert [chip.text for chip in page.select("td .standing-chip")] == ["1 missed", "1 unread"]
    rows = export(staff, school)
    assert (rows["alice"][3:], rows["bob"][3:5]) == (["0", "1", "Clocks"], ["1", "0"])


def test_joining_says_that_earlier_results_count(school, as_user, person):
    members.replace_code(school)
    school.refresh_from_db()
    said = as_user(person("carl")).get(f"/classes/join/?code={school.join_code}").text
    assert "counts for it, even if you did it before you joined" in said


def test_a_lesson_without_headings_is_done_once_it_was_opened(
    school, staff, as_user, alice, lesson_source
):
    head = lesson_source("9.3", "A note").partition("\n## ")[0]
    note = revisions.take_file(head + "\nJust one paragraph.\n")[0]
    assert not load_shape(note).sections
    Item.objects.filter(plan__school_class=school).exclude(kind="date").delete()
    Item.objects.update(kind="lesson", name="9.3")
    assert export(staff, school)["alice"][-2] == "1"
    student = as_user(alice)
    assert "Continue: 9.3 A note" in student.get("/").text
    student.get("/lessons/9.3/")
    overdue = {name: row[-2] for name, row in export(staff, school).items()}
    assert overdue == {"alice": "0", "bob": "1"}


def test_only_a_finished_item_of_the_plan_moves_the_last_activity(school, staff, alice, lesson):
    before = export(staff, school)
    tracking.record_reading(alice, lesson, ["first"], at="first")
    tracking.mark_lesson_read(alice, tracking.list_published(["9.2"])[0])
    predict(alice, lesson, 0)
    assert export(staff, school) == before
    tracking.mark_lesson_read(alice, lesson)
    SectionRead.objects.update(read_at="2020-01-01T23:30Z")
    SchoolClass.objects.update(time_zone="Europe/Berlin")
    assert export(staff, school)["alice"][2] == "2020-01-02"


def test_graded_work_follows_each_students_own_rules(school, staff, alice, bob, person):
    carol, dave = (join(school, person(name)) for name in ("carol", "dave"))
    now = timezone.now()
    Membership.objects.update(agreed_at=now - timedelta(days=1))
    schedule = graded_items.grade(school, QUIZ, due_at=now + timedelta(hours=1))
    answer(dave, "a")
    work_off("grading")
    graded_items.move(schedule, due_at=now - timedelta(hours=1))
    tomorrow = now + timedelta(days=1)
    PolicyOverride.objects.create(schedule=schedule, user=bob, due_at=tomorrow, closes_at=tomorrow)
    GradebookEvent.objects.create(
        school_class=school, user=carol, column=schedule.column, max=1, state="exempt"
    )
    late = [name for name, row in export(staff, school).items() if "Check yourself" in row[-1]]
    assert late == ["alice"]


@pytest.mark.quick
def test_an_older_class_shows_nothing_before_the_switch_and_the_notice(
    school, staff, as_user, alice, lesson
):
    base, student = f"/classes/{school.pk}/", as_user(alice)
    with connection.cursor() as cursor:  # as the migration leaves them
        cursor.execute("UPDATE classes_schoolclass SET shows_progress = DEFAULT")
    Membership.objects.update(progress_notice_at=None)
    tracking.mark_lesson_read(alice, lesson)
    places = ("/", base, "/lessons/9.1/")
    assert not any(NOTICE in student.get(place).text for place in places)
    student.post(f"{base}progress/notice/")  # there is nothing to confirm yet
    assert "alice" not in staff.get(f"{base}progress/").text
    assert staff.get(f"{base}progress/export/").status_code == 302

    hidden = ["", "", "", "", "", "has not seen the notice"]
    for _ in range(2):
        staff.post(f"{base}progress/switch/", {"show": "on"})
        assert all(NOTICE in student.get(place).text for place in places)
        assert export(staff, school)["alice"] == hidden
        assert "Clocks" not in staff.get(f"{base}progress/{enrolment_of(alice).pk}/").text
        back = student.post(f"{base}progress/notice/", {"next": "//elsewhere.example/"})
        assert back["Location"] == "/"
        assert NOTICE not in student.get("/").text
        assert [row[0] for row in export(staff, school).values()] == ["50", ""]
        staff.post(f"{base}progress/switch/", {"show": "off"})


def test_joining_below_the_notice_counts_until_the_student_leaves(school, staff, as_user, person):
    carol = person("carol")
    student = as_user(carol)
    assert "whether you have done each item" in student.get("/classes/join/").text
    student.post("/classes/join/", {"code": school.join_code})
    assert export(staff, school)["carol"][4] == "2"
    members.leave(enrolment_of(carol))
    assert "carol" not in export(staff, school)
    members.enrol(school, carol, JoinMethod.PLATFORM)
    assert export(staff, school)["carol"][3] == ""
    SchoolClass.objects.update(archived_at=timezone.now())
    assert "alice" not in staff.get(f"/classes/{school.pk}/progress/").text


def test_who_may_open_each_page(school, as_user, alice, person, taught, staff):
    assistant, stranger = join(school, person("tom")), person("charlie")
    members.set_role(enrolment_of(assistant), Role.ASSISTANT)
    base = f"/classes/{school.pk}/"
    expected = {
        "progress/": ("get", 200),
        f"progress/{enrolment_of(alice).pk}/": ("get", 200),
        "progress/export/": ("get", 200),
        "topics/": ("get", 200),
        "topics/panel/": ("get", 200),
        "topics/present/": ("post", 302),
        "progress/write/": ("post", 403),
        "progress/switch/": ("post", 403),
    }
    clients = [as_user(user) for user in (assistant, alice, stranger)]
    for path, (method, status) in expected.items():
        found = [getattr(client, method)(base + path).status_code for client in clients]
        assert found == [status, 403, 404], path
    taught(stranger, name="Another")
    assert staff.get(f"{base}progress/{enrolment_of(stranger).pk}/").status_code == 404


def test_an_assistant_starts_with_their_section(school, as_user, alice, person):
    assistant = join(school, person("tom"))
    members.set_role(enrolment_of(assistant), Role.ASSISTANT)
    monday = sections.add(school, "Monday")
    sections.move(monday, [enrolment_of(alice).pk], into=True)
    sections.change(monday, name="Monday", assistants=[enrolment_of(assistant).pk])
    client = as_user(assistant)
    assert list(export(client, school)) == ["alice"]
    assert list(export(client, school, "?section=none")) == ["bob"]
    page = client.get(f"/classes/{school.pk}/progress/?section=none").text
    assert "export/?as=xlsx&amp;section=none" in page


def test_a_message_reaches_only_those_who_are_ticked(
    school, staff, as_user, alice, bob, person, lesson, settings, mailoutbox
):
    carol = join(school, person("carol"))
    tracking.mark_lesson_read(carol, lesson)
    answer(carol, "b")
    Membership.objects.filter(user=alice).update(email="alice@example.org")
    Membership.objects.filter(user=carol).update(email="carol@example.org")
    write, board = (f"/classes/{school.pk}/{path}/" for path in ("progress/write", "announcements"))
    behind = staff.get(write).context["ticked"]
    assert behind == {enrolment_of(alice).pk, enrolment_of(bob).pk}
    form = {"subject": "Are you stuck?", "text": "Tell me."}
    assert "Tick at least one" in staff.post(write, form).text
    assert "has left the class" in staff.post(write, form | {"to": [0]}).text

    # Without a mail server it is still read on the site.
    assert "bob" in staff.post(write, form | {"to": [enrolment_of(bob).pk]}, follow=True).text
    assert "Are you stuck?" in as_user(bob).get("/").text
    assert "Tell me." in as_user(bob).get(board).text
    assert "Are you stuck?" not in as_user(bob).get("/").text

    settings.MAIL_HOST = "localhost"
    staff.post(write, form | {"to": list(behind)})
    assert "already been sent" in staff.post(write, form | {"to": list(behind)}).text
    work_off("default")
    assert [mail.recipients() for mail in mailoutbox] == [["alice@example.org"]]
    assert "bob" not in mailoutbox[0].body + as_user(alice).get(board).text
    assert "stuck" not in as_user(carol).get(board).text + as_user(carol).get("/").text

    erasure.erase(bob.pk, "deleted")
    assert staff.get(board).text.count("Are you stuck?") == 1


def test_more_students_need_no_more_queries(school, staff, person, lesson):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            for path in ("", "progress/", "progress/export/"):
                staff.get(f"/classes/{school.pk}/{path}")
        return len(queries)

    count_queries()  # fills the caches
    few = count_queries()
    for n in range(6):
        tracking.mark_lesson_read(join(school, person(f"student-{n}")), lesson)
    assert count_queries() == few


@pytest.mark.parametrize(
    ("answers", "shown"),
    [
        ("aaaa", None),
        ("aa---", (2, 5, "a")),
        ("aa---aaaa", (2, 5, "a")),
        ("aa---aaaa-", (6, 10, "a")),
        ("ab---", (2, 5, "")),
        ("a----", None),
        ("aa--------", None),
    ],
)
def test_answers_count_in_complete_groups(answers, shown):
    total = add_up([Answer(one != "-", one) for one in answers])
    assert (total and (total.wrong, total.asked, total.favourite)) == shown


def test_all_wrong_looks_like_all_but_one():
    assert add_up([Answer(True)] * 5) == add_up([Answer(True)] * 4 + [Answer(False)])


def test_predictions_count_once_after_the_guide_waits_for_something_else(
    school, staff, alice, bob, person, lesson, lesson_source
):
    students = [alice, bob, *(join(school, person(f"student-{n}")) for n in range(3))]
    for student, choice in zip(students, (0, 0, 0, 1, 1), strict=True):
        predict(student, lesson, choice)
    changed = GUIDE.replace("{see: crash}", "{see: crash then 1s}") + quiz_of(VOTES)
    predict(alice, revisions.take_file(lesson_source(extra=changed))[0], 1)
    assert Prediction.objects.count() == 6
    assert list_topics(staff, school) == [("Who leads after a crash?", 3, 5, "Nobody")]


def test_staff_see_what_the_class_got_wrong_and_present_it(
    school, staff, as_user, alice, bob, person, lesson
):
    students = [alice, bob, *(join(school, person(f"student-{n}")) for n in range(3))]
    for student, choice in zip(students, (0, 0, 0, 1, 1), strict=True):
        predict(student, lesson, choice)
    for student, choice in zip(students[1:], "abbb", strict=True):
        answer(student, choice)
    answer(alice, "b", checked="a")
    answer(bob, "b")  # a second try
    work_off("grading")
    assert list_topics(staff, school) == [
        ("Who leads after a crash?", 3, 5, "Nobody"),
        ("How many votes make a leader of five?", 2, 5, "Two"),
    ]
    base = f"/classes/{school.pk}/"
    panel = staff.get(f"{base}topics/panel/")
    assert "<b>3 of the first 5</b> predicted wrongly" in panel.text
    first, second = panel.context["topics"]
    assert first.figure == second.figure == "9.1#first"

    gone = staff.post(f"{base}topics/present/", {"figure": "9.1#gone"}, follow=True)
    assert "no longer in its lesson" in gone.text
    assert not Lecture.objects.exists()
    staff.post(f"{base}topics/present/", {"figure": first.figure, "topic": first.id})
    figure = as_user(alice).get(f"{base}lecture/").context["figure"]
    assert figure["name"] == "election"
    assert figure["task"] == "Who leads after a crash? Stop the leader."

    Membership.objects.filter(user=bob).update(progress_notice_at=None)
    assert list_topics(staff, school) == []


def test_homework_counts_practice_and_an_exam_only_its_own_attempts(
    school, staff, alice, bob, person
):
    students = [alice, bob, *(join(school, person(f"student-{n}")) for n in range(3))]
    for student in students:
        answer(student, "a")
    work_off("grading")
    graded_items.grade(school, QUIZ, due_at=timezone.now() + timedelta(hours=1))
    assert [topic[1:] for topic in list_topics(staff, school)] == [(4, 5, "Two")]
    school.quiz_schedules.update(is_homework=False)
    for student, choice in zip(students, "cccbb", strict=True):
        answer(student, choice, school)
    work_off("grading")
    SchoolClass.objects.update(shows_progress=False)
    assert [topic[1:] for topic in list_topics(staff, school)] == [(3, 5, "Four")]


def test_an_assistant_is_not_shown_the_questions_of_their_own_exam(
    school, as_user, alice, bob, person, taught
):
    for student in (alice, bob, *(join(school, person(f"student-{n}")) for n in range(3))):
        answer(student, "a")
    work_off("grading")
    assistant = join(school, person("tom"))
    members.set_role(enrolment_of(assistant), Role.ASSISTANT)
    assert list_topics(as_user(assistant), school)
    other = taught(assistant, name="Another")
    other.quiz_schedules.create(quiz=Quiz.objects.get(name=QUIZ.name))
    Question.objects.update(is_private=True)
    school.quiz_schedules.create(quiz=Quiz.objects.get(name=QUIZ.name), is_homework=True)
    assert list_topics(as_user(assistant), school) == []


def read_results(client, address="/lessons/9.1/"):
    page = BeautifulSoup(client.get(f"{address}?results").content, "html.parser")
    return [" ".join(box.text.split()) for box in page.select(".class-result")]


def test_a_page_shows_its_staff_only_what_students_were_told(
    school, staff, as_user, client, person, alice, bob, lesson
):
    students = [alice, bob, *(join(school, person(f"s{n}")) for n in range(3))]
    for student, choice in zip(students, "aabbb", strict=True):
        answer(student, "b", checked=choice)
        predict(student, lesson, 1)
    work_off("grading")
    tracking.mark_lesson_read(alice, lesson)
    head, guide, quiz = read_results(staff)
    assert "1 of 5 students have read" in head and "All or nearly all of the first 5" in guide
    assert "2 of the first 5 were wrong at the first try. 2 answered" in quiz
    assert read_results(as_user(alice)) == read_results(client) == []
    [unplanned] = read_results(staff, "/lessons/9.2/")
    assert "Nothing is counted" in unplanned
    Membership.objects.filter(user=alice).update(progress_notice_at=None)
    head, guide, quiz = read_results(staff)
    assert "0 of 4 students" in head and "1 student is not counted" in head
    assert "fewer than 5 students" in head and "No total" in guide and "No total" in quiz
    SchoolClass.objects.update(shows_progress=False)
    assert "Progress is private" in read_results(staff)[0]


def test_the_readers_of_a_part_of_an_item_are_counted_in_groups(school, staff, person, alice, bob):
    whole = revisions.take_file(write_lesson("9.3"))[0]
    Item.objects.filter(kind="page").update(kind="lesson", name="9.3")
    assert "a class this small" in read_results(staff, "/lessons/9.3/page/a/")[0]
    for student in (alice, bob, *(join(school, person(f"s{n}")) for n in range(8))):
        tracking.record_reading(student, whole, ["a", "b"] if student == bob else ["a"])
    assert "At least 5 of 10" in read_results(staff, "/lessons/9.3/page/a/")[0]
    assert "Fewer than 5 of 10" in read_results(staff, "/lessons/9.3/page/b/")[0]


def test_first_answers_stand_beside_a_question_in_the_page(
    school, staff, as_user, person, alice, bob, lesson_source
):
    inline = quiz_of(VOTES).replace(":title:", ":display: inline\n:title:")
    revisions.take_file(lesson_source(extra=inline))
    Item.objects.filter(kind="quiz").delete()
    students = [alice, bob, *(join(school, person(f"s{n}")) for n in range(3))]
    for student, choice in zip(students, "aaabb", strict=True):
        for tried in (choice, "b"):
            [asked] = list_questions(student, [Quiz.objects.get(name=QUIZ.name)])
            check_answer(asked.item, student, tried)
    assert read_results(staff)[1].startswith("3 of the first 5 were wrong")


@pytest.mark.parametrize(
    ("given", "wrong", "mistakes"),
    [
        (".....", 1, {}),
        ("a....aaaa", 1, {}),
        ("aaabb.....", 5, {"a": 3, "b": 2}),
        ("aaabbc....", 6, {"a": 3}),
        ("aaabb", 4, {}),
    ],
)
def test_no_count_of_answers_singles_a_student_out(given, wrong, mistakes):
    total = count_answers([Answer(letter != ".", letter) for letter in given])
    assert (total.wrong, dict(total.mistakes)) == (wrong, mistakes)
