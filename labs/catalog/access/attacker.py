"""Mallory, whose script keeps none of a browser's rules."""

from typing import Any, NamedTuple

from labs.catalog.access import calls, signing
from labs.catalog.access import messages as m
from labs.catalog.access.browser import VISIT_US
from labs.catalog.access.caller import Caller, Login, Sent
from labs.catalog.access.identity import redemption
from labs.catalog.access.node import now_s
from labs.catalog.access.shop import ALICE, IDENTITY, INVOICES, S
from labs.engine.node import Context

BREAK_IN_US = 4 * S
ATTEMPTS_KEPT = 14
FORMER_EMPLOYEE = "Dan"
FLOOD, FLOOD_GAP_US = 8, 100_000


class Attempt(NamedTuple):
    at_us: int
    accepted: bool


class Threat(NamedTuple):
    name: str
    verdict: str
    by: str


class Attacker(Caller):
    role = "attacker"
    has_account = True

    class Disk(Caller.Disk):
        exposed: tuple[int, ...] = ()  # orders that she has read with her own login
        victim: str = ""  # whose access token she got
        addresses: int = 0
        attempts: tuple[Attempt, ...] = ()  # with the stolen cookie
        loot: tuple[str, ...] = ()  # secrets that a script or the shop itself has brought her

    class Memory(Caller.Memory):
        threats: dict[str, tuple[str, str]] = {}  # STRIDE threat -> its verdict, and who responded
        flood: int = 0  # searches that are still to be sent

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if self.config["intruder_s"]:
            ctx.set_timer("break in", self.config["intruder_s"] * S - ctx.now_us)
        if ALICE in self.disk.logins:
            ctx.set_timer("impersonate", VISIT_US)

    def on_setting(self, name: str, ctx: Context) -> None:
        super().on_setting(name, ctx)
        if name in ("gateway_checks", "service_checks"):
            self.memory.threats = {}

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Code):
            redeem = m.Redeem(body.flow, body.code, body.challenge)  # her best guess
            self.relay(IDENTITY, redeem, redemption(redeem), ctx)
        elif isinstance(body, m.Tokens):
            victim = signing.subject(body.access_token, now_s(ctx))
            self.disk.victim = victim or self.disk.victim
            fields = {"what": "the intercepted code", "probe": "code", "replay": body.flow.replay}
            ctx.note("breached" if victim else "foiled", **fields)
        elif isinstance(body, m.Loot):
            self.take_loot(*body.secrets)
        elif isinstance(body, m.Upload):
            self.disk.addresses += body.addresses
            ctx.note("exfiltrated", addresses=body.addresses)
        else:
            super().on_message(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "break in":
            self.call(calls.BREAK_IN, ctx, routine=True)
            ctx.set_timer(timer, BREAK_IN_US)
        elif timer == "impersonate":
            self.call(calls.as_user(ALICE), ctx, routine=True)
            ctx.set_timer(timer, VISIT_US)
        elif timer == "flood":
            self.memory.flood -= 1
            more = self.memory.flood > 0  # the last search shows what the others have achieved
            self.call(calls.threat(timer, now_s(ctx)), ctx, routine=more, probe=timer)
            if more:
                ctx.set_timer(timer, FLOOD_GAP_US)
        else:
            super().on_timer(timer, ctx)

    def launch(self, threat: str, ctx: Context) -> None:
        self.memory.threats = self.memory.threats | {threat: ("waiting", "")}
        if threat == "flood":
            self.memory.flood = FLOOD
            self.on_timer(threat, ctx)
        else:
            self.call(calls.threat(threat, now_s(ctx)), ctx, probe=threat)

    def take_loot(self, *secrets: str) -> None:
        self.disk.loot = tuple(dict.fromkeys((*self.disk.loot, *secrets)))

    def steal(self, login: Login, ctx: Context) -> None:
        self.keep(ALICE, login, ctx)
        self.on_timer("impersonate", ctx)

    def use_revoked_login(self, ctx: Context, replay: int) -> None:
        """Dan's account was closed just after he got this token, so no store has his session."""
        token = signing.issue(FORMER_EMPLOYEE, now_s(ctx) + self.config["token_s"])
        login = Login(signing.first_session(FORMER_EMPLOYEE), token)
        self.keep(FORMER_EMPLOYEE, login, ctx)
        self.call(calls.as_user(FORMER_EMPLOYEE), ctx, probe="revoked", replay=replay)

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        disk = self.disk
        if sent.call.user == ALICE:
            attempt = Attempt(sent.at_us + self.hop_us, verdict == "breached")
            disk.attempts = (*disk.attempts, attempt)[-ATTEMPTS_KEPT:]
            ctx.note("impersonated" if attempt.accepted else "locked_out", arrived_us=attempt.at_us)
        elif sent.probe == "repudiation" and verdict == "served":
            self.call(calls.dispute(response.id), ctx, probe=sent.probe)
        elif not sent.routine:
            if sent.probe in calls.THREATS:
                self.memory.threats = self.memory.threats | {sent.probe: (verdict, response.by)}
            if sent.call.path == "/picture" and response.by == INVOICES:
                self.take_loot(response.text)
            disk.exposed = tuple(sorted({*disk.exposed, *(row.id for row in response.rows)}))
            super().report(sent, response, verdict, ctx)

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return super().snapshot() | {
            "exposed": disk.exposed,
            "victim": disk.victim,
            "addresses": disk.addresses,
            "attempts": disk.attempts,
            "loot": disk.loot,
            "threats": tuple(Threat(name, *result) for name, result in self.memory.threats.items()),
            "flow": self.memory.flow,
        }
