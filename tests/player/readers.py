"""Two ways to go through a figure, with the same methods, so that one check serves both."""

import os

from tests.lab_page import until
from tests.player import figure_page

INPUTS = {"slider": "input", "choice": "input", "toggle": "input", "buttons": "button"}


class BrowserReader:
    """Loads the figure's page, uses the mouse, and has the picture drawn at every moment."""

    def __init__(self, stage):
        self.stage, self.page = stage, stage.page

    def open(self, slug, figure, guide=None, **given):
        figure_page.open_figure(self.stage, slug, figure, guide, **given)

    def resize(self, width, height):
        self.page.set_viewport_size({"width": width, "height": height})
        until(self.page, "Math.abs(p.view.width - p.view.picture.clientWidth) < 2")

    def advance(self, watched_us, terms=None):
        return figure_page.advance(self.page, watched_us, terms)

    def pause(self, watched_us):
        self.advance(watched_us)

    def operate(self, control, index):
        figure_page.operate(self.page, control, index)

    def click(self, selector):
        self.page.locator(selector).first.click()
        figure_page.settle(self.page)


class EngineReader:
    """Follows the engine's run without animation, in a fraction of the time. See reader.js.

    It still needs a JavaScript runtime, because the player's modules compute a figure's numbers and
    its status, and decide whether a step of a guide is done.
    """

    def __init__(self, stage):
        self.stage, self.page = stage, stage.page

    def call(self, function, *arguments):
        script = f"async (all) => (await import('/reader.js')).{function}(...all)"
        return self.page.evaluate(script, list(arguments))

    def open(self, slug, figure, guide=None, **given):
        html = figure_page.figure_html(
            self.stage, slug, figure, guide, preloaded=[], panel_sheets=[], **given
        )
        self.call("open", html, "FIGURE_SHOTS" in os.environ)

    def resize(self, width, height):
        self.page.set_viewport_size({"width": width, "height": height})
        self.call("draw")

    def advance(self, watched_us, terms=-1):
        return self.call("advance", watched_us, terms)

    def pause(self, watched_us):
        self.call("pause", watched_us)

    def drag(self, control, index, rest_us):
        self.call("drag", f'[data-control="{control["name"]}"] input', index, rest_us)

    def read(self, terms=()):
        return self.call("read", list(terms))

    def operate(self, control, index):
        if tag := INPUTS.get(control["kind"]):
            self.call("operate", f'[data-control="{control["name"]}"] {tag}', index)
        else:
            self.click(f'.target[data-action="{control["options"][index]["action"]}"]')

    def click(self, selector):
        self.call("operate", selector, 0)
