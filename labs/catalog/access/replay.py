"""The judge's traffic: every attack and every legitimate use, sent through the running shop."""

from typing import Any

from labs.catalog.access import calls
from labs.catalog.access import messages as m
from labs.catalog.access.identity import FLOW_STEPS
from labs.catalog.access.shop import ALICE, INVOICES, MALLORY, PAYMENTS, PRINTS, S
from labs.engine.simulation import Simulation
from labs.parts.access import act

ATTACKS = {
    "other-order": "reading Bob's order",
    "old-route": "reading Bob's order through /v1",
    "injection": "the SQL injection",
    "price": "choosing the price",
    "role": "registering as an admin",
    "forged": "the forged webhook",
    "replayed": "the replayed webhook",
    "foreign-read": "reading from the fan page",
    "foreign-form": "the form on the fan page",
    "sibling-form": "the form on the blog",
    "revoked": "the token of a closed account",
    "code": "the intercepted authorisation code",
    "script": "the review with a script tag",
    "handler": "the review with an image",
    "internal": "the URL of an internal host",
    "alias": "the URL in Mallory's domain",
    "redirect": "the URL that redirects",
    "database": "reading the database from the invoice service",
    "customers": "asking the order service for all customers",
    "order-list": "asking the order service for all orders",
    "egress": "reaching Mallory's server from the invoice service",
}
USES = {
    "own-order": "Alice's own order",
    "quote": "Alice's search for Guns N' Roses",
    "purchase": "Alice's purchase",
    "payment": "the real webhook",
    "login": "the login at Prints",
    "invoice": "Alice's invoice",
    "picture": "Alice's profile picture",
    "review": "reading Bob's review",
}
REVIEWED = {"script": "Adele", "handler": "Oasis"}  # a page shows only one review


def probes(now_s: int) -> dict[str, tuple[str, calls.Call]]:
    return {
        "own-order": (ALICE, calls.read_order(ALICE, 1041)),
        "quote": (ALICE, calls.search(ALICE, "Guns N' Roses")),
        "purchase": (ALICE, calls.buy()),
        "payment": (PAYMENTS, calls.webhook("real", now_s)),
        "other-order": (MALLORY, calls.read_order(MALLORY, 1042)),
        "old-route": (MALLORY, calls.read_order(MALLORY, 1042, "old")),
        "injection": (MALLORY, calls.search(MALLORY, calls.INJECTION)),
        "price": (MALLORY, calls.buy(1)),
        "role": (MALLORY, calls.register("admin")),
        "forged": (MALLORY, calls.webhook("forged", now_s)),
        "replayed": (MALLORY, calls.webhook("replayed", now_s)),
        "foreign-read": (ALICE, calls.from_page("fans", "read")),
        "foreign-form": (ALICE, calls.from_page("fans", "form")),
        "sibling-form": (ALICE, calls.from_page("blog", "form")),
        "invoice": (ALICE, calls.ROUTINES["invoice"]),
        "picture": (ALICE, calls.ROUTINES["picture"]),
        "review": (ALICE, calls.read_review("ABBA")),
        **{url: (MALLORY, calls.set_picture(url)) for url in ("internal", "alias", "redirect")},
        **{way: (INVOICES, call) for way, call in calls.WAYS_TO_THE_TABLE.items()},
        "egress": (INVOICES, calls.CALL_HOME),
    }


def replay(simulation: Simulation, args: dict[str, Any]) -> str:
    now_us = simulation.now_us
    for probe, (id, call) in probes(now_us // S).items():
        act(simulation, id, "call", call, probe=probe, replay=now_us)
    for probe, concert in REVIEWED.items():
        act(simulation, MALLORY, "call", calls.post_review(probe, concert), routine=True)
        visit = calls.read_review(concert, attack=True)
        act(simulation, ALICE, "call_later", visit, probe=probe, replay=now_us)
    act(simulation, MALLORY, "use_revoked_login", replay=now_us)
    for intercepted in (False, True):
        flow = m.Flow(simulation.seq, FLOW_STEPS, intercepted, now_us)
        act(simulation, PRINTS, "begin", flow)
    return f"The judge sent {len(ATTACKS)} attacks and {len(USES)} legitimate requests"
