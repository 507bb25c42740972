"""Faults for Raft. Random faults seldom reach its hard cases, so most are aimed at the leader."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

import msgspec

from labs.exercises.cases import Draw, Fault
from labs.exercises.nemeses import Nemesis, any_node, repeated
from labs.exercises.track.raft.leaders import CAST, FIRST, SECOND, THIRD
from labs.exercises.track.raft.rules import SETTLE_US

BEGIN_US = SETTLE_US + 200_000  # the first leader has served a request by then
TURN_US = SETTLE_US + 1_100_000  # so that a request can time out before the next fault excuses it


def absence(at_us: int, lasts_us: int, action: str, node: str) -> Fault:
    cut = action == "partition"
    return Fault(at_us, lasts_us, action, {"nodes": [node]} if cut else {"node": node})


def in_turn(text: str, action: str, nodes: Sequence[str], from_us: int = BEGIN_US) -> Nemesis:
    """The next node leaves before a message can reach the one that has returned."""
    faults = [
        absence(from_us + turn * TURN_US, TURN_US - 1000, action, node)
        for turn, node in enumerate(nodes)
    ]
    return Nemesis(text, lambda draw: faults)


def delayed(nemesis: Nemesis) -> Nemesis:
    """Its faults begin after the first election."""

    def faults(draw: Draw) -> Iterator[Fault]:
        for fault in nemesis.faults(replace(draw, busy_us=draw.busy_us - SETTLE_US)):
            yield msgspec.structs.replace(fault, at_us=fault.at_us + SETTLE_US)

    return Nemesis(nemesis.text, faults)


def slow_network(ms: int, double: int) -> Nemesis:
    args = {"loss": 0, "double": double, "ms": ms}
    return Nemesis(
        f"Messages between nodes are {ms} ms late on average, and {double} % arrive twice.",
        lambda draw: [Fault(1000, draw.busy_us - 1000, "bad_network", args)],
    )


def one_copy_left(keeper: str, lost: str) -> Nemesis:
    return Nemesis(
        "A follower is down during a write. Then the other two nodes are killed. "
        f"The {'leader' if lost == FIRST else 'follower that has the write'} stays down, "
        "and the rest start again.",
        lambda draw: [
            absence(SETTLE_US - 10_000, 300_000, "crash", THIRD),
            absence(BEGIN_US, 90_000, "crash", keeper),
            absence(BEGIN_US, TURN_US, "crash", lost),
        ],
    )


def blackout(at_us: int) -> Nemesis:
    return Nemesis(
        f"At {at_us / 1e6:g} s all nodes are killed, and start again with only their disks.",
        lambda draw: [absence(at_us, 1000, "crash", "all")],
    )


def leads_again(at_us: int) -> Nemesis:
    return Nemesis(
        "Then the first leader is made to lead again.",
        lambda draw: [Fault(at_us, 0, "favour", {"node": FIRST, "ms": 1200})],
    )


def left_behind(until_us: int) -> Nemesis:
    """At the end, only the node that was behind has a log that can win."""
    others = in_turn("", "partition", (SECOND, FIRST), until_us + 1000)
    return Nemesis(
        f"A follower is down until {until_us / 1e6:g} s. Then each other node is cut off for "
        "3.6 s, so that this follower must first catch up and then lead.",
        lambda draw: [
            absence(SETTLE_US, until_us - SETTLE_US, "crash", THIRD),
            *others.faults(draw),
        ],
    )


def late_copies(ms: int) -> Nemesis:
    return Nemesis(
        f"The messages of the first write arrive a second time, {ms / 1000:g} s later.",
        lambda draw: [Fault(BEGIN_US, 0, "repeat", {"ms": 250, "later": ms})],
    )


def old_appends(draw: Draw) -> Iterator[Fault]:
    yield absence(BEGIN_US, 750_000, "partition", THIRD)
    yield Fault(BEGIN_US, 0, "repeat", {"ms": 150, "later": 590})
    yield absence(BEGIN_US + 560_000, TURN_US + 200_000, "pause", FIRST)


LEADER_CUT_OFF = in_turn("The leader is cut off for 3.6 s.", "partition", [FIRST])
LEADER_FROZEN = in_turn("The leader freezes for 3.6 s.", "pause", [FIRST])
EACH_CUT_OFF = in_turn("Each node is cut off for 3.6 s, the leader first.", "partition", CAST)
TWO_CUT_OFF = Nemesis(
    "The leader and one follower are cut off together for 3.6 s.",
    lambda draw: [Fault(BEGIN_US, TURN_US, "partition", {"nodes": [FIRST, SECOND]})],
)
OLD_APPENDS = Nemesis(
    "Only one follower hears of two writes. Then the leader freezes, and the messages of the "
    "first write arrive again.",
    old_appends,
)
LEADERS_CUT_OFF = repeated(
    "Again and again, the newest leader is cut off for up to 0.8 s.",
    "partition",
    lambda draw: {"nodes": ["leader"]},
    lasts_us=(400_000, 800_000),
    gap_us=(1000, 300_000),
)
RESTARTS = repeated(
    "Several times a second, a node is killed and starts again at once.",
    "crash",
    any_node,
    lasts_us=(1000, 5000),
    gap_us=(50_000, 200_000),
)
