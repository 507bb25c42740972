"""Nodes on a map of the world: where their region is, and as far from each other as it is."""

import pytest

from tests.player import atlas_lab, conftest, panel_page
from tests.player.panel_page import a_run, player, scrub, until

pytestmark = pytest.mark.slow

REGIONS = "Object.fromEntries(p.view.cluster.plan.regions.map((one) => [one.region, one]))"
ON_LAND = """(() => {
  const land = document.querySelector("lab-run .land");
  const back = land.getCTM().inverse();
  const isOn = ([x, y]) => land.isPointInFill(new DOMPoint(x, y).matrixTransform(
    back.multiply(land.ownerSVGElement.getCTM() ?? new DOMMatrix())));
  return argument.map(isOn);
})()"""


@pytest.fixture
def catalogue(monkeypatch):
    """The lab that has a map, as if it were the only one."""
    for module in (conftest, panel_page):
        monkeypatch.setattr(module, "find", lambda _slug: atlas_lab.LAB)


@pytest.fixture
def atlas(stage, catalogue):
    a_run(stage, "atlas", "steady", 3)
    scrub(stage.page, 2.5)
    return stage.page


def middle(a, b):
    return [(a["x"] + b["x"]) / 2, (a["y"] + b["y"]) / 2]


def away(a, b):
    return ((a["x"] - b["x"]) ** 2 + (a["y"] - b["y"]) ** 2) ** 0.5


def test_regions_stand_on_the_land_where_they_are(atlas):
    pins = {name: region["pin"] for name, region in player(atlas, REGIONS).items()}
    dallas, frankfurt, tokyo = (pins[name] for name in ("dallas", "frankfurt", "tokyo"))
    assert dallas["x"] < frankfurt["x"] < tokyo["x"]
    assert away(dallas, frankfurt) < away(frankfurt, tokyo) < away(dallas, tokyo)
    places = [[dallas["x"], dallas["y"]], [frankfurt["x"], frankfurt["y"]]]
    atlantic = middle(dallas, frankfurt)
    assert player(atlas, ON_LAND, [*places, atlantic]) == [True, True, False]


@pytest.mark.full
@pytest.mark.parametrize("width", [1440, 768, 390])
def test_each_node_stands_in_its_region_and_no_region_covers_another(atlas, width):
    atlas.set_viewport_size({"width": width, "height": 844})
    until(
        atlas,
        f"(p.viewer.invalidate(), p.view.cluster.width <= {width} && p.view.cluster.plan && "
        f"Object.values({REGIONS}).every(({{ x }}) => x < p.view.cluster.width))",
    )
    regions, places = player(  # at one moment: the next frame may place them anew
        atlas,
        f"[Object.values({REGIONS}), Object.fromEntries(p.view.cluster.plan.places)]",
    )
    for region in regions:
        assert region["w"] / 2 <= region["x"] <= width - region["w"] / 2
        for node in region["nodes"]:
            place = places[node["id"]]
            assert abs(place["x"] - region["x"]) + place["w"] / 2 <= region["w"] / 2
            assert abs(place["y"] - region["y"]) + place["h"] / 2 <= region["h"] / 2
        for other in regions:
            assert other is region or (
                abs(other["x"] - region["x"]) >= (other["w"] + region["w"]) / 2
                or abs(other["y"] - region["y"]) >= (other["h"] + region["h"]) / 2
            )


@pytest.mark.full
def test_one_arrow_leads_from_region_to_region_with_its_length(atlas):
    said = player(
        atlas,
        "p.view.cluster.flows.rates.filter(({ src }) => src.startsWith('in '))"
        ".map((rate) => [rate.src, rate.dst, p.view.cluster.flows.wordsOf(rate)])",
    )
    assert {(src, dst, words.split("/s, ")[1]) for src, dst, words in said} == {
        ("in tokyo", "in frankfurt", "9,300 km"),
        ("in dallas", "in frankfurt", "8,300 km"),
    }


@pytest.mark.full
def test_a_quiet_run_that_shows_every_request_has_its_links_too(stage, catalogue):
    a_run(stage, "atlas", "steady", 3, rate_per_s=9)
    scrub(stage.page, 2.5)
    links = player(stage.page, "p.view.cluster.links.map(({ a, b }) => `${a} ${b}`)")
    assert sorted(links) == sorted(
        ["shop database", *(f"edge-{region} shop" for region in atlas_lab.EDGES)]
    )
