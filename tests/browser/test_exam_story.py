"""One exam in a room, from its draft to exported grades that equal an independent calculation.

Everybody works by clicks. Only the passing of time and the students' addresses are simulated.
"""

import csv
import re
from datetime import timedelta
from fractions import Fraction

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.planning import editing
from academy.quizzes.attempts import changes
from academy.quizzes.models import Attempt
from tests.browser.axe import check_page
from tests.browser.people import Person
from tests.browser.quiz_page import saved
from tests.clock import travel
from tests.lab_page import log_in
from tests.quiz_source import VOTES, keyed
from tests.web.exams.small_bank import publish, write_sum
from tests.web.learning.small_course import make_route

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SCHOOL_NETWORK, IN_SCHOOL, AT_HOME = "192.0.2.0/24", "192.0.2.7", "198.51.100.7"
POINTS = {"votes": 1, "q-small": 2, "q-large": 4}  # by a word of the prompt
CURVE = 10
# Whether each answer is right. The bank's key for "votes" rewards the wrong one.
PAPERS = {
    "ann": {"votes": True, "q-small": True, "q-large": True},  # finishes early
    "ben": {"votes": False, "q-small": False, "q-large": True},  # needs his extra time
    "cleo": {"votes": True, "q-small": False, "q-large": True},  # her laptop dies
    "dan": {"votes": False, "q-small": True},  # arrives late and runs out of time
    "eve": {"votes": True, "q-small": True, "q-large": False},  # is at home, and has a make-up
    "finn": {},  # never comes
}


def calculate_grade(paper):
    """In percent, with none of the site's code. An absent student gets no curve."""
    earned = sum(POINTS[word] for word, is_right in paper.items() if is_right)
    curved = min(100, Fraction(100 * earned, sum(POINTS.values())) + CURVE)
    return float(round(curved, 2)) if paper else 0


def let_pass(minutes):
    """Open pages count down by the browser's clock, so they are told."""
    travel(timedelta(minutes=minutes))
    changes.announce_attempts(list(Attempt.objects.values_list("pk", flat=True)))


def format_time(minutes_ahead=0):
    return f"{timezone.now() + timedelta(minutes=minutes_ahead):%Y-%m-%dT%H:%M}"


class Student(Person):
    def __init__(self, page, name):
        super().__init__(page, set())
        self.paper = PAPERS[name]

    def enter(self, code, button="Begin"):
        self.fill({"Code shown in the room": code})
        self.choose(button)

    def find_question(self, word):
        return self.page.locator(".question", has_text=word)

    def answer(self, *words):
        for word in words or self.paper:
            question, is_right = self.find_question(word), self.paper[word]
            if word == "votes":
                question.get_by_label("Three" if is_right else "Two", exact=True).check()
            else:
                number = int(re.search(r"(\d+) plus seven", question.inner_text())[1])
                question.get_by_role("textbox").fill(str(number + 7 if is_right else number))
        saved(self.page)

    def submit(self):
        self.choose("Submit", "Submit now")
        self.has_only_a_receipt()

    def has_only_a_receipt(self):
        self.sees("when your instructor releases them")
        expect(self.page.get_by_role("main")).not_to_contain_text(re.compile("%|votes|Retry"))


class Instructor(Person):
    def open_part(self, name):
        with self.page.expect_navigation():
            self.page.get_by_label("Parts of the assessment").get_by_text(name).click()

    def read_code(self):
        with self.page.expect_popup() as opened:
            self.choose("Show the code")
        with opened.value as projector:
            return projector.locator("[data-code]").inner_text()

    def sees_row(self, name, text):
        row = self.page.get_by_role("row").filter(has=self.page.get_by_text(name, exact=True))
        expect(row).to_contain_text(text, ignore_case=True, timeout=30_000)

    def act(self, name, action, fields):
        self.page.get_by_label(f"Actions for {name}").click()
        dialog = self.page.get_by_role("dialog")
        form = dialog.locator("details", has=self.page.locator("summary", has_text=action))
        if form.get_attribute("open") is None:
            form.locator("summary").click()
        for label, value in fields.items():
            form.get_by_label(label).fill(value)
        form.get_by_role("button", name=action).click()
        expect(dialog).to_be_hidden()


@pytest.fixture
def school(live_site, settings):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    sums = [write_sum(uid, points=POINTS[uid]) for uid in ("q-small", "q-large")]
    publish(1, keyed(VOTES, "a"), *sums)
    school = members.open_class(User.objects.create_superuser("ines"), SchoolClass(name="Systems"))
    editing.start(school, make_route("short", "page 9.1/a"), timezone.now().date(), 1)
    for name in PAPERS:
        members.enrol(school, User.objects.create_user(name), JoinMethod.CODE)
    return school


@pytest.fixture
def open_laptop(new_context, live_site, school):
    def open_class(name, address=IN_SCHOOL):
        page = new_context().new_page()
        page.context.set_extra_http_headers({"X-Forwarded-For": address})
        log_in(page, live_site, User.objects.get(username=name))
        page.goto(f"{live_site}/classes/{school.pk}/")
        return page

    return open_class


