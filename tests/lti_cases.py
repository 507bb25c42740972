"""What people do in the tests of LTI."""

import html
import re
from decimal import Decimal
from urllib.parse import parse_qsl, urlsplit

import pytest
from django.test import Client

from academy.accounts.models import User
from academy.gradebook import cell_values
from academy.lti import rosters
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from tests.job_cases import work_off
from tests.lti_profiles import Canvas, Moodle

SITE = "http://testserver"
OWN = {"Origin": SITE}
only_moodle = pytest.mark.parametrize("profile", [Moodle])
only_canvas = pytest.mark.parametrize("profile", [Canvas])


def begun(client, lms, subject="u-jane", link="Lab"):
    """The form that the platform makes the browser post."""
    response = client.get(lms.login_url(subject, link))
    assert response["Location"].startswith(f"{lms.url}/auth?")
    return lms.launch_form(dict(parse_qsl(urlsplit(response["Location"]).query)))


def launch(client, lms, subject="u-jane", link="Lab", account="new"):
    """Returns the response that leads to the linked page."""
    assert client.post("/lti/launch/", begun(client, lms, subject, link))["Location"]
    return client.post("/lti/enter/", {"account": account})


def open_picker(lms):
    client = Client()
    return client.post("/lti/launch/", begun(client, lms, "u-ines", "pick"))


def pick(lms, *pages):
    """Adds links to the course, and returns what the site sent for them."""
    form = {"ticket": field(open_picker(lms), "ticket"), "page": pages}
    token = field(Client().post("/lti/pick/", form, headers=OWN), "JWT")
    items = lms.config.validate_deeplinking_resp({"JWT": token})
    for item in items:
        lms.add_link(item)
    return items


def text(response):
    return html.unescape(response.content.decode())


def field(response, name):
    return html.unescape(re.search(f'name="{name}" value="([^"]*)"', response.content.decode())[1])


def user_of(client):
    return User.objects.filter(pk=client.session.get("_auth_user_id")).first()


def roles(course):
    enrolments = course.school_class.memberships.agreed()
    return dict(enrolments.values_list("user__username", "role"))


def synced(course):
    rosters.ask_for(course)
    work_off("default")
    course.refresh_from_db()
    return set(roles(course)) - {"ines"}


def decide(column, name, points, state="override"):
    user = User.objects.get(username=name)
    points = None if points is None else Decimal(points)
    return lambda: cell_values.record_decision(
        column, user, state, actor=None, reason="r", points=points
    )


def hand_in(column, name, answer):
    """An attempt at the column's quiz, whose right answer is "b", handed in and marked."""
    user = User.objects.get(username=name)
    attempt = lifecycle.begin(user, column.schedule.quiz, column.school_class)
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {1: Sent(answer=answer, base_rev=0)})
    marks.grade(attempt.pk)
    attempt.refresh_from_db()
    return attempt


def read_rows(client, course, column):
    """What the instructor reads about each student's grade, by name."""
    page = client.get(f"/classes/{course.school_class_id}/lms/{course.pk}/{column.pk}/")
    rows = re.findall(r'<li><div class="who"><b>(.*?)</b>(.*?)</li>', text(page), re.DOTALL)
    return {name: " ".join(re.sub("<[^>]*>", " ", rest).split()) for name, rest in rows}


def read_overview(client, course):
    return text(client.get(f"/classes/{course.school_class_id}/lms/"))
