"""The track: pages, versions, the queue and verdicts. The code runs in real jails."""

import json
import re
from dataclasses import replace

import pytest
from django.core.cache import cache
from django.db import transaction
from django.test import Client
from django.utils.html import escape

from academy.accounts import guests
from academy.classes.models import Membership, Role
from academy.exercises import jobs, verdicts, versions
from academy.exercises.models import Achievement, Submission, Version
from academy.jobs import worker
from academy.jobs.queue import KINDS
from academy.learning import paths
from academy.privacy import erasure, export
from labs import runs
from labs.exercises import registry
from labs.models import Run
from tests.exercise_cases import ECHO, PAGE, RIGHT, STARTER, WRONG, first_bug, play, save
from tests.job_cases import skip_pauses

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.usefixtures("sandbox")]


@pytest.fixture
def student(as_user, alice):
    return as_user(alice)


def kept():
    return [one.source for one in Version.objects.reverse()]


def judged(client, source, page=PAGE, test=""):
    address = save(client, source, page, run=test)["result"]
    assert worker.work("sandbox")
    return client.get(address).text


def test_every_page_says_what_its_tests_do_and_keeps_the_solution_for_staff(
    client, as_user, instructor
):
    track, staff = client.get("/practice/exercises/").text, as_user(instructor)
    for slug in (*registry.exercises(), *registry.bugs()):
        exercise, address = registry.find(slug), f"/exercises/{slug}/"
        page = client.get(address).text
        assert address in track and escape(exercise.starter.text) in page
        assert all(escape(sentence) in page for test in exercise.tests for sentence in test.plan)
        assert "solution/" not in page
        assert client.get(f"{address}solution/").status_code == 403
        assert staff.get(f"{address}solution/").status_code == 200


@pytest.mark.quick
def test_an_assistant_reads_solutions_unless_a_student_elsewhere(student, alice, taught):
    taught(alice)
    assert student.get(f"{PAGE}solution/").status_code == 403
    Membership.objects.filter(user=alice).update(role=Role.ASSISTANT)
    assert student.get(f"{PAGE}solution/").status_code == 200
    taught(alice, name="Other")
    assert student.get(f"{PAGE}solution/").status_code == 403


@pytest.mark.quick
def test_typing_is_one_version_and_what_is_wiped_out_stays(student):
    base = ""
    for source in ("a", "\ufeffa\r\nb\r\nc", ""):
        base = save(student, source, base=base)["base"]
    assert kept() == ["a\nb\nc", ""]


@pytest.mark.quick
def test_a_second_page_overwrites_nothing(student):
    base = save(student, "a")["base"]
    assert save(student, "ab", base=base)["text"] == ""
    assert "another tab" in save(student, "ac", base=base)["text"]
    assert kept() == ["ab", "ac"]


def test_restoring_keeps_the_code_of_the_editor_also_without_scripts(student):
    save(student, "old", save="")
    old = Version.objects.get().pk
    page = student.post(f"{PAGE}save/", {"source": "new", "restore": old}, follow=True)
    assert "\nold</textarea>" in page.text
    assert save(student, "old", restore="")["source"] == STARTER
    assert kept() == ["old", "new", "old", STARTER]
    assert "+old" in student.get(f"{PAGE}versions/{old}/").text


def test_a_step_begins_with_ones_own_code_of_the_step_before(student, client):
    step = next(one for one in registry.exercises().values() if one.continues)
    save(student, "# mine", f"/exercises/{step.continues}/")
    assert "# mine" in student.get(f"/exercises/{step.slug}/").text
    assert "# mine" not in client.get(f"/exercises/{step.slug}/").text


def test_old_automatic_versions_go_first(student, monkeypatch):
    monkeypatch.setattr(versions, "VERSIONS_MAX", 4)
    monkeypatch.setattr(versions, "RECENT", 2)
    save(student, "saved", save="")
    for source in "abcde":
        save(student, source)
    assert kept() == ["saved", "c", "d", "e"]


def test_bad_requests_are_refused_in_words(student, client, alice):
    assert "the limit is 100,000" in save(student, "é" * 50_001)["text"]
    assert "no longer logged in" in save(client, "a", user=alice.pk)["text"]
    assert "é" * 50_001 in student.post(f"{PAGE}save/", {"source": "é" * 50_001}).text
    assert kept() == []
    assert "no such test" in save(student, "a", run="none")["text"]
    assert "no longer stored" in save(student, "a", restore="none")["text"]


def test_a_guest_who_logs_in_keeps_both_files(student, client, alice):
    save(student, "at home")
    save(client, "as a guest")
    guests.adopt(Version.objects.first().user, alice)
    assert kept() == ["at home", "as a guest"]


@pytest.mark.parametrize("test", ["", ECHO.tests[0].name])
def test_a_syntax_error_is_shown_with_its_line_and_no_recording(student, test):
    page = judged(student, "x = 1\nif <b>:", test=test)
    assert "<h2>Syntax error</h2>" in page and "Go to line 2" in page
    assert "if &lt;b&gt;:\n   ^" in page
    assert "counterexample" not in page and not Run.objects.exists()


