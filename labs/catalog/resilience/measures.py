"""What can be asked of a quiet run, one whose every request is shown, and what is shown for it."""

from collections.abc import Iterator

from labs.catalog.resilience import mistakes
from labs.catalog.resilience.services import DATABASE, QUIET_PER_S
from labs.engine.diagrams import Tiles, Timeline
from labs.engine.events import MessageEvent, OperationEvent
from labs.engine.measures import (
    Given,
    Measure,
    Measured,
    Moment,
    Table,
    Unclear,
    ask_which,
    listed,
    number_rows,
    seconds,
)
from labs.parts.calls.rpc_client import Call
from labs.parts.messages import OK, Reply, Request
from labs.parts.servers.server import Server

REQUESTS = (4, 24)  # so many are enough to think about, and not too many
CLOSE_US = 60_000  # what lies closer to a border than this could fall on either side of it
ASKS = "catalog"  # whose breaker is looked at


def operations(moment: Moment) -> dict[int, tuple[OperationEvent, OperationEvent | None]]:
    """Every request of people so far, with how it ended, by its id."""
    if moment.simulation.flows is not None:
        raise Unclear(f"Not every request is shown: let there be {QUIET_PER_S} per second at most.")
    found: dict[int, tuple[OperationEvent, OperationEvent | None]] = {}
    for event in moment.events:
        if isinstance(event, OperationEvent):
            begun = found[event.operation][0] if event.operation in found else event
            found[event.operation] = (begun, None if event.type == "invoke" else event)
    return found


def few(count: int) -> None:
    low, high = REQUESTS
    if not low <= count <= high:
        raise Unclear(f"{count} requests are too few or too many to think about.")


def messages(moment: Moment, kind: type, src: str, dst: str) -> Iterator[MessageEvent]:
    return (
        event
        for event in moment.events
        if isinstance(event, MessageEvent)
        and isinstance(event.body, kind)
        and src in ("", event.src)
        and event.dst == dst
    )


# Measures


def database_requests(moment: Moment) -> Measured:
    """For the newest request of people that has ended."""
    begun, ended = newest(moment)
    if any("in time" in event.body.why for event in messages(moment, Reply, "", "front")):
        raise Unclear("A timeout ended before all attempts were made.")
    by_service: dict[str, int] = {}
    for event in messages(moment, Request, "", DATABASE):
        if event.body.trace == begun.operation:
            by_service[event.src] = by_service.get(event.src, 0) + 1
    parts = [f"{count} from the {service}" for service, count in sorted(by_service.items())]
    return Measured(
        value=str(sum(by_service.values())),
        why=f"The {begun.f} led to {listed(parts)}, and ended as {ended.type}.",
        mistakes=tuple(mistakes.explain_database_requests(moment, by_service)),
    )


def newest(moment: Moment) -> tuple[OperationEvent, OperationEvent]:
    ended = [(begun, end) for begun, end in operations(moment).values() if end is not None]
    if not ended:
        raise Unclear("No request has ended yet.")
    return ended[-1]


def errors(moment: Moment) -> Measured:
    found = list(operations(moment).values())
    few(len(found))
    bad = []
    for number, (_, ended) in enumerate(found, 1):
        if ended is None:
            raise Unclear("A request is still under way.")
        if ended.type != "ok":
            bad.append(str(number))
    words = "No request" if not bad else f"{'Numbers' if len(bad) > 1 else 'Number'} {listed(bad)}"
    return Measured(
        value=str(len(bad)),
        why=f"{words} ended in an error.",
        options=number_rows(found),
        rows=tuple(bad),
        mistakes=tuple(mistakes.explain_errors([begun for begun, _ in found], bad)),
    )


