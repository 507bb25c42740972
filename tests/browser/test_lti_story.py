"""From registration to a grade in the LMS, in a real browser and with a real worker. The LMS is on
another site and shows Academy in a frame, where no cookie gets through.
"""

import pytest
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.accounts.roles import give
from academy.classes.models import SchoolClass
from academy.gradebook import cell_values
from academy.jobs.tasks import wake_workers
from academy.lti.models import Course, Score
from academy.planning import editing
from academy.quizzes.models import QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.browser.quiz_page import edit_lesson
from tests.job_cases import skip_pauses
from tests.lab_page import log_in, stop_the_leader
from tests.lti_platform import INSTRUCTOR, running_lms
from tests.lti_profiles import Moodle
from tests.quiz_source import ELECT, VOTES, keyed, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SOON = {"timeout": 30_000}
LESSON = '---\nid: "9.1"\ntitle: Votes\nlead: Who?\nminutes: 5\n---\n# Votes\n\n## One\n\nText.\n\n'
QUIZ = quiz_of(VOTES, ELECT)
NO_STORAGE_IN_FRAMES = """if (window !== top) Object.defineProperty(window, "sessionStorage", {
  get() { throw new DOMException("blocked", "SecurityError"); } });"""


@pytest.fixture
def lms(settings):
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    with running_lms(Moodle) as running:
        running.add("u-ines", "Ines Ito", INSTRUCTOR)
        running.add("u-jane", "Jane Doe")
        running.add("u-kim", "Kim Lee")
        yield running


@pytest.fixture
def new_page(browser):
    contexts, errors = [], []

    def make():
        contexts.append(browser.new_context(viewport={"width": 1440, "height": 900}))
        contexts[-1].on("weberror", lambda error: errors.append(str(error.error)))
        return contexts[-1].new_page()

    yield make
    for context in contexts:
        context.close()
    assert errors == []


def frame_of(page, lms, url):
    page.goto(lms.in_frame(url))
    return page.frame_locator("iframe")


def register(page, lms, site):
    log_in(page, site, User.objects.create_superuser("adam"))
    page.goto(f"{site}/admin/lti/platform/")
    page.get_by_role("button", name="Create a registration link").click()
    link = page.locator("#registration-link").inner_text()
    frame = frame_of(page, lms, lms.registration_url(link))
    frame.get_by_role("button", name="Register").click()
    expect(frame.get_by_role("heading")).to_have_text("Academy is registered", **SOON)
    page.frames[1].wait_for_load_state()
    frame.get_by_role("button", name="Done").click()
    expect(page).to_have_title("closed")


def link_the_quiz(page, lms):
    """The login's secret is in the frame's own storage, and the picker also works without it."""
    lms.add_link({"title": "Lab", "custom": {"page": "/labs/raft/"}})
    frame = frame_of(page, lms, lms.login_url("u-ines", "Lab"))
    expect(frame.get_by_role("button", name="Open in a new window")).to_be_visible(**SOON)
    lms.links.clear()
    page.context.add_init_script(NO_STORAGE_IN_FRAMES)
    frame = frame_of(page, lms, lms.login_url("u-ines", "pick"))
    frame.locator("summary", has_text="Quizzes").click()
    frame.locator('[value="/quizzes/check-9-1/"]').check()
    frame.get_by_role("button", name="Add").click()
    expect(frame.get_by_text("The course has 1 links.")).to_be_visible(**SOON)
    return next(iter(lms.links))


def connect_a_class(page, lms, site, link):
    """In a window of its own, the secret is a cookie."""
    give("Instructors")
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get(name="Instructors"))
    log_in(page, site, ines)
    page.goto(lms.login_url("u-ines", link), wait_until="commit")
    page.get_by_role("button", name="Continue as ines").click()
    page.get_by_role("button", name="Open and connect a new class").click()
    expect(page.get_by_role("main")).to_contain_text("2 students. Last synced", **SOON)
    return SchoolClass.objects.get(name="Distributed Systems")


def open_as_student(page, lms, link):
    """The frame has no storage either, so the secret is in the platform's."""
    page.context.add_init_script(NO_STORAGE_IN_FRAMES)
    frame = frame_of(page, lms, lms.login_url("u-jane", link) + "&lti_storage_target=_parent")
    with page.context.expect_page() as opened:
        frame.get_by_role("button", name="Open in a new window").click()
    window = opened.value
    window.get_by_role("button", name="Continue", exact=True).click()
    return window


def take_the_quiz(page):
    page.get_by_role("button", name="Start attempt 1").click()
    page.get_by_role("button", name="Start", exact=True).click()
    stop_the_leader(page)
    page.get_by_label("Three", exact=True).check()
    expect(page.locator("[data-said]")).to_have_text("All saved", **SOON)
    page.get_by_role("button", name="Submit").click()
    expect(page.locator(".mark")).to_be_visible(**SOON)


def open_a_later_week(page, lms, taught):
    term = editing.start(taught, None, timezone.now().date(), 3)
    editing.add(taught, term.weeks[2].pk, ["lab:raft"])
    lms.add_link({"title": "Week 3", "custom": {"page": "plan#week-3"}})
    page.goto(lms.login_url("u-jane", "Week 3"), wait_until="commit")
    expect(page.locator("#week-3").get_by_role("link").first).to_be_in_viewport(**SOON)


def test_a_grade_arrives_also_after_a_regrade_and_an_outage(live_site, lms, new_page, eventually):
    revisions.take_file(LESSON + keyed(QUIZ, "a"))
    register(new_page(), lms, live_site)
    ines = new_page()
    link = link_the_quiz(ines, lms)
    taught = connect_a_class(ines, lms, live_site, link)
    quiz = Quiz.objects.get(name="check-9-1")
    # Released, because the LMS gets no mark that its student cannot see.
    held = QuizSchedule.objects.create(quiz=quiz, school_class=taught, released_at=timezone.now())
    column = cell_values.add_schedule(held)

    def arrives(points):
        def has_arrived():
            skip_pauses()
            wake_workers()  # as the sweeper does
            grade = lms.grade("quiz:check-9-1", "u-jane")
            return grade == (pytest.approx(points, abs=1e-4), 100)

        eventually(f"{points} points in the LMS", has_arrived, 60)

    window = open_as_student(new_page(), lms, link)
    take_the_quiz(window)
    arrives(200 / 3)  # the challenge's two points, since the key of the question is wrong

    edit_lesson(LESSON + QUIZ)
    call_command("regrade", "q-votes", "--class", str(taught.pk), "--apply", "--reason", "The key")
    arrives(100)

    lms.instead = lambda *_: (503, "Down for maintenance", {})
    jane = User.objects.get(first_name="Jane")
    cell_values.record_decision(column, jane, "override", actor=None, reason="Late", points=80)
    eventually("a failed try", Course.objects.filter(outage__contains="503").exists, 60)
    ines.reload()
    expect(ines.get_by_role("main")).to_contain_text("The LMS answered HTTP 503.")
    lms.instead = lambda *_: None
    arrives(80)
    eventually("the answer", Score.objects.filter(state="accepted").exists)
    ines.get_by_role("link", name=column.title).click()
    expect(ines.get_by_role("listitem").filter(has_text="Jane Doe")).to_contain_text("HTTP 200")

    open_a_later_week(window, lms, taught)
