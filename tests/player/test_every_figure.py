"""Every figure of every lab fits three widths, at the start and with each control at its end.

CI draws one figure for each picture on a phone, and uses the mouse on one control of each kind.
The full tier does both for all figures and widths.
With FIGURE_SHOTS=folder, the tests leave their screenshots there.
"""

import pytest

from tests.lab_page import player
from tests.player.figure_cases import FIGURES, FOR_EACH_CONTROL, FOR_EACH_PICTURE
from tests.player.figure_page import look_at, overlaps
from tests.player.readers import BrowserReader
from tests.tiers import choose_breadth, covering_labs

pytestmark = pytest.mark.slow

ADJUSTED = {
    (figure["picture"], name, value): pytest.param(
        slug,
        figure | {"parameters": figure["parameters"] | {name: value}},
        id=f"{slug}-{figure['name']}-{name}-{value}",
    )
    for slug, figure in (case.values for case in reversed(FIGURES))
    for name, values in figure["adjustable"].items()
    for value in (values[0], values[-1])
}
WIDTHS = choose_breadth({390: 800}, {1440: 900, 768: 1024, 390: 800})


def look_at_all_widths(reader, name):
    for width, height in WIDTHS.items():
        reader.resize(width, height)
        look_at(reader.page, f"{name}-{width}")
        for _ in range(3):
            reader.advance(170_000)
            assert overlaps(reader.page) == [], f"at {width} px"


def check_figure(reader, slug, figure):
    page = reader.page
    reader.open(slug, figure)
    player(page, "p.viewer.engage()")
    reader.advance(3_000_000)
    look_at_all_widths(reader, f"{slug}-{figure['name']}-start")
    height = player(page, "p.view.picture.offsetHeight")
    for control in figure["controls"]:
        values = [option["value"] for option in control["options"]]
        last = len(values) - 1
        stays = control["start"] is None or values[last] == control["start"]
        reader.operate(control, 0 if stays else last)
        assert not player(page, "p.view.told?.kind === 'refused' && p.view.told.text")
        reader.advance(1_500_000)
    look_at_all_widths(reader, f"{slug}-{figure['name']}-used")
    assert player(page, "p.view.picture.offsetHeight") == height, "The page would jump."


@pytest.mark.parametrize(("slug", "figure"), FOR_EACH_PICTURE)
def test_a_picture_is_tidy_at_each_width(engine_reader, slug, figure):
    check_figure(engine_reader, slug, figure)


@pytest.mark.parametrize(("slug", "figure"), FOR_EACH_CONTROL)
def test_a_figure_is_tidy_and_its_controls_are_accepted(stage, slug, figure):
    check_figure(BrowserReader(stage), slug, figure)


@pytest.mark.parametrize(("slug", "figure"), covering_labs(ADJUSTED.values()))
def test_a_picture_can_show_the_extremes_that_the_recorder_offers(
    engine_reader, slug, figure, request
):
    engine_reader.open(slug, figure)
    player(engine_reader.page, "p.viewer.engage()")
    engine_reader.advance(3_000_000)
    look_at_all_widths(engine_reader, request.node.callspec.id)
