"""A challenge counts as progress once the student has taken it on."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quizzes.attempts import lifecycle
from labs.catalog import find
from labs.models import ChallengePassed, Run
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.browser.axe import violations
from tests.browser.quiz_page import LESSON
from tests.lab_page import log_in, player, until
from tests.quiz_source import ELECT, quiz_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
SOON = {"timeout": 60_000}
UNCOUNTED = "only in a run that you start for this challenge"
WATCH = (
    "void (p.viewer.engage(), p.view.tabs.showNamed('challenges'), p.transport.setSpeed(1), "
    "p.transport.play())"
)


@pytest.mark.full
def test_a_goal_that_a_scenario_meets_does_not_count_and_one_taken_on_does(page, live_site):
    counted = ChallengePassed.objects.filter(taken_on=True).values_list("challenge", flat=True)
    page.goto(f"{live_site}/labs/raft/?scenario=leader-crash")
    until(page, "p.view.cluster.plan")
    player(page, WATCH)
    item = page.locator(".challenge").first
    expect(item).to_contain_text(UNCOUNTED, timeout=30_000)
    assert not counted.all()

    item.get_by_role("button", name="Start a run for this challenge").click()
    until(page, "p.session.challenge && p.session.status === 'live'")
    page.reload()
    until(page, "p.session.challenge")
    player(page, WATCH)
    until(page, "p.playback.here && p.viewer.now.t_us > 1500000")
    leader = (
        "Object.values(p.viewer.now.state.nodes).findIndex((one) => one.state.role === 'leader')"
    )
    page.locator("lab-run .player").focus()
    page.keyboard.press(str(player(page, leader) + 1))
    page.keyboard.press("s")
    expect(item.locator(".met")).to_be_visible(timeout=30_000)
    expect(item).not_to_contain_text(UNCOUNTED)
    assert list(counted.all()) == ["elect-after-crash"]


def test_a_challenge_is_taken_on_from_the_labs_page_and_met_in_its_figure(page, live_site):
    challenge = next(one for one in find("protocols").challenges if one.name == "unblock")
    page.goto(f"{live_site}/labs/protocols/")
    page.get_by_role("link", name=challenge.title).click()
    expect(page.locator(".challenge-task")).to_contain_text(challenge.brief)

    page.locator('[data-control="drop"]').get_by_role("switch").check()
    page.get_by_role("radio", name="HTTP/3").check()

    expect(page.locator(".challenge-outcome")).to_contain_text("Challenge met.", timeout=60_000)
    passed = ChallengePassed.objects.values_list("challenge", "taken_on")
    assert list(passed) == [("unblock", True)]
    assert page.request.get(f"{live_site}/labs/protocols/?challenge=none").status == 404


@pytest.mark.full
def test_in_a_lesson_a_failed_try_counts_for_nothing_and_the_next_one_can_pass(page, live_site):
    revisions.take_file(
        LESSON + ":::{lab} request-path\n:name: a\n:challenge: relieve\nText.\n:::\n"
    )
    outcome = page.locator(".challenge-outcome")
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto(f"{live_site}/lessons/9.1/all/")
    expect(outcome).to_contain_text("Not started.", **SOON)
    for position in ("Stopped", "Running"):
        page.get_by_role("radio", name=position).check()
    until(page, "p.viewer.now.t_us > 10000000")
    expect(outcome).to_contain_text("Not met yet.")
    assert not ChallengePassed.objects.exists()
    page.get_by_role("button", name="Hint").click()
    assert violations(page, "a challenge") == []

    page.get_by_role("button", name="Try again").dblclick()
    page.get_by_role("switch", name="Separate layers").check()
    expect(outcome).to_contain_text("Challenge met.", **SOON)
    assert ChallengePassed.objects.get(taken_on=True).challenge == "relieve"
    assert Run.objects.count() == 2
    page.reload()
    expect(page.locator(".challenge-passed")).to_be_visible(**SOON)
    page.get_by_role("button", name="More", exact=True).click()
    page.get_by_role("button", name="Open in the workbench").click()
    page.locator("lab-run .player").wait_for()
    page.locator("lab-run .head .back").click()
    expect(outcome).to_contain_text("Challenge met.", **SOON)


def test_in_a_quiz_a_challenge_is_played_beside_its_question_and_graded(page, live_site):
    question = ELECT.replace(":lab: raft", ":lab: request-path")
    revisions.take_file(LESSON + quiz_of(question.replace("elect-after-crash", "found-layer")))
    alice = User.objects.create_user("alice")
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    log_in(page, live_site, alice)
    page.goto(f"{live_site}/attempts/{attempt.pk}/")

    def roll_back(node, verdict):
        until(page, "p.view.nodeIds")
        page.locator(".challenge-form select").select_option(node)
        page.get_by_role("button", name="Roll back").press("Enter")
        expect(page.locator(".challenge-outcome")).to_contain_text(verdict, **SOON)

    page.get_by_role("button", name="Start", exact=True).dblclick()
    roll_back("service-na", "was not the slow one")
    expect(page.locator("[data-count]")).to_have_text("1 of 1 answered")
    page.reload()
    page.get_by_role("main").get_by_role("link", name="Continue", exact=True).click()
    page.get_by_role("button", name="Try again").click()
    roll_back("auth-na", "Challenge met.")
    expect(page.locator(".challenge-tries summary")).to_contain_text("Try 2 met", **SOON)
    page.get_by_role("button", name="Submit").click()
    expect(page.locator("b.mark")).to_have_text("100 %", **SOON)
