import os
import subprocess
import sys

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.gradebook import cell_values
from academy.quizzes.models import QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.browser.quiz_page import LESSON
from tests.editor_page import press
from tests.lab_page import log_in
from tests.quiz_source import QUIZ

pytest.register_assert_rewrite("tests.browser.axe", "tests.browser.first_term")


@pytest.fixture
def scheduled(live_site):
    """A class of ines with alice in it. The small quiz is its exam, whose results are released."""
    revisions.take_file(LESSON + QUIZ)
    alice = User.objects.create_user("alice")
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    made = members.open_class(ines, SchoolClass(name="Systems"))
    members.enrol(made, alice, JoinMethod.CODE)
    rules = {"shuffle": False, "time_limit_s": 3600, "released_at": timezone.now()}
    schedule = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(name="check-9-1"), school_class=made, **rules
    )
    cell_values.add_schedule(schedule)
    return schedule


@pytest.fixture
def alice(page, live_site, scheduled):
    """A page on which alice is logged in; nothing may go wrong on it."""
    log_in(page, live_site, User.objects.get(username="alice"))
    said = []
    page.on("pageerror", lambda error: said.append(str(error)))
    yield page
    assert said == []


@pytest.fixture
def ines(page, live_site, django_user_model):
    """The page of an instructor, on which no script may fail."""
    ines = django_user_model.objects.create_user(
        username="ines", password="correct-horse-9", is_staff=True, is_superuser=True
    )
    ines.groups.add(*Group.objects.filter(name="Instructors"))
    said = []
    page.on("pageerror", lambda error: said.append(str(error)))
    page.on(
        "console", lambda message: said.append(message.text) if message.type == "error" else None
    )
    page.goto(f"{live_site}/accounts/login/")
    page.locator("[name=login]").fill("ines")
    page.locator("[name=password]").fill("correct-horse-9")
    page.locator("[name=password]").press("Enter")
    page.wait_for_url(lambda url: "login" not in url)
    page.on("dialog", lambda dialog: dialog.accept())
    yield page
    # The browser reports that it does not apply the style sheet of a document pasted from Word.
    assert [text for text in said if "inline style" not in text] == []


@pytest.fixture
def new_lesson(ines, live_site):
    """The editor with a lesson that was just created, 8.11."""
    ines.goto(f"{live_site}/admin/lessons/lesson/add/")
    ines.get_by_label("Title", exact=True).fill("Leaders")
    press(ines, "Create it with examples")
    return ines


@pytest.fixture(scope="module")
def issuer(served, checkout, tmp_path_factory):
    folder, callback = tmp_path_factory.mktemp("provider"), f"{served}/accounts/sso/callback/"
    command = [sys.executable, "-P", checkout / "tests/oidc_provider.py", folder, callback]
    environment = {name: os.environ[name] for name in os.environ if "DJANGO" not in name}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as provider:
        try:
            address = provider.stdout.readline().strip()
            assert address, "the provider did not start"
            yield address
        finally:
            provider.kill()
