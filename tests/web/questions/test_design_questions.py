"""Briefs of the studio as questions of a quiz."""

import json
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import DatabaseError, connection, transaction
from django.utils import timezone

from academy.gradebook.models import GradebookEvent
from academy.jobs import retry_policy
from academy.jobs.models import Job
from academy.privacy import export
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import interventions, marks
from academy.quizzes.models import GradeEvent, QuizSchedule
from academy.quizzes.regrades import requests
from academy.studio.models import Design, Exhibit, FirstPass, Judgement
from labs.studio import judge
from lessons.content.text import parse
from lessons.item_bank import question_store
from lessons.models import Question, Quiz
from lessons.questions.model import Unreadable
from lessons.questions.types import studio_design
from tests.job_cases import retry_to_the_end
from tests.quiz_source import quiz_of
from tests.studio_cases import (
    EARLIER_VERDICT,
    QUESTION,
    SECRET,
    SLUG,
    STRONG,
    WEAK,
    drawn,
    judge_all,
    send,
)
from tests.web.schedules.quiz_steps import publish_as

pytestmark = pytest.mark.slow

OF_LIBRARY = QUESTION.partition("A kiosk")[0] + ":brief: ticket-sale\nDraw it.\n:::\n"


@pytest.fixture
def publish(lesson_source, instructor):
    return lambda question=QUESTION: publish_as(instructor, lesson_source(extra=quiz_of(question)))


@pytest.fixture
def begin(publish, taught, alice, bob):
    """Sets a quiz of one question, and gives alice's attempt."""

    def attempt(question=QUESTION, **rules):
        publish(question)
        school, quiz = taught(alice, bob), Quiz.objects.get()
        rules |= {"results": "at_once"}
        scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(4), weight=Decimal(1))
        return lifecycle.begin(alice, quiz, school)

    return attempt


def answer(client, attempt, drawing):
    url = client.get(f"/attempts/{attempt.pk}/1/design/").url
    assert send(client, f"{url}save/", design=drawing, revision=0).status_code == 200
    return url


def hand_in(attempt):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    marks.grade(attempt.pk)


def points(attempt):
    judge_all()
    marks.grade(attempt.pk)
    grade = marks.graded([attempt])[attempt.pk][0].grade
    return grade and grade.points


def test_the_drawing_at_the_deadline_is_marked(begin, as_user, alice, bob, instructor, monkeypatch):
    attempt, hers, staff = begin(), as_user(alice), as_user(instructor)
    url, handed_in = answer(hers, attempt, STRONG), f"/studio/answers/{attempt.pk}/1/"
    assert staff.get(handed_in).status_code == 404
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert send(hers, f"{url}save/", design=WEAK, revision=1).status_code == 410
    assert not marks.grade(attempt.pk)
    hers.post(f"{url}judge/", {"cancel": "yes"})
    assert "number 1 in the judge" in hers.get(f"/attempts/{attempt.pk}/").text
    assert points(attempt) == GradebookEvent.objects.filter(user=alice).latest("pk").points == 4
    assert f"Met:</span> {SECRET}" in hers.get(f"/attempts/{attempt.pk}/").text
    for page in (hers.get(url), staff.get(handed_in)):
        assert page.context["board"]["read_only"] and page.context["board"]["design"] == STRONG
    for address in (handed_in, f"/attempts/{attempt.pk}/1/design/"):
        assert as_user(bob).get(address).status_code == 404
    school, quiz = f"/classes/{attempt.school_class_id}", QuizSchedule.objects.get().pk
    assert handed_in in staff.get(f"{school}/quizzes/{quiz}/attempts/{attempt.pk}/").text
    monkeypatch.setattr("academy.insight.statistics.N_MIN", 1)
    (table,) = staff.get(f"{school}/insight/{quiz}/").context["insight"].questions[0].tables
    assert {(SECRET, 1), ("The budget", 1)} <= {(one.label, one.count) for one in table.lines}


def test_the_studio_asks_staff_about_its_question(begin, as_user, alice):
    attempt, hers = begin(), as_user(alice)
    assert f'data-ask="attempt:{attempt.pk}:1"' in hers.get(answer(hers, attempt, WEAK)).text


def test_hidden_days_stay_hidden_until_feedback_is_released(begin, as_user, alice, client):
    attempt, hers = begin(), as_user(alice)
    Question.objects.update(is_private=True)
    url = answer(hers, attempt, WEAK)
    hers.post(f"{url}judge/")
    judge_all()
    pages = [url, f"{url}judgement/", f"/attempts/{attempt.pk}/", "/search/?q=parade"]
    seen = [hers.get(page).text for page in pages]
    assert "meets the open scenarios" in seen[0]
    hand_in(attempt)
    assert points(attempt) < 4
    seen += [*(hers.get(page).text for page in pages), "".join(export.pieces(alice))]
    assert [SECRET in page for page in seen] == [False] * len(seen)
    assert client.get(f"/studio/briefs/{SLUG}/").status_code == 404
    assert "kiosk" not in client.get("/practice/briefs/").text


