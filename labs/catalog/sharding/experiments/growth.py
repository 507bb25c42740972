"""A fourth server joins a cluster that stores each member twice: by modulo, and on a ring.

The hashes are small and evenly spaced, so that a reader can check where each row belongs. The
picture numbers the servers from 0, like the remainders, so its server 3 is the node s4.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.experiments.base import Experiment, PinningCoordinator, make_action
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import Pins
from labs.catalog.sharding.messages import Request
from labs.catalog.sharding.router import Router
from labs.catalog.sharding.watched import WatchedShard
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.node import Context
from labs.engine.placement import Ring
from labs.engine.workload import Operation

RING_SIZE = 100
HASHES = range(2, RING_SIZE, 5)
ANA_HASH = 42
OLD_POSITIONS = (30, 55, 0)
FIRST_POSITION = 20  # of the new server
OLD_VIRTUAL = ((15, 40, 90), (50, 65, 75), (5, 25, 80))  # the old servers' other virtual nodes
VIRTUAL_OFFSETS = (13, 48, 83)  # from the new server's position to its other virtual nodes
POLL_US = 200_000


class Member(NamedTuple):
    hash: int
    modulo: str  # the key of the member's row under this scheme
    ring: str


def list_members(keys: int) -> tuple[Member, ...]:
    return tuple(map(Member, HASHES, names(keys)[::2], names(keys)[1::2]))


def pin_members(
    keys: int, positions: tuple[int, ...] = OLD_POSITIONS, virtual: Sequence[Sequence[int]] = ()
) -> Pins:
    """`virtual` has the further positions of each server."""
    places = [*enumerate(positions, 1)]
    places += [(number, place) for number, own in enumerate(virtual, 1) for place in own]
    ring = Ring((place % RING_SIZE, f"s{number}") for number, place in places)
    pins = {}
    for member in list_members(keys):
        pins[member.modulo] = (f"s{member.hash % len(positions) + 1}",)
        pins[member.ring] = (ring.owner_at(member.hash),)
    return tuple(pins.items())


class GrowthCoordinator(PinningCoordinator):
    class Disk(PinningCoordinator.Disk):
        servers: int = len(OLD_POSITIONS)
        position: int = FIRST_POSITION
        is_spread: bool = False

    disk: Disk

    def list_positions(self) -> tuple[int, ...]:
        return (*OLD_POSITIONS, self.disk.position)[: self.disk.servers]

    def list_virtual(self) -> tuple[int, ...]:
        """The further positions of the new server."""
        if not self.disk.is_spread or self.disk.servers == len(OLD_POSITIONS):
            return ()
        return tuple((self.disk.position + offset) % RING_SIZE for offset in VIRTUAL_OFFSETS)

    def list_old_virtual(self) -> tuple[tuple[int, ...], ...]:
        return OLD_VIRTUAL if self.disk.is_spread else ()

    def plan_pins(self) -> Pins:
        virtual = (*self.list_old_virtual(), self.list_virtual())
        return pin_members(self.config.keys, self.list_positions(), virtual)

    def set_servers(self, ctx: Context, servers: int) -> str:
        self.disk.servers = servers
        self.follow_plan(ctx)
        return f"Both schemes now use {servers} servers"

    def place_server(self, ctx: Context, position: int) -> str:
        self.disk.position = position
        self.follow_plan(ctx)
        return f"The new server's position on the ring is {position}"

    def spread_server(self, ctx: Context, state: str) -> str:
        self.disk.is_spread = state == "on"
        self.follow_plan(ctx)
        return f"Virtual nodes are {state}"

    def snapshot(self) -> dict[str, Any]:
        before = pin_members(self.config.keys, virtual=self.list_old_virtual())
        return super().snapshot() | {
            "hashes": list_members(self.config.keys),
            "positions": self.list_positions(),
            "virtual": self.list_virtual(),
            "old_virtual": self.list_old_virtual(),
            "first_owners": {key: holders[0] for key, holders in before},
            "next_owners": {key: holders[0] for key, holders in self.disk.map.layout.pins},
        }


class FairShard(WatchedShard):
    """Sends rows in the order of their hashes, so that neither scheme goes first."""

    def find_outgoing(self, ctx: Context) -> None:
        super().find_outgoing(ctx)
        order = names(self.config.keys).index
        self.memory.outgoing = tuple(sorted(self.memory.outgoing, key=order))


class WaitingRouter(Router):
    """Lets a read wait until its row has reached the new owner."""

    def on_missed(self, request: Request, ctx: Context) -> None:
        self.memory.parked.append(request)
        ctx.set_timer("retry", POLL_US)


class AnaClient(ShardingClient):
    """Keeps reading Ana's row under both schemes, and remembers her latest wait under each."""

    class Memory(ShardingClient.Memory):
        asked_us: dict[str, int] = {}  # by key
        waited_us: dict[str, int] = {}

    memory: Memory

    def next_arrival(self, ctx: Context) -> None:
        ctx.set_timer("poll", POLL_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "poll":
            super().on_timer(timer, ctx)
            return
        memory = self.memory
        ana = list_members(self.config.popularity.keys)[HASHES.index(ANA_HASH)]
        for key in (ana.modulo, ana.ring):
            if key in self.list_awaited():
                waited_us = ctx.monotonic_us - memory.asked_us[key]
                memory.waited_us = memory.waited_us | {key: waited_us}
            else:
                memory.arrived += 1
                memory.asked_us[key] = ctx.monotonic_us
                self.begin(Operation("read", key, None), ctx)
        self.next_arrival(ctx)

    def list_awaited(self) -> list[str]:
        return [operation.key for operation in self.memory.waiting.values()]

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"waited_us": self.memory.waited_us}


SERVERS = int_arg("servers", "Servers", 4, 3, 4)
POSITION = int_arg("position", "Position", 75, 0, RING_SIZE)
STATE = choice_arg("state", "State", ("on", "off"))
ACTIONS = (
    make_action(GrowthCoordinator, GrowthCoordinator.set_servers, "Resize both schemes", SERVERS),
    make_action(
        GrowthCoordinator, GrowthCoordinator.place_server, "Place the new server", POSITION
    ),
    make_action(GrowthCoordinator, GrowthCoordinator.spread_server, "Use virtual nodes", STATE),
)
ROWS = {"hashes": list[Member]}
EXPERIMENT = Experiment(
    pin_keys=pin_members,
    coordinator=GrowthCoordinator,
    router=WaitingRouter,
    shard=FairShard,
    client=AnaClient,
)
