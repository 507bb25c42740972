"""What can be asked of a small run, one whose every request is shown."""

from labs.catalog.balancing import mistakes
from labs.catalog.balancing.givens import (
    NUMBERS,
    few,
    first_server,
    known_clients,
    only_balancer,
    sent,
    stopped,
)
from labs.engine.measures import (
    Measure,
    Measured,
    Moment,
    Unclear,
    ask_which,
    listed,
    number_rows,
    seconds,
)
from labs.engine.placement import preference
from labs.engine.rng import seed_of
from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend

CLOSE_US = 20_000  # what lies closer to a border than this could fall on either side of it


# Who gets the next request?


def cost(rule: str, backend: Backend) -> int:
    if rule == algorithms.LEAST_CONNECTIONS:
        return backend.under_way
    return (backend.under_way + 1) * backend.recent_us


def next_server(moment: Moment) -> Measured:
    node = only_balancer(moment)
    call, target = node.calls()[0], node.memory.targets[0]
    if node.open_to(moment.at_us) != list(call.servers):
        raise Unclear("Not all servers are in use.")
    if call.rule == algorithms.ROUND_ROBIN:
        server = call.servers[(target.turn + 1) % len(call.servers)]
        why = f"The last request went to {sent(moment)[-1].dst}, and {server} is next."
    elif call.rule in (algorithms.LEAST_CONNECTIONS, algorithms.LEAST_TIME):
        costs = {name: cost(call.rule, backend) for name, backend in target.backends.items()}
        first, second = sorted(costs.values())[:2]
        if second * 100 <= first * 110:
            raise Unclear("Two servers are about equal.")
        server = min(costs, key=lambda name: costs[name])
        why = f"{server} has the fewest open requests: {first}, and the next has {second}."
        if call.rule == algorithms.LEAST_TIME:
            products = [
                f"{backend.under_way + 1} · {round(backend.recent_us / 1000)} ms for {name}"
                for name, backend in target.backends.items()
            ]
            why = f"The products are {listed(products)}. That of {server} is the smallest."
    else:
        raise Unclear("This algorithm leaves something to chance, or depends on who asks.")
    return Measured(
        value=server,
        why=why,
        options=call.servers,
        mistakes=tuple(mistakes.explain_next_server(call.rule, target.backends)),
    )


# How long is the queue?


def waiting(moment: Moment) -> Measured:
    """Requests in the queue of the first server. Its work is always the same."""
    node, arrived = first_server(moment), [event.arrives_us for event in sent(moment, "s1")]
    few(len(arrived))
    if moment.simulation.parameters["spread"] != "fixed":
        raise Unclear("The requests are not equal work.")
    done_us = [0]
    for at_us in arrived:
        done_us.append(max(done_us[-1], at_us) + node.config.service_us)
    for at_us in (*arrived, moment.at_us):
        if any(abs(at_us - one) < CLOSE_US for one in done_us):
            raise Unclear("Something happened at the very moment in which a request was done.")
    if moment.at_us - arrived[-1] < CLOSE_US:
        raise Unclear("A request came at the very moment of the question.")
    count, served = len(node.memory.station.queue), node.memory.served
    return Measured(
        value=str(count),
        why=f"{len(arrived)} requests came, {served} are done, and "
        f"{len(arrived) - served - count} is being worked on.",
        rows=number_rows(arrived)[len(arrived) - count :],
        mistakes=tuple(mistakes.explain_waiting(len(arrived), served)),
    )


# How many requests does a stopped server cost?


def out_us(moment: Moment, since_us: int) -> int:
    """When the second check has failed."""
    parameters = moment.simulation.parameters
    every_us = 1000 * parameters["check_ms"]
    return int((since_us // every_us + 2) * every_us + 1000 * parameters["check_timeout_ms"])


def lost_requests(moment: Moment) -> Measured:
    server, since_us = stopped(moment)
    until_us = out_us(moment, since_us)
    if moment.at_us < until_us or only_balancer(moment).memory.targets[0].backends[server].healthy:
        raise Unclear("The server is still in use.")
    if any(
        min(abs(event.t_us - since_us), abs(event.t_us - until_us)) < CLOSE_US
        for event in sent(moment)
    ):
        raise Unclear("A request came at the very moment of a change.")
    work_us = 1000 * moment.simulation.parameters["work_ms"]
    if any(since_us - event.t_us < 4 * work_us for event in sent(moment, server)[:1]):
        raise Unclear("The server had a request when it stopped.")
    lost = sent(moment, server, since_us)
    return Measured(
        value=str(len(lost)),
        why=f"The second check failed at {seconds(until_us)}. Until then, the balancer sent "
        f"{server} requests at {listed([seconds(event.t_us) for event in lost])}.",
        rows=tuple(seconds(event.t_us) for event in lost),
        mistakes=tuple(mistakes.explain_lost_requests(moment, lost, since_us, until_us)),
    )


# Who changes the server?


def moved_clients(moment: Moment) -> Measured:
    call, clients = only_balancer(moment).calls()[0], known_clients(moment)
    left = call.servers[:-1]
    if NUMBERS % len(left):
        raise Unclear("The numbers in the table do not tell it.")
    after = {key: without_chance(call.rule, left, key) for key in clients}
    moved = [key for key in clients if after[key] != clients[key]]
    return Measured(
        value=str(len(moved)),
        why=f"Without {call.servers[-1]}, {listed(moved)} would change."
        if moved
        else "Nobody would change.",
        options=tuple(clients),
        rows=tuple(moved),
        mistakes=tuple(mistakes.explain_moves(call.rule, call.servers, clients, after)),
    )


def without_chance(rule: str, servers: tuple[str, ...], key: str) -> str:
    if rule == algorithms.BY_ADDRESS:
        return servers[seed_of(key) % len(servers)]
    return preference(servers, key)[0]


MEASURES = (
    Measure("next_server", "Which server gets the next request?", "node", next_server),
    Measure(
        "waiting",
        "How many requests wait in the queue of the first server?",
        "number",
        waiting,
        unit="requests",
    ),
    Measure(
        "lost_requests",
        "How many requests does the balancer still send to the stopped server?",
        "number",
        lost_requests,
        unit="requests",
    ),
    Measure(
        "moved_clients",
        "How many clients get another server, if the last server is removed?",
        "number",
        moved_clients,
        unit="clients",
    ),
    Measure("which_move", "Which clients get another server?", "set", ask_which(moved_clients)),
)
