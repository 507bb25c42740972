"""The kinds of fault that the `generator` draws from, by what a task announces."""

import dataclasses
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

from msgspec.structs import replace

from labs.exercises.cases import Draw, Fault, Trigger

MS = 1000
NETWORK = "messages are lost, doubled, reordered or seconds late"
SPLITS = "nodes are cut off"
FREEZES = "nodes freeze"
RESTARTS = "nodes restart"
CLOCKS = "clocks are set forward and back"


@dataclasses.dataclass(frozen=True, slots=True, kw_only=True)
class Aim:
    """Where and when a fault strikes."""

    draw: Draw
    node: str
    at_us: int
    end_us: int
    trigger: Trigger | None
    peers: Sequence[str]  # the other nodes and the services

    def fault(self, action: str, **args: Any) -> Fault:
        return Fault(self.at_us, self.end_us - self.at_us, action, args, self.trigger)


Kind = Callable[[Aim], Iterator[Fault]]


def crash(aim: Aim) -> Iterator[Fault]:
    yield aim.fault("crash", node=aim.draw.pick((aim.node,) * 5 + ("all",)))


def reboot(aim: Aim) -> Iterator[Fault]:
    """So short that the replies to the node's last life reach the next."""
    for fault in crash(aim):
        if fault.trigger:
            yield replace(fault, trigger=replace(fault.trigger, lasts_us_max=MS))
        else:
            yield replace(fault, lasts_us=MS)


def reboot_before_sending(aim: Aim) -> Iterator[Fault]:
    yield from reboot(aim)
    yield aim.fault("lose_messages", node=aim.node, way="from", peer="", every=False)


def reboot_with_stragglers(aim: Aim) -> Iterator[Fault]:
    yield from reboot(aim)
    yield from disturb("hold_messages", aim.draw.pick(("from", "to")), False, aim)


def freeze(aim: Aim) -> Iterator[Fault]:
    yield aim.fault("pause", node=aim.node)


def split(aim: Aim) -> Iterator[Fault]:
    """Never more than half of the nodes, because the services stay with the others."""
    others = [id for id in aim.draw.nodes if id != aim.node]
    most = max(0, len(aim.draw.nodes) // 2 - 1)
    along = aim.draw.sample(others, aim.draw.pick((0, most, most)))
    yield aim.fault("partition", nodes=[aim.node, *along])


def disturb(action: str, way: str, every: bool, aim: Aim) -> Iterator[Fault]:
    peer = aim.draw.pick(("", "", "", aim.draw.pick(aim.peers or ("",))))
    yield aim.fault(action, node=aim.node, way=way, peer=peer, every=every)


def stall(outgoing: str, every: bool, aim: Aim) -> Iterator[Fault]:
    """A partition that delays what is sent to the node, or only the next message on each link. The
    messages of its last step still get out, so their replies are among these.
    """
    link = {"node": aim.node, "peer": ""}
    yield aim.fault("hold_messages", way="to", every=every, **link)
    if aim.trigger and aim.trigger.counts == "steps":
        aim = dataclasses.replace(aim, trigger=replace(aim.trigger, number=aim.trigger.number + 1))
    yield aim.fault(outgoing, way="from", every=True, **link)
    if not every:
        yield aim.fault("lose_messages", way="to", every=True, **link)


def reboot_in_stall(aim: Aim) -> Iterator[Fault]:
    """The replies to its last life arrive when it has asked again in the next."""
    yield from reboot(aim)
    yield from stall("lose_messages", True, aim)


def add_noise(aim: Aim) -> Iterator[Fault]:
    """Its delays are short, because they outlast the fault."""
    pick = aim.draw.pick
    noise = aim.fault("bad_network", loss=pick((0, 30)), double=pick((0, 50)), ms=pick((20, 60)))
    yield replace(noise, trigger=None)


def set_clock(aim: Aim, earlier_us: Sequence[int], restarts: bool) -> Iterator[Fault]:
    """Just before a request, and mostly back to the reading of an earlier one or of the start."""
    pick = aim.draw.pick
    back_us = aim.at_us - pick((0, *[pick(earlier_us or (0,))] * 3))
    ms = pick((*[-back_us // MS] * 3, pick((300, 1000, 5000))))
    if restarts:
        yield Fault(aim.at_us - 3 * MS, 3 * MS, "crash", {"node": aim.node})
    yield Fault(aim.at_us - 2 * MS, 0, "clock_skew", {"node": aim.node, "ms": ms})


DISTURBANCES = tuple(
    partial(disturb, f"{verb}_messages", way, every)
    for verb in ("lose", "hold", "repeat")
    for way in ("from", "to")
    for every in (True, False)
)
STRAGGLERS = tuple(partial(disturb, "hold_messages", way, False) for way in ("from", "to"))
STALLS = (
    partial(stall, "hold_messages", True),
    partial(stall, "lose_messages", True),
    partial(stall, "lose_messages", False),
)
# Each with what the task must announce for it. One that is listed twice is twice as likely.
KINDS: tuple[tuple[set[str], Sequence[Kind]], ...] = (
    ({NETWORK}, (*DISTURBANCES, *STRAGGLERS * 2, *STALLS, *STALLS[1:], add_noise, add_noise)),
    ({SPLITS}, (split,) * 4),
    ({FREEZES}, (freeze,) * 3),
    ({RESTARTS}, (crash, crash, reboot, reboot)),
    ({RESTARTS, NETWORK}, (reboot_before_sending, reboot_with_stragglers, reboot_in_stall)),
)
ABSENCES = (split, freeze, crash, *STALLS)


def list_kinds(announced: Sequence[str]) -> list[Kind]:
    return [kind for needs, kinds in KINDS if needs <= set(announced) for kind in kinds]
