"""A cache keeps an old price, although every writer has deleted the entry."""

from collections.abc import Iterator
from functools import partial
from itertools import permutations

from labs.catalog.caching import messages as m
from labs.catalog.caching.config import DATABASE
from labs.engine.definition import Lab
from labs.engine.measures import listed
from labs.engine.puzzles import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Stage,
    Verdict,
    pick,
    shuffle,
)
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng
from labs.engine.workload import Operation

CACHE, KEY, FIRST_PRICE = "n1", "k0", 80
CLIENTS = {"Ana": "c1", "Ben": "c2", "Eva": "c3", "Tom": "c4"}
PRICES = {"Eva": 60, "Tom": 70}
LAST_PRICE = PRICES["Tom"]
READERS = ("Ana", "Ben")
LABELS = {
    "asks the cache": "Ask cache",
    "reads the database": "Read DB",
    "stores her value": "Store",
    "reads": "Read",
}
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
        self.sources: dict[str, tuple[int, str]] = {}  # the step and the server of each read
        self.last_change = (0, "")  # the step and the client of the last store or delete
        self.rejected_step = 0
        if self.case["is_warm"]:
            self.stage.act(CACHE, "store", KEY, 0, 0)
        for reader in READERS:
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
        self.sources[reader] = (self.step_number, "the cache")
        return f"The cache hits, so {reader} sees {self.cached} and has finished."

    def fetch(self, reader: str) -> str:
        self.call(reader, DATABASE, m.Read, "A reader goes to the database once, after a miss.")
        self.seen[reader] = self.stored
        self.sources[reader] = (self.step_number, "the database")
        return f"{reader} gets {self.stored} from the database."

    def store(self, reader: str) -> str:
        before = self.cached
        self.call(reader, CACHE, m.Set, "A reader stores once, after reading the database.")
        if self.cached != before:
            self.last_change = (self.step_number, reader)
        if self.cached == self.seen[reader]:
            return f"The cache now has {self.cached}."
        self.rejected_step = self.step_number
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
        if before:
            self.last_change = (self.step_number, writer)
        return f"The cache forgets {before}." if before else "The cache has no entry to delete."

    @property
    def cached(self) -> int | None:
        entry = self.stage[CACHE].memory.entries.get(KEY)
        return self.prices[entry.version] if entry else None

    @property
    def stored(self) -> int:
        return self.prices[self.stage[DATABASE].version(KEY)]

    def judge(self) -> Verdict:
        if waiting := self.list_unfinished():
            return Verdict(False, f"{waiting[0]} has not finished.")
        found = (self.seen["Ana"], self.seen["Ben"], self.stored, self.cached or "nothing")
        text = "Ana saw {} and Ben {}. The database has {}, and the cache has {}.".format(*found)
        return Verdict(found == (*self.case["seen"], LAST_PRICE, self.case["cached"]), text)

    def list_unfinished(self) -> list[str]:
        senders = [message.src for message in self.stage.held]
        return [who for who, id in CLIENTS.items() if id in senders]

    def explain_answer(self) -> Explanation:
        for reader, price in zip(READERS, self.case["seen"], strict=True):
            if self.seen.get(reader, price) != price:
                step, source = self.sources[reader]
                text = f"{reader} must see {price}, but {source} had {self.seen[reader]}"
                return Explanation(f"{text} in step {step}.", step, [reader])
        if waiting := self.list_unfinished():
            return Explanation(f"Your answer lacks steps of {listed(waiting)}.", 0, waiting)
        if self.stored != LAST_PRICE:
            step = self.find_step("Eva writes")
            return Explanation(f"Eva's write in step {step} replaced Tom's price.", step, ["DB"])
        step, who = self.last_change
        if self.cached:
            text = (
                f"{who} fetched {self.cached} in step {self.sources[who][0]} and stored it in "
                f"step {step}, and no later step removed it."
            )
        elif self.rejected_step > step:
            step = self.rejected_step
            text = f"The store in step {step} was rejected, because its lease had been cancelled."
        else:
            text = f"{who}'s delete in step {step} came after the last store, so nothing is cached."
        return Explanation(text, step, ["Cache"])

    def draw_scene(self) -> Scene:
        scene = Scene(276)
        self.draw_reader(scene, "Ana", Rect(0, 0, 236, 82))
        self.draw_reader(scene, "Ben", Rect(244, 0, 116, 82))
        cache, database = Rect(30, 110, 300, 56).split(2, 20)
        is_stale = self.cached not in (None, self.stored)
        title = f"Cache: {self.cached or 'empty'}{' (stale)' * is_stale}"
        lease = (
            "Ana has a lease"
            if self.stage[CACHE].memory.leases.current(KEY)
            else "no lease is valid"
        )
        notes = f"must end with {self.case['cached']}", lease * self.case["leases"]
        scene.add_box(cache, title, *notes, name="Cache", tone="busy" if is_stale else "1")
        lines = f"Database: {self.stored}", f"must end with {LAST_PRICE}"
        scene.add_box(database, *lines, name="DB", tone="1")
        for writer, card in zip(self.writers, Rect(0, 194, WIDTH, 82).split(2, 8), strict=True):
            steps = [("writes", f"Write {PRICES[writer]}"), ("deletes", "Delete")]
            steps = steps[::-1] if self.writers[writer] else steps
            plan = ", then ".join(action for action, _ in steps)
            note = plan if writer in self.list_unfinished() else "finished"
            scene.add_box(card, writer, note, name=writer, align="top")
            for (action, label), at in zip(steps, card.take_footer().split(2), strict=True):
                scene.add_button(at, label, move=f"{writer} {action}")
        for move in self.moves_made[-1:]:
            scene.connect(move.actor, move.target)
        return scene

    def draw_reader(self, scene: Scene, reader: str, card: Rect) -> None:
        goal, tone = self.case["seen"][READERS.index(reader)], ""
        note = "missed the cache" if self.find_step(f"{reader} asks the cache") else "has not read"
        if price := self.seen.get(reader):
            state = "must store it" if reader in self.list_unfinished() else "finished"
            note = f"saw {price}, {state}"
            tone = "good" if price == goal else "bad"
        scene.add_box(card, f"{reader} must see {goal}", note, name=reader, tone=tone, align="top")
        moves = [move for move in self.moves.values() if move.actor == reader]
        for move, at in zip(moves, card.take_footer().split(len(moves)), strict=True):
            scene.add_button(at, LABELS[move.action], move=move.text)

    def show(self) -> dict[str, str]:
        readers = {reader: str(self.seen.get(reader, "")) for reader in READERS}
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
