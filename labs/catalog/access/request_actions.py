"""The requests that a student sends as Mallory, or makes Alice's browser send."""

from collections.abc import Callable
from typing import Any

from labs.catalog.access import calls, shop
from labs.catalog.access.shop import ALICE, MALLORY, S
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.errors import ParameterError
from labs.engine.simulation import Simulation
from labs.parts.access import act

SEARCH_MAX = 40
type Args = dict[str, Any]


def done(acted: bool, id: str, words: str) -> str:
    return words if acted else f"Nothing done: {id} is not running"


def sending(
    name: str, title: str, id: str, make: Callable[[Args, int], calls.Call], *args: Arg, help: str
) -> Action:
    """`make` builds the call from the arguments and the time in seconds."""

    def apply(simulation: Simulation, given: Args) -> str:
        caller, call = given.get("by", id), make(given, simulation.now_us // S)
        return done(act(simulation, caller, "call", call), caller, f"{caller} sent {call}")

    return Action(name=name, title=title, apply=apply, args=args, help=help)


def search_text(value: Any) -> str:
    if isinstance(value, str) and 0 < len(value) <= SEARCH_MAX and value.isprintable():
        return value
    raise ParameterError(f"A search is one line of 1 to {SEARCH_MAX} characters.")


def launch(simulation: Simulation, args: Args) -> str:
    acted = act(simulation, MALLORY, "launch", args["threat"])
    return done(acted, MALLORY, f"Mallory tries {calls.THREATS[args['threat']].lower()}")


ORDER = int_arg("order", "Order", 1042, 1, 9999)
TEXT = Arg(
    name="text",
    type="text",
    label="Search for",
    default=calls.INJECTION,
    max_length=SEARCH_MAX,
    read=search_text,
)
URLS = {
    "internal": "An internal host",
    "alias": "Mallory's own domain",
    "redirect": "A redirect on the image host",
}
ACTIONS = (
    sending(
        "read_order",
        "Ask for an order",
        MALLORY,
        lambda args, _: calls.read_order(MALLORY, args["order"], args["route"]),
        ORDER,
        choice_arg("route", "Route", ("current", "old")),
        help="Mallory's own order is 1043. The old route begins with /v1.",
    ),
    sending(
        "search",
        "Search the orders",
        MALLORY,
        lambda args, _: calls.search(args["by"], args["text"]),
        TEXT,
        choice_arg("by", "As", (MALLORY, ALICE)),
        help="Only the simulated database reads the text. It knows =, AND, OR and comments.",
    ),
    sending(
        "buy",
        "Buy at your own price",
        MALLORY,
        lambda args, _: calls.buy(args["price"]),
        int_arg("price", "Price", 1, 0, shop.PRICE, "€"),
        help="Mallory adds a field that the form does not have.",
    ),
    sending(
        "register",
        "Register with a role",
        MALLORY,
        lambda args, _: calls.register(args["role"]),
        choice_arg("role", "Role", ("admin", "customer")),
        help="Mallory adds a field that the form does not have.",
    ),
    sending(
        "webhook",
        "Send a webhook",
        MALLORY,
        lambda args, now_s: calls.webhook(args["kind"], now_s),
        choice_arg("kind", "Kind", ("forged", "replayed")),
        help="Mallory claims that she has paid, or resends a real call from an hour ago.",
    ),
    sending(
        "open_page",
        "Open a page in Alice's browser",
        ALICE,
        lambda args, _: calls.from_page(args["page"], args["does"]),
        choice_arg("page", "Page", ("fans", "blog", "shop")),
        choice_arg("does", "It sends", ("read", "json", "form")),
        help="Mallory controls the fan page, and can also post on the shop's blog.",
    ),
    sending(
        "post_review",
        "Post a review with a script",
        MALLORY,
        lambda args, _: calls.post_review(args["payload"]),
        choice_arg("payload", "Review", calls.REVIEWS),
        help="The simulated browser only notices the script. Nothing is executed.",
    ),
    Action(
        name="read_reviews",
        title="Open the reviews as Alice",
        apply=lambda simulation, _: done(
            act(simulation, ALICE, "call", calls.read_review()), ALICE, "Alice opens the reviews"
        ),
        fault=False,
    ),
    sending(
        "set_picture",
        "Give a URL as the profile picture",
        MALLORY,
        lambda args, _: calls.set_picture(args["url"]),
        choice_arg("url", "URL", URLS),
        help="The order service fetches it from a simulated host. Nothing is fetched for real.",
    ),
    Action(
        name="launch",
        title="Try a STRIDE threat",
        apply=launch,
        args=(choice_arg("threat", "Threat", calls.THREATS),),
    ),
)
