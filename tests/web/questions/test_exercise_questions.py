"""Exercises and planted bugs as questions of a quiz."""

import json
import re
import uuid
from dataclasses import replace
from decimal import Decimal

import pytest
from django.core.cache import cache
from django.utils import timezone

from academy.exercises import verdicts
from academy.exercises.models import Submission, Version
from academy.exercises.submissions import derive_first_seed
from academy.jobs import retry_policy, worker
from academy.jobs.models import Job
from academy.privacy import erasure, export
from academy.quiz_management import code_similarity, scheduling
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.marking import interventions, marks
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import requests
from labs.exercises import registry
from labs.exercises.case_run import CaseRun
from lessons.content.text import parse
from lessons.item_bank import question_store
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.questions.answer_statistics import Given
from lessons.questions.model import Program
from lessons.questions.registry import type_of
from tests.exercise_cases import ECHO, RIGHT, STARTER, WRONG, first_bug, play, question, save
from tests.job_cases import retry_to_the_end, skip_pauses, work_off
from tests.quiz_source import quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.usefixtures("sandbox")]


@pytest.fixture
def begin(lesson_source, taught, alice, bob):
    """Sets a quiz of one question, and gives the attempts of alice and bob."""

    def attempts(*options):
        revisions.take_file(lesson_source(extra=quiz_of(question(*options))))
        school, quiz = taught(alice, bob), Quiz.objects.get()
        rules = {"released_at": timezone.now()}
        scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(4), weight=Decimal(1))
        return [lifecycle.begin(user, quiz, school) for user in (alice, bob)]

    return attempts


def editor(attempt):
    return f"/attempts/{attempt.pk}/1/code/"


def hand_in(attempt, source=None):
    sent = {1: lifecycle.Sent(answer={"source": source}, base_rev=0)} if source else {}
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    marks.grade(attempt.pk)


def points(attempt):
    """After the workers have done all they can."""
    for queue in ("grading", "sandbox", "grading"):
        work_off(queue)
    grade = marks.graded([attempt])[attempt.pk][0].grade
    return grade and grade.points


def test_the_code_in_the_editor_at_the_deadline_is_marked(begin, as_user, alice, bob):
    hers, his = begin()
    student = as_user(alice)
    assert editor(hers) in student.get(f"/attempts/{hers.pk}/").text
    assert as_user(bob).get(editor(hers)).status_code == 404
    student.post(f"/attempts/{hers.pk}/1/draft/", {"q1-source": "in the form", "q1-rev": 0})
    assert "in the form</textarea>" in student.get(editor(hers)).text
    save(student, RIGHT, editor(hers))
    assert [one.source for one in Version.objects.all()] == [RIGHT, "in the form"]
    hand_in(his, WRONG)
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert "attempt is over" in save(student, WRONG, editor(hers))["text"]
    assert not marks.grade(hers.pk)
    assert (points(hers), points(his)) == (4, 0)
    assert "Passed the test run." in student.get(editor(hers), follow=True).text
    assert "<b>no" not in as_user(bob).get(f"/attempts/{his.pk}/").text


@pytest.mark.parametrize("in_attempt", [True, False])
def test_a_save_that_was_held_up_replaces_no_later_one(begin, as_user, alice, in_attempt):
    hers, _ = begin()
    address, page = editor(hers) if in_attempt else "/exercises/echo/", uuid.uuid4()

    def send(source, number, page=page):
        headers = {"X-Requested-With": "fetch", "X-Save": f"{page} {number}"}
        return as_user(alice).post(f"{address}save/", {"source": source}, headers=headers)

    replies = [send("second", 2), send("first", 1), send("second", 2)]
    assert [reply.status_code for reply in replies] == [200, 422, 200]
    assert [one.source for one in Version.objects.all()] == ["second"]
    assert "second</textarea>" in as_user(alice).get(address).text
    assert send("another tab", 1, uuid.uuid4()).status_code == 200


@pytest.mark.quick
def test_a_mark_has_seeds_of_its_own_that_nobody_has_practised_on(begin, as_user, alice):
    hers, his = begin()
    practised = sorted(call.value for call in registry.find("echo").tests[0].case(1).calls)
    fitted = RIGHT.replace("msg.reply", f"msg.echo in {practised} and msg.reply")
    save(as_user(alice), fitted, editor(hers), run="")
    assert worker.work("sandbox")
    assert Submission.objects.get().verdict["outcome"] == "holds"
    hand_in(hers)
    hand_in(his, RIGHT)
    assert (points(hers), points(his)) == (0, 4)
    marked = Submission.objects.filter(kind=Submission.Kind.MARK)
    assert len({one.verdict["first_seed"] for one in marked}) == 2
    assert all(derive_first_seed(one.item) == one.verdict["first_seed"] for one in marked)
    assert set(marked.values_list("run", "story")) == {(None, None)}  # they would tell the seeds


