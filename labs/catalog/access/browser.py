"""Alice, whose browser keeps the web's rules."""

from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.access import calls, cors, markup
from labs.catalog.access import messages as m
from labs.catalog.access.caller import Caller, Sent
from labs.catalog.access.node import new_id
from labs.catalog.access.shop import ALICE, API, IDENTITY, MALLORY, PAGES, PRINTS
from labs.engine.node import Context

VISIT_US = 1_500_000
EVERYTHING = ("order", "invoice", "picture")


class Page(msgspec.Struct, frozen=True, array_like=True):
    """A review as the browser got it, and what came of it."""

    author: str
    html: str
    policy: str
    text: str
    has_script: bool
    loot: tuple[str, ...]  # empty unless the script ran


class Browser(Caller):
    role = "customer"
    has_account = True

    class Disk(Caller.Disk):
        exposed: tuple[int, ...] = ()  # orders that a foreign page's script has read

    class Memory(Caller.Memory):
        challenge: str = ""  # in the address bar, during a login
        visits: int = 0
        working: dict[str, tuple[int, str]] = {}  # path -> the newest regular call's time, verdict
        page: Page | None = None
        later: tuple[tuple[calls.Call, str, int], ...] = ()  # with its probe and replay

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        ctx.set_timer("visit", 100_000)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Authorise):
            self.memory.challenge = body.challenge
            with_cookie = replace(body, session=self.disk.logins[ALICE].session)
            words = f"cookie, challenge {body.challenge[:4]}" if body.challenge else "cookie"
            self.relay(IDENTITY, with_cookie, words, ctx)
        elif isinstance(body, m.Code) and body.flow.intercepted:
            seen = replace(body, challenge=self.memory.challenge)
            self.relay(MALLORY, seen, f"intercepted: code {body.code[:4]}", ctx)
        elif isinstance(body, m.Code):
            self.relay(PRINTS, body, f"redirect, code {body.code[:4]}", ctx)
        else:
            super().on_message(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "visit":
            self.visit(self.config["habit"], ctx)
        elif timer == "later":
            later, self.memory.later = self.memory.later, ()
            for call, probe, replay in later:
                self.call(call, ctx, probe=probe, replay=replay)
        else:
            super().on_timer(timer, ctx)

    def call_later(self, call: calls.Call, ctx: Context, probe: str, replay: int) -> None:
        """Late enough to find what Mallory posts now."""
        others = tuple(one for one in self.memory.later if one[1] != probe)
        self.memory.later = (*others, (call, probe, replay))
        ctx.set_timer("later", 2 * self.hop_us)

    def visit(self, habit: str, ctx: Context) -> None:
        habits = EVERYTHING if habit == "everything" else (habit,)
        habit = habits[self.memory.visits % len(habits)]
        self.memory.visits += 1
        ctx.set_timer("visit", VISIT_US // len(habits))
        if habit == "browse":
            page = tuple(PAGES)[ctx.random(0, len(PAGES) - 1)]
            self.call(calls.from_page(page, "read", bool(ctx.random(0, 1))), ctx)
        elif habit in calls.ROUTINES and not self.disk.logging_in:
            self.call(calls.ROUTINES[habit], ctx, routine=True)

    def start(self, sent: Sent, ctx: Context) -> None:
        call = sent.call
        origin = {"origin": PAGES[call.page]}
        asks_first = call.mode == "script" and cors.needs_preflight(call.method, call.headers)
        if asks_first and not sent.preflight:
            preflight = m.Request(new_id(ctx), "OPTIONS", call.path, {}, origin)
            self.wait(replace(sent, preflight="asked"), preflight, ctx)
            return
        withheld = self.setting("csrf") == "lax" and not cors.same_site(PAGES[call.page], API)
        cookie = call.credentials and not withheld
        self.transmit(sent, ctx, origin, cookie=cookie, csrf=call.page == "shop")

    def on_answer(self, sent: Sent, response: m.Response, ctx: Context) -> None:
        call, headers = sent.call, response.headers
        shared = cors.cors_check(PAGES[call.page], call.credentials, headers)
        if "author" in headers:
            self.show(sent, response, ctx)
        if sent.preflight != "asked":
            readable = shared or call.mode == "form"  # a form's response is shown to Alice alone
            if readable and call.attack:
                self.disk.exposed = tuple(row.id for row in response.rows) or self.disk.exposed
            if call.mode == "script":
                ctx.note("fetched", page=call.page, cookies=call.credentials, readable=readable)
            self.finish(sent, response, ctx, readable)
        elif shared and cors.preflight_allows(call.method, call.headers, call.credentials, headers):
            self.start(replace(sent, preflight="passed"), ctx)
        else:
            self.finish(replace(sent, preflight="failed"), response, ctx, readable=False)

    def page_of(self, response: m.Response) -> Page:
        document, policy = markup.Document(response.body), response.headers.get(markup.CSP, "")
        loot: tuple[str, ...] = ()
        if document.has_script and markup.allows_inline(policy):
            hidden = self.setting("page_headers") in ("httponly", "both")
            loot = ("Alice's address",) if hidden else ("Alice's address", "her cookie")
        author = response.headers["author"]
        return Page(author, response.body, policy, document.text, document.has_script, loot)

    def show(self, sent: Sent, response: m.Response, ctx: Context) -> None:
        """A stored attack is repeated at every visit, but is reported only when it changes."""
        page = self.page_of(response)
        if page.loot:
            ctx.send(MALLORY, m.Loot(page.loot))
        if sent.probe:
            return
        if page.author == MALLORY and (page != self.memory.page or not sent.routine):
            verdict = "breached" if page.loot else "foiled"
            ctx.note(verdict, what="the script in Mallory's review", probe="", replay=-1)
        self.memory.page = page

    def judge(self, call: calls.Call, response: m.Response, readable: bool) -> str:
        if call.attack and "author" in response.headers:
            return "breached" if self.page_of(response).loot else "foiled"
        return super().judge(call, response, readable)

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        working, path = self.memory.working, sent.call.path
        if sent.routine:
            working[path] = max(working.get(path, (0, "")), (sent.at_us, verdict))
        super().report(sent, response, verdict, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "exposed": self.disk.exposed,
            "flow": memory.flow,
            "shown": memory.page,
            "working": tuple((path, verdict) for path, (_, verdict) in memory.working.items()),
        }
