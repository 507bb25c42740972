"""The reader works the circuit breaker to the payment service by hand, and then tunes it.

Pages and orders share the gateway's workers, but only orders call payment. In every round, payment
has the same glitches, for which a breaker should stay closed, and the same outage.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

from labs.catalog.resilience.services import ORDER, PAGE
from labs.catalog.resilience.small_shop import WatchedService
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import act
from labs.parts.calls import breaker
from labs.parts.calls.actions import change_policy
from labs.parts.calls.policy import BREAKER_OPEN, REFUSALS, Policy
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import PEOPLE, Arrow, Component, Graph
from labs.parts.messages import Request
from labs.parts.servers.actions import STATE
from labs.parts.servers.server import Server

TOPIC = "outage"
GATEWAY, PAYMENT = "front", "payment"
ROUND_MS, GAP_MS, SLOW_MS = 22_000, 250, 1_000
WORKERS, TIMEOUT_US, PAYMENT_US = 3, 2_000_000, 400_000
THRESHOLDS, PAUSES_MS = (1, 2, 3, 5, 8), (1_000, 2_000, 3_000, 4_000, 6_000, 12_000)
NEVER = 1_000  # a threshold that no round reaches


class Fault(NamedTuple):
    kind: str
    from_ms: int
    to_ms: int


FAULTS = (
    Fault("glitch", 1_500, 2_500),
    Fault("outage", 4_500, 14_500),
    Fault("glitch", 18_500, 19_500),
    Fault("glitch", 20_500, 21_000),
)


def find_fault(round_us: int) -> str:
    """Return the kind of payment's fault at this time of a round, or ""."""
    return next((kind for kind, start, end in FAULTS if start <= round_us // 1000 < end), "")


class Payment(Server):
    """Returns errors during a glitch, and nothing at all during an outage."""

    class Memory(Server.Memory):
        began_us: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.began_us = ctx.monotonic_us

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        fault = find_fault(ctx.monotonic_us - self.memory.began_us)
        if not fault:
            super().on_request(src, request, ctx)
        elif fault == "glitch":
            self.memory.arrived += 1
            self.refuse(src, request, "error", ctx)


class Transition(NamedTuple):
    state: str
    since_us: int


class Gateway(WatchedService):
    """Also publishes its breaker's states in this round."""

    class Memory(WatchedService.Memory):
        transitions: list[Transition] = []

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        super().on_message(src, body, ctx)
        self.record_transition()

    def on_timer(self, timer: str, ctx: Context) -> None:
        super().on_timer(timer, ctx)
        self.record_transition()

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if len(self.memory.pending) == WORKERS and not self.memory.station.queue:
            ctx.note("workers_blocked")
        super().on_request(src, request, ctx)

    def force_breaker(self, state: str, ctx: Context) -> None:
        if state != self.breaker():
            failures = int(state != breaker.CLOSED)  # only a breaker with failures sees a success
            self.memory.targets[0].breaker = breaker.Breaker(state, failures, ctx.monotonic_us)

    def record_transition(self) -> None:
        earlier, current = self.memory.transitions, self.memory.targets[0].breaker
        if not earlier or earlier[-1].state != current.state:
            self.memory.transitions = [*earlier, Transition(current.state, current.since_us)]

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"transitions": self.memory.transitions}


class Customers(rounds.RoundUsers):
    """They alternate between an order and a page."""

    visits = tuple(
        rounds.Visit(GAP_MS * number, kind=PAGE if number % 2 else ORDER)
        for number in range(ROUND_MS // GAP_MS)
    )
    defaults: ClassVar = {"automatic": "off", "threshold": 1, "pause_ms": 6_000}
    limits: ClassVar = {"slow": 6, "refused": 6}

    class Memory(rounds.RoundUsers.Memory):
        letters: dict[int, str] = {}  # by visit; see `spell_outcomes`

    memory: Memory

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        index = memory.scored[job]
        if now_us - self.find_arrival_us(index) > 1000 * SLOW_MS:
            memory.letters[index] = "w"
        elif why == REFUSALS[BREAKER_OPEN].format(PAYMENT):
            memory.letters[index] = "f" if find_fault(now_us - memory.began_us) else "n"
        super().answered(job, call, status, why, ctx)

    def spell_outcomes(self) -> str:
        """Add the letters for a long wait, a fast failure and a needless refusal."""
        plain = super().spell_outcomes()
        return "".join(self.memory.letters.get(index, letter) for index, letter in enumerate(plain))

    def count_scores(self) -> dict[str, int]:
        letters = list(self.memory.letters.values())
        return {"slow": letters.count("w"), "refused": letters.count("n")}


def setup(parameters: Mapping[str, Any]) -> Setup:
    policy = Policy(timeout_us=TIMEOUT_US, breaker_failures=NEVER, breaker_open_us=FOREVER_US)
    gateway = Component(
        name=GATEWAY,
        role="gateway",
        node=Gateway,
        workers=WORKERS,
        by_kind={PAGE: 200_000},
        asks=(Arrow(to=PAYMENT, kinds=(ORDER,), policy=policy),),
    )
    payment = Component(
        name=PAYMENT, role="outside", node=Payment, workers=WORKERS, service_us=PAYMENT_US
    )
    people = (UsersConfig(), Arrow(to=GATEWAY, policy=Policy(timeout_us=1000 * ROUND_MS)))
    graph = Graph(parts=(gateway, payment), people={PEOPLE: people}, users=Customers)
    return rounds.build_round_setup(graph)


def start_round(simulation: Simulation, **changes: Any) -> str:
    choices = rounds.begin_round(simulation, **changes)
    if choices["automatic"] == "off":
        change_policy(simulation, [GATEWAY], breaker_failures=NEVER, breaker_open_us=FOREVER_US)
        return "The shop opened, and you work the breaker"
    failures, pause_ms = choices["threshold"], choices["pause_ms"]
    change_policy(simulation, [GATEWAY], breaker_failures=failures, breaker_open_us=1000 * pause_ms)
    return f"The shop opened with a threshold of {failures} and a pause of {pause_ms} ms"


def move_breaker(simulation: Simulation, state: str) -> str:
    if not act(simulation, GATEWAY, "force_breaker", state):
        return "Nothing done: the gateway is not running"
    return f"The breaker is {state}"


def automate_breaker(simulation: Simulation, state: str) -> str:
    return start_round(simulation, automatic=state)


def set_threshold(simulation: Simulation, failures: int) -> str:
    return start_round(simulation, threshold=failures)


def set_pause(simulation: Simulation, ms: int) -> str:
    return start_round(simulation, pause_ms=ms)


MOVES = (
    rounds.make_start(TOPIC, "Start the round", start_round),
    rounds.make_move(
        TOPIC,
        "Move the breaker",
        move_breaker,
        choice_arg("state", "State", breaker.STATES, breaker.OPEN),
    ),
    rounds.make_move(TOPIC, "Automate the breaker", automate_breaker, STATE),
    rounds.make_move(
        TOPIC,
        "Set the threshold",
        set_threshold,
        int_arg("failures", "Failures", 3, 1, THRESHOLDS[-1]),
    ),
    rounds.make_move(
        TOPIC, "Set the pause", set_pause, int_arg("ms", "Pause", 2_000, 100, PAUSES_MS[-1], "ms")
    ),
)
CONSTANTS = {
    "round_ms": ROUND_MS,
    "gap_ms": GAP_MS,
    "payment_us": PAYMENT_US,
    "faults": [fault._asdict() for fault in FAULTS],
}
