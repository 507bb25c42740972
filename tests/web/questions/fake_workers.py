"""Stands in for the workers that prepare the runs of a question's variants."""

import json

import pytest
from django.db import connection

from academy.quizzes.preparation import demand
from academy.quizzes.schedules import policy
from lessons.questions import workers
from lessons.questions.model import VARIANT
from lessons.questions.types.predict import TYPE
from tests.job_cases import work_off


@pytest.fixture
def fake_runs(monkeypatch):
    def fake(variants=1000, key=lambda number: number % 3, told=lambda number: 0, cases=1000):
        def deal(question, seed):
            assert workers.current.get() is None, "a request simulates"
            number = int(seed.partition("/")[2] or 0) % variants
            facts = {"measured": str(key(number)), "why": ""}
            shown = {"kind": "number", "told": [["Release", str(told(number))]]}
            shown["tables"] = [{"title": "", "rows": [[str(number % cases), f"{number} s"]]}]
            return {**shown, "facts": facts, VARIANT: {"id": str(number)}}

        monkeypatch.setattr(type(TYPE), "deal", staticmethod(deal))

    fake()
    return fake


class Site(demand.CeleryWorkers):
    """Its workers read their messages whenever a request pauses."""

    def __init__(self):
        self.messages, self.is_working, self.paused_at = [], True, None

    def pause(self, seconds):
        assert not connection.in_atomic_block
        self.waited_s += seconds
        if self.is_working:
            self.work()
        self.paused_at = policy.now()

    def work(self):
        token = workers.current.set(None)
        while self.messages:
            task, *arguments = self.messages.pop(0)
            task(*json.loads(json.dumps(arguments)))
        work_off("default")
        workers.current.reset(token)


@pytest.fixture
def site(transactional_db, fake_runs, monkeypatch):
    site = Site()
    monkeypatch.setattr(demand, "send_once", lambda *message, **_: site.messages.append(message))
    token = workers.current.set(site)
    yield site
    workers.current.reset(token)
