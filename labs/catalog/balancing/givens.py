"""What a small run can show, so that the answer to a question can be reasoned out."""

from labs.catalog.balancing.lanes import balancers
from labs.engine.diagrams import Bars, Tiles, Timeline
from labs.engine.events import FaultEvent, MessageEvent
from labs.engine.measures import Given, Moment, Table, Unclear, milliseconds, seconds
from labs.engine.process import DOWN
from labs.engine.rng import seed_of
from labs.parts.access import get_node
from labs.parts.balancing import algorithms
from labs.parts.balancing.balancer import Balancer
from labs.parts.messages import Request
from labs.parts.servers.server import Server

REQUESTS = (4, 16)  # so many are enough to think about, and not too many
NUMBERS = 12  # divisible by 2, 3 and 4 servers


def only_balancer(moment: Moment) -> Balancer:
    if moment.simulation.flows is not None:
        raise Unclear("Not every request is shown: let there be fewer than 20 per second.")
    found = balancers(moment.simulation)
    if len(found) != 1:
        raise Unclear("There is more than one balancer.")
    return found[0][1]


def sent(moment: Moment, server: str = "", since_us: int = 0) -> list[MessageEvent]:
    """The requests that the balancer passed on, in order."""
    servers = only_balancer(moment).calls()[0].servers
    return [
        event
        for event in moment.events
        if isinstance(event, MessageEvent)
        and isinstance(event.body, Request)
        and event.dst in ((server,) if server else servers)
        and event.t_us >= since_us
    ]


def few(count: int) -> None:
    low, high = REQUESTS
    if not low <= count <= high:
        raise Unclear(f"{count} requests are too few or too many to think about.")


def first_server(moment: Moment) -> Server:
    only_balancer(moment)
    return get_node(moment.simulation, "s1", Server)


def stopped(moment: Moment) -> tuple[str, int]:
    """The server that has stopped, and when."""
    down = [
        id for id in moment.simulation.servers if moment.simulation.processes[id].status == DOWN
    ]
    at_us = [event.t_us for event in moment.events if isinstance(event, FaultEvent)]
    if len(down) != 1 or len(at_us) != 1:
        raise Unclear("One server should have stopped.")
    return down[0], at_us[0]


def known_clients(moment: Moment) -> dict[str, str]:
    """Each client that asked until now, with its server."""
    call = only_balancer(moment).calls()[0]
    if call.rule not in (algorithms.BY_ADDRESS, algorithms.BY_HASH) or NUMBERS % len(call.servers):
        raise Unclear("The algorithm does not choose by the client.")
    found = {event.body.key: event.dst for event in sent(moment)}
    few(len(found))
    return dict(sorted(found.items(), key=lambda item: int(item[0][1:])))


def servers_now(moment: Moment) -> Table:
    backends = only_balancer(moment).memory.targets[0].backends
    requests = sent(moment)
    if not requests or not all(backend.recent_us for backend in backends.values()):
        raise Unclear("A server has not answered yet.")
    rows = tuple(
        (
            name,
            str(backend.under_way),
            f"{round(backend.recent_us / 1000)} ms",
            "yes" if name == requests[-1].dst else "",
        )
        for name, backend in backends.items()
    )
    return Table(
        title=f"What the balancer knows at {seconds(moment.at_us)}. "
        f"The last request went to {requests[-1].dst}",
        columns=("Server", "Open requests", "Response time lately", "Got the last request"),
        rows=rows,
        diagram=Bars(value=1, note="response time {2}"),
    )


def arrivals(moment: Moment) -> Table:
    """When requests reached the first server."""
    requests = sent(moment, "s1")
    few(len(requests))
    work_ms = milliseconds(first_server(moment).config.service_us)
    return Table(
        title=f"Requests at s1, which needs {work_ms} ms for each",
        columns=("Number", "Arrives at"),
        rows=tuple((str(i), seconds(event.arrives_us)) for i, event in enumerate(requests, 1)),
        diagram=Timeline(at=1),
    )


def after_stop(moment: Moment) -> Table:
    """All requests from the last one before the stop on. Only that one's server is told."""
    server, since_us = stopped(moment)
    requests = sent(moment)
    first = max((i for i, event in enumerate(requests) if event.t_us < since_us), default=-1)
    if first < 0:
        raise Unclear("Nothing was sent before the stop.")
    shown = requests[first:]
    few(len(shown))
    return Table(
        title=f"Requests at the balancer. {server} stops at {seconds(since_us)}",
        columns=("At", "Goes to"),
        rows=tuple(
            (seconds(event.t_us), event.dst if i == 0 else "?") for i, event in enumerate(shown)
        ),
        diagram=Timeline(at=0, label="to {1}", colour=1),
    )


def clients(moment: Moment) -> Table:
    found = known_clients(moment)
    return Table(
        title="The clients, the numbers that their addresses give, and their servers",
        columns=("Client", "Number", "Server"),
        rows=tuple((key, str(seed_of(key) % NUMBERS), server) for key, server in found.items()),
        diagram=Tiles(text="{1}", note="on {2}", colour=2),
    )


GIVENS = (
    Given("servers_now", "What the balancer knows of its servers", servers_now),
    Given("arrivals", "Requests that reach the first server", arrivals),
    Given("after_stop", "Requests around the stop of a server", after_stop),
    Given("clients", "Clients, their numbers and their servers", clients),
)
