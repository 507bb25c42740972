"""The panel that draws a directed graph and marks its cycles."""

from typing import Any

from playwright.sync_api import expect

SHOW = """async (edges) => {
  const { createPanel } = await import("/static/player/panels/graph.js");
  window.panel ??= createPanel({ title: "G", of: { role: "b" }, edges: "edges", empty: "None." });
  document.querySelector("figure").append(panel.element);
  const a = { state: { role: "a", edges: [["X", "Y", ""]] } };
  panel.update({ state: { nodes: { a, b: { state: { role: "b", edges } } } } });
}"""


def test_only_what_lies_on_a_cycle_is_marked(stage: Any) -> None:
    stage.open(around="<p>A graph.</p>")
    page, said = stage.page, stage.page.locator(".graph-said")
    chain = [["A", "B", "x"], ["A", "B", "y"], ["B", "C", "z"], ["D", "A", "w"]]
    page.evaluate(SHOW, chain)
    expect(said).to_have_text("There is no cycle.")
    expect(page.locator(".graph-arrow")).to_have_text(["x, y", "z", "w"])
    page.evaluate(SHOW, [*chain, ["C", "A", "v"]])
    expect(said).to_have_text("A cycle: A → B → C → A")
    expect(page.locator(".graph-vertex.cyclic")).to_have_text(["A", "B", "C"])
    expect(page.locator(".graph-arrow.cyclic")).to_have_text(["x, y", "z", "v"])
    page.evaluate(SHOW, [])
    expect(said).to_have_text("None.")
    expect(page.locator(".graph-vertex")).to_have_count(0)
