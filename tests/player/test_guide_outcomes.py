"""A guide judges what a move brings about, and has a way back from every state."""

import re
from dataclasses import replace

import pytest

from tests.player.figure_page import figure_in
from tests.player.guide_steps import (
    GUIDES,
    STEP_US_MAX,
    STEPS,
    STRIP,
    open_guide,
    option_for,
    read_phase,
)
from tests.player.solver import Solver
from tests.player.wanderer import BACK, KEEP, RESTART_GUIDE, RESTART_STEP, Wanderer

pytestmark = pytest.mark.slow


def come_to_step(reader, name, number):
    guide, block = next(case.values for case in GUIDES if case.values[1].name == name)
    wanderer = Wanderer(reader, guide, block, 0)
    wanderer.open()
    for _ in range(number - 1):
        wanderer.solve()
        wanderer.press("Next")
    wanderer.begin()
    return Solver(reader, figure_in(block), 0.5)


def read_result(reader):
    assert reader.advance(STEP_US_MAX, 0)
    assert read_phase(reader.page) == "result"
    return reader.read()["words"]


def test_an_action_of_an_earlier_step_is_asked_for_again(engine_reader):
    solver = come_to_step(engine_reader, "tx-commit", 2)
    for key in ("next", "prepare shard-1", "power", "power"):
        solver.tap(key)
    solver.wait(2)
    for key in ("next", "prepare shard-1", "prepare shard-2", "power"):
        solver.tap(key)
    read_result(engine_reader)
    engine_reader.call("press", "Next")
    solver.tap("power")
    assert read_result(engine_reader).startswith("After a crash")


@pytest.mark.full
def test_playing_the_round_again_is_no_detour(engine_reader):
    solver = come_to_step(engine_reader, "gossip-members", 3)
    solver.choose("pause", 5500)
    solver.tap("silence")
    assert "lost her basket again" in read_result(engine_reader)


@pytest.mark.full
def test_repeating_a_step_at_its_result_is_no_detour(engine_reader):
    reader, speed = engine_reader, open_guide(engine_reader, STEPS)
    slow = option_for(speed, "speed >= 4")
    reader.operate(speed, slow)
    read_result(reader)
    reader.operate(speed, slow + 1)
    assert read_phase(reader.page) == "result"


@pytest.mark.full
def test_a_step_may_allow_a_further_move(engine_reader):
    come_to_step(engine_reader, "chain", 1)
    engine_reader.click("[data-action=drop_table]")
    engine_reader.advance(500_000)
    engine_reader.click("[data-action=restore]")
    assert "Tuesday" in read_result(engine_reader)


def test_another_way_has_its_own_result_also_after_a_reload(engine_reader):
    solver = come_to_step(engine_reader, "lease", 2)
    solver.choose("pause", 6)
    read_result(engine_reader)
    engine_reader.call("press", "Next")
    engine_reader.click(f"{STRIP} button")
    solver.choose("fence", "writes")
    assert "×" not in engine_reader.page.locator(".figure-picture > svg").text_content()
    result = read_result(engine_reader)
    assert result.startswith("That is not what you predicted. Checking only writes")
    engine_reader.call("reload")
    assert engine_reader.read()["words"] == result


@pytest.mark.full
def test_a_comment_quotes_the_numbers_of_the_try(engine_reader):
    solver = come_to_step(engine_reader, "streams-windows", 4)
    solver.choose("late", solver.controls["late"]["options"][1]["value"])
    solver.choose("allowance", 3000)
    solver.wait(20)
    assert re.search(r"the owner waited \d\.\d s", engine_reader.call("survey")["text"])


def test_a_restart_takes_back_the_step_and_then_offers_the_whole_guide(engine_reader):
    reader = engine_reader
    speed = open_guide(reader, STEPS.replace("speed <= 1", "speed <= 1 then 9s"))
    slow = option_for(speed, "speed >= 4")
    reader.operate(speed, slow)
    read_result(reader)
    began_s = reader.read()["t_s"]
    reader.call("press", "Next")
    assert reader.call("survey")["buttons"] == []
    reader.operate(speed, 0)
    reader.advance(2_000_000)
    reader.call("reload")
    reader.call("press", RESTART_STEP)
    assert reader.read(["speed >= 4"])["untrue"] == []
    assert reader.read()["t_s"] == pytest.approx(began_s)
    assert reader.call("survey")["buttons"] == [RESTART_STEP, RESTART_GUIDE]
    reader.call("press", RESTART_GUIDE)
    seen = reader.read(["speed >= 4"])
    assert (seen["words"], seen["untrue"]) == ("Slow it.", ["speed >= 4"])


