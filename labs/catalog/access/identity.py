"""The identity provider, which keeps the sessions and is OAuth's authorisation server, and Prints,
its client.

Source: RFC 6749, section 4.1, and RFC 7636, section 4. Passwords and the consent page are left out.
"""

from typing import Any

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.node import SessionRow, ShopNode, new_secret, now_s, with_entry
from labs.catalog.access.shop import ALICE, IDENTITY, MALLORY, PRINTS
from labs.engine.node import Context

FLOW_STEPS = 6


class IdentityProvider(ShopNode):
    role = "identity"

    class Disk(ShopNode.Disk):
        sessions: dict[str, str] = {}  # session ID -> user
        revoked_us: dict[str, int] = {}  # session ID -> when
        codes: dict[str, tuple[str, str, str]] = {}  # code -> user, challenge and method

    def on_start(self, ctx: Context) -> None:
        if ctx.now_us == 0:
            self.disk.sessions = {signing.first_session(one): one for one in (ALICE, MALLORY)}

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Request):
            self.on_login(src, body, ctx)
        elif isinstance(body, m.Lookup):
            ctx.send(src, m.Found(body.id, self.disk.sessions.get(body.session, "")))
        elif isinstance(body, m.Refresh):
            user = self.disk.sessions.get(body.session, "")
            ctx.send(src, m.Refreshed(body.session, user and self.token(user, ctx)))
        elif isinstance(body, m.Authorise):
            self.on_authorise(src, body, ctx)
        elif isinstance(body, m.Redeem):
            self.on_redeem(src, body, ctx)

    def token(self, user: str, ctx: Context, audience: str = "shop") -> str:
        return signing.issue(user, now_s(ctx) + self.config["token_s"], audience)

    def on_login(self, src: str, request: m.Request, ctx: Context) -> None:
        disk, user, session = self.disk, request.fields["user"], new_secret(ctx)
        if "revoke" in request.fields:
            ended = {id: ctx.now_us for id, owner in disk.sessions.items() if owner == user}
            disk.revoked_us = disk.revoked_us | ended
            disk.sessions = {id: owner for id, owner in disk.sessions.items() if id not in ended}
            ctx.note("revoked", user=user)
        disk.sessions = with_entry(disk.sessions, session, user)
        cookie = {"session": session, "token": self.token(user, ctx)}
        ctx.send(src, m.Response(request.id, 200, "logged in", ctx.me, headers=cookie))

    def on_authorise(self, src: str, body: m.Authorise, ctx: Context) -> None:
        """Single sign-on: a browser with a session gets a code without typing a password."""
        user, code = self.disk.sessions.get(body.session), ""
        if user:
            code = new_secret(ctx)
            self.disk.codes = with_entry(self.disk.codes, code, (user, body.challenge, body.method))
        words = f"code {code[:4]}" if code else "login required"
        self.relay(src, m.Code(body.flow, code), words, ctx)

    def on_redeem(self, src: str, body: m.Redeem, ctx: Context) -> None:
        """A code can be used once, whether or not the attempt succeeds."""
        user, challenge, method = self.disk.codes.get(body.code, ("", "", ""))
        self.disk.codes = {code: one for code, one in self.disk.codes.items() if code != body.code}
        if user and signing.code_challenge(body.verifier, method) == challenge:
            tokens = m.Tokens(body.flow, self.token(user, ctx), self.token(user, ctx, PRINTS))
            self.relay(src, tokens, "access token + ID token", ctx)
        else:
            why = "wrong verifier" if user else "unknown code"
            self.relay(src, m.Tokens(body.flow, "", ""), f"refused: {why}", ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "sessions": tuple(SessionRow(id[:4], user) for id, user in self.disk.sessions.items()),
            "revoked_us": max(self.disk.revoked_us.values(), default=0),
            "flow": self.memory.flow,
        }


class Prints(ShopNode):
    role = "app"

    class Memory(ShopNode.Memory):
        verifiers: dict[int, str] = {}
        user: str = ""

    def on_start(self, ctx: Context) -> None:
        if ctx.now_us == 0 and self.config["habit"] == "login":
            self.begin(m.Flow(0, FLOW_STEPS), ctx)

    def begin(self, flow: m.Flow, ctx: Context) -> None:
        method = self.setting("pkce")
        verifier = "" if method == "none" else new_secret(ctx) + new_secret(ctx)
        challenge = signing.code_challenge(verifier, method)
        self.memory.verifiers = with_entry(self.memory.verifiers, flow.id, verifier)
        self.memory.user = ""
        words = f"redirect, challenge {challenge[:4]}" if challenge else "redirect to log in"
        self.relay(ALICE, m.Authorise(flow, challenge, method), words, ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Code) and body.flow.id in self.memory.verifiers:
            verifier = self.memory.verifiers[body.flow.id]
            redeem = m.Redeem(body.flow, body.code, verifier)
            self.relay(IDENTITY, redeem, redemption(redeem), ctx)
        elif isinstance(body, m.Tokens):
            self.memory.user = signing.subject(body.id_token, now_s(ctx), PRINTS)
            outcome = "served" if self.memory.user else "refused"
            ctx.note(outcome, what="the login at Prints", probe="login", replay=body.flow.replay)

    def snapshot(self) -> dict[str, Any]:
        verifier = next(reversed(self.memory.verifiers.values()), "")
        return super().snapshot() | {
            "user": self.memory.user,
            "verifier": verifier[:4],
            "flow": self.memory.flow,
        }


def redemption(redeem: m.Redeem) -> str:
    proof = f", verifier {redeem.verifier[:4]}" if redeem.verifier else ""
    return f"code {redeem.code[:4]}{proof}"
