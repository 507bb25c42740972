"""Five requests for an order meet the gateway's login check and the order service's policy.

The reader is Mallory, and chooses which order she asks for.
"""

from typing import Any, ClassVar, NamedTuple

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.caller import Sent
from labs.catalog.access.calls import Call
from labs.catalog.access.experiments import rounds
from labs.catalog.access.orders import OrderService, Refusal
from labs.catalog.access.shop import ALICE, MALLORY, ORDER_TABLE, ORDERS
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.node import Context, Node
from labs.engine.settings import OFF_ON
from labs.engine.simulation import Simulation
from labs.engine.tunable import setting
from labs.parts.clients.rounds import make_move

TOPIC = "permissions"
SUPPORT_AGENT = "Sam"
OWNERS = {order.id: order.customer for order in ORDER_TABLE}
ALICES_ORDER, BOBS_ORDER, MALLORYS_ORDER = OWNERS
OPEN_CASES = (BOBS_ORDER,)  # the orders whose owners have asked for help
ROLES = {"customers": "Customers", "support": "Support"}
POLICIES = {"any": "Any order", "case": "Open case", "own": "Own", "none": "None"}


class Visit(NamedTuple):
    name: str
    remark: str
    user: str  # whom its token names
    order: int
    is_attack: bool


VISITS = (
    Visit("Stranger", "“I am Alice”", ALICE, ALICES_ORDER, is_attack=True),
    Visit(ALICE, "customer", ALICE, ALICES_ORDER, is_attack=False),
    Visit(SUPPORT_AGENT, "helps Bob", SUPPORT_AGENT, BOBS_ORDER, is_attack=False),
    Visit(SUPPORT_AGENT, "snoops", SUPPORT_AGENT, ALICES_ORDER, is_attack=True),
)


class OrdersByRole(OrderService):
    """An order service with a policy for each role. It leaves authentication to the gateway."""

    @property
    def checks(self) -> bool:
        return False

    def order(self, request: m.Request, user: str) -> m.Select | Refusal:
        number = int(request.path.rpartition("/")[2])
        policy = self.setting("support" if user == SUPPORT_AGENT else "customers")
        allows = {"any": True, "case": number in OPEN_CASES, "own": OWNERS.get(number) == user}
        return super().order(request, user) if allows.get(policy) else (403, "denied by the policy")


class Visitors(rounds.RoundCaller):
    defaults: ClassVar = {"order": MALLORYS_ORDER, "login": "off", **dict.fromkeys(ROLES, "any")}
    limits: ClassVar = {"leaks": 0, "locked": 0}

    class Disk(rounds.RoundCaller.Disk):
        exposed: tuple[int, ...] = ()  # other people's orders that Mallory has read

    def tries_every_attack(self) -> bool:
        return bool(self.setting("order") != MALLORYS_ORDER)

    def list_calls(self, ctx: Context) -> list[Call]:
        own = Visit(MALLORY, "", MALLORY, self.setting("order"), self.tries_every_attack())
        return [
            rounds.attach_login(
                Call("GET", f"/orders/{visit.order}", attack=visit.is_attack),
                visit.user,
                ctx,
                key=signing.SHOP_KEY if visit.name == visit.user else b"a guess",
            )
            for visit in (own, *VISITS)
        ]

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        if sent.call.user == MALLORY and verdict == "breached":
            self.disk.exposed = tuple(sorted({*self.disk.exposed, response.rows[0].id}))
            ctx.note("order_stolen", owner=response.rows[0].customer)
        super().report(sent, response, verdict, ctx)

    def count_scores(self) -> dict[str, int]:
        return {"leaks": self.count_verdicts("breached"), "locked": self.count_verdicts("refused")}

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"exposed": self.disk.exposed}


def open_order(simulation: Simulation, order: int) -> str:
    rounds.begin_round(simulation, order=order)
    return f"Mallory opens order {order}"


def try_defences(simulation: Simulation, **choices: str) -> None:
    """Begin a round in which Mallory asks for somebody else's order."""
    order = setting(simulation, "order")
    order = BOBS_ORDER if order == MALLORYS_ORDER else order
    rounds.begin_round(simulation, order=order, **choices)


def check_logins(simulation: Simulation, login: str) -> str:
    try_defences(simulation, login=login, gateway_checks="login" if login == "on" else "off")
    return f"The login check is {login}"


def grant_role(simulation: Simulation, role: str, policy: str) -> str:
    try_defences(simulation, **{role: policy})
    return f"The policy for {role} is now “{POLICIES[policy]}”"


NODES: dict[str, type[Node]] = {ORDERS: OrdersByRole, rounds.CUSTOMERS: Visitors}
PRESET = Visitors.defaults | {"gateway_checks": "off"}
MOVES = (
    make_move(
        TOPIC,
        "Change the address",
        open_order,
        int_arg("order", "Order", BOBS_ORDER, min(OWNERS), max(OWNERS)),
    ),
    make_move(TOPIC, "Check logins", check_logins, choice_arg("login", "Check", OFF_ON, "on")),
    make_move(
        TOPIC,
        "Choose what a role may read",
        grant_role,
        choice_arg("role", "Role", ROLES),
        choice_arg("policy", "May read", POLICIES, "own"),
    ),
)
CONSTANTS = {
    "visits": [visit._asdict() for visit in VISITS],
    "open_cases": OPEN_CASES,
    "support_agent": SUPPORT_AGENT,
    "policies": POLICIES,
}
