"""A TLS 1.3 handshake in miniature: Alice, the shop, and Mallory as the router between them.

Source: RFC 8446, section 2. A real handshake also encrypts the certificates, derives a key for each
direction, and ends with Finished messages.
"""

from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import certificates as pki
from labs.catalog.crypto import messages as m
from labs.catalog.crypto import toys
from labs.catalog.crypto.shop import ALICE, MALLORY, SETTINGS, SHOP
from labs.engine.node import Context
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

ORDER, FORGED_ORDER = "Alice pays 40", "Alice pays 99"
CONNECTIONS_KEPT = 8
HOPS_PER_PURCHASE = 9
CLIENT_DAY = 100_000  # so that only the shop's certificate expires
REASONS = {
    "chain": "no trusted CA signed the certificate",
    "name": "the certificate is for another name",
    "expiry": "the certificate has expired",
    "revocation": "the certificate is revoked",
    "key": "the handshake's signature is wrong",
}


class Sent(NamedTuple):
    step: int
    dst: str
    words: str


class Connection(msgspec.Struct, frozen=True, array_like=True):
    """What one party knows."""

    id: int
    secret: int = 0
    shares: tuple[int, ...] = ()  # received; Mallory gets one from each side
    sent: tuple[Sent, ...] = ()
    outcome: str = ""
    text: str = ""
    chain: pki.Chain = ()  # received


class Party(Tunable):
    role: ClassVar[str]
    # The ranges differ, because in so small a group two parties would often draw the same secret.
    secrets: ClassVar[tuple[int, int]] = (0, 0)

    class Disk(Tunable.Disk):
        day: int = 0

    class Memory(msgspec.Struct):
        connections: dict[int, Connection] = {}

    def open(self, id: int, ctx: Context) -> Connection:
        return self.update(id, secret=ctx.random(*self.secrets))

    def update(self, id: int, **changes: Any) -> Connection:
        known: dict[int, Connection] = self.memory.connections
        known[id] = connection = replace(known.get(id, Connection(id)), **changes)
        if len(known) > CONNECTIONS_KEPT:
            del known[min(known)]
        return connection

    def send(self, dst: str, body: m.ClientHello | m.ServerHello | m.Data, ctx: Context) -> None:
        if isinstance(body, m.Data):
            words = plaintext_of(body) or body.payload[16:24]  # where the amount is
            row = Sent(3, dst, words + " + cert" * bool(body.chain))
        elif isinstance(body, m.ServerHello):
            row = Sent(2, dst, f"share {body.share} + cert")
        else:
            row = Sent(1, dst, f"share {body.share}")
        self.update(body.id, sent=(*self.update(body.id).sent, row))
        ctx.send(dst, body)

    def snapshot(self) -> dict[str, Any]:
        known = self.memory.connections
        return {"role": self.role, "connection": known[max(known)] if known else None}


def new_id(ctx: Context) -> int:
    """Later connections have higher ids."""
    return ctx.now_us * 1000 + ctx.random(1, 999)


def hello(id: int, client_share: int, secret: int, chain: pki.Chain, key: str) -> m.ServerHello:
    share = toys.share(secret)
    signed = pki.transcript("server", id, client_share, share)
    return m.ServerHello(id, share, chain, toys.sign(key, signed))


def plaintext_of(data: m.Data) -> str:
    """Empty if the payload is encrypted, which adds a tag to it."""
    payload = bytes.fromhex(data.payload)
    return payload.decode() if len(payload) == len(ORDER) else ""


def shop_key(serial: int) -> str:
    return f"shop {serial}"


