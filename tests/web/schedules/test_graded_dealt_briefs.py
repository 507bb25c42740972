"""Briefs for marks that are dealt to each attempt, from the plan to the regrade."""

import json
from datetime import timedelta
from decimal import Decimal
from io import StringIO

import pytest
from django.core.management import call_command
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.html import escape

from academy.planning import editing
from academy.planning.catalogue import load_course
from academy.planning.prerequisites import list_prerequisites
from academy.planning.terms import load_term
from academy.privacy import export
from academy.quiz_management import graded_items, scheduling, similarity
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks, reopening
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.regrades import requests
from academy.site.refusals import Refused
from academy.studio import briefs, jobs
from academy.studio.models import Design, FirstPass, Judgement
from labs.catalog.studio.design import plain
from labs.models import Run
from labs.studio import judge, library
from labs.studio.dealt import pools
from labs.studio.verdict import DesignVerdict, ScenarioResult
from lessons.item_bank import dealing
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.questions.briefs import brief_of, find_reference
from tests.course import put_course
from tests.job_cases import skip_pauses, work_off
from tests.quiz_source import quiz_of
from tests.rule_cases import apply, read_grades, set_exam
from tests.studio_cases import EARLIER_VERDICT, send
from tests.web.rooms.room_steps import enter
from tests.web.schedules.quiz_steps import publish_as

pytestmark = pytest.mark.django_db
QUESTION = """\
:::{question} dealt
:type: design
:points: 4
:concepts: majority
:brief: dealt
Draw it.
:::
"""


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)


@pytest.fixture
def schedule(taught, alice, bob):
    return graded_items.grade(taught(alice, bob), DEALT, due_at=timezone.now() + timedelta(days=7))


@pytest.fixture
def judged(monkeypatch):
    """A quick judge, by which the first scenario is met and the second missed. Lists its briefs."""
    asked = []

    def judge_quickly(design, brief, *args):
        asked.append(brief)
        days = tuple(
            ScenarioResult(
                **EARLIER_VERDICT["days"][0]
                | {"name": day.name, "met": not n, "seed": brief.seeds[n], "cause": "Load." * n}
            )
            for n, day in enumerate(brief.days[:2])
        )
        return DesignVerdict(
            mark_percent=30, text="", budget_dollars=1, seeds=brief.seeds, days=days
        )

    monkeypatch.setattr(jobs, "judge", judge_quickly)
    return asked


def begin(client, schedule):
    """The attempt's item, and the address of its board."""
    address = f"/quizzes/{schedule.quiz.name}/begin/"
    client.post(address, {"class": schedule.school_class_id})
    attempt = Attempt.objects.latest("started_at")
    return attempt.items.get(), client.get(f"/attempts/{attempt.pk}/1/design/").url


def read_brief(item):
    return brief_of(item.question_version, item.dealt)


def draw_witness(client, item, url):
    witness = plain(find_reference(item.dealt))
    assert send(client, f"{url}save/", design=witness, revision=0).status_code == 200
    return witness


def submit(item):
    lifecycle.submit(item.attempt_id, item.attempt.user, item.attempt.submit_key, {})
    for queue in ("grading", "default", "grading"):
        work_off(queue)


def regrade(item):
    run = requests.plan(item.question_version.question, item.attempt.school_class, "new_key", None)
    for queue in ("grading", "default", "grading"):
        skip_pauses()
        work_off(queue)
    apply(run)


def empty_pools(monkeypatch):
    monkeypatch.setattr(pools, "list_graded", tuple)
    monkeypatch.setattr(pools, "find", lambda code: None)


@pytest.mark.slow
def test_our_design_earns_the_mark_after_its_brief_has_left_the_pool(
    schedule, hers, alice, monkeypatch
):
    item, url = begin(hers, schedule)
    draw_witness(hers, item, url)
    empty_pools(monkeypatch)
    assert escape(read_brief(item).story.partition("\n")[0]) in hers.get(url).text
    submit(item)
    assert read_grades(schedule, alice) == [100]
    assert not similarity.alike([item.attempt]) and not FirstPass.objects.exists()


