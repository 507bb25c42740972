"""Things in a picture can be moved by dragging, by taps and by keyboard."""

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.pages.figures import figure_of
from tests.lab_page import player, until
from tests.player.figure_page import open_figure, overlaps, settle

pytestmark = pytest.mark.slow

# Takes the place of the figure's picture, to show the parts of the kit that it does not use.
SAMPLER = """async () => {
  const kit = await import("/static/player/drawing.js");
  const { find } = await import("/static/player/page/registry.js");
  const lab = document.querySelector("lab-run");
  const place = (x, y) => kit.around({ x, y }, 80, 40);
  const offer = (per_s, area) =>
    ({ key: per_s, label: `Rate ${per_s}`, area, action: "rate", args: { per_s } });
  find(lab.figure.module).draw = (scene, view) => {
    const dial = { centre: { x: 80, y: 80 }, radius: 50 };
    kit.drawDial(scene, dial, kit.dragRound(scene, view, "boundary", dial));
    const zones = [offer(10, place(160, 200)), offer(20, place(260, 200))];
    const { area } = kit.dragOnto(scene, view, "box", { area: place(50, 200), label: "Box", zones });
    scene.lift(() => kit.rect(scene, area));
    kit.drawButton(scene, view, "tap", offer(30, place(50, 260)));
    const tries = [1, 3, 3.1, 9].map((x) => ({ x, y: 9 / x, label: `TTL ${x} s` }));
    const [x, y] = ["stale reads", "database reads"].map((label) => ({ label, most: 10 }));
    const curve = { x, y, tries, goal: { x: 4, y: 4 } };
    kit.drawTries(scene, { x: 160, y: 0, width: 160, height: 160 }, curve);
    return 300;
  };
  lab.draw(performance.now(), lab.ready_us);
}"""


@pytest.fixture
def figure_page(stage):
    stage.page.emulate_media(reduced_motion="reduce")  # the run stays paused
    return open_figure(stage, "sharding", figure_of(find("sharding").info(), "boundary"))


def point_at(page, x, y):
    """In the units of the picture, which is enlarged at this width."""
    box, zoom = page.locator(".figure-picture").bounding_box(), player(page, "p.view.scene.zoom")
    assert zoom > 1.1
    page.mouse.move(box["x"] + x * zoom, box["y"] + y * zoom)


def expect_box_at(page, x):
    """Both its drawing and its button are there."""
    selector = ".layer-lifted .tone-plain[width='80']"
    until(page, f'Math.abs(p.querySelector("{selector}").x.baseVal.value - {x}) < 1')
    drawn, button = page.locator(selector), page.get_by_role("button", name="Box")
    assert button.bounding_box() == pytest.approx(drawn.bounding_box(), abs=3)


def carry(page, selector, x, y):
    page.locator(selector).hover()
    page.mouse.down()
    point_at(page, x, y)


def expect_sent(page, argument, values):
    sent = f"p.session.marks().flatMap((mark) => mark.args?.{argument} ?? [])"
    until(page, f"{sent}.length >= {len(values)}")
    settle(page)
    assert player(page, sent) == values


def test_a_handle_follows_the_hand_and_sends_its_command_on_release(figure_page):
    page, slider = figure_page, figure_page.get_by_role("slider", name="Boundary")
    carry(page, ".drag-handle", 1, 60)
    expect(slider).to_have_attribute("aria-valuetext", "cut before A")
    page.keyboard.press("Escape")
    page.mouse.up()
    expect(slider).to_have_attribute("aria-valuetext", "cut after M")
    expect_sent(page, "letters", [])

    carry(page, ".drag-handle", 1, 60)
    page.mouse.up()
    expect_sent(page, "letters", [0])
    page.keyboard.press("ArrowRight")
    expect_sent(page, "letters", [0, 1])
    page.locator(".drag-track").click()
    expect_sent(page, "letters", [0, 1, 13])
    expect(slider).to_be_focused()

    page.evaluate(SAMPLER)
    carry(page, ".drag-handle", 130, 80)  # three o'clock on the dial
    page.mouse.up()
    expect_sent(page, "letters", [0, 1, 13, 21])


def test_a_thing_reaches_a_zone_by_drag_taps_or_keys(figure_page):
    page, thing = figure_page, figure_page.get_by_role("button", name="Box")
    page.evaluate(SAMPLER)
    assert overlaps(page) == []
    carry(page, ".draggable", 260, 280)  # beside every zone
    expect_box_at(page, 220)
    page.mouse.up()
    expect_box_at(page, 10)
    expect(thing).to_have_attribute("aria-pressed", "false")

    carry(page, ".draggable", 260, 200)
    page.mouse.up()
    expect_sent(page, "per_s", [20])
    for key in ("Escape", "Enter"):
        thing.press("Enter")
        expect(page.get_by_role("button", name="Rate 10")).to_be_focused()
        page.keyboard.press(key)
        expect(thing).to_be_focused()
    expect_sent(page, "per_s", [20, 10])

    thing.click()
    page.get_by_role("button", name="Rate 20").click()
    page.locator("[data-target=tap]").evaluate("(tap) => [1, 2, 3].map(() => tap.click())")
    expect_sent(page, "per_s", [20, 10, 20, 30, 30, 30])


def test_a_borrowed_control_stands_below_a_picture_that_does_not_draw_it():
    info = find("sharding").info()
    assert figure_of(info, "boundary", controls=["rush"])["controls"][0]["drawn"]
    assert not figure_of(info, "split", controls=["rush"])["controls"][0]["drawn"]
