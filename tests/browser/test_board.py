"""The studio's board on the whole site: with keys, fingers and a mouse, offline, and in a run."""

import re
from collections.abc import Iterator
from typing import Any
from xml.etree import ElementTree

import pytest
from playwright.sync_api import expect

from academy.studio.models import Design
from labs.models import Run
from tests.browser.axe import violations
from tests.browser.board_steps import Point, button, item, keys, middle, press, start
from tests.lab_page import player, scrub, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def board(page: Any, live_site: str) -> Iterator[Any]:
    errors: list[Any] = []
    page.on("pageerror", lambda error: errors.append(error))
    page.set_viewport_size({"width": 1440, "height": 900})
    start(page, live_site)
    yield page
    assert errors == []


def drag(page: Any, start: Point, end: Point) -> None:
    page.mouse.move(*start)
    page.mouse.down()
    page.mouse.move(*end, steps=2)
    page.mouse.up()


def saved(page: Any) -> dict[str, Any]:
    """The boxes and wires in the database by id, once the board says that they are saved."""
    page.locator(".board").get_by_text("Saved", exact=True).wait_for()
    drawing = Design.objects.get().drawing
    return {one["id"]: one for one in (*drawing["boxes"], *drawing["wires"])}


def test_a_design_is_drawn_fixed_and_run_with_the_keyboard_alone(board: Any) -> None:
    keys(board, "Tab Tab Enter")
    keys(board, "ArrowRight ArrowRight ArrowRight w a c c Enter")  # a cache beside the database
    expect(item(board, "cache")).to_be_focused()
    keys(board, "Enter Control+a H o t Tab Tab Tab Space Tab Tab 1 6 Escape")
    keys(board, "Shift+ArrowDown Shift+ArrowDown Control+z Shift+ArrowUp")
    cache = saved(board)["cache"]
    assert (cache["name"], cache["zones"], cache["y"]) == ("Hot", ["a", "b"], 140)
    assert cache["settings"] == {"machines": 16}

    keys(board, "c ArrowUp Enter Enter Tab r Escape")
    assert saved(board)["cache-database"]["settings"] == {"carries": "reads"}
    keys(board, "ArrowUp Control+ArrowDown x Control+c Control+v")
    assert "cache2-database2" in saved(board)

    keys(board, "Delete n w Delete")  # the copies, then the wire of the people
    saved(board)
    expect(board.locator(".board-box.broken").first).to_have_accessible_name(re.compile("problem"))
    keys(board, "! Enter")
    board.locator(".board-box.broken").first.wait_for(state="detached")

    keys(board, "?")
    expect(board.get_by_role("dialog", name="Keys and gestures")).to_contain_text("Duplicate")
    keys(board, "Escape Control+Enter")
    until(board, "p.session.status === 'live'")
    keys(board, "Space n")
    item(board, "cache").get_by_text("costs most").wait_for()
    keys(board, "Space")
    expect(board.locator(".board-bill")).to_contain_text(re.compile("Hot costs most.*from Shop"))
    assert violations(board, "the running board") == []


@pytest.mark.full
def test_a_design_is_drawn_with_fingers_on_a_phone(new_context: Any, live_site: str) -> None:
    page = new_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    start(page, live_site)
    device = page.context.new_cdp_session(page)

    def swipe(*fingers: tuple[Point, Point]) -> None:
        for kind, part in (("touchStart", 0), ("touchMove", 0.5), ("touchMove", 1)):
            points = [
                {"id": i, "x": x + (to_x - x) * part, "y": y + (to_y - y) * part}
                for i, ((x, y), (to_x, to_y)) in enumerate(fingers)
            ]
            device.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
        device.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    button(page, "Tidy").tap()
    item(page, "balancer").tap()
    sheet = page.get_by_role("group", name="Selection")
    expect(sheet.locator(".board-field").last).to_be_in_viewport(ratio=0.9)
    assert sheet.evaluate("(sheet) => sheet.scrollHeight <= sheet.offsetHeight")
    button(page, "Add Service").tap()
    swipe((middle(item(page, "service").locator(".box-port")), middle(item(page, "database"))))
    swipe((middle(item(page, "service")), middle(item(page, "service"), 60)))
    drawn = saved(page)
    assert {"balancer-service", "service-database"} <= set(drawn)
    assert drawn["service"]["y"] > drawn["shop"]["y"] > drawn["balancer"]["y"]

    button(page, "Select several").tap()
    for id in ("shop", "service"):
        item(page, id).tap()
    expect(page.get_by_role("group", name="Selection")).to_contain_text("2 components")

    shop = item(page, "shop").locator(".box-body")
    width, (x, y) = shop.bounding_box()["width"], middle(shop)
    swipe(((x, y - 20), (x, y - 40)), ((x, y + 20), (x, y + 40)))
    assert shop.bounding_box()["width"] == pytest.approx(2 * width, rel=0.05)
    assert saved(page) == drawn
    assert page.evaluate("() => document.documentElement.scrollWidth") == 390


