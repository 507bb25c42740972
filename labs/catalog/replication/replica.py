"""A copy without a leader, and the three ways in which it gets a write that it has missed.

The first N servers are the homes of all keys. The others are stand-ins.

- Read repair: the coordinator of a read sends the newest row.
- Hinted hand-off: a stand-in offers a row to its home until the home has taken it.
- Anti-entropy: two homes compare their Merkle trees from the root down, and send only the rows
  whose hashes differ.

Source: DeCandia and others, "Dynamo", SOSP 2007, sections 4.6, 4.7 and 5.
"""

from typing import Any

from labs.catalog.replication import merkle
from labs.catalog.replication.messages import Get, HandOff, Has, Hashes, Leaf, Put, Repair, Taken
from labs.catalog.replication.rows import EMPTY, Row, newest
from labs.catalog.replication.server import Server
from labs.engine.node import Context

COMPARE_BEATS = 4  # a home compares its tree with that of the next partner so often


class Replica(Server):
    class Disk(Server.Disk):
        hints: tuple[tuple[str, Row], ...] = ()  # at most one for each home and key

    class Memory(Server.Memory):
        beats: int = 0

    disk: Disk
    memory: Memory

    @property
    def preference_list(self) -> tuple[str, ...]:
        return self.config.servers[: self.policy.n]

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case Put():
                self.on_put(src, body, ctx)
            case Get():
                self.tell(src, Has(body.id, self.row(body.key)), ctx)
            case Repair(row):
                if self.keep(row, ctx):
                    ctx.note("read_repaired", key=row.key, value=row.value)
            case HandOff(row):
                self.keep(row, ctx)
                ctx.send(src, Taken(row))
            case Taken():
                self.on_taken(src, body, ctx)
            case Hashes():
                self.on_hashes(src, body, ctx)
            case Leaf():
                self.on_leaf(src, body, ctx)
            case _:
                super().on_message(src, body, ctx)

    def on_put(self, src: str, put: Put, ctx: Context) -> None:
        if put.home == ctx.me:
            self.keep(put.row, ctx)
        else:
            self.keep_hint(put.home, put.row, ctx)
        self.tell(src, Has(put.id, put.row), ctx)

    def on_taken(self, src: str, taken: Taken, ctx: Context) -> None:
        if (done := (src, taken.row)) in self.disk.hints:
            self.disk.hints = tuple(hint for hint in self.disk.hints if hint != done)
            ctx.sync()
            ctx.note("handed_off", key=taken.row.key, value=taken.row.value, home=src)

    def on_hashes(self, src: str, hashes: Hashes, ctx: Context) -> None:
        tree = merkle.tree(self.disk.store)
        for place, other in hashes.branches:
            if tree[place] == other:
                continue
            if place >= merkle.FIRST_LEAF:
                ctx.send(src, Leaf(self.disk.store[place - merkle.FIRST_LEAF]))
            else:
                ctx.send(src, Hashes(tuple((one, tree[one]) for one in merkle.children(place))))

    def on_leaf(self, src: str, leaf: Leaf, ctx: Context) -> None:
        row = leaf.row
        if self.keep(row, ctx):
            ctx.note("tree_repaired", key=row.key, value=row.value, partner=src)
        elif self.row(row.key).version > row.version:
            ctx.send(src, Leaf(self.row(row.key)))

    def beat(self, ctx: Context) -> None:
        self.memory.beats += 1
        if ctx.me not in self.preference_list:
            self.drop_replica(ctx)
        elif "anti_entropy" in self.config.rules:
            self.compare(ctx)
        if "hinted_handoff" in self.config.rules:
            for home, row in self.disk.hints:
                ctx.send(home, HandOff(row))

    def compare(self, ctx: Context) -> None:
        turn, rest = divmod(self.memory.beats + self.config.rank, COMPARE_BEATS)
        partners = [home for home in self.preference_list if home != ctx.me]
        if partners and not rest:
            root = (merkle.ROOT, merkle.tree(self.disk.store)[merkle.ROOT])
            ctx.send(partners[(turn + self.config.rank) % len(partners)], Hashes((root,)))

    def drop_replica(self, ctx: Context) -> None:
        """After N was lowered, a former home may have the only copy of a row."""
        store, self.disk.store = self.disk.store, EMPTY
        for row in store:
            if row.value:
                self.keep_hint(self.preference_list[0], row, ctx)

    def keep_hint(self, home: str, row: Row, ctx: Context) -> None:
        hints = {(to, one.key): one for to, one in self.disk.hints}
        hints[home, row.key] = newest((row, hints.get((home, row.key), row)))
        self.disk.hints = tuple((to, one) for (to, _), one in hints.items())
        ctx.sync()
        ctx.note("hinted", key=row.key, value=row.value, home=home)

    def row(self, key: str) -> Row:
        return newest([super().row(key), *(row for _, row in self.disk.hints if row.key == key)])

    def tell(self, server: str, body: Any, ctx: Context) -> None:
        """Send a message. One to the server itself needs no network."""
        if server == ctx.me:
            self.on_message(server, body, ctx)
        else:
            ctx.send(server, body)

    def snapshot(self) -> dict[str, Any]:
        policy, tree = self.policy, merkle.tree(self.disk.store)
        hints = [f"{row.value} for {home}" for home, row in self.disk.hints]
        shown = super().snapshot() | {
            "setting": f"N {policy.n}, R {policy.r}, W {policy.w}",
            "hints": ", ".join(hints) or None,
        }
        if self.config.me not in self.preference_list:
            return shown | {"role": "stand-in", "holds": hints[-1] if hints else "nothing"}
        halves = " ".join(tree[place][:4] for place in merkle.children(merkle.ROOT))
        return shown | {"role": "replica", "root": tree[merkle.ROOT][:4], "halves": halves}
