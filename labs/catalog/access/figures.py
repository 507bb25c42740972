"""The shop's figures, one for each kind of attack."""

from labs.catalog.access import shop
from labs.catalog.access.browser import VISIT_US
from labs.catalog.access.calls import INJECTION
from labs.engine.figures import Figure, button, buttons, click, option, readout
from labs.engine.subjects import Subject

REQUEST_ALT = "A request meets the gateway and the order service on its way to the database."
THREAT_ALT = "Mallory's request meets two gates, the gateway and the service, before the database."
ORIGIN_ALT = "A page in Alice's browser calls the shop's API, and the browser checks the response."
NETWORK_ALT = "An intruder in the invoice service tries to reach the database and to upload data."
SLOW = {"latency_ms": 500}  # so that the eye can follow a request
QUIET = SLOW | {"habit": "nothing"}
LEAKS = (
    readout("leaving", "Customer addresses leaking", "every 2 s", most=1),
    readout("stolen", "Stolen so far", source="field", of="addresses"),
)
STATUS = readout("code", "Status of the response", drawn=True)
CREDIT = shop.CREDIT.format(shop.MALLORY)
WEBHOOK_ATTACKS = (
    option("Forge webhook", "webhook", kind="forged"),
    option("Replay webhook", "webhook", kind="replayed"),
)

