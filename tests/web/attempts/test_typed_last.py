"""What a student typed last is stored and marked, and an instructor can accept what lost points."""

import re
import uuid
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.db.models.functions import Now
from django.test import Client
from django.utils import timezone

from academy.gradebook import cell_values
from academy.gradebook.models import GradebookEvent
from academy.quizzes.attempts import endings, lifecycle
from academy.quizzes.marking import interventions, late_answers, marks, reopening
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule, RegradeRun
from academy.quizzes.regrades import requests
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.questions.types import short_text
from tests.job_cases import work_off
from tests.quiz_source import ELECT, LONG, ORDER, WORD, quiz_of
from tests.web.schedules.quiz_steps import publish_as

JSON = {"Accept": "application/json"}


@pytest.fixture
def schedule(db, lesson_source, taught, alice, person):
    revisions.take_file(lesson_source(extra=quiz_of(LONG, WORD, ORDER)))
    school = taught(alice, *map(person, ("dora", "emil", "finn")))
    made = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(), school_class=school, shuffle=False, time_limit_s=600
    )
    cell_values.add_schedule(made)
    return made


class Page:
    """A student's open attempt. Question 1 has the key 150 ms, and question 2 "majority"."""

    def __init__(self, schedule, name="alice"):
        self.user = schedule.school_class.memberships.get(user__username=name).user
        self.attempt = lifecycle.begin(self.user, schedule.quiz, schedule.school_class)
        self.url, self.client = f"/attempts/{self.attempt.pk}/", Client()
        self.client.force_login(self.user)

    def fill(self, values):
        revs = dict(self.attempt.items.values_list("slot", "draft_rev"))
        fields = {f"q{slot}-value": value for slot, value in values.items()}
        return fields | {f"q{slot}-rev": revs[slot] for slot in values}

    def type(self, values, **more):
        reply = self.client.post(f"{self.url}drafts/", self.fill(values) | more)
        return {int(slot): outcome for slot, outcome in reply.json()["answers"].items()}

    def submit(self, values, headers=None, **more):
        fields = self.fill(values) | {"do": "submit", "submit_key": self.attempt.submit_key}
        reply = self.client.post(f"{self.url}submit/", fields | more, headers=headers)
        work_off("grading")
        return reply

    def run_out(self):
        began = timezone.now() - timedelta(seconds=700)
        Attempt.objects.filter(pk=self.attempt.pk).update(started_at=began)
        self.attempt.items.exclude(drafted_at=None).update(drafted_at=began)
        assert endings.finalize(self.attempt.pk)
        work_off("grading")

    def read(self, query=""):
        return BeautifulSoup(self.client.get(self.url + query).text, "html.parser")

    @property
    def points(self):
        return [row.grade.points for row in marks.graded([self.attempt])[self.attempt.pk]][:2]


def hand_in(schedule, name, number="", word=""):
    page = Page(schedule, name)
    page.submit({1: number, 2: word}, sure="1")
    return page


def test_answers_are_saved_together_and_shown_again_as_they_were_typed(schedule):
    page = Page(schedule)
    saved = page.type({1: "0.15 s", 2: "Majority."})
    assert [(one["status"], one["heard"]) for one in saved.values()] == [
        (200, "Read as 150 ms."),
        (200, ""),
    ]
    shown = page.read()
    assert shown.select_one("#q1-value")["value"] == "0.15 s"
    assert shown.select_one("#q1 .reading").text == "Read as 150 ms."
    page.run_out()
    assert page.points == [1, 1]


def test_an_earlier_draft_is_not_marked_in_place_of_an_unreadable_one(schedule):
    page = Page(schedule)
    page.type({1: "150"})
    outcome = page.type({1: "150 or <b>75"})[1]
    assert (outcome["status"], outcome["unreadable"], outcome["answered"]) == (200, True, False)
    assert "cannot be read as a number" in outcome["heard"]
    page.run_out()
    assert page.points[0] == 0
    QuizSchedule.objects.update(released_at=Now())
    assert page.read().select_one("#q1-value")["value"] == "150 or <b>75"
    assert "No answer was given" not in page.read().select_one("#q1").text


