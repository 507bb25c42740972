"""What all callers of the API share: logins, timeouts, and judging what came of a call."""

from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.calls import Call, signature_of
from labs.catalog.access.node import ShopNode, new_id
from labs.catalog.access.shop import GATEWAY, IDENTITY, MALLORY, SLOW_SEARCH, S
from labs.engine.node import Context

HISTORY_ROWS = 16
HOPS_MAX = 14  # a preflight, a session lookup and the longest route, there and back
FIRST_TOKEN_S_MIN = 4
WORDS = {"served": "served", "refused": "refused", "breached": "worked", "foiled": "failed"}


class Login(msgspec.Struct, frozen=True, array_like=True):
    session: str
    token: str


class LoginRow(NamedTuple):
    user: str
    session: str
    expires_s: int


class Sent(msgspec.Struct, frozen=True, array_like=True):
    """A call that waits for its response. `replay` is the moment of the replay that it is part
    of, in which it is known as `probe`.
    """

    call: Call
    at_us: int
    routine: bool = False
    probe: str = ""
    replay: int = -1
    operation: int = 0
    session: str = ""  # of the cookie, if one was sent
    preflight: str = ""  # asked, passed or failed


class Exchange(msgspec.Struct, frozen=True, array_like=True):
    """A call and its outcome, for the pictures."""

    at_us: int
    page: str
    request: str
    verdict: str = "waiting"
    status: int = 0
    text: str = ""
    by: str = ""
    statement: str = ""
    rows: tuple[int, ...] = ()
    cookie: bool = False
    preflight: str = ""
    allowed: str = ""
    readable: bool = False
    steps: tuple[tuple[str, str], ...] = ()
    probe: str = ""


