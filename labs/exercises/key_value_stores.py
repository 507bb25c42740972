"""Maelstrom's key-value stores as nodes of an exercise's cluster.

As in Maelstrom, they answer almost at once and never crash. But the network's faults reach them,
or a node could leave all that is hard about a partition to a store.

A store joins only the clusters of programs that contain its name, so that the player shows no idle
ones. Its data is not part of a checkpoint, so the live lab of a planted bug cannot have one.
"""

from collections.abc import Callable
from random import Random

from labs.engine.network import LinkSpec
from labs.engine.node import Context
from labs.exercises.history import Witness
from labs.exercises.services import Service
from labs.sandbox.services import Body, SequentialStore, canonical, services
from labs.sandbox.student.library.messages import STORES, Error
from labs.sandbox.student.messages import Message, message
from labs.sandbox.student.programs import Module, Source, Trusted
from labs.sandbox.student.protocol import sanitized

Links = LinkSpec | Callable[[str, str], LinkSpec]

LINK = LinkSpec(latency_us=1000, jitter_us=300)
REPLY_BYTES_MAX = 8 << 20  # in a run; the nodes' own limits bound what they store
KEYS_SHOWN_MAX = 16
STALE_READ = (
    "seq-kv gave a stale answer in this run, which sequential consistency allows. A node sees the "
    "newest state only after a write of its own that changes a value."
)


def list_named_stores(source: Source) -> list[str]:
    if isinstance(source, Module):
        return [name for name in STORES if name.encode() in source.data]
    text = source.text if isinstance(source, Trusted) else source
    return [name for name in STORES if name in text]


def choose_link(usual: Links, src: str, dst: str) -> LinkSpec:
    if src in STORES or dst in STORES:
        return LINK
    return usual(src, dst) if callable(usual) else usual


class KeyValueStore(Service):
    def __init__(self) -> None:
        super().__init__()
        self.reply_bytes = 0
        self.last_written: dict[bytes, bytes] = {}

    def on_start(self, ctx: Context) -> None:
        self.store = services(Random(ctx.random(0, 2**62)))[ctx.me]  # noqa: S311

    def on_message(self, src: str, body: Message, ctx: Context) -> None:
        if body.in_reply_to is not None or body.type == "error":
            return
        if self.reply_bytes > REPLY_BYTES_MAX:
            text = f"a run may read only {REPLY_BYTES_MAX} bytes"
            self.refuse(src, body, Error(Error.ABORT, text), ctx)
            return
        request = body.read() | {"type": body.type}
        fields = self.store.answer(src, request)
        self._observe(request, fields, ctx)
        reply = message(fields.pop("type"), fields, in_reply_to=body.msg_id)
        self.reply_bytes += len(reply.fields)
        self.send(src, reply, ctx)

    def _observe(self, request: Body, reply: Body, ctx: Context) -> None:
        """Keep writes for the player, and turn a stale read into a hint for the verdict."""
        key = canonical(request.get("key"))
        if field := {"write_ok": "value", "cas_ok": "to"}.get(reply["type"]):
            if key in self.last_written or len(self.last_written) < KEYS_SHOWN_MAX:
                self.last_written[key] = canonical(request.get(field))
        elif request["type"] == "read" and isinstance(self.store, SequentialStore):
            newest = self.store.values.get(key, b"")
            if bytes(reply.get("value", b"")) != newest:
                Witness(ctx).history.hints[ctx.me] = (STALE_READ,)

    def shown(self) -> dict[str, str]:
        return {
            sanitized(key.decode(), 40): sanitized(value.decode(), 200)
            for key, value in self.last_written.items()
        }