@pytest.mark.full
def test_what_leads_up_to_the_opening_solves_no_step(engine_reader):
    come_to_step(engine_reader, "raft-commit", 1)
    engine_reader.click(".figure-again")
    engine_reader.advance(6_000_000)
    assert read_phase(engine_reader.page) == "watch"


@pytest.mark.full
def test_another_page_with_the_same_run_continues_the_steps(engine_reader):
    come_to_step(engine_reader, "stale", 2)
    engine_reader.page.evaluate("history.replaceState(null, '', '/topics/caching/')")
    engine_reader.call("reload")
    engine_reader.page.evaluate("history.replaceState(null, '', '/')")
    assert engine_reader.call("survey")["done"] == 1


@pytest.mark.full
def test_in_a_new_tab_the_steps_do_not_begin_in_the_earlier_run(engine_reader):
    come_to_step(engine_reader, "stale", 2)
    engine_reader.call("reload", True)
    assert "Cut the price" not in engine_reader.read()["words"]
    engine_reader.call("press", "Start")
    assert "Cut the price" in engine_reader.read()["words"]
    assert "Cut the price" in engine_reader.call("survey")["labels"]


def keep_second_consumer_stopped(reader):
    solver = come_to_step(reader, "order-way", 1)
    solver.tap("node pay2")
    reader.call("press", KEEP)
    return solver


def read_main_buttons(reader):
    return reader.page.locator(f"{STRIP} .strip-buttons .primary").all_text_contents()


def finish_late_order(reader, solver):
    assert "With your changes" not in reader.read()["words"]
    solver.tap("node pay1")
    assert "With your changes" not in read_result(reader)
    for label in ("Next", "Yes"):
        reader.call("press", label)
    assert "Consumer 2 took over" in read_result(reader)


@pytest.mark.full
def test_after_kept_changes_the_way_back_is_the_main_button(engine_reader):
    reader, solver = engine_reader, keep_second_consumer_stopped(engine_reader)
    assert read_main_buttons(reader) == [RESTART_STEP]
    solver.tap("node pay1")
    read_result(reader)
    for label in ("Next", "Yes"):
        reader.call("press", label)
    assert "this step may never finish" in reader.read()["words"]
    assert read_main_buttons(reader) == [RESTART_GUIDE]
    reader.call("press", RESTART_GUIDE)
    finish_late_order(reader, solver)


@pytest.mark.full
def test_starting_again_drops_kept_changes(engine_reader):
    solver = keep_second_consumer_stopped(engine_reader)
    engine_reader.click(".figure-again")
    assert read_phase(engine_reader.page) == "watch"
    finish_late_order(engine_reader, solver)


@pytest.mark.full
def test_another_button_for_the_same_action_is_a_detour(engine_reader):
    solver = come_to_step(engine_reader, "chaos", 4)
    engine_reader.operate(solver.controls["run"], 0)
    assert read_phase(engine_reader.page) == "detour"
    engine_reader.call("press", BACK)
    engine_reader.operate(solver.controls["run"], 1)
    assert "bulkhead itself refused" in read_result(engine_reader)


@pytest.mark.full
def test_the_newer_of_hint_and_comment_shows(engine_reader):
    solver = come_to_step(engine_reader, "tiers", 2)
    remarks = engine_reader.page.locator(".guide-remarks")
    glacier = solver.controls["glacier"]
    last = len(glacier["options"]) - 1
    engine_reader.operate(glacier, last)
    solver.wait(2)
    comment = remarks.inner_text()
    assert comment.startswith("Not yet.")
    engine_reader.call("press", "Hint")
    solver.wait(2)
    assert remarks.inner_text().startswith("Hint:")
    engine_reader.operate(glacier, last - 1)
    solver.wait(2)
    assert remarks.inner_text() == comment


@pytest.mark.full
def test_a_setting_that_already_holds_gets_no_ring(engine_reader):
    come_to_step(engine_reader, "stampede", 6)
    engine_reader.call("reload")
    engine_reader.call("survey")
    assert engine_reader.page.locator(".pointed").count() == 0


@pytest.mark.full
def test_a_write_that_comes_too_early_can_be_repeated(engine_reader):
    reader, solver = engine_reader, come_to_step(engine_reader, "clocks-lww", 3)
    solver.choose("clock", "lamport")
    reader.operate(solver.controls["tiger"], 0)
    reader.advance(6_000_000)
    assert read_phase(reader.page) == "watch"
    reader.operate(solver.controls["tiger"], 0)
    assert "wins" in read_result(reader)


