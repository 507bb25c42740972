"""A guided figure shows one thing at a time, speaks in one place, and points at what it names."""

import pytest
from playwright.sync_api import expect

from tests.lab_page import player
from tests.player.guide_steps import STEP_US_MAX, STEPS, open_guide, open_solver, option_for

pytestmark = pytest.mark.slow

SLOW_THEN_P99 = (
    "1. Slow it. {needs: speed} {see: speed >= 4 then 1s}\n\n   Server 2 is as fast as before.\n"
    "2. Watch the tail. {see: p99 > 1}"
)


def read_tree(reader):
    """What a screen reader and the keyboard can reach."""
    reader.call("draw")
    return reader.page.locator(".figure").aria_snapshot()


def finish_slowing(reader, speed):
    reader.operate(speed, option_for(speed, "speed >= 4"))
    assert reader.advance(STEP_US_MAX, 0)


def test_a_part_arrives_with_its_step_and_is_announced(engine_reader):
    reader, page = engine_reader, engine_reader.page
    speed = open_guide(reader, SLOW_THEN_P99)
    tree = read_tree(reader)
    assert 'slider "Server 1"' in tree
    assert not [part for part in ("p99", "Algorithm", "Time in the run") if part in tree]
    finish_slowing(reader, speed)
    reader.call("press", "Next")
    tree = read_tree(reader)
    assert "p99" in tree and 'slider "Server 1"' in tree and "Algorithm" not in tree
    expect(page.locator(".figure-announcement")).to_contain_text("New in the figure: p99")
    assert reader.advance(STEP_US_MAX, 0)
    reader.call("press", "Finish")
    assert "Algorithm" in read_tree(reader)


@pytest.mark.full
@pytest.mark.parametrize(
    ("step", "shown"),
    [
        ("Choose another algorithm, and slow it. {see: speed >= 4}", "Algorithm"),
        ("Slow it. {needs: scrubber} {see: speed >= 4}", "Time in the run"),
    ],
)
def test_a_step_that_may_need_a_part_has_it(engine_reader, step, shown):
    open_guide(engine_reader, f"1. {step}")
    assert shown in read_tree(engine_reader)


@pytest.mark.full
def test_a_pictures_parts_are_hidden_from_its_description_until_the_menu_shows_them(engine_reader):
    reader, page = engine_reader, engine_reader.page
    open_solver(reader, "rollout")
    assert not [
        part for part in ("Deploy v3", "Max surge", "Readiness") if part in read_tree(reader)
    ]
    page.get_by_role("button", name="More").click()
    page.get_by_role("button", name="Show everything").click()
    tree = read_tree(reader)
    assert 'button "Deploy v3"' in tree and "Max surge: 2" in tree


@pytest.mark.full
def test_paper_gets_the_whole_figure(engine_reader):
    open_solver(engine_reader, "rollout")
    picture = engine_reader.page.locator(".figure-picture > svg")
    for event, is_whole in (("beforeprint", True), ("afterprint", False)):
        engine_reader.page.evaluate("(type) => dispatchEvent(new Event(type))", event)
        assert ("Max surge" in picture.text_content()) == is_whole


@pytest.mark.full
@pytest.mark.parametrize("width", [390, 1440])
def test_a_comment_a_hint_and_a_result_leave_the_picture_where_it_is(engine_reader, width):
    reader, page = engine_reader, engine_reader.page
    page.set_viewport_size({"width": width, "height": 900})
    solver = open_solver(reader, "raft-commit")
    place = (
        "[p.offsetHeight, p.view.picture.getBoundingClientRect().y - p.getBoundingClientRect().y]"
    )
    before = player(page, place)
    solver.tap("deliver n1 n2")
    solver.tap("deliver n1 n3")
    solver.wait(1)
    for said in ("Not yet.", "Hint:"):
        expect(page.locator(".guide-strip")).to_contain_text(said)
        assert player(page, place) == before
        page.locator(".strip-buttons button").first.click()
    solver.tap("deliver n2 n1")
    solver.tap("deliver n3 n1")
    assert reader.advance(STEP_US_MAX, 0)
    expect(page.locator(".guide-strip")).to_contain_text("Goal reached")
    assert player(page, place) == before


def test_a_step_marks_its_control_and_a_result_lights_up_its_node(engine_reader):
    reader, page = engine_reader, engine_reader.page
    speed, marked = open_guide(reader, SLOW_THEN_P99), page.locator(".pointed")
    reader.call("draw")
    expect(marked).to_have_attribute("aria-label", "Server 1")
    finish_slowing(reader, speed)
    reader.call("draw")
    expect(marked).to_have_count(0)
    page.locator(".guide-name", has_text="Server 2").focus()
    reader.call("draw")
    ring = marked.bounding_box()
    title = page.locator(".figure-picture text", has_text="Server 2").bounding_box()
    assert ring["x"] < title["x"] < title["x"] + title["width"] < ring["x"] + ring["width"]


@pytest.mark.full
def test_a_goal_does_not_mark_its_solution(engine_reader):
    open_guide(engine_reader, STEPS.replace("{needs: speed}", "{needs: p99} {goal}"))
    engine_reader.call("draw")
    expect(engine_reader.page.locator(".pointed")).to_have_count(0)
