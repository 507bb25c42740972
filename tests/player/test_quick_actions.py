"""Actions that come faster than the replies and the frames are all sent, and all announced."""

import pytest

from tests.lab_page import player, until
from tests.player.raft_page import CLICK_WITHOUT_FRAMES, open_raft

pytestmark = pytest.mark.slow

SERVERS = ["n5", "n4", "n3", "n2"]


@pytest.mark.parametrize(
    ("figure", "selectors", "announced"),
    [
        ("islands", [f"[data-target='server {id}']" for id in SERVERS], SERVERS),
        ("election", [f"[data-target='node {id}']" for id in SERVERS], SERVERS),
        ("pre-vote", ["[data-action=partition]", "[data-action=heal]"] * 2, None),
    ],
)
def test_four_quick_clicks_are_four_actions(stage, figure, selectors, announced):
    page = open_raft(stage, figure)
    revision = player(page, "p.session.revision")
    page.evaluate(CLICK_WITHOUT_FRAMES, selectors)
    until(page, f"p.session.revision === {revision + 4} && !p.clock.held")
    player(page, "p.draw(performance.now(), p.ready_us)")
    assert page.evaluate("() => acted") == (announced or ["partition", "heal"] * 2)


def test_starting_again_ends_the_wait_and_drops_the_clicks_behind_it(stage):
    page = open_raft(stage, "election")
    stage.silent = {"command"}
    for id in SERVERS:
        page.locator(f"[data-target='node {id}']").click()
    page.get_by_role("button", name="Start again").click()
    until(page, "p.session.greeted && p.playback.here && !p.clock.held")
    assert [frame["args"] for frame in stage.said if frame["kind"] == "command"] == [{"node": "n5"}]
