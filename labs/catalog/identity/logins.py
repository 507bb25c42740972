"""Alice logs in at the shop with a password, a one-time password or a passkey. So does Mallory.

One-time passwords follow RFC 6238, but a time step lasts 4 s instead of 30. A passkey signs the
shop's challenge together with the origin that the browser sees, as in WebAuthn, with a toy RSA key.
"""

import hmac
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import toys
from labs.catalog.identity import messages as m
from labs.catalog.identity.names import ALICE, MALLORY, METHOD, SHOP, S
from labs.engine.node import Context
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

ORIGINS = {SHOP: "tickets.example", MALLORY: "tlckets.example"}
PASSWORD, SECRET = "sunshine", b"shared by phone and shop"
PASSKEYS = {ORIGINS[SHOP]: "Alice's passkey"}  # on her phone, by origin
STEP_US = 4 * S
CHALLENGES_MAX = 8


def one_time_password(secret: bytes, step: int, digits: int = 6) -> str:
    """HOTP (RFC 4226, section 5.3), whose counter is the number of the time step."""
    mac = hmac.digest(secret, step.to_bytes(8, "big"), "sha1")
    offset = mac[-1] & 0x0F
    number = int.from_bytes(mac[offset : offset + 4], "big") & 0x7FFFFFFF
    return str(number % 10**digits).zfill(digits)


def caption(message: Any) -> tuple[int, str]:
    """The message's place in a login, and what a diagram writes above its arrow."""
    if isinstance(message, m.Hello):
        return 1, "log in as Alice"
    if isinstance(message, m.Prompt):
        asked = {"password": "password?", "totp": "password, code?"}
        return 2, asked.get(message.method, f"challenge {message.challenge}")
    if isinstance(message, m.Verdict):
        return 4, "refused" if message.refusal else "welcome, Alice"
    parts = message.password and "password", message.code, message.signature and "signature"
    return 3, ", ".join(part for part in parts if part) or "nothing"


class Sent(NamedTuple):
    step: int
    dst: str
    words: str


class Attempt(NamedTuple):
    id: int
    sent: tuple[Sent, ...]
    remarks: tuple[str, ...]
    refusal: str | None


class Party(Tunable):
    """Remembers what it has sent in the latest attempt, and how that ended."""

    class Memory(msgspec.Struct):
        id: int = -1
        sent: tuple[Sent, ...] = ()
        remarks: tuple[str, ...] = ()
        verdict: m.Verdict | None = None
        held: m.Credentials | None = None  # Mallory: what she will present, unless she relays
        waiting: tuple[str, m.Prompt] | None = None  # Alice: for her phone's next code

    def send(self, dst: str, message: Any, ctx: Context) -> None:
        if message.id > self.memory.id:
            self.memory = self.Memory(id=message.id)
        place, words = caption(message)
        if message.id == self.memory.id and (place, dst, words) not in self.memory.sent:
            self.memory.sent = (*self.memory.sent, Sent(place, dst, words))
        ctx.send(dst, message)

    def attempt(self) -> Attempt:
        memory, verdict = self.memory, self.memory.verdict
        return Attempt(memory.id, memory.sent, memory.remarks, verdict.refusal if verdict else None)


class Phone(NamedTuple):
    code: str
    left_s: int


