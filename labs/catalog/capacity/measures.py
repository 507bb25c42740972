"""What can be asked of a run, and what is shown for it.

Two questions need a busy run: Little's law, and the box that gives first. Two need a small one, in
which every request is shown.
"""

from labs.catalog.capacity import mistakes
from labs.catalog.capacity.service import BOXES, SERVICE
from labs.engine.diagrams import Timeline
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
    milliseconds,
    number_rows,
    seconds,
)
from labs.engine.metrics import percentile
from labs.parts.access import get_node
from labs.parts.messages import Reply, Request
from labs.parts.servers.elastic import LAW_LOOKS, Elastic, Look
from labs.parts.servers.server import LOOK_US

REQUESTS = (6, 20)  # so many are enough to think about, and not too many
CLOSE_US = 10_000  # what lies closer together could have come in the other order
BUSY = "Not every request is shown: let there be fewer than 16 per second."
SPAN_US = LAW_LOOKS * LOOK_US
FEW = 200  # with fewer requests in five seconds a mean says little


def box(moment: Moment, id: str) -> Elastic:
    return get_node(moment.simulation, id, Elastic)


def lately(moment: Moment, id: str) -> Look:
    """What a box counted in the last five seconds, as sums."""
    looks = box(moment, id).memory.lately
    if len(looks) < LAW_LOOKS:
        raise Unclear("Less than five seconds have passed.")
    return Look(*(sum(getattr(look, name) for look in looks) for name in Look.__struct_fields__))


# Measures


def inside(moment: Moment) -> Measured:
    """The mean number of requests in the service, counted over the time."""
    counted = lately(moment, SERVICE)
    if counted.left < FEW:
        raise Unclear("Too few requests came.")
    mean = counted.inside_us / SPAN_US
    # a mean of those who left says little while the number inside changes
    if abs(counted.stayed_us / SPAN_US - mean) > 0.6:
        raise Unclear("The number of requests inside is changing.")
    per_s, stayed_ms = counted.left * 1_000_000 / SPAN_US, counted.stayed_us / counted.left / 1000
    return Measured(
        value=str(round(mean)),
        why=f"{per_s:.0f} requests per second, each of which stayed {stayed_ms:.0f} ms: counted "
        f"over the time, {mean:.1f} of them were inside.",
        mistakes=tuple(mistakes.explain_inside(per_s, stayed_ms)),
    )


def gives_first(moment: Moment) -> Measured:
    """The box of whose workers the largest share was taken. The pool and the service also wait for
    others, so their workers are taken for longer than they work.
    """
    shares = {id: lately(moment, id).taken_us / len(box(moment, id).workers()) for id in BOXES}
    first, second = sorted(shares, key=lambda id: -shares[id])[:2]
    if shares[first] < 1.2 * shares[second] or shares[first] > 0.97 * SPAN_US:
        raise Unclear(
            "Two components have about the same utilisation, or one is saturated already."
        )
    return Measured(
        value=first,
        why=f"{shares[first] * 100 / SPAN_US:.0f} % of the workers of {first} were taken, and "
        f"{shares[second] * 100 / SPAN_US:.0f} % of those of {second}.",
        options=BOXES,
        mistakes=tuple(mistakes.explain_saturation(shares, SPAN_US)),
    )


def few(count: int) -> None:
    if not REQUESTS[0] <= count <= REQUESTS[1]:
        raise Unclear(f"{count} requests are too few or too many to think about.")


def ended(moment: Moment) -> list[tuple[OperationEvent, OperationEvent]]:
    """Every request so far with its answer, in the order in which they were asked."""
    if moment.simulation.flows is not None:
        raise Unclear(BUSY)
    begun: dict[int, OperationEvent] = {}
    found: dict[int, OperationEvent] = {}
    for event in moment.events:
        if isinstance(event, OperationEvent):
            (begun if event.type == "invoke" else found)[event.operation] = event
    if len(begun) > len(found) or any(event.type != "ok" for event in found.values()):
        raise Unclear("A request is still under way, or failed.")
    few(len(begun))
    return [(event, found[id]) for id, event in begun.items()]


def times_ms(moment: Moment) -> list[int]:
    """Rounded, as the table shows them."""
    return [round((end.t_us - begin.t_us) / 1000) for begin, end in ended(moment)]


def median(moment: Moment) -> Measured:
    """The p50 by nearest rank, as in the charts."""
    times = sorted(times_ms(moment))
    found = percentile(times, 50)
    return Measured(
        value=str(found),
        why=f"In order: {listed([str(one) for one in times])} ms. Number {-(-len(times) // 2)} of "
        f"{len(times)} is the median.",
    )


