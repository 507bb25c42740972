"""A login server that hashes passwords with PBKDF2, and a thief who guesses them from its table.

Every guess is really hashed. The speeds are toys: the point is that one cost slows both sides.
"""

from functools import lru_cache
from hashlib import pbkdf2_hmac
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import messages as m
from labs.catalog.crypto.shop import ACCOUNTS, S
from labs.engine.node import Context
from labs.engine.tunable import Tunable

WORDS = ("password", "qwerty", "dragon", "monkey", "sunshine", "letmein", "football", "princess")
DICTIONARY = tuple(f"{word}{number or ''}" for number in range(250) for word in WORDS)
PRECOMPUTED = 300  # the first words of the dictionary, hashed in advance without a salt
# Where in the dictionary each user's password may stand. Erin's is random.
RANKS = {"Alice": (5, 5), "Bob": (5, 5), "Carla": (100, 180), "Dan": (400, 900)}
BOB_TYPES = "sunshine"
ITERATION_US = 4_000  # on the login server
THIEF_ITERATIONS_PER_TICK, TICK_US = 250, 250_000
LOGIN_EVERY_US, LOGIN_TIMEOUT_US = 1_200_000, 4 * S


def password_hash(password: str, salt: str, iterations: int) -> str:
    return pbkdf2_hmac("sha256", password.encode(), salt.encode(), iterations).hex()


@lru_cache(maxsize=8)
def precomputed(iterations: int) -> dict[str, str]:
    return {password_hash(word, "", iterations): word for word in DICTIONARY[:PRECOMPUTED]}


class Row(msgspec.Struct, frozen=True, array_like=True):
    user: str
    salt: str
    hash: str
    iterations: int
    cracked: str = ""


class HashRow(NamedTuple):
    user: str
    salt: str
    hash: str


class Accounts(Tunable):
    class Disk(Tunable.Disk):
        # Only the simulation knows these. A real server rehashes at each user's next login.
        passwords: dict[str, str] = {}
        table: tuple[Row, ...] = ()

    class Memory(msgspec.Struct):
        queue: tuple[tuple[str, m.Login], ...] = ()

    def on_start(self, ctx: Context) -> None:
        if not self.disk.passwords:
            chosen = {user: DICTIONARY[ctx.random(*ranks) - 1] for user, ranks in RANKS.items()}
            self.disk.passwords = chosen | {"Erin": f"{ctx.random_bits():016x}"}
        self.on_setting("salt", ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name not in ("salt", "cost"):
            return
        iterations, rows = int(self.setting("cost")), []
        for user, password in self.disk.passwords.items():
            salt = f"{ctx.random_bits():016x}" if self.setting("salt") == "on" else ""
            rows.append(Row(user, salt, password_hash(password, salt, iterations), iterations))
        self.disk.table = tuple(rows)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Login):
            self.memory.queue = (*self.memory.queue, (src, body))
            if len(self.memory.queue) == 1:
                ctx.set_timer("hash", self.hash_us)

    @property
    def hash_us(self) -> int:
        return int(self.setting("cost")) * ITERATION_US

    def on_timer(self, timer: str, ctx: Context) -> None:
        (src, login), self.memory.queue = self.memory.queue[0], self.memory.queue[1:]
        row = next(one for one in self.disk.table if one.user == login.user)
        matches = password_hash(login.password, row.salt, row.iterations) == row.hash
        ctx.send(src, m.Welcome(login.id, matches))
        if self.memory.queue:
            ctx.set_timer("hash", self.hash_us)

    def snapshot(self) -> dict[str, Any]:
        table = tuple(HashRow(one.user, one.salt[:4], one.hash[:8]) for one in self.disk.table)
        return {"role": "accounts", "table": table, "hash_us": self.hash_us}


class User(Tunable):
    """Bob, who keeps logging in."""

    class Disk(Tunable.Disk):
        waiting: dict[int, int] = {}  # operation -> when it began

    def on_start(self, ctx: Context) -> None:
        if self.config["traffic"] in ("logins", "both"):
            ctx.set_timer("login", 100_000)

    def on_timer(self, timer: str, ctx: Context) -> None:
        for id, began_us in self.disk.waiting.items():
            if ctx.now_us - began_us > LOGIN_TIMEOUT_US:
                self.end(id, "info", ctx)
        id = ctx.invoke("login", "", None)
        self.disk.waiting = self.disk.waiting | {id: ctx.now_us}
        ctx.send(ACCOUNTS, m.Login(id, ctx.me, BOB_TYPES))
        ctx.set_timer(timer, LOGIN_EVERY_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Welcome) and body.id in self.disk.waiting:
            ctx.note("logged_in", ms=(ctx.now_us - self.disk.waiting[body.id]) // 1000)
            self.end(body.id, "ok" if body.accepted else "fail", ctx)

    def end(self, id: int, outcome: str, ctx: Context) -> None:
        self.disk.waiting = {other: at for other, at in self.disk.waiting.items() if other != id}
        ctx.complete(id, outcome)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "customer"}


class LootRow(NamedTuple):
    user: str
    salt: str
    hash: str
    cracked: str


class Cracker(Tunable):
    """Tries each word on every salt that still has an uncracked password."""

    class Memory(msgspec.Struct):
        table: tuple[Row, ...] = ()
        stolen_us: int = 0
        looked_up: int = 0  # passwords that were in her precomputed table
        tried: int = 0  # words
        hashes: int = 0
        budget: int = 0  # iterations that she has had time for and not yet used

    def steal(self, table: tuple[Row, ...], ctx: Context) -> None:
        self.memory = self.Memory(table=table, stolen_us=ctx.now_us)
        ctx.note("stolen")
        for row in table:
            if not row.salt and (word := precomputed(row.iterations).get(row.hash)):
                self.memory.looked_up += 1
                self.crack(row, word, "her precomputed table", ctx)
        ctx.set_timer("guess", TICK_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        memory.budget += THIEF_ITERATIONS_PER_TICK
        iterations = memory.table[0].iterations
        while memory.tried < len(DICTIONARY):
            left = [row for row in memory.table if not row.cracked]
            salts = dict.fromkeys(row.salt for row in left)
            if memory.budget < len(salts) * iterations:
                ctx.set_timer(timer, TICK_US)
                return
            word = DICTIONARY[memory.tried]
            hashes = {salt: password_hash(word, salt, iterations) for salt in salts}
            memory.tried += 1
            memory.hashes += len(salts)
            memory.budget -= len(salts) * iterations
            for row in left:
                if hashes[row.salt] == row.hash:
                    self.crack(row, word, "guessing", ctx)
        ctx.note("exhausted", hashes=memory.hashes)

    def crack(self, row: Row, word: str, how: str, ctx: Context) -> None:
        memory = self.memory
        memory.table = tuple(
            replace(one, cracked=word) if one == row else one for one in memory.table
        )
        ctx.note("cracked", user=row.user, how=how)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "role": "attacker",
            "loot": tuple(LootRow(r.user, r.salt[:4], r.hash[:8], r.cracked) for r in memory.table),
            "looked_up": memory.looked_up,
            "tried": memory.tried,
            "guess": DICTIONARY[memory.tried - 1] if memory.tried else "",
            "hashes": memory.hashes,
            "cracked": sum(bool(row.cracked) for row in memory.table),
        }
