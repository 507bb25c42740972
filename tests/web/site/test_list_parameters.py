"""Whatever stands after the question mark of a list, the answer is a page or a clear refusal."""

import re
import uuid
from decimal import Decimal
from urllib.parse import urlencode

import pytest
from django.urls import URLPattern, get_resolver

from academy.classes.models import Membership
from academy.gradebook.models import Column
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.site import malformed_input
from labs import runs
from lessons.models import Lesson, Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

pytestmark = pytest.mark.slow

VALUES = [["0"], ["-1"], ["9" * 20], ["x"], ["\0"], ["1", "x"], [""], ["²"]]
OTHERS = ["o", "q", "all", "sort", "order", "extended"]
ENDS_THE_LOG_IN = {"admin/logout/", "accounts/logout/"}


def routes(resolver, before=""):
    """Every address of the site as it is written in the code, with the converters of its parts."""
    for one in resolver.url_patterns:
        if isinstance(one, URLPattern):
            yield before + str(one.pattern), one
        else:
            yield from routes(one, before + str(one.pattern))


@pytest.fixture
def parts(lesson_source, taught, alice):
    """What stands for each part of an address, in a class in which everything exists once."""
    lesson = revisions.take_file(lesson_source(extra=quiz_of(VOTES)))[0]
    school, quiz = taught(alice), Quiz.objects.get()
    schedule = scheduling.set_quiz(school, quiz, rules={}, points=Decimal(10), weight=Decimal(1))
    attempt = lifecycle.begin(alice, quiz, school)
    run = runs.create(alice, "raft")
    return {
        "pk": school.pk,
        "schedule": schedule.pk,
        "enrolment": Membership.objects.get(user=alice).pk,
        "column": Column.objects.get().pk,
        "attempt": attempt.pk,
        "slot": 1,
        "name": quiz.name,
        "uid": "q-votes",
        "slug": "raft",
        "number": lesson.number,
        "run_id": run.pk,
        "a": run.pk,
        "b": run.pk,
        "object_id": 1,
        "app_label": "classes",
    }


def address(route, parts, lesson):
    """The route with its parts filled in, a regular expression's too."""
    route = re.sub(r"\(\?P<(\w+)>[^)]*\)", r"<\1>", route).translate(
        {ord(sign): None for sign in "^$\\"}
    )

    def part(found):
        kind, name = found.groups()
        if name == "pk" and route.startswith("admin/"):
            return str(lesson.pk)
        return str(
            parts["attempt"]
            if (kind, name) == ("uuid", "pk")
            else parts.get(name, uuid.UUID(int=1) if kind == "uuid" else "1")
        )

    return "/" + re.sub(r"<(?:(\w+):)?(\w+)>", part, route)


def first_visits(client, paths):
    """The pages that are shown, and for each whether it looks at its parameters at all. Django
    parses them when somebody first does, so the middleware that checks all input has to look away.
    """
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(malformed_input, "texts", lambda request: ())
        responses = ((path, client.get(path)) for path in paths)
        return {
            path: "GET" in vars(response.wsgi_request)
            for path, response in responses
            if response.status_code == 200
        }


@pytest.mark.parametrize("who", ["administrator", "charlie"])
@pytest.mark.full
def test_a_list_is_asked_for_a_page_that_is_none(who, request, parts, as_user, person):
    """Every page of the site that has an address of its own; each parameter that some list reads,
    at its worst.
    """
    lesson = Lesson.objects.get()
    user = person(who) if who == "charlie" else request.getfixturevalue(who)
    client = as_user(user, raise_request_exception=False)
    paths = [
        address(route, parts, lesson)
        for route, _ in routes(get_resolver())
        if route not in ENDS_THE_LOG_IN
    ]
    shown = first_visits(client, paths)
    assert ("/admin/search/" in shown) == (who != "charlie") and {
        "/runs/",
        "/search/",
        "/quizzes/",
    } <= {*shown}
    assert shown["/search/"]
    failed = []
    for path in filter(shown.get, shown):
        for values in VALUES:
            query = urlencode(
                [("s", "a"), *((name, value) for name in ("page", "p") for value in values)]
            )
            if (status := client.get(f"{path}?{query}").status_code) >= 500:
                failed.append(f"{path}?{query}: {status}")
        if (
            status := client.get(
                f"{path}?{urlencode([(name, 'x') for name in OTHERS])}"
            ).status_code
        ) >= 500:
            failed.append(f"{path}: {status}")
    assert not failed