class Caller(ShopNode):
    role = "app"
    has_account: ClassVar[bool] = False

    class Disk(ShopNode.Disk):
        logins: dict[str, Login] = {}
        waiting: dict[int, Sent] = {}
        logging_in: int = 0  # the id of that request

    class Memory(ShopNode.Memory):
        exchange: Exchange | None = None  # the last that the student asked for
        routine: Exchange | None = None
        history: tuple[tuple[str, str, str], ...] = ()

    @property
    def hop_us(self) -> int:
        return int(self.config["latency_ms"]) * 1000

    def on_start(self, ctx: Context) -> None:
        if self.has_account and ctx.now_us == 0:
            token = signing.issue(ctx.me, ctx.random(FIRST_TOKEN_S_MIN, self.config["token_s"]))
            self.disk.logins = {ctx.me: Login(signing.first_session(ctx.me), token)}
        self.on_setting("sessions", ctx)
        self.expire(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name == "sessions":
            for user, login in self.disk.logins.items():
                self.keep(user, login, ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk = self.disk
        if isinstance(body, m.Refreshed):
            self.on_refreshed(body, ctx)
        elif isinstance(body, m.Response) and body.id == disk.logging_in:
            disk.logging_in = 0
            ctx.cancel_timer("login")
            self.keep(ctx.me, Login(body.headers["session"], body.headers["token"]), ctx)
        elif isinstance(body, m.Response) and body.id in disk.waiting:
            self.on_answer(self.take(body.id), body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "timeout":
            self.expire(ctx)
        elif timer == "login":
            self.disk.logging_in = 0
        elif timer.startswith("refresh") and self.setting("sessions") == "jwt":
            ctx.send(IDENTITY, m.Refresh(self.disk.logins[timer.partition(" ")[2]].session))
            ctx.set_timer(timer, HOPS_MAX * self.hop_us)

    # Logins

    def log_in(self, ctx: Context, *, revoke: bool = False) -> None:
        self.disk.logging_in = new_id(ctx)
        fields = {"user": ctx.me} | ({"revoke": "all"} if revoke else {})
        ctx.send(GATEWAY, m.Request(self.disk.logging_in, "POST", "/login", fields))
        ctx.set_timer("login", HOPS_MAX * self.hop_us)

    def keep(self, user: str, login: Login, ctx: Context) -> None:
        """Store a login, and plan to refresh its token shortly before it expires."""
        self.disk.logins = self.disk.logins | {user: login}
        if self.setting("sessions") == "jwt":
            due_us = signing.expiry_s(login.token) * S - 4 * self.hop_us
            ctx.set_timer(f"refresh {user}", max(due_us - ctx.now_us, self.hop_us // 2))

    def on_refreshed(self, body: m.Refreshed, ctx: Context) -> None:
        for user, login in self.disk.logins.items():
            if login.session == body.session and body.token:
                self.keep(user, Login(body.session, body.token), ctx)
            elif login.session == body.session:
                ctx.cancel_timer(f"refresh {user}")
                ctx.note("refresh_refused")

    # Calls

    def call(
        self, call: Call, ctx: Context, *, routine: bool = False, probe: str = "", replay: int = -1
    ) -> None:
        honest = not call.attack and ctx.me != MALLORY
        operation = ctx.invoke("request", call.path, None) if honest else 0
        if not routine:
            self.memory.exchange = Exchange(ctx.now_us, call.page, str(call))
        self.start(Sent(call, ctx.now_us, routine, probe, replay, operation), ctx)

    def start(self, sent: Sent, ctx: Context) -> None:
        self.transmit(sent, ctx, {})

    def transmit(
        self,
        sent: Sent,
        ctx: Context,
        headers: dict[str, str],
        *,
        cookie: bool = True,
        csrf: bool = True,
    ) -> None:
        call, fields = sent.call, sent.call.fields
        login = self.disk.logins.get(call.user or ctx.me)
        if login and cookie:
            sent = replace(sent, session=login.session)
            headers = headers | {"session": login.session, "token": login.token}
            if csrf and call.method != "GET" and call.path not in ("/register", "/webhook"):
                fields = fields | {"csrf": signing.csrf_token(login.session)}
        request = m.Request(new_id(ctx), call.method, call.path, fields, headers | call.headers)
        self.wait(sent, request, ctx)

    def wait(self, sent: Sent, request: m.Request | m.Export, ctx: Context) -> None:
        self.disk.waiting = self.disk.waiting | {request.id: sent}
        ctx.send(sent.call.to, request)
        self.expire(ctx)

    def take(self, id: int) -> Sent:
        sent: Sent = self.disk.waiting[id]
        self.disk.waiting = {other: one for other, one in self.disk.waiting.items() if other != id}
        return sent

    def expire(self, ctx: Context) -> None:
        timeout_us = HOPS_MAX * self.hop_us
        for id, sent in self.disk.waiting.items():
            if ctx.now_us >= sent.at_us + timeout_us:
                self.finish(self.take(id), m.Response(id, 0, "no response", ""), ctx)
        if self.disk.waiting:
            oldest_us = min(sent.at_us for sent in self.disk.waiting.values())
            ctx.set_timer("timeout", oldest_us + timeout_us - ctx.now_us)

    def on_answer(self, sent: Sent, response: m.Response, ctx: Context) -> None:
        self.finish(sent, response, ctx)

    def finish(self, sent: Sent, response: m.Response, ctx: Context, readable: bool = True) -> None:
        call, memory = sent.call, self.memory
        verdict = self.judge(call, response, readable)
        exchange = Exchange(
            sent.at_us,
            call.page,
            str(call),
            verdict,
            response.status,
            response.text,
            response.by,
            response.statement,
            tuple(row.id for row in response.rows),
            bool(sent.session),
            sent.preflight,
            response.headers.get("access-control-allow-origin", ""),
            readable,
            response.steps or signature_of(call, sent.at_us // S),
            sent.probe,
        )
        if sent.operation:
            ctx.complete(sent.operation, "ok" if verdict == "served" else "fail")
        if sent.routine:
            if not memory.routine or memory.routine.at_us <= sent.at_us:
                memory.routine = exchange
        else:
            memory.exchange = exchange
            answer = f"{response.status}: {response.text}" if readable else "blocked by CORS"
            row = (
                str(call),
                answer.removeprefix("0: "),
                ("attack " if call.attack else "") + WORDS[verdict],
            )
            memory.history = (*memory.history, row)[-HISTORY_ROWS:]
        self.report(sent, response, verdict, ctx)
        own = self.disk.logins.get(ctx.me)
        is_logged_out = response.text == "not logged in" and own and own.session == sent.session
        if is_logged_out and not self.disk.logging_in:
            ctx.note("logged_out")
            self.log_in(ctx)

    def judge(self, call: Call, response: m.Response, readable: bool) -> str:
        if call.attack:
            return "breached" if does_harm(call, response, readable) else "foiled"
        return "served" if response.status == 200 and readable else "refused"

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        ctx.note(verdict, what=str(sent.call), probe=sent.probe, replay=sent.replay)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        logins = tuple(
            LoginRow(user, login.session[:4], signing.expiry_s(login.token))
            for user, login in self.disk.logins.items()
        )
        return super().snapshot() | {
            "logins": logins,
            "exchange": memory.exchange,
            "routine": memory.routine,
            "history": memory.history,
        }


def does_harm(call: Call, response: m.Response, readable: bool) -> bool:
    """A forged write does its harm whether or not the attacker sees the response."""
    if call.path == SLOW_SEARCH:
        return response.status == 503
    if not call.user and ("/orders/" in call.path or call.path == "/search"):
        return readable and any(row.customer != MALLORY for row in response.rows)
    return response.status == 200
