"""Labs, exercises, briefs, chapters and incidents as homework, done where everybody practises."""

import pytest
from django.utils.html import escape
from msgspec.structs import replace

from academy.exercises import progress
from academy.oncall import shifts
from academy.oncall.models import Shift
from academy.quizzes.models import AttemptRun
from academy.studio import jobs
from academy.studio.chapters.shops import read_shop
from academy.studio.homework import has_gained_demand
from academy.studio.models import Design
from labs import runs
from labs.catalog.studio.design import plain
from labs.engine.events import GoalEvent
from labs.models import Run
from labs.runs import progress as lab_progress
from labs.studio import library, shop
from labs.studio.incidents import judge
from lessons.content.route_lines import Line
from tests import rule_cases
from tests.exercise_cases import PAGE, RIGHT, WRONG, first_bug, play, save
from tests.job_cases import skip_pauses, work_off
from tests.studio_cases import EARLIER_VERDICT, send
from tests.web.homework.steps import assign, close, list_copies, read_mark

pytestmark = pytest.mark.django_db
ECHO, CHAPTER = Line("exercise", "echo"), Line("brief", "shop-0")


def open_pages_of_staff(staff, schedule, student):
    school, [copy] = f"/classes/{schedule.school_class_id}", list_copies(schedule, student)
    pages = ["", "attempts/", f"attempts/{copy.pk}/", "questions/"]
    for address in (
        *(f"{school}/quizzes/{schedule.pk}/{page}" for page in pages),
        *(f"{school}/{page}" for page in ("quizzes/", "insight/", f"insight/{schedule.pk}/")),
    ):
        assert staff.get(address).status_code == 200, address
    return copy


# --- Exercises and labs ---


def test_code_counts_once_it_passes_and_a_later_failure_changes_nothing(
    school, hers, alice, as_user, instructor, sandbox
):
    homework = assign(school, ECHO)
    assert "Homework</a> in Systems" in hers.get(PAGE).text
    assert hers.post("/quizzes/exercise_echo/begin/").url == PAGE
    for source, earned in (WRONG, None), (RIGHT, 100), (WRONG, 100):
        save(hers, source, run="")
        assert read_mark(homework, alice) == earned
    copy = open_pages_of_staff(as_user(instructor), homework, alice)
    assert copy.items.get().draft == {"source": RIGHT}
    assert "100 of 100 points" in hers.get(f"/attempts/{copy.pk}/").text
    assert progress.standings(alice)["echo"].passed


def test_code_from_before_it_was_set_counts(school, hers, alice, sandbox):
    save(hers, RIGHT, run="")
    work_off("sandbox")
    assert read_mark(assign(school, ECHO), alice) == 100


def test_a_planted_bug_earns_half_once_it_is_broken(school, hers, alice, sandbox, monkeypatch):
    bug = first_bug(monkeypatch)
    homework, page = assign(school, Line("exercise", bug.slug)), f"/exercises/{bug.slug}/"
    play(runs.create(alice, bug.lab.slug), bug.solution)
    hers.post(f"{page}schedule/")
    assert read_mark(homework, alice) == 50
    save(hers, bug.repair.reference.text, page, run="")
    assert read_mark(homework, alice) == 100


def test_a_lab_earns_the_share_of_its_challenges_whose_replay_passes(
    school, hers, alice, as_user, instructor
):
    homework, lab = assign(school, Line("lab", "raft")), runs.lab("raft")
    assert "Homework</a> in Systems" in hers.get("/labs/raft/").text
    for challenge, script in zip(lab.challenges, (lab.challenges[0].solution, ()), strict=False):
        made = send(hers, "/labs/raft/runs/", challenge=challenge.name).json()
        run = Run.objects.get(pk=made["run"])
        play(run, script)
        met = GoalEvent(seq=1, t_us=1, challenge=challenge.name, progress=1, text="", evidence=())
        lab_progress.record(run, [met])
    assert round(read_mark(homework, alice)) == round(100 / len(lab.challenges))
    open_pages_of_staff(as_user(instructor), homework, alice)
    Run.objects.filter(for_attempt=None).delete()
    assert as_user(instructor).get(f"/runs/{AttemptRun.objects.get().run_id}/").status_code == 200


# --- Designs ---


@pytest.fixture
def judge_with(hers, monkeypatch):
    """Has a new drawing of the first chapter judged, with this result."""

    def judge_with(percent):
        verdict = EARLIER_VERDICT | {"mark_percent": percent, "met": percent == 100}
        monkeypatch.setattr(jobs, "turn", lambda _: verdict)
        url = hers.post("/studio/designs/", {"brief": "shop-0"}).url.partition("#")[0]
        design = Design.objects.get()
        drawing = plain(shop.read_solution("shop-0").alternative)
        drawing["boxes"][0]["name"] = f"Worth {percent}"
        drawing["boxes"][1].setdefault("settings", {})["machines"] = 1 + design.revision
        send(hers, f"{url}save/", design=drawing, revision=design.revision)
        hers.post(f"{url}judge/")
        work_off("default")
        return url

    return judge_with


