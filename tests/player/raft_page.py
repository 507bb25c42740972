"""Opens the Raft lab at a figure or a panel."""

from typing import Any

from labs.catalog import find
from tests.lab_page import player, scrub, show_panel, until
from tests.player.figure_page import open_figure


def shown(
    stage: Any, tab: str, moment_s: float = 3.0, scenario: str = "leader-crash", run: str = ""
) -> Any:
    """A panel of a paused run."""
    stage.open(scenario=scenario, run=run)
    page = stage.page
    until(page, "p.playback.state && p.view.cluster.plan")
    page.get_by_role("button", name="Pause", exact=True).click()
    scrub(page, moment_s)
    show_panel(page, tab)
    return page


def broken(stage: Any) -> Any:
    """A run whose promise is broken, a little after."""
    switch = next(one for one in find("raft").switches if one.name == "majority")
    run = stage.make(*switch.script, seed=switch.seed, until_us=switch.until_us, majority=False)
    page = shown(stage, "Checks", 7.9, run=run)
    until(page, "Object.values(p.viewer.now.state.checks).some((check) => !check.holds)")
    return page


CLICK_WITHOUT_FRAMES = """(selectors) => {
  const p = document.querySelector("lab-run");
  window.acted = [];
  p.viewer.on("acted", ({ name, args }) => acted.push(String(args.node ?? name)));
  p.frames.draw = () => false;
  for (const selector of selectors) p.querySelector(selector).click();
}"""


def open_raft(stage, name):
    figure = next(figure for figure in find("raft").info()["figures"] if figure["name"] == name)
    open_figure(stage, "raft", figure)
    player(stage.page, "(p.viewer.engage(), p.transport.pause(), p.runs.make())")
    until(stage.page, "p.session.greeted && p.view.isDrawn")
    return stage.page
