"""Every guide of every lesson can be played to its end, at any reader's pace.

Guides are played against the engine, without animation, by readers who pause for up to a minute
before they act and who drag sliders. A few guides that together have every kind of step are also
played with the mouse on a page of their own, and the full tier does that with all.

READERS=5 plays each guide with the first five readers. With `-s`, the tests print each step's
sentence and the figure's numbers. With FIGURE_SHOTS=folder, they leave a screenshot of every step.
"""

import os
from dataclasses import replace
from random import Random

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.pages.former_figures import FORMER_FIGURES
from labs.real import registry
from lessons.content.text import parse
from tests.compatibility.baselines import BASELINES, parse_guide, read_list
from tests.lab_page import player, until
from tests.player.conftest import REPLAYS
from tests.player.figure_page import figure_in, show_everything
from tests.player.guide_steps import (
    FAST_US,
    FOR_EACH_KIND_OF_STEP,
    GUIDES,
    LESSON,
    READS_US,
    SLOW_US,
    STEP_US_MAX,
    STRIP,
    WITH_GOALS,
    Pace,
    SteadyPace,
    go_back,
    is_playing,
    moves_in,
    open_course_guide,
    open_guide,
    option_for,
    play_guide,
    read_phase,
)
from tests.player.readers import BrowserReader
from tests.tiers import covering, repeats

pytestmark = pytest.mark.slow

READERS = int(os.environ.get("READERS", repeats(0, 12)))
SEEDS = int(os.environ.get("SEEDS", repeats(1, 20)))


def list_paces():
    """A reader is a seed for pauses. Long ones cost time, so without READERS each guide gets one
    quick reader and the slowest one. CI plays one guide with each quick reader.
    """
    cases = [
        pytest.param(*case.values, number, id=f"{case.id}-reader{number}")
        for case in GUIDES
        for number in range(READERS) or [Random(case.id).choice([0, 2, 3])]
        if READERS or case not in WITH_GOALS  # which have a test of their own
    ]
    if READERS:
        return cases
    slowest = [
        pytest.param(*case.values, 1, id=f"{case.id}-reader1", marks=pytest.mark.full)
        for case in GUIDES
    ]
    return [*covering(cases, lambda guide, block, number: {number}), *slowest]


@pytest.mark.parametrize(("guide", "block", "number"), list_paces())
def test_a_guide_is_true_at_any_pace(engine_reader, guide, block, number):
    print(f"\n{block.name}, {guide.key}, reader {number}")
    REPLAYS.clear()  # no other reader has the same commands
    play_guide(engine_reader, guide, block, Pace(number, guide))


def list_control_kinds(guide, block):
    return {control["kind"] for control in figure_in(block)["controls"]}


@pytest.mark.parametrize(
    "pause_us", [pytest.param(FAST_US, marks=pytest.mark.full), SLOW_US], ids=["fast", "slow"]
)
@pytest.mark.parametrize("offset", range(SEEDS))
@pytest.mark.parametrize(("guide", "block"), covering(WITH_GOALS, list_control_kinds))
def test_a_guide_with_a_goal_holds_on_any_seed(engine_reader, guide, block, offset, pause_us):
    """The slow reader also checks that waiting does not reach the goal."""
    REPLAYS.clear()
    stage = engine_reader.stage
    stage.seed = find(block.lab).scenario(figure_in(block)["scenario"]).seed + offset
    play_guide(engine_reader, guide, block, SteadyPace(pause_us))
    assert {run.seed for run in stage.runs.values()} == {stage.seed}


def list_guides_with_former_controls():
    """Those of earlier releases, on simulated labs."""
    names = [f":figure: {key.split()[1]}\n" for key in FORMER_FIGURES]
    for baseline in BASELINES:
        for key, stored in read_list(baseline, "guides").items():
            if any(name in stored["source"] for name in names):
                _, guide, block = parse_guide(stored)
                unguided = replace(block, view=replace(block.view, asked=frozenset()))
                if block.lab not in registry.labs() and figure_in(block) != figure_in(unguided):
                    yield pytest.param(guide, block, id=f"{baseline.name}-{block.name}-{key[:3]}")