def test_classmates_and_later_attempts_get_other_briefs_and_an_empty_board(
    schedule, hers, as_user, alice, bob, judged, monkeypatch
):
    three = pools.list_graded()[:3]
    monkeypatch.setattr(pools, "list_graded", lambda: three)
    first, url = begin(hers, schedule)
    draw_witness(hers, first, url)
    submit(first)
    his, _ = begin(as_user(bob), schedule)
    second, url = begin(hers, schedule)
    codes = [dealing.get_variant_id(item.dealt) for item in (first, his, second)]
    assert sorted(codes) == sorted(instance.code for instance in three)
    assert hers.get(url).context["board"]["design"] == plain(library.starter(read_brief(second)))
    submit(second)
    assert marks.graded([second.attempt])[second.attempt_id][0].grade.points == 0
    with pytest.raises(Refused, match="attempts"):
        lifecycle.begin(alice, schedule.quiz, schedule.school_class)


def test_the_judge_tests_the_dealt_brief_and_offers_no_remedy(schedule, hers, judged):
    item, url = begin(hers, schedule)
    draw_witness(hers, item, url)
    hers.post(f"{url}judge/")
    work_off("default")
    assert judged == [read_brief(item)] and "ask-advice" not in hers.get(url).text
    for met in (False, True):
        verdict = Judgement.objects.get().verdict | {"met": met}
        Judgement.objects.update(verdict=verdict)
        assert "no remedy" in hers.post(f"{url}judge/", {"advise": "yes"}).context["refusal"]


def test_the_graded_board_connects_nothing_by_itself_as_in_practice(schedule, hers, client):
    practice = client.post("/studio/briefs/client/").url
    for page in (client.get(practice), hers.get(begin(hers, schedule)[1])):
        assert page.context["board"]["palette"]["wires_by_hand"]


def test_a_cause_that_repeats_the_finding_is_left_out():
    cause = "It has no follower."
    day = EARLIER_VERDICT["days"][0] | {"text": cause, "cause": cause}
    assert render_to_string("studio/parts/days.html", {"days": [day]}).count(cause) == 1


def test_a_pass_in_an_attempt_is_stored_nowhere_else(schedule, hers, monkeypatch):
    monkeypatch.setattr(jobs, "turn", lambda _: EARLIER_VERDICT | {"mark_percent": 100})
    _, url = begin(hers, schedule)
    hers.post(f"{url}judge/")
    work_off("default")
    assert "<b>100 %</b>" in hers.get(url).text and not FirstPass.objects.exists()


def test_a_student_learns_only_the_seed_of_a_missed_run(schedule, hers, alice, judged):
    item, url = begin(hers, schedule)
    witness, brief = draw_witness(hers, item, url), read_brief(item)
    submit(item)
    QuizSchedule.objects.update(closes_at=timezone.now(), due_at=None, grace_s=0)
    watch = f"/attempts/{item.attempt_id}/1/design/watch/"
    hers.post(watch, {"day": brief.days[1].name})
    assert Run.objects.get().seed == brief.seeds[1]
    send(hers, f"{url}run/", design=witness)
    assert [("seeds" in run.parameters["brief"]) for run in Run.objects.all()] == [False, False]
    [question] = next(iter(export.attempts(alice)))["questions"]
    verdict = question["grades"][0]["facts"]["verdict"]
    assert [day["seed"] for day in verdict["days"]] == [0, brief.seeds[1]]
    assert json.dumps(brief.seeds) not in json.dumps(question, default=str)


