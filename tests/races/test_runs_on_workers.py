"""On the served site, only the worker's process simulates. The guard fails any other request."""

import json
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import msgspec
import pytest
from django.urls import reverse

from academy.operations.bench.enrolment import make_cookie
from academy.privacy import export
from academy.quizzes.models import AttemptItem
from academy.quizzes.preparation.demand import CeleryWorkers
from labs import releases, runs
from labs.runs import posters, workers
from lessons.item_bank import question_store
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions import form_values, written
from lessons.questions.types.predict import TYPE
from tests.quiz_source import ELECT, PREDICT, quiz_of

HEAD = '---\nid: "9.1"\ntitle: Clocks\n---\n# Clocks\n\n## Elections\n\n'
TOKEN = "t" * 32


@pytest.fixture
def post(live_site, django_user_model):
    revisions.take_file(HEAD + quiz_of(PREDICT))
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
    for text in (page, str(list(export.attempts(item.attempt.user)))):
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


@pytest.mark.full
def test_workers_compute_posters_the_seeds_of_challenges_and_old_keys(post, live_site):
    revisions.take_file(HEAD + quiz_of(PREDICT, ELECT))
    post(reverse("quizzes:begin", args=[Quiz.objects.get(lesson__number="9.1").name]))
    challenge = AttemptItem.objects.get(dealt__has_key="challenge")
    question = question_store.load_question(challenge.question_version)
    kind = question_store.get_question_type(question)
    assert challenge.dealt == kind.deal(question, challenge.seed)

    item = AttemptItem.objects.get(dealt__has_key="facts")
    key = item.dealt.pop("facts")["measured"]  # as release 0.3.0 stored it
    item.save()
    answer = {f"q{item.slot}-rev": 0, f"q{item.slot}-value": key}
    assert "2 of 2" in post(f"/attempts/{item.attempt_id}/{item.slot}/check/", answer)
    with workers.delegate_to(CeleryWorkers()):
        from_worker = TYPE.looked(item.dealt)
    assert from_worker == TYPE.looked(item.dealt)

    urlopen(f"{live_site}/labs/raft/?scenario=steady").close()
    with urlopen(
        live_site + reverse("labs:beginning", args=["raft"]) + "?scenario=steady"
    ) as reply:
        assert json.load(reply)[0]["index"] == 2


def test_a_view_that_simulates_fails(served, transactional_db, monkeypatch, caplog):
    monkeypatch.setattr(posters, "make_poster", lambda *_: releases.begin(runs.lab("raft"), {}, 1))
    with pytest.raises(HTTPError, match="500"):
        urlopen(f"{served}/labs/raft/")
    assert "SimulationForbidden" in caplog.text
