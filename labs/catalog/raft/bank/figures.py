"""The figures in which the picture is the control."""

from typing import Any

from labs.catalog.raft.switches import RULES
from labs.engine.figures import Control, Figure, Option, readout, slider

TIMEOUTS = {ms: f"{ms} to {2 * ms} ms" for ms in (20, 100, 200, 300, 400)}
# Election timeouts with the same mean. The widest range reaches below the heartbeat interval.
RANGES_MS = ((400, 400), (395, 405), (385, 415), (300, 500), (10, 790))
SPREAD = Control(
    name="spread",
    kind="slider",
    label="Range of the election timeout",
    options=tuple(
        Option(
            label=f"{least} to {most} ms",
            value=most - least,
            parameters={"election_ms_min": least, "election_ms_max": most},
        )
        for least, most in RANGES_MS
    ),
    start=0,
)
TERM = readout("term", "Highest term", source="field", combine="max", drawn=True)
MOMENTS = {
    "became_leader": "{node} elected",
    "crash": "{node} stopped",
    "restart": "{node} started",
    "restart_all": "all started",
    "pay": "{customer} pays",
}


def define_figure(name: str, moments: dict[str, str], **fields: Any) -> Figure:
    usual: dict[str, Any] = {"scenario": name, "status": "none"}
    return Figure(name=name, moments=MOMENTS | moments, **usual | fields)


BANK_FIGURES = (
    define_figure(
        name="timer-race",
        title="The race to lead",
        adjustable={"nodes": (3, 5)},
        task="Tap the leader to stop it. How short can you make Ana's wait for the next one?",
        alt="Servers in a row, each below a column that shows what is left of its election "
        "timeout. Bars compare how long Ana waited for each new leader.",
        controls=(
            slider(
                "timeout", "Election timeout", TIMEOUTS, 300, action="set_timeout", arg="ms"
            ).put_in_picture(),
        ),
        numbers=(readout("wait", "Ana's wait after the last crash", "ms", drawn=True),),
        moments={
            "election_started": "{node} asks for votes",
            "became_leader": "{node} elected",
            "served_again": "Ana is served",
        },
    ),
    define_figure(
        name="held-messages",
        title="You are the network",
        adjustable={"nodes": (3, 5)},
        task="Deliver or drop each message. How few does Ana's payment need?",
        alt="Ana and the leader are above the followers with their logs. Messages wait on the "
        "links between them.",
        numbers=(
            readout("delivered", "Messages delivered for the last payment", drawn=True),
            readout("unconfirmed", "Logs that have the unconfirmed payment", drawn=True),
            readout("rescued", "Whether the last payment outlived a crash (1 or 0)", drawn=True),
        ),
        moments={
            "deliver_held": "{a} to {b}",
            "drop_held": "dropped",
            "resent": "sent again",
            "campaign": "{node} asks",
            "overwritten": "overwritten",
            "paid": "{node} has paid",
        },
    ),
    define_figure(
        name="stale-log",
        title="A candidate with a stale log",
        adjustable={"nodes": (5,)},
        task="n5 has the longest log, but has missed Ana's payment. Can you get it elected?",
        alt="Five servers in a row, each with its log below it and its vote above it.",
        controls=(RULES["log_check"].control(label="Voters compare logs").put_in_picture(),),
        numbers=(
            readout("votes", "Votes for n5", drawn=True),
            readout("erased", "Logs that lost Ana's payment", drawn=True),
        ),
        moments={
            "campaign": "{node} asks",
            "refused_vote": "vote refused",
            "leader-completeness": "stale leader",
            "state-machine-safety": "payment lost",
            "partition": "",
            "heal": "",
        },
    ),
    define_figure(
        name="islands",
        title="Two islands, two leaders",
        adjustable={"nodes": (3, 5), "check_quorum": (False, True)},
        task="Drag servers across, let Ana and Ben pay, and join the islands. Whose payment lasts?",
        alt="Ana's island is on the left and Ben's on the right. Each server stands on "
        "one of them, beside its log.",
        numbers=(
            readout("led", "Islands with a leader", drawn=True),
            readout("stranded", "Customers who wait while the other has paid", drawn=True),
            readout("victims", "Customers who had a payment overwritten", drawn=True),
        ),
        moments={
            "move_server": "{node} moved",
            "split_islands": "split",
            "heal": "joined",
            "paid": "{node} has paid",
            "overwritten": "overwritten",
        },
    ),
    define_figure(
        name="close-race",
        title="Split votes",
        picture="timer-race",
        task="Tap the leader to stop it. How much randomness does a quick election need?",
        alt="Servers in a row, each below a column that shows what is left of its election "
        "timeout. A band marks the range from which the timeouts are drawn.",
        controls=(SPREAD.put_in_picture(),),
        numbers=(readout("wait", "Ana's wait after the last crash", "ms", drawn=True), TERM),
        moments={
            "election_started": "{node} asks for votes",
            "became_leader": "{node} elected",
            "served_again": "Ana is served",
        },
    ),
    define_figure(
        name="faulty-link",
        title="Pre-vote and check quorum",
        picture="timer-race",
        task="Break the link of one server. Which faults make Ana wait, and what protects her?",
        alt="Servers in a row, each below its election timeout and above the buttons that break "
        "its link. Ana keeps paying.",
        controls=tuple(
            RULES[name].control().put_in_picture() for name in ("pre_vote", "check_quorum")
        ),
        numbers=(
            readout("waiting", "Ana's present wait", "ms", drawn=True),
            readout("deaf", "Servers that can only send", drawn=True),
            TERM,
        ),
        show={"links": True},
        moments={
            "partition": "cut off",
            "deafen": "{node} deaf",
            "heal": "repaired",
            "stepped_down": "{node} deposed",
            "lost_quorum": "{node} steps down",
            "leader-in-time": "",
            "stable-leader": "",
        },
    ),
    define_figure(
        name="small-quorum",
        title="A quorum of two",
        picture="islands",
        scenario="islands",
        parameters={"majority": False},
        task="Two of the five servers count as a quorum. Can you lose a confirmed payment?",
        alt="Ana's island is on the left and Ben's on the right. Each server stands on "
        "one of them, beside its log.",
        controls=(RULES["majority"].control(label="Require a majority"),),
        numbers=(
            readout("leaders", "Leaders", drawn=True),
            readout("erased", "Confirmed payments that no log has", drawn=True),
        ),
        status="guarantees",
        moments={
            "move_server": "{node} moved",
            "split_islands": "split",
            "heal": "joined",
            "paid": "{node} has paid",
            "leader-completeness": "stale leader",
            "state-machine-safety": "logs conflict",
        },
    ),
)
