"""Alice fetches an invoice, while Mallory listens on two wires and controls the invoice service.

An address travels in the body of a response. Each encrypted wire has a session key, which its two
ends already share, and a server knows who calls it. The cryptography lab has those handshakes.
"""

from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from labs.catalog.access import calls
from labs.catalog.access import messages as m
from labs.catalog.access.caller import Sent
from labs.catalog.access.database import Database
from labs.catalog.access.experiments import rounds
from labs.catalog.access.experiments.rounds import ADDRESSES, CUSTOMERS
from labs.catalog.access.gateway import Gateway
from labs.catalog.access.invoices import InvoiceService
from labs.catalog.access.node import ShopNode
from labs.catalog.access.orders import OrderService
from labs.catalog.access.shop import ALICE, DATABASE, GATEWAY, INVOICES, ORDERS
from labs.catalog.crypto import toys
from labs.engine.arguments import choice_arg
from labs.engine.node import Context, Node
from labs.engine.simulation import Simulation
from labs.engine.tunable import setting
from labs.parts.access import act
from labs.parts.clients.rounds import make_move

TOPIC = "intruder"
WIRES = {(GATEWAY, CUSTOMERS): "wifi", (INVOICES, GATEWAY): "cable"}
EXPORTS = {
    ORDERS: calls.WAYS_TO_THE_TABLE["customers"],
    DATABASE: calls.WAYS_TO_THE_TABLE["database"],
}
TARGETS = {
    "wifi": "the café's Wi-Fi",
    "cable": "the shop's cable",
    ORDERS: "the order service",
    DATABASE: "the database",
}
ENCRYPTION = {"none": "None", "edge": "To gateway", "wires": "Every wire", "owner": "End to end"}
GRANTS = {"all": "Anything", "one": "One order", "none": "Nothing"}
CALLERS = {"all": "Anyone", INVOICES: "Invoices", ORDERS: "Orders", "none": "Nobody"}


class Haul(NamedTuple):
    target: str
    outcome: str  # read, unreadable or denied
    payload: str
    rows: int


def is_readable(payload: str) -> bool:
    return payload in ADDRESSES.values()


def carries_address(response: m.Response) -> bool:
    return bool(response.rows or response.addresses)


