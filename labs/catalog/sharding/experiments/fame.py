"""Nine cats on three of four shards. The reader makes one famous, moves it and replicates it."""

from typing import Any, NamedTuple

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.experiments.base import Experiment, PinningCoordinator, make_action
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import Pins
from labs.catalog.sharding.messages import Request, Trending
from labs.catalog.sharding.router import Router
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.node import Context
from labs.engine.workload import Operation

CATS = ("Tom", "Luna", "Milo", "Kit", "Nala", "Leo", "Pip", "Bella", "Max")
HOMES = {cat: f"s{number // 3 + 1}" for number, cat in enumerate(CATS)}
FANS_PER_S = 31
LIKES_PER_S = 2  # writes, which every replica has to apply


class Fame(NamedTuple):
    cat: str = ""
    holders: tuple[str, ...] = ()  # the owner first


class Cat(NamedTuple):
    name: str
    key: str
    home: str


NO_FAME = Fame()


def list_cats(keys: int) -> tuple[Cat, ...]:
    return tuple(Cat(cat, key, HOMES[cat]) for cat, key in zip(CATS, names(keys), strict=False))


def pin_cats(keys: int, fame: Fame = NO_FAME) -> Pins:
    return tuple(
        (cat.key, fame.holders if cat.name == fame.cat else (cat.home,)) for cat in list_cats(keys)
    )


class FameCoordinator(PinningCoordinator):
    class Disk(PinningCoordinator.Disk):
        fame: Fame = NO_FAME
        earlier_fame: Fame = NO_FAME

    disk: Disk

    def plan_pins(self) -> Pins:
        return pin_cats(self.config.keys, self.disk.fame)

    def make_famous(self, ctx: Context, cat: str) -> str:
        ctx.send("c1", Trending(names(self.config.keys)[CATS.index(cat)]))
        return self.place_cat(ctx, cat, (HOMES[cat],))

    def move_famous(self, ctx: Context, shard: int) -> str:
        return self.place_cat(ctx, self.disk.fame.cat, (f"s{shard}",))

    def copy_famous(self, ctx: Context, shard: int) -> str:
        cat, holders = self.disk.fame
        return self.place_cat(ctx, cat, tuple(dict.fromkeys((*holders, f"s{shard}"))))

    def drop_copy(self, ctx: Context, shard: int) -> str:
        cat, holders = self.disk.fame
        copies = tuple(holder for holder in holders[1:] if holder != f"s{shard}")
        return self.place_cat(ctx, cat, holders[:1] + copies)

    def place_cat(self, ctx: Context, cat: str, holders: tuple[str, ...]) -> str:
        if not cat:
            return "Nothing changed: no cat is famous"
        if self.disk.fame != Fame(cat, holders):
            self.disk.earlier_fame, self.disk.fame = self.disk.fame, Fame(cat, holders)
        self.follow_plan(ctx)
        shards = " and ".join(f"shard {holder[1:]}" for holder in holders)
        return f"The fans of {cat} now read from {shards}"

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "cats": list_cats(self.config.keys),
            "fame": self.disk.fame,
            "earlier_fame": self.disk.earlier_fame,
        }


class RoundRobinRouter(Router):
    """Counts the reads of each key, so that its replicas get exactly equal shares."""

    class Memory(Router.Memory):
        turns: dict[str, int] = {}

    memory: Memory

    def choose_replica(self, request: Request, holders: tuple[str, ...]) -> str:
        turns = self.memory.turns
        turns[request.key] = turns.get(request.key, 0) + 1
        return holders[turns[request.key] % len(holders)]


class Visitors(ShardingClient):
    """Reads every cat in turn. The timers `fan` and `like` read and write the famous one."""

    class Memory(ShardingClient.Memory):
        trending: str = ""

    memory: Memory

    def next_arrival(self, ctx: Context) -> None:
        ctx.set_timer("arrive", draw_gap_us(self.memory.rate_per_s or self.config.rate_per_s, ctx))

    def draw(self, ctx: Context) -> Operation:
        number = self.memory.arrived * 4 % len(CATS)  # a stride that changes shards each time
        return Operation("read", names(self.config.popularity.keys)[number], None)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Trending):
            self.memory.trending = body.key
            ctx.set_timer("fan", 1)
            ctx.set_timer("like", draw_gap_us(LIKES_PER_S, ctx))
        else:
            super().on_message(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "fan":
            self.begin(Operation("read", self.memory.trending, None), ctx)
            ctx.set_timer("fan", draw_gap_us(FANS_PER_S, ctx))
        elif timer == "like":
            self.begin(Operation("write", self.memory.trending, str(self.memory.arrived)), ctx)
            ctx.set_timer("like", draw_gap_us(LIKES_PER_S, ctx))
        else:
            super().on_timer(timer, ctx)


def draw_gap_us(rate_per_s: int, ctx: Context) -> int:
    return ctx.random(800_000, 1_200_000) // rate_per_s


SHARD = int_arg("shard", "Shard", 4, 1, 4)
CAT = choice_arg("cat", "Cat", CATS)
ACTIONS = (
    make_action(FameCoordinator, FameCoordinator.make_famous, "Make a cat famous", CAT),
    make_action(FameCoordinator, FameCoordinator.move_famous, "Move the famous cat", SHARD),
    make_action(FameCoordinator, FameCoordinator.copy_famous, "Replicate the famous cat", SHARD),
    make_action(FameCoordinator, FameCoordinator.drop_copy, "Remove a replica of the cat", SHARD),
)
ROWS = {"cats": list[Cat], "fame": Fame, "earlier_fame": Fame}
EXPERIMENT = Experiment(
    pin_keys=pin_cats,
    coordinator=FameCoordinator,
    router=RoundRobinRouter,
    client=Visitors,
    transfer_us=500,
    queueing_us=1_000_000,
)
