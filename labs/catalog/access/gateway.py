"""The API gateway in the DMZ: it authenticates callers, and can check their requests too."""

from typing import Any, NamedTuple

from msgspec.structs import replace

from labs.catalog.access import cors, network, signing
from labs.catalog.access import messages as m
from labs.catalog.access.forms import unknown_field
from labs.catalog.access.node import SessionRow, ShopNode, now_s, with_entry
from labs.catalog.access.shop import (
    ALICE,
    DEFENCES,
    IDENTITY,
    INVOICES,
    MALLORY,
    ORDER_TABLE,
    ORDERS,
    PAGES,
    SCAN_US,
    SCANS_MAX,
    SLOW_SEARCH,
)
from labs.engine.node import Context
from labs.engine.settings import describe_settings

PUBLIC = {"/login": IDENTITY, "/register": ORDERS, "/webhook": ORDERS}
OWNERS = {f"/orders/{order.id}": order.customer for order in ORDER_TABLE}
INTERNAL_TOKEN_S = 30


class Rule(NamedTuple):
    label: str
    state: str
    connection: str


class Gateway(ShopNode):
    role = "gateway"

    class Disk(ShopNode.Disk):
        purchases: dict[str, str] = {}  # its access log: request -> customer

    class Memory(ShopNode.Memory):
        sessions: dict[str, str] = {}  # session ID -> user
        admitted: int = 0
        last_session: str = ""
        scans_us: dict[str, tuple[int, ...]] = {}  # user -> when her latest slow searches passed

    def on_start(self, ctx: Context) -> None:
        if ctx.now_us == 0:
            self.memory.sessions = {signing.first_session(one): one for one in (ALICE, MALLORY)}

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Request):
            if not self.drops(network.INTERNET, ctx):
                self.on_request(src, body, ctx)
        elif isinstance(body, m.Response):
            self.on_response(body, ctx)
        elif isinstance(body, m.Upload):
            self.on_upload(body, ctx)
        elif isinstance(body, m.Found) and (caller := self.memory.callers.pop(body.id, None)):
            self.admit(caller[0], caller[1], body.user, ctx)

    def on_request(self, src: str, request: m.Request, ctx: Context) -> None:
        session, kept_in = request.headers.get("session", ""), self.setting("sessions")
        token, checks = request.headers.get("token", ""), self.setting("gateway_checks")
        if request.method == "OPTIONS":
            self.respond(src, request, m.Response(request.id, 204, "preflight", ctx.me), ctx)
        elif checks == "all" and (extra := unknown_field(request)):
            self.refuse(src, request, 400, f"unknown field {extra}", ctx)
        elif request.path in PUBLIC:
            self.forward(src, request, PUBLIC[request.path], request, ctx)
        elif not session:
            self.refuse(src, request, 401, "no cookie", ctx)
        elif kept_in == "store":
            self.forward(src, request, IDENTITY, m.Lookup(request.id, session), ctx)
        elif kept_in == "memory":
            self.admit(src, request, self.memory.sessions.get(session, ""), ctx)
        elif checks == "off":
            self.admit(src, request, signing.claimed(token), ctx, token)
        elif not signing.verify(token, now_s=0):
            self.refuse(src, request, 401, "wrong signature", ctx)
        else:
            self.admit(src, request, signing.subject(token, now_s(ctx)), ctx)

    def admit(self, src: str, request: m.Request, user: str, ctx: Context, token: str = "") -> None:
        """The services get a new token in the user's name, unless `token` is passed on unread."""
        if not user:
            self.refuse(src, request, 401, "not logged in", ctx)
            return
        self.memory.admitted += 1
        self.memory.last_session = request.headers["session"]
        if self.is_forged(request):
            self.refuse(src, request, 403, "CSRF token is missing", ctx)
        elif not self.authorises(request, user):
            self.refuse(src, request, 403, "denied by the policy", ctx)
        elif not self.is_within_limit(request, user, ctx):
            self.refuse(src, request, 429, "too many requests", ctx)
        else:
            token = token or signing.issue(user, now_s(ctx) + INTERNAL_TOKEN_S)
            fields = {name: value for name, value in request.fields.items() if name != "csrf"}
            inner = replace(
                request, fields=fields, headers={"token": token} | self.log(request, user)
            )
            dst = INVOICES if request.path == "/invoices" else ORDERS
            self.forward(src, request, dst, inner, ctx)

    def is_within_limit(self, request: m.Request, user: str, ctx: Context) -> bool:
        """A sliding window log, for the one expensive endpoint."""
        if request.path != SLOW_SEARCH or self.setting("gateway_checks") != "all":
            return True
        recent = [at for at in self.memory.scans_us.get(user, ()) if at > ctx.now_us - SCAN_US]
        if len(recent) < SCANS_MAX:
            self.memory.scans_us[user] = (*recent, ctx.now_us)
        return len(recent) < SCANS_MAX

    def log(self, request: m.Request, user: str) -> dict[str, str]:
        """Records a purchase. For a dispute, it returns a header with what the log says."""
        if request.path == "/tickets" and self.setting("gateway_checks") == "all":
            self.disk.purchases = with_entry(self.disk.purchases, str(request.id), user)
        buyer = self.disk.purchases.get(request.fields.get("purchase", ""))
        return {"logged": buyer} if buyer else {}

    def is_forged(self, request: m.Request) -> bool:
        if request.method == "GET" or self.setting("csrf") != "token":
            return False
        return request.fields.get("csrf") != signing.csrf_token(request.headers["session"])

    def authorises(self, request: m.Request, user: str) -> bool:
        """The rule is attached to a path, so it misses every other route to the same data."""
        checks = self.setting("gateway_checks")
        applies = checks == "all" or (checks == "login" and self.setting("checked_at") == "gateway")
        if not applies or not request.path.startswith("/orders/"):
            return True
        policy = self.setting("authorisation")
        return policy == "role" or (policy == "owner" and OWNERS.get(request.path) == user)

    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        if request.path == "/login":
            self.remember(request, response.headers["session"])
        origin = request.headers.get("origin", "")
        allowed = cors.response_headers(self.setting("cors"), origin, PAGES["shop"])
        ctx.send(dst, replace(response, headers=response.headers | allowed))

    def remember(self, login: m.Request, session: str) -> None:
        user, sessions = login.fields["user"], self.memory.sessions
        if "revoke" in login.fields:
            sessions = {id: owner for id, owner in sessions.items() if owner != user}
        self.memory.sessions = with_entry(sessions, session, user)

    def on_upload(self, upload: m.Upload, ctx: Context) -> None:
        """Addresses on an invoice leave only while Mallory can download invoices."""
        if not (self.is_blocked(network.INTERNET, ctx.me) or self.is_blocked(ctx.me, INVOICES)):
            ctx.send(MALLORY, upload)

    def snapshot(self) -> dict[str, Any]:
        blocked, granted = self.blocked, self.granted
        return super().snapshot() | {
            "admitted": self.memory.admitted,
            "sessions": tuple(
                SessionRow(id[:4], user) for id, user in self.memory.sessions.items()
            ),
            "settings": describe_settings(self, DEFENCES),
            "rules": tuple(
                Rule(words, "blocked" if name in blocked else "allowed", name)
                for name, words in network.CONNECTIONS.items()
            ),
            "token_scopes": tuple(
                (scope, "granted" if scope in granted else "removed") for scope in network.SCOPES
            ),
        }