def test_a_design_stays_in_its_attempt_even_after_the_closing(schedule, hers, as_user, bob, judged):
    item, url = begin(hers, schedule)
    witness = draw_witness(hers, item, url)
    submit(item)
    QuizSchedule.objects.update(closes_at=timezone.now(), due_at=None)
    assert hers.get(f"{url}export/").status_code == 302
    assert hers.post(f"{url}share/").context["refusal"] == briefs.STAYS_IN_ATTEMPT
    for action in ("copy", "exhibit"):
        assert hers.post(f"{url}{action}/", {"class": schedule.school_class_id}).url == url
    assert Design.objects.count() == 1
    send(hers, f"{url}run/", design=witness)
    assert briefs.why_no_sharing(Run.objects.get()) == briefs.STAYS_IN_ATTEMPT
    gallery = f"/classes/{schedule.school_class_id}/gallery/dealt/"
    for address in (url, f"/studio/answers/{item.attempt_id}/1/", gallery, "/studio/briefs/dealt/"):
        assert as_user(bob).get(address).status_code == 404


def test_staff_see_each_brief_and_a_copy_of_our_design(schedule, hers, as_user, instructor, judged):
    item, url = begin(hers, schedule)
    instance, staff = pools.find(dealing.get_variant_id(item.dealt)), as_user(instructor)
    attempts = f"/classes/{schedule.school_class_id}/quizzes/{schedule.pk}/attempts/"
    for address in (
        attempts,
        f"{attempts}{item.attempt_id}/",
        f"/studio/dealt/?brief={instance.code}",
    ):
        assert escape(f"{instance.code}: {instance.summary}") in staff.get(address).text
    draw_witness(hers, item, url)
    submit(item)
    listed = staff.get(attempts).text
    assert "as the public solution" in listed and "0.3 of 1" not in listed
    assert "30 of 100 points" in staff.get(f"{attempts}{item.attempt_id}/").text
    board = staff.get(f"/studio/answers/{item.attempt_id}/1/").context["board"]
    assert board["budget_dollars"] == read_brief(item).budget_dollars
    assert escape(instance.summary) not in hers.get(f"/attempts/{item.attempt_id}/").text


def test_only_staff_preview_the_pool(client, schedule, hers, as_user, instructor):
    assert client.get("/studio/dealt/").status_code == 302
    assert hers.get("/studio/dealt/").status_code == 403
    assert as_user(instructor).get("/studio/dealt/?brief=none").status_code == 404


def test_a_regrade_and_a_reopened_attempt_keep_the_dealt_brief(
    schedule, hers, alice, instructor, judged, monkeypatch
):
    item, url = begin(hers, schedule)
    draw_witness(hers, item, url)
    submit(item)
    empty_pools(monkeypatch)
    monkeypatch.setattr("academy.studio.judgements.VERSION", judge.VERSION + 1)
    regrade(item)
    assert judged == [read_brief(item)] * 2 and read_grades(schedule, alice) == [30]
    reopening.reopen(item.attempt, minutes=5, actor=instructor, reason="A power cut.")
    page = hers.get(url).context
    assert page["task"].brief == read_brief(item) and page["workspace"].can_change


@pytest.fixture
def set_quiz(lesson_source, taught, alice):
    def set_with(source, **rules):
        revisions.take_file(lesson_source(extra=source))
        quiz, weights = Quiz.objects.get(task=""), {"points": Decimal(4), "weight": Decimal(1)}
        return scheduling.set_quiz(taught(alice), quiz, rules=rules, **weights)

    return set_with


@pytest.mark.parametrize("briefs", [("dealt", "bank"), ("bank", "dealt")])
def test_a_regrade_does_not_swap_a_dealt_and_a_fixed_brief(
    set_quiz, lesson_source, hers, instructor, monkeypatch, briefs
):
    monkeypatch.setattr(jobs, "turn", lambda _: EARLIER_VERDICT)
    asked, edited = (quiz_of(QUESTION.replace("f: dealt", f"f: {slug}")) for slug in briefs)
    schedule = set_quiz(asked)
    item, url = begin(hers, schedule)
    draw_witness(hers, item, url)
    submit(item)
    publish_as(instructor, lesson_source(extra=edited))
    regrade(item)
    assert Judgement.objects.count() == 1
    assert marks.graded([item.attempt])[item.attempt_id][0].grade.points == 1


