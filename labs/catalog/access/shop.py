"""The simulated shop: its nodes, its data, and the defences that can be chosen."""

import msgspec

from labs.catalog.access import network
from labs.engine.settings import OFF_ON, WAS_SET, Change, Setting
from labs.engine.simulation import Simulation
from labs.engine.tunable import change

S = 1_000_000
ALICE, MALLORY, PAYMENTS, PRINTS = "Alice", "Mallory", "payments", "Prints"
GATEWAY, IDENTITY, ORDERS, INVOICES = "gateway", "identity", "orders", "invoices"
DATABASE, PROXY, WEBSITES = "database", "proxy", "websites"

API = "https://api.shop.example"
PAGES = {
    "shop": "https://shop.example",
    "blog": "https://blog.shop.example",
    "fans": "https://fans.example",
}


class Order(msgspec.Struct, frozen=True, array_like=True):
    id: int
    customer: str
    concert: str


ORDER_TABLE = (
    Order(1041, ALICE, "Guns N' Roses"),
    Order(1042, "Bob", "Adele"),
    Order(1043, MALLORY, "Muse"),
)
PRICE = 40
CONCERT = "Muse"  # whose reviews Alice reads
SLOW_SEARCH = "/search/all"
SCAN_US = 3 * S  # how long the database needs for a slow search
SCANS_MAX = 2  # for each customer, where they are limited
SALE, ROLE, DELIVERY = "Price of the last sale", "Mallory's role", "Alice's tickets go to"
CREDIT = "{}'s credit"
RECORDS = {SALE: str(PRICE), ROLE: "customer", CREDIT.format(MALLORY): "40", DELIVERY: ALICE}

AUTHORISATION = Setting(
    "authorisation",
    "Policy",
    "owner",
    choices={"role": "Role (RBAC)", "owner": "Owner (ABAC)", "deny": "Deny all"},
    help="Who may read an order: every customer, only its owner, or nobody.",
    live=Change("Choose who may read an order"),
)
CHECKED_AT = Setting(
    "checked_at",
    "Policy checked in",
    "service",
    choices={"gateway": "Gateway", "service": "Service"},
    help="The gateway's rule matches only paths that begin with /orders/.",
    live=Change("Choose where the policy is checked"),
)
QUERIES = Setting(
    "queries",
    "SQL",
    "parameterised",
    choices={
        "concatenated": "Concatenate",
        "filtered": "Reject quotes",
        "parameterised": "Parameters",
    },
    help="How the text of a search gets into the query.",
    live=Change("Choose how SQL is built"),
)
VALIDATION = Setting(
    "validation",
    "Schema validation",
    "on",
    choices=OFF_ON,
    help="Rejects fields that the form does not have.",
    live=Change("Turn schema validation on or off"),
)
WEBHOOKS = Setting(
    "webhooks",
    "Webhook signature",
    "expiring",
    choices={"trusted": "None", "signed": "HMAC", "expiring": "HMAC + expiry"},
    live=Change("Choose how webhooks are checked"),
)
SESSIONS = Setting(
    "sessions",
    "Session in",
    "jwt",
    choices={"memory": "Memory", "store": "Store", "jwt": "JWT"},
    help="In the gateway's memory, in the identity provider's store, or in a signed token.",
    live=Change("Choose where sessions are kept"),
)
CORS = Setting(
    "cors",
    "CORS",
    "allowlist",
    choices={
        "none": "None",
        "wildcard": "Any (*)",
        "reflect": "Echo origin",
        "allowlist": "Allowlist",
    },
    help="What the API sends as Access-Control-Allow-Origin.",
    live=Change("Choose the CORS policy"),
)
CSRF = Setting(
    "csrf",
    "CSRF defence",
    "token",
    choices={"none": "None", "lax": "SameSite=Lax", "token": "Token"},
    live=Change("Choose the CSRF defence"),
)
PKCE = Setting(
    "pkce",
    "PKCE",
    "S256",
    choices={"none": "Off", "plain": "Plain", "S256": "SHA-256"},
    live=Change("Choose the PKCE method"),
)
ENCODING = Setting(
    "encoding",
    "Reviews",
    "escaped",
    choices={"raw": "Unchanged", "blocklist": "Strip <script>", "escaped": "Escape"},
    help="What the shop does to a review before it writes it into the page.",
    live=Change("Choose how reviews are shown"),
)
PAGE_HEADERS = Setting(
    "page_headers",
    "Headers",
    "both",
    choices={"none": "None", "httponly": "HttpOnly", "csp": "CSP", "both": "Both"},
    help="HttpOnly hides the cookie from scripts, and the CSP forbids inline scripts.",
    live=Change("Choose the headers against XSS"),
)
URL_CHECK = Setting(
    "url_check",
    "URL check",
    "allowlist",
    choices={"none": "None", "blocklist": "Blocklist", "allowlist": "Allowlist"},
    help="For profile pictures. The blocklist has *.internal, and the allowlist has pics.example.",
    live=Change("Choose how URLs are checked"),
)
REDIRECTS = Setting(
    "redirects",
    "Follow redirects",
    "off",
    choices=OFF_ON,
    help="When the shop fetches a profile picture. It checks only the first URL.",
    live=Change("Follow or refuse redirects"),
)
GATEWAY_CHECKS = Setting(
    "gateway_checks",
    "Gateway checks",
    "login",
    choices={"off": "Off", "login": "Login", "all": "All"},
    help="All adds the schema, the policy, an access log and a rate limit to the check of the "
    "login.",
    live=Change("Choose what the gateway checks"),
)
SERVICE_CHECKS = Setting(
    "service_checks",
    "Service checks",
    "on",
    choices=OFF_ON,
    help="Off overrides the order service's checks of tokens, schema and policy, its log and its "
    "quota.",
    live=Change("Turn the service's checks on or off"),
)


def preset_rules(simulation: Simulation, preset: str) -> str:
    change(simulation, "blocked", network.BLOCKED[preset])
    change(simulation, "network", preset)
    return WAS_SET.format(label=NETWORK.label, words=NETWORK.words(preset))


NETWORK: Setting = Setting(
    "network",
    "Network",
    "egress",
    choices={"flat": "Flat", "segmented": "Segmented", "egress": "+ Egress filter"},
    help="Sets all rules. Segments close the unused internal connections, and the filter stops "
    "uploads.",
    live=Change("Reset the network rules", preset_rules),
)


ZERO_TRUST = Setting(
    "zero_trust",
    "Zero trust",
    "on",
    choices=OFF_ON,
    help="The order service checks the token and the scopes of internal callers too.",
    live=Change("Turn zero trust on or off"),
)
TOKEN_LIFETIME = Setting(
    "token_s", "JWT lifetime", 10, 5, 60, "s", "Real access tokens last some minutes."
)
# The network is not among them, because it only presets rules that can be changed one by one.
DEFENCES = (
    AUTHORISATION,
    CHECKED_AT,
    QUERIES,
    VALIDATION,
    WEBHOOKS,
    SESSIONS,
    CORS,
    CSRF,
    PKCE,
    ENCODING,
    PAGE_HEADERS,
    URL_CHECK,
    REDIRECTS,
    GATEWAY_CHECKS,
    SERVICE_CHECKS,
    ZERO_TRUST,
)