class Customer(Party):
    role = "customer"
    secrets = (3, 8)

    class Disk(Party.Disk):
        revoked: tuple[int, ...] = ()

    def on_start(self, ctx: Context) -> None:
        if self.config["traffic"] in ("purchases", "both"):
            ctx.set_timer("purchase", 100_000)
        elif self.config["traffic"] == "once" and not ctx.now_us:
            self.buy(0, ctx)  # the lowest id, so that every other connection counts as later

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.connect(ctx)
        ctx.set_timer(timer, HOPS_PER_PURCHASE * self.config["latency_ms"] * 1000)

    def connect(self, ctx: Context) -> None:
        self.buy(new_id(ctx), ctx)

    def buy(self, id: int, ctx: Context) -> None:
        if self.setting("tls") == "off":
            self.send(MALLORY, m.Data(id, ORDER.encode().hex()), ctx)
        else:
            self.send(MALLORY, m.ClientHello(id, toys.share(self.open(id, ctx).secret)), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Revoked):
            self.disk.revoked = body.serials
        elif isinstance(body, m.ServerHello) and body.id in self.memory.connections:
            self.on_server_hello(body, ctx)

    def on_server_hello(self, body: m.ServerHello, ctx: Context) -> None:
        secret = self.update(body.id, shares=(body.share,), chain=body.chain).secret
        shares = toys.share(secret), body.share
        if failed := self.failed_check(body, pki.transcript("server", body.id, *shares)):
            self.update(body.id, outcome="aborted", text=failed)
            ctx.note("aborted", why=REASONS[failed], check=failed)
            return
        self.update(body.id, outcome="trusted")
        data = m.Data(body.id, toys.encrypt(toys.session_key(body.share, secret), body.id, ORDER))
        if self.setting("mutual") == "on":
            proof = toys.sign(ALICE, pki.transcript("client", body.id, *shares))
            data = replace(data, chain=pki.chain_for(ALICE, ALICE, -1, CLIENT_DAY), signature=proof)
        self.send(MALLORY, data, ctx)

    def failed_check(self, body: m.ServerHello, signed: str) -> str:
        if self.setting("validation") == "off":
            return ""
        revoked = self.disk.revoked if self.setting("revocation") == "on" else ()
        has_key = toys.verify(body.chain[0].public_key, signed, body.signature)
        return pki.failed_check(body.chain, pki.HOST, self.disk.day, revoked) or "key" * (
            not has_key
        )

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"day": self.disk.day, "revoked": self.disk.revoked}


class Shop(Party):
    role = "shop"
    secrets = (9, 15)

    class Disk(Party.Disk):
        serial: int = 1
        issued_day: int = 0
        accepted: tuple[int, str] | None = None  # the last order, and its connection

    @property
    def chain(self) -> pki.Chain:
        disk = self.disk
        return pki.chain_for(pki.HOST, shop_key(disk.serial), disk.serial, disk.issued_day)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.ClientHello):
            secret, key = self.open(body.id, ctx).secret, shop_key(self.disk.serial)
            self.update(body.id, shares=(body.share,))
            self.send(src, hello(body.id, body.share, secret, self.chain, key), ctx)
        elif isinstance(body, m.Data):
            order, why = self.read(body)
            self.update(body.id, outcome="rejected" if why else "accepted", text=why or order)
            if why:
                ctx.note("rejected", why=why)
            else:
                self.disk.accepted = body.id, order
                ctx.note("accepted", order=order)

    def read(self, data: m.Data) -> tuple[str, str]:
        """The order, or why it is rejected."""
        known = self.memory.connections.get(data.id)
        if not known or not known.shares:
            plain = plaintext_of(data) if self.setting("tls") == "off" else ""
            return plain, "" if plain else "there was no handshake"
        if self.setting("mutual") == "on" and not self.is_alice(data, known):
            return "", "no proof that this is Alice"
        order = toys.decrypt(toys.session_key(known.shares[0], known.secret), data.id, data.payload)
        return order or "", "" if order else "the message was changed"

    def is_alice(self, data: m.Data, known: Connection) -> bool:
        signed = pki.transcript("client", data.id, known.shares[0], toys.share(known.secret))
        if pki.failed_check(data.chain, ALICE, self.disk.day):
            return False
        return toys.verify(data.chain[0].public_key, signed, data.signature)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "chain": self.chain,
            "accepted": self.disk.accepted,
            "settings": describe_settings(self, SETTINGS),
        }