def test_nothing_is_passed_on_during_an_attempt(begin, as_user, alice, bob):
    hers = as_user(alice)
    earlier = drawn(hers, brief="ticket-sale")
    hers.post(f"{earlier}share/")
    link = f"/studio/shared/{Design.objects.get().share_key}/"
    attempt = begin(OF_LIBRARY, released_at=timezone.now())
    school = attempt.school_class_id
    assert as_user(bob).get(link).status_code == 404
    for url in (earlier, answer(hers, attempt, STRONG)):
        assert "cannot be copied, shared" in hers.post(f"{url}share/").text
        assert hers.get(f"{url}export/").status_code == 302
        hers.post(f"{url}copy/")
        hers.post(f"{url}exhibit/", {"class": school})
        hers.post(f"{url}judge/")
        run = send(hers, f"{url}run/", design=STRONG).json()["url"]
        assert hers.post(f"{run}share/").status_code == 403
    file = SimpleUploadedFile("a.json", json.dumps(STRONG).encode())
    hers.post("/studio/import/", {"file": file, "brief": "ticket-sale"})
    assert (Design.objects.count(), Exhibit.objects.count()) == (2, 0)
    assert {day["hidden"] for one in Judgement.objects.all() for day in one.brief["days"]} == {
        False
    }


@pytest.mark.quick
def test_a_page_from_before_the_drawing_hands_the_drawing_in(begin, as_user, alice):
    attempt, hers = begin(), as_user(alice)
    answer(hers, attempt, STRONG)
    older_page = {"q1-rev": 0, "do": "submit", "submit_key": attempt.submit_key}
    hers.post(f"/attempts/{attempt.pk}/submit/", older_page)
    assert attempt.items.get().responses.get(kind="final").answer == STRONG


@pytest.mark.quick
def test_in_practice_the_judge_runs_the_hidden_days(publish, as_user, alice):
    publish()
    hers = as_user(alice)
    hers.post(f"{answer(hers, lifecycle.begin(alice, Quiz.objects.get()), WEAK)}judge/")
    assert Judgement.objects.get().brief["days"][0]["title"] == SECRET


@pytest.mark.full
def test_a_rule_has_a_later_design_judged_by_the_new_brief(
    begin, publish, as_user, alice, instructor
):
    attempt = begin()
    answer(as_user(alice), attempt, WEAK)
    publish(QUESTION.replace("times: 20", "times: 2"))
    question, schedule = Question.objects.get(), QuizSchedule.objects.get()
    rule = requests.plan(question, attempt.school_class, "new_key", instructor, schedule=schedule)
    requests.finish(rule)
    requests.finish(requests.apply(rule.pk, actor=instructor, reason="The day was too hard."))
    hand_in(attempt)
    judge_all()
    assert not marks.grade(attempt.pk), "only the old brief has been judged"
    assert points(attempt) == 4


def test_a_regrade_judges_by_the_new_brief(begin, publish, as_user, alice, instructor):
    attempt = begin()
    answer(as_user(alice), attempt, WEAK)
    hand_in(attempt)
    assert points(attempt) < 4
    publish(QUESTION.replace("times: 20", "times: 2"))
    regrade = requests.plan(Question.objects.get(), attempt.school_class, "new_key", instructor)
    requests.resume(regrade.pk)
    page = as_user(instructor).get(f"/classes/{attempt.school_class_id}/regrades/{regrade.pk}/")
    assert "runs 1 design again" in page.text
    judge_all()
    requests.finish(regrade)
    requests.finish(requests.apply(regrade.pk, actor=instructor, reason="The day was too hard."))
    assert points(attempt) == 4


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (("days:", "providers: [{name: ice}]\ndays:"), "without the provider ice"),
        (("work_ms: ", "work_ms: 1"), "took less work"),
    ],
)
def test_a_design_is_not_regraded_by_a_brief_that_asks_for_more(publish, change, reason):
    versions = []
    for source in (QUESTION, QUESTION.replace(*change)):
        publish(source)
        versions.append(question_store.load_question(Question.objects.get().current))
    old, new = versions
    studio_design.TYPE.fits(old, new, STRONG)
    with pytest.raises(Unreadable, match=reason):
        studio_design.TYPE.fits(new, old, STRONG)


def test_an_upgrade_takes_advice_and_hidden_failures_out_of_verdicts(begin, as_user, alice):
    def make_verdict(why, cause):
        box = {"id": "shop", "name": "Shop", "part": "service", "cost_dollars": 9, "why": why}
        day = EARLIER_VERDICT["days"][0] | {"cause": cause}
        return EARLIER_VERDICT | {"boxes": [box], "days": [day]}

    stored = make_verdict(
        "It stores 3 GB. Up to 167 requests failed there (“A rush”). "
        "With 2 of its 4 machines, “A rush” fails. The p99 was 900 ms.",
        "Shop was overloaded. With the size large, the same run meets the objectives.",
    )
    attempt = begin()
    answer(as_user(alice), attempt, STRONG)
    hand_in(attempt)
    Judgement.objects.update(state="done", verdict=stored)
    FirstPass.objects.create(user=alice, slug=SLUG, verdict=stored)
    assert points(attempt) == 1

    migration = import_module("academy.studio.migrations.0012_verdicts_without_advice")
    with connection.schema_editor() as editor:
        migration.reword_verdicts(apps, editor)

    expected = make_verdict("It stores 3 GB.", "Shop was overloaded.")
    assert Judgement.objects.get().verdict == FirstPass.objects.get().verdict == expected
    assert GradeEvent.objects.get().facts["verdict"] == expected
    assert points(attempt) == 1
    with pytest.raises(DatabaseError, match="never changed"), transaction.atomic():
        GradeEvent.objects.update(facts={})


