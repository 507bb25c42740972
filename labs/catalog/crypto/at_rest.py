"""Encryption at rest: an application, its database, a key management service, and a thief.

Disk encryption lies below the database, so whoever can query the database gets plaintext. With
envelope encryption, the application encrypts each record with a data key of its own, and stores
that key beside it, encrypted with a master key that never leaves the KMS. Rotating the master key
encrypts the data keys again, and leaves the records as they are.
"""

from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import messages as m
from labs.catalog.crypto import toys
from labs.catalog.crypto.shop import APP, AT_REST, DATABASE, KMS, S
from labs.engine.node import Context, Node
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

ADDRESSES = {"Alice": "3 Elm St", "Bob": "8 Oak Rd", "Carla": "5 Fir Ave", "Dan": "1 Ash Ln"}
USERS = tuple(ADDRESSES)


def shown(row: m.Record) -> str:
    """The address, or the beginning of its ciphertext."""
    return row.value if row.value == ADDRESSES[row.user] else row.value[:8]


class KeyService(Node):
    class Disk(msgspec.Struct):
        master_keys: tuple[int, ...] = ()  # by version, from 1; older ones only decrypt
        credential: int = 1  # the one that it accepts

    def on_start(self, ctx: Context) -> None:
        self.disk.master_keys = self.disk.master_keys or (ctx.random_bits(),)

    def rotate(self, ctx: Context) -> None:
        self.disk.master_keys = (*self.disk.master_keys, ctx.random_bits())
        ctx.send(APP, m.Rotated(len(self.disk.master_keys)))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.credential != self.disk.credential:
            ctx.note("denied", caller=src)
            ctx.send(src, m.Denied(body.user))
        elif isinstance(body, m.GenerateKey):
            key = ctx.random_bits()
            ctx.send(src, m.NewKey(body.user, key, self.wrap(key, ctx)))
        elif isinstance(body, m.DecryptKey):
            ctx.send(src, m.DataKey(body.user, self.unwrap(body.wrapped)))
        elif isinstance(body, m.ReEncryptKey):
            ctx.send(src, m.ReEncrypted(body.user, self.wrap(self.unwrap(body.wrapped), ctx)))

    def wrap(self, key: int, ctx: Context) -> m.WrappedKey:
        keys, nonce = self.disk.master_keys, ctx.random(1, 1 << 48)
        return m.WrappedKey(len(keys), nonce, toys.encrypt(keys[-1], nonce, str(key)))

    def unwrap(self, wrapped: m.WrappedKey) -> int:
        master_key = self.disk.master_keys[wrapped.version - 1]
        return int(toys.decrypt(master_key, wrapped.nonce, wrapped.sealed) or 0)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "keys", "master_key": len(self.disk.master_keys)}


class DriveRow(NamedTuple):
    user: str
    stored: str
    key: str


class Database(Tunable):
    class Disk(Tunable.Disk):
        rows: dict[str, m.Record] = {}
        disk_key: int = 0  # stands for a key in the server's TPM, which a stolen drive lacks

    def on_start(self, ctx: Context) -> None:
        self.disk.disk_key = self.disk.disk_key or ctx.random_bits()

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Put):
            self.disk.rows = self.disk.rows | {body.row.user: body.row}
        elif isinstance(body, m.Select):
            ctx.send(src, m.Selected(body.user, self.disk.rows.get(body.user)))

    def dump(self) -> tuple[m.Record, ...]:
        """The rows as a query returns them."""
        return tuple(self.disk.rows[user] for user in USERS if user in self.disk.rows)

    def sectors(self) -> tuple[m.Record, ...]:
        """The rows as they lie on the drive."""
        if self.setting("at_rest") != "disk":
            return self.dump()
        return tuple(
            replace(row, value=toys.encrypt(self.disk.disk_key, sector, row.value))
            for sector, row in enumerate(self.dump())
        )

    def snapshot(self) -> dict[str, Any]:
        keys = {r.user: f"v{r.key.version} {r.key.sealed[:4]}" for r in self.dump() if r.key}
        drive = tuple(DriveRow(r.user, shown(r), keys.get(r.user, "")) for r in self.sectors())
        return {"role": "database", "drive": drive}


