"""The rules by which servers ask each other, changed while a run plays. A lab takes those it has a
use for, together with `SELECTORS`.

A rule is changed at the servers that ask. People in front keep their own.
"""

from collections.abc import Callable
from typing import Any

import msgspec

from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.faults import words
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk
from labs.parts.calls import backoff
from labs.parts.servers.actions import select_running_servers
from labs.parts.servers.server import Server

EVERY_BOX = "every-box"


def select_all_servers(simulation: Simulation) -> list[str]:
    return [
        id
        for id, process in simulation.processes.items()
        if process.status == UP and isinstance(process.node, Server)
    ]


def change_policy(simulation: Simulation, ids: list[str], **values: Any) -> list[str]:
    """Change the policy of every call that these servers make, and return those that make any."""
    changed, replace = [], msgspec.structs.replace
    for id in select_running_servers(simulation, ids):
        node = simulation.processes[id].node
        if isinstance(node, Server) and (calls := node.calls()):
            calls = tuple(replace(call, policy=replace(call.policy, **values)) for call in calls)
            change_disk(simulation, id, calls=calls)
            changed.append(id)
    return changed


def describe_change(ids: list[str], text: str) -> str:
    return (
        f"{words(ids)}: {text}"
        if ids
        else ("Nothing done: this component is stopped or calls no other")
    )


def set_timeout(simulation: Simulation, args: dict[str, Any]) -> str:
    ms = args["ms"]
    return describe_change(
        change_policy(simulation, args["node"], timeout_us=1000 * ms),
        f"the timeout is {ms} ms",
    )


def set_retries(simulation: Simulation, args: dict[str, Any]) -> str:
    attempts, budget = args["attempts"], args["budget_percent"]
    ids = change_policy(
        simulation,
        args["node"],
        attempts_max=attempts,
        backoff=args["backoff"],
        budget_percent=budget,
    )
    if attempts == 1:
        return describe_change(ids, "no retries")
    limit = f", retries at most {budget} % of the requests" if budget else ""
    return describe_change(ids, f"up to {attempts} attempts, backoff: {args['backoff']}{limit}")


def set_breaker(simulation: Simulation, args: dict[str, Any]) -> str:
    failures, ms = args["failures"], args["open_ms"]
    ids = change_policy(
        simulation, args["node"], breaker_failures=failures, breaker_open_us=1000 * ms
    )
    if not failures:
        return describe_change(ids, "no circuit breaker")
    return describe_change(
        ids, f"the breaker opens after {failures} failures in a row, for {ms} ms"
    )


def set_bulkhead(simulation: Simulation, args: dict[str, Any]) -> str:
    places = args["places"]
    return describe_change(
        change_policy(simulation, args["node"], under_way_max=places),
        f"at most {places} concurrent calls to each service" if places else "no bulkheads",
    )


def set_deadlines(simulation: Simulation, args: dict[str, Any]) -> str:
    is_on = args["state"] == "on"
    ids = change_policy(simulation, args["node"], passes_deadline=is_on)
    return describe_change(
        ids, "requests carry their caller's deadline" if is_on else "requests have no deadline"
    )


def set_queue(simulation: Simulation, args: dict[str, Any]) -> str:
    ids = select_running_servers(simulation, args["node"])
    for id in ids:
        change_disk(simulation, id, queue_max=args["longest"])
    return describe_change(ids, f"requests are refused when {args['longest']} are waiting")


WHO = Arg(name="node", type="node", label="Component", default=EVERY_BOX)


def make_policy_action(name: str, title: str, apply: Any, help: str, *args: Arg) -> Action:
    return Action(
        name=name,
        title=title,
        apply=apply,
        args=(*args, WHO),
        target="node",
        when=("up",),
        fault=False,
        help=help,
    )


SET_TIMEOUT = make_policy_action(
    "set_timeout",
    "Set the timeout",
    set_timeout,
    "How long this component waits for a response.",
    int_arg("ms", "Timeout", 500, 10, 10_000, "ms"),
)
SET_RETRIES = make_policy_action(
    "set_retries",
    "Set the retries",
    set_retries,
    "How many attempts this component makes, and its backoff between them. A retry budget caps "
    "retries at a percentage of its requests.",
    int_arg("attempts", "Attempts", 1, 1, 5),
    choice_arg("backoff", "Backoff", backoff.BACKOFFS, backoff.FULL_JITTER),
    int_arg("budget_percent", "Budget (0: none)", 0, 0, 100, "%"),
)
SET_BREAKER = make_policy_action(
    "set_breaker",
    "Set the circuit breaker",
    set_breaker,
    "After this many consecutive failures, the breaker opens and calls fail fast. 0 removes the "
    "breaker.",
    int_arg("failures", "Failures in a row", 5, 0, 1_000),
    int_arg("open_ms", "Open for", 5_000, 10, 60_000, "ms"),
)
SET_BULKHEAD = make_policy_action(
    "set_bulkhead",
    "Set the bulkheads",
    set_bulkhead,
    "Limits this component's concurrent calls to each service. 0 means no limit.",
    int_arg("places", "Concurrent calls", 20, 0, 1_000),
)
SET_QUEUE = make_policy_action(
    "set_queue",
    "Set the queue limit",
    set_queue,
    "This component sheds load when this many requests are already waiting.",
    int_arg("longest", "Queue limit", 20, 0, 10_000),
)
SET_DEADLINES = make_policy_action(
    "set_deadlines",
    "Turn deadlines on or off",
    set_deadlines,
    "With deadline propagation, no service starts work that its caller has given up on.",
    choice_arg("state", "Deadlines", ("on", "off")),
)
RULES = (SET_TIMEOUT, SET_RETRIES, SET_BREAKER, SET_BULKHEAD, SET_QUEUE, SET_DEADLINES)
SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {EVERY_BOX: select_all_servers}
