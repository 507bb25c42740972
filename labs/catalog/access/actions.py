"""Everything that a student can do, and the steps that a lesson can link to."""

from labs.catalog.access import calls, login_actions, network_actions, request_actions
from labs.catalog.access.replay import replay
from labs.catalog.access.shop import ALICE, IDENTITY
from labs.engine import faults
from labs.engine.definition import Action, Step


def rule(connection: str, value: str) -> dict[str, str]:
    return {"connection": connection, "value": value}


ACTIONS = (
    Action(
        name="replay",
        title="Replay all traffic",
        apply=replay,
        fault=False,
        help="Sends every attack and every legitimate request. Challenges are judged by this.",
    ),
    *request_actions.ACTIONS,
    *login_actions.ACTIONS,
    *network_actions.ACTIONS,
    *faults.PROCESS_FAULTS,
    *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "mend_link", "heal"),
)
STEPS = tuple(
    Step(name=name, title=title, action=action, args=args)
    for name, title, action, args in (
        ("other-order", "Ask for Bob's order", "read_order", {"order": 1042, "route": "current"}),
        ("inject", "Inject SQL", "search", {"text": calls.INJECTION}),
        ("replay", "Replay all traffic", "replay", {}),
        ("old-route", "Use the old route", "read_order", {"order": 1042, "route": "old"}),
        ("quote", "Search as Alice", "search", {"text": "Guns N' Roses", "by": ALICE}),
        ("replay-webhook", "Replay the webhook", "webhook", {"kind": "replayed"}),
        ("fans-json", "Send JSON from the fan page", "open_page", {"does": "json"}),
        ("blog-form", "Post from the blog", "open_page", {"page": "blog", "does": "form"}),
        ("intercept", "Intercept a login", "log_in", {"code": "intercepted"}),
        ("stop-identity", "Stop the identity provider", "crash", {"node": IDENTITY}),
        ("start-identity", "Start the identity provider", "restart", {"node": IDENTITY}),
        ("restore-clean", "Restore the backup of 4 s", "restore", {"second": 4}),
        ("patch", "Patch the PDF library", "patch", {}),
        ("restore-recent", "Restore the backup of 12 s", "restore", {"second": 12}),
        ("restore-latest", "Restore the latest backup", "restore", {"second": 600}),
        ("script-review", "Post the script", "post_review", {"payload": "script"}),
        ("image-review", "Post the image", "post_review", {"payload": "handler"}),
        ("own-domain", "Use Mallory's domain", "set_picture", {"url": "alias"}),
        ("redirect", "Use the redirect", "set_picture", {"url": "redirect"}),
        ("block-egress", "Block the uploads", "set_rule", rule("invoices-proxy", "blocked")),
        ("block-invoices", "Block the invoices", "set_rule", rule("gateway-invoices", "blocked")),
        ("allow-invoices", "Allow the invoices", "set_rule", rule("gateway-invoices", "allowed")),
        ("block-database", "Block the database", "set_rule", rule("invoices-database", "blocked")),
        ("remove-list", "Remove orders:list", "set_scope", {"scope": "orders:list"}),
        ("remove-customers", "Remove customers:read", "set_scope", {"scope": "customers:read"}),
        ("change-digit", "Open order 1042", "open_order", {"order": 1042}),
        ("listen", "Listen on the Wi-Fi", "attack", {"target": "wifi"}),
        ("move-on", "Move on to the database", "attack", {"target": "database"}),
    )
) + tuple(
    Step(name=name, title=f"Try {words.lower()}", action="launch", args={"threat": name})
    for name, words in calls.THREATS.items()
)
