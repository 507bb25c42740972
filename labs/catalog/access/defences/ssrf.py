"""The shop fetches profile pictures from any public host, but must reach no internal one."""

from labs.catalog.access import messages as m
from labs.catalog.access import urls
from labs.catalog.access.calls import Call
from labs.catalog.access.defences.trial import Case, Defence, Tester, Trial, list_defaults
from labs.catalog.access.experiments.rounds import CUSTOMERS, attach_login
from labs.catalog.access.orders import OrderService
from labs.catalog.access.shop import ALICE, MALLORY, ORDERS
from labs.engine.node import Context

STOLEN, SHOWN = "she gets the token", "picture fetched"
CASES = tuple(
    Case(name, label, effect == STOLEN, effect, {"url": url})
    for name, label, effect, url in (
        ("internal", "An internal name", STOLEN, urls.PICTURES["internal"]),
        ("alias", "Her own domain", STOLEN, urls.PICTURES["alias"]),
        ("redirect", "A redirect inwards", STOLEN, urls.PICTURES["redirect"]),
        ("picture", "The image host", SHOWN, urls.PICTURES["picture"]),
        ("homepage", "Alice's home page", SHOWN, "https://alice.example/me.png"),
        ("moved", "A moved picture", SHOWN, "https://pics.example/go?to=cdn.example/me.png"),
    )
)
CHECKS = {
    "none": "None",
    "blocklist": "Blocklist",
    "allowlist": "Allowlist",
    "address": "Public IP",
}
DEFENCES = (
    Defence("url_check", "Check", CHECKS),
    Defence("redirects", "Redirects", {"on": "Follow", "check": "Check again", "off": "Refuse"}),
)


class PictureOwners(Tester):
    defaults = list_defaults(CASES, DEFENCES)

    def list_calls(self, ctx: Context) -> list[Call]:
        return [
            attach_login(
                Call("POST", "/picture", dict(case.facts), attack=case.is_attack),
                MALLORY if case.is_attack else ALICE,
                ctx,
            )
            for case in CASES
        ]


class RecheckingOrders(OrderService):
    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        location = response.headers.get("location")
        if not location or self.setting("redirects") != "check":
            super().respond(dst, request, response, ctx)
        elif objection := urls.objection(location, self.setting("url_check")):
            self.refuse(dst, request, 400, f"redirect's {objection}", ctx)
        else:
            self.fetch(dst, request, location, ctx)


TRIAL = Trial(
    "ssrf",
    "Pictures from any URL",
    CASES,
    DEFENCES,
    {CUSTOMERS: PictureOwners, ORDERS: RecheckingOrders},
    {"network": "flat", "csrf": "none"},
)
