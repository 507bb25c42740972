"""Guides with a goal can be finished with the keyboard alone. CI uses each kind of control."""

import pytest

from tests.lab_page import until
from tests.player.figure_page import figure_in, settle
from tests.player.guide_steps import WITH_GOALS, play_guide
from tests.player.readers import BrowserReader
from tests.tiers import covering

pytestmark = pytest.mark.slow

TABS_MAX = 60
LABS = ("access", "autoscale", "capacity", "resilience", "pipeline", "streams", "tradeoffs")
CASES = [case for case in WITH_GOALS if case.values[1].lab in LABS]


def list_control_kinds(guide, block):
    return {(one["kind"], bool(one["drawn"])) for one in figure_in(block)["controls"]}


class KeyboardReader(BrowserReader):
    def tab_to(self, selector):
        target = self.page.locator(selector).first
        key = (
            "Tab"
            if target.evaluate("(e) => e.compareDocumentPosition(document.activeElement) & 2")
            else "Shift+Tab"
        )
        for _ in range(TABS_MAX):
            if target.evaluate("(element) => element === document.activeElement"):
                return target
            self.page.keyboard.press(key)
        raise AssertionError(f"Tab never reaches {selector}.")

    def click(self, selector):
        self.tab_to(selector).press("Enter")
        settle(self.page)

    def choose_radio(self, selector, index):
        self.tab_to(f"{selector}:checked")
        while not self.page.locator(selector).nth(index).is_checked():
            self.page.keyboard.press("ArrowRight")
            settle(self.page)

    def operate(self, control, index):
        if control["kind"] == "buttons":
            self.click(f'[data-control="{control["name"]}"] button >> nth={index}')
            return
        if control["kind"] == "choice":
            self.choose_radio(f'[data-control="{control["name"]}"] input', index)
            return
        target = self.tab_to(f'[data-control="{control["name"]}"] input')
        if control["kind"] == "toggle":
            target.press("Space")
        else:
            distance = index - int(target.input_value())
            for _ in range(abs(distance)):
                self.page.keyboard.press("ArrowUp" if distance > 0 else "ArrowDown")
            if control["drawn"]:
                handle = f"p.view.scene.overlays.get('control {control['name']}')"
                until(self.page, f"{handle}.held === null")
        settle(self.page)


@pytest.mark.parametrize(("guide", "block"), covering(CASES, list_control_kinds))
def test_a_guide_is_finished_by_keyboard(stage, guide, block):
    play_guide(KeyboardReader(stage), guide, block)