@pytest.mark.parametrize("is_detour", [False, True])
def test_a_pass_leads_on_along_the_route_or_to_another_exercise(student, monkeypatch, is_detour):
    monkeypatch.setattr(paths.Path, "find_turn", lambda path, line: paths.Turn(is_detour=is_detour))
    page = judged(student, RIGHT)
    assert ("Another exercise" in page, 'rel="next"' in page) == (is_detour, not is_detour)


def test_only_all_tests_pass_an_exercise_and_it_stays_passed(student):
    assert "No violation in this run" in judged(student, RIGHT, test=ECHO.tests[0].name)
    assert "Passed" not in student.get("/practice/exercises/").text
    assert "You have passed" in judged(student, RIGHT)
    page = judged(student, WRONG)
    assert "Violated" in page and "&lt;b&gt;no" in page and "<b>no" not in page
    assert "Passed" in student.get("/practice/exercises/").text


def test_a_crash_names_its_line_whatever_it_says(student):
    page = judged(student, '\nraise ValueError("<i>\\0")', test=ECHO.tests[0].name)
    assert "Go to line 2" in page and "ValueError: &lt;i&gt;" in page


def test_a_failure_is_told_beside_the_code_that_was_tested(student):
    source = f"{WRONG}\nkept = '<i>'\n"
    assert "See how it failed" in judged(student, source)
    save(student, "# edited since")
    address = f"{PAGE}submissions/{Submission.objects.get().pk}/player/"
    page = student.get(address).text
    assert "n1 gets echo from c1" in page and "<small>line " in page
    assert escape("kept = '<i>'") in page and "edited since" not in page
    assert "&lt;b&gt;no" in page and "<b>no" not in page
    Submission.objects.update(story=None)  # as earlier releases left it
    page = student.get(address).text
    assert "n1 gets echo from c1" in page and "&lt;b&gt;no" in page and "<small>line " not in page


def test_a_story_that_fails_leaves_the_verdict(student, monkeypatch):
    monkeypatch.setattr("academy.exercises.stories.trace_story", lambda *_: 1 / 0)
    assert "Violated" in judged(student, WRONG)


def test_a_run_that_is_cut_short_is_unknown(student, monkeypatch):
    monkeypatch.setattr("labs.runs.recordings.SIZE_BYTES_MAX", 1)
    assert "Unknown" in judged(student, WRONG, test=ECHO.tests[0].name)


@pytest.mark.parametrize("test", ["", ECHO.tests[0].name])
def test_the_site_tries_again_when_it_runs_out_of_time(student, monkeypatch, test):
    with monkeypatch.context() as patch:
        patch.setattr("labs.exercises.judge.TESTING_S_MAX", 0)
        patch.setattr("labs.exercises.case_run.RUN_S_MAX", 0)
        assert "costs you nothing" in judged(student, WRONG, test=test)
    skip_pauses()
    assert worker.work("sandbox")
    assert Submission.objects.get().verdict["outcome"] == "violated"


@pytest.mark.parametrize(
    ("source", "test"),
    [(RIGHT, ""), (WRONG, ""), (RIGHT, ECHO.tests[0].name), ("if", "")],
    ids=["passed", "failed", "one run", "syntax error"],
)
def test_the_same_code_gets_its_verdict_again_without_a_run(student, source, test):
    judged(student, source, test=test)
    save(student, "# other code", run="")
    Achievement.objects.all().delete()
    save(student, source, run=test)
    assert not worker.work("sandbox")
    again, _, first = Submission.objects.values("state", "verdict", "story", "run")
    assert again == first
    assert Achievement.objects.exists() == (first["verdict"]["outcome"] == "holds")


def test_a_verdict_is_repeated_only_where_a_run_would_give_it(student, as_user, bob, monkeypatch):
    judged(student, WRONG)
    first = Submission.objects.get()

    def is_run(client=student, source=WRONG, test=""):
        with transaction.atomic():
            page = client.get(save(client, source, run=test)["result"]).text
            transaction.set_rollback(True)
        return "in the queue" in page

    assert not is_run()
    assert is_run(as_user(bob)) and is_run(source=f"{WRONG} ") and is_run(test=ECHO.tests[0].name)
    with monkeypatch.context() as patch:
        patch.setattr("labs.releases.installed.digest_code", lambda: "other tests")
        assert is_run()
    by_chance = {"counterexample": first.verdict["counterexample"] | {"repeatable": False}}
    for change in (by_chance, {"outcome": "unknown"}):
        Submission.objects.update(verdict=first.verdict | change)
        assert is_run()
    Submission.objects.update(verdict=first.verdict, run=None)
    assert is_run(), "its recording is gone"


def test_each_test_is_shown_as_it_passes(student, monkeypatch):
    tests = tuple(replace(ECHO.tests[0], name=name, seeds=1) for name in "abc")
    monkeypatch.setitem(vars(ECHO), "tests", tests)
    address, seen = save(student, RIGHT, run="")["result"], []
    write = verdicts.ProgressWriter.write

    def write_and_look(writer, step):
        write(writer, step)
        seen.append(tuple(re.findall(r'<td data-outcome="([^"]+)"', student.get(address).text)))

    monkeypatch.setattr(verdicts.ProgressWriter, "write", write_and_look)
    assert worker.work("sandbox")
    assert seen == [
        ("running", "not run", "not run"),
        ("holds", "running", "not run"),
        ("holds", "holds", "running"),
    ]


