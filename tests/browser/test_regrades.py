"""A regrade on the whole site: found, looked at, applied by a worker while the page waits, and
taken back; also without JavaScript.
"""

import re

import pytest
from django.contrib.auth.models import Group
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.gradebook import cell_values
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.browser.axe import find_overflow, violations
from tests.browser.quiz_page import edit_lesson
from tests.lab_page import log_in
from tests.quiz_source import VOTES, keyed, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LESSON = (
    '---\nid: "9.1"\ntitle: Votes\nlead: Who leads?\nminutes: 5\n---\n# Votes\n\n## One '
    "{#one}\n\nText.\n\n"
)
RIGHT = quiz_of(VOTES)
WRONG = keyed(RIGHT, "a")


@pytest.fixture
def school(live_site):
    """A class of ines whose answers were marked by a wrong key, which is corrected."""
    revisions.take_file(LESSON + WRONG)
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    made = members.open_class(ines, SchoolClass(name="Systems"))
    schedule = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(name="check-9-1"), school_class=made
    )
    cell_values.add_schedule(schedule)
    for n, answer in enumerate("bbbba"):
        student = User.objects.create_user(f"student{n}")
        members.enrol(made, student, JoinMethod.CODE)
        attempt = lifecycle.begin(student, schedule.quiz, made)
        lifecycle.submit(
            attempt.pk, student, attempt.submit_key, {1: Sent(answer=answer, base_rev=0)}
        )
        marks.grade(attempt.pk)
    edit_lesson(LESSON + RIGHT)
    return made


def points(school):
    return sorted(cell.points for cell in cell_values.load_cells(school).values())


def choose(page, live_site, school):
    """From the class's page to the dry run."""
    page.goto(f"{live_site}/classes/{school.pk}/")
    page.get_by_role("link", name="Assessments", exact=True).click()
    page.get_by_role("link", name="Regrades").click()
    expect(page.get_by_text("The key changed since 5 answers were marked.")).to_be_visible()
    page.get_by_role("link", name=re.compile("^Regrade ")).click()
    page.get_by_label("The better of old and new").check()
    page.get_by_role("button", name="See the effect").click()
    expect(page.get_by_text("This is a dry run. No mark was changed.")).to_be_visible()
    expect(page.get_by_text("passes now")).to_have_count(4)


def test_an_instructor_applies_a_regrade_and_takes_it_back_while_the_page_waits(
    page, live_site, school
):
    log_in(page, live_site, User.objects.get(username="ines"))
    choose(page, live_site, school)
    page.get_by_label("Why").fill("The key was wrong")
    page.get_by_role("button", name="Apply").click()
    expect(
        page.get_by_text("The regrade is applied. The marks and the gradebook have changed.")
    ).to_be_visible(timeout=20_000)
    assert points(school) == [100] * 5
    page.get_by_text("Undo").first.click()
    page.get_by_label("Why").fill("Not so fast")
    page.get_by_role("button", name="Undo").click()
    expect(page.get_by_text("This would change 4 grades and 4 totals.")).to_be_visible()
    assert violations(page, "the review") == []
    page.get_by_role("button", name="Undo the regrade").click()
    expect(
        page.get_by_text("The regrade was taken back. The earlier marks count again.")
    ).to_be_visible(timeout=20_000)
    assert points(school) == [0] * 4 + [100]


@pytest.mark.full
def test_it_works_without_javascript(browser, live_site, school):
    context = browser.new_context(java_script_enabled=False)
    page = context.new_page()
    log_in(page, live_site, User.objects.get(username="ines"))
    choose(page, live_site, school)
    page.get_by_label("Why").fill("The key was wrong")
    page.get_by_role("button", name="Apply").click()
    for _ in range(40):
        if page.get_by_text("The regrade is applied").count():
            break
        page.get_by_role("link", name="Refresh").click()
    expect(
        page.get_by_text("The regrade is applied. The marks and the gradebook have changed.")
    ).to_be_visible()
    assert points(school) == [100] * 5
    context.close()


@pytest.mark.full
@pytest.mark.parametrize("theme", ["light", pytest.param("dark", marks=pytest.mark.full)])
def test_every_page_of_a_regrade_can_be_read_and_fits_a_phone(page, live_site, school, theme):
    page.emulate_media(color_scheme=theme)
    log_in(page, live_site, User.objects.get(username="ines"))
    choose(page, live_site, school)
    base, run = f"/classes/{school.pk}/regrades/", re.search(r"/(\d+)/$", page.url)[1]
    found = []
    for path in (
        base,
        f"{base}questions/q-votes/",
        f"{base}questions/q-votes/new/",
        f"{base}questions/q-votes/key/",
        f"{base}{run}/",
        f"{base}../quizzes/{school.quiz_schedules.get().pk}/curve/?method=added&amount=15",
    ):
        page.set_viewport_size({"width": 360, "height": 900})
        page.goto(live_site + path)
        for summary in page.locator("main details > summary").all():
            summary.click()
        found += violations(page, path)
        for width in (360, 768, 1440):
            page.set_viewport_size({"width": width, "height": 900})
            found += find_overflow(page, path)
    assert found == []
