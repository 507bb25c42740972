"""What an account can open while it writes in a room."""

import uuid
from contextlib import suppress
from itertools import product

import pytest
from django.urls import NoReverseMatch, reverse
from django.utils import timezone

from academy.exercises import tokens
from academy.quiz_management import scheduling
from academy.quizzes.models import Attempt
from academy.studio.models import Design
from labs import runs
from tests.web.rooms.room_steps import JSON, hand_in, save
from tests.web.site.addresses import list_url_patterns

LOGINS = ("account_", "mfa_", "sso", "reset_password", "first_login", "one_time", "connect_school")
OPEN = {
    *(f"lti:{name}" for name in ("login", "launch", "open", "pick", "enter", "keyset")),
    *("favicon", "logo", "theme", "healthz", "readyz", "labs:picture", "quizzes:clock"),
    "help_requests:thread",
    "mail:reset",
    "monitoring:status",
}


def fill_in(name, parameters):
    for values in product(("1", uuid.UUID(int=1), "9.1", "a"), repeat=len(parameters)):
        with suppress(NoReverseMatch):
            return reverse(name, kwargs=dict(zip(parameters, values, strict=True)))
    raise AssertionError(name)


def test_every_other_address_is_closed(attempt, laptop):
    reached = {
        name
        for name, parameters in list_url_patterns()
        if laptop.put(fill_in(name, parameters), headers=JSON).status_code != 423
    }
    assert {name for name in reached if not name.startswith(LOGINS)} == OPEN
    assert reached >= {"account_login", "account_logout", "mfa_authenticate", "sso_callback"}


def test_other_sessions_and_tokens_are_held(attempt, laptop, client, alice, bob, as_user):
    token = {"Authorization": f"Bearer {tokens.create(alice, 'Laptop')}"}
    assert client.post("/exercises/echo/hand-in/upload/", headers=token).status_code == 423
    client.force_login(alice, "django.contrib.auth.backends.ModelBackend")
    for session in (laptop, client):
        assert session.get("/lessons/9.1/").url == f"/attempts/{attempt.pk}/"
        assert 'href="/practice/"' not in session.get("/", follow=True).text
        assert session.get(f"/ask/?place=attempt:{attempt.pk}:1").status_code == 200
        assert session.get("/ask/?place=page:9.1:").status_code == 302
    assert 'href="/practice/"' in as_user(bob).get("/", follow=True).text


def test_only_the_runs_and_designs_of_the_exam_are_open(attempt, laptop, alice, as_user):
    for item, is_open in (attempt.items.first(), True), (None, False):
        design = Design.objects.create(user=alice, item=item, name="Shop")
        run = runs.create(alice, "raft", place=f"design:{design.pk}")
        for path in (f"/runs/{run.pk}/family/", f"/studio/designs/{design.pk}/run/"):
            assert (laptop.put(path, headers=JSON).status_code != 423) == is_open
            assert as_user(alice).put(path, headers=JSON).status_code == 423
        assert laptop.post(f"/runs/{run.pk}/share/", headers=JSON).status_code == 423


@pytest.mark.parametrize("end", ["hand-in", "deadline", "take-home"])
def test_the_hold_ends_without_a_worker(exam, attempt, laptop, as_user, alice, end):
    assert laptop.get("/quizzes/").status_code == 302
    if end == "hand-in":
        hand_in(laptop, attempt)
    elif end == "deadline":
        Attempt.objects.update(deadline_at=timezone.now())
    else:
        scheduling.change(exam, rules={"mode": "take_home"}, points=100, weight=1)
        assert save(as_user(alice), attempt, "most") == 200
    assert laptop.get("/quizzes/").status_code == 200
