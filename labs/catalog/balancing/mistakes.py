"""Feedback for the likely wrong predictions about a load balancer."""

from collections.abc import Mapping, Sequence

from labs.catalog.balancing.givens import sent
from labs.engine.events import MessageEvent
from labs.engine.measures import Mistakes, Moment
from labs.parts.balancing import algorithms


def explain_next_server(rule: str, backends: Mapping[str, algorithms.Backend]) -> Mistakes:
    for server, backend in backends.items():
        if rule == algorithms.ROUND_ROBIN:
            yield (
                server,
                f"It is not the turn of {server}. Round robin ignores load and speed, and goes on "
                "from the server that got the last request.",
            )
        elif rule == algorithms.LEAST_CONNECTIONS:
            yield (
                server,
                f"Another server has fewer open requests than {server}, and least connections "
                "looks at nothing else.",
            )
        else:
            yield (
                server,
                f"Counting the new request, the response time of {server} is multiplied by "
                f"{backend.under_way + 1}. Another server's product is smaller.",
            )


def explain_waiting(arrived: int, served: int) -> Mistakes:
    yield arrived - served, "That includes the request that the server is working on."
    yield (
        arrived,
        "That is every request that came, but a request leaves the queue when its work begins.",
    )
    yield served, "That is how many requests are done."
    yield 0, "A request cannot begin until the one before it is done, so the delays add up."


def explain_lost_requests(
    moment: Moment, lost: Sequence[MessageEvent], since_us: int, until_us: int
) -> Mistakes:
    parameters = moment.simulation.parameters
    yield 0, "The load balancer does not see the stop. It learns of it only from its health checks."
    first_failure_us = until_us - 1000 * parameters["check_ms"]
    second_check_us = until_us - 1000 * parameters["check_timeout_ms"]
    yield (
        sum(request.t_us < first_failure_us for request in lost),
        "That counts until the first failed check, but it takes two to eject a server.",
    )
    yield (
        sum(request.t_us < second_check_us for request in lost),
        "That counts until the second check is sent, but it fails only after its timeout.",
    )
    yield (
        sum(since_us <= request.t_us < until_us for request in sent(moment)),
        "That counts the requests to all servers, but the stopped one gets only its share.",
    )


def explain_moves(
    rule: str, servers: Sequence[str], before: Mapping[str, str], after: Mapping[str, str]
) -> Mistakes:
    for client, server in before.items():
        if server == servers[-1]:
            reason = "which is the server that is removed"
        elif rule == algorithms.BY_ADDRESS:
            reason = (
                f"and its number divided by {len(servers) - 1} leaves the remainder "
                f"{servers.index(after[client])}, which means {after[client]}. The new divisor "
                "applies to every client"
            )
        else:
            reason = "which stays, so consistent hashing has no reason to move it"
        yield client, f"The client {client} was on {server}, {reason}."
