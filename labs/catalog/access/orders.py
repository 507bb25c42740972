"""The order service, in which most vulnerabilities live. It also serves reviews and pictures."""

from typing import Any

from msgspec.structs import replace

from labs.catalog.access import markup, network, signing, urls
from labs.catalog.access import messages as m
from labs.catalog.access.forms import FORMS, unknown_field
from labs.catalog.access.node import ShopNode, now_s, with_entry
from labs.catalog.access.shop import (
    CREDIT,
    DATABASE,
    GATEWAY,
    INVOICES,
    PRICE,
    PROXY,
    SCANS_MAX,
    SLOW_SEARCH,
)
from labs.engine.node import Context

LEEWAY_S = 5  # a token may expire on its way from the gateway

Refusal = tuple[int, str]
Query = m.Select | m.Update | m.Export | m.Scan | m.Review


class OrderService(ShopNode):
    role = "service"

    class Disk(ShopNode.Disk):
        purchases: dict[str, str] = {}  # its audit log: request -> customer

    @property
    def checks(self) -> bool:
        return bool(self.setting("service_checks") == "on")

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Response):
            self.on_response(body, ctx)
        elif not self.drops(src, ctx):
            result = self.check_scope(src, body, ctx) or self.route(body, ctx)
            if isinstance(result, tuple):
                self.refuse(src, body, result[0], result[1], ctx)
            elif isinstance(result, str):
                self.fetch(src, body, result, ctx)
            else:
                self.forward(src, body, DATABASE, result, ctx)

    def check_scope(self, src: str, request: m.Request, ctx: Context) -> Refusal | None:
        if src != INVOICES or not self.checks or self.setting("zero_trust") == "off":
            return None
        needed = network.BULK.get(request.path, "orders:read")
        granted = signing.scopes(request.headers["service"], now_s(ctx))
        return None if needed in granted else (403, f"the token lacks {needed}")

    def route(self, request: m.Request, ctx: Context) -> Query | Refusal | str:
        """What to ask the database, why to refuse, or which URL to fetch."""
        path, fields, token = request.path, request.fields, request.headers.get("token", "")
        if path == "/webhook":
            return self.webhook(request, ctx)
        if path in network.BULK:
            return m.Export(request.id)
        user = signing.claimed(token)
        if (
            self.checks
            and path != "/register"
            and not signing.subject(token, now_s(ctx) - LEEWAY_S)
        ):
            return 401, "invalid token"
        if path in FORMS:
            return self.form(request, user)
        if path == "/reviews":
            return m.Review(request.id, fields["concert"], user, fields.get("text", ""))
        if path == "/picture":
            objection = urls.objection(fields["url"], self.setting("url_check"))
            return (400, objection) if objection else fields["url"]
        own = {"/search": self.search, SLOW_SEARCH: self.scan, "/disputes": self.dispute}
        return own.get(path, self.order)(request, user)

    def order(self, request: m.Request, user: str) -> m.Select | Refusal:
        """Serves both /orders/ID and the forgotten /v1/orders/ID."""
        number = int(request.path.rpartition("/")[2])
        applies = self.checks and self.setting("checked_at") == "service"
        policy = self.setting("authorisation") if applies else ""
        if policy == "deny":
            return 403, "denied by the policy"
        if policy == "owner":
            return m.Select(request.id, user, "id = ? AND customer = ?", (number, user))
        return m.Select(request.id, user, "id = ?", (number,))

    def search(self, request: m.Request, user: str) -> m.Select | Refusal:
        text, queries = request.fields["q"], self.setting("queries")
        if queries == "parameterised":
            return m.Select(request.id, user, "customer = ? AND concert = ?", (user, text))
        if queries == "filtered" and "'" in text:
            return 400, "quotes are not allowed"
        return m.Select(request.id, user, f"customer = '{user}' AND concert = '{text}'")

    def scan(self, request: m.Request, user: str) -> m.Scan | Refusal:
        running = sum(
            one.path == SLOW_SEARCH and signing.claimed(one.headers["token"]) == user
            for _, one in self.memory.callers.values()
        )
        if self.checks and running >= SCANS_MAX:
            return 429, "too many searches at once"
        return m.Scan(request.id)

    def form(self, request: m.Request, user: str) -> m.Update | Refusal:
        """Without a schema, a field in the request overrides the default: mass assignment."""
        _, record, field, default = FORMS[request.path]
        if self.checks and self.setting("validation") == "on" and (extra := unknown_field(request)):
            return 400, f"unknown field {extra}"
        if self.checks and request.path == "/tickets":
            self.disk.purchases = with_entry(self.disk.purchases, str(request.id), user)
        return m.Update(request.id, record, request.fields.get(field, default))

    def dispute(self, request: m.Request, user: str) -> m.Update | Refusal:
        """The shop must refund a purchase unless a log shows that this customer made it."""
        logged = request.headers.get("logged"), self.disk.purchases.get(request.fields["purchase"])
        if user in logged:
            return 409, "a log shows her purchase"
        return m.Update(request.id, CREDIT.format(user), str(PRICE), add=True)

    def webhook(self, request: m.Request, ctx: Context) -> m.Update | Refusal:
        fields, check = request.fields, self.setting("webhooks")
        if check != "trusted" and request.headers["signature"] != signing.webhook_signature(fields):
            return 401, "wrong signature"
        if check == "expiring" and now_s(ctx) - int(fields["time"]) > signing.WEBHOOK_AGE_S_MAX:
            return 401, "the signature is too old"
        return m.Update(request.id, CREDIT.format(fields["payer"]), fields["paid"], add=True)

    def fetch(self, src: str, request: m.Request, url: str, ctx: Context) -> None:
        dst = INVOICES if urls.is_internal(url) else PROXY
        self.forward(src, request, dst, m.Request(request.id, "GET", url), ctx)

    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        path, location = request.path, response.headers.get("location", "")
        if location:
            request = replace(request, headers=request.headers | {"location": location})
        if location and self.setting("redirects") == "on":
            self.fetch(dst, request, location, ctx)
            return
        if path == "/picture" and response.by != ctx.me:
            response = self.fetched(request, response, ctx)
        elif path == "/reviews" and response.body:
            response = self.page(response)
        elif path == "/disputes" and response.status == 409 and request.headers.get("logged"):
            response = replace(response, by=GATEWAY)
        elif "/orders/" in path and response.status == 200 and not response.rows:
            response = replace(response, status=404, text="not found", by=ctx.me)
        ctx.send(dst, response)

    def fetched(self, request: m.Request, response: m.Response, ctx: Context) -> m.Response:
        steps: tuple[tuple[str, str], ...] = (("DNS", urls.resolved(request.fields["url"])),)
        if location := request.headers.get("location"):
            steps += (("Redirect", location),)
        if response.status == 302:
            response = m.Response(request.id, 400, "redirects are not followed", ctx.me)
        return replace(response, steps=steps)

    def page(self, review: m.Response) -> m.Response:
        has_policy = self.setting("page_headers") in ("csp", "both")
        headers = review.headers | ({markup.CSP: markup.POLICY} if has_policy else {})
        html = markup.written(review.body, self.setting("encoding"))
        return replace(review, headers=headers, body=html)