@pytest.mark.parametrize(("guide", "block"), list(list_guides_with_former_controls()))
def test_a_stored_guide_is_played_with_its_former_controls(engine_reader, guide, block):
    REPLAYS.clear()
    play_guide(engine_reader, guide, block, Pace(3, guide))


def test_a_result_that_is_no_longer_true_fails(engine_reader):
    text = parse(
        f"{LESSON}1. Slow it. {{needs: speed}} {{see: speed >= 4 then errors < 1 then 20s}}\n\n"
        "   Fine.\n:::\n"
    )
    guide = text.parts[-1]
    with pytest.raises(AssertionError, match="'errors < 1' is no longer true"):
        play_guide(engine_reader, guide, text.labs[0], Pace(2, guide))


@pytest.mark.full
def test_a_result_quotes_a_number_from_before_and_after_the_readers_action(engine_reader):
    text = parse(
        f"{LESSON}1. Slow it. {{see: speed >= 4 then p99 rises by 50%}}\n\n"
        "   It is slow. The p99 rose from {p99 before} to {p99}. Keep `{p99}` and {x}.\n:::\n"
    )
    guide, block, page = text.parts[-1], text.labs[0], engine_reader.page
    figure, number = figure_in(block), page.locator("[data-number=p99] b")
    engine_reader.open(block.lab, figure, guide, name=block.name)
    engine_reader.advance(5_000_000)
    before = number.inner_text()
    engine_reader.operate(*next(moves_in(guide.steps[0], find(block.lab), figure))[2])
    assert engine_reader.advance(STEP_US_MAX, 0)
    engine_reader.advance(0)
    after = number.inner_text()
    assert page.locator(".strip-words").inner_text().split() == (
        f"It is slow. The p99 rose from {before} ms to {after} ms. Keep {{p99}} and {{x}}.".split()
    )
    assert int(after.replace(",", "")) >= 1.49 * int(before)


@pytest.mark.full
def test_a_figure_stands_still_until_the_reader_asks_to_watch(engine_reader):
    open_guide(engine_reader, "1. Look. {see: 3s}")
    engine_reader.pause(5_000_000)
    assert engine_reader.read()["t_s"] == 0
    engine_reader.click(f"{STRIP} button")
    assert engine_reader.advance(4_000_000, 0)


@pytest.mark.full
def test_a_move_before_the_answer_drops_the_question(engine_reader):
    asked = "1. Slower?\n   - [x] Yes\n   - [ ] No\n\n   "
    speed = open_guide(engine_reader, asked + "Slow it. {see: speed >= 4 then p99 rises by 500%}")
    engine_reader.pause(5_000_000)
    engine_reader.operate(speed, option_for(speed, "speed >= 4"))
    assert read_phase(engine_reader.page) == "watch"
    assert engine_reader.advance(25_000_000, 0)
    assert engine_reader.read()["words"] == "Done."


def test_an_answer_and_a_number_from_before_the_move_survive_a_reload(stage):
    reader, asked = BrowserReader(stage), "1. Slower?\n   - [x] Yes\n   - [ ] No\n\n   "
    steps = asked + "Slow it. {see: speed >= 4 then 15s then p99 rises by 200%}"
    speed = open_guide(reader, steps)
    reader.click(f"{STRIP} button:text-is('Yes')")
    reader.pause(3_000_000)
    reader.operate(speed, option_for(speed, "speed >= 4"))
    reader.pause(12_000_000)
    stage.page.reload()
    expect(stage.page.locator(STRIP)).to_have_attribute("data-phase", "watch")
    assert reader.advance(5_000_000, 0)
    expect(stage.page.locator(STRIP)).to_contain_text("You predicted it.")