class WireEnd(ShopNode):
    """A server that encrypts and decrypts the responses on its wires."""

    def find_session_key(self, src: str, dst: str) -> int | None:
        level = self.setting("encryption")
        is_plain = level == "none" or (level == "edge" and dst != CUSTOMERS)
        return None if is_plain else toys.digest(f"{src} {dst}")

    def put_on_wire(self, dst: str, response: m.Response, ctx: Context) -> m.Response:
        """Return the response as it travels, and give Mallory a copy if she listens there."""
        if not carries_address(response):
            return response
        if key := self.find_session_key(ctx.me, dst):
            response = replace(response, body=toys.encrypt(key, response.id, response.body))
        if (wire := WIRES.get((ctx.me, dst), "")) in self.setting("targets").split():
            ctx.send(CUSTOMERS, m.Capture(wire, response.body, rows=1))
        return response

    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        super().respond(dst, request, self.put_on_wire(dst, response, ctx), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        key = self.find_session_key(src, ctx.me)
        if isinstance(body, m.Response) and carries_address(body) and key:
            body = replace(body, body=toys.decrypt(key, body.id, body.body) or "")
        super().on_message(src, body, ctx)


class WiredGateway(WireEnd, Gateway):
    pass


class WiredOrders(WireEnd, OrderService):
    pass


class CompromisedInvoices(WireEnd, InvoiceService):
    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        if response.body and not is_readable(response.body):
            response = m.Response(request.id, 500, "cannot read the address", ctx.me)
        super().respond(dst, request, response, ctx)

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        if response.status:  # the calls of an abandoned round time out
            ctx.send(CUSTOMERS, m.Capture(sent.call.to, response.body, response.addresses))


class GuardedDatabase(WireEnd, Database):
    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if self.setting("callers") in ("all", src):
            super().on_message(src, body, ctx)
        else:
            self.reply(src, m.Response(body.id, 403, "the caller is not allowed", ctx.me), ctx)

    def reply(self, dst: str, response: m.Response, ctx: Context) -> None:
        """Add the owner's address to an order, and the first address to an export."""
        if carries_address(response):
            owner = response.rows[0].customer if response.rows else ALICE
            address = ADDRESSES[owner]
            if self.setting("encryption") == "owner":
                address = toys.encrypt(toys.digest(owner), 0, address)
            response = replace(response, body=address)
        super().reply(dst, self.put_on_wire(dst, response, ctx), ctx)


class InvoiceReader(rounds.RoundCaller):
    """Alice's invoice takes the longest way, so all captures arrive before the round ends."""

    defaults: ClassVar = {"targets": "", "encryption": "none", "grant": "all", "callers": "all"}
    limits: ClassVar = {"wires": 0, "copied": 0, "unserved": 0}

    class Disk(rounds.RoundCaller.Disk):
        addresses: int = 0  # the most that Mallory has copied in a round

    class Memory(rounds.RoundCaller.Memory):
        hauls: tuple[Haul, ...] = ()

    def tries_every_attack(self) -> bool:
        return len(self.setting("targets").split()) == len(TARGETS)

    def list_calls(self, ctx: Context) -> list[calls.Call]:
        return [rounds.attach_login(calls.ROUTINES["invoice"], ALICE, ctx)]

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Capture):
            self.on_capture(body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_capture(self, capture: m.Capture, ctx: Context) -> None:
        target, payload = capture.target, capture.payload
        outcome = "read" if is_readable(payload) else "unreadable" if payload else "denied"
        self.memory.hauls += (Haul(target, outcome, payload, capture.rows),)
        self.disk.addresses = max(self.disk.addresses, self.count_scores()["copied"])
        if outcome == "read":
            ctx.note("moved_on" if target in EXPORTS else "overheard", target=TARGETS[target])

    def count_scores(self) -> dict[str, int]:
        read = [haul for haul in self.memory.hauls if haul.outcome == "read"]
        return {
            "wires": sum(haul.target not in EXPORTS for haul in read),
            # Both servers export the same rows.
            "copied": max((haul.rows for haul in read if haul.target in EXPORTS), default=0),
            "unserved": self.count_verdicts("refused"),
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"hauls": self.memory.hauls, "addresses": self.disk.addresses}


def replay_attacks(simulation: Simulation, targets: list[str], **choices: str) -> None:
    rounds.begin_round(simulation, targets=" ".join(targets), **choices)
    for target, call in EXPORTS.items():
        if target in targets:
            act(simulation, INVOICES, "call", call, routine=True)


def attack(simulation: Simulation, target: str) -> str:
    replay_attacks(simulation, sorted({*setting(simulation, "targets").split(), target}))
    return f"Mallory {'calls' if target in EXPORTS else 'listens on'} {TARGETS[target]}"


def encrypt(simulation: Simulation, encryption: str) -> str:
    replay_attacks(simulation, [*TARGETS], encryption=encryption)
    return f"Encryption is now “{ENCRYPTION[encryption]}”"


def guard_orders(simulation: Simulation, grant: str) -> str:
    zero_trust = "off" if grant == "all" else "on"
    scope = "" if grant == "none" else "orders:read"
    replay_attacks(simulation, [*TARGETS], grant=grant, zero_trust=zero_trust, granted=scope)
    return f"The invoice service may now ask for {GRANTS[grant].lower()}"


def guard_database(simulation: Simulation, callers: str) -> str:
    replay_attacks(simulation, [*TARGETS], callers=callers)
    return f"The database now admits “{CALLERS[callers]}”"


NODES: dict[str, type[Node]] = {
    GATEWAY: WiredGateway,
    ORDERS: WiredOrders,
    INVOICES: CompromisedInvoices,
    DATABASE: GuardedDatabase,
    CUSTOMERS: InvoiceReader,
}
PRESET = InvoiceReader.defaults | {"network": "flat", "zero_trust": "off"}
MOVES = (
    make_move(TOPIC, "Listen or move on", attack, choice_arg("target", "Target", TARGETS)),
    make_move(TOPIC, "Encrypt", encrypt, choice_arg("encryption", "Where", ENCRYPTION, "wires")),
    make_move(TOPIC, "Guard the orders", guard_orders, choice_arg("grant", "Give", GRANTS, "one")),
    make_move(
        TOPIC, "Guard the database", guard_database, choice_arg("callers", "Admit", CALLERS, ORDERS)
    ),
)
CONSTANTS = {"targets": TARGETS, "encryption": ENCRYPTION, "grant": GRANTS, "callers": CALLERS}
