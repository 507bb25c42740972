"""A guide follows a reader who is ahead of it, misses a goal, gets stuck or looks back."""

import pytest
from playwright.sync_api import expect

from tests.player.figure_page import show_everything
from tests.player.guide_steps import (
    STEP_US_MAX,
    STEPS,
    STRIP,
    open_guide,
    open_solver,
    option_for,
    press,
    read_phase,
)
from tests.player.readers import BrowserReader

# A function, because the CSP forbids evaluating a bare expression again on each poll.
FIGURE_IS_UNCOVERED = "(px) => document.querySelector('lab-run').getBoundingClientRect().top > -px"


@pytest.mark.full
def test_the_next_steps_move_counts_without_a_click_on_next(engine_reader):
    reader, speed = engine_reader, open_guide(engine_reader, STEPS)
    reader.operate(speed, option_for(speed, "speed >= 4"))
    assert reader.advance(4_000_000, 0)
    reader.operate(speed, 0)
    assert reader.advance(1_000_000, 0)
    assert reader.read()["words"] == "Done."


@pytest.mark.full
def test_a_perfect_first_move_solves_its_own_step_and_is_not_called_a_loss(engine_reader):
    reader, page = engine_reader, engine_reader.page
    solver = open_solver(reader, "handover")
    show_everything(page)
    solver.choose("replay", "on")
    solver.choose("pause_from", 5)
    solver.tap("shard")
    reader.advance(STEP_US_MAX, 0)
    assert reader.read()["words"].startswith("You have solved step 3 already.")
    reader.click(f"{STRIP} button")
    expect(page.locator(".guide-remarks")).to_contain_text("Your plan lost nothing.")
    for slot in (6, 0):
        solver.choose("pause_from", slot)
        solver.tap("shard")
        assert reader.advance(STEP_US_MAX, 0)
        reader.click(f"{STRIP} button")
    expect(page.locator(".strip-count")).to_have_text("4 of 4")


def test_comments_and_results_are_about_the_moment_that_is_shown(engine_reader):
    reader, page = engine_reader, engine_reader.page
    solver, remarks = open_solver(reader, "raft-commit"), page.locator(".guide-remarks")
    solver.tap("deliver n1 n2")
    solver.tap("deliver n1 n3")
    solver.wait(1)
    expect(remarks).to_contain_text("A majority has the payment")
    press(reader, "PageDown")
    expect(remarks).to_be_empty()
    press(reader, "End")
    page.get_by_role("button", name="Hint").click()
    expect(remarks).to_contain_text("Hint: A follower answers")
    page.get_by_role("button", name="Hide the hint").click()
    expect(remarks).to_contain_text("Not yet. A majority has the payment")
    solver.tap("deliver n2 n1")
    solver.tap("deliver n3 n1")
    assert reader.advance(STEP_US_MAX, 0)
    expect(page.locator(".goal-reached")).to_have_count(1)
    press(reader, "PageDown")
    assert reader.read()["words"] == "You are looking at an earlier moment of the run."
    expect(page.locator(".goal-reached")).to_have_count(0)
    reader.click(f"{STRIP} button")
    reader.click(".figure-pause")
    reader.advance(1_000_000)
    assert reader.read()["words"].startswith("Earlier in this run: You delivered 4")
    reader.click(f"{STRIP} button.link")
    assert (read_phase(page), reader.read()["words"][:15]) == ("result", "You delivered 4")


@pytest.mark.full
def test_a_button_that_disappears_lends_its_focus_and_a_branch_keeps_the_try(engine_reader):
    reader, page = engine_reader, engine_reader.page
    solver, expire = open_solver(reader, "stampede"), page.locator("[data-target=expire]")
    show_everything(page)
    solver.wait(1)
    expire.focus()
    solver.tap("expire")
    assert reader.advance(STEP_US_MAX, 0)
    expect(page.locator(".figure-picture input:focus")).to_have_count(1)
    reader.click(f"{STRIP} button")
    assert reader.advance(STEP_US_MAX, 0)
    expect(expire).to_be_focused()
    empty_chart = page.locator(".figure-picture svg").get_by_text("Each try adds a point")
    press(reader, "Home")
    expect(empty_chart).to_have_count(1)
    solver.choose("single_flight", "on")
    expect(empty_chart).to_have_count(0)


@pytest.mark.full
def test_a_leader_on_an_island_counts_the_logs_that_the_picture_shows(engine_reader):
    solver = open_solver(engine_reader, "raft-partition")
    show_everything(engine_reader.page)
    engine_reader.resize(1440, 900)
    for key in ("server n1", "server n2", "pay Ben"):
        solver.tap(key)
    solver.wait_until(lambda: len(solver.nodes["n2"]["state"]["log"]) == 3)
    assert solver.nodes["n1"]["state"]["match_index"]["n2"] == 2
    expect(engine_reader.page.locator(".figure-picture svg")).to_contain_text("stored on 2")


@pytest.mark.full
def test_a_right_tap_is_acknowledged_before_its_effect(engine_reader):
    solver, receipt = (
        open_solver(engine_reader, "checkout"),
        engine_reader.page.locator(".strip-receipt"),
    )
    expect(receipt).to_be_empty()
    solver.tap("node mail")
    solver.wait(0.1)
    expect(receipt).to_have_text("✓ Move made")


@pytest.mark.full
def test_the_autoscalers_goal_is_not_shown_over_the_readers_failures(engine_reader):
    reader, page = engine_reader, engine_reader.page
    solver = open_solver(reader, "spike")
    show_everything(page)
    solver.choose("target", 25)
    reader.advance(STEP_US_MAX, 0)
    expect(page.locator(".goal-reached")).to_have_count(1)
    expect(page.locator(".figure-picture > svg")).to_contain_text("Your servers (not scored)")
    expect(page.locator(".figure-picture > svg path.tone-bad")).to_have_count(0)


@pytest.mark.full
def test_going_on_uncovers_a_picture_that_was_scrolled_under_the_strip(stage):
    reader, page = BrowserReader(stage), stage.page
    speed = open_guide(reader, STEPS)
    reader.operate(speed, option_for(speed, "speed >= 4"))
    assert reader.advance(4_000_000, 0)
    page.evaluate("""() => {
      document.body.style.paddingBottom = "200vh";
      const { top } = document.querySelector("lab-run").getBoundingClientRect();
      scrollBy({ top: top + 60, behavior: "instant" });
    }""")
    page.get_by_role("button", name="Next", exact=True).dispatch_event("click")
    page.wait_for_function(FIGURE_IS_UNCOVERED, arg=2)
