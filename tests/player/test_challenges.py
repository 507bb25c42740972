"""Each challenge's solution, entered in the workbench's menu and forms as a student would."""

import re

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.pages.subjects import list_subjects
from tests.lab_page import player, show_panel, show_picture, until
from tests.player.figure_page import advance
from tests.tiers import covering

S = 1_000_000
WAIT_S = 60  # for the verdict, after the last command
# Their challenges need no single message or timer, and no moment more exact than a hand can hit.
LABS = ("access", "crypto", "failover", "geo", "identity", "protocols", "recovery", "storage")
CHALLENGES = [
    pytest.param(slug, one, id=f"{slug}-{one.name}")
    for slug in LABS
    for one in find(slug).challenges
]


def kinds_of_fields(slug, challenge):
    """What the solution fills in. That it meets the goal is tested in the engine."""
    actions = [find(slug).action(name) for _, name, _ in challenge.solution]
    return {kind for one in actions for kind in [arg.type for arg in one.args] or ["no form"]}


def play_to(page, t_us):
    left_us = (t_us - player(page, "p.clock.t_us")) / player(page, "p.runs.scenario.speed")
    if left_us > 0:
        player(page, "void p.transport.play()")
        advance(page, round(left_us))
    player(page, "void p.transport.pause()")


def play_to_goal(page, name, from_us):
    for second in range(1, WAIT_S):
        play_to(page, from_us + second * S)
        if player(page, f"p.viewer.now.state.goals['{name}']?.progress") == 1:
            break


def enter(page, action, args):
    page.locator(".head .fault").click()
    title = page.get_by_text(action.title, exact=True)
    page.locator(".popover .menu-item").filter(has=title).click()
    form = page.locator(".action-form")
    for arg, field in zip(action.args, form.locator("> :not(button)").all(), strict=True):
        value = args.get(arg.name, arg.default)
        if arg.type == "nodes":
            for box in field.get_by_role("checkbox").all():
                box.set_checked(box.get_attribute("value") in value)
        elif arg.type in ("int", "text"):
            field.locator("input").fill(str(value))
        else:
            field.locator("select").select_option(value=value)
    if action.args:
        form.get_by_role("button", name=action.title).click()
    expect(page.locator(".popover")).to_be_hidden()  # a refusal would leave it open
    until(page, "!p.clock.held && p.playback.here")


@pytest.mark.slow
@pytest.mark.parametrize(("slug", "challenge"), covering(CHALLENGES, kinds_of_fields))
def test_a_challenge_can_be_solved_in_the_workbench(stage, slug, challenge):
    lab, page = find(slug), stage.page
    stage.lab = slug
    stage.open(lab.scenarios[0].name)
    until(page, "true")
    show_panel(page, "Challenges")
    page.get_by_label("Challenge", exact=True).select_option(index=lab.challenges.index(challenge))
    shown = page.locator(".challenge:visible")
    shown.get_by_role("button", name="Start a run for this challenge").click()
    until(page, f"p.session.run && p.runs.scenario.name === '{challenge.scenario}'")

    show_picture(page)
    for at_us, name, args in challenge.solution:
        play_to(page, at_us)
        enter(page, lab.action(name), args)
    play_to_goal(page, challenge.name, at_us)

    expect(page.locator(".free-play .figure-picture > svg")).to_be_visible()
    show_panel(page, "Challenges")
    expect(shown).to_contain_text("Goal met.")
    assert stage.created[-1]["challenge"] == challenge.name


SCENARIOS = sorted({(slug, one.scenario) for slug in LABS for one in find(slug).challenges})


def classify_pictures(slug, scenario):
    """Whether the lab has a picture for free play, and whether it declares subjects."""
    return {(bool(find(slug).free_play), bool(find(slug).subjects))}


@pytest.mark.full
@pytest.mark.parametrize(("slug", "scenario"), covering(SCENARIOS, classify_pictures))
def test_the_workbench_can_draw_every_figure_that_it_offers(stage, slug, scenario):
    stage.lab, panel = slug, stage.page.locator(".free-play")
    asked = next(one.name for one in find(slug).challenges if one.scenario == scenario)
    stage.open(scenario, around=stage.partial(scenario, asked_challenge=asked))
    until(stage.page, "true")
    show_picture(stage.page)
    expect(panel.locator(".figure-picture text").first).to_be_visible()
    menu = stage.page.locator(".subjects select:visible")
    for title in menu.locator("option").all_text_contents():
        menu.select_option(label=title)
        figure = next(one for one in list_subjects(find(slug)) if one.title == title)
        expect(panel.get_by_role("img", name=figure.alt).locator("text").first).to_be_visible()
    assert len(stage.created) <= 1, "A subject must not leave the challenge."


@pytest.mark.full
def test_the_buttons_on_the_picture_are_those_of_the_runs_topic(stage):
    stage.lab = "storage"
    for scenario, count in (("racks", 1), ("tiers", 0)):
        stage.open(scenario)
        until(stage.page, "true")
        expect(stage.page.locator(".quick").get_by_text("Lose rack 1")).to_have_count(count)


def test_a_challenge_is_met_with_the_controls_of_its_figure(stage):
    stage.lab, page = "protocols", stage.page
    stage.open("call")
    until(page, "true")
    page.locator(".head .fault").click()
    expect(page.locator(".popover")).to_contain_text("TCP or UDP")
    expect(page.locator(".popover")).not_to_contain_text("webhook", ignore_case=True)
    page.keyboard.press("Escape")

    show_picture(page)
    page.locator(".free-play").get_by_role("radio", name="UDP").check()
    page.locator('.free-play [data-action="lose_packet"]').first.click()
    until(page, "p.session.marks().filter((one) => one.action).length === 2")
    play_to_goal(page, "clear-call", 0)

    assert player(page, "p.viewer.now.state.goals['clear-call'].progress") == 1


@pytest.mark.full
def test_a_figures_slider_keeps_its_keys_in_the_workbench(stage):
    """It works even before its picture has loaded."""
    stage.lab, held = "failover", []
    stage.page.route(re.compile("/failover/pictures/"), lambda route: held.append(route))
    stage.open("flaky")
    until(stage.page, "true")
    show_picture(stage.page)
    stage.page.locator(".free-play").get_by_role("slider", name="Threshold").press("End")
    until(stage.page, "p.session.marks().some((one) => one.action)")
    [command] = list(stage.runs.values())[-1].log
    assert (command.action, command.args) == ("set_threshold", {"value": 6})
    assert held
    for route in held:
        route.continue_()
