"""A data node stores blocks, and a client writes a file once and then keeps reading it."""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.storage import messages as m
from labs.catalog.storage.name_node import NAME_NODE
from labs.catalog.storage.placement import DATA_NODES
from labs.engine.node import Context, Node

CLIENT = "client"
BLOCKS = 8
HEARTBEAT_US, COPY_US = 500_000, 900_000
FIRST_US, READ_US, READ_TIMEOUT_US = 50_000, 1_000_000, 200_000


class Copy(NamedTuple):
    block: int
    target: str
    done_us: int


class LastRead(NamedTuple):
    block: int
    source: str  # empty if the read failed


class DataNode(Node):
    class Disk(msgspec.Struct):
        blocks: tuple[int, ...] = ()

    class Memory(msgspec.Struct):
        copying: tuple[Copy, ...] = ()

    def on_start(self, ctx: Context) -> None:
        self.on_timer("heartbeat", ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Write):
            self.keep({*self.disk.blocks, body.block}, ctx)
            if body.pipeline == (CLIENT,):
                ctx.send(CLIENT, m.Written(body.block))
            elif body.pipeline:
                ctx.send(body.pipeline[0], m.Write(body.block, body.pipeline[1:]))
        elif body.block not in self.disk.blocks:
            return
        elif isinstance(body, m.Read):
            ctx.send(src, m.Data(body.block))
        elif isinstance(body, m.Delete):
            self.keep({*self.disk.blocks} - {body.block}, ctx)
        elif isinstance(body, m.Replicate):
            self.memory.copying += (Copy(body.block, body.target, ctx.now_us + COPY_US),)
            ctx.set_timer("copy", self.memory.copying[0].done_us - ctx.now_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "heartbeat":
            ctx.send(NAME_NODE, m.Heartbeat(self.disk.blocks))
            ctx.set_timer("heartbeat", HEARTBEAT_US)
            return
        (block, target, _), *others = self.memory.copying
        self.memory.copying = tuple(others)
        if block in self.disk.blocks:
            ctx.send(target, m.Write(block, ()))
        if others:
            ctx.set_timer("copy", others[0][2] - ctx.now_us)

    def keep(self, blocks: set[int], ctx: Context) -> None:
        self.disk.blocks = tuple(sorted(blocks))
        ctx.sync()
        ctx.send(NAME_NODE, m.Heartbeat(self.disk.blocks))

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "data",
            "says": f"{len(self.disk.blocks)} blocks",
            "blocks": self.disk.blocks,
            "copying": self.memory.copying,
        }


class FileClient(Node):
    kind = "client"

    class Memory(msgspec.Struct):
        unwritten: tuple[int, ...] = tuple(range(1, BLOCKS + 1))
        block: int = 0
        operation: int = 0
        untried: tuple[str, ...] = ()
        last_read: LastRead | None = None

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("next", FIRST_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, m.Written):
            memory.unwritten = tuple(one for one in memory.unwritten if one != body.block)
        elif isinstance(body, m.Locations) and body.to_write:
            if body.nodes:
                ctx.send(body.nodes[0], m.Write(body.block, (*body.nodes[1:], CLIENT)))
        elif not memory.operation or body.block != memory.block:
            return
        elif isinstance(body, m.Locations):
            first = ctx.random(0, len(DATA_NODES)) % max(1, len(body.nodes))
            memory.untried = body.nodes[first:] + body.nodes[:first]
            self.try_next(ctx)
        else:
            self.end(src, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if timer == "read":
            self.try_next(ctx)
        elif memory.unwritten:
            for block in memory.unwritten:
                ctx.send(NAME_NODE, m.Locate(block, to_write=True))
            ctx.set_timer("next", READ_US)
        else:
            memory.block, memory.untried = memory.block % BLOCKS + 1, ()
            memory.operation = ctx.invoke("read", f"block {memory.block}", None)
            ctx.send(NAME_NODE, m.Locate(memory.block, to_write=False))
            ctx.set_timer("read", READ_TIMEOUT_US)

    def try_next(self, ctx: Context) -> None:
        memory = self.memory
        if memory.untried:
            ctx.send(memory.untried[0], m.Read(memory.block))
            memory.untried = memory.untried[1:]
            ctx.set_timer("read", READ_TIMEOUT_US)
        else:
            self.end("", ctx)

    def end(self, node: str, ctx: Context) -> None:
        ctx.complete(self.memory.operation, "ok" if node else "fail")
        self.memory.operation, self.memory.last_read = 0, LastRead(self.memory.block, node)
        ctx.cancel_timer("read")
        ctx.set_timer("next", READ_US)

    def snapshot(self) -> dict[str, Any]:
        return {"last_read": self.memory.last_read}