@pytest.mark.full
def test_a_step_that_names_a_node_can_undo_a_click_on_another(engine_reader):
    lesson = LESSON.replace("balancing", "request-path").replace(":numbers: p99, errors\n", "")
    text = parse(
        lesson.replace("slow-server", "single-point")
        + "1. Stop it. {see: crash(auth-na)}\n\n   Done.\n:::\n"
    )
    block = text.labs[0]
    engine_reader.open(block.lab, figure_in(block), text.parts[-1], name=block.name)
    engine_reader.click('.target[data-target="node gateway-na"]')
    assert not engine_reader.advance(2_000_000, 0)
    go_back(engine_reader)
    assert engine_reader.page.locator('.target[data-action="restart"]').count() == 0
    engine_reader.click('.target[data-target="node auth-na"]')
    assert engine_reader.advance(2_000_000, 0)


@pytest.mark.full
def test_an_action_before_a_control_was_set_does_not_count(engine_reader):
    lesson = LESSON.replace("balancing", "caching").replace(":numbers: p99, errors\n", "")
    text = parse(
        lesson.replace("slow-server", "stampede")
        + "1. Try it. {see: single_flight = on then invalidate}\n\n   Done.\n:::\n"
    )
    guide, block = text.parts[-1], text.labs[0]
    figure = figure_in(block)
    coalesce, remove = (move for *_, move in moves_in(guide.steps[0], find(block.lab), figure))
    engine_reader.open(block.lab, figure, guide, name=block.name)
    engine_reader.click(remove)
    engine_reader.pause(1_000_000)
    engine_reader.operate(*coalesce)
    assert not engine_reader.advance(2_000_000, 0)
    engine_reader.click(remove)
    assert engine_reader.advance(2_000_000, 0)


@pytest.mark.full
def test_a_setting_that_the_reader_takes_back_is_asked_for_again(engine_reader):
    speed = open_guide(engine_reader, "1. Slow it. {see: speed >= 4 then 3s}")
    slow = option_for(speed, "speed >= 4")
    engine_reader.operate(speed, slow)
    engine_reader.pause(1_000_000)
    engine_reader.operate(speed, 0)
    assert not engine_reader.advance(5_000_000, 0)
    engine_reader.operate(speed, slow)
    assert not engine_reader.advance(2_500_000, 0)
    assert engine_reader.advance(1_000_000, 0)


@pytest.mark.full
@pytest.mark.parametrize(
    ("needs", "is_detour"), [("", False), ("{needs: speed}", False), ("{needs: p99}", True)]
)
def test_a_move_is_asked_for_by_a_need_and_never_by_words(engine_reader, needs, is_detour):
    speed = open_guide(engine_reader, f"1. Drag **Server 1**. {needs} {{see: errors > 0}}")
    engine_reader.click(f"{STRIP} button")
    show_everything(engine_reader.page)
    engine_reader.operate(speed, option_for(speed, "speed >= 4"))
    if is_detour:
        assert not engine_reader.advance(20_000_000, 0)
        engine_reader.click(f"{STRIP} button.link")
    assert engine_reader.advance(20_000_000, 0)
    assert ("With your changes" in engine_reader.read()["words"]) == is_detour


def test_a_move_at_a_result_is_a_detour_except_after_the_last_step(engine_reader):
    steps = (
        "1. Slow it. {see: speed >= 4}\n\n   Slow.\n2. Speed it up. {see: speed <= 1}\n\n   Fast."
    )
    reader, speed = engine_reader, open_guide(engine_reader, steps)
    slow = option_for(speed, "speed >= 4")
    reader.operate(speed, slow)
    assert reader.advance(1_000_000, 0)
    reader.operate(speed, 1)  # which the next step does not ask for either
    go_back(reader)
    assert reader.read()["words"] == "Slow."
    reader.click(f"{STRIP} button")
    reader.operate(speed, 0)
    assert reader.advance(1_000_000, 0)
    reader.operate(speed, slow)
    assert reader.page.locator(STRIP).is_hidden()
    assert "Fast." in reader.page.locator(".figure-task").inner_text()


