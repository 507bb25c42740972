"""A guide goes at the reader's pace: predict, act, watch, pause on the result, Next."""

import json
from typing import Any

import pytest
from django.template import Context, Engine
from playwright.sync_api import expect

from lessons.content.blocks import GuideBlock, GuideChoice, GuideStep
from tests.lab_page import player, until
from tests.player.conftest import template
from tests.player.figure_page import GUIDE_SCRIPT, advance

pytestmark = pytest.mark.slow


def step(see: str, words: str, **more: Any) -> GuideStep:
    return GuideStep(see=see, html=words, line=0, **more)


def guide(key: str, *steps: GuideStep, done: bool = False) -> str:
    part = GuideBlock(line=0, name="raft-first", key=key, title=key, steps=steps)
    context = Context({"part": part, "guides_done": [key] * done})
    return Engine().from_string(template("lessons/blocks/guide.html")).render(context)


def drive(deed: str, words: str) -> str:
    return (
        f'<p><a class="drive" href="#lab-raft-first" data-lab="raft-first" '
        f'data-step="{deed}">{words}</a></p>'
    )


STOP = drive("crash-leader", "Stop the leader")
ELECTED = step("became_leader", "Wait for a leader.", result="It has a majority.")
FALLS = guide("falls", step("crash", STOP, result="It is down."), ELECTED)
LEADS = "Object.values(p.viewer.now.state.nodes).some((n) => n.state.role === 'leader')"


def open_with(stage: Any, *parts: str) -> Any:
    stage.open(around="{lab}" + "".join(parts) + GUIDE_SCRIPT)
    until(stage.page, f"p.view.isDrawn && {LEADS}")
    return stage.page


def strip(page: Any) -> Any:
    return page.locator(".guide-strip")


def press(page: Any, words: str) -> None:
    strip(page).get_by_text(words, exact=True).click()


@pytest.mark.quick
def test_each_step_pauses_on_its_result_until_the_reader_goes_on(stage: Any) -> None:
    page = open_with(stage, FALLS)
    page.evaluate("() => addEventListener('guide-done', ({ detail }) => (window.done = detail))")
    expect(page.get_by_text("It is down.")).to_be_hidden()
    expect(page.get_by_text("Wait for a leader.")).to_be_hidden()
    press(page, "Stop the leader")
    expect(strip(page)).to_contain_text("It is down.")
    assert not player(page, "p.clock.playing")
    expect(strip(page)).to_be_focused()  # the link that was pressed is gone
    press(page, "Next")
    expect(strip(page)).to_contain_text("2 of 2")
    assert advance(page, 20_000_000, terms=0)
    expect(strip(page)).to_contain_text("It has a majority.")
    assert not player(page, "p.clock.playing")
    assert page.evaluate("() => window.done") is None
    press(page, "Finish")
    expect(strip(page)).to_be_hidden()
    expect(page.locator(".guide").get_by_text("It has a majority.")).to_be_visible()
    assert page.evaluate("() => window.done") == "falls"


@pytest.mark.full
def test_a_step_does_not_pass_without_the_reader(stage: Any) -> None:
    stage.open(around="{lab}" + guide("watch", ELECTED) + GUIDE_SCRIPT)
    page = stage.page
    until(page, "p.view.isDrawn && p.runs.isPosterHeld")
    player(page, "p.transport.play()")
    until(page, LEADS)
    expect(strip(page)).to_have_attribute("data-phase", "ready")
    press(page, "Watch")
    expect(strip(page)).to_contain_text("It has a majority.", timeout=20_000)


@pytest.mark.parametrize(
    ("choice", "said"), [("Yes", "You predicted it."), ("No", "That is not what you predicted.")]
)
def test_a_prediction_comes_first_and_is_answered_with_the_result(
    stage: Any, choice: str, said: str
) -> None:
    choices = (GuideChoice(html="Yes", right=True), GuideChoice(html="No", right=False))
    asked = step("crash", STOP, question="Will it stop?", choices=choices, result="It is down.")
    page = open_with(stage, guide("asks", asked))
    expect(strip(page)).not_to_contain_text("Stop the leader")
    press(page, choice)
    press(page, "Stop the leader")
    expect(strip(page)).to_contain_text(f"{said} It is down.")


@pytest.mark.full
def test_what_happened_before_the_readers_action_does_not_count(stage: Any) -> None:
    stage.open(
        around="{lab}" + guide("falls", step("crash then became_leader", STOP)) + GUIDE_SCRIPT
    )
    page = stage.page
    until(page, "p.view.isDrawn")
    player(page, "(p.viewer.engage(), p.transport.jump(0), p.viewer.seen_us = 0)")
    until(page, LEADS)
    press(page, "Stop the leader")
    expect(page.locator(".guide")).to_have_attribute("data-waiting", "1")
    assert advance(page, 20_000_000, terms=0)
    expect(strip(page)).to_contain_text("Done: Stop the leader")