FIGURES = (
    Figure(
        name="orders",
        title="One digit in the address bar",
        task="You are Mallory. Read Bob's order by both routes, and then prevent that.",
        picture="shop-request",
        alt=REQUEST_ALT,
        scenario="careless",
        status="none",
        parameters=SLOW,
        controls=(
            click(
                "ask", "node", "Click an order to ask for it, or try the old route.", "read_order"
            ),
            shop.AUTHORISATION.control(),
            shop.CHECKED_AT.control(),
        ),
        show={"topic": "orders"},
    ),
    Figure(
        name="injection",
        title="SQL injection",
        task="The search should find only your own orders. Break it, and then repair it.",
        picture="shop-request",
        alt=REQUEST_ALT,
        scenario="careless",
        status="none",
        parameters=QUIET,
        controls=(
            buttons(
                "search",
                "Search as",
                option(f"Mallory: {INJECTION}", "search", text=INJECTION),
                option("Alice: Guns N' Roses", "search", text="Guns N' Roses", by=shop.ALICE),
            ),
            shop.QUERIES.control(),
        ),
        numbers=(
            readout("rows", "Orders returned", drawn=True),
            readout("bobs", "Bob's orders returned", drawn=True),
            STATUS,
        ),
        show={"topic": "search"},
    ),
    Figure(
        name="xss",
        title="Cross-site scripting",
        task="You are Mallory. Post a review that runs in Alice's browser, and then prevent that.",
        picture="stored-script",
        alt="Mallory's review is stored, written into a page, and parsed by Alice's browser.",
        scenario="careless",
        status="none",
        parameters={"habit": "reviews"},
        controls=(
            button("review", "Post the review", "post_review", payload="handler"),
            shop.ENCODING.control(),
            shop.PAGE_HEADERS.control(),
        ),
        numbers=(readout("taken", "Secrets stolen", drawn=True),),
    ),
    Figure(
        name="ssrf",
        title="Server-side request forgery",
        task="The shop fetches profile pictures by URL. Make it fetch an internal page for you.",
        picture="server-fetch",
        alt="The order service fetches a URL, from an image host or from an internal service.",
        scenario="careless",
        status="none",
        parameters=QUIET,
        controls=(
            click("url", "node", "Click a framed host to give the shop its URL.", "set_picture"),
            shop.URL_CHECK.control(),
            shop.REDIRECTS.control(),
        ),
        numbers=(STATUS,),
    ),
    Figure(
        name="stride",
        title="STRIDE",
        task="Each letter is an attack by Mallory. Try one, and then let the gateway check it.",
        picture="threat-model",
        alt=THREAT_ALT,
        scenario="hardened",
        status="none",
        parameters={"gateway_checks": "off", "service_checks": "off", "latency_ms": 400},
        controls=(
            click("threat", "node", "Click a letter to launch that attack.", "launch"),
            shop.GATEWAY_CHECKS.control(),
            shop.SERVICE_CHECKS.control(),
        ),
        show={"letters": True},
        moments={
            "launch": "{threat}",
            "breached": "attack worked",
            "foiled": "attack failed",
            "refused": "Alice is refused",
        },
    ),
    Figure(
        name="layers",
        title="Defence in depth",
        task="Turn each layer on or off, and attack again.",
        picture="threat-model",
        alt=THREAT_ALT,
        scenario="hardened",
        status="none",
        parameters={"gateway_checks": "all", "service_checks": "on", "latency_ms": 400},
        controls=(
            button("attack", "Ask for Bob's order", "launch", threat="disclosure"),
            shop.GATEWAY_CHECKS.control(options=("off", "all"), kind="toggle"),
            shop.SERVICE_CHECKS.control(),
        ),
    ),
    Figure(
        name="api",
        title="Tampering with an API",
        task="You are Mallory. Add a field to a request, or send the payment provider's webhook "
        "yourself. What stops each?",
        picture="shop-request",
        alt=REQUEST_ALT,
        scenario="careless",
        status="none",
        parameters=QUIET,
        controls=(
            buttons(
                "tamper",
                "",
                option("price=1", "buy", price=1),
                option("role=admin", "register", role="admin"),
                *WEBHOOK_ATTACKS,
            ),
            shop.VALIDATION.control(),
            shop.WEBHOOKS.control(),
        ),
        show={"topic": "records", "records": [shop.SALE, shop.ROLE, CREDIT]},
    ),
    Figure(
        name="webhooks",
        title="Signed webhooks",
        task="You are Mallory. Send the payment provider's webhook yourself. What stops you?",
        picture="shop-request",
        alt=REQUEST_ALT,
        scenario="careless",
        status="none",
        parameters=QUIET,
        controls=(buttons("webhook", "", *WEBHOOK_ATTACKS), shop.WEBHOOKS.control()),
        numbers=(STATUS,),
        show={"topic": "records", "records": [CREDIT], "anonymous": True},
    ),
    Figure(
        name="sessions",
        title="Sessions and tokens",
        task="Steal Alice's cookie, and then revoke it. How long does the thief keep access?",
        picture="session-lookup",
        alt="Mallory sends Alice's cookie to the gateway, which may look it up in a store.",
        scenario="hardened",
        status="none",
        parameters={"sessions": "store"},
        controls=(
            buttons("cookie", "", option("Steal", "steal"), option("Revoke", "revoke")),
            shop.SESSIONS.control(restarts=True),
            shop.TOKEN_LIFETIME.control("lifetime", "Lifetime (JWT only)", (5, 10, 20)),
        ),
        numbers=(
            readout(
                "thief",
                "Mallory's requests accepted in the last 3 s",
                source="notes",
                of="impersonated",
                span_s=3,
                most=0,
            ),
        ),
    ),
    Figure(
        name="restart",
        title="Where a session is kept",
        task="Restart the gateway, and see whether Alice stays logged in.",
        picture="session-lookup",
        alt="Alice sends a cookie to the gateway, which may look it up in a store.",
        scenario="hardened",
        status="none",
        parameters={"sessions": "memory"},
        controls=(
            button("restart", "Restart gateway", "reboot", node=shop.GATEWAY),
            shop.SESSIONS.control("kept", restarts=True),
        ),
        show={"alone": True},
        moments={"reboot": "restart", "logged_out": "logged out"},
    ),
    Figure(
        name="session-places",
        title="Where a session is kept",
        task="Restart the gateway, and let Alice log out. Where should her session be kept?",
        alt="Alice and Mallory send cookies to a gateway with its own memory, beside a store.",
        scenario="hardened",
        status="none",
        parameters={"sessions": "memory", "token_s": 30},
        controls=(
            buttons(
                "events",
                "",
                option("Restart gateway", "reboot", node=shop.GATEWAY),
                option("Log out", "log_out"),
            ),
            shop.SESSIONS.control("kept", restarts=True),
            shop.TOKEN_LIFETIME.control("lifetime", options=(5, 8, 12, 20, 30, 60)),
        ),
        numbers=(
            readout("lookups", "Store lookups a minute"),
            readout("outlived", "Copy valid after logout", "s", decimals=1),
        ),
        show={"visit_s": VISIT_US / shop.S},
        moments={
            "reboot": "restart",
            "log_out": "logout",
            "logged_out": "session lost",
            "revocation": "",
        },
    ),
    Figure(
        name="cors",
        title="CORS",
        task="The shop's page may read Alice's order. Try it from the fan page, and then prevent "
        "that.",
        picture="cross-origin",
        alt=ORIGIN_ALT,
        scenario="hardened",
        status="none",
        parameters={"csrf": "none", "cors": "reflect"},
        controls=(
            buttons(
                "script",
                "Fan page",
                option("Read her order", "open_page", page="fans", does="read"),
                option("Take her tickets", "open_page", page="fans", does="json"),
            ),
            shop.CORS.control(),
        ),
    ),
    Figure(
        name="csrf",
        title="Cross-site request forgery",
        task="Mallory hides a form that steals Alice's tickets on a fan page and in a blog post. "
        "Stop both.",
        picture="cross-origin",
        alt="A hidden form leaves a page, gets Alice's cookie, and meets two gates.",
        scenario="hardened",
        status="none",
        parameters={"csrf": "none", "habit": "nothing", "latency_ms": 700},
        controls=(
            buttons(
                "form",
                "Post the form from",
                option("Fan page", "open_page", page="fans", does="form"),
                option("Blog", "open_page", page="blog", does="form"),
            ),
            shop.CSRF.control(label="Defence"),
        ),
        numbers=(STATUS,),
        show={"forms": True},
    ),
    Figure(
        name="oauth",
        title="OAuth 2 with PKCE",
        task="Alice logs in to a printing app. If Mallory intercepts the code, can she use it?",
        picture="code-flow",
        alt="The six messages of the authorisation code flow, as a sequence diagram.",
        scenario="oauth",
        status="none",
        parameters={"habit": "login", "pkce": "none"},
        controls=(
            buttons(
                "login",
                "",
                option("Next message", "next_message"),
                option("Intercept", "log_in", code="intercepted"),
            ),
            shop.PKCE.control(label="Proof key (PKCE)"),
        ),
    ),
    Figure(
        name="rules",
        title="Security groups and scopes",
        task="Mallory is inside Invoices. Each circle is a firewall rule. Stop the leak, but keep "
        "serving Alice.",
        picture="network-zones",
        alt=NETWORK_ALT,
        scenario="wide-open",
        status="none",
        controls=(
            click(
                "rules", "link", "Click a connection's circle or a scope to change it.", "set_rule"
            ),
        ),
        numbers=(
            LEAKS[0],
            readout("broken", "Features that fail for Alice", drawn=True),
            readout("quiet", "No leak for", "s", least=5),
        ),
        show={"editable": True},
    ),
    Figure(
        name="lateral",
        title="Lateral movement",
        task="Break into the invoice service. Then close Mallory's ways to the customer table.",
        picture="network-zones",
        alt=NETWORK_ALT,
        scenario="break-in",
        status="none",
        parameters={"intruder_s": 0},
        controls=(
            button("break_in", "Break in", "break_in"),
            shop.NETWORK.control(),
            shop.ZERO_TRUST.control(),
        ),
        numbers=LEAKS,
    ),
    Figure(
        name="incident",
        title="Incident response",
        task="Watch the audit log. When you see the break-in, get Mallory out and keep her out.",
        picture="audit-log",
        alt="The way from the database to the internet, above its reads and backups in time.",
        scenario="break-in",
        status="none",
        controls=(
            buttons(
                "respond",
                "",
                option("Isolate invoices", "isolate", service=shop.INVOICES),
                option("Patch", "patch"),
            ),
            click("restore", "node", "Click a backup to restore it.", "restore"),
        ),
        numbers=(*LEAKS, readout("backup", "Restored backup", "s", drawn=True)),
    ),
)
SUBJECTS = (
    Subject("permissions"),
    Subject("intruder"),
    Subject(
        "injection",
        task="A search should find only your own orders. Search as Mallory, then fix the SQL.",
    ),
)
