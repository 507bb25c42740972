"""The shop's calendar, its backups, and which of them a restore needs.

An hour of the shop lasts 0.6 s of the run. Minute 0 is midnight before a Sunday. A table is known
by how many orders it has and up to which minute it is complete.
"""

from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

import msgspec

MINUTE_US = 10_000
HOUR, DAY = 60, 24 * 60
DAYS = ("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday")
STARTS = {
    "Sunday": 7 * DAY + 8 * HOUR,
    "Thursday": 4 * DAY + 8 * HOUR,
    "GitLab": 9 * DAY + 22 * HOUR,  # 31 January 2017 was a Tuesday
}
GITLAB_SNAPSHOTS_MIN = (9 * DAY + HOUR, 9 * DAY + 17 * HOUR + 20)  # the daily one, and one by hand
BACKUP_AT_MIN = 23 * HOUR
ORDER_EVERY_MIN = 10
CHANGED_PERCENT = 2  # of the data each day, and a different part each time
HANDLING_MIN = 30  # to fetch, unpack and check one backup, whatever its size
KEPT = 8
TAIL_KEPT = 7

OK, DROPPED, EMPTY = "ok", "dropped", "empty"
FULL, INCREMENTAL, DIFFERENTIAL, SNAPSHOT = "full", "incremental", "differential", "snapshot"

type Parameters = Mapping[str, Any]


class Copy(msgspec.Struct, frozen=True, array_like=True):
    """A dropped table keeps the numbers that it had just before, as its log does."""

    state: str = EMPTY
    orders: int = 0
    at_min: int = 0


class Backup(msgspec.Struct, frozen=True, array_like=True):
    at_min: int
    kind: str
    base_min: int  # the backup that it builds on, or 0
    orders: int
    gb: int
    corrupt: bool


class Entry(msgspec.Struct, frozen=True, array_like=True):
    """A statement in the write-ahead log, with the table that it leaves."""

    at_s: int
    statement: str
    copy: Copy


type Tail = tuple[Entry, ...]  # the newest entries of the log


def second(parameters: Parameters, now_us: int) -> int:
    return 60 * STARTS[parameters["start"]] + 60 * now_us // MINUTE_US


def time_of_day(at_s: int) -> str:
    return f"{at_s // 3600 % 24}:{at_s // 60 % 60:02}:{at_s % 60:02}"


class LogLine(NamedTuple):
    time: str
    statement: str


def readable(tail: Tail) -> tuple[LogLine, ...]:
    return tuple(LogLine(time_of_day(one.at_s), one.statement) for one in tail)


def nearest(of_day_s: int, near_s: int) -> int:
    """The second with this time of day that is nearest to another."""
    day_s = 60 * DAY
    return near_s + (of_day_s - near_s + day_s // 2) % day_s - day_s // 2


def minute(parameters: Parameters, now_us: int) -> int:
    return STARTS[parameters["start"]] + now_us // MINUTE_US


def day_of(at_min: int) -> str:
    return DAYS[at_min // DAY % 7]


def clock(at_min: int) -> str:
    return f"{day_of(at_min)} {at_min % DAY // HOUR}:{at_min % HOUR:02}"


def duration(minutes: int) -> str:
    return f"{minutes} min" if minutes < 2 * HOUR else f"{minutes / HOUR:.1f} h"


def with_backup(
    backups: tuple[Backup, ...], copy: Copy, parameters: Parameters, nightly: bool
) -> tuple[Backup, ...]:
    """A nightly backup follows the strategy, except on Sunday. Any other is a full one.

    A synthetic full backup is merged from the newest chain, so it inherits its corruption.
    """
    fulls = [one for one in backups[-6:] if one.kind == FULL]
    is_full = not nightly or not fulls or day_of(copy.at_min) == "Sunday"
    kind, base_min, gb = FULL if is_full else parameters["strategy"], 0, parameters["size_gb"]
    if kind != FULL:
        base_min = (backups if kind == INCREMENTAL else fulls)[-1].at_min
        gb = min(gb, max(1, gb * CHANGED_PERCENT * (copy.at_min - base_min) // (100 * DAY)))
    is_past = copy.at_min < STARTS[parameters["start"]]
    corrupt = nightly and parameters["corrupt"] in ("all", is_past and day_of(copy.at_min))
    if nightly and kind == FULL and parameters["synthetic"]:
        corrupt = corrupt or any(one.corrupt for one in chain(backups, ()))
    gb *= not (nightly and parameters["corrupt"] == "all")  # the job fails and writes nothing
    older = [one for one in backups if one.at_min < copy.at_min]
    return (*older, Backup(copy.at_min, kind, base_min, copy.orders, gb, corrupt))[-KEPT:]


def history(parameters: Parameters) -> tuple[Backup, ...]:
    """The backups of the week before the run begins."""
    backups: tuple[Backup, ...] = ()
    for at_min in range(BACKUP_AT_MIN, STARTS[parameters["start"]], DAY):
        copy = Copy(OK, at_min // ORDER_EVERY_MIN, at_min)
        backups = with_backup(backups, copy, parameters, nightly=True)
    if parameters["start"] == "GitLab":
        snapshots = [
            Backup(at_min, SNAPSHOT, 0, at_min // ORDER_EVERY_MIN, parameters["size_gb"], False)
            for at_min in GITLAB_SNAPSHOTS_MIN
        ]
        backups = (*backups[-4:], *snapshots)
    return backups


def chain(backups: tuple[Backup, ...], bad: Collection[int]) -> tuple[Backup, ...]:
    """The newest backup that needs none of the `bad` ones, after all that it builds on."""
    chains: dict[int, tuple[Backup, ...]] = {0: ()}
    for backup in backups:
        if backup.at_min not in bad and backup.base_min in chains:
            chains[backup.at_min] = (*chains[backup.base_min], backup)
    return chains[max(chains)]


def reading_min(backup: Backup, mb_per_s: int) -> int:
    return HANDLING_MIN + backup.gb * 1000 // (mb_per_s * 60)
