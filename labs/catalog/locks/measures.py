"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.locks import messages as m
from labs.catalog.locks import mistakes
from labs.catalog.locks.cluster import store_of
from labs.catalog.locks.shop import FIRST_LOCK_SERVER, STORE, WORKERS
from labs.engine.diagrams import Tiles, Timeline
from labs.engine.events import MessageEvent, TimerEvent
from labs.engine.measures import NONE, Given, Measure, Measured, Moment, Table, Unclear, listed

CLOSE_MS = 100  # nearer than this, the jitter of the links decides
ROWS_MAX = 16


def first_buyers(moment: Moment) -> list[str]:
    sales = moment.notes("sold", "oversold")
    return [one.fields["worker"] for one in sales if one.fields["jacket"] == 1]


def starts_ms(moment: Moment) -> dict[str, int]:
    """When each worker begins its first job."""
    found: dict[str, int] = {}
    for event in moment.events:
        if isinstance(event, TimerEvent) and event.name == "begin" and event.due_us:
            found.setdefault(event.node, event.due_us // 1000)
    if len(found) < moment.simulation.parameters["workers"]:
        raise Unclear("Not every worker has heard of the first round.")
    return dict(sorted(found.items()))


def second_request_ms(moment: Moment) -> int:
    """When Ana has had one answer and has worked. Unclear if somebody begins just then."""
    starts, parameters = starts_ms(moment), moment.simulation.parameters
    at_ms: int = starts[WORKERS[0]] + 2 * parameters["latency_ms"] + parameters["work_ms"]
    if any(abs(start - at_ms) < CLOSE_MS for start in starts.values()):
        raise Unclear("Two requests arrive at nearly the same moment.")
    return at_ms


def arrivals(moment: Moment, node: str) -> list[MessageEvent]:
    sent = [one for one in moment.events if isinstance(one, MessageEvent) and one.dst == node]
    come = [one for one in sent if one.fate == "delivered" and one.arrives_us < moment.at_us]
    if len(come) > ROWS_MAX:
        raise Unclear(f"More than {ROWS_MAX} messages reached {node}; choose an earlier moment.")
    return sorted(come, key=lambda one: one.arrives_us)


def buyers(moment: Moment) -> Measured:
    names = first_buyers(moment)
    why = f"Jacket 1 went to {listed(names)}."
    if not store_of(moment.simulation).follows("locking"):
        why += (
            f" Ana sent her write at about {second_request_ms(moment)} ms. Every read that was "
            "sent before that found 1 left."
        )
    return Measured(
        value=str(len(names)),
        why=why,
        rows=tuple(names),
        mistakes=tuple(mistakes.explain_buyers(moment, len(names))),
    )


def buyer(moment: Moment) -> Measured:
    names = first_buyers(moment)
    if len(names) > 1:
        raise Unclear("Jacket 1 was sold twice.")
    why = f"The store accepted the write of {listed(names)}."
    for note in moment.notes("fenced"):
        why += " It refused {worker}'s token {token}, as it had seen {highest}.".format(
            **note.fields
        )
    options = (*store_of(moment.simulation).config.jobs, NONE)
    return Measured(
        value=names[0] if names else NONE,
        why=why,
        options=options,
        mistakes=tuple(mistakes.explain_buyer(moment, options)),
    )


def lease_end(moment: Moment) -> Measured:
    ended = [one for one in moment.notes("expired") if one.node == FIRST_LOCK_SERVER]
    if not ended:
        raise Unclear("No lease has ended.")
    end_ms, lease_ms = ended[0].t_us // 1000, store_of(moment.simulation).lease_us // 1000
    return Measured(
        value=str(end_ms),
        why=f"{ended[0].fields['worker']}'s lease was last granted or renewed at "
        f"{end_ms - lease_ms} ms, and lasted {lease_ms} ms from then.",
        mistakes=tuple(mistakes.explain_lease_end(moment, ended[0], lease_ms)),
    )


def deadlock(moment: Moment) -> Measured:
    return Measured(
        value="yes" if moment.notes("circle") else "no",
        why=f"Ana asked for her second lock at about {second_request_ms(moment)} ms. Ben asked for "
        f"his first at {starts_ms(moment)[WORKERS[1]]} ms.",
        options=("yes", "no"),
        mistakes=tuple(mistakes.explain_deadlock()),
    )


def show_starts(moment: Moment) -> Table:
    rows = tuple((worker, str(at_ms)) for worker, at_ms in starts_ms(moment).items())
    return Table(
        title="First requests",
        columns=("Worker", "Sent at (ms)"),
        rows=rows,
        diagram=Timeline(at=1, colour=0),
    )


def show_lock_requests(moment: Moment) -> Table:
    rows = tuple(
        (str(one.arrives_us // 1000), one.src, type(one.body).__name__.lower())
        for one in arrivals(moment, FIRST_LOCK_SERVER)
    )
    return Table(
        title="What reaches lock server 1",
        columns=("At (ms)", "From", "Request"),
        rows=rows,
        diagram=Timeline(at=0, label="{1}", note="{2}", colour=1),
    )


def show_store_requests(moment: Moment) -> Table:
    rows = tuple(
        (
            one.src,
            "read" if isinstance(one.body, m.Read) else "write",
            ", ".join(map(str, one.body.tokens or (NONE,))),
        )
        for one in arrivals(moment, STORE)
    )
    return Table(
        title="What reaches the store, in this order",
        columns=("From", "Request", "Token"),
        rows=rows,
        diagram=Tiles(text="{1}", note="token {2}", colour=0),
    )


MEASURES = (
    Measure("buyers", "How many buyers get jacket 1?", "number", buyers),
    Measure("buyer", "Who gets jacket 1?", "node", buyer),
    Measure("lease_end", "When does the first lease expire?", "number", lease_end, unit="ms"),
    Measure("deadlock", "Do the workers deadlock?", "choice", deadlock),
)
GIVENS = (
    Given("starts", "When each worker begins", show_starts),
    Given("lock_requests", "What reaches lock server 1", show_lock_requests),
    Given("store_requests", "What reaches the store", show_store_requests),
)
