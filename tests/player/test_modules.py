"""How a page loads the modules, and those that need a browser. See also tests/javascript."""

from pathlib import Path
from typing import Any

import pytest
from django.contrib.staticfiles import finders
from playwright.sync_api import expect

from labs.catalog import find
from labs.catalog.studio.design import plain
from labs.catalog.studio.free_play import FIRST_DESIGN
from labs.pages.panels import PLAYER, panel_modules, with_imports
from tests.lab_page import show_panel, until

pytestmark = pytest.mark.slow


@pytest.fixture
def blank(stage: Any) -> Any:
    """A page of the right origin that imports modules."""
    stage.open(around="<p>Nothing here.</p>")
    return stage.page


@pytest.mark.parametrize("slug", ["raft", "caching", "sharding"])
def test_a_page_names_every_module_that_the_browser_loads_for_its_lab(
    stage: Any, requested: Any, slug: str
) -> None:
    """Otherwise the browser finds out about a module only when another one imports it."""
    stage.lab = slug
    named = set(with_imports(PLAYER)) | set(panel_modules(find(slug)))
    stage.open(find(slug).scenarios[0].name)
    until(stage.page, "p.view.tabs.panels.every(Boolean)")
    modules = {url.partition("/static/")[2] for url in requested if url.endswith(".js")}
    assert modules - {"plotly/plotly.min.js"} == named


PANEL = """
import { el, setText } from "/static/player/dom.js";

export function createPanel(spec) {
  const element = el("p", {});
  return {
    element,
    update: ({ state }) => setText(element, `${Object.keys(state.nodes).length} ${spec.unit}`),
  };
}
"""


def test_a_panel_is_one_file(stage: Any, settings: Any, tmp_path: Path) -> None:
    (tmp_path / "player/panels").mkdir(parents=True)
    (tmp_path / "player/panels/node-count.js").write_text(PANEL)
    (tmp_path / "css/panels").mkdir(parents=True)
    (tmp_path / "css/panels/node-count.css").write_text("[role=tabpanel] { tab-size: 3 }")
    settings.STATICFILES_DIRS = [*settings.STATICFILES_DIRS, tmp_path]
    finders.get_finder.cache_clear()
    stage.more_panels = [
        {"panel": "node-count", "title": "Size", "unit": "nodes and clients"},
        {"panel": "no-such-file", "title": "Nothing"},
    ]
    try:
        stage.open()
    finally:
        finders.get_finder.cache_clear()
    show_panel(stage.page, "Size")
    expect(stage.page.get_by_role("tabpanel", name="Size")).to_have_text("8 nodes and clients")
    expect(stage.page.get_by_role("tabpanel", name="Size")).to_have_css("tab-size", "3")
    expect(stage.page.get_by_role("tab", name="Nothing")).to_have_count(0)


@pytest.mark.parametrize(("width", "height"), [(328, 300), (760, 420)])
def test_every_server_stands_on_its_zones_ground_and_on_no_other(
    blank: Any, width: int, height: int
) -> None:
    grounds = blank.evaluate(
        """async ([width, height]) => {
          const { layout } = await import("/static/player/graphics/geometry.js");
          const zones = ["", "east", "west", "north"];
          const nodes = Array.from({ length: 10 }, (_, i) => ({ id: `n${i}`, kind: "server", zone: zones[i % 4] || undefined }));
          const { places, grounds, servers } = layout([...nodes, { id: "c1", kind: "client" }], width, height);
          const paint = document.createElement("canvas").getContext("2d");
          const holds = ({ path, wide }, { x, y }) => {
            paint.lineWidth = wide;
            const shape = new Path2D(path);
            return paint.isPointInPath(shape, x, y) || paint.isPointInStroke(shape, x, y);
          };
          return [servers, grounds.map((one) => [one.zone, nodes.filter(({ id }) => holds(one, places.get(id))).map(({ id }) => id)])];
        }""",
        [width, height],
    )
    servers, held = grounds
    assert servers == [f"n{i}" for i in range(10)]  # keys count them as before
    assert held == [["east", ["n1", "n5", "n9"]], ["west", ["n2", "n6"]], ["north", ["n3", "n7"]]]


def test_an_edit_of_a_design_that_crosses_the_save_of_another_tab_is_kept(blank: Any) -> None:
    design = blank.evaluate(
        """async (shop) => {
      const edits = await import("/static/studio/edits.js");
      const { Draft } = await import("/static/studio/draft.js");
      const never = () => new Promise(() => {});
      const draft = new Draft({ design: shop, revision: 1 }, never, new AbortController().signal);
      draft.set(edits.moved(shop, ["shop"], 0, 40));
      const theirs = edits.moved(shop, ["people"], 0, 20);
      const newValue = JSON.stringify({ base: theirs, design: theirs, revision: 2 });
      dispatchEvent(new StorageEvent("storage", { key: draft.key, newValue }));
      return draft.design; }""",
        plain(FIRST_DESIGN),
    )

    assert [box["y"] for box in design["boxes"]] == [20, 0, 40, 0]
