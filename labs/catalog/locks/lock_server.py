"""A lock server: one holder for each key, and a line of workers that wait.

Rules:
- A lock is a lease. It ends when the holder has not renewed it for a while.
- A lease is measured on the monotonic clock. On the wall clock, it ends early when the clock jumps
  ahead and late when the clock is set back.
- Each grant has a higher token than all that this server has granted or confirmed for the key.
- Holders and tokens are on disk before anybody hears of them. After a restart, each holder gets a
  whole lease, because the server does not know how much of it was left.
- The request that closes a circle of waiting workers is aborted.

Lock servers do not talk to each other. The worker counts their votes (lock_client.py).

Sources: Gray and Cheriton, "Leases" (1989), section 2; Burrows, "The Chubby lock service" (2006),
sections 2.4 and 2.8.
"""

from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.locks import messages as m
from labs.catalog.locks.shop import ShopNode
from labs.catalog.locks.wait_for import Edge, cycle_through
from labs.engine.node import Context

LEASE = "lease of "  # and a key: the name of a timer


class Lock(msgspec.Struct, frozen=True):
    holder: str = ""
    token: int = 0
    waiting: tuple[str, ...] = ()  # empty while there is no holder


class LockRow(NamedTuple):
    key: str
    holder: str
    token: int
    waiting: str


class LockServer(ShopNode):
    class Disk(ShopNode.Disk):
        starts: int = 0
        locks: dict[str, Lock] = {}
        ended: dict[str, int] = {}  # worker -> all its attempts up to this serial are over

    class Memory(msgspec.Struct):
        extended_us: dict[str, int] = {}  # key -> when its lease last began anew
        ends_us: dict[str, int] = {}  # key -> when its lease ends, on the wall clock

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        if self.disk.starts and not self.follows("remember"):
            self.disk.locks, self.disk.ended = {}, {}
            ctx.note("forgot")
        self.disk.starts += 1
        ctx.sync()
        for key, lock in self.disk.locks.items():
            if lock.holder:
                self.extend(key, ctx)
                ctx.note("recovered", key=key, worker=lock.holder)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.serial <= self.disk.ended.get(src, 0):
            if isinstance(body, m.Acquire):
                ctx.send(src, m.Aborted(body.serial))
            return
        self.end(src, body.serial - 1, ctx)  # its last Release may have been lost
        match body:
            case m.Acquire():
                self.on_acquire(src, body, ctx)
            case m.Confirm():
                self.on_confirm(src, body, ctx)
            case m.Renew():
                self.on_renew(src, ctx)
            case m.Release():
                self.end(src, body.serial, ctx)

    def on_acquire(self, src: str, body: m.Acquire, ctx: Context) -> None:
        lock = self.disk.locks.get(body.key, Lock())
        if lock.holder == src:
            ctx.send(src, m.Granted(body.serial, body.key, lock.token))
            return
        is_new = src not in lock.waiting
        if is_new:
            self.put(body.key, replace(lock, waiting=(*lock.waiting, src)), ctx)
        if not lock.holder:
            self.hand_over(body.key, ctx)
            return
        circle = cycle_through(src, self.waits())
        if is_new:
            ctx.note("queued", key=body.key, worker=src, holder=lock.holder)
            if circle:
                ctx.note("circle", workers=circle)
        if circle and self.follows("detection"):
            self.abort(src, body.serial, ctx)

    def on_confirm(self, src: str, body: m.Confirm, ctx: Context) -> None:
        lock = self.disk.locks.get(body.key, Lock())
        if lock.holder == src and body.token >= lock.token:
            self.put(body.key, replace(lock, token=body.token), ctx)
            self.extend(body.key, ctx)
            ctx.send(src, m.Confirmed(body.serial, body.key))

    def on_renew(self, src: str, ctx: Context) -> None:
        for key, lock in self.disk.locks.items():
            if lock.holder == src:
                self.extend(key, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        key = timer.removeprefix(LEASE)
        holder = self.disk.locks[key].holder
        # After a pause, a timer can arrive although it was set again just before.
        if not holder or ctx.monotonic_us == self.memory.extended_us[key]:
            return
        if self.follows("leases"):
            ctx.note("expired", key=key, worker=holder)
            self.hand_over(key, ctx)
        else:
            self.extend(key, ctx)

    def hand_over(self, key: str, ctx: Context) -> None:
        """The first in the line gets the lock."""
        lock = self.disk.locks[key]
        if not lock.waiting:
            self.put(key, Lock(token=lock.token), ctx)
            ctx.cancel_timer(LEASE + key)
            return
        worker, token = lock.waiting[0], lock.token + 1
        self.put(key, Lock(worker, token, lock.waiting[1:]), ctx)
        self.extend(key, ctx)
        ctx.send(worker, m.Granted(self.disk.ended.get(worker, 0) + 1, key, token))

    def abort(self, worker: str, serial: int, ctx: Context) -> None:
        ctx.note("victim", worker=worker)
        self.end(worker, serial, ctx)
        ctx.send(worker, m.Aborted(serial))

    def end(self, worker: str, serial: int, ctx: Context) -> None:
        """The worker's attempts up to this one lose their locks and their places in the lines."""
        if serial <= self.disk.ended.get(worker, 0):
            return
        self.disk.ended = self.disk.ended | {worker: serial}
        ctx.sync()
        for key, lock in self.disk.locks.items():
            if lock.holder == worker:
                self.hand_over(key, ctx)
            elif worker in lock.waiting:
                others = tuple(one for one in lock.waiting if one != worker)
                self.put(key, replace(lock, waiting=others), ctx)

    def extend(self, key: str, ctx: Context) -> None:
        self.memory.extended_us[key] = ctx.monotonic_us
        self.memory.ends_us[key] = ctx.now_us + self.lease_us
        ctx.set_timer(LEASE + key, self.lease_us)

    def on_clock_set(self, ctx: Context) -> None:
        """A timer for a time of day follows the wall clock when that is set."""
        for key, ends_us in self.memory.ends_us.items():
            if self.disk.locks[key].holder and not self.follows("monotonic"):
                ctx.set_timer(LEASE + key, ends_us - ctx.now_us)

    def put(self, key: str, lock: Lock, ctx: Context) -> None:
        self.disk.locks = dict(sorted((self.disk.locks | {key: lock}).items()))
        ctx.sync()

    def waits(self) -> tuple[Edge, ...]:
        locks = self.disk.locks.items()
        return tuple((one, lock.holder, key) for key, lock in locks for one in lock.waiting)

    def snapshot(self) -> dict[str, Any]:
        locks = self.disk.locks.items()
        held = ", ".join(f"{key}: {lock.holder}" for key, lock in locks if lock.holder)
        return {
            "role": "locks",
            "says": held or "all free",
            "locks": tuple(
                LockRow(key, it.holder, it.token, ", ".join(it.waiting)) for key, it in locks
            ),
            "waits": tuple((one, holder, f"wants {key}") for one, holder, key in self.waits()),
        }
