"""Two events of the space-time panel are chosen, and it says which came first."""

from typing import Any

import pytest
from playwright.sync_api import expect

from tests.player.space_time_panel import centre, player, scrub, until

pytestmark = pytest.mark.slow

CHAIN = "A1 happened before C2: A1 → B1 → B2 → C2."
CONCURRENT = "C1 and B2 are concurrent: neither knew of the other."


def diagram(stage: Any, scenario: str = "chain", moment_s: float = 3.4) -> Any:
    stage.lab = "clocks"
    stage.open(scenario)
    until(stage.page, "p.playback.state && p.view.cluster.plan")
    player(stage.page, "(p.viewer.engage(), p.transport.pause())")
    scrub(stage.page, moment_s)
    until(stage.page, "panel.named().length > 0")
    return stage.page


def place(page: Any, name: str) -> tuple[float, float]:
    page.locator(".st-field").scroll_into_view_if_needed()
    found = player(page, f"panel.named().find(({{ event }}) => event.fields.event === '{name}')")
    return centre(page, found)


def click(page: Any, *names: str) -> None:
    for name in names:
        page.mouse.click(*place(page, name))


def answer(page: Any) -> Any:
    return expect(page.locator(".st-order [role=status]"))


def test_two_clicks_tell_the_order_and_the_pair_can_be_handed_in(stage: Any) -> None:
    page = diagram(stage)
    click(page, "C2", "A1")
    answer(page).to_have_text(CHAIN)
    cells = page.locator(".st-order tbody tr").first.locator("td")
    expect(cells).to_have_text(["1", "(1,0,0)", "5.500 s", "(5.500 s, 0)"])
    click(page, "C1", "B2")
    answer(page).to_have_text(CONCURRENT)
    page.get_by_role("button", name="Submit", exact=True).click()
    expect(page.locator('.mark[data-kind="goal"]')).to_have_count(1)


def test_a_finger_need_not_hit_the_marks_exactly(stage: Any) -> None:
    stage.page.set_viewport_size({"width": 390, "height": 844})
    page = diagram(stage)
    screen = page.context.new_cdp_session(page)
    for name in ("C1", "B2"):
        x, y = place(page, name)
        for kind, points in (("touchStart", [{"x": x + 5, "y": y - 14}]), ("touchEnd", [])):
            screen.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
    answer(page).to_have_text(CONCURRENT)


def test_the_keyboard_chooses_events_and_gives_them_up(stage: Any) -> None:
    page = diagram(stage)
    field = page.locator(".st-field")
    for key in ("ArrowDown", "ArrowLeft", "Enter", "ArrowDown", "ArrowDown", "ArrowRight", "Enter"):
        field.press(key)
    answer(page).to_have_text(CHAIN)
    field.press("Enter")
    answer(page).to_contain_text("You chose A1")
    field.press("Escape")
    answer(page).to_contain_text("Choose two events")


@pytest.mark.full
def test_events_that_a_command_in_the_past_replaced_are_given_up(stage: Any) -> None:
    page = diagram(stage)
    click(page, "A1", "C2")
    answer(page).to_have_text(CHAIN)
    scrub(page, 1)
    player(page, "panel.player.act(p.lab.actions.find((a) => a.name === 'crash'), { node: 'B' })")
    answer(page).to_contain_text("Choose two events")


def test_a_chain_is_found_exactly_where_the_vector_clocks_say_so(stage: Any) -> None:
    pairs = diagram(stage, "titles", 9).evaluate(
        """async () => {
          const { chainBetween } = await import("/static/player/panels/space-time/causality.js");
          const { lab, session: { store } } = document.querySelector("lab-run");
          const events = store.history().filter((event) => event.fields?.event).slice(0, 40);
          return events.flatMap((a, i) => events.slice(i + 1).map((b) =>
            [a.fields.vector, b.fields.vector, chainBetween(a, b, store, lab.panels[0].order).length > 0]));
        }"""
    )
    assert {found for *_, found in pairs} == {True, False}
    for *vectors, found in pairs:
        a, b = (map(int, vector.strip("()").split(",")) for vector in vectors)
        assert found == all(x <= y for x, y in zip(a, b, strict=True)), vectors
