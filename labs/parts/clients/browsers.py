"""What lies between a click and the service: the name, the connection, and the way of the bytes.

- A browser asks a name server where the site is, and keeps the answer for its time to live. Until
  then it goes to that address, even if nobody is there any more.
- A new connection takes one round trip, and the agreement on its keys one more.
- An answer arrives in windows: ten packets of 1,460 bytes, then twice as many with each round trip.
  Large pages from far away are slow for this reason, whatever the line could carry.

Sources: RFC 1034, section 3.6 (time to live); RFC 9293 and RFC 8446 (a round trip each); RFC 6928
(the first window); RFC 5681 (slow start).
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.calls.rpc_client import FOREVER_US, Call, Pending, Target
from labs.parts.clients.users import Users, UsersConfig
from labs.parts.messages import DEGRADED, OK, Request
from labs.parts.servers.regional import AGREE, CONNECT, MORE, Regional, pick_first_healthy
from labs.parts.servers.server import Job

RESOLVE, PAGE, IMAGES = "resolve", "page", "images"
FIRST_WINDOW_BYTES = 10 * 1_460
NAMES, SITE = 0, 1  # the calls of a browser


def count_round_trips(size_bytes: int, window_bytes: int = FIRST_WINDOW_BYTES) -> int:
    """Count a response's round trips. In slow start, n windows hold 2**n - 1 times the first."""
    return (-(-size_bytes // window_bytes)).bit_length()


def list_steps(kind: str, page_bytes: int, images_bytes: int) -> tuple[str, ...]:
    """List a browser's requests after the DNS lookup, in order. Images reuse the connection, whose
    window has grown.
    """
    if kind != PAGE:
        return (CONNECT, AGREE, kind)
    for_text = count_round_trips(page_bytes)
    for_images = count_round_trips(images_bytes, FIRST_WINDOW_BYTES << for_text)
    text = (CONNECT, AGREE, PAGE, *(MORE,) * (for_text - 1))
    return (*text, IMAGES, *(MORE,) * (for_images - 1)) if images_bytes else text


class NameServer(Regional):
    """Says who is the nearest that answers. It finds out by probes, if `disk.watches`."""

    class Disk(Regional.Disk):
        near: dict[str, tuple[str, ...]] = {}  # browsers -> the doors of the site, nearest first
        watches: bool = True

    disk: Disk

    def go_on(self, id: int, job: Job, ctx: Context) -> None:
        doors = self.disk.near[job.src]
        backends = self.memory.targets[0].backends
        well = [door for door in doors if not self.disk.watches or backends[door].healthy]
        job.why = (well or doors)[0]
        self.finish(id, job, ctx)


class Visit(msgspec.Struct):
    """Changed in place. `todo`: what is still to be asked for, the next one first."""

    kind: str
    key: str
    todo: list[str]
    began_us: int
    person: str = ""


class BrowserConfig(UsersConfig, frozen=True, kw_only=True):
    """`calls`: the name servers, then all doors of the site."""

    ttl_us: int = 30_000_000
    country: str = ""


class Browsers(Users):
    """The people of one country with their browsers. They share what their provider's resolver
    knows.
    """

    config: BrowserConfig

    class Disk(Users.Disk):
        page_bytes: int = 14_000
        images_bytes: int = 150_000

    class Memory(Users.Memory):
        visits: dict[int, Visit] = {}
        address: str = ""
        expires_us: int = 0

    disk: Disk
    memory: Memory

    def begin(self, person: str, ctx: Context) -> None:
        memory, disk = self.memory, self.disk
        memory.arrived += 1
        kind = self.draw(ctx)
        key = self.key(ctx)
        id = ctx.invoke(kind, key, None)
        todo = [*list_steps(kind, disk.page_bytes, disk.images_bytes)]
        if memory.expires_us <= ctx.monotonic_us:
            todo.insert(0, RESOLVE)
        memory.visits[id] = Visit(kind, key, todo, ctx.monotonic_us, person)
        self.next_step(id, memory.visits[id], ctx)

    def next_step(self, id: int, visit: Visit, ctx: Context) -> None:
        what = visit.todo.pop(0)
        call = NAMES if what == RESOLVE else SITE
        self.ask(id, call, Request(id, 0, 0, what, visit.key), FOREVER_US, ctx)

    def route(self, call: Call, target: Target, pending: Pending, now_us: int, ctx: Context) -> str:
        if pending.call == NAMES:
            return pick_first_healthy(call, target, now_us)
        return self.memory.address

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory = self.memory
        visit, is_ok = memory.visits[job], status in (OK, DEGRADED)
        if is_ok and call == NAMES:
            memory.address, memory.expires_us = why, ctx.monotonic_us + self.config.ttl_us
        if is_ok and visit.todo:
            self.next_step(job, visit, ctx)
            return
        del memory.visits[job]
        memory.done += is_ok
        if is_ok:
            took_us = ctx.monotonic_us - visit.began_us
            ctx.measure(f"{visit.kind}_{self.config.country}_us", took_us)
        ctx.complete(job, "ok" if is_ok else "fail", None if is_ok else why)
        if visit.person:
            self.think(visit.person, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "waiting": len(memory.visits),
            "arrived": memory.arrived,
            "done": memory.done,
            "address": memory.address,
        }
