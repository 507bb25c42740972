"""A reader can go back in a figure, and can follow it by keyboard, by ear and in translation."""

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.pages.challenge_figures import find_challenge_figure
from labs.pages.figures import figure_of
from tests.lab_page import player, until
from tests.player.figure_page import overlaps
from tests.player.guide_steps import (
    STEPS,
    STRIP,
    go_back,
    open_guide,
    option_for,
    press,
    read_phase,
)

pytestmark = pytest.mark.slow


def read_time(reader):
    return player(reader.page, "Math.floor(p.clock.t_us)")


@pytest.fixture
def reader(engine_reader):
    """Has broken server 2 and watched for three seconds."""
    engine_reader.open("balancing", figure_of(find("balancing").info(), "broken-server"))
    engine_reader.resize(1000, 800)
    engine_reader.pause(2_000_000)
    engine_reader.click("[data-action=break_server]")
    engine_reader.advance(3_000_000)
    return engine_reader


@pytest.fixture
def speed(engine_reader):
    """The slider of a guide that stands at the result of its first step."""
    slider = open_guide(engine_reader, STEPS)
    engine_reader.pause(1_000_000)
    engine_reader.operate(slider, option_for(slider, "speed >= 4"))
    assert engine_reader.advance(4_000_000, 0)
    return slider


def test_the_reader_steps_through_moments_and_the_description_follows(reader):
    page, words = reader.page, reader.page.get_by_role("group", name="In words")
    expect(page.locator(".figure-announcement")).to_contain_text("above the limit")
    press(reader, "Home")
    expect(words).to_contain_text("All servers are healthy.")
    page.get_by_role("button", name="Next moment").click()
    reader.advance(0)
    expect(page.locator(".figure-announcement")).to_contain_text("ends at once in an error")
    expect(words.get_by_role("row", name="Server 2 broken")).to_be_attached()


def test_a_tap_finds_its_moment_and_a_drag_stops_at_the_present(reader):
    page, present_us = reader.page, read_time(reader)
    page.locator(".scrubber").get_by_text("Break server 2").click()
    assert read_time(reader) == player(page, "p.session.marks()[0].t_us")
    box = page.locator(".scrubber-track").bounding_box()
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"], box["y"])
    page.mouse.up()
    assert read_time(reader) == present_us


def test_a_move_in_the_past_replaces_what_followed_until_the_reader_returns(reader):
    press(reader, "Home")
    reader.operate({"kind": "toggle", "name": "passive"}, 1)
    reader.advance(6_000_000)
    expect(reader.page.locator(".scrubber-moments span")).to_contain_text(["Passive health"])
    expect(reader.page.locator(".scrubber-moments")).not_to_contain_text("Break")
    reader.page.get_by_role("button", name="Back to the earlier try").click()
    reader.advance(0)
    expect(reader.page.locator(".scrubber-moments")).to_contain_text("Break")


@pytest.mark.full
def test_a_setting_that_discards_the_readers_moves_says_so(engine_reader):
    engine_reader.open("raft", figure_of(find("raft").info(), "stale-log"))
    engine_reader.advance(7_000_000)
    engine_reader.click("[data-action=campaign]")
    engine_reader.operate({"kind": "toggle", "name": "log_check"}, 0)
    expect(engine_reader.page.locator(".figure-notice")).to_contain_text("started again")


@pytest.mark.full
def test_a_replay_stops_at_the_guides_result_and_next_returns_there(engine_reader, speed):
    reader, result_us = engine_reader, read_time(engine_reader)
    press(reader, "Home")
    reader.click(".figure-pause")
    reader.pause(20_000_000)
    assert (read_time(reader), read_phase(reader.page)) == (result_us, "result")
    press(reader, "Home")
    reader.click(f"{STRIP} button")
    assert read_time(reader) == result_us


@pytest.mark.full
def test_the_past_fulfils_no_step_and_a_move_there_can_be_undone(engine_reader, speed):
    reader, result_us = engine_reader, read_time(engine_reader)
    reader.click(f"{STRIP} button")
    press(reader, "Home")  # where the server is still fast
    assert read_phase(reader.page) == "past"
    press(reader, "End")
    assert read_phase(reader.page) == "watch"
    press(reader, "Home")
    reader.operate(speed, 1)
    go_back(reader)
    assert read_time(reader) == result_us


@pytest.mark.full
def test_a_challenge_shows_nothing_before_it_is_started(engine_reader):
    engine_reader.open("request-path", find_challenge_figure("request-path", "relieve"))
    press(engine_reader, "End")
    assert player(engine_reader.page, "[p.clock.t_us, p.session.run]") == [0, None]


@pytest.mark.full
def test_a_challenge_without_a_picture_answers_a_step(engine_reader):
    engine_reader.open("request-path", find_challenge_figure("request-path", "found-layer"))
    engine_reader.page.get_by_role("button", name="Previous moment").press("Enter")
    expect(engine_reader.page.locator(".figure-announcement")).to_have_text("The start of the run")


def test_a_frame_does_not_undo_a_translation(reader):
    pause = reader.page.locator(".figure-pause")
    pause.evaluate("(button) => (button.innerHTML = '<font>Anhalten</font>')")
    reader.advance(100_000)
    expect(pause).to_have_text("Anhalten")
    reader.click(".figure-pause")
    expect(pause).to_have_text("Play")


@pytest.mark.full
def test_node_names_are_kept_from_translation_also_after_an_update(stage):
    stage.lab = "resilience"
    caption = "<figcaption>A slow catalog fills the database.</figcaption>"
    stage.open(find("resilience").scenarios[0].name, around="{lab}" + caption)
    until(stage.page, "p.view.isDrawn")
    stage.page.evaluate("() => import('/static/js/accessibility/translation.js')")
    kept = stage.page.locator("figure > figcaption [translate=no]")
    expect(kept).to_have_text(["catalog"])
    player(stage.page, "p.parentNode.lastChild.replaceChildren('Restart stock, not the ', 'front')")
    expect(kept).to_have_text(["stock"])


def test_a_figure_fits_320_px_and_its_guide_never_covers_the_focus(engine_reader, speed):
    page = engine_reader.page
    engine_reader.resize(320, 560)
    expect(page.get_by_role("button", name="Previous moment")).to_be_hidden()
    page.get_by_role("button", name="More").click()
    expect(page.get_by_role("button", name="Previous moment")).to_be_visible()
    page.get_by_role("button", name="Describe in words").press("Enter")
    assert "the page scrolls sideways" not in overlaps(page)
    assert player(page, "p.scrollWidth <= p.clientWidth")
    page.locator("[data-control=speed] input").evaluate("""(input) => {
        input.closest("lab-run").style.paddingBottom = "100vh";
        scrollBy({ top: input.getBoundingClientRect().top - 20, behavior: "instant" });
        input.focus({ preventScroll: true });
    }""")
    top = "document.activeElement.getBoundingClientRect().top"
    until(page, f"{top} >= p.hung.getBoundingClientRect().bottom")
