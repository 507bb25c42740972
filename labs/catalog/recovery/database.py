"""The databases of both sites. The active one takes orders, ships its log and restores itself.

A restore reads a chain of backups, oldest first. A corrupt backup is only discovered by reading it,
and the restore then falls back to the newest chain that does not need it. After that it may replay
the archived log, which also contains the statement that dropped the table. As in PostgreSQL, a
recovery target is reached only at a statement that comes after it, and otherwise the restore fails.
"""

from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.recovery import backups as b
from labs.catalog.recovery import messages as m
from labs.engine.node import Context
from labs.engine.tunable import Tunable
from labs.parts.clients.steady_client import SteadyClient

SHIP_EVERY_MIN = 5
# Until the second site has all its servers, by how many of them already run. Without any, it also
# needs a network and every service.
START_MIN_BY_RUNNING = (20 * b.HOUR, 80, 50, 35, 20, 10, 1)
SERVERS = len(START_MIN_BY_RUNNING) - 1
RUNNING = {"cold": 0, "warm": 2, "hot": SERVERS}
REPLAY_MIN, REPLAY_MIN_PER_DAY = 20, 15
UNTIL_THE_DROP, TO_THE_END = "until the drop", "to the end"
UNTIL_THE_TARGET = "until the target"


class Incident(msgspec.Struct, frozen=True):
    at_min: int
    orders: int  # that customers had a receipt for
    back_min: int = 0
    lost_min: int = 0
    lost_orders: int = 0


