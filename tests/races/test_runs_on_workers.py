"""On the served site, only the worker's process simulates predictions."""

import json
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import msgspec
import pytest
from django.urls import reverse

from academy.operations.bench.enrolment import make_cookie
from academy.privacy import export
from academy.quizzes.models import AttemptItem
from labs.engine import measures
from labs.replay import predictions
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions import form_values, written
from tests.quiz_source import PREDICT, quiz_of

HEAD = '---\nid: "9.1"\ntitle: Clocks\n---\n# Clocks\n\n## Elections\n\n'
TOKEN = "t" * 32


@pytest.fixture
def post(live_site, django_user_model, monkeypatch):
    def refuse(*arguments):
        raise AssertionError("a request simulates")

    revisions.take_file(HEAD + quiz_of(PREDICT))
    monkeypatch.setattr(measures, "replay", refuse)
    monkeypatch.setattr(predictions, "look", refuse)
    cookie = make_cookie(django_user_model.objects.create_superuser("adam"))
    headers = {"Cookie": f"{cookie}; csrftoken={TOKEN}", "X-CSRFToken": TOKEN}

    def send(path, fields=()):
        with urlopen(Request(live_site + path, urlencode(fields).encode(), headers)) as reply:
            return reply.read().decode()

    return send


def test_no_request_of_a_student_or_an_author_simulates(post):
    page = post(reverse("quizzes:begin", args=[Quiz.objects.get(lesson__number="9.1").name]))
    item = AttemptItem.objects.get()
    facts, address = item.dealt["facts"], f"/attempts/{item.attempt_id}/1"
    for text in (page, str(export.attempt(item.attempt))):
        assert "Who leads" in text
        assert not [name for name in ("seed", "digest", "why") if str(facts[name]) in text]
    assert "2 of 2" in post(f"{address}/check/", {"q1-rev": 0, "q1-value": facts["measured"]})
    post(f"{address}/again/")
    assert AttemptItem.objects.get().dealt["seed"] != facts["seed"]

    source = quiz_of(PREDICT.replace("at 4s", "at 40s"))
    assert "30 s is the limit" in post("/lessons/9.1/preview/", {"source": HEAD + source})

    block = PREDICT.partition("\n")[2].removesuffix(":::\n")
    values = msgspec.json.encode(form_values.from_written(written.read("q-predict", block)))
    checked = json.loads(post("/lessons/questions/check/", {"question": values}))
    assert not checked["problems"] and "Who leads" in checked["preview"]
