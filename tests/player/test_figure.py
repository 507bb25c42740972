"""A figure's controls are commands of its run, and the workbench shows that same run."""

from dataclasses import asdict
from typing import Any

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.engine.figures import slider
from labs.pages.figures import figure_of
from labs.pages.panels import FIGURE, with_imports
from tests.lab_page import player, until
from tests.player.figure_page import advance, open_figure, settle

pytestmark = pytest.mark.slow

SLOW_SERVER = figure_of(find("balancing").info(), "slow-server") | {"status": "service"}


@pytest.fixture
def page(stage: Any) -> Any:
    return open_figure(stage, "balancing", SLOW_SERVER)


def log(stage: Any) -> list[tuple[str, dict[str, Any]]]:
    return [(one.action, one.args) for one in list(stage.runs.values())[-1].log]


def test_the_keyboard_moves_a_slider_and_the_run_logs_the_command(stage: Any, page: Any) -> None:
    page.get_by_role("slider", name="Server 1").press("End")
    settle(page)
    assert log(stage) == [("slow", {"node": "s1", "times": 6})]
    expect(page.locator(".figure-picture")).to_contain_text("6× slower")


@pytest.mark.full
def test_a_figure_starts_when_its_script_runs_before_the_page_is_parsed(page: Any) -> None:
    page.evaluate("""async () => {
        const html = await (await fetch(location.href)).text();
        document.open();
        document.write(html.match(/<lab-run.*<\\/lab-run>/s)[0]);
        document.close();
    }""")
    expect(page.get_by_role("slider", name="Server 1")).to_be_visible()


def test_a_slider_acts_while_it_is_dragged_and_ends_where_it_is_let_go(
    stage: Any, page: Any
) -> None:
    box = page.get_by_role("slider", name="Server 1").bounding_box()
    y = box["y"] + box["height"] / 2
    page.mouse.move(box["x"] + 5, y)
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] / 2, y, steps=5)
    stage.hears(lambda: stage.runs and log(stage))
    page.mouse.move(box["x"] + box["width"], y, steps=5)
    page.mouse.up()
    settle(page)
    assert log(stage)[-1] == ("slow", {"node": "s1", "times": 6})
    assert len(stage.runs) == 1, "A drag must not create a branch."


def test_a_control_follows_the_log_back_in_time_and_over_a_reload(page: Any) -> None:
    least = page.get_by_role("radio", name="Least connections")
    advance(page, 500_000)
    least.check()
    settle(page)
    advance(page, 500_000)
    page.reload()
    expect(least).to_be_checked()
    player(page, "(p.transport.pause(), p.transport.jump(0))")
    expect(page.get_by_role("radio", name="Round robin")).to_be_checked()


def test_the_workbench_opens_with_the_same_run_and_moment(stage: Any, requested: Any) -> None:
    page = open_figure(stage, "balancing", SLOW_SERVER)
    loaded = {url.partition("/static/")[2] for url in requested if url.endswith(".js")}
    assert loaded == {
        *with_imports(FIGURE),
        *with_imports("labs/catalog/balancing/pictures/balancer.js"),
    }
    page.get_by_role("radio", name="Least connections").check()
    settle(page)
    page.get_by_role("button", name="Pause").click()
    where = player(page, "[p.session.run, p.clock.t_us]")
    page.get_by_role("button", name="More", exact=True).click()
    page.get_by_role("button", name="Open in the workbench").click()
    until(page, "p.view.cluster?.plan && p.view.tabs.panels.every(Boolean)")
    assert player(page, "[p.session.run, p.clock.t_us]") == where
    page.keyboard.press("Escape")
    expect(page.get_by_role("radio", name="Least connections")).to_be_checked()
    assert player(page, "[p.session.run, p.clock.t_us]") == where


@pytest.mark.full
def test_a_figure_starts_over_after_another_set_up_in_the_workbench(stage: Any, page: Any) -> None:
    page.get_by_role("button", name="More", exact=True).click()
    page.get_by_role("button", name="Open in the workbench").click()
    until(page, "p.view.cluster?.plan")
    player(page, "p.runs.startAgain({ scenario: 'quiet' })")
    stage.hears(lambda: stage.created)
    page.get_by_role("button", name="Back to the figure").click()
    stage.hears(lambda: stage.created[-1]["scenario"] == "three-servers")


@pytest.mark.full
def test_the_status_tells_failing_from_recovered(page: Any) -> None:
    status, speed = page.locator(".figure-status"), page.get_by_role("slider", name="Server 1")
    advance(page, 1_000_000)
    expect(status).to_have_text("On target: 99 % answered within 2,500 ms")
    speed.press("End")
    settle(page)
    advance(page, 8_000_000)
    expect(status).to_contain_text("Failing now")
    expect(status).not_to_contain_text("of the last")  # the figure has its own count
    speed.press("Home")
    settle(page)
    advance(page, 12_000_000)
    expect(status).to_have_text("Recovered")


