"""A drill for the failure detector: one node freezes at the very moment at which another one dies.

Each of the two serves a customer and has an heir, which takes that customer over as soon as it
removes the node from its own list. A basket is kept in memory, so a takeover loses it.

The protocol is the lab's ordinary one. A drill first repairs the cluster and resets the probes'
phases and random numbers, so that the same timeout and pause always give the same result.
"""

from typing import Any, NamedTuple

from labs.catalog.gossip.cluster import configure
from labs.catalog.gossip.config import S
from labs.catalog.gossip.membership import SUSPICION
from labs.catalog.gossip.messages import ALIVE, DEAD, Ack, Belief, Ping, PingReq
from labs.catalog.gossip.node import GossipNode
from labs.catalog.gossip.state import pick
from labs.engine import faults
from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.rng import Rng, seed_of
from labs.engine.simulation import Simulation

NODES = ("n1", "n2", "n3", "n4", "n5")
SLOW, STOPPED = "n4", "n5"
CUSTOMERS = {SLOW: "Ana", STOPPED: "Ben"}
HEIRS = {"n1": SLOW, "n3": STOPPED}  # each probes this member first, as soon as a drill begins
OTHERS_PHASE_US = S // 2
TIMEOUTS_S = range(1, 8)
PAUSES_MS = range(1500, 7000, 1000)
PAUSE_MS = 3500
SEED = 3  # with it, n1 hears the refutation one hop after every pause, which is typical
OPINIONS_MAX = 24


class Drill(NamedTuple):
    began_us: int
    timeout_s: int
    pause_ms: int


class Opinion(NamedTuple):
    """A change in a node's list."""

    member: str
    state: str
    after_us: int  # since the drill began


class DrillNode(GossipNode):
    class Disk(GossipNode.Disk):
        drills: tuple[Drill, ...] = ()  # only the newest
        opinions: tuple[Opinion, ...] = ()  # on the two silent nodes, in that drill

    class Memory(GossipNode.Memory):
        is_frozen: bool = False
        unread: tuple[tuple[str, Ping | PingReq | Ack], ...] = ()
        overdue: tuple[str, ...] = ()  # timers

    disk: Disk
    memory: Memory

    def begin(self, pause_ms: int, incarnations: dict[str, int], ctx: Context) -> None:
        self.disk.drills = (Drill(ctx.now_us, self.settings.suspect_ms // 1000, pause_ms),)
        self.disk.opinions = ()
        self.raise_incarnation(ctx)
        self.memory = self.Memory(
            members={peer: Belief(peer, ALIVE, incarnations[peer] + 1) for peer in ctx.peers},
            probe=self.memory.probe,
            first_incarnation=self.disk.incarnation,
            is_frozen=ctx.me == SLOW,
        )
        for timer in ("ack", *(SUSPICION + peer for peer in ctx.peers)):
            ctx.cancel_timer(timer)
        if self.memory.is_frozen:
            ctx.set_timer("thaw", pause_ms * 1000)
        if first := HEIRS.get(ctx.me):
            rest = [peer for peer in ctx.peers if peer != first]
            self.memory.to_probe = [*pick(rest, len(rest), ctx), first]
        ctx.set_timer("probe", 1 if first else OTHERS_PHASE_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.memory.is_frozen:
            super().on_message(src, body, ctx)
        elif isinstance(body, Ping | PingReq | Ack):
            self.memory.unread += ((src, body),)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "thaw":
            self.thaw(ctx)
        elif self.memory.is_frozen:
            self.memory.overdue += (timer,)
        else:
            super().on_timer(timer, ctx)

    def thaw(self, ctx: Context) -> None:
        memory = self.memory
        unread, overdue = memory.unread, memory.overdue
        memory.is_frozen, memory.unread, memory.overdue = False, (), ()
        ctx.note("thawed")
        for src, body in unread:
            self.on_message(src, body, ctx)
        for timer in overdue:
            self.on_timer(timer, ctx)

    def believe(self, belief: Belief, ctx: Context) -> None:
        disk, member = self.disk, belief.member
        before = self.memory.members[member].state
        super().believe(belief, ctx)
        state = self.memory.members[member].state
        if state == before or member not in CUSTOMERS or not disk.drills:
            return
        if state == DEAD and HEIRS.get(ctx.me) == member:
            ctx.note("took_over", customer=CUSTOMERS[member], member=member)
        opinion = Opinion(member, state, ctx.now_us - disk.drills[0].began_us)
        disk.opinions = (*disk.opinions, opinion)[:OPINIONS_MAX]

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "drills": self.disk.drills,
            "opinions": self.disk.opinions,
            "is_frozen": self.memory.is_frozen,
        }


def run_drill(simulation: Simulation, args: dict[str, Any]) -> str:
    """Whatever `args` leave out stays as it was."""
    processes = simulation.processes
    nodes = {id: one.node for id, one in processes.items() if isinstance(one.node, DrillNode)}
    if not nodes:
        return "Nothing happened, because this scenario has no customers"
    earlier = nodes[SLOW].disk.drills
    pause_ms = args.get("pause_ms", earlier[0].pause_ms if earlier else PAUSE_MS)
    if "timeout_s" in args:
        configure(simulation, suspect_ms=args["timeout_s"] * 1000)

    faults.heal(simulation, {})
    faults.restart_all(simulation, {})
    faults.resume(simulation, {"node": list(nodes)})
    incarnations = {id: node.disk.incarnation for id, node in nodes.items()}
    for id, node in nodes.items():
        process = processes[id]
        process.rng = Rng(seed_of(SEED, "drill", id))
        simulation.call(process, node.begin, pause_ms, incarnations, process.context)
    for seq in list(simulation.flights):
        simulation.drop(seq, "by hand")
    faults.crash(simulation, {"node": [STOPPED]})
    pause_s, timeout_s = pause_ms / 1000, nodes[SLOW].settings.suspect_ms // 1000
    return f"{SLOW} froze for {pause_s:g} s and {STOPPED} died, with a timeout of {timeout_s} s"


ACTIONS = (
    Action(
        name="silence",
        title=f"Drill: freeze {SLOW} and kill {STOPPED}",
        apply=run_drill,
        help="Repairs the cluster. Then one node freezes for a while, and another one stops.",
        starts_round=True,
    ),
    Action(
        name="try_timeout",
        title="Drill with another timeout",
        apply=run_drill,
        args=(int_arg("timeout_s", "Suspicion timeout", 6, TIMEOUTS_S[0], TIMEOUTS_S[-1], "s"),),
        help="Sets the suspicion timeout, and begins a new drill.",
    ),
    Action(
        name="try_pause",
        title="Drill with another pause",
        apply=run_drill,
        args=(int_arg("pause_ms", "Pause", 6500, PAUSES_MS[0], PAUSES_MS[-1], "ms"),),
        help=f"Sets for how long {SLOW} freezes, and begins a new drill.",
    ),
)
