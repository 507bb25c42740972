"""What the servers of all three designs share: a copy on disk, and requests that wait.

A running server answers every request in time. It passes a request on at most once, and the answer
comes back the same way. So a member behind a partition cannot use the servers on the other side.
"""

from typing import Any, ClassVar

import msgspec

from labs.catalog.replication.config import BEAT_US, TIMEOUT_US, Config, Policy
from labs.catalog.replication.messages import Ping, Reply, Request
from labs.catalog.replication.rows import EMPTY, Row, Store, Version, row_of, with_row
from labs.engine.node import Context, Node


class Server(Node):
    # whether a write's timestamp is raised above that of the row which it replaces
    reads_first: ClassVar[bool] = True

    class Disk(msgspec.Struct):
        store: Store = EMPTY
        policy: Policy | None = None  # if it was changed during the run

    class Memory(msgspec.Struct):
        waiting: dict[int, tuple[str, Request]] = {}  # id -> who asked, and for what
        stamp_ms: int = 0

    config: Config
    disk: Disk
    memory: Memory

    @property
    def policy(self) -> Policy:
        return self.disk.policy or self.config.policy

    @property
    def preference_list(self) -> tuple[str, ...]:
        """The servers that should have a copy."""
        return self.config.servers

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("heartbeat", BEAT_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case Request():
                self.memory.waiting[body.id] = (src, body)
                ctx.set_timer(f"request {body.id}", TIMEOUT_US)
                self.serve(body, ctx)
            case Reply():
                self.answer(body.id, body.row, ctx, body.result)
            case Ping():
                ctx.send(src, body)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "heartbeat":
            ctx.set_timer("heartbeat", BEAT_US)
            self.beat(ctx)
        elif waiting := self.memory.waiting.get(int(timer.removeprefix("request "))):
            request = waiting[1]
            result = "unconfirmed" if request.operation == "write" else "refused"
            self.answer(request.id, Row(request.key), ctx, result)

    def serve(self, request: Request, ctx: Context) -> None:
        """Begin the work on a request."""
        raise NotImplementedError

    def beat(self, ctx: Context) -> None:
        """Do the work that no request waits for."""
        raise NotImplementedError

    def answer(self, id: int, row: Row, ctx: Context, result: str = "done") -> None:
        if waiting := self.memory.waiting.pop(id, None):
            ctx.cancel_timer(f"request {id}")
            ctx.send(waiting[0], Reply(id, result, row))

    def pass_on(self, request: Request, to: str, ctx: Context) -> None:
        """Let another server answer, or refuse if there is none to ask."""
        if request.passed_on or to not in ctx.peers:
            self.answer(request.id, Row(request.key), ctx, "refused")
        else:
            ctx.send(to, msgspec.structs.replace(request, passed_on=True))

    def row(self, key: str) -> Row:
        """The newest row of this key on the disk."""
        return row_of(self.disk.store, key)

    def keep(self, row: Row, ctx: Context) -> bool:
        """Store the row if it is newer than the copy's, and say whether it was."""
        if row.version <= row_of(self.disk.store, row.key).version:
            return False
        self.disk.store = with_row(self.disk.store, row)
        ctx.sync()
        return True

    def stamped(self, request: Request, ctx: Context) -> Row:
        """The row of a write, with a timestamp that this server has not used yet."""
        old, memory = self.row(request.key), self.memory
        known_ms = old.version.number if self.reads_first or old.version.source == ctx.me else 0
        memory.stamp_ms = max(ctx.now_us // 1000, memory.stamp_ms + 1, known_ms + 1)
        return old.changed(request.value, Version(0, memory.stamp_ms, ctx.me))

    def snapshot(self) -> dict[str, Any]:
        store = self.disk.store
        return {
            **{row.key: row.value for row in store},
            **msgspec.structs.asdict(self.policy),
            "holds": ", ".join(row.value for row in store if row.value) or "nothing",
            **dict.fromkeys(("epoch", "position", "lag", "hints", "root", "halves")),
        }
