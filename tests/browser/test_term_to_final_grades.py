"""A term with a holiday, a renamed page, a late joiner, a skipped exam and a corrected key ends
with the final grades that an independent calculation gives.
"""

import csv
from datetime import timedelta
from fractions import Fraction
from itertools import combinations

import pytest
from django.db.models import F
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, Membership, SchoolClass
from academy.planning import editing, terms
from academy.planning.models import Plan
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.homework import jobs as homework
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules.placements import DATES
from lessons.models import Lesson, Quiz
from lessons.publishing import revisions
from tests.browser.axe import check_page
from tests.browser.people import Person
from tests.editor_page import press, ready, set_text
from tests.lab_page import log_in
from tests.quiz_source import VOTES, keyed
from tests.web.learning.small_course import make_route

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
QUIZZES = ("first", "second", "third", "midterm")  # one in each week
WEIGHTS = (1, 1, 4)  # of the first three, within their category
POINTS = (1, 2, 4)  # of each quiz's questions, whose right answer is always "b"
EXCUSED, SKIPPED = "excused", "---"
ANSWERS = {
    "alice": ("bbb", "aab", "bab", "bab"),  # is better off without her second-lowest score
    "bob": ("bbb", "bbb", "bbb", SKIPPED),
    "cleo": (SKIPPED, "bba", "abb", "bba"),  # gave the answer that the wrong key rewarded
    "dan": (EXCUSED, "baa", "abb", "bbb"),  # joins late
}
NUMBERS = {"alice": "001", "bob": "002", "cleo": "003", "dan": "004"}
SCALE = {"A": 90, "B": 70, "C": 50, "F": 0}


def calculate_grade(answers):
    """Homework weighs 30 and drops one score, and the exam 70. Uses none of the site's code."""

    def score(given):
        earned = sum(points for points, answer in zip(POINTS, given, strict=True) if answer == "b")
        return Fraction(100 * earned, sum(POINTS))

    *quizzes, exam = answers
    scores = [
        (score(given), weight)
        for given, weight in zip(quizzes, WEIGHTS, strict=True)
        if given != EXCUSED
    ]
    best = max(
        sum(value * weight for value, weight in kept) / sum(weight for _, weight in kept)
        for kept in combinations(scores, len(scores) - 1)
    )
    percent = round((30 * best + 70 * score(exam)) / 100, 2)
    return f"{float(percent):g}", next(letter for letter in SCALE if percent >= SCALE[letter])


def write_lesson(pages, *, is_key_wrong):
    titles = ", ".join(f"{page}: On {page}" for page in pages)
    text = f'---\nid: "9.1"\ntitle: Votes\npages: {{{titles}}}\n---\n# Votes\n'
    for page, quiz in zip(pages, QUIZZES, strict=True):
        questions = [
            VOTES.replace("q-votes", f"q-{quiz}-{slot}")
            .replace(":points: 1", f":points: {points}")
            .replace("How many", f"In round {slot} of the {quiz} election, how many")
            for slot, points in enumerate(POINTS)
        ]
        if quiz == "midterm" and is_key_wrong:
            questions[-1] = keyed(questions[-1], "a")
        options = f":title: The {quiz}\n" + (":exam: true\n" if quiz == "midterm" else "")
        prose = " ".join(f"{quiz}{number}" for number in range(20))
        text += (
            f"\n## {page}\n\n{prose}\n\n::::{{quiz}} {quiz}\n{options}\n{''.join(questions)}::::\n"
        )
    return text


@pytest.fixture
def school(live_site):
    revisions.take_file(write_lesson("abcd", is_key_wrong=True))
    school = members.open_class(User.objects.create_superuser("ines"), SchoolClass(name="Systems"))
    route = make_route("essentials", *(f"page 9.1/{page}" for page in "abcd"))
    term = editing.start(school, route, timezone.now().date() - timedelta(days=2), len(QUIZZES))
    for week, quiz in zip(term.weeks, QUIZZES, strict=True):
        editing.add(school, week.pk, [f"quiz:{quiz}"])
        editing.move(school, [f"quiz:{quiz}"], week.pk)
    for status in ("homework", "exam"):
        editing.set_status(school, [f"quiz:{quiz}" for quiz in QUIZZES], status)
    school.columns.filter(schedule__quiz__name="third").update(weight=WEIGHTS[2])
    for name in ("alice", "bob", "cleo"):
        enrol(school, name)
    return school


