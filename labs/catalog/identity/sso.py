"""Dan works in three applications, which have their own accounts or trust an identity provider.

The ID token travels through his browser, and is validated as in OpenID Connect Core 1.0, section
3.1.3.7. The nonce and the authorisation code are left out, and a sender's name is its cookie.
"""

from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import toys
from labs.catalog.identity import messages as m
from labs.catalog.identity import names
from labs.catalog.identity.names import APPLICATIONS, DAN, MAIL, PROVIDER, S
from labs.engine.node import Context
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

DAN_TYPES = "dragon77"
TOKEN_US, TURN_US = 90 * S, 500_000
SESSIONS_KEPT = 6


def claims(token: m.IdToken) -> str:
    return f"{token.iss} {token.sub} {token.aud} {token.iat} {token.exp}"


def signed(token: m.IdToken, signer: str = PROVIDER) -> m.IdToken:
    return replace(token, signature=toys.sign(signer, claims(token)))


def validate(token: m.IdToken, client: str, now_us: int) -> dict[str, bool]:
    """Which of the checks the token passes."""
    return {
        "signature": toys.verify(toys.key_pair(PROVIDER)[0], claims(token), token.signature),
        "issuer": token.iss == PROVIDER,
        "audience": token.aud == client,
        "expiry": now_us < token.exp,
    }


class Provider(Tunable):
    class Disk(Tunable.Disk):
        disabled_us: int = -1  # while Dan is active
        knows_browser: bool = False

    def disable(self, ctx: Context) -> None:
        if self.disk.disabled_us < 0:
            self.disk.disabled_us = ctx.now_us
            ctx.sync()
            ctx.note("disabled")

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk, token = self.disk, None
        disk.knows_browser = disk.knows_browser or body.password == DAN_TYPES
        ctx.sync()
        if disk.knows_browser and disk.disabled_us < 0:
            now_us = ctx.now_us
            token = signed(m.IdToken(PROVIDER, src, body.application, now_us, now_us + TOKEN_US))
        ctx.send(src, m.Issued(body.application, token))

    def snapshot(self) -> dict[str, Any]:
        settings = describe_settings(self, [names.SSO, names.SESSION, names.AUDIENCE])
        return {"role": "provider", "disabled_us": self.disk.disabled_us, "settings": settings}


class Session(msgspec.Struct, frozen=True, array_like=True):
    from_us: int
    until_us: int
    credential: str
    verified_us: int  # when somebody last looked at Dan's account


class Examined(NamedTuple):
    token: m.IdToken
    checks: tuple[tuple[str, bool], ...]


class Application(Tunable):
    class Disk(Tunable.Disk):
        sessions: tuple[Session, ...] = ()  # Dan's latest
        token: m.IdToken | None = None  # the last one that he presented
        intruder: str = ""  # who else was taken for him

    class Memory(msgspec.Struct):
        # the last token that somebody else presented, and the checks that were made
        examined: Examined | None = None
        plan: str = ""  # Mallory's: the audience of the token that she will replay

    def on_setting(self, name: str, ctx: Context) -> None:
        if name == names.SESSION.name and self.disk.sessions:
            *older, last = self.disk.sessions
            until_us = max(ctx.now_us, last.from_us + self.setting(name) * S)
            self.disk.sessions = (*older, replace(last, until_us=min(last.until_us, until_us)))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Visit):
            ctx.send(src, m.Page(self.serve(src, body, ctx)))

    def serve(self, src: str, visit: m.Visit, ctx: Context) -> str:
        sessions, sso = self.disk.sessions, self.setting("sso") == "on"
        if visit.token and sso:
            return self.accept(src, visit.token, ctx)
        if visit.password == DAN_TYPES and not sso:
            self.begin("password", ctx.now_us, ctx)
        elif src != DAN or not sessions or ctx.now_us >= sessions[-1].until_us:
            return "redirect" if sso else "form"
        return "content"

    def accept(self, src: str, token: m.IdToken, ctx: Context) -> str:
        checks = validate(token, ctx.me, ctx.now_us)
        if self.setting("audience") == "off":
            del checks["audience"]
        failed = next((name for name, passed in checks.items() if not passed), "")
        if src != token.sub:
            self.on_impostor(src, failed, ctx)
            self.memory.examined = Examined(token, tuple(checks.items()))
        elif not failed:
            self.disk.token = token
            self.begin("ID token", token.iat, ctx)
            self.replay(self.memory.plan, ctx)
        return "refusal" if failed else "content"

    def on_impostor(self, src: str, failed: str, ctx: Context) -> None:
        """Only the simulation knows that the sender is not the token's subject."""
        if failed:
            ctx.note("foiled", how="a replayed ID token", why=f"the {failed} check failed")
        else:
            self.disk.intruder = src
            ctx.note("breached", how="a replayed ID token", what="Dan's mail")

    def begin(self, credential: str, verified_us: int, ctx: Context) -> None:
        until_us = ctx.now_us + self.setting("session_s") * S
        session = Session(ctx.now_us, until_us, credential, verified_us)
        self.disk.sessions = (*self.disk.sessions, session)[-SESSIONS_KEPT:]
        ctx.note("signed_in", credential=credential)

    def replay(self, audience: str, ctx: Context) -> None:
        """Mallory has broken into this application, and waits for a token if it has none yet."""
        token = self.disk.token
        self.memory.plan = "" if token else audience
        if token and audience:
            ctx.send(MAIL, m.Visit(token=replace(token, aud=audience)))

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "server",
            "sessions": disk.sessions,
            "token": disk.token,
            "examined": self.memory.examined,
            "intruder": disk.intruder,
        }


class Employee(Tunable):
    """Dan's browser, which visits the applications in turn and logs in wherever it is asked to."""

    class Disk(Tunable.Disk):
        typed: int = 0  # passwords
        has_cookie: bool = False  # of the provider

    class Memory(msgspec.Struct):
        turn: int = 0
        pending: tuple[str, ...] = ()
        outcomes: dict[str, str] = {}  # by application: in, refused or stuck

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("visit", ctx.random(1, 4) * 100_000)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        application = APPLICATIONS[memory.turn]
        if application in memory.pending:
            self.end(application, "stuck", ctx)
        memory.turn = (memory.turn + 1) % len(APPLICATIONS)
        memory.pending = (*memory.pending, application)
        ctx.send(application, m.Visit())
        ctx.set_timer(timer, TURN_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Issued):
            if body.token:
                self.disk.has_cookie = True
                ctx.send(body.application, m.Visit(token=body.token))
            else:
                self.end(body.application, "refused", ctx)
        elif body.shows == "form":
            ctx.send(src, m.Visit(self.type_password()))
        elif body.shows == "redirect":
            password = "" if self.disk.has_cookie else self.type_password()
            ctx.send(PROVIDER, m.Authorise(src, password))
        else:
            self.end(src, "in" if body.shows == "content" else "refused", ctx)

    def type_password(self) -> str:
        self.disk.typed += 1
        return DAN_TYPES

    def end(self, application: str, outcome: str, ctx: Context) -> None:
        memory, before = self.memory, self.count("refused")
        memory.pending = tuple(one for one in memory.pending if one != application)
        memory.outcomes = memory.outcomes | {application: outcome}
        if before < self.count("refused") == len(APPLICATIONS):
            ctx.note("locked_out")

    def count(self, outcome: str) -> int:
        return sum(one == outcome for one in self.memory.outcomes.values())

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "user",
            "outcomes": tuple(self.memory.outcomes.items()),
            "typed": self.disk.typed,
            "open": self.count("in"),
            "stuck": self.count("stuck"),
        }
