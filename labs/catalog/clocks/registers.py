"""The title of a photo and a shopping cart. Every server takes writes and says "saved" at once.

A server's own write goes through the same rule as a version that arrives. With last write wins,
it can therefore lose at once against an older version from a fast clock.

There are no clients, so a read and the write after it are one step at the server. The server's
vector takes the place of the context that a client of Dynamo keeps from its read (§4.4).
"""

from labs.catalog.clocks import versions
from labs.catalog.clocks.stamps import SERVERS, before, incremented, joined
from labs.catalog.clocks.state import ClockedNode
from labs.catalog.clocks.versions import CART, KEYS, TITLE, Item, Version, Versions
from labs.engine.node import Context

MERGE_US = 1_000_000  # the application is slow enough that the siblings can be seen


class Registers(ClockedNode):
    # Reading

    def held(self, key: str) -> Versions:
        return tuple(version for version in self.disk.versions if version.key == key)

    def number(self, key: str) -> int:
        return max((version.number for version in self.held(key)), default=0)

    def cart(self) -> tuple[Item, ...]:
        if self.config.conflicts == versions.CRDT:
            return versions.observed_remove(self.held(CART))
        return versions.union(self.held(CART))

    def read(self, key: str) -> tuple[str, ...]:
        """What a reader gets. More than one value is a conflict."""
        if key == CART and self.config.conflicts == versions.CRDT and self.held(CART):
            return (versions.items_text(self.cart()),)
        return tuple(version.text for version in self.held(key))

    # Writing

    def set_title(self, title: str, ctx: Context) -> None:
        self.write(TITLE, (), title, ctx)

    def set_title_if(self, title: str, number: int, ctx: Context) -> None:
        if self.config.check_version and number != self.number(TITLE):
            self.memory.refused += 1
            ctx.note("stale", value=title, read=number, number=self.number(TITLE))
            return
        self.set_title(title, ctx)
        self.record_cause(if_version=number)

    def add(self, name: str, ctx: Context) -> None:
        self.write(CART, self.cart_without(name), name, ctx)
        self.record_cause(added=name)

    def remove(self, name: str, ctx: Context) -> None:
        self.write(CART, self.cart_without(name), "", ctx)
        self.record_cause(removed=name)

    def cart_without(self, name: str) -> tuple[Item, ...]:
        return tuple(item for item in self.cart() if item.name != name)

    def write(self, key: str, items: tuple[Item, ...], new: str, ctx: Context) -> None:
        """Make a version that knows all versions heard of. It has `items`, and `new` if given."""
        now = self.tick(ctx)
        vector = incremented(self.disk.known[KEYS.index(key)], ctx.me)
        if new:
            items += (Item(new, ctx.me, vector[SERVERS.index(ctx.me)]),)
        version = Version(key, items, self.number(key) + 1, vector, now)
        operation = ctx.invoke("write", key, version.text)
        ctx.note("wrote", key=key, value=version.text, number=version.number, **now.in_words())
        self.receive_versions((version,), ctx)
        self.broadcast(ctx)
        ctx.complete(operation, "ok")

    # Conflicts

    def receive_versions(self, arrived: Versions, ctx: Context) -> None:
        self.record_cause(versions=arrived)
        for version in arrived:
            if version not in self.disk.versions:
                self.reconcile(version, ctx)
        self.merge_later(ctx)

    def reconcile(self, version: Version, ctx: Context) -> None:
        key, disk = version.key, self.disk
        candidates = (*self.held(key), version)
        if self.config.conflicts == versions.LAST_WRITE_WINS:
            kept: Versions = (self.pick_last(candidates, ctx),)
        else:
            kept = versions.siblings(candidates)
        disk.versions = tuple(v for k in KEYS for v in (kept if k == key else self.held(k)))
        disk.known = tuple(
            joined(known, version.vector) if k == key else known
            for k, known in zip(KEYS, disk.known, strict=True)
        )
        if version not in kept or len(kept) == 1:
            return
        values = self.read(key)
        if len(values) > 1:
            ctx.note("conflict", key=key, values=values, count=len(values))
        else:
            ctx.note("joined", value=values[0])

    def pick_last(self, candidates: Versions, ctx: Context) -> Version:
        winner = versions.last_write(candidates, self.lww_clock)
        for loser in candidates:
            if loser != winner and not before(loser.vector, winner.vector):
                ctx.note("dropped", key=loser.key, value=loser.text, winner=winner.text)
        return winner

    def should_merge(self, ctx: Context) -> bool:
        """Only the last of the writers by name merges: merges by all would conflict again."""
        carts = self.held(CART)
        last = len(carts) > 1 and carts[-1].stamps.server == ctx.me
        return last and self.config.conflicts == versions.MERGE

    def merge_later(self, ctx: Context) -> None:
        if self.should_merge(ctx) and not self.memory.merging:
            self.memory.merging = True
            ctx.set_timer("merge", MERGE_US)

    def merge(self, ctx: Context) -> None:
        self.memory.merging = False
        if self.should_merge(ctx):
            self.write(CART, self.cart(), "", ctx)
            ctx.note("merged", value=self.read(CART)[0])
