"""One leader numbers all writes in its log, and the followers apply this log in order.

- The policy says how many copies a write waits for. An asynchronous write waits for no follower,
  and leaves with the next heartbeat.
- A copy applies an entry as soon as it has it, also if the write is not confirmed yet.
- A follower whose position is not in the leader's log gets a whole copy and drops its own.
- A read from the leader waits until a majority has accepted the leader after the read arrived.
- A read from a server's own copy is answered at once, unless the member has seen a later position.
  Every position of a newer epoch is later, even if the failover dropped a write that the member
  saw. That write never returns, so a session that waited for it could never read again.

Sessions: Terry and others, "Session Guarantees for Weakly Consistent Replicated Data", 1994.
"""

from typing import Any

import msgspec

from labs.catalog.replication.election import Voter
from labs.catalog.replication.messages import Replicate, Replicated, Request, WholeCopy
from labs.catalog.replication.rows import Row, Version, versions, with_row
from labs.engine.node import Context

LOG_MAX = 12


class Held(msgspec.Struct, frozen=True, array_like=True):
    """An answer that waits until so many copies have reached this round and position."""

    row: Row
    copies: int
    round: int
    position: Version


class SingleLeader(Voter):
    class Memory(Voter.Memory):
        round: int = 0  # counts how often the leader has sent to its followers
        reports: dict[str, Replicated] = {}  # the newest of each follower
        held: dict[int, Held] = {}

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case Replicate() | WholeCopy():
                self.on_leaders_log(src, body, ctx)
            case Replicated():
                self.on_replicated(src, body, ctx)
            case _:
                super().on_message(src, body, ctx)

    def on_leaders_log(self, src: str, body: Replicate | WholeCopy, ctx: Context) -> None:
        if not self.accepts(src, body.epoch, ctx):
            return
        if isinstance(body, WholeCopy):
            self.install(body, ctx)
        elif self.position in (positions := (body.after, *versions(body.entries))):
            for entry in body.entries[positions.index(self.position) :]:
                self.append(entry, ctx)
                if entry.key:
                    ctx.note("copied", key=entry.key, value=entry.value)
        ctx.send(src, Replicated(body.epoch, body.round, self.position))

    def on_replicated(self, src: str, report: Replicated, ctx: Context) -> None:
        memory = self.memory
        current = memory.role == "leader" and report.epoch == self.disk.epoch
        if current and report.round >= memory.reports.get(src, report).round:
            memory.reports[src] = report
            self.release(ctx)

    def serve(self, request: Request, ctx: Context) -> None:
        if request.operation == "read" and self.policy.reads == "own copy":
            self.read_locally(request, ctx)
        elif self.memory.role != "leader":
            self.pass_on(request, self.memory.leader, ctx)
        elif request.operation == "read":
            copies = self.config.majority if "confirm_reads" in self.config.rules else 1
            self.hold(request, copies, ctx)
        else:
            self.append(self.row(request.key).changed(request.value, self.next_position()), ctx)
            self.hold(request, self.replicas_of_a_write(), ctx)

    def read_locally(self, request: Request, ctx: Context) -> None:
        if all(version <= self.position for version in request.seen):
            self.answer(request.id, self.row(request.key), ctx)
        else:
            ctx.note("too_old")
            self.pass_on(request, self.memory.leader, ctx)

    def replicas_of_a_write(self) -> int:
        """The leader's own copy counts too."""
        return {
            "asynchronous": 1,
            "semi-synchronous": 2,
            "majority": self.config.majority,
            "synchronous": len(self.config.servers),
        }[self.policy.replication]

    def hold(self, request: Request, copies: int, ctx: Context) -> None:
        if copies > 1:
            self.beat(ctx)
        row = self.row(request.key)
        self.memory.held[request.id] = Held(row, copies, self.memory.round, self.position)
        self.release(ctx)

    def release(self, ctx: Context) -> None:
        for id, held in list(self.memory.held.items()):
            followers = sum(
                report.round >= held.round and reaches(report.position, held.position)
                for report in self.memory.reports.values()
            )
            if 1 + followers >= held.copies:
                self.answer(id, held.row, ctx)

    def answer(self, id: int, row: Row, ctx: Context, result: str = "done") -> None:
        self.memory.held.pop(id, None)
        super().answer(id, row, ctx, result)

    def lead(self, ctx: Context) -> None:
        super().lead(ctx)
        guess = Replicated(self.disk.epoch, 0, self.position)
        self.memory.reports, self.memory.held = dict.fromkeys(ctx.peers, guess), {}
        self.append(Row("", None, self.next_position()), ctx)
        self.beat(ctx)

    def beat(self, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        if memory.role != "leader":
            return
        memory.round += 1
        positions = versions(disk.log)
        for follower, report in memory.reports.items():
            if report.position in positions:
                entries = disk.log[positions.index(report.position) + 1 :]
                ctx.send(follower, Replicate(disk.epoch, memory.round, report.position, entries))
            else:
                ctx.send(follower, WholeCopy(disk.epoch, memory.round, disk.log, disk.store))

    def next_position(self) -> Version:
        return Version(self.disk.epoch, self.position.number + 1, self.config.me)

    def append(self, entry: Row, ctx: Context) -> None:
        self.disk.log = (*self.disk.log, entry)[-LOG_MAX:]
        self.disk.store = with_row(self.disk.store, entry)
        ctx.sync()

    def install(self, copy: WholeCopy, ctx: Context) -> None:
        if reaches(self.position, copy.log[-1].version):
            return  # a later message overtook this one
        for own, other in zip(self.disk.store, copy.store, strict=True):
            if not other.includes(own.version):
                ctx.note("discarded", key=own.key, value=own.value)
            if other.value and other != own:
                ctx.note("copied", key=other.key, value=other.value)
        self.disk.log, self.disk.store = copy.log, copy.store
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        memory, number = self.memory, self.position.number
        lag = ", ".join(
            f"{follower} by {number - report.position.number}"
            for follower, report in memory.reports.items()
            if memory.role == "leader" and report.position.number < number
        )
        return super().snapshot() | {
            "role": memory.role,
            "setting": self.policy.replication,
            "epoch": self.disk.epoch,
            "position": number,
            "lag": lag or None,
        }


def reaches(position: Version, wanted: Version) -> bool:
    """Whether the same leader wrote both positions, and `wanted` is not the later one."""
    return (position.epoch, position.source) == (wanted.epoch, wanted.source) and position >= wanted
