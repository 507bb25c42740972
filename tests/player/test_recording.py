"""The words that the recorder finds for what an instructor does in a picture."""

import pytest

from tests.lab_page import player, until
from tests.player.raft_page import CLICK_WITHOUT_FRAMES, open_raft

pytestmark = pytest.mark.slow

RECORD = """async () => {
  const { Recording } = await import("/static/js/editor/recorder/recording.js");
  const p = document.querySelector("lab-run");
  window.recording = new Recording(p, () => {});
  p.viewer.invalidate();
}"""


def test_quick_clicks_become_the_words_of_their_controls(stage):
    page = open_raft(stage, "islands")
    page.evaluate(RECORD)
    until(page, "recording.moment")
    targets = ["server n5", "server n4", "pay Ana", "pay Ben", "islands"]
    page.evaluate(CLICK_WITHOUT_FRAMES, [f"[data-target='{target}']" for target in targets])
    player(page, "recording.catchUp()")
    assert player(page, "recording.instruction") == (
        "Move n5 and n4 to Ben’s island. Let Ana and Ben pay. Join the islands."
    )
    terms = player(page, "recording.acts.map(({ term }) => term)")
    assert terms == ["move_server", "move_server", "pay", "pay", "heal"]


@pytest.mark.full
def test_servers_are_named_by_role_once_chance_has_chosen_a_leader(stage):
    page = open_raft(stage, "election")
    page.evaluate(RECORD)
    player(page, "p.transport.play()")
    for count, role in enumerate(("leader", "follower", "follower"), 1):
        until(page, "recording.moment && [...recording.roles().values()].includes('leader')")
        nodes = player(page, "Object.values(recording.moment.state.nodes)")
        node = next(n["id"] for n in nodes if (n["status"], n["state"].get("role")) == ("up", role))
        page.locator(f"[data-target='node {node}']").click()
        until(page, f"recording.acts.length === {count}")
    assert player(page, "recording.instruction") == "Stop the leader. Stop 2 followers."
