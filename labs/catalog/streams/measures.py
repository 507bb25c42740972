"""What questions can ask of a run, and the tables from which a student can work it out."""

from typing import Any

from labs.catalog.streams import mistakes
from labs.catalog.streams.audit import logged
from labs.catalog.streams.ledger import TODAY, Ledger
from labs.catalog.streams.messages import ACCOUNTS, STREAM, TOTALS
from labs.catalog.streams.stream import COUNTED
from labs.catalog.streams.windows import in_seconds
from labs.engine.diagrams import Timeline
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed
from labs.engine.process import UP

OVERLAP = 3  # events that are shown although the snapshot contains them


def reader(moment: Moment, id: str) -> Any:
    process = moment.simulation.processes.get(id)
    if process is None or process.status != UP:
        raise Unclear(f"The node {id} does not run at this moment.")
    return process.node


def saved_and_current(moment: Moment) -> tuple[Ledger, Ledger]:
    node = reader(moment, TOTALS)
    return node.restore(node.memory.ledger.position), node.memory.ledger


def newest_snapshot(moment: Moment) -> Table:
    saved, _ = saved_and_current(moment)
    return Table(
        title="The newest snapshot",
        columns=("After event", *(f"{account} (€)" for account in ACCOUNTS)),
        rows=(tuple(map(str, (saved.position, *saved.balances))),),
    )


def recent_events(moment: Moment) -> Table:
    """The table begins before the snapshot: the student must find where the replay starts."""
    saved, current = saved_and_current(moment)
    after = max(0, saved.position - OVERLAP)
    events = enumerate(logged(moment.simulation)[after : current.position], after + 1)
    return Table(
        title="The newest events",
        columns=("Event", "Account", "Kind", "Amount (€)", "Fee (€)"),
        rows=tuple(
            (str(at), one.account, one.kind, str(one.amount), str(one.fee)) for at, one in events
        ),
    )


def arrivals(moment: Moment) -> Table:
    read = logged(moment.simulation)[TODAY : reader(moment, STREAM).disk.position]
    return Table(
        title="The payments, in the order in which the stream got them",
        columns=("Arrival", "Phone", "Happened at second"),
        rows=tuple(
            (str(at), one.account, in_seconds(one.happened_ms)) for at, one in enumerate(read, 1)
        ),
        diagram=Timeline(at=2, note="{1}", colour=1),
    )


def balance(moment: Moment) -> Measured:
    saved, current = saved_and_current(moment)
    before, now = saved.balances[0], current.balances[0]
    if before == now:
        raise Unclear("The snapshot already shows the answer.")
    return Measured(
        value=str(now),
        why=f"The snapshot has {before} € after event {saved.position}. Ana's later events "
        f"change this by {now - before:+} €.",
        mistakes=tuple(mistakes.explain_balance(moment, saved, current, OVERLAP)),
    )


def watermark(moment: Moment) -> Measured:
    disk = reader(moment, STREAM).disk
    newest_ms = max(disk.newest_ms)
    if disk.watermark_ms != newest_ms - disk.allowance_ms:
        raise Unclear("The watermark does not follow the newest event at this moment.")
    return Measured(
        value=in_seconds(disk.watermark_ms),
        why=f"The newest event time is {in_seconds(newest_ms)} s, and the allowance is "
        f"{in_seconds(disk.allowance_ms)} s.",
        mistakes=tuple(mistakes.explain_watermark(disk.arrivals, newest_ms, disk.allowance_ms)),
    )


def late_events(moment: Moment) -> Measured:
    disk = reader(moment, STREAM).disk
    times = [f"{in_seconds(ms)} s" for _, ms, fate in disk.arrivals if fate != COUNTED]
    which = f"what happened at {listed(times)}" if times else "none of the payments"
    return Measured(
        value=str(disk.late),
        why=f"The window was already closed for {which}.",
        mistakes=tuple(mistakes.explain_late(disk.arrivals, disk.late)),
    )


def first_result(moment: Moment) -> Measured:
    windows = reader(moment, STREAM).disk.windows
    if not windows or windows[0].start_ms or not windows[0].closed_ms:
        raise Unclear("No window that begins at second 0 has a result.")
    first = windows[0]
    return Measured(
        value=str(first.count),
        why=f"In {first.words()} the stream counted {first.count}, and dropped {first.dropped} "
        "that came after the watermark had reached its end.",
        mistakes=tuple(mistakes.explain_first_result(first.count, first.dropped)),
    )


MEASURES = (
    Measure("balance", "What is Ana's balance?", "number", balance, unit="€"),
    Measure("watermark", "Where is the watermark?", "number", watermark, unit="s"),
    Measure("late", "How many payments were late?", "number", late_events),
    Measure(
        "first-result",
        "How many payments does the stream count in its first window?",
        "number",
        first_result,
    ),
)
GIVENS = (
    Given("snapshot", "The newest snapshot", newest_snapshot),
    Given("events", "The newest events", recent_events),
    Given("arrivals", "The payments in the order of arrival", arrivals),
)
