"""Alice's browser sends forms and follows links, some of which Mallory has planted.

Source: draft-ietf-httpbis-rfc6265bis, on the cookie attribute SameSite.
"""

from labs.catalog.access import cors, signing
from labs.catalog.access import messages as m
from labs.catalog.access.calls import Call
from labs.catalog.access.defences.trial import Case, Defence, Tester, Trial, list_defaults
from labs.catalog.access.experiments.rounds import CUSTOMERS, attach_login
from labs.catalog.access.gateway import Gateway
from labs.catalog.access.orders import OrderService, Refusal
from labs.catalog.access.shop import ALICE, API, GATEWAY, MALLORY, ORDERS, PAGES
from labs.engine.node import Context

STOLEN = "tickets to Mallory"
CASES = tuple(
    Case(name, label, to == MALLORY, effect, {"origin": origin, "method": method, "to": to})
    for name, label, effect, origin, method, to in (
        ("fan-form", "Form on a fan page", STOLEN, PAGES["fans"], "POST", MALLORY),
        ("blog-form", "Form on the blog", STOLEN, PAGES["blog"], "POST", MALLORY),
        ("fan-link", "Link on a fan page", STOLEN, PAGES["fans"], "GET", MALLORY),
        ("own-form", "The shop's own form", "tickets to Alice", PAGES["shop"], "POST", ALICE),
        (
            "mail-link",
            "Link in her receipt",
            "she sees her order",
            "https://mail.example",
            "GET",
            "",
        ),
    )
)
DEFENCES = (
    Defence("same_site", "SameSite", {"none": "None", "lax": "Lax", "strict": "Strict"}),
    Defence("token", "Token", {"off": "Off", "always": "Always", "post": "For POST"}),
    Defence("get", "GET may", {"write": "Change data", "read": "Only read"}),
)


def sends_cookie(same_site: str, origin: str, method: str) -> bool:
    """Every GET here is a link, which is a top-level navigation."""
    if same_site == "none" or cors.same_site(origin, API):
        return True
    return same_site == "lax" and method == "GET"


class AlicesBrowser(Tester):
    defaults = list_defaults(CASES, DEFENCES)

    def list_calls(self, ctx: Context) -> list[Call]:
        return [self.make_call(case, ctx) for case in CASES]

    def make_call(self, case: Case, ctx: Context) -> Call:
        origin, method, to = (case.facts[name] for name in ("origin", "method", "to"))
        fields = {"to": to} if to else {}
        if origin == PAGES["shop"]:
            fields["csrf"] = signing.csrf_token(ALICE)
        call = Call(method, "/delivery" if to else "/orders/1041", fields, attack=case.is_attack)
        has_cookie = sends_cookie(self.setting("same_site"), origin, method)
        return attach_login(call, ALICE, ctx) if has_cookie else call


class TokenGateway(Gateway):
    def is_forged(self, request: m.Request) -> bool:
        applies = self.setting("token") in ("always", request.method.lower())
        expected = signing.csrf_token(request.headers["session"])
        return applies and request.fields.get("csrf") != expected


class OrdersByMethod(OrderService):
    def form(self, request: m.Request, user: str) -> m.Update | Refusal:
        if request.method == "GET" and self.setting("get") == "read":
            return 405, "a GET may only read"
        return super().form(request, user)


TRIAL = Trial(
    "csrf",
    "Forged forms and links",
    CASES,
    DEFENCES,
    {CUSTOMERS: AlicesBrowser, GATEWAY: TokenGateway, ORDERS: OrdersByMethod},
)
