"""Every server leads: it confirms a write at once, and tells the others with the next heartbeat.

Of two writes that did not know of each other, the later timestamp wins. For causal consistency a
server sends every row that the other lacks, also rows from third servers, in one message. So a
write never arrives before the writes that it may depend on.
"""

from typing import Any

from msgspec.structs import replace

from labs.catalog.replication.messages import Changes, Request
from labs.catalog.replication.rows import EMPTY, Row, Version, versions
from labs.catalog.replication.server import Server
from labs.engine.node import Context


class MultiLeader(Server):
    class Memory(Server.Memory):
        peer_has: dict[str, tuple[Version, ...]] = {}

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Changes):
            self.memory.peer_has[src] = body.has
            for row in body.rows:
                self.merge(row, ctx)
        else:
            super().on_message(src, body, ctx)

    def merge(self, row: Row, ctx: Context) -> None:
        own = self.row(row.key)
        if not self.keep(row, ctx):
            return
        if row.includes(own.version):
            ctx.note("copied", key=row.key, value=row.value)
        else:
            ctx.note("conflict", key=row.key, kept=row.value, dropped=own.value)

    def serve(self, request: Request, ctx: Context) -> None:
        pairs = zip(request.seen, self.disk.store, strict=False)
        if missing := [seen for seen, row in pairs if seen > row.version]:
            ctx.note("too_old")
            self.pass_on(request, max(missing).source, ctx)
            return
        if request.operation == "write":
            self.keep(replace(self.stamped(request, ctx), causes=request.seen), ctx)
        self.answer(request.id, self.row(request.key), ctx)

    def beat(self, ctx: Context) -> None:
        store, with_causes = self.disk.store, "send_causes" in self.config.rules
        for peer in ctx.peers:
            has = self.memory.peer_has.get(peer) or versions(EMPTY)
            rows = tuple(
                row
                for row, version in zip(store, has, strict=True)
                if row.version > version and (with_causes or row.version.source == ctx.me)
            )
            ctx.send(peer, Changes(rows, versions(store)))

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"role": "leader", "setting": "asynchronous"}