@pytest.mark.quick
def test_the_starter_file_is_a_blank(begin, as_user, alice):
    hers, _ = begin()
    fields = {"q1-source": STARTER.replace("\n", "\r\n"), "q1-rev": 0}
    assert not as_user(alice).post(f"/attempts/{hers.pk}/1/draft/", fields).json()["answered"]


def test_an_answer_waits_for_the_sandbox_and_is_out_of_the_students_reach(begin, as_user, alice):
    hers, _ = begin()
    cache.clear()
    hand_in(hers, RIGHT)
    for _ in range(retry_policy.TRIES_MAX + 1):
        skip_pauses()
        assert work_off("grading") == 2  # in a batch, and then alone
    student, queued = as_user(alice), Submission.objects.get()
    assert "you lose nothing" in student.get(f"/attempts/{hers.pk}/").text
    assert student.post(f"{editor(hers)}submissions/{queued.pk}/cancel/").status_code == 404
    assert points(hers) == 4
    assert json.loads("".join(export.pieces(alice)))["submissions"] == []


@pytest.mark.full
def test_a_mark_is_reached_even_if_each_try_has_time_for_only_one_run(begin, monkeypatch):
    class SlowRun(CaseRun):
        def violation(self):
            limits.append(self.time_limit)
            if limits.count(self.time_limit) > 1:
                self.time_limit.seconds = 0
            return super().violation()

    limits, (hers, _) = [], begin()
    monkeypatch.setitem(vars(ECHO), "tests", (replace(ECHO.tests[0], seeds=7),))
    monkeypatch.setattr("labs.exercises.judge.CaseRun", SlowRun)
    hand_in(hers, RIGHT)
    assert points(hers) == 4 and len(set(limits)) > retry_policy.TRIES_MAX


def test_an_unknown_verdict_goes_to_an_instructor(begin, instructor, monkeypatch):
    hers, _ = begin()
    hand_in(hers, RIGHT)
    with monkeypatch.context() as patch:
        patch.setattr("labs.exercises.judge.TESTING_S_MAX", 0)
        assert work_off("sandbox") == 1 and Submission.objects.get().state == "waiting"
        retry_to_the_end("sandbox")
    retry_to_the_end("grading")
    hers.refresh_from_db()
    assert (
        hers.state == "needs_review"
        and Submission.objects.get().verdict["text"] in hers.grading_error
    )
    interventions.mark_again(hers.pk, actor=instructor)
    assert points(hers) == 4


def test_code_that_was_handed_in_is_marked_after_its_account_is_deleted(begin, alice):
    hers, _ = begin()
    hand_in(hers, RIGHT)
    work_off("grading")
    erasure.erase(alice.pk, "asked")
    assert [job.kind for job in Job.objects.all()] == ["marking"]
    skip_pauses()
    assert points(hers) == 4 and not Job.objects.exists()


def test_a_regrade_runs_the_code_again(begin, as_user, instructor, monkeypatch):
    hers, _ = begin()
    hand_in(hers, RIGHT)
    with monkeypatch.context() as patch:
        patch.setitem(
            verdicts.BY_KIND, "mark", lambda _: {"outcome": "violated", "text": "A bad test."}
        )
        assert points(hers) == 0
    regrade = requests.plan(Question.objects.get(), hers.school_class, "new_key", instructor)
    requests.resume(regrade.pk)
    page = as_user(instructor).get(f"/classes/{hers.school_class_id}/regrades/{regrade.pk}/")
    assert "the code of 1 answer runs again" in page.text
    assert not regrade.deltas.exists() and worker.work("sandbox")
    requests.finish(regrade)
    requests.finish(requests.apply(regrade.pk, actor=instructor, reason="The test was wrong."))
    assert points(hers) == 4


@pytest.mark.full
def test_a_new_version_of_the_exercise_is_offered_as_a_regrade(begin, monkeypatch):
    hers, _ = begin()
    hand_in(hers)
    assert requests.offered(hers.school_class) == []
    echo = registry.find("echo")
    monkeypatch.setitem(vars(echo), "version", echo.version + 1)
    assert [one.what for one in requests.offered(hers.school_class)] == ["grader"]


@pytest.mark.full
def test_marks_of_the_old_judge_stay_when_an_assignment_spans_two(
    begin, as_user, instructor, monkeypatch
):
    hers, his = begin()
    hand_in(hers, RIGHT)
    assert points(hers) == 4
    echo = registry.find("echo")
    monkeypatch.setitem(vars(echo), "version", echo.version + 1)
    monkeypatch.setitem(verdicts.BY_KIND, "mark", lambda _: {"outcome": "violated", "text": "No."})
    hand_in(his, RIGHT)
    assert (points(his), points(hers)) == (0, 4)
    page = as_user(instructor).get(f"/classes/{hers.school_class_id}/").text
    assert re.search(r"Regrade a question <span>The grader of .* since 1 answer was marked", page)