@pytest.mark.full
def test_a_second_click_does_not_count_for_the_next_step(engine_reader):
    lesson = LESSON.replace("balancing", "caching").replace(":numbers: p99, errors\n", "")
    step = "1. Remove it. {see: invalidate then 2s}\n"
    text = parse(f"{lesson.replace('slow-server', 'stampede')}{step}{step}:::\n")
    engine_reader.open("caching", figure_in(text.labs[0]), text.parts[-1], name="lb")
    for _ in range(2):
        engine_reader.click("[data-action=invalidate]")
        engine_reader.advance(500_000)
    assert engine_reader.advance(STEP_US_MAX, 0)
    engine_reader.click(f"{STRIP} button")
    assert not engine_reader.advance(1_000_000, 1)


@pytest.mark.full
def test_an_action_that_comes_too_early_can_be_undone(engine_reader):
    open_course_guide(engine_reader, "chain")
    engine_reader.click("[data-action=restore]")
    go_back(engine_reader)
    assert engine_reader.advance(STEP_US_MAX, 3)
    engine_reader.click("[data-action=restore]")
    assert engine_reader.advance(STEP_US_MAX, 0)


@pytest.mark.full
@pytest.mark.parametrize("clicks", [0, 2], ids=["at the result before", "at the instruction"])
def test_playing_past_the_moment_that_a_step_needs_can_be_undone(engine_reader, clicks):
    open_course_guide(engine_reader, "clocks-lww")
    assert engine_reader.advance(STEP_US_MAX, 0)
    for _ in range(clicks):
        engine_reader.click(f"{STRIP} button")
    engine_reader.click(".figure-pause")
    engine_reader.pause(STEP_US_MAX)
    go_back(engine_reader)
    assert engine_reader.read()["t_s"] < 2 and not is_playing(engine_reader.page)


@pytest.mark.full
def test_an_untouched_figure_waits_instead_of_going_back_in_time(stage):
    reader = BrowserReader(stage)
    speed = open_guide(reader, "1. Slow it. {needs: speed} {see: speed >= 4 then 1s}")
    until(stage.page, "!p.clock.playing && p.clock.t_us > 1_000_000 && !p.session.run")
    reader.operate(speed, option_for(speed, "speed >= 4"))
    expect(stage.page.locator(STRIP)).to_have_attribute("data-phase", "result")


@pytest.mark.full
def test_a_replay_as_the_very_first_click_finds_the_drop_in_the_archive(engine_reader):
    open_course_guide(engine_reader, "pitr")
    engine_reader.click("[data-action=restore]")
    engine_reader.pause(15_000_000)
    marks = player(engine_reader.page, "p.session.marks().map((mark) => JSON.stringify(mark))")
    assert any("dropped_again" in mark for mark in marks)


@pytest.mark.full
def test_stopping_one_node_too_many_is_a_detour(engine_reader):
    open_course_guide(engine_reader, "healing")
    engine_reader.advance(2_000_000)
    for phase in ("watch", "detour"):
        engine_reader.click(".target[data-action=crash]")
        engine_reader.advance(100_000)
        assert read_phase(engine_reader.page) == phase


@pytest.mark.full
@pytest.mark.parametrize(
    ("name", "asked", "other"),
    [
        ("csrf", "[data-target='request fan-form']", "[data-target='request blog-form']"),
        ("stride", ".target[aria-label*=Repudiation]", ".target[aria-label*=Tampering]"),
    ],
)
def test_the_same_action_with_other_arguments_is_a_detour(stage, name, asked, other):
    reader = BrowserReader(stage)
    open_course_guide(reader, name)
    reader.click(f".figure {other}")
    assert not reader.advance(10_000_000, 0)
    go_back(reader)
    reader.click(f".figure {asked}")
    assert reader.advance(STEP_US_MAX, 0)


