"""The page of an attempt that is handed in and not marked yet."""

import datetime
import re

import pytest
from django.db.models import F

from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import WORD, quiz_of


@pytest.fixture
def handed_in(lesson_source, alice):
    revisions.take_file(lesson_source(extra=quiz_of(WORD)))
    attempt = lifecycle.begin(alice, Quiz.objects.get(), None)
    sent = {1: lifecycle.Sent(answer="Majority", base_rev=0)}
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, sent)
    return attempt


def test_practice_waits_for_its_marks_without_a_receipt(handed_in, alice, as_user):
    path, client = f"/attempts/{handed_in.pk}/", as_user(alice)
    waiting = client.get(path).text
    assert "Receipt" not in waiting and "Marking takes a few seconds" in waiting
    assert "HX-Refresh" not in client.get(f"{path}status/")
    marks.grade_answers(handed_in.pk, one_replay=False)
    assert client.get(f"{path}status/")["HX-Refresh"] == "true"
    marked = client.get(path).text
    assert "Receipt" not in marked and "100 %" in marked


@pytest.mark.parametrize(("waited_s", "delay_ms"), [(-60, 700), (60, 5000)])
def test_a_page_that_has_waited_long_asks_less_often(handed_in, alice, as_user, waited_s, delay_ms):
    Attempt.objects.update(submitted_at=F("submitted_at") - datetime.timedelta(seconds=waited_s))
    piece = as_user(alice).get(f"/attempts/{handed_in.pk}/status/").text
    assert re.findall(r"load delay:(\d+)ms", piece) == [str(delay_ms)]
