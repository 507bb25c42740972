"""Where the backups and the archived log are kept.

Each place of the plan has all of them, so they exist for as long as one place does.
"""

from typing import Any, NamedTuple

from labs.catalog.recovery import backups as b
from labs.catalog.recovery import messages as m
from labs.engine.node import Context
from labs.engine.tunable import Tunable

DISK, TAPE, OFFSITE = "disk", "tape", "offsite"  # the last is a tape in another building
PLANS = {DISK: (DISK,), TAPE: (DISK, TAPE), OFFSITE: (DISK, OFFSITE)}


class ShownBackup(NamedTuple):
    at_min: int
    kind: str
    gb: int
    corrupt: bool
    base_min: int


class Store(Tunable):
    class Disk(Tunable.Disk):
        backups: tuple[b.Backup, ...] = ()
        log: b.Copy = b.Copy()
        tail: b.Tail = ()
        destroyed: tuple[str, ...] = ()

    disk: Disk

    @property
    def places(self) -> tuple[str, ...]:
        return tuple(one for one in PLANS[self.config["plan"]] if one not in self.disk.destroyed)

    def on_start(self, ctx: Context) -> None:
        if self.places and not self.disk.backups:
            self.disk.backups = b.history(self.config)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk = self.disk
        if isinstance(body, m.Fetch):
            ctx.send(src, m.Catalogue(disk.backups, disk.log, disk.tail))
        elif isinstance(body, m.Log) and self.places:
            disk.log, disk.tail = body.copy, body.tail
        elif self.places:
            disk.backups = b.with_backup(disk.backups, body.copy, self.config, body.nightly)
            ctx.note("backed_up", kind=disk.backups[-1].kind, gb=disk.backups[-1].gb)

    def destroy(self, *places: str) -> None:
        disk = self.disk
        disk.destroyed += tuple(one for one in self.places if one in places)
        if not self.places:
            disk.backups, disk.log, disk.tail = (), b.Copy(), ()

    def drill(self, ctx: Context) -> None:
        """Restores the newest chain on a spare machine."""
        needed = b.chain(self.disk.backups, ())
        ctx.set_timer(
            "drill",
            sum(b.reading_min(one, self.config["mb_per_s"]) for one in needed) * b.MINUTE_US,
        )

    def on_timer(self, timer: str, ctx: Context) -> None:
        needed = b.chain(self.disk.backups, ())
        if corrupt := [one for one in needed if one.corrupt]:
            ctx.note("drill_failed", day=b.day_of(corrupt[0].at_min))
        else:
            ctx.note("drill_passed" if needed else "no_backup")

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "store",
            "says": f"{sum(one.gb for one in disk.backups)} GB",
            "backups": tuple(
                ShownBackup(one.at_min, one.kind, one.gb, one.corrupt, one.base_min)
                for one in disk.backups
            ),
            "catalogue": tuple((b.clock(one.at_min), one.kind, one.gb) for one in disk.backups),
            "log": b.readable(disk.tail),
            "places": self.places,
            "destroyed": disk.destroyed,
            "archived_min": disk.log.at_min,
            "start_min": b.STARTS[self.config["start"]],
        }