@pytest.mark.full
@pytest.mark.parametrize("reloads", [False, True])
def test_going_back_to_the_guide_restores_the_run(stage, reloads):
    reader, page = BrowserReader(stage), stage.page
    speed = open_guide(reader, "1. Slow it. {needs: speed} {see: speed >= 4 then 30s}")
    slow = option_for(speed, "speed >= 4")
    reader.operate(speed, slow)
    reader.pause(6_000_000)
    reader.click(".figure-pause")
    numbers = page.locator(".figure-number").all_text_contents()
    reader.click("button:text-is('Start again')")
    reader.pause(1_000_000)
    if reloads:
        page.reload()
    go_back(reader)
    expect(page.locator("[data-control=speed] input")).to_have_value(str(slow))
    expect(page.locator(".figure-number")).to_have_text(numbers)


@pytest.mark.full
def test_going_back_from_a_first_move_returns_to_its_moment(stage):
    reader = BrowserReader(stage)
    speed = open_guide(reader, "1. Slow it. {needs: speed} {see: speed >= 4 then 1s}")
    until(stage.page, "!p.clock.playing && p.clock.t_us > 1_000_000 && !p.session.run")
    at_us = player(stage.page, "Math.floor(p.clock.t_us)")
    reader.click("button:text-is('Start again')")
    go_back(reader)
    assert player(stage.page, "p.clock.t_us") == at_us
    reader.operate(speed, option_for(speed, "speed >= 4"))
    assert reader.advance(2_000_000, 0)


@pytest.mark.full
def test_a_trend_does_not_keep_the_values_of_a_detour(stage):
    reader, trend = BrowserReader(stage), stage.page.locator("[data-number=p99] path")
    speed = open_guide(reader, "1. Slow it. {needs: speed, p99} {see: speed >= 4 then 30s}")
    reader.operate(speed, option_for(speed, "speed >= 4"))
    reader.pause(10_000_000)
    reader.click(".figure-pause")
    reader.click("button:text-is('Start again')")
    expect(trend).to_have_attribute("d", "")
    expect(trend).not_to_have_attribute("d", "")
    go_back(reader)
    expect(trend).to_have_attribute("d", "")


@pytest.mark.full
def test_a_step_that_the_run_does_not_show_can_be_skipped(engine_reader):
    open_guide(engine_reader, "1. Look. {see: errors > 100}")
    engine_reader.click(f"{STRIP} button")
    engine_reader.pause(STEP_US_MAX + READS_US)
    engine_reader.click(f"{STRIP} button")
    assert engine_reader.page.locator(STRIP).is_hidden()


@pytest.mark.full
def test_a_step_that_cannot_be_reached_fails(engine_reader):
    text = parse(f"{LESSON}1. Look. {{see: 1s then errors > 100}}\n\n   It happened.\n:::\n")
    with pytest.raises(AssertionError, match="never shows 'errors > 100'"):
        play_guide(engine_reader, text.parts[-1], text.labs[0])


@pytest.mark.parametrize(("guide", "block"), FOR_EACH_KIND_OF_STEP)
def test_a_guide_can_be_played_to_its_end(stage, guide, block):
    play_guide(BrowserReader(stage), guide, block)


@pytest.mark.full
def test_a_status_names_a_latency_target_only_beside_a_latency():
    for _, block in (case.values for case in GUIDES):
        lab, figure = find(block.lab), figure_in(block)
        scenario = next(one for one in lab.scenarios if one.name == figure["scenario"])
        objective = scenario.objective or lab.objective
        if figure["status"] == "service" and objective and objective.failures_percent < 100:
            assert any(one["unit"] in ("ms", "s") for one in figure["numbers"]), block.name