@pytest.mark.full
def test_an_action_without_an_effect_does_not_count(stage: Any) -> None:
    start = step("restart_all", drive("restart-all", "Start all"))
    page = open_with(stage, STOP, guide("starts", start))
    press(page, "Start all")
    until(page, "p.session.revision === 1 && !p.commands.unheard.size && !p.clock.held")
    expect(strip(page)).to_have_attribute("data-phase", "watch")
    page.locator("figure > p a").click()
    until(page, "p.session.revision === 2 && !p.clock.held")
    press(page, "Start all")
    expect(strip(page)).to_have_attribute("data-phase", "result")


@pytest.mark.full
def test_what_happens_at_the_moment_of_a_command_is_told(stage: Any) -> None:
    """The playhead lands in the new chunk there, and must not pass over its events in silence."""
    page = open_with(stage, STOP)
    player(
        page,
        "(window.heard = [], p.viewer.on('passed', ([events, start, end]) => "
        "heard.push(...events.slice(start, end).map((e) => `${e.kind} ${e.t_us}`))))",
    )
    page.locator("a.drive").click()
    until(page, "heard.some((one) => one.startsWith('fault'))")
    at_us = next(frame["at_us"] for frame in stage.said if frame["kind"] == "command")
    until(page, f"p.clock.t_us > {at_us}")
    run = next(iter(stage.runs.values()))
    rows = [
        row for revision, one in run.chunks for row in json.loads(one.frame(revision))["events"]
    ]
    events = [f"{kind} {t_us}" for kind, _, t_us, *_ in rows if t_us == at_us]
    assert len(events) > 1
    assert [one for one in page.evaluate("() => heard") if one.endswith(f" {at_us}")] == events


@pytest.mark.full
def test_the_reader_chooses_among_the_guides_of_a_lab(stage: Any) -> None:
    finished = guide("finished", step("crash", "Never shown."), done=True)
    page = open_with(stage, finished, FALLS, guide("other", step("crash", STOP, result="Other.")))
    expect(strip(page)).to_contain_text("1 of 2")
    page.locator("[data-key=other]").get_by_text("Follow these steps").click()
    press(page, "Stop the leader")
    expect(strip(page)).to_contain_text("Other.")
    press(page, "Finish")
    expect(strip(page)).to_contain_text("1 of 2")
    expect(strip(page)).to_have_attribute("data-phase", "watch")


@pytest.mark.full
def test_the_title_cannot_give_away_a_later_prediction(stage: Any) -> None:
    asked = step("1s", "Wait.", question="Who?", choices=(GuideChoice(html="A peer", right=True),))
    page = open_with(stage, guide("peer", step("crash", STOP), asked))
    page.add_style_tag(url="/static/css/lesson.css")
    press(page, "Stop the leader")
    press(page, "Next")
    expect(page.locator(".guide-state")).to_be_visible()
    expect(page.locator(".guide-title")).to_be_hidden()
    expect(page.get_by_label("peer")).to_have_count(0)  # nor to a screen reader
    press(page, "A peer")
    press(page, "Finish")
    expect(page.locator(".guide-title")).to_be_visible()


def test_steps_stay_done_over_a_reload_and_can_be_begun_again(stage: Any) -> None:
    page = open_with(stage, FALLS)
    press(page, "Stop the leader")
    press(page, "Next")
    page.reload()
    expect(strip(page)).to_contain_text("2 of 2")
    page.get_by_role("button", name="Reset the steps").press("Enter")
    expect(strip(page)).to_contain_text("1 of 2")
    expect(strip(page)).to_be_focused()
    stage.hears(lambda: len(stage.created) == 2)


@pytest.mark.full
def test_from_the_workbench_there_is_a_way_back_to_the_link_that_led_there(stage: Any) -> None:
    far = '<p class="far"></p>'
    page = open_with(stage, far, STOP, far)
    page.evaluate(
        "() => document.querySelectorAll('.far').forEach((one) => (one.style.height = '3000px'))"
    )
    back, link = page.get_by_role("button", name="Back to the text"), page.locator("a.drive")
    expect(back).to_be_hidden()
    link.click()
    back.press("Enter")
    expect(link).to_be_in_viewport()
    expect(link).to_be_focused()
    expect(back).to_be_hidden()
