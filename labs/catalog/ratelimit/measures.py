"""What can be asked of a small run, one whose every request is shown, and what is shown for it."""

from collections.abc import Iterator
from copy import deepcopy

from msgspec.structs import replace

from labs.catalog.ratelimit import mistakes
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
    number_rows,
    seconds,
)
from labs.parts.messages import Request
from labs.parts.rate_limits.gateway import Gateway
from labs.parts.rate_limits.invariants import find_gateways
from labs.parts.rate_limits.keys import ALL, EVERYBODY
from labs.parts.rate_limits.limiter import (
    BUCKETS,
    CONCURRENCY,
    FIXED_WINDOW,
    NO,
    SLIDING_WINDOW,
    TOKEN_BUCKET,
    Count,
    Limit,
    admit,
    count_used,
)
from labs.parts.rate_limits.peak_window import PeakWindow

REQUESTS = (6, 20)  # so many are enough to think about, and not too many
CLOSE_US = 20_000  # what lies closer to a border than this could fall on either side of it


def only_gateway(moment: Moment) -> Gateway:
    if moment.simulation.flows is not None:
        raise Unclear("Not every request is shown: let there be fewer than ten per second.")
    found = list(find_gateways(moment.simulation).values())
    rules = found[0].rules()
    if len(found) != 1 or rules.by != EVERYBODY or rules.limit.rule == CONCURRENCY:
        raise Unclear("A question needs one gateway, one count for everybody, and a window.")
    return found[0]


def arrived(moment: Moment) -> list[tuple[int, int]]:
    """Every request that reached the gateway: when, and its operation. Raises Unclear where the
    decisions hang on a few milliseconds.
    """
    limit = only_gateway(moment).rules().limit
    found = [
        (event.arrives_us, event.body.trace)
        for event in moment.events
        if isinstance(event, MessageEvent)
        and event.dst == "gateway"
        and isinstance(event.body, Request)
    ]
    low, high = REQUESTS
    if not low <= len(found) <= high:
        raise Unclear(f"{len(found)} requests are too few or too many to think about.")
    times_us = [at_us for at_us, _ in found]
    if len({tuple(decided(*other)) for other in nearly(times_us, limit)}) > 1:
        raise Unclear("A request came at the very moment in which there was room again.")
    return found


def nearly(times_us: list[int], limit: Limit) -> Iterator[tuple[list[int], Limit]]:
    """The same requests a little earlier and later, and with a slightly other window."""
    for off_us in (-CLOSE_US, 0, CLOSE_US):
        yield [max(0, at_us + off_us) for at_us in times_us], limit
        yield times_us, replace(limit, window_us=limit.window_us + off_us)


def decided(times_us: list[int], limit: Limit) -> Iterator[bool]:
    count = Count()
    return (admit(limit, count, at_us) != NO for at_us in times_us)


def outcomes(moment: Moment) -> list[tuple[int, bool]]:
    """When each request reached the gateway, and whether it passed."""
    found = arrived(moment)
    ended = {
        event.operation: event.type == "ok"
        for event in moment.events
        if isinstance(event, OperationEvent) and event.type != "invoke"
    }
    if any(operation not in ended for _, operation in found):
        raise Unclear("A request is still under way.")
    return [(at_us, ended[operation]) for at_us, operation in found]


# Measures


def refused(moment: Moment) -> Measured:
    numbers = [str(number) for number, (_, ok) in enumerate(outcomes(moment), 1) if not ok]
    if not numbers:
        raise Unclear("Every request passed.")
    word = "numbers" if len(numbers) > 1 else "number"
    return Measured(
        value=str(len(numbers)),
        why=f"Refused: {word} {listed(numbers)}.",
        options=number_rows(arrived(moment)),
        rows=tuple(numbers),
        mistakes=tuple(
            mistakes.explain_refused(only_gateway(moment).rules().limit, outcomes(moment))
        ),
    )


def left(moment: Moment) -> Measured:
    """How many requests could pass at once at this moment."""
    gateway, _ = only_gateway(moment), arrived(moment)
    limit, count = gateway.rules().limit, gateway.memory.counts.get(ALL, Count())
    taken = {
        count_used(limit, deepcopy(count), moment.at_us + off_us)
        for off_us in (0, CLOSE_US, 2 * CLOSE_US)
    }
    if len(taken) > 1:
        raise Unclear("Room becomes free at this very moment.")
    room = limit.capacity - min(taken)
    what = "tokens are in the bucket" if limit.rule == TOKEN_BUCKET else "requests still have room"
    return Measured(value=str(room), why=f"At {seconds(moment.at_us)} {room} {what}.")


def busiest(moment: Moment) -> Measured:
    window_us, found = only_gateway(moment).rules().limit.window_us, []
    passed_us = [at_us for at_us, ok in outcomes(moment) if ok]
    for span_us in (window_us - CLOSE_US, window_us, window_us + CLOSE_US):
        busy = PeakWindow()
        for at_us in passed_us:
            busy.add(ALL, at_us, span_us)
        found.append(busy.most)
    if len(set(found)) > 1:
        raise Unclear("Two requests lie almost exactly one window apart.")
    windows = ([at for at in passed_us if 0 <= at - from_us < window_us] for from_us in passed_us)
    times = "".join(f", at {seconds(at_us)}" for at_us in max(windows, key=len, default=[]))
    return Measured(
        value=str(found[0]),
        why=f"{found[0]} requests passed within {window_us / 1e6:g} s{times}.",
        mistakes=tuple(
            mistakes.explain_busiest(only_gateway(moment).rules().limit, outcomes(moment), found[0])
        ),
    )


# Givens


def arrivals(moment: Moment) -> Table:
    rows = tuple((str(n), seconds(at_us)) for n, (at_us, _) in enumerate(arrived(moment), 1))
    return Table(
        title="The requests that reach the gateway",
        columns=("Number", "At"),
        rows=rows,
        diagram=Timeline(at=1),
    )


def rule(moment: Moment) -> Table:
    limit = only_gateway(moment).rules().limit
    window = f"{limit.window_us / 1e6:g} s"
    if limit.rule in BUCKETS:
        rows = [
            ("Tokens in the bucket at 0 s", str(limit.burst)),
            ("Capacity of the bucket", f"{limit.burst} tokens"),
            ("New tokens", f"{limit.requests} in {window}, at an even pace"),
        ]
    else:
        rows = [("Limit", f"{limit.requests} requests in {window}")]
        if limit.rule == FIXED_WINDOW:
            rows.append(
                ("Windows begin at", f"0 s, {window}, {2 * limit.window_us / 1e6:g} s, ...")
            )
    name = {FIXED_WINDOW: "Fixed window", SLIDING_WINDOW: "Sliding window"}.get(
        limit.rule, "Bucket"
    )
    return Table(
        title=f"The algorithm: {name.lower()}", columns=("What", "Value"), rows=tuple(rows)
    )


MEASURES = (
    Measure(
        "refused", "How many of these requests are refused?", "number", refused, unit="requests"
    ),
    Measure("left", "How many requests could pass at once now?", "number", left, unit="requests"),
    Measure(
        "busiest",
        "How many requests pass in the busiest window, wherever it begins?",
        "number",
        busiest,
        unit="requests",
    ),
    Measure("which_refused", "Which requests are refused?", "set", ask_which(refused)),
)
GIVENS = (
    Given("arrivals", "When each request reaches the gateway", arrivals),
    Given("rule", "The algorithm and its limit", rule),
)