def test_a_chapter_earns_the_gain_of_its_best_verdict(
    school, hers, alice, as_user, instructor, judge_with
):
    homework, gallery = assign(school, CHAPTER), f"/classes/{school.pk}/gallery/shop-0/"
    for judged, earned in (10, 0), (40, 20), (30, 20):
        url = judge_with(judged)
        assert read_mark(homework, alice) == earned
    assert "Your best result is <b>20 %</b>" in hers.get(url).text
    copy = open_pages_of_staff(as_user(instructor), homework, alice)
    assert copy.items.get().draft["boxes"][0]["name"] == "Worth 40"
    assert hers.get(gallery).context["why_closed"]
    judge_with(100)
    assert read_mark(homework, alice) == 100 and not hers.get(gallery).context["why_closed"]
    assert read_shop(alice).chapters[0].passed


def test_a_pass_from_before_it_was_set_counts_and_can_be_regraded(school, alice, judge_with):
    judge_with(100)
    judge_with(40)
    homework = assign(school, CHAPTER)
    assert read_mark(homework, alice) == 100
    question = list_copies(homework, alice)[0].items.get().question_version.question
    regrade = rule_cases.requests.plan(question, school, "new_key", None)
    for queue in ("grading", "default", "grading"):
        skip_pauses()
        work_off(queue)
    rule_cases.apply(regrade)
    assert read_mark(homework, alice) == 20  # the judge now gives it 40 %


def test_only_a_new_demand_outdates_a_design():
    brief = library.briefs()["shop-1"]
    assert not has_gained_demand(replace(brief, title="Earlier", budget_dollars=1), brief)
    assert has_gained_demand(replace(brief, days=brief.days[1:]), brief)
    assert has_gained_demand(brief, replace(brief, budget_dollars=1))


@pytest.mark.parametrize(("path", "form"), [("moves/", {}), ("judge/", {"advise": ""})])
def test_help_asks_first_and_halves_what_is_earned_afterwards(
    school, hers, alice, judge_with, path, form
):
    homework, moves = assign(school, CHAPTER), escape(library.briefs()["shop-0"].chapter.hints[-1])
    url = judge_with(40)
    assert moves not in hers.get(url).text
    asked = hers.post(url + path, form).text
    assert 'name="sure"' in asked and moves not in asked
    judge_with(70)
    assert read_mark(homework, alice) == 60
    assert 'name="sure"' not in hers.post(url + path, form | {"sure": ""}).text
    assert read_mark(homework, alice) == 60
    judge_with(100)
    assert read_mark(homework, alice) == 60
    assert moves in hers.post(f"{url}moves/").text


def test_a_pass_after_help_earns_half_and_help_is_free_after_the_closing(
    school, hers, alice, bob, as_user, judge_with
):
    homework = assign(school, CHAPTER)
    hers.post(f"{judge_with(10)}moves/", {"sure": ""})
    judge_with(100)
    assert read_mark(homework, alice) == 50
    close(homework)
    url = as_user(bob).post("/studio/designs/", {"brief": "shop-0"}).url.partition("#")[0]
    assert 'name="sure"' not in as_user(bob).post(f"{url}moves/").text
    assert hers.post(f"{url}moves/").status_code == 404


def test_homework_starts_from_the_same_design_as_practice(school, alice, person):
    def list_starts(user):
        own = read_shop(user)
        return [own.find_start(chapter) for chapter in own.chapters]

    for slug in ("shop-1", "shop-2"):
        assign(school, Line("brief", slug))
    assert list_starts(alice) == list_starts(person("carol"))


# --- Incidents ---


@pytest.mark.slow
def test_the_best_night_counts_with_both_its_marks(
    school, hers, alice, bob, instructor, as_user, monkeypatch
):
    monkeypatch.setattr(shifts, "draw_seed", iter(range(1, 9)).__next__)
    monkeypatch.setattr(judge, "OTHER_NIGHTS", 1)
    homework = assign(school, Line("incident", "bank"))
    url = hers.post("/on-call/start/", {"incident": "bank"}).url
    variant = Shift.objects.get().variant
    amplifier = variant.incident.amplifier
    repair = {f"{amplifier.of}.replica_reads": "off"}
    hers.post(f"{url}act/", {"turn": 0, "what": "set", **repair})
    labels = {one: label for label, one in judge.list_amplifiers(variant.design).items()}
    decoy = {"trigger": (variant.trigger + 1) % 5, "amplifier": labels[amplifier]}
    hers.post(f"{url}post-mortem/", decoy | repair)
    assert read_mark(homework, alice) == 85

    copy = open_pages_of_staff(as_user(instructor), homework, alice)
    night = Shift.objects.get(attempt=copy).get_absolute_url()
    assert "blocked replication" in as_user(instructor).get(night).text
    assert as_user(bob).get(night).status_code == as_user(instructor).get(url).status_code == 404
    assert night not in hers.get("/on-call/incidents/bank/").text