def test_half_of_the_points_are_for_the_tier(begin):
    tiers = ["", *(tier.name for tier in registry.find("broadcast").tiers[:3])]
    begin("exercise", "broadcast", f":tier: {tiers[2]}\n")
    asked = question_store.load_question(Question.objects.get().current)
    dealt = [{"verdict": {"outcome": "holds", "text": "", "tier": tier}} for tier in tiers]
    grade = question_store.get_question_type(asked).grade
    assert [grade(asked, one, {"source": "a"}).fraction for one in dealt] == [0.5, 0.5, 1, 1]


@pytest.mark.full
def test_statistics_count_results_and_not_texts():
    given = Given(
        answers=["a", "b", "c", None], fractions=[1, 0.5, 0, 0], right_parts=list, runs=list
    )
    ways = type_of("exercise").ways_to_answer(None, given)
    assert [way.chose for way in ways] == [[1, 0, 0, 0], [0, 1, 0, 0], [0, 0, 1, 0]]


def test_an_author_hears_of_a_wrong_name(lesson_source):
    for options in (("exercise", "none"), ("bug", "echo"), ("exercise", "echo", ":tier: tin\n")):
        (problem,) = parse(lesson_source(extra=quiz_of(question(*options)))).problems
        assert re.search("no (exercise 'none'|bug 'echo'|tier 'tin')", problem.what)


@pytest.mark.full
def test_a_bug_gives_half_for_the_schedule_and_half_for_the_repair(
    begin, as_user, instructor, monkeypatch
):
    bug = first_bug(monkeypatch)
    hers, his = begin("bug", bug.slug)
    for attempt, source in ((hers, bug.repair.reference.text), (his, bug.source.text)):
        student, address = as_user(attempt.user), f"/attempts/{attempt.pk}/"
        run = challenges.begin(attempt.items.get(), attempt.user)
        play(run, bug.solution)
        assert "First break" in save(student, source, editor(attempt), run="")["text"]
        challenges.verify(attempt.items.get(), run)
        assert "result" in save(student, source, editor(attempt), run="")
        student.post(f"{address}1/lab/choose/", {"run": run.pk})
        pages = (address, f"{address}1/lab/", editor(attempt))
        assert {student.get(page).status_code for page in pages} == {200}
        form = {"submit_key": attempt.submit_key, "do": "submit", "q1-source": source}
        asked = student.post(f"{address}submit/", form | {"q1-run": run.pk}).text
        assert ("the code was not changed" in asked) == (attempt is his)
        hand_in(attempt)
    assert (points(hers), points(his)) == (4, 2)
    assert "One way to do it" in as_user(instructor).get(f"{staff_list()}{hers.pk}/").text


@pytest.mark.parametrize("is_exam", [False, True])
def test_only_an_exam_has_no_hints(begin, as_user, alice, monkeypatch, is_exam):
    bug = first_bug(monkeypatch)
    hers, _ = begin("bug", bug.slug)
    Quiz.objects.update(is_exam=is_exam)
    challenges.begin(hers.items.get(), alice)
    words = max(re.findall(r"[\w ]+", bug.hints[-1]), key=len)
    for page in ("", "1/lab/"):
        assert (words in as_user(alice).get(f"/attempts/{hers.pk}/{page}").text) != is_exam


@pytest.mark.parametrize("is_exam", [False, True])
def test_only_an_exams_editor_has_no_hints(begin, as_user, alice, is_exam):
    hers, _ = begin("exercise", "broadcast")
    Quiz.objects.update(is_exam=is_exam)
    assert ("Hint 1 of" in as_user(alice).get(editor(hers)).text) != is_exam


def staff_list():
    schedule = QuizSchedule.objects.get()
    return f"/classes/{schedule.school_class_id}/quizzes/{schedule.pk}/attempts/"


def test_instructors_see_a_disguised_copy(begin, as_user, instructor):
    source = registry.find("broadcast").reference.text
    hers, his = begin("exercise", "broadcast")
    hand_in(hers, source)
    hand_in(his, re.sub(r"\bmsg\b", "letter", source).replace(":\n", ":  # my own idea\n\n"))
    staff = as_user(instructor)
    assert "100 % the same code as bob" in staff.get(staff_list()).text
    assert "this code is 100 % the same" in staff.get(f"{staff_list()}{hers.pk}/").text


def test_other_code_short_code_and_the_starter_file_are_not_similar():
    def percent(*sources, starter=""):
        programs = (Program(slug="", source=source, starter=starter) for source in sources)
        return code_similarity.percent(*map(code_similarity.fingerprint, programs))

    broadcast, counter = (registry.find(slug).reference.text for slug in ("broadcast", "counter"))
    assert percent(broadcast, counter) < code_similarity.PERCENT_MIN
    assert percent(RIGHT, RIGHT) == percent(broadcast, broadcast, starter=broadcast) == 0