def publish_exam(ines):
    ines.choose("Assessments", "New exam")
    ines.fill({"Title": "Midterm", "Minutes": "45"})
    ines.page.get_by_label("Week 1").check()
    ines.choose("Draft the exam", "Add questions")
    ines.page.get_by_role("checkbox", name="How many votes").check()
    ines.choose("Add the ticked questions")
    ines.sees("students can practise it")
    ines.choose("Choose dates and publish", "More settings")
    ines.page.get_by_role("radio", name="In a room").check()
    ines.fill({"Opens": format_time(), "Closes": format_time(55), "School network": SCHOOL_NETWORK})
    ines.choose("Publish")


def correct_the_key(ines):
    ines.open_part("Marking")
    question = ines.page.get_by_role("listitem").filter(has_text="How many votes")
    question.get_by_role("link", name="Correct the key").click()
    ines.page.get_by_role("radio", name="Three").check()
    ines.choose("See what this key would do")
    ines.page.locator("[name=mode][value=new_key]").check()
    ines.choose("See the effect")
    ines.fill({"Why": "The answer is three."})
    ines.choose("Apply")
    ines.sees("The regrade is applied.")


def add_the_curve(ines):
    ines.page.get_by_label("Add percentage points").check()
    ines.fill({"Amount": str(CURVE)})
    ines.choose("Preview")
    ines.fill({"Reason": "The exam was long."})
    ines.choose("Apply the curve")
    ines.sees("The curve in force")


def export_grades(ines):
    ines.choose("Export grades")
    with ines.page.expect_download() as download:
        ines.choose("CSV with commas")
    rows = csv.DictReader(download.value.path().read_text(encoding="utf-8-sig").splitlines())
    column = next(name for name in rows.fieldnames if name.startswith("Midterm"))
    return {row["username"]: round(float(row[column]), 2) for row in rows}


def test_an_eventful_exam_ends_with_the_right_grades(open_laptop):
    def arrive(name, address=IN_SCHOOL):
        student = Student(open_laptop(name, address), name)
        student.page.get_by_role("link", name="Midterm").first.click()
        student.enter(code)
        return student

    ines = Instructor(open_laptop("ines"), set())
    publish_exam(ines)
    ines.open_part("Live")
    code = ines.read_code()
    ann, ben, cleo, eve = arrive("ann"), arrive("ben"), arrive("cleo"), arrive("eve", AT_HOME)
    expect(eve.page.get_by_text("not in the school's network")).to_be_visible()
    ann.answer()
    ann.submit()
    check_page(ann.page, "receipt")

    cleo.answer("votes", "q-large")
    cleo.page.close()
    cleo = Student(open_laptop("cleo"), "cleo")
    cleo.enter(code, "Continue on this device")
    expect(cleo.page.get_by_label("Three", exact=True)).to_be_checked()
    cleo.answer("q-small")
    ines.sees_row("eve", "network")
    ines.sees_row("cleo", "changed device")
    cleo.submit()

    ben.answer("votes", "q-small")
    ines.act("ben", "Add time", {"Minutes": "25"})
    let_pass(25)
    dan = arrive("dan")
    expect(dan.page.get_by_role("region", name="Clock")).to_contain_text(
        re.compile(r"^2\d:\d\d left")
    )
    dan.answer()
    let_pass(35)
    dan.sees("Time ran out")
    dan.has_only_a_receipt()
    ben.answer("q-large")
    ben.submit()

    ines.choose("Set a make-up")
    ines.fill({"Make-up opens": format_time(120), "Reason": "Ill"})
    ines.choose("Grant")
    expect(ines.page.locator(".messages")).to_contain_text("The make-up has its own code")
    correct_the_key(ines)
    ines.open_part("Results")
    add_the_curve(ines)
    ines.choose("Release marks and solutions")
    ines.sees("Yet to sit eve")
    check_page(ines.page, "question before a release")
    ines.choose("Not yet")
    ann.page.reload()
    ann.has_only_a_receipt()

    let_pass(120)
    eve = arrive("eve")
    expect(eve.page.get_by_text("not the code of your sitting")).to_be_visible()
    ines.open_part("Live")
    eve.enter(ines.read_code())
    eve.answer()
    eve.submit()

    ines.choose("Overview")
    ines.sees("Yet to sit: finn")
    ines.choose("Release the results of Midterm")
    check_page(ines.page, "results")
    ines.choose("Release marks", "Release marks anyway")
    cleo.page.reload()
    cleo.sees(f"{calculate_grade(cleo.paper)} %")
    expect(cleo.find_question("votes")).to_have_count(0)
    ines.choose("Release solutions", "Release solutions anyway")
    cleo.page.reload()
    cleo.sees("The answer is three.")
    eve.page.reload()
    eve.sees("Here are your results")
    assert export_grades(ines) == {name: calculate_grade(paper) for name, paper in PAPERS.items()}
