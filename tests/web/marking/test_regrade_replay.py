"""`manage.py regrade --challenge`: every graded challenge is played again and compared with what
was stored.
"""

import io
import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from django.core.management import CommandError, call_command

from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import GradeEvent, QuizSchedule, RegradeRun
from academy.quizzes.regrades import requests
from labs import runs
from labs.models import ChallengePassed, Run
from labs.replay import challenges as lab_challenges
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions.types import lab_challenge
from tests.quiz_source import ELECT, quiz_of
from tests.tiers import sample

pytestmark = pytest.mark.slow

S = 1_000_000


@pytest.fixture
def school(lesson_source, taught, alice, bob):
    """Alice did it, bob did nothing; both are marked."""
    revisions.take_file(lesson_source(extra=quiz_of(ELECT)))
    made = taught(alice, bob)
    schedule = QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=made)
    for user, does in ((alice, True), (bob, False)):
        attempt = lifecycle.begin(user, schedule.quiz, made)
        item = attempt.items.get()
        run = challenges.begin(item, user)
        if does:
            act = {"at_us": 2 * S, "action": "crash", "args": {"node": "leader"}, "branch": False}
            run = Run.objects.get(
                pk=runs.append(
                    user, run.pk, client_id=uuid.uuid4(), revision=run.revision, **act
                ).run
            )
        lifecycle.submit(
            attempt.pk, user, attempt.submit_key, {1: Sent(answer={"run": str(run.pk)}, base_rev=0)}
        )
        marks.grade(attempt.pk)
    assert sorted(GradeEvent.objects.values_list("points", flat=True)) == [0, 2]
    return made


def replayed(*args):
    out = io.StringIO()
    call_command("regrade", "--challenge", *args, stdout=out)
    return out.getvalue()


def differing(*args):
    out = io.StringIO()
    with pytest.raises(CommandError, match="differ from what was stored"):
        call_command("regrade", "--challenge", *args, stdout=out)
    return out.getvalue()


@pytest.fixture
def judged_otherwise(monkeypatch):
    """The judging changes: the verdict, the evidence or the digest of every replay."""

    def make(**changes):
        verified = lab_challenges.verified
        monkeypatch.setattr(
            lab_challenges,
            "verified",
            lambda *args, **kwargs: replace(verified(*args, **kwargs), **changes),
        )

    return make


@pytest.mark.quick
def test_what_is_as_stored_is_no_difference_though_the_runs_are_gone(school):
    Run.objects.all().delete()
    assert replayed() == "2 played again, 0 differ, 0 could not be played.\n"
    assert replayed(f"--class={school.pk}", "--lab=raft").startswith("2 played")
    assert replayed("--lab=caching").startswith("0 played")
    out = io.StringIO()
    call_command("regrade", "--challenge=elect-after-crash", stdout=out)
    assert out.getvalue().startswith("2 played")


@pytest.mark.parametrize(
    "changes", sample([{"outcome": "not_met"}, {"evidence": (1, 2)}, {"digest": "0" * 32}])
)
def test_another_verdict_evidence_or_digest_is_reported(school, judged_otherwise, changes):
    judged_otherwise(**changes)
    printed = differing()
    assert "differs: alice" in printed and f"    {next(iter(changes))}: stored" in printed
    assert not RegradeRun.objects.exists() and GradeEvent.objects.count() == 2


def test_it_is_written_when_told_and_then_is_what_is_stored(
    school, alice, bob, judged_otherwise, instructor
):
    judged_otherwise(digest="0" * 32)
    marks.decide(
        GradeEvent.objects.get(item__attempt__user=bob).item,
        "override",
        actor=instructor,
        reason="Ill",
    )
    printed = replayed("--apply", "--reason=The engine was mended")
    assert "marked again: alice" in printed and "not changed: bob" in printed
    newest = GradeEvent.objects.filter(item__attempt__user=alice).order_by("pk").last()
    assert (newest.kind, newest.points, newest.facts["digest"], newest.reason) == (
        "regrade",
        2,
        "0" * 32,
        "The engine was mended",
    )
    assert (
        marks.effective(GradeEvent.objects.filter(item__attempt__user=bob).order_by("pk")).kind
        == "override"
    )
    assert "1 differ" in differing()  # what was left alone still does


def test_what_cannot_be_played_is_told_and_is_no_difference(school, judged_otherwise):
    judged_otherwise(outcome="unavailable", text="This run was made with version 0 of the lab.")
    printed = replayed()
    assert "not played: alice" in printed and "version 0" in printed
    assert "0 played again, 0 differ, 2 could not be played." in printed


# Blank, though the challenge was met


@pytest.fixture
def unticked(lesson_source, taught, alice, bob, monkeypatch):
    """Two attempts that ended when only a chosen run counted: alice had met the challenge and chose
    nothing, bob only looked.
    """
    revisions.take_file(lesson_source(extra=quiz_of(ELECT)))
    made = taught(alice, bob)
    schedule = QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=made)
    with monkeypatch.context() as before:
        before.setattr(
            lab_challenge.LabChallenge, "seal", lambda kind, question, dealt, answer: answer
        )
        for user in (alice, bob):
            attempt = lifecycle.begin(user, schedule.quiz, made)
            run = challenges.begin(attempt.items.get(), user)
            if user == alice:
                stop_the_leader(run)
            lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
            marks.grade(attempt.pk)
    assert [event.points for event in GradeEvent.objects.all()] == [0, 0]
    return made


def stop_the_leader(run):
    act = {"at_us": 2 * S, "action": "crash", "args": {"node": "leader"}, "branch": False}
    runs.append(run.owner, run.pk, client_id=uuid.uuid4(), revision=run.revision, **act)
    met = lab_challenges.verify(Run.objects.get(pk=run.pk), "elect-after-crash")
    ChallengePassed.objects.create(
        user=run.owner, lab=run.lab, challenge="elect-after-crash", run=run, t_us=met.t_us
    )


def newest(user):
    return GradeEvent.objects.filter(item__attempt__user=user).order_by("pk").last()


def test_a_met_challenge_without_a_choice_is_offered_and_regraded_to_its_right_mark(
    unticked, alice, bob, instructor
):
    [offer] = requests.offered(unticked)
    assert (offer.answers, offer.what) == (1, "rule")
    run = requests.finish(requests.plan(offer.question, unticked, "new_key", instructor))
    requests.finish(requests.apply(run.pk, actor=instructor, reason="No run had to be chosen"))
    assert (newest(alice).points, newest(bob).points) == (2, 0)
    assert newest(alice).response.answer is None, "the answer stays what it was"
    assert requests.offered(unticked) == []
    Run.objects.all().delete()
    assert replayed() == "2 played again, 0 differ, 0 could not be played.\n", (
        "what the mark was made of is kept with it"
    )


def test_the_command_finds_it_too(unticked, alice):
    assert "differs: alice" in differing()
    replayed("--apply", "--reason=No run had to be chosen")
    assert newest(alice).points == 2


def test_what_was_played_after_the_attempt_does_not_count(unticked, bob):
    run = Run.objects.get(owner=bob)
    stop_the_leader(run)
    ended = bob.attempts.get().submitted_at
    run.commands.update(created_at=ended + timedelta(seconds=1))
    ChallengePassed.objects.filter(run=run).update(passed_at=ended + timedelta(minutes=5))
    assert "bob" not in differing()
    assert [offer.answers for offer in requests.offered(unticked)] == [1], "only alice's"