def arrived(moment: Moment) -> dict[int, int]:
    """Request -> when it reached the service, in this order."""
    if moment.simulation.flows is not None:
        raise Unclear(BUSY)
    found = {
        event.body.trace: event.arrives_us
        for event in moment.events
        if isinstance(event, MessageEvent)
        and isinstance(event.body, Request)
        and event.dst == SERVICE
        and event.arrives_us < moment.at_us
    }
    few(len(found))
    return found


def waited(moment: Moment) -> Measured:
    """How many requests found all workers of the service busy."""
    p, came_us = moment.simulation.parameters, arrived(moment)
    if p["images_percent"] != 100 or p["pages_percent"] or p["orders_percent"]:
        raise Unclear("Some requests need other components too.")
    if p["shape"] != "fixed":
        raise Unclear("The times of the requests differ.")
    late = {job.request.trace for job in box(moment, SERVICE).memory.jobs.values() if job.waited_us}
    late |= {box(moment, SERVICE).memory.jobs[id].request.trace for id in queue(moment)}
    for event in moment.events:
        if isinstance(event, MessageEvent) and isinstance(event.body, Reply):
            if any(abs(at_us - event.t_us) < CLOSE_US for at_us in came_us.values()):
                raise Unclear("A request came at the very moment at which a worker became free.")
            if event.body.waited_us:
                late.add(event.body.trace)
    numbers = [str(number) for number, trace in enumerate(came_us, 1) if trace in late]
    return Measured(
        value=str(len(late)),
        why=f"These had to wait: {listed(numbers)}." if late else "No request had to wait.",
        options=number_rows(came_us),
        rows=tuple(numbers),
        mistakes=tuple(mistakes.explain_waits(moment, came_us, late)),
    )


def queue(moment: Moment) -> list[int]:
    """The jobs that wait for a worker of the service now."""
    return box(moment, SERVICE).memory.station.queue


# Givens


def rates(moment: Moment) -> Table:
    """Requests a second and the time of each, at every box."""
    rows = []
    for id in BOXES:
        counted = lately(moment, id)
        if counted.left:
            rows.append(
                (
                    id,
                    f"{counted.left * 1_000_000 / SPAN_US:.0f}",
                    f"{milliseconds(counted.held_us // counted.left)} ms",
                    str(len(box(moment, id).workers())),
                )
            )
    return Table(
        title=f"The components from {seconds(moment.at_us - SPAN_US)} on, for five seconds",
        columns=("Component", "Requests per second", "Each takes a worker for", "Workers"),
        rows=tuple(rows),
    )


def service(moment: Moment) -> Table:
    """What is needed for Little's law."""
    counted = lately(moment, SERVICE)
    if not counted.left:
        raise Unclear("Nothing was served.")
    return Table(
        title="The service over five seconds",
        columns=("Requests per second", "Mean time in the service"),
        rows=(
            (
                f"{counted.left * 1_000_000 / SPAN_US:.0f}",
                f"{milliseconds(counted.stayed_us // counted.left)} ms",
            ),
        ),
    )


def times(moment: Moment) -> Table:
    return Table(
        title="How long each request took",
        columns=("Request", "Time"),
        rows=tuple((str(number), f"{ms} ms") for number, ms in enumerate(times_ms(moment), 1)),
    )


def arrivals(moment: Moment) -> Table:
    return Table(
        title="When the requests reached the service",
        columns=("Request", "At"),
        rows=tuple(
            (str(number), seconds(at_us))
            for number, at_us in enumerate(arrived(moment).values(), 1)
        ),
        diagram=Timeline(at=1),
    )


MEASURES = (
    Measure(
        "inside",
        "How many requests are inside the service on average?",
        "number",
        inside,
        unit="requests",
    ),
    Measure(
        "gives_first", "Which component saturates first if the load grows?", "choice", gives_first
    ),
    Measure("median", "How long does the median request take?", "number", median, unit="ms"),
    Measure(
        "waited",
        "How many of these requests have to wait for a worker?",
        "number",
        waited,
        unit="requests",
    ),
    Measure("which_wait", "Which requests have to wait?", "set", ask_which(waited)),
)
GIVENS = (
    Given("boxes", "Load and workers of each component", rates),
    Given("service", "Rate and mean time of the service", service),
    Given("times", "The time of each request", times),
    Given("arrivals", "When requests reached the service", arrivals),
)