@pytest.mark.full
def test_a_number_agrees_with_the_picture_in_every_frame(stage: Any) -> None:
    page = open_figure(stage, "balancing", figure_of(find("balancing").info(), "tail"))
    page.evaluate("""() => {
        const read = (selector) => [...document.querySelectorAll(selector)].map(
            (one) => one.textContent);
        window.shown = [];
        document.querySelector("lab-run").viewer.on("drawn", () => shown.push([
            read(".figure-picture text").filter((words) => words.startsWith("p99 ")),
            read("[data-number=plain] b, [data-number=hedged] b").map((ms) => `p99 ${ms} ms`),
        ]));
    }""")
    player(page, "p.viewer.engage()")
    until(page, "new Set(shown.map(([picture]) => String(picture))).size > 5")
    for picture, numbers in page.evaluate("shown"):
        assert picture in ([], numbers)


def test_a_slider_for_a_parameter_starts_one_run_when_it_is_let_go(stage: Any) -> None:
    lease = slider("lease", "Lease", {s * 1000: f"{s} s" for s in (2, 3, 10)}, 3000, arg="lease_ms")
    figure = figure_of(find("locks").info(), "lease") | {"controls": [asdict(lease)]}
    page = open_figure(stage, "locks", figure)
    box = page.get_by_role("slider", name="Lease").bounding_box()
    y = box["y"] + box["height"] / 2
    page.mouse.move(box["x"] + 5, y)
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"], y, steps=10)
    expect(page.locator(".figure-slider output")).to_have_text("10 s")
    page.mouse.up()
    until(page, "p.session.status === 'live' && p.runs.settings.lease_ms === 10000")
    assert len({str(one["parameters"]) for one in stage.created}) <= 2  # the first, and this one


@pytest.mark.full
def test_a_set_up_that_is_chosen_while_a_run_is_created_wins(stage: Any, page: Any) -> None:
    player(page, "(p.runs.startWith({ rate_per_s: 5 }), p.runs.startWith({ rate_per_s: 6 }))")
    until(page, "p.session.greeted")
    assert player(page, "p.session.parameters.rate_per_s") == 6


@pytest.mark.full
def test_a_repair_is_a_command_until_the_run_is_violated_and_then_a_new_run(stage: Any) -> None:
    page = open_figure(stage, "caching", figure_of(find("caching").info(), "stale"))
    page.get_by_role("radio", name="Do nothing").check()
    settle(page)
    assert log(stage) == [("set_writes", {"writes": "expire"})]
    advance(page, 9_000_000)
    expect(page.locator(".figure-status")).to_have_attribute("data-kind", "violated")
    page.get_by_role("radio", name="1 s").check()
    stage.hears(lambda: len(stage.created) == 2)
    chosen = stage.created[-1]["parameters"]
    assert (chosen["writes"], chosen["ttl_ms"]) == ("expire", 1_000)
    expect(page.locator(".figure-status")).to_have_attribute("data-kind", "ok")
    expect(page.get_by_role("radio", name="Do nothing")).to_be_checked()


@pytest.mark.full
def test_a_quick_reader_does_not_cancel_the_script_that_prepares_a_figure(stage: Any) -> None:
    page = open_figure(stage, "recovery", figure_of(find("recovery").info(), "gitlab"))
    player(page, "void (p.transport.pause(), p.transport.jump(0))")
    page.locator('.figure [data-action="restore_from"]').first.click()
    settle(page)
    played = sorted(list(stage.runs.values())[-1].log, key=lambda one: one.at_us)
    assert [one.action for one in played] == ["wipe_replica", "wipe", "restore_from"]


def test_a_picture_is_enlarged_as_far_as_its_figure_fits_the_window(page: Any) -> None:
    label = "p.querySelector('text.small').getScreenCTM().a * 12"
    page.set_viewport_size({"width": 1440, "height": 900})
    until(page, f"Math.round({label}) === 15")
    page.set_viewport_size({"width": 1366, "height": 600})
    page.reload()
    until(page, "p.view.isDrawn")
    assert 12 <= round(player(page, label)) < 15
    assert player(page, "p.offsetHeight") <= 600


@pytest.mark.full
def test_failures_show_among_the_customers_and_as_a_word(page: Any) -> None:
    crosses, errors = page.locator("path.tone-bad.thick"), page.locator("[data-number=errors]")
    player(page, "p.viewer.engage()")
    advance(page, 3_000_000)
    assert set(player(page, "p.view.customers.outcomes")) == {"s"}
    assert "target" in errors.inner_text() and "too high" not in errors.inner_text()
    page.get_by_role("slider", name="Server 1").press("End")
    settle(page)
    advance(page, 15_000_000)
    expect(errors).to_contain_text("too high")
    assert set(player(page, "p.view.customers.outcomes")) == {"s", "l"}
    assert crosses.count()


@pytest.mark.full
def test_a_server_has_a_power_button_only_where_it_can_be_stopped(stage: Any, page: Any) -> None:
    power = ".figure-picture circle.tone-ink"
    assert not page.locator(power).count()
    open_figure(stage, "tickets", asdict(find("tickets").figures[0]))
    servers = page.locator(".target[data-action=crash]")
    expect(page.locator(power)).to_have_count(servers.count())
    box = page.locator(power).first.bounding_box()
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(page.locator("text.tone-bad", has_text="stopped")).to_have_count(1)