def test_practice_of_a_graded_question_deals_from_the_other_pool(set_quiz, hers, bob):
    schedule = set_quiz(quiz_of(QUESTION))
    graded = {instance.code for instance in pools.list_graded()}
    assert dealing.get_variant_id(begin(hers, schedule)[0].dealt) in graded
    version = lifecycle.begin(bob, schedule.quiz).items.get().question_version
    deals = (dealing.deal(version, str(n), dealing.Purpose.PRACTICE) for n in range(20))
    assert graded.isdisjoint(map(dealing.get_variant_id, deals))
    assert hers.get("/practice/briefs/").status_code == 200


def test_grading_withholds_nothing_from_practice(schedule, alice):
    lifecycle.begin(alice, schedule.quiz, schedule.school_class)
    assert not briefs.why_limited(alice, pools.PRACTICE_SLUG)


def test_the_command_prints_dealt_briefs(tmp_path, lesson_source):
    (file := tmp_path / "8.5.md").write_text(lesson_source(extra=quiz_of(QUESTION)))
    call_command("questions", "deal", file, "--count=3", "--json", stdout=(out := StringIO()))
    variants = [json.loads(line) for line in out.getvalue().splitlines()]
    assert len({variant["variant"] for variant in variants}) == 3
    for variant in variants:
        instance = pools.find(variant["variant"])
        assert " ".join(instance.make_brief().story.split()) in variant["prompt"]
        assert instance.summary in variant["key"] and "Database" in variant["key"]


def test_an_exam_in_a_room_tests_what_it_marks_and_leaves_assignments_alone(
    schedule, lesson_source, hers, as_user, alice, bob, judged
):
    revisions.take_file(lesson_source(extra=quiz_of(QUESTION)))
    Question.objects.filter(uid="dealt").update(is_private=True)
    dates = {"opens_at": timezone.now(), "closes_at": timezone.now() + timedelta(hours=1)}
    exam = set_exam(schedule.school_class, mode="room", attempts_max=1, **dates)
    enter(hers, exam)
    item = alice.attempts.get().items.get()
    url = hers.get(f"/attempts/{item.attempt_id}/1/design/").url
    draw_witness(hers, item, url)
    hers.post(f"{url}judge/")
    work_off("default")
    assert hers.get(url).context["task"].brief == read_brief(item)
    assert "<b>30 %</b>" in hers.get(url).text
    fields = {"submit_key": item.attempt.submit_key, "sure": "1"}
    hers.post(f"/attempts/{item.attempt_id}/submit/", fields)  # from the device in the room
    for queue in ("grading", "default", "grading"):
        work_off(queue)
    assert judged == [read_brief(item)], "the mark reuses the verdict of the test"
    assert marks.graded([item.attempt])[item.attempt_id][0].grade.fraction == Decimal("0.3")
    his = as_user(bob)
    assert not his.get(begin(his, schedule)[1]).context["workspace"].why_limited


@pytest.mark.slow
def test_a_new_plan_grades_a_dealt_brief_after_its_lessons(taught, as_user, instructor):
    put_course(searchable=False)
    school, staff = taught(), as_user(instructor)
    start, key = f"/classes/{school.pk}/plan/start/", ":".join(DEALT)
    fields = {"first_day": timezone.localdate(), "week_count": 12, "grades_design": "on"}
    refused = staff.post(start, fields | {"route": "build-it"})
    assert "does not teach" in refused.text and load_term(school) is None

    staff.post(start, fields | {"route": "essentials"})
    term = load_term(school)
    [graded] = [entry for entry in term.entries if entry.schedule]
    assert graded.key == key and not list_prerequisites(term, load_course())
    assert graded.opens_at >= max(entry.opens_at for entry in term.entries if entry.is_reading)
    editing.move(school, [key], term.weeks[1].pk)
    needed = list_prerequisites(load_term(school), load_course())
    assert "page:8.8/rate-limiting" in {one.key for one in needed if one.entry.key == key}