class Reader(Tunable):
    """Reads one record after another, and has the KMS decrypt its data key if it has one."""

    read_us: ClassVar[int]

    class Disk(Tunable.Disk):
        credential: int = 0

    class Memory(msgspec.Struct):
        turn: int = 0
        rows: dict[str, m.Record] = {}

    def learn(self, row: m.Record, ctx: Context) -> None:
        raise NotImplementedError

    def on_timer(self, timer: str, ctx: Context) -> None:
        ctx.send(DATABASE, m.Select(USERS[self.memory.turn % len(USERS)]))
        self.memory.turn += 1
        ctx.set_timer("read", self.read_us)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Selected) and body.row:
            self.memory.rows[body.user] = body.row
            if body.row.key:
                ctx.send(KMS, m.DecryptKey(self.disk.credential, body.user, body.row.key))
            else:
                self.learn(body.row, ctx)
        elif isinstance(body, m.DataKey) and (row := self.memory.rows.get(body.user)):
            address = toys.decrypt(body.key, 0, row.value)
            if address is not None:
                self.learn(m.Record(body.user, address), ctx)


class Application(Reader):
    """When the setting changes, it writes all records again, as a migration would."""

    read_us = 2 * S

    class Disk(Reader.Disk):
        credential: int = 1
        master_key: int = 1  # the newest version that it has heard of
        last_read: str = ""

    def on_start(self, ctx: Context) -> None:
        self.on_setting("at_rest", ctx)
        ctx.set_timer("read", S // 5)

    def on_setting(self, name: str, ctx: Context) -> None:
        for user in USERS:
            self.write(user, ctx)

    def write(self, user: str, ctx: Context) -> None:
        if self.setting("at_rest") == "envelope":
            ctx.send(KMS, m.GenerateKey(self.disk.credential, user))
        else:
            ctx.send(DATABASE, m.Put(m.Record(user, ADDRESSES[user])))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        super().on_message(src, body, ctx)
        if isinstance(body, m.Selected):
            self.bring_up_to_date(body.user, body.row, ctx)
        elif isinstance(body, m.Rotated):
            self.disk.master_key = body.version
            for user in USERS:
                ctx.send(DATABASE, m.Select(user))
        elif self.setting("at_rest") != "envelope":
            return
        elif isinstance(body, m.NewKey):
            sealed = toys.encrypt(body.key, 0, ADDRESSES[body.user])  # the key is used only once
            ctx.send(DATABASE, m.Put(m.Record(body.user, sealed, body.wrapped)))
        elif isinstance(body, m.ReEncrypted) and (row := self.memory.rows.get(body.user)):
            ctx.send(DATABASE, m.Put(replace(row, key=body.wrapped)))

    def bring_up_to_date(self, user: str, row: m.Record | None, ctx: Context) -> None:
        if not row or bool(row.key) != (self.setting("at_rest") == "envelope"):
            self.write(user, ctx)
        elif row.key and row.key.version < self.disk.master_key:
            ctx.send(KMS, m.ReEncryptKey(self.disk.credential, user, row.key))

    def learn(self, row: m.Record, ctx: Context) -> None:
        self.disk.last_read = row.value

    def snapshot(self) -> dict[str, Any]:
        settings = describe_settings(self, (AT_REST,))
        return {"role": "shop", "last_read": self.disk.last_read, "settings": settings}


class StolenRow(NamedTuple):
    user: str
    value: str
    is_plain: bool


class Thief(Reader):
    read_us = 3 * S

    class Disk(Reader.Disk):
        stole: str = ""  # the drive, a dump or the credentials
        haul: dict[str, str] = {}  # from that theft
        exposed: tuple[str, ...] = ()  # the users whose address she knows, from any theft
        is_denied: bool = False

    def on_start(self, ctx: Context) -> None:
        if self.disk.credential:
            self.on_timer("read", ctx)

    def steal(self, what: str, rows: tuple[m.Record, ...], credential: int, ctx: Context) -> None:
        disk = self.disk
        disk.stole, disk.haul, disk.credential, disk.is_denied = what, {}, credential, False
        self.memory = self.Memory()
        ctx.cancel_timer("read")
        for row in rows:
            self.learn(row, ctx)
        if rows and not any(row.value == ADDRESSES[row.user] for row in rows):
            ctx.note("unreadable")
        self.on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.disk.credential:
            return  # an answer from before her latest theft
        super().on_message(src, body, ctx)
        if isinstance(body, m.Denied):
            self.disk.is_denied = True
            if body.user not in self.disk.haul and body.user in self.memory.rows:
                self.learn(self.memory.rows[body.user], ctx)

    def learn(self, row: m.Record, ctx: Context) -> None:
        disk = self.disk
        disk.haul = disk.haul | {row.user: shown(row)}
        if row.value == ADDRESSES[row.user] and row.user not in disk.exposed:
            disk.exposed = (*disk.exposed, row.user)
            ctx.note("exposed", user=row.user)

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "attacker",
            "stole": disk.stole,
            "haul": tuple(
                StolenRow(user, has, has == ADDRESSES[user]) for user, has in disk.haul.items()
            ),
            "exposed": len(disk.exposed),
            "is_denied": disk.is_denied,
        }