def test_a_save_that_was_overtaken_does_not_replace_the_answer_that_was_typed_back(schedule):
    page = Page(schedule)
    page.type({1: "150"})
    slow, last = uuid.uuid4(), uuid.uuid4()
    overtaken = page.fill({1: "1500"}) | {"event": slow}
    page.type({1: "150"}, event=last, follows=slow)
    page.client.post(f"{page.url}drafts/", overtaken)
    assert page.attempt.items.get(slot=1).draft == "150"


def test_a_conflict_in_one_question_does_not_hold_up_the_others(schedule):
    page = Page(schedule)
    page.type({1: "nonsense"})
    saved = page.type({1: "150", 2: "majority"}, **{"q1-rev": 0})
    assert [one["status"] for one in saved.values()] == [409, 200]
    assert 'value="nonsense"' in saved[1]["html"]
    assert (
        page.submit({1: "150"}, JSON, sure="1", **{"q1-rev": 0}).json()["answers"]["1"]["rev"] == 1
    )


def test_only_its_student_saves_answers_to_an_attempt(schedule, as_user, bob):
    page = Page(schedule)
    for fields in page.fill({1: "150"}), {}:
        assert as_user(bob).post(f"{page.url}drafts/", fields).status_code == 404
        assert Client().post(f"{page.url}drafts/", fields, headers=JSON).status_code == 401
    assert page.client.get(f"{page.url}drafts/").status_code == 405
    assert not AttemptItem.objects.filter(draft__isnull=False).exists()


@pytest.mark.parametrize("headers", [None, JSON])
def test_an_unreadable_answer_is_submitted_only_after_a_warning(schedule, headers):
    page = Page(schedule)
    half_an_order = {"q3-place-append": "1", "q3-rev": 0}
    reply = page.submit({1: "lots", 2: "majority"}, headers, **half_an_order)
    text = page.client.get(reply.json()["url"]).text if headers else reply.text
    warning = BeautifulSoup(text, "html.parser").select_one(".sure").text
    assert "Questions 1, 3: the answer cannot be read" in warning
    page.submit({1: "lots", 2: "majority"}, headers, sure="1", **half_an_order)
    assert page.points == [0, 1]


def test_starting_a_challenge_saves_the_other_answers_of_the_form(
    schedule, lesson_source, instructor
):
    publish_as(instructor, lesson_source(extra=quiz_of(LONG, ELECT)))
    schedule.refresh_from_db()
    page = Page(schedule)
    fields = page.fill({1: "150"}) | {"q2-rev": 0, "submit_key": page.attempt.submit_key}
    assert "/2/lab/?run=" in page.client.post(f"{page.url}2/lab/begin/", fields).url
    assert page.attempt.items.get(slot=1).draft == "150"


def test_what_was_typed_survives_reopening_and_counts_as_a_late_answer(schedule, instructor):
    page = Page(schedule)
    page.type({1: "lots"})
    page.run_out()
    assert page.type({1: "many"})[1]["status"] == 410
    seen_at = timezone.now()
    accepted = late_answers.accept(
        schedule, page.attempt, seen_at, actor=instructor, reason="An outage."
    )
    assert accepted.items.get(slot=1).responses.get(kind="final").typed_text == "many"
    again = reopening.reopen(accepted, minutes=5, actor=instructor, reason="Once more.")
    assert again.items.get(slot=1).typed["fields"] == {"value": ["many"]}


# The instructor


@pytest.fixture
def desk(schedule, as_user, instructor):
    return as_user(instructor)


def list_wrong(desk, schedule, uid):
    """By the answer's text: how many gave it, and the button that accepts it."""
    text = desk.get(f"/classes/{schedule.school_class_id}/regrades/questions/{uid}/").text
    return {
        group.b.text: (len(group.select("li a")), group.select_one("button")["value"])
        for group in BeautifulSoup(text, "html.parser").select(".wrong-answers > li")
    }


def plan_acceptance(desk, schedule, uid, text):
    answer = list_wrong(desk, schedule, uid)[text][1]
    address = f"/classes/{schedule.school_class_id}/regrades/questions/{uid}/accept/"
    return desk.post(address, {"answer": answer}).url


def decide(desk, url, action):
    desk.post(f"{url}{action}/", {"reason": "It means the same."})
    work_off("grading")