def enrol(school, name):
    members.enrol(school, User.objects.create_user(name), JoinMethod.CODE)
    school.memberships.filter(user__username=name).update(student_number=NUMBERS[name])


def pass_a_week():
    """Moves the past back, because the site's processes read the real clock."""
    dated = {
        Plan: ["first_day"],
        QuizSchedule: [*DATES, "created_at"],
        Membership: ["agreed_at"],
        Attempt: ["started_at", "submitted_at", "first_submitted_at", "due_at"],
    }
    for model, fields in dated.items():
        model.objects.update(**{name: F(name) - timedelta(weeks=1) for name in fields})


def play_week(school, name_of_quiz):
    quiz = Quiz.objects.get(name=name_of_quiz)
    for name, answers in ANSWERS.items():
        if (given := answers[QUIZZES.index(quiz.name)]) not in (EXCUSED, SKIPPED):
            user = User.objects.get(username=name)
            attempt = lifecycle.begin(user, quiz, school if quiz.is_exam else None)
            asked = attempt.items.values_list("slot", "question_version__question__uid")
            sent = {slot: Sent(answer=given[int(uid[-1])], base_rev=0) for slot, uid in asked}
            lifecycle.submit(attempt.pk, user, attempt.submit_key, sent)
            marks.grade(attempt.pk)
            for schedule in homework.list_homework(user.pk, quiz.name):
                homework.collect(schedule, user.pk)  # before the week has passed
    pass_a_week()


def publish(page, site, text):
    page.goto(f"{site}/admin/lessons/lesson/{Lesson.objects.get(number='9.1').pk}/change/")
    ready(page)
    set_text(page, text)
    press(page, "Publish")
    expect(page.get_by_text("is published.")).to_be_visible()


def test_the_exported_final_grades_equal_an_independent_calculation(page, live_site, school):
    ines, home = Person(page, set()), f"{live_site}/classes/{school.pk}/"
    log_in(page, live_site, school.created_by)
    play_week(school, "first")

    enrol(school, "dan")
    page.goto(home)
    ines.choose("dan joined late")
    page.get_by_label("Excuse the student instead").check()
    ines.fill({"Reason": "Joined in week 2"})
    ines.choose("Grant", "Plan")
    ines.week(3).locator(".menu summary").click()
    ines.choose("Skip this week for a holiday")
    ines.is_told("2 graded deadlines moved too.")
    play_week(school, "second")

    publish(page, live_site, write_lesson("azcd", is_key_wrong=True))
    assert terms.load_term(school).find("page:9.1/z")
    pass_a_week()  # the holiday
    play_week(school, "third")
    play_week(school, "midterm")

    publish(page, live_site, write_lesson("azcd", is_key_wrong=False))
    page.goto(f"{home}gradebook/scheme/")
    ines.fill({"Scale": "\n".join(f"{letter} {start}" for letter, start in SCALE.items())})
    ines.choose("Save the scale", "Save the scale", "Grades")
    expect(page.get_by_role("row").filter(has_text="bob")).to_contain_text("100 % on marked work")
    ines.choose("Finalise grades")
    ines.sees("The midterm: bob")
    check_page(page, "open work")
    ines.choose("1 question changed after marking")
    ines.choose("Regrade")
    page.locator("[name=mode][value=new_key]").check()
    ines.choose("See the effect")
    page.get_by_label("Why").fill("The key was wrong")
    ines.choose("Apply")
    ines.sees("The regrade is applied.")

    page.goto(f"{home}gradebook/final/")
    ines.choose("Finalise these grades")
    page.get_by_label("Count these exams").check()
    ines.choose("Finalise and release", "Export final grades")
    check_page(page, "final grades")
    with page.expect_download() as download:
        ines.choose("CSV with commas")
    rows = csv.DictReader(download.value.path().read_text(encoding="utf-8-sig").splitlines())
    assert {
        row["student_number"]: (row["final grade %"], row["final letter grade"]) for row in rows
    } == {NUMBERS[name]: calculate_grade(answers) for name, answers in ANSWERS.items()}

    log_in(page, live_site, User.objects.get(username="bob"))
    page.goto(f"{home}marks/")
    percent, letter = calculate_grade(ANSWERS["bob"])
    expect(page.get_by_role("main")).to_contain_text(f"Final grade: {percent} % ({letter})")