def test_a_stored_mark_stays_until_an_instructor_regrades(
    begin, publish, as_user, alice, instructor
):
    attempt, hers = begin(), as_user(alice)
    answer(hers, attempt, STRONG)
    hand_in(attempt)
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    assert points(attempt) == 1
    Judgement.objects.update(conditions="earlier")
    publish(QUESTION.replace("5000", "6000"))
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert "Only 11\xa0%" in hers.get(f"/attempts/{attempt.pk}/").text
    assert points(attempt) == 1 and Judgement.objects.count() == 1
    regrade = requests.plan(Question.objects.get(), attempt.school_class, "new_key", instructor)
    requests.resume(regrade.pk)
    judge_all()
    requests.finish(regrade)
    assert points(attempt) == 1
    requests.finish(requests.apply(regrade.pk, actor=instructor, reason="The judge changed."))
    assert points(attempt) == 4


@pytest.mark.full
def test_a_new_judge_is_offered_as_a_regrade_without_publishing(
    begin, as_user, alice, instructor, monkeypatch
):
    attempt = begin()
    answer(as_user(alice), attempt, STRONG)
    hand_in(attempt)
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    assert points(attempt) == 1 and requests.offered(attempt.school_class) == []
    monkeypatch.setattr(judge, "VERSION", judge.VERSION + 1)
    page = as_user(instructor).get(f"/classes/{attempt.school_class_id}/regrades/")
    assert "The grader changed since 1 answer was marked" in page.text and SLUG in page.text
    regrade = requests.plan(Question.objects.get(), attempt.school_class, "new_key", instructor)
    requests.resume(regrade.pk)
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)  # the same mark again
    requests.finish(regrade)
    requests.finish(requests.apply(regrade.pk, actor=instructor, reason="The judge changed."))
    assert requests.offered(attempt.school_class) == []


def test_a_missed_day_of_an_answer_is_watched_once_its_feedback_is_shown(
    begin, as_user, alice, bob, instructor, client
):
    attempt, hers = begin(), as_user(alice)
    url, watch = answer(hers, attempt, WEAK), f"/attempts/{attempt.pk}/1/design/watch/"
    hers.post(f"{url}judge/")
    hand_in(attempt)
    assert points(attempt) < 4

    def watched(browser, address=watch):
        return browser.post(address, {"day": "parade"}).get("Location", "").startswith("/runs/")

    assert not watched(hers) and not watched(hers, f"{url}watch/")
    assert watched(as_user(instructor))
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0, results="release")
    assert not watched(hers)
    QuizSchedule.objects.update(results="closed")
    assert watch in hers.get(f"/attempts/{attempt.pk}/").text and watched(hers)
    assert not watched(as_user(bob)) and not watched(client)


@pytest.mark.quick
def test_a_verdict_from_practice_is_hidden_during_an_exam_on_its_brief(begin, as_user, alice):
    hers = as_user(alice)
    url = drawn(hers, brief="ticket-sale")
    hers.post(f"{url}judge/")
    day = EARLIER_VERDICT["days"][0] | {"name": "bots", "cause": "No limiter.", "turn": 0}
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT | {"days": [day]})
    assert "No limiter." in hers.get(url).text
    begin(OF_LIBRARY)
    assert "No limiter." not in hers.get(url).text
    assert hers.post(f"{url}watch/", {"day": "bots"}).status_code == 404


def test_a_design_that_kills_its_workers_goes_to_an_instructor(begin, as_user, alice, instructor):
    attempt = begin()
    answer(as_user(alice), attempt, STRONG)
    hand_in(attempt)
    Job.objects.filter(kind="designs").update(tries=retry_policy.TRIES_MAX)
    judge_all()
    retry_to_the_end("grading")
    attempt.refresh_from_db()
    assert attempt.state == "needs_review"
    interventions.mark_again(attempt.pk, actor=instructor)
    assert points(attempt) == 4


@pytest.mark.parametrize(
    ("question", "place", "words"),
    [
        (QUESTION.replace("seconds: 4", "seconds: many"), "seconds: many", "seconds"),
        (QUESTION.replace("```brief", "```"), SLUG, "exactly one brief"),
        (OF_LIBRARY.replace("ticket-sale", "tea"), SLUG, "no brief 'tea'"),
    ],
    ids=["value", "no block", "unknown"],
)
def test_an_author_is_told_the_line_of_a_mistake(lesson_source, question, place, words):
    source = lesson_source(extra=quiz_of(question))
    (problem,) = parse(source).questions[0].problems
    assert words in problem.what and place in source.splitlines()[problem.line - 1]
