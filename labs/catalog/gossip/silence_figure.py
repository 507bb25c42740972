"""The scenario and the figure in which the reader tells a slow node from a dead one."""

from labs.catalog.gossip.scenarios import MEMBERS
from labs.catalog.gossip.silence import PAUSE_MS, PAUSES_MS, TIMEOUTS_S
from labs.engine.definition import Scenario
from labs.engine.figures import Figure, readout, slider

SCENARIO = Scenario(
    name="silence",
    panel="Members",
    title="One node is slow, and one is dead",
    parameters=MEMBERS | {"customers": True, "suspect_ms": 1000, "anti_entropy": False},
    speed=1.2,
    steps=("silence",),
    why="All five nodes answer until a drill begins. The timeout is too short for its pause.",
)
FIGURE = Figure(
    name="slow-or-dead",
    title="Slow or dead?",
    task="n4 freezes while n5 dies. Drag the timeout, and find one that suits both Ana and Ben.",
    alt="Ana shops at n4 and Ben at n5, and three other nodes probe both. A timeline compares "
    "what happens to n4 and n5 with what the others think.",
    scenario=SCENARIO.name,
    controls=(
        slider(
            "pause",
            "Pause of n4",
            {ms: f"{ms / 1000} s" for ms in PAUSES_MS},
            PAUSE_MS,
            action="try_pause",
            arg="pause_ms",
        ).put_in_picture(),
        slider(
            "timeout",
            "Timeout",
            {seconds: f"{seconds} s" for seconds in TIMEOUTS_S},
            1,
            action="try_timeout",
            arg="timeout_s",
        ).put_in_picture(),
    ),
    numbers=(
        readout("mistakes", "Live nodes removed", drawn=True),
        readout("waited", "Ben's wait", "s", decimals=1, drawn=True),
    ),
    status="none",
    moments={"silence": "drill", "took_over": "{member} removed"},
)
