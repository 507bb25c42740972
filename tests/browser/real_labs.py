"""The figures of the real labs, and what tests do on their pages."""

import os

import pytest

from labs.real import registry
from tests.lab_page import player, until
from tests.player.figure_page import PHONE_HEIGHT
from tests.tiers import covering

PATIENT = {"timeout": 60_000}
PHONE = {"width": 390, "height": 844}


def check_height(lab, name):
    player = lab.locator("lab-run")
    if shots := os.environ.get("FIGURE_SHOTS"):
        player.screenshot(path=f"{shots}/{name}.png")
    height = player.bounding_box()["height"]
    assert height <= PHONE_HEIGHT, f"{name} is {height} px high with:\n{player.inner_text()}"


def press(within, name):
    within.get_by_role("button", name=name, exact=True).click(**PATIENT)


FIGURES = [
    pytest.param(slug, one, id=f"{slug}-{one.name}")
    for slug, lab in registry.labs().items()
    for one in lab.figures
]
FOR_EACH_PICTURE = covering(FIGURES, lambda slug, figure: {figure.picture})


def open_recording(page, site, slug, figure):
    """Returns its length in seconds."""
    page.goto(f"{site}/labs/{slug}/?figure={figure}")
    until(page, "p.runs.later?.length")
    player(page, "p.transport.pause()")
    return player(page, "p.session.store.until_us") / 1e6
