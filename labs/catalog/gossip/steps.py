"""The acts that lessons link to. Scenarios, switches and challenges are written with them too."""

from labs.catalog.gossip.config import S
from labs.engine.actions import ScriptEntry
from labs.engine.definition import step

STEPS = (
    step("sell", "Sell the last jacket", "set", node="first", name="jackets", number=0),
    step("cut-off-last", "Cut the last node off", "partition", nodes=["last"]),
    step("heal", "Repair all links", "heal"),
    step("restock", "Deliver five jackets", "set", node="second", name="jackets", number=5),
    step("fan-out-3", "Tell three nodes in a round", "set_fan_out", fan_out=3, rounds=3),
    step("tell-five", "Tell five nodes, once", "set_fan_out", fan_out=5, rounds=1),
    step("tell-one", "Tell one node, once", "set_fan_out", fan_out=1, rounds=1),
    step("stop-last", "Stop the last node", "crash", node="last"),
    step("restart-all", "Start all stopped nodes", "restart_all"),
    step("pause-last", "Pause the last node", "pause", node="last"),
    step("resume-last", "Resume the last node", "resume", node="last"),
    step("wait-longer", "Suspect for 20 s", "set_suspicion", seconds=20),
    step("silence", "Freeze n4 and kill n5", "silence"),
    step("cut-link", "Cut one link", "cut", a="first", b="last"),
    step("cut-off-first", "Cut the first node off", "partition", nodes=["first"]),
    step("cut-off-second", "Cut the second node off", "partition", nodes=["second"]),
    step("like-first", "Like at the first node", "like", node="first"),
    step("like-second", "Like at the second node", "like", node="second"),
    step("delete-tuna", "Delete tuna at the first node", "delete", node="first", name="tuna"),
    step("add-tuna", "Add tuna at the second node", "add", node="second", name="tuna"),
    step("type-the", "Type “the” at the first node", "type", node="first", name="the", number=1),
    step("type-now", "Type “now” at the second node", "type", node="second", name="now", number=2),
    step("merge", "Merge the changes", "set_merge"),
)


def script(*deeds: tuple[float, str]) -> tuple[ScriptEntry, ...]:
    """Each deed is a moment in seconds and the name of a step."""
    steps = {one.name: one for one in STEPS}
    return tuple((round(at * S), steps[name].action, steps[name].args) for at, name in deeds)
