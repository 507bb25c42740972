"""Every figure of every real lab draws its shipped recording tidily at three widths.

CI draws one figure for each picture, and the full tier draws all.
With FIGURE_SHOTS=folder, the tests leave their screenshots there.
"""

import os
import re

import pytest

from labs.engine.figures import CONTROLS_MAX
from labs.pages.stills import read_stills
from tests.browser.real_labs import FOR_EACH_PICTURE, open_recording
from tests.lab_page import player, scrub, until
from tests.player.figure_page import overlaps

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
WIDTHS = {1440: "light", 768: "dark", 390: "light"}


@pytest.mark.parametrize(("slug", "figure"), FOR_EACH_PICTURE)
def test_a_figure_draws_its_recording(page, served, slug, figure):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    page.on("console", lambda said: said.type == "error" and errors.append(said.text))
    length_s = open_recording(page, served, slug, figure.name)
    ready_us = player(page, "p.session.store.events().find((e) => e.name === 'healthy').t_us")
    opens_at_us = read_stills(slug)[figure.name].opening.at_us
    assert player(page, "p.clock.t_us") == opens_at_us >= ready_us
    assert (
        page.locator(".figure-controls > :not(.figure-buttons), .figure-buttons button").count()
        <= CONTROLS_MAX
    )
    for width, theme in WIDTHS.items():
        page.set_viewport_size({"width": width, "height": 1400})
        page.emulate_media(color_scheme=theme)
        until(page, "Math.abs(p.view.width - p.view.picture.clientWidth) < 2")
        for part in (0, 0.3, 0.95, 0.7):
            scrub(page, round(part * length_s, 2))
            assert overlaps(page) == [], f"at {width} px and {part} of the recording"
            labels = page.locator(".figure-picture text").all_text_contents()
            assert part or "starting" not in "".join(labels), "Nobody has started anything."
            assert not [one for one in labels if re.match(r"\W*1 [a-z]{3,}s\b", one)]
        assert page.evaluate("() => document.documentElement.scrollWidth") <= width
        if shots := os.environ.get("FIGURE_SHOTS"):
            page.screenshot(path=f"{shots}/{slug}-{figure.name}-{width}.png")
    assert errors == []