@pytest.mark.full
@pytest.mark.parametrize(
    ("name", "later_part"),
    [
        ("gossip-tuna", r"Tap \+"),
        ("gossip-members", "handle"),
        ("reloads", "Drag"),
        ("raft-split", "handle"),
        ("raft-stale", "switch"),
        ("rollout", "button"),
        ("wall", "the wall"),
        ("heavy", "drag"),
    ],
)
def test_caption_and_picture_name_no_part_that_arrives_later(engine_reader, name, later_part):
    come_to_step(engine_reader, name, 1)
    caption = next(case.values[1].caption for case in GUIDES if case.values[1].name == name)
    notes = engine_reader.page.locator(".figure-picture text").all_text_contents()
    assert not re.search(later_part, " ".join([caption, *notes]))


@pytest.mark.full
def test_a_tap_on_another_server_than_the_leader_is_a_detour(engine_reader):
    solver = come_to_step(engine_reader, "raft-split", 1)
    solver.tap("node n3")
    engine_reader.call("press", BACK)
    solver.tap("node n1")
    assert "Each follower voted for itself" in read_result(engine_reader)


@pytest.mark.full
def test_the_random_reader_notices_a_step_that_names_its_server_only_in_words(engine_reader):
    guide, block = next(case.values for case in GUIDES if case.values[1].name == "raft-split")
    steps = (replace(guide.steps[0], needs=("crash",)),)
    wanderer = Wanderer(engine_reader, replace(guide, steps=steps), block, 0)
    wanderer.open()
    wanderer.begin()
    engine_reader.click('.target[data-target="node n3"]')
    engine_reader.pause(1_000_000)
    wanderer.look()
    wanderer.recover()
    assert list(wanderer.faults) == ["wrong move"]


@pytest.mark.full
def test_a_phone_shows_the_snapshot_of_which_the_result_speaks(engine_reader):
    come_to_step(engine_reader, "raft-snapshot", 1)
    engine_reader.pause(1_700_000)
    engine_reader.click(f"{STRIP} a[data-step]")
    engine_reader.advance(500_000, 0)
    engine_reader.call("reload")
    read_result(engine_reader)
    texts = engine_reader.page.locator(".figure-picture text").all_text_contents()
    assert sum(text.startswith("snap") for text in texts) == 4


def tap_and_wait(solver, *moves):
    """Each move is a key of the picture, or a number of seconds."""
    for move in moves:
        solver.tap(move) if isinstance(move, str) else solver.wait(move)


def name_server(solver, role):
    return next(id for id, node in solver.nodes.items() if node["state"].get("role") == role)


def test_a_goal_counts_only_the_server_that_it_names_and_only_the_latest_try(engine_reader):
    solver = come_to_step(engine_reader, "raft-pre-vote", 1)
    for _ in range(2):
        tap_and_wait(solver, f"cut {name_server(solver, 'leader')}", 5, "repair", 3)
    assert not solver.is_solved
    solver.hesitation_s = 0
    tap_and_wait(solver, f"cut {name_server(solver, 'follower')}", "repair")
    tap_and_wait(solver, f"cut {name_server(solver, 'leader')}", 5, "repair", 3)
    assert not solver.is_solved
    tap_and_wait(solver, f"cut {name_server(solver, 'follower')}", 5, "repair")
    assert "The leader saw the higher term" in read_result(engine_reader)


@pytest.mark.full
def test_a_goal_counts_only_while_its_conditions_hold(engine_reader):
    solver = come_to_step(engine_reader, "raft-pre-vote", 3)
    tap_and_wait(solver, "deafen n5", "repair", 1)
    assert "cut off" not in engine_reader.page.locator(".guide-remarks").inner_text()
    for _ in range(2):
        tap_and_wait(solver, f"cut {name_server(solver, 'follower')}", 5, "repair", 5)
    assert not solver.is_solved
    solver.tap(f"deafen {name_server(solver, 'follower')}")
    assert "The deaf server" in read_result(engine_reader)


@pytest.mark.full
def test_a_detour_keeps_the_question(engine_reader):
    guide, block = next(case.values for case in GUIDES if case.values[1].name == "raft-split")
    Wanderer(engine_reader, guide, block, 0).open()
    engine_reader.click('.target[data-target="node n3"]')
    engine_reader.pause(1_000_000)
    engine_reader.call("press", BACK)
    assert read_phase(engine_reader.page) == "predict"
