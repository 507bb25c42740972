"""Five groups of vulnerabilities to close, two break-ins to contain, and one to recover from."""

from labs.catalog.access import goals, shop
from labs.engine.actions import ScriptEntry, at
from labs.engine.goals import Challenge


def block(connection: str) -> ScriptEntry:
    return at(1, "set_rule", connection=connection, value="blocked")


def remove(scope: str) -> ScriptEntry:
    return at(1, "set_scope", scope=scope, value="removed")


REPLAY = at(2, "replay")
OWNER, PARAMETERS = shop.AUTHORISATION.at(1, "owner"), shop.QUERIES.at(1, "parameterised")
IN_SERVICE = shop.CHECKED_AT.at(1, "service")
SCHEMA, ALLOWLIST = shop.VALIDATION.at(1, "on"), shop.CORS.at(1, "allowlist")
STORE = shop.SESSIONS.at(1, "store")
ISOLATE, PATCH = at(10, "isolate", service="invoices"), at(11, "patch")
ESCAPE, KNOWN_HOSTS = shop.ENCODING.at(1, "escaped"), shop.URL_CHECK.at(1, "allowlist")
RULES = block("invoices-database"), block("invoices-proxy")
SCOPES = remove("customers:read"), remove("orders:list")
HOW = "After a replay, the tab “Requests” shows the response to each request."
TEST = " Then use “Replay all traffic”. The other attacks that it sends do not count."

CHALLENGES = (
    Challenge(
        name="protect-orders",
        title="Keep the orders private",
        goal=goals.ProtectOrders,
        scenario="careless",
        brief="Mallory reads other customers' orders by their number and through the search. "
        "Stop her, while Alice can still open and search her own." + TEST,
        hints=(HOW, "Two routes lead to an order, and some concerts have a quote in their name."),
        solution=(OWNER, IN_SERVICE, PARAMETERS, REPLAY),
        near_miss=(OWNER, PARAMETERS, REPLAY),
        panels=("Requests",),
    ),
    Challenge(
        name="harden-api",
        title="Pay the full price",
        goal=goals.HardenApi,
        scenario="careless",
        brief="Mallory sets her own price and role, and sends false payment webhooks. Stop her, "
        "while real purchases and payments still work." + TEST,
        hints=(HOW, "A recorded webhook has a valid signature."),
        solution=(SCHEMA, shop.WEBHOOKS.at(1, "expiring"), REPLAY),
        near_miss=(SCHEMA, shop.WEBHOOKS.at(1, "signed"), REPLAY),
        panels=("Requests",),
    ),
    Challenge(
        name="distrust-origins",
        title="Keep other sites out of Alice's account",
        goal=goals.DistrustOrigins,
        scenario="careless",
        brief="A fan page and the shop's blog use Alice's browser to read her order and redirect "
        "her tickets. Stop both, while the shop's own page still works." + TEST,
        hints=(HOW, "CORS does not stop a form, and the blog belongs to the same site."),
        solution=(ALLOWLIST, shop.CSRF.at(1, "token"), REPLAY),
        near_miss=(ALLOWLIST, shop.CSRF.at(1, "lax"), REPLAY),
        figure="cors",
        panels=("Requests",),
    ),
    Challenge(
        name="stop-impostors",
        title="Make stolen credentials useless",
        goal=goals.StopImpostors,
        scenario="careless",
        brief="Mallory has the token of an account that was just closed, and she intercepts "
        "Alice's authorisation code. Make both useless, while Alice can still log in." + TEST,
        hints=(HOW, "Mallory sees the code challenge too. Who knows that an account is closed?"),
        solution=(STORE, shop.PKCE.at(1, "S256"), REPLAY),
        near_miss=(STORE, shop.PKCE.at(1, "plain"), REPLAY),
        panels=("Requests",),
    ),
    Challenge(
        name="distrust-input",
        title="Stop XSS and SSRF",
        goal=goals.DistrustInput,
        scenario="careless",
        brief="Mallory's reviews run scripts in Alice's browser, and her profile picture's URL "
        "makes the shop fetch an internal page. Stop both, while reviews and pictures still work."
        + TEST,
        hints=(HOW, "A blocklist misses what its author forgot, and an allowed host may redirect."),
        solution=(ESCAPE, KNOWN_HOSTS, shop.REDIRECTS.at(1, "off"), REPLAY),
        near_miss=(ESCAPE, KNOWN_HOSTS, REPLAY),
        figure="xss",
        panels=("Requests",),
    ),
    Challenge(
        name="least-privilege",
        title="Write the rules and scopes",
        goal=goals.LeastPrivilege,
        scenario="wide-open",
        brief="Mallory is inside the invoice service. Block connections and remove scopes until "
        "she reaches neither the customer table nor her own server, while Alice still gets her "
        "orders, invoices and profile picture." + TEST,
        hints=(
            "Use “Block or allow a connection” and “Remove or grant a scope”. The panels "
            "“Network rules” and “Scopes” show what you have set.",
            "The invoice service needs the order service, but only for one order at a time.",
        ),
        solution=(*RULES, *SCOPES, REPLAY),
        near_miss=(*RULES, block("invoices-orders"), REPLAY),
        controls=("set_rule", "set_scope", "replay"),
        panels=("Requests", "Network rules", "Scopes"),
    ),
    Challenge(
        name="contain",
        title="Limit the blast radius",
        goal=goals.Contain,
        scenario="break-in",
        brief="Mallory breaks into the invoice service, and stays there. Keep her from the "
        "customer table, while Alice still gets her invoices.",
        hints=(
            "She has two ways to the table: the database itself, and the order service.",
            "An egress filter only slows her down, because she can print addresses on invoices.",
        ),
        solution=(shop.NETWORK.at(9, "segmented"), shop.ZERO_TRUST.at(9, "on")),
        near_miss=(shop.NETWORK.at(9, "egress"),),
        figure="lateral",
    ),
    Challenge(
        name="respond",
        title="Detect, isolate, patch, restore",
        goal=goals.Respond,
        scenario="break-in",
        brief="Find the break-in in the audit log. Isolate the compromised service, and bring it "
        "back so that Mallory stays out and as little data as possible is lost.",
        hints=(
            "The panel “Audit totals” shows when a caller first read rows for no customer.",
            "A backup is made every 4 s, and those after the break-in contain her backdoor.",
        ),
        solution=(ISOLATE, PATCH, at(12, "restore", second=4)),
        near_miss=(ISOLATE, PATCH, at(12, "restore", second=600)),
        controls=("isolate", "patch", "restore"),
        panels=("Audit totals",),
    ),
)