class Router(Party):
    """Mallory does not try all 46 secrets, which stands in for a group where she could not."""

    role = "attacker"
    secrets = (16, 22)

    class Disk(Party.Disk):
        overheard: str = ""

    def forgery(self) -> tuple[pki.Chain, str]:
        """The chain that she presents, and the key with which she signs."""
        kind, day = self.setting("forgery"), self.disk.day
        if kind == "self":
            return (pki.issue(pki.HOST, MALLORY, 666, day + 90, by=MALLORY),), MALLORY
        if kind == "domain":
            return pki.chain_for("mallory.example", MALLORY, 667, day), MALLORY
        key = shop_key(1) if kind == "stolen" else MALLORY
        return pki.chain_for(pki.HOST, shop_key(1), 1, 0), key

    def connect(self, ctx: Context) -> None:
        """She calls the shop herself, and claims to be Alice."""
        id = new_id(ctx)
        self.update(id, outcome="posing")
        self.send(SHOP, m.ClientHello(id, toys.share(self.open(id, ctx).secret)), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.ClientHello):
            if self.setting("attack") == "intercept":
                self.update(body.id, shares=(body.share,))
                body = replace(body, share=toys.share(self.open(body.id, ctx).secret))
            self.send(SHOP, body, ctx)
        elif isinstance(body, m.ServerHello):
            self.on_server_hello(body, ctx)
        elif isinstance(body, m.Data):
            self.on_data(body, ctx)

    def on_server_hello(self, body: m.ServerHello, ctx: Context) -> None:
        known = self.update(body.id)
        if not known.secret:
            self.send(ALICE, body, ctx)
            return
        self.update(body.id, shares=(*known.shares, body.share))
        if known.outcome == "posing":
            sealed = toys.encrypt(toys.session_key(body.share, known.secret), body.id, FORGED_ORDER)
            self.send(SHOP, m.Data(body.id, sealed), ctx)
        else:
            self.send(ALICE, hello(body.id, known.shares[0], known.secret, *self.forgery()), ctx)

    def on_data(self, data: m.Data, ctx: Context) -> None:
        known, payload = self.update(data.id), bytes.fromhex(data.payload)
        if len(known.shares) == 2:
            hers, shops = (toys.session_key(share, known.secret) for share in known.shares)
            order = toys.decrypt(hers, data.id, data.payload) or ""
            self.overhear(data.id, order, True, ctx)
            payload = bytes.fromhex(toys.encrypt(shops, data.id, order))
        elif order := plaintext_of(data):
            self.overhear(data.id, order, False, ctx)
        if self.setting("attack") == "tamper":
            place = ORDER.index("40")
            payload = payload[:place] + bytes([payload[place] ^ 2]) + payload[place + 1 :]
        self.send(SHOP, replace(data, payload=payload.hex()), ctx)

    def overhear(self, id: int, order: str, encrypted: bool, ctx: Context) -> None:
        self.disk.overheard = order
        self.update(id, outcome="read", text=order)
        ctx.note("overheard", order=order, encrypted=encrypted)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"overheard": self.disk.overheard, "chain": self.forgery()[0]}


class Authority(Party):
    role = "authority"

    class Disk(Party.Disk):
        revoked: tuple[int, ...] = ()

    def on_start(self, ctx: Context) -> None:
        if self.disk.revoked:
            self.on_timer("publish", ctx)

    def revoke(self, serial: int, ctx: Context) -> None:
        self.disk.revoked = (*self.disk.revoked, serial)
        self.on_timer("publish", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        ctx.send(ALICE, m.Revoked(self.disk.revoked))
        ctx.set_timer(timer, 10_000_000)

    def snapshot(self) -> dict[str, Any]:
        return {"role": self.role, "revoked": self.disk.revoked}