def test_an_unreadable_answer_reaches_the_instructor_until_it_is_decided(
    schedule, desk, instructor
):
    page = hand_in(schedule, "alice", "150 <i>millis or so")
    hand_in(schedule, "dora", "twice 75")
    overview = f"/classes/{schedule.school_class_id}/"
    assert "2 unreadable answers" in desk.get(overview).text
    assert "150 <i>millis or so" in list_wrong(desk, schedule, "q-long")
    attempt = desk.get(f"{overview}quizzes/{schedule.pk}/attempts/{page.attempt.pk}/").text
    assert "150 &lt;i&gt;millis or so" in attempt and "<i>millis" not in attempt

    interventions.mark(page.attempt.items.get(slot=1), 1, actor=instructor, reason="Right.")
    assert "1 unreadable answer\n" in desk.get(overview).text
    decide(desk, plan_acceptance(desk, schedule, "q-long", "twice 75"), "apply")
    assert "unreadable" not in desk.get(overview).text


def test_an_accepted_answer_counts_for_everybody_until_it_is_undone(schedule, desk):
    first, other = hand_in(schedule, "alice", word="Quorum"), hand_in(schedule, "dora", word="most")
    url = plan_acceptance(desk, schedule, "q-word", "Quorum")
    assert "Quorum" in desk.get(url).text and first.points == [0, 0], "a dry run"
    meanwhile = hand_in(schedule, "emil", word="Quorum")
    counts = {text: count for text, (count, _) in list_wrong(desk, schedule, "q-word").items()}
    assert list(counts.items()) == [("Quorum", 2), ("most", 1)]

    decide(desk, url, "apply")
    later = hand_in(schedule, "finn", word="quorum.")
    pages = first, meanwhile, later, other
    assert [page.points[1] for page in pages] == [1, 1, 1, 0]
    assert GradebookEvent.objects.filter(user=later.user).latest("pk").points > 0
    assert list(list_wrong(desk, schedule, "q-word")) == ["most"]

    decide(desk, url, "revert")
    assert [page.points[1] for page in pages] == [0, 0, 0, 0]


def test_a_new_key_leaves_an_accepted_answer_its_mark(schedule, desk, instructor, lesson_source):
    page = hand_in(schedule, "alice", word="quorum")
    decide(desk, plan_acceptance(desk, schedule, "q-word", "quorum"), "apply")
    publish_as(instructor, lesson_source(extra=quiz_of(LONG, WORD.replace("] majority", "] most"))))
    school, question = schedule.school_class, Question.objects.get(uid="q-word")
    assert requests.offered(school) == []
    run = requests.plan(question, school, "new_key", instructor)
    requests.finish(requests.apply(run.pk, actor=instructor, reason="A new key."))
    assert page.points[1] == 1


def test_only_an_instructor_of_the_class_accepts_an_answer(schedule, desk, as_user, alice, bob):
    hand_in(schedule, "alice", word="quorum")
    answer = list_wrong(desk, schedule, "q-word")["quorum"][1]
    address = f"/classes/{schedule.school_class_id}/regrades/questions/q-word/accept/"
    for client in as_user(alice), as_user(bob), Client():
        assert client.post(address, {"answer": answer}).status_code in (302, 403, 404)
    desk.post(address, {"answer": "0" * 64})
    desk.post(address.replace("accept", "new"), {"mode": "accept_one"})
    assert not RegradeRun.objects.exists()


def test_marks_of_the_stricter_grader_stay_and_a_regrade_is_offered_where_it_helps(
    schedule, desk, monkeypatch
):
    def hand_in_before_the_upgrade(name, word):
        with monkeypatch.context() as patch:
            patch.setattr(short_text, "loosen", short_text.folded)  # as the earlier grader did
            patch.setattr(short_text.ShortText, "grader_version", 1)
            return hand_in(schedule, name, word=word)

    hand_in_before_the_upgrade("dora", "majority")
    hand_in_before_the_upgrade("emil", "minority")
    assert requests.offered(schedule.school_class) == []
    page = hand_in_before_the_upgrade("alice", "Majority.")
    overview = desk.get(f"/classes/{schedule.school_class_id}/").text
    assert re.search("The grader of “.+” changed since 1 answer was marked", overview)
    assert page.points[1] == 0
