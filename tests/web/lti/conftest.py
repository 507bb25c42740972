"""Every test that uses `lms` runs against the Moodle profile and the Canvas profile."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from academy.accounts import logins, session_length
from academy.gradebook import columns
from academy.lti import grades
from academy.lti.models import Course, SigningKey
from academy.lti.protocol import keys
from academy.quiz_management import scheduling
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.clock import travel
from tests.job_cases import work_off
from tests.lti_cases import SITE, launch, synced
from tests.lti_platform import INSTRUCTOR, key_pair, running_lms
from tests.lti_profiles import Canvas, Moodle
from tests.quiz_source import VOTES, quiz_of
from tests.tiers import sample


@pytest.fixture(params=sample([Moodle, Canvas]))
def profile(request):
    """CI tries Canvas where it differs, in the tests that are `only_canvas`."""
    return request.param


@pytest.fixture
def lms(profile, settings, db):
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    SigningKey.objects.create(private_pem=key_pair("site")[0])
    with running_lms(profile) as running:
        running.platform = running.register_by_hand(SITE, keys.keyset())
        running.add("u-jane", "Jane Doe", email="jane@school.example")
        running.add("u-ines", "Ines Ito", INSTRUCTOR)
        running.add_link({"title": "Lab", "custom": {"page": "/labs/raft/"}})
        yield running


@pytest.fixture
def course(lms, taught):
    return Course.objects.create(
        platform=lms.platform,
        deployment_id="d-1",
        context_id="c-1",
        title="Distributed Systems",
        school_class=taught(),
        line_items_url=f"{lms.url}/items",
        members_url=f"{lms.url}/members",
    )


@pytest.fixture
def ines(lms, course, as_user, instructor):
    """The instructor's browser, after a launch has told the site what the LMS allows."""
    client = as_user(instructor)
    launch(client, lms, "u-ines", account="this")
    session = client.session  # days pass in these tests
    session[session_length.STAYS] = True
    session.pop(logins.IDLE_ENDS_AT, None)
    session.save()
    course.refresh_from_db()
    return client


@pytest.fixture
def stopped_clock():
    """The time of the site and of the LMS stands still until a test lets it pass."""
    travel(timezone.now().replace(microsecond=0) + timedelta(seconds=1), tick=False)


@pytest.fixture
def committed(django_capture_on_commit_callbacks, stopped_clock):
    """Lets time pass, and then runs a function, what waits for its commit, and the due jobs."""

    def run(change=lambda: None, after_s=600):
        # Even without a pause, a step comes after the one before it.
        travel(timedelta(seconds=after_s, microseconds=1), tick=False)
        with django_capture_on_commit_callbacks(execute=True):
            change()
        work_off("default")

    return run


@pytest.fixture
def essay(lms, course, ines, stopped_clock):
    """A column that is marked by hand and sent, in a class with Jane and Kim."""
    lms.add("u-kim", "Kim")
    synced(course)
    column = columns.add_column(
        course.school_class, title="Essay", points=Decimal(10), weight=Decimal(1)
    )
    grades.start(course, column)
    return column


@pytest.fixture
def set_quiz(course, lesson_source):
    """Sets a quiz of one question for the class, and returns its column. Without `results`, it
    shows its marks at once.
    """
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))

    def make(points=10, **rules):
        worth = {"points": Decimal(points), "weight": Decimal(1)}
        quiz = Quiz.objects.get(name="check-9-1")
        if "results" not in rules:
            rules["marks_released_at"] = timezone.now()
        scheduling.set_quiz(course.school_class, quiz, rules=rules, **worth)
        return course.school_class.columns.get(schedule__quiz=quiz)

    return make
