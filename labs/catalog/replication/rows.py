"""What a copy holds: one row for each key, with a version by which all servers sort it."""

from collections.abc import Iterable

import msgspec

KEYS = ("picture", "title", "post", "reply")


class Version(msgspec.Struct, frozen=True, array_like=True, order=True):
    """With one leader, `number` is a place in the log. Otherwise it is a timestamp in milliseconds,
    and `epoch` is 0. `source` is the server that accepted the write.
    """

    epoch: int = 0
    number: int = 0
    source: str = ""


class Row(msgspec.Struct, frozen=True, array_like=True):
    key: str
    value: str | None = None
    version: Version = Version()
    replaces: tuple[Version, ...] = ()  # of each source, the newest version that the writer knew
    causes: tuple[Version, ...] = ()  # with several leaders: the session of the writer

    def changed(self, value: str | None, version: Version) -> Row:
        """The row that a write makes of this one."""
        known = {one.source: one for one in (*self.replaces, self.version) if one.source}
        return Row(self.key, value, version, tuple(known.values()))

    def includes(self, version: Version) -> bool:
        """Whether this row is that version, or was written by a server that knew it."""
        return not version.source or any(
            one.source == version.source and one >= version
            for one in (self.version, *self.replaces)
        )


Store = tuple[Row, ...]  # in the order of KEYS
EMPTY: Store = tuple(Row(key) for key in KEYS)


def row_of(store: Store, key: str) -> Row:
    return store[KEYS.index(key)]


def with_row(store: Store, row: Row) -> Store:
    return tuple(row if old.key == row.key else old for old in store)


def newest(rows: Iterable[Row]) -> Row:
    return max(rows, key=lambda row: row.version)


def versions(store: Store) -> tuple[Version, ...]:
    return tuple(row.version for row in store)
