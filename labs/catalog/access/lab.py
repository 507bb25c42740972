"""Attacks on a simulated shop, and the checks that stop them."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.access import labels, network, shop, urls
from labs.catalog.access.actions import ACTIONS, STEPS
from labs.catalog.access.attacker import Attacker, Attempt, Threat
from labs.catalog.access.browser import Browser, Page
from labs.catalog.access.caller import Caller, Exchange, LoginRow
from labs.catalog.access.calls import REVIEWS, THREATS
from labs.catalog.access.challenges import CHALLENGES
from labs.catalog.access.database import Database, Load, Read, Review
from labs.catalog.access.defences.figures import TRIAL_FIGURES, TRIAL_SCENARIOS, TRIAL_STEPS, TRIALS
from labs.catalog.access.egress import EgressProxy, Websites
from labs.catalog.access.experiments import intruder, permissions, rounds
from labs.catalog.access.experiments.figures import EXPERIMENT_FIGURES
from labs.catalog.access.figures import FIGURES, SUBJECTS
from labs.catalog.access.gateway import Gateway, Rule
from labs.catalog.access.identity import FLOW_STEPS, IdentityProvider, Prints
from labs.catalog.access.invariants import INVARIANTS
from labs.catalog.access.invoices import ROUND_US, InvoiceService
from labs.catalog.access.measures import GIVENS, MEASURES
from labs.catalog.access.node import FlowStep, SessionRow
from labs.catalog.access.orders import OrderService
from labs.catalog.access.scenarios import SCENARIOS
from labs.engine.appearance import rows_panel
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Lab, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.settings import Setting, SettingRow

NODES: dict[str, type[Node]] = {
    shop.GATEWAY: Gateway,
    shop.ORDERS: OrderService,
    shop.DATABASE: Database,
    shop.INVOICES: InvoiceService,
    shop.PAYMENTS: Caller,
    shop.MALLORY: Attacker,
    shop.IDENTITY: IdentityProvider,
    shop.PRINTS: Prints,
    shop.ALICE: Browser,
    shop.PROXY: EgressProxy,
    shop.WEBSITES: Websites,
}
# Each topic's own nodes, and the settings that it fixes.
TOPICS: dict[str, tuple[dict[str, type[Node]], dict[str, Any]]] = {
    "shop": ({}, {}),
    permissions.TOPIC: (permissions.NODES, permissions.PRESET),
    intruder.TOPIC: (intruder.NODES, intruder.PRESET),
    **{trial.topic: (trial.nodes, trial.preset) for trial in TRIALS},
}
HABITS = ("order", "invoice", "picture", "reviews", "everything", "browse", "login", "nothing")
SETTINGS = (
    *shop.DEFENCES,
    shop.NETWORK,
    Setting("scopes", "The invoice service's scopes", "narrow", choices=tuple(network.GRANTED)),
    shop.TOKEN_LIFETIME,
    Setting("habit", "Alice keeps asking for", "order", choices=HABITS),
    Setting("intruder_s", "Mallory breaks in at", 0, 0, 60, "s", "0 means never."),
    Setting("latency_ms", "Link latency", 300, 100, 700, "ms"),
    Setting(
        "topic",
        "Experiment",
        "shop",
        choices={
            "shop": "The whole shop",
            permissions.TOPIC: "Logins and permissions",
            intruder.TOPIC: "Encryption and zero trust",
            **{trial.topic: trial.title for trial in TRIALS},
        },
        help="An experiment brings its own requests and defences.",
    ),
)
SHOP_ACTIONS = (*ACTIONS, *(setting.action() for setting in SETTINGS if setting.live))


PANELS = (
    rows_panel(
        "Requests",
        "history",
        ["Request", "Response", "Outcome"],
        text="The requests that you or the judge have sent.",
    ),
    rows_panel(
        "Settings",
        "settings",
        ["Defence", "Now"],
        role="gateway",
        text="To change one, open “Controls” and look under “Change a setting”.",
    ),
    rows_panel(
        "Network rules",
        "rules",
        ["Connection", "Now"],
        role="gateway",
        text="To change one, open “Controls” and use “Block or allow a connection”.",
    ),
    rows_panel(
        "Scopes",
        "token_scopes",
        ["Scope", "Now"],
        role="gateway",
        text="What the invoice service's token allows it to ask the order service.",
    ),
    rows_panel(
        "Records",
        "records",
        ["Record", "Value"],
        role="database",
        text="What Mallory wants to change.",
    ),
    rows_panel(
        "Audit log",
        "audit",
        ["Time", "Caller", "For customer", "Rows"],
        role="database",
        text="The latest reads of the database.",
    ),
    rows_panel(
        "Audit totals",
        "totals",
        ["First seen", "Caller", "For customer", "Rows in all"],
        role="database",
        text="The whole audit log, by caller and customer.",
    ),
    FIGURE | {"like": {"careless": "hardened"}},
    SPACE_TIME,
    EVENTS,
    CHECKS,
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    own_nodes, preset = TOPICS[parameters["topic"]]
    nodes = {id: node({**parameters, **preset}) for id, node in (NODES | own_nodes).items()}
    return Setup(nodes=nodes, link=LinkSpec(latency_us=parameters["latency_ms"] * 1000))


LAB = Lab(
    title="Access control and web attacks",
    version=3,
    summary="Attack a simulated shop with edited requests, foreign pages and stolen tokens, and "
    "then find the checks that stop you without stopping its customers.",
    lessons=("8.1", "8.8"),
    settings=SETTINGS,
    scenarios=(*SCENARIOS, *TRIAL_SCENARIOS),
    actions=(
        *ACTIONS,
        *permissions.MOVES,
        *intruder.MOVES,
        *(move for trial in TRIALS for move in trial.list_moves()),
    ),
    requirements=(
        require(
            " ".join(action.name for action in SHOP_ACTIONS),
            "This experiment has its own requests and defences.",
            topic="shop",
        ),
    ),
    steps=(*STEPS, *TRIAL_STEPS),
    invariants=INVARIANTS,
    transient=("revocation", "containment"),
    subjects=SUBJECTS,
    figures=(*FIGURES, *EXPERIMENT_FIGURES, *TRIAL_FIGURES),
    rows={
        "settings": list[SettingRow],
        "exchange": Exchange,
        "routine": Exchange,
        "logins": list[LoginRow],
        "sessions": list[SessionRow],
        "flow": list[FlowStep],
        "shown": Page,
        "attempts": list[Attempt],
        "threats": list[Threat],
        "rules": list[Rule],
        "orders": list[shop.Order],
        "review": Review,
        "busy": Load,
        "audit": list[Read],
        "totals": list[Read],
        "results": list[rounds.Result],
        "hauls": list[intruder.Haul],
    },
    constants={
        "api": shop.API,
        "pages": shop.PAGES,
        "price": shop.PRICE,
        "records": shop.RECORDS,
        "delivery": shop.DELIVERY,
        "threats": THREATS,
        "reviews": REVIEWS,
        "flow_steps": FLOW_STEPS,
        "bulk_paths": tuple(network.BULK),
        "round_us": ROUND_US,
        "image_host": urls.ALLOWED_HOSTS[0],
        "internal_address": urls.DNS["invoices.internal"],
        "dns": urls.DNS,
        "addresses": rounds.ADDRESSES,
        permissions.TOPIC: permissions.CONSTANTS,
        intruder.TOPIC: intruder.CONSTANTS,
        "limits": {
            permissions.TOPIC: permissions.Visitors.limits,
            intruder.TOPIC: intruder.InvoiceReader.limits,
        },
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={"role": "role", "roles": labels.ROLES, "links": "used"},
    panels=PANELS,
    setup=setup,
)