class Database(Tunable):
    class Disk(Tunable.Disk):
        copy: b.Copy | None = None  # None until the first start
        incident: Incident | None = None  # the latest
        tail: b.Tail = ()
        emptied_min: int = 0

    class Memory(msgspec.Struct):
        step: str = ""  # of a recovery: starting, fetching, reading or replaying
        replay: str = ""
        target_s: int = 0  # a time of day
        only: tuple[int, ...] | None = None  # the backups that it may use, if not all
        catalogue: m.Catalogue | None = None
        applied: tuple[int, ...] = ()
        bad: tuple[int, ...] = ()
        reading: b.Backup | None = None

    disk: Disk
    memory: Memory

    @property
    def copy(self) -> b.Copy:
        return self.disk.copy or b.Copy()

    @property
    def is_active(self) -> bool:
        return bool(self.setting("active") == self.config["id"])

    @property
    def open_incident(self) -> Incident | None:
        incident = self.disk.incident
        return incident if incident and not incident.back_min else None

    @property
    def serves(self) -> bool:
        return self.is_active and not self.open_incident

    def now_min(self, ctx: Context) -> int:
        return b.minute(self.config, ctx.now_us)

    def on_start(self, ctx: Context) -> None:
        now_min = self.now_min(ctx)
        if self.disk.copy is None:
            self.disk.copy = b.Copy(b.OK, now_min // b.ORDER_EVERY_MIN, now_min)
            self.on_setting("standby", ctx)
        if ctx.me != m.REPLICA:
            ctx.set_timer("ship", self.config["ship_min"] * b.MINUTE_US)
            ctx.set_timer("night", ((b.BACKUP_AT_MIN - now_min) % b.DAY or b.DAY) * b.MINUTE_US)
        if ctx.me == m.STANDBY and self.open_incident:
            self.take_over(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if ctx.me == m.STANDBY and not self.is_active and self.setting("standby") == "cold":
            self.disk.copy = b.Copy()
        elif name == "standby" and ctx.me == m.PRIMARY and self.serves and ctx.now_us:
            ctx.send(m.STANDBY, m.Log(self.copy))  # a new site begins with a copy

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Order):
            if self.serves:
                self.disk.copy = b.Copy(b.OK, self.copy.orders + 1, self.now_min(ctx))
                self.write_log(f"INSERT order {self.copy.orders}", ctx)
                self.replicate(ctx)
            ctx.send(src, m.Receipt(body.id, self.serves))
        elif isinstance(body, m.Log) and self.memory.step in ("", "starting") and not self.serves:
            self.disk.copy = body.copy
            self.on_setting("standby", ctx)
        elif isinstance(body, m.Catalogue) and self.memory.step == "fetching":
            self.memory.catalogue = body
            self.read_next(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "ship":
            ctx.set_timer("ship", self.config["ship_min"] * b.MINUTE_US)
            self.ship(ctx)
        elif timer == "night":
            ctx.set_timer("night", b.DAY * b.MINUTE_US)
            self.back_up(True, ctx)
        elif self.memory.step == "starting":
            self.on_started(ctx)
        elif self.memory.step == "reading":
            self.on_read(ctx)
        elif self.memory.step == "replaying":
            self.on_replayed(ctx)

    # Copies

    def write_log(self, statement: str, ctx: Context) -> None:
        entry = b.Entry(b.second(self.config, ctx.now_us), statement, self.copy)
        self.disk.tail = (*self.disk.tail, entry)[-b.TAIL_KEPT :]

    def replicate(self, ctx: Context) -> None:
        if ctx.me == m.PRIMARY:
            ctx.send(m.REPLICA, m.Log(self.copy))
            if self.setting("standby") == "hot":
                ctx.send(m.STANDBY, m.Log(self.copy))

    def ship(self, ctx: Context) -> None:
        if not self.is_active or self.memory.step or self.copy.state == b.EMPTY:
            return
        log = m.Log(replace(self.copy, at_min=self.now_min(ctx)) if self.serves else self.copy)
        if self.config["archive"]:
            ctx.send(m.STORE, replace(log, tail=self.disk.tail))
        if ctx.me == m.PRIMARY and self.setting("standby") == "warm":
            ctx.send(m.STANDBY, log)

    def back_up(self, nightly: bool, ctx: Context) -> None:
        if self.serves:
            ctx.send(m.STORE, m.Dump(replace(self.copy, at_min=self.now_min(ctx)), nightly))

    # Disasters

    def incident_at(self, now_min: int) -> Incident:
        return self.open_incident or Incident(now_min, self.copy.orders)

    def lose(self, state: str, ctx: Context) -> None:
        self.disk.incident, self.memory = self.incident_at(self.now_min(ctx)), self.Memory()
        self.disk.copy = b.Copy(state, self.copy.orders, self.now_min(ctx))
        if state == b.DROPPED:
            self.write_log("DROP TABLE orders", ctx)
        self.replicate(ctx)
        ctx.note("dropped" if state == b.DROPPED else "wiped", at=b.clock(self.now_min(ctx)))

    # Recovery

    def work(self, step: str, minutes: int, ctx: Context) -> None:
        self.memory.step = step
        ctx.set_timer("work", minutes * b.MINUTE_US)

    def take_over(self, ctx: Context) -> None:
        running = (RUNNING | {"warm": self.config["running"]})[self.setting("standby")]
        self.work("starting", START_MIN_BY_RUNNING[running], ctx)

    def on_started(self, ctx: Context) -> None:
        if self.copy.state == b.OK:
            self.finish(ctx)
        else:
            self.restore(UNTIL_THE_DROP, ctx)

    def restore(self, replay: str, ctx: Context, only: tuple[int, ...] | None = None) -> None:
        self.disk.copy = b.Copy()
        self.memory = self.Memory(
            step="fetching", replay=replay, target_s=self.setting("target_s"), only=only
        )
        ctx.cancel_timer("work")
        ctx.send(m.STORE, m.Fetch())

    def read_next(self, ctx: Context) -> None:
        memory = self.memory
        assert memory.catalogue
        allowed = tuple(
            one
            for one in memory.catalogue.backups
            if memory.only is None or one.at_min in memory.only
        )
        needed, log = b.chain(allowed, memory.bad), memory.catalogue.log
        memory.reading = next((one for one in needed if one.at_min not in memory.applied), None)
        if memory.reading:
            self.work("reading", b.reading_min(memory.reading, self.config["mb_per_s"]), ctx)
        elif not needed:
            memory.step = ""
            ctx.note("no_backup")
            if memory.only is None:
                self.write_off(ctx)
        elif self.misses_target() or (log.state != b.EMPTY and log.at_min >= self.copy.at_min):
            days_min = REPLAY_MIN_PER_DAY * max(0, log.at_min - self.copy.at_min) // b.DAY
            self.work("replaying", REPLAY_MIN + days_min, ctx)
        else:
            self.finish(ctx)

    def on_read(self, ctx: Context) -> None:
        memory, backup = self.memory, self.memory.reading
        assert backup
        if backup.corrupt:
            memory.bad += (backup.at_min,)
            ctx.note("corrupt", day=b.day_of(backup.at_min))
        else:
            memory.applied += (backup.at_min,)
            self.disk.copy = b.Copy(b.OK, backup.orders, backup.at_min)
        self.read_next(ctx)

    def misses_target(self) -> bool:
        memory = self.memory
        assert memory.catalogue
        if memory.replay != UNTIL_THE_TARGET or memory.target_s < 0:
            return False
        tail = memory.catalogue.tail
        return not tail or b.nearest(memory.target_s, tail[-1].at_s) >= tail[-1].at_s

    def replayed(self) -> b.Copy:
        """The table at the end of the replay. The target's own second is included."""
        memory = self.memory
        assert memory.catalogue
        log, tail = memory.catalogue.log, memory.catalogue.tail
        if memory.replay == UNTIL_THE_DROP:
            return replace(log, state=b.OK)
        if memory.replay == TO_THE_END or memory.target_s < 0:
            return log
        target_s = b.nearest(memory.target_s, tail[-1].at_s)
        reached = [one.copy for one in tail if one.at_s <= target_s] or [self.copy]
        return replace(reached[-1], at_min=min(target_s // 60, log.at_min))

    def on_replayed(self, ctx: Context) -> None:
        if self.misses_target():
            self.disk.copy, self.memory.step = b.Copy(), ""
            ctx.note("target_missed", target=b.time_of_day(self.memory.target_s))
            return
        copy = self.replayed()
        if copy.state == b.DROPPED:
            self.disk.copy, self.memory.step = copy, ""
            ctx.note("dropped_again")
        else:
            self.disk.copy = copy
            self.finish(ctx)

    def write_off(self, ctx: Context) -> None:
        """Count every order since minute 0 as lost. The incident stays open."""
        incident = self.open_incident
        if incident and not incident.lost_orders:
            self.disk.incident = replace(
                incident, lost_min=incident.at_min, lost_orders=incident.orders
            )
            ctx.note("all_lost", orders=incident.orders)

    def finish(self, ctx: Context) -> None:
        """The history has changed, so the old backups no longer lead here: take a full one."""
        incident, now_min = self.open_incident, self.now_min(ctx)
        assert incident
        orders = max(0, incident.orders - self.copy.orders)
        lost_min = incident.at_min - self.copy.at_min if orders else 0
        self.disk.incident = replace(
            incident, back_min=now_min, lost_min=lost_min, lost_orders=orders
        )
        self.disk.tail, self.memory.step = (), ""
        ctx.note("recovered", downtime=b.duration(now_min - incident.at_min), orders=orders)
        self.replicate(ctx)
        self.back_up(False, ctx)

    def snapshot(self) -> dict[str, Any]:
        copy, memory, incident = self.copy, self.memory, self.disk.incident
        orders, target_s = copy.orders * (copy.state == b.OK), self.setting("target_s")
        return {
            "role": "restoring" if memory.step else copy.state,
            "says": f"{orders} orders",
            "orders": orders,
            "active": self.is_active,
            "standby": self.setting("standby"),
            "step": memory.step,
            "reading_min": memory.reading.at_min if memory.reading else 0,
            "applied": memory.applied,
            "replayed": b.readable(memory.catalogue.tail) if memory.catalogue else (),
            "target": b.time_of_day(target_s) if target_s >= 0 else "",
            "emptied_min": self.disk.emptied_min,
            "lost_orders": incident.lost_orders if incident else 0,
            "incident_min": incident.at_min if incident else 0,
            "back_min": incident.back_min if incident else 0,
            "lost_min": incident.lost_min if incident else 0,
        }


class Customers(SteadyClient):
    operation = "order"
    timeout_us = 200_000

    def gap_us(self, ctx: Context) -> int:
        return b.ORDER_EVERY_MIN * b.MINUTE_US

    def ask(self, id: int, ctx: Context) -> None:
        ctx.send(self.setting("active"), m.Order(id))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self.finish(body.id, "ok" if body.ok else "fail", ctx)