@pytest.mark.full
def test_the_mouse_makes_a_second_region_and_a_picture_of_it(board: Any) -> None:
    drag(board, middle(button(board, "Add Cache")), middle(item(board, "w3")))
    board.locator(".board-sheet").get_by_label("Name").fill("<b> & c")
    press(board, "Close")
    board.locator(".board-region text").click()
    press(board, "Duplicate")
    board.locator(".board-sheet").get_by_label("Region").select_option("Tokyo")
    press(board, "Close")
    drag(board, middle(item(board, "shop")), middle(item(board, "shop2"), 7))
    drawn = saved(board)
    assert [drawn[id]["region"] for id in ("shop", "cache2", "cache")] == [
        "tokyo",
        "tokyo",
        "washington",
    ]
    assert (drawn["shop-cache"]["target"], drawn["shop"]["y"] % 20) == ("cache", 0)

    board.keyboard.down("Shift")
    drag(board, middle(item(board, "people"), -70), middle(item(board, "balancer")))
    board.keyboard.up("Shift")
    expect(board.locator(".board-box[aria-pressed=true]")).to_have_count(2)

    with board.expect_download() as download:
        press(board, "Save a picture as SVG")
    texts = ElementTree.parse(download.value.path()).findall(".//{*}text")
    assert {"<b> & c", "Tokyo", "a", "b"} <= {text.text for text in texts}
    assert all(text.attrib["fill"].startswith("rgb") for text in texts)


def test_a_draft_survives_a_lost_connection_a_reload_a_tab_and_another_device(board: Any) -> None:
    board.route("**/save/", lambda route: route.abort())
    press(board, "Add Queue")
    expect(board.locator(".board-failure")).to_contain_text("You are offline")
    board.reload()
    expect(board.locator(".board-failure")).to_contain_text("You are offline")

    elsewhere = Design.objects.get()
    elsewhere.drawing["boxes"][2]["name"] = "Store"
    elsewhere.revision += 1
    elsewhere.save()
    board.unroute("**/save/")
    board.evaluate("() => dispatchEvent(new Event('online'))")
    assert (saved(board)["shop"]["name"], saved(board)["queue"]["name"]) == ("Store", "Queue")
    expect(item(board, "shop")).to_contain_text("Store")

    tab = board.context.new_page()
    tab.goto(board.url)
    press(tab, "Add CDN")
    item(board, "cdn").wait_for()
    press(board, "Add Workers")
    assert {"queue", "cdn", "workers"} <= set(saved(board))


@pytest.mark.full
def test_edits_are_commands_of_the_run_and_a_slower_box_runs_beside_it(board: Any) -> None:
    press(board, "Run")
    until(board, "p.session.status === 'live'")
    scrub(board, 1)
    item(board, "database").click()
    keys(board, "Delete")
    until(board, "!p.viewer.now.state.nodes['database.1-1'] && !p.clock.held")
    scrub(board, 3)
    expect(item(board, "shop")).to_contain_text("fail: no route")
    board.locator(".track input").press("Control+z")
    until(board, "p.viewer.now.state.nodes['database.1-1'] && !p.clock.held")
    assert Run.objects.get().revision == 2
    assert "database" in saved(board)

    board.reload()
    until(board, "p.session.status === 'live'")
    for moment_s, count in ((2, 0), (4, 1), (2, 0), (0.5, 1)):
        scrub(board, moment_s)
        expect(item(board, "database")).to_have_count(count)

    first = player(board, "p.session.run")
    item(board, "balancer").click()
    keys(board, "a s Enter a q Enter")  # in the past, and faster than the server answers
    until(board, f"p.session.run !== '{first}' && p.viewer.now.state.nodes.queue && !p.clock.held")
    assert Run.objects.count() == 2

    item(board, "shop").click()
    board.locator(".board-sheet").get_by_label("Name").fill("Store")  # an edit on its way
    press(board, "What if it were half as fast?")
    board.wait_for_url("**/beside/**")
    until(board, "p.session.status === 'live'")
    scrub(board, 2)
    expect(item(board, "shop").last).to_contain_text(re.compile("Store.*half as fast"))
    expect(item(board, "shop").first).not_to_contain_text("half as fast")

    item(board, "queue").first.click()  # these boards are read-only
    keys(board, "Delete")
    expect(board.locator(".board-sheet").get_by_label("Name")).to_be_disabled()
    expect(item(board, "queue")).to_have_count(2)


@pytest.mark.full
def test_a_number_out_of_range_is_refused_and_changes_nothing(board: Any) -> None:
    item(board, "shop").click()
    machines = board.locator(".board-sheet").get_by_label("Machines", exact=True)
    for typed in ("99999", "-3", "1.5"):
        machines.fill(typed)
        machines.press("Enter")
        expect(machines).to_have_value("2")
    expect(board.locator(".board-note")).to_contain_text("a whole number from 1 to 16")
    expect(button(board, "Undo")).to_be_disabled()


@pytest.mark.full
def test_a_wide_drawing_can_be_read_on_a_phone(board: Any, live_site: str) -> None:
    board.set_viewport_size({"width": 390, "height": 844})
    expect(board.locator(".board-note")).to_contain_text("“Tidy” makes the drawing larger")
    Design.objects.update(share_key="k" * 22)
    board.goto(f"{live_site}/studio/shared/{'k' * 22}/")
    expect(board.locator(".board-world")).not_to_have_class(re.compile("far"))
    people, database = (item(board, id).bounding_box() for id in ("people", "database"))
    assert people["width"] > 100 and database["y"] > people["y"] + 200
