"""Reads every version of every row from the tables' blocks, even those that no snapshot sees."""

from dataclasses import dataclass

from labs.real.systems.postgresql.client import Session

TABLES = ("product", "vet", "account")
BLOCKS_MAX = 8  # of each table; pruning normally keeps it in one
ITEMS = f"""
    SELECT relname, convert_from(substr(t_attrs[1], 2), 'UTF8'), encode(t_attrs[2], 'hex'),
        convert_from(substr(t_attrs[3], 2), 'UTF8'), t_xmin, pg_xact_status(t_xmin::text::xid8),
        format('(%s,%s)', block, lp), t_ctid
    FROM pg_class,
        generate_series(0, least(pg_relation_size(oid) / 8192, {BLOCKS_MAX}) - 1) AS block,
        inspect.heap_page_item_attrs(inspect.get_raw_page('public.' || relname, block), oid)
    WHERE oid = ANY ($1::regclass[]) AND lp_flags = 1
    ORDER BY block, lp"""  # noqa: S608


@dataclass(frozen=True, slots=True)
class Version:
    table: str
    name: str
    value: int  # 0 or 1 for a boolean
    writer: str  # empty for the first version
    xmin: int
    status: str  # of that transaction: committed, aborted or in progress
    place: str
    successor: str  # the place of the next version, or its own


async def read(superuser: Session) -> list[Version]:
    tables = "{" + ",".join(f"public.{one}" for one in TABLES) + "}"
    return [
        Version(table, name, _number(value), writer, int(xmin), *rest)
        for table, name, value, writer, xmin, *rest in await superuser.run(ITEMS, tables)
    ]


def _number(digits: str) -> int:
    return int.from_bytes(bytes.fromhex(digits), "little", signed=True)


def replaced_by(version: Version, versions: list[Version]) -> Version | None:
    """The version that its transaction found, however often that then updated the row."""
    earlier = {
        one.successor: one
        for one in versions
        if (one.table, one.name) == (version.table, version.name) and one.successor != one.place
    }
    found = earlier.pop(version.place, None)
    while found and found.xmin == version.xmin:
        found = earlier.pop(found.place, None)
    return found


def current(versions: list[Version]) -> list[Version]:
    """The latest committed version of each row."""
    committed = [one for one in versions if one.status == "committed"]
    places = {(one.table, one.name, one.place) for one in committed}
    return [
        one
        for one in committed
        if one.successor == one.place or (one.table, one.name, one.successor) not in places
    ]
