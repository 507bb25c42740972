"""Records each lab's card.svg from the lab's free play, or else its first figure:

    python3 manage.py test -- tests/player/record_pictures.py -n0

The files keep the scene's classes instead of colours, so they follow the page's theme.
"""

import re
from dataclasses import asdict
from typing import Any

import pytest

from labs import catalog
from tests.lab_page import player, until
from tests.player.figure_page import advance, open_figure, settle

WIDTH = 530  # just above the width at which a picture is laid out for a phone
FREE_PLAY_WIDTH = 740
WATCHED_S = 6

# Crops the picture to what is drawn, and leaves out what only a live figure needs.
RECORD = """() => {
  const picture = document.querySelector(".figure-picture > svg");
  const { x, y, width, height } = picture.getBBox();
  const box = [x - 4, y - 4, width + 8, height + 8].map(Math.round).join(" ");
  const shapes = [...picture.querySelectorAll(":scope > g > *")].map((one) => one.outerHTML);
  return [`<svg viewBox="${box}">`, ...shapes, "</svg>", ""].join("\\n");
}"""


def shorten(svg: str) -> str:
    """Rounds the coordinates, and leaves out what the style sheet says."""
    rounded = re.sub(r"<[^>]+>", lambda tag: re.sub(r"(\d\.\d)\d+", r"\1", tag[0]), svg)
    return re.sub(r"></(rect|circle|path)>", "/>", rounded).replace(' text-anchor="middle"', "")


# The studio opens with its board, and its picture is drawn by hand.
@pytest.mark.parametrize(
    "slug", [slug for slug in catalog.slugs() if catalog.find(slug).figures and slug != "studio"]
)
def test_record_the_first_figure(stage: Any, slug: str) -> None:
    lab = catalog.find(slug)
    width = FREE_PLAY_WIDTH if lab.free_play else WIDTH
    page = open_figure(stage, slug, asdict(lab.free_play or lab.figures[0]))
    player(page, f"void (p.view.picture.style.cssText = 'width: {width}px; --zoom-max: 1')")
    until(page, f"p.view.width === {width}")
    player(page, "p.viewer.engage()")
    advance(page, WATCHED_S * 1_000_000)
    if lab.free_play:
        first = lab.scenario(lab.free_play.scenario).steps[0]
        player(page, f"p.commands.step(p.lab.steps.find((step) => step.name === '{first}'))")
        settle(page)
        advance(page, 2_400_000)
    player(page, "void p.draw(performance.now(), p.ready_us)")
    svg = shorten(page.evaluate(RECORD))
    assert "<text" in svg, "The figure has drawn nothing."
    (catalog.folder(slug) / "card.svg").write_text(svg, encoding="utf-8")