def test_strangers_get_nothing_of_a_students_work(student, client, as_user, bob):
    judged(student, WRONG + "# mine", test=ECHO.tests[0].name)
    one = Submission.objects.get()
    result = f"{PAGE}submissions/{one.pk}/"
    pieces = (result, f"{result}player/", f"{PAGE}versions/{one.version_id}/")
    assert {student.get(piece).status_code for piece in pieces} == {200}
    for stranger in (client, as_user(bob)):
        assert {stranger.get(piece).status_code for piece in pieces} == {404}
        assert stranger.post(f"{result}cancel/").status_code == 404
        assert "source" not in save(stranger, "", restore=one.version_id)
        assert "# mine" not in stranger.get(PAGE).text


def test_one_student_neither_fills_the_queue_nor_holds_up_others(student, as_user, bob):
    first, second, third = (f"/exercises/{slug}/" for slug in [*registry.exercises()][:3])
    replaced = save(student, "a", first, run="")["result"]
    mine = [save(student, "b", page, run="")["result"] for page in (first, second)]
    assert "which is the limit" in save(student, "c", third, run="")["text"]
    other = as_user(bob)
    theirs = save(other, "d", run="")["result"]
    assert "Cancelled" in student.get(replaced).text
    assert (
        "Position 2 in" in other.get(theirs).text and "Position 3 in" in student.get(mine[1]).text
    )
    assert "every 2000ms" in student.get(mine[1]).text, "a second for each request ahead"
    student.post(f"{mine[0]}cancel/")
    assert "Position 1 in" in (first_in_line := other.get(theirs).text)
    assert "every 700ms" in first_in_line


def test_a_first_try_passes_a_student_who_has_just_had_a_verdict(student, as_user, bob):
    judged(student, "if")
    again, other = save(student, "a", run="")["result"], as_user(bob)
    theirs = save(other, "b", run="")["result"]
    assert save(other, "b", run="")["result"] == theirs, "a second click keeps the place"
    assert "Position 1 in" in other.get(theirs).text and "Position 2 in" in student.get(again).text


@pytest.mark.parametrize(
    ("limit", "words"),
    [("OPEN_MAX", "is full"), ("OPEN_OF_GUESTS_MAX", "many guests"), ("PER_HOUR_MAX", "last hour")],
)
def test_past_a_limit_the_code_is_saved_and_not_run(limit, words, monkeypatch):
    monkeypatch.setattr(f"academy.judging.requests.{limit}", 1)
    guest = Client()
    save(guest, "a", "/exercises/broadcast/", run="")
    assert words in save(guest, "b", run="")["text"]
    assert kept() == ["a", "b"] and Submission.objects.count() == 1


def test_cancelling_stops_the_judge(student):
    address = save(student, RIGHT, run="")["result"]
    submission = Submission.objects.get()
    student.post(f"{address}cancel/")
    assert "cancelled" in verdicts.run_tests(submission)["text"]
    jobs.finish(submission, {"outcome": "holds"})
    assert "Cancelled" in student.get(address).text and not Achievement.objects.exists()


def test_without_a_sandbox_nothing_runs(student, monkeypatch):
    waiting = save(student, "a", run="")["result"]
    cache.clear()
    unjailed = replace(jobs.judge_submission, can_run_here=lambda: False)
    monkeypatch.setitem(KINDS, unjailed.name, unjailed)
    assert "The sandbox is not ready" in student.get(PAGE).text
    assert "not ready" in save(student, "b", run="")["text"]
    assert not worker.work("sandbox")
    assert kept() == ["a", "b"] and "keeps its place" in student.get(waiting).text


def test_a_bug_is_passed_by_a_schedule_and_a_repair(student, alice, monkeypatch):
    bug = first_bug(monkeypatch)
    page = f"/exercises/{bug.slug}/"

    def checked():
        student.post(f"{page}schedule/")
        worker.work("sandbox")
        return student.get(page).text

    assert "First break" in save(student, bug.source.text, page, run="")["text"]
    run = runs.create(alice, bug.lab.slug)
    assert "does not break the node yet" in checked()
    play(run, bug.solution)
    Run.objects.update(origin=Run.Origin.IMPORT)
    assert "no schedule yet" in checked()
    Run.objects.update(origin=Run.Origin.NEW)
    assert "Your schedule breaks the node" in checked()
    assert "Not fixed yet" in student.get("/practice/exercises/").text
    assert "You have passed" in judged(student, bug.repair.reference.text, page)


def test_code_is_exported_and_goes_with_the_account(student, alice):
    save(student, "mine", run="")
    file = json.loads("".join(export.pieces(alice)))
    assert file["code_versions"][0]["source"] == file["submissions"][0]["source"] == "mine"
    erasure.erase(alice.pk, "asked")
    assert kept() == [] and not worker.work("sandbox")