def breaker_sent(moment: Moment) -> Measured:
    """Requests that the catalogue sent to a database that fails them all."""
    came, sent = arrived(moment), {}
    for event in messages(moment, Request, ASKS, DATABASE):
        sent[event.body.trace] = event.t_us
    if any(event.body.status == OK for event in messages(moment, Reply, DATABASE, ASKS)):
        raise Unclear("The database has answered a request.")
    policy = calls_of(moment, ASKS)[0].policy
    failures = policy.breaker_failures
    if not failures or policy.attempts_max > 1:
        raise Unclear("There must be a breaker, and no retries.")
    # the request that opens the breaker, and each probe: what comes while it is under way, or when
    # the breaker's time is over, may be sent or not
    decisive = [at_us for trace, at_us in came.items() if trace in sent][failures - 1 :]
    if len(decisive) < 2:
        raise Unclear("The breaker has not let a probe pass yet.")
    for since_us in decisive:
        for at_us in came.values():
            after_us = at_us - since_us
            if 0 < after_us < CLOSE_US or abs(after_us - policy.breaker_open_us) < CLOSE_US:
                raise Unclear("A request came at the very moment at which the breaker changed.")
    times = [seconds(at_us) for trace, at_us in came.items() if trace in sent]
    return Measured(
        value=str(len(sent)),
        why=f"It sent those that came at {listed(times)}.",
        options=number_rows(came),
        rows=tuple(str(number) for number, trace in enumerate(came, 1) if trace in sent),
        mistakes=tuple(mistakes.explain_breaker(came, sent, failures)),
    )


def count_sent_with_quick_failures(moment: Moment) -> Measured:
    """The breaker opens when a failure is back, which a student must take to be at once."""
    came = arrived(moment)
    for reply in messages(moment, Reply, DATABASE, ASKS):
        if reply.arrives_us - came[reply.body.trace] >= CLOSE_US:
            raise Unclear("A failure took long to come back.")
    return breaker_sent(moment)


def calls_of(moment: Moment, id: str) -> tuple[Call, ...]:
    node = moment.simulation.processes[id].node
    return node.calls() if isinstance(node, Server) else ()


# Givens


def arrived(moment: Moment) -> dict[int, int]:
    """When each request of people reached the catalogue."""
    operations(moment)
    came = {
        event.body.trace: event.arrives_us
        for event in messages(moment, Request, "", ASKS)
        if event.arrives_us < moment.at_us
    }
    few(len(came))
    return came


def arrivals(moment: Moment) -> Table:
    return Table(
        title="Requests that reach the catalogue",
        columns=("Number", "At"),
        rows=tuple(
            (str(number), seconds(at_us))
            for number, at_us in enumerate(arrived(moment).values(), 1)
        ),
        diagram=Timeline(at=1),
    )


def requests(moment: Moment) -> Table:
    found = operations(moment).values()
    few(len(found))
    return Table(
        title=f"The clients' requests until {seconds(moment.at_us)}",
        columns=("Number", "Request"),
        rows=tuple((str(number), begun.f) for number, (begun, _) in enumerate(found, 1)),
        diagram=Tiles(text="{1}", colour=1),
    )


def newest_request(moment: Moment) -> Table:
    begun, _ = newest(moment)
    return Table(
        title="The request", columns=("Request", "At"), rows=((begun.f, seconds(begun.t_us)),)
    )


def call_graph(moment: Moment) -> Table:
    rows = []
    for id in moment.simulation.servers:
        for call in calls_of(moment, id):
            when = "first" if call.stage == 0 else "when the others have answered"
            need = "can do without" if call.optional else "needs"
            rows.append((id, " and ".join(call.kinds) or "all", need, call.servers[0], when))
    return Table(
        title="The call graph",
        columns=("Service", "For", "", "Other service", "Asked"),
        rows=tuple(rows),
    )


MEASURES = (
    Measure(
        "database_requests",
        "How many requests reach the database for this request?",
        "number",
        database_requests,
        unit="requests",
    ),
    Measure(
        "errors", "How many of these requests end in an error?", "number", errors, unit="requests"
    ),
    Measure(
        "breaker_sent",
        "How many requests does the catalogue send to the database?",
        "number",
        breaker_sent,
        unit="requests",
    ),
    Measure("which_fail", "Which requests end in an error?", "set", ask_which(errors)),
    Measure(
        "which_sent",
        "Which requests does the catalogue send on?",
        "set",
        ask_which(count_sent_with_quick_failures),
    ),
)
GIVENS = (
    Given("call_graph", "The call graph", call_graph, at=False),
    Given("requests", "The clients' requests", requests),
    Given("newest_request", "The newest request that has ended", newest_request),
    Given("arrivals", "When requests reached the catalogue", arrivals),
)
