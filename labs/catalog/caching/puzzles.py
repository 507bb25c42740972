"""A cache keeps an old price, although every writer has deleted the entry."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import permutations

from labs.catalog.caching import messages as m
from labs.catalog.caching.config import DATABASE
from labs.engine.definition import Lab
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Stage, Verdict, pick, shuffle
from labs.engine.rng import Rng
from labs.engine.workload import Operation

CACHE, KEY, FIRST_PRICE = "n1", "k0", 80
CLIENTS = {"Ana": "c1", "Ben": "c2", "Eva": "c3", "Tom": "c4"}
PRICES = {"Eva": 60, "Tom": 70}
LAST_PRICE = PRICES["Tom"]
LEASES = (
    "A miss gives the reader a lease. A delete or a store cancels all earlier leases, and the "
    "cache rejects a store whose lease is cancelled."
)


class StaleCache(Puzzle):
    name = "stale-cache"
    title = "Leave an old price in the cache"
    names = tuple(PRICES)

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        deletes_first = [pick(rng, (False, True)) for _ in PRICES]
        prices = [FIRST_PRICE, *PRICES.values()]
        cached = pick(rng, prices[:-1])
        return {
            "deletes_first": deletes_first,
            "leases": deletes_first[-1] and pick(rng, (False, True)),
            "is_warm": pick(rng, (False, True)),
            "cached": cached,
            "seen": shuffle(rng, (cached, pick(rng, prices))),  # by Ana and Ben
        }

    def set_up(self) -> None:
        rules = {"leases": self.case["leases"], "single_flight": False, "newest_wins": False}
        self.stage = Stage(self.lab, nodes=1, clients=4, workers=1, compare=False, **rules)
        self.writers = dict(zip(PRICES, self.case["deletes_first"], strict=True))
        self.prices = {0: FIRST_PRICE}  # by version
        self.seen: dict[str, int] = {}
        if self.case["is_warm"]:
            self.stage.act(CACHE, "store", KEY, 0, 0)
        for reader in ("Ana", "Ben"):
            self.stage.act(CLIENTS[reader], "begin", Operation("read", KEY, None))
        for writer, deletes_first in self.writers.items():
            self.stage.configure(CLIENTS[writer], invalidate_after_write=not deletes_first)
            self.stage.act(CLIENTS[writer], "begin", Operation("write", KEY, None))

    def pose(self) -> Brief:
        case, (ana, ben) = self.case, self.case["seen"]
        cache = "has it too" if case["is_warm"] else "is empty"
        return Brief(
            f"Let everybody finish, and leave {LAST_PRICE} in the database but "
            f"{case['cached']} in the cache. Ana must see {ana}, and Ben {ben}.",
            (
                f"The database has the price {FIRST_PRICE}, and the cache {cache}.",
                "Ana and Ben each read once, with cache-aside. Ben is fast, so his whole read, "
                "including any store, is one step.",
                *map(self.describe_writer, self.writers),
                LEASES if case["leases"] else "The cache accepts every store.",
            ),
        )

    def describe_writer(self, writer: str) -> str:
        steps = [f"writes {PRICES[writer]} to the database", "deletes the cache entry"]
        first, second = reversed(steps) if self.writers[writer] else steps
        return f"{writer} first {first}, and then {second}."

    def list_moves(self) -> Iterator[Move]:
        yield Move("Ana", "asks the cache", partial(self.look_up, "Ana"), "Cache")
        yield Move("Ana", "reads the database", partial(self.fetch, "Ana"), "DB")
        yield Move("Ana", "stores her value", partial(self.store, "Ana"), "Cache")
        yield Move("Ben", "reads", partial(self.read, "Ben"), "Cache")
        for writer in self.writers:
            yield Move(writer, "writes", partial(self.write, writer), "DB")
            yield Move(writer, "deletes", partial(self.delete, writer), "Cache")

    def call(self, who: str, server: str, kind: type, obstacle: str) -> None:
        if not self.stage.relay(CLIENTS[who], server, kind):
            raise Impossible(obstacle)
        self.stage.expire(DATABASE, self.stage[DATABASE].config.workers[0])
        self.stage.relay(server, CLIENTS[who])

    def look_up(self, reader: str) -> str:
        self.call(reader, CACHE, m.Get, f"{reader} reads only once.")
        if self.cached is None:
            return "The cache misses."
        self.seen[reader] = self.cached
        return f"The cache hits, so {reader} sees {self.cached} and has finished."

    def fetch(self, reader: str) -> str:
        self.call(reader, DATABASE, m.Read, "A reader goes to the database once, after a miss.")
        self.seen[reader] = self.stored
        return f"{reader} gets {self.stored} from the database."

    def store(self, reader: str) -> str:
        self.call(reader, CACHE, m.Set, "A reader stores once, after reading the database.")
        if self.cached == self.seen[reader]:
            return f"The cache now has {self.cached}."
        return "The cache rejects the value, because its lease was cancelled."

    def read(self, reader: str) -> str:
        found = self.look_up(reader)
        if reader in self.seen:
            return found
        return f"{found} {self.fetch(reader)} {self.store(reader)}"

    def write(self, writer: str) -> str:
        self.call(writer, DATABASE, m.Write, f"{self.describe_writer(writer)} Each happens once.")
        self.prices[self.stage[DATABASE].version(KEY)] = PRICES[writer]
        return f"The database now has {self.stored}."

    def delete(self, writer: str) -> str:
        before = self.cached
        self.call(writer, CACHE, m.Invalidate, f"{self.describe_writer(writer)} Each happens once.")
        return f"The cache forgets {before}." if before else "The cache has no entry to delete."

    @property
    def cached(self) -> int | None:
        entry = self.stage[CACHE].memory.entries.get(KEY)
        return self.prices[entry.version] if entry else None

    @property
    def stored(self) -> int:
        return self.prices[self.stage[DATABASE].version(KEY)]

    def judge(self) -> Verdict:
        for who, id in CLIENTS.items():
            if any(held.src == id for held in self.stage.held):
                return Verdict(False, f"{who} has not finished.")
        found = (self.seen["Ana"], self.seen["Ben"], self.stored, self.cached or "nothing")
        text = "Ana saw {} and Ben {}. The database has {}, and the cache has {}.".format(*found)
        return Verdict(found == (*self.case["seen"], LAST_PRICE, self.case["cached"]), text)

    def show(self) -> dict[str, str]:
        readers = {reader: str(self.seen.get(reader, "")) for reader in ("Ana", "Ben")}
        servers = {"Cache": str(self.cached or "empty"), "DB": str(self.stored)}
        return readers | servers | dict.fromkeys(self.writers, "")

    def propose(self) -> Iterator[list[str]]:
        """Ana misses while the database has her price, and stores last if that is to stay."""
        (ana, _), prices = self.case["seen"], [FIRST_PRICE, *PRICES.values()]
        writes = [f"{writer} writes" for writer in PRICES]
        chain = writes.copy()
        chain.insert(prices.index(ana), "Ana asks the cache")
        deletes = [f"{writer} deletes" for writer in PRICES]
        pairs = list(zip(deletes, writes, strict=True))
        for order in permutations([*chain, *deletes, "Ben reads"]):
            deletes_first = [order.index(delete) < order.index(write) for delete, write in pairs]
            if (
                deletes_first == self.case["deletes_first"]
                and sorted(chain, key=order.index) == chain
            ):
                plan, after = list(order), order.index("Ana asks the cache") + 1
                plan.insert(
                    len(plan) if ana == self.case["cached"] else after, "Ana stores her value"
                )
                plan.insert(after, "Ana reads the database")
                yield plan


PUZZLES = (StaleCache,)