class Customer(Party):
    """Alice with her phone. She answers any page that looks like the shop."""

    class Disk(Tunable.Disk):
        step: int = 0  # of the code that her phone shows
        left_s: int = 0  # until the next one
        typed_step: int = -1
        last: m.Credentials = m.Credentials(0, PASSWORD)

    def on_start(self, ctx: Context) -> None:
        self.on_timer("code", ctx)
        self.log_in(SHOP, ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name == METHOD.name:
            self.log_in(SHOP, ctx)

    def log_in(self, site: str, ctx: Context) -> None:
        self.send(site, m.Hello(max(ctx.now_us, self.memory.id + 1)), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.id != self.memory.id:
            return
        if isinstance(body, m.Prompt):
            self.answer(src, body, ctx)
        else:
            self.memory.verdict = body
            if not body.refusal:
                ctx.note("welcomed")

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.disk.step, elapsed_us = divmod(ctx.now_us, STEP_US)
        self.disk.left_s = STEP_US // S - elapsed_us // S
        ctx.set_timer(timer, S - ctx.now_us % S)
        if waiting := self.memory.waiting:
            self.memory.waiting = None
            self.answer(waiting[0], waiting[1], ctx)

    def answer(self, site: str, prompt: m.Prompt, ctx: Context) -> None:
        disk, memory, origin = self.disk, self.memory, ORIGINS[site]
        if prompt.method == "passkey":
            given = m.Credentials(prompt.id, signature=self.sign(prompt.challenge, origin))
        elif prompt.method == "password":
            memory.remarks = ("Alice types her password", f"into {origin}")
            given = m.Credentials(prompt.id, PASSWORD)
        elif disk.typed_step == disk.step:
            memory.remarks = ("Alice has used this code,", "so she waits for the next")
            memory.waiting = (site, prompt)
            return
        else:
            memory.remarks = ("Alice types her password and", f"her phone's code into {origin}")
            given = m.Credentials(prompt.id, PASSWORD, one_time_password(SECRET, disk.step))
            disk.typed_step = disk.step
        disk.last = given
        self.send(site, given, ctx)

    def sign(self, challenge: str, origin: str) -> int:
        if origin not in PASSKEYS:
            self.memory.remarks = ("Her phone has no passkey", f"for {origin}")
            return 0
        self.memory.remarks = (
            "Her fingerprint unlocks the phone,",
            f"which signs “{challenge} {origin}”",
        )
        return toys.sign(PASSKEYS[origin], f"{challenge} {origin}")

    def snapshot(self) -> dict[str, Any]:
        phone = Phone(one_time_password(SECRET, self.disk.step), self.disk.left_s)
        return {"role": "user", "attempt": self.attempt(), "phone": phone}


class Phisher(Party):
    """Mallory presents credentials that she has stolen, or relays a login from her own page."""

    class Disk(Tunable.Disk):
        took_over: str = ""  # how she got Alice's account

    def present(self, stolen: m.Credentials, source: str, ctx: Context) -> None:
        self.send(SHOP, m.Hello(max(ctx.now_us, self.memory.id) + 1), ctx)
        self.memory.held = replace(stolen, id=self.memory.id)
        self.memory.remarks = ("Mallory sends what she got", f"from {source}")

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if body.id < memory.id:
            return
        if src == ALICE:
            self.send(SHOP, body, ctx)
        elif isinstance(body, m.Verdict):
            self.on_verdict(body, ctx)
        elif memory.held:
            self.send(SHOP, memory.held, ctx)
        else:
            self.send(ALICE, body, ctx)

    def on_verdict(self, verdict: m.Verdict, ctx: Context) -> None:
        self.memory.verdict = verdict
        how = "stolen credentials" if self.memory.held else "phishing"
        if verdict.refusal:
            ctx.note("foiled", how=how, why=verdict.refusal, method=verdict.method)
        else:
            self.disk.took_over = how
            ctx.note("breached", how=how, what="Alice's account", method=verdict.method)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "attacker", "attempt": self.attempt(), "took_over": self.disk.took_over}


class Shop(Party):
    class Disk(Tunable.Disk):
        challenges: tuple[tuple[int, str], ...] = ()  # of attempts that are still open
        used_step: int = -1

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk, method = self.disk, self.setting("method")
        if isinstance(body, m.Hello):
            challenge = f"{ctx.random(0, 0xFFFF):04x}"
            disk.challenges = (*disk.challenges, (body.id, challenge))[-CHALLENGES_MAX:]
            self.send(src, m.Prompt(body.id, method, challenge), ctx)
            return
        refusal = self.refusal(body, method, ctx.now_us // STEP_US)
        disk.challenges = tuple(one for one in disk.challenges if one[0] != body.id)
        ctx.sync()
        self.send(src, m.Verdict(body.id, method, refusal), ctx)

    def refusal(self, given: m.Credentials, method: str, step: int) -> str:
        if method == "passkey":
            challenge, origin = dict(self.disk.challenges).get(given.id), ORIGINS[SHOP]
            public_key, _ = toys.key_pair(PASSKEYS[origin])
            if toys.verify(public_key, f"{challenge} {origin}", given.signature):
                return ""
            return "the signature does not fit" if given.signature else "there is no signature"
        if given.password != PASSWORD:
            return "the password is wrong"
        return self.spend(given.code, step) if method == "totp" else ""

    def spend(self, code: str, now: int) -> str:
        """RFC 6238, section 5.2: a code fits one step before or after this one, and only once."""
        steps = range(max(0, now - 1), now + 2)
        step = next((one for one in steps if one_time_password(SECRET, one) == code), None)
        if step is None:
            return "the code has expired" if code else "the code is missing"
        if step <= self.disk.used_step:
            return "the code was used before"
        self.disk.used_step = step
        return ""

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "server",
            "attempt": self.attempt(),
            "settings": describe_settings(self, [METHOD]),
        }
