"""Network protocols: six topics between two machines, and a race of three such pairs."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from labs.catalog.protocols import (
    api,
    call,
    labels,
    page,
    race,
    schema,
    settings,
    updates,
    webhooks,
)
from labs.catalog.protocols.challenges import CHALLENGES
from labs.catalog.protocols.figures import FIGURES, SUBJECTS
from labs.catalog.protocols.invariants import INVARIANTS
from labs.catalog.protocols.loader import BROWSER, PATIENCE_US, SERVER
from labs.catalog.protocols.measures import GIVENS, MEASURES
from labs.engine import faults
from labs.engine.appearance import rows_panel
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Action, Lab, Objective, Scenario, Setup, step
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.settings import Setting
from labs.engine.simulation import Simulation
from labs.parts.access import act

# the sender of the data comes first
TOPICS: dict[str, dict[str, type[Node]]] = {
    "page": {SERVER: page.WebServer, BROWSER: page.Browser},
    "call": {call.SPEAKER: call.Speaker, call.LISTENER: call.Listener},
    "updates": {SERVER: updates.SeatServer, BROWSER: updates.SeatMap},
    "api": {SERVER: api.ApiServer, BROWSER: api.TicketsPage},
    "schema": {schema.WRITER: schema.OrderService, schema.READER: schema.ReceiptService},
    "webhooks": {webhooks.PROVIDER: webhooks.Provider, webhooks.SHOP: webhooks.TicketShop},
}
SETTINGS = (
    Setting("topic", "Topic", "page", choices=(*TOPICS, "race")),
    settings.ROUND_TRIP,
    Setting("files", "Images on the page", 3, 1, 6),
    Setting("connections", "Connections for HTTP/1.1", 1, 1, 6, help="Browsers open up to six."),
    *settings.SETTINGS,
)
NO_PAYMENTS = "Nothing done: this scenario has no payments"
OUTAGE_S = webhooks.OUTAGE_US // 1_000_000
# a load that a new setting interrupts gets no answer, which is no failure of the server
LOADS = Objective(p99_ms=PATIENCE_US // 2000, failures_percent=100)
page_load = partial(Scenario, speed=0.2, objective=LOADS)
SCENARIOS = (
    page_load(
        name="images",
        title="Three images over HTTP",
        why="Each image has three packets, so all of them fit into the first congestion window.",
    ),
    page_load(
        name="download",
        title="One image over TCP",
        parameters={"files": 1, "file_kb": 40},
        why="The image has 28 packets, which need two round trips of slow start.",
    ),
    Scenario(
        name="call",
        title="A voice call",
        speed=0.08,
        parameters={"topic": "call"},
        why="Nothing is lost until you drop a packet.",
    ),
    Scenario(
        name="updates",
        title="Live updates of a seat map",
        parameters={"topic": "updates", "rtt_ms": 400},
        why="A seat is sold every second or two, and the link is slow enough to watch.",
    ),
    page_load(
        name="api",
        title="One page through three APIs",
        parameters={"topic": "api"},
        why="Three orders lead to three concerts, which take place in two halls.",
    ),
    Scenario(
        name="schema",
        title="A new writer and an old reader",
        parameters={"topic": "schema", "rtt_ms": 800},
        why="Both services start with the same schema, so the receipts are right.",
    ),
    Scenario(
        name="webhooks",
        title="Payments by webhook",
        parameters={"topic": "webhooks", "rtt_ms": 400},
        why="A payment arrives about every three seconds, and nothing fails until you make it.",
    ),
    page_load(
        name="race",
        title="Three versions of HTTP in a race",
        parameters={"topic": "race"},
        why="The first race loses nothing, and the next begins when you choose a packet.",
    ),
)
PANELS = (
    FIGURE,
    SPACE_TIME,
    rows_panel(
        "Fields",
        "sent",
        ["Number", "Name", "On the wire"],
        empty="Only the scenario with an old reader sends fields.",
    ),
    EVENTS,
    CHECKS,
)


def lose_packet(simulation: Simulation, args: dict[str, Any]) -> str:
    sender = simulation.processes[simulation.servers[0]].node
    if not isinstance(sender, page.WebServer | call.Speaker):
        return "Nothing done: this scenario does not simulate single packets"
    sender.memory.lose_next = True
    return "The network will drop the next data packet"


def lose_response(simulation: Simulation, args: dict[str, Any]) -> str:
    if simulation.parameters["topic"] != "webhooks":
        return NO_PAYMENTS
    is_polling = simulation.parameters["notification"] == "polling"
    responder = webhooks.PROVIDER if is_polling else webhooks.SHOP
    simulation.processes[responder].node.memory.lose_next = True
    return f"The network will drop the {responder}'s next successful response"


def outage(simulation: Simulation, args: dict[str, Any]) -> str:
    if simulation.parameters["topic"] != "webhooks":
        return NO_PAYMENTS
    if not act(simulation, webhooks.SHOP, "go_down"):
        return "Nothing done: the shop is not running"
    return f"The shop is down for {OUTAGE_S} s"


def setup(parameters: Mapping[str, Any]) -> Setup:
    if parameters["topic"] == "race":
        nodes = race.make_nodes(parameters)
    else:
        nodes = {id: kind(parameters) for id, kind in TOPICS[parameters["topic"]].items()}
    return Setup(nodes=nodes, link=LinkSpec(latency_us=parameters["rtt_ms"] * 500))


LAB = Lab(
    title="Network protocols",
    version=2,
    summary="Follow single packets through TCP, UDP and three versions of HTTP. Then compare ways "
    "to push updates, to design an API and to encode a message.",
    lessons=("8.1",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(
        Action(
            name="lose_packet",
            title="Lose the next packet",
            apply=lose_packet,
            help="The network drops the next data packet of a page load or a call.",
        ),
        Action(
            name="outage",
            topic="webhooks",
            title=f"Take the shop down for {OUTAGE_S} s",
            apply=outage,
            help="Meanwhile it does not poll, and its proxy answers webhooks with 503.",
        ),
        Action(
            name="lose_response",
            topic="webhooks",
            title="Lose the next response",
            apply=lose_response,
            help="The next webhook or poll is handled, but its response never arrives.",
        ),
        race.RACE,
        race.REORDER,
        *faults.PROCESS_FAULTS,
        *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "lossy_link", "heal"),
    ),
    selectors={"sender": lambda simulation: [simulation.servers[0]]},
    requirements=(
        require(
            "lose_packet", "This scenario has no single page load or call.", topic=("page", "call")
        ),
    ),
    steps=(
        step("lose-packet", "Lose the next packet", "lose_packet"),
        step("use-http2", "Use HTTP/2", "set_http", value="http2"),
        step("use-http3", "Use HTTP/3", "set_http", value="http3"),
    ),
    invariants=INVARIANTS,
    transient=("audio-is-played",),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "downloads": list[page.DownloadRow],
        "handshakes": list[race.Handshake],
        "last_try": race.Result,
        "played": list[call.Played],
        "exchanges": list[api.ExchangeRow],
        "sent": list[schema.SentField],
        "read": list[schema.ReadField],
        "outage": webhooks.Outage,
    },
    constants={
        "frame_us": call.FRAME_US,
        "frames_kept": call.REMEMBERED,
        "price_cents": schema.PRICE_CENTS,
        "old_schema": list(schema.OLD_SCHEMA.items()),
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={"role": "role", "badge": "{says}", "roles": labels.ROLES},
    panels=PANELS,
    setup=setup,
)
