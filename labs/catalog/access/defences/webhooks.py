"""Real, forged and copied webhooks meet checks of their signature, their age and their event ID."""

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.calls import Call
from labs.catalog.access.defences.trial import Case, Defence, Tester, Trial, list_defaults
from labs.catalog.access.experiments.rounds import CUSTOMERS
from labs.catalog.access.node import now_s
from labs.catalog.access.orders import OrderService, Refusal
from labs.catalog.access.shop import ALICE, MALLORY, ORDERS, PRICE
from labs.engine.node import Context
from labs.engine.settings import OFF_ON

HANDLED = ("71", "68")  # Mallory's real payments, which the shop handled when they were signed
FREE, PAID = "a free ticket", "ticket issued"
CASES = tuple(
    Case(name, label, effect == FREE, effect, {"event": event, "age_min": age_min})
    for name, label, effect, event, age_min in (
        ("forged", "A forged call", FREE, "99", 0),
        ("recent", "A copy after 3 min", FREE, HANDLED[0], 3),
        ("old", "A copy after 20 min", FREE, HANDLED[1], 20),
        ("prompt", "Alice's payment", PAID, "73", 0),
        ("late", "Another, 2 min late", PAID, "72", 2),
    )
)
DEFENCES = (
    Defence("signature", "HMAC", OFF_ON),
    Defence("max_age", "Max. age", {"any": "Any", "30m": "30 min", "5m": "5 min", "1m": "1 min"}),
    Defence("ids", "Keep IDs", {"0m": "Never", "1m": "1 min", "10m": "10 min"}),
)


def read_seconds(option: str) -> int:
    return 60 * int(option.removesuffix("m"))


class WebhookSenders(Tester):
    defaults = list_defaults(CASES, DEFENCES)

    def list_calls(self, ctx: Context) -> list[Call]:
        return [self.make_call(case, now_s(ctx)) for case in CASES]

    def make_call(self, case: Case, time_s: int) -> Call:
        fields = {
            "event": case.facts["event"],
            "payer": MALLORY if case.is_attack else ALICE,
            "paid": str(PRICE),
            "time": str(time_s - 60 * case.facts["age_min"]),
        }
        key = b"Mallory's guess" if case.name == "forged" else signing.WEBHOOK_KEY
        headers = {"signature": signing.webhook_signature(fields, key)}
        return Call("POST", "/webhook", fields, headers, attack=case.is_attack)


class WebhookReceiver(OrderService):
    def webhook(self, request: m.Request, ctx: Context) -> m.Update | Refusal:
        fields, max_age = request.fields, self.setting("max_age")
        age_s = now_s(ctx) - int(fields["time"])
        is_genuine = request.headers["signature"] == signing.webhook_signature(fields)
        if self.setting("signature") == "on" and not is_genuine:
            return 401, "wrong signature"
        if max_age != "any" and age_s > read_seconds(max_age):
            return 401, "the call is too old"
        if fields["event"] in HANDLED and age_s <= read_seconds(self.setting("ids")):
            return 208, "the event was already handled"
        return super().webhook(request, ctx)


TRIAL = Trial(
    "replays",
    "Forged and copied webhooks",
    CASES,
    DEFENCES,
    {CUSTOMERS: WebhookSenders, ORDERS: WebhookReceiver},
    {"webhooks": "trusted"},
)
