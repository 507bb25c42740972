"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.clocks import mistakes
from labs.catalog.clocks.clock_invariants import server_of
from labs.catalog.clocks.node import Server
from labs.catalog.clocks.stamps import SERVERS, Stamps, before, relation, time_text, vector_text
from labs.catalog.clocks.versions import LAST_WRITE_WINS, TITLE, last_write
from labs.engine.diagrams import Diagram, SpaceTime, Timeline
from labs.engine.events import NoteEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear

ROWS_MAX = 16
ORDERS = ("A's event", "B's event", "neither: they are concurrent")


def server(moment: Moment, id: str) -> Server:
    return server_of(moment.simulation.processes[id])


def newest(moment: Moment, id: str) -> Stamps:
    stamps = server(moment, id).clocks
    if not stamps.count:
        raise Unclear(f"{id} has had no event yet.")
    return stamps


def stamped(moment: Moment) -> list[NoteEvent]:
    return [e for e in moment.events if isinstance(e, NoteEvent) and "event" in e.fields]


def table(
    title: str,
    columns: tuple[str, ...],
    rows: list[tuple[str, ...]],
    diagram: Diagram | None = None,
) -> Table:
    if not 0 < len(rows) <= ROWS_MAX:
        raise Unclear(f"“{title}” has {len(rows)} rows; expected 1 to {ROWS_MAX}.")
    return Table(title=title, columns=columns, rows=tuple(rows), diagram=diagram)


# Givens


def events(moment: Moment) -> Table:
    def deed(note: NoteEvent) -> str:
        cause = note.fields.get("cause")
        return f"receives the message of {cause}" if cause else "sends to both others"

    return table(
        "All events so far",
        ("Event", "Server", "What it does"),
        [(note.fields["event"], note.node, deed(note)) for note in stamped(moment)],
        diagram=SpaceTime(process=1, cause=2, colour=1),
    )


def vectors(moment: Moment) -> Table:
    return table(
        "The newest events",
        ("Server", "Vector clock"),
        [(id, vector_text(newest(moment, id).vector)) for id in SERVERS[:2]],
    )


def writes(moment: Moment) -> Table:
    return table(
        "All writes of the title",
        ("Server", "Title", "True time"),
        [
            (note.node, note.fields["value"], time_text(note.t_us // 1000))
            for note in stamped(moment)
            if note.fields.get("key") == TITLE
        ],
        diagram=Timeline(at=2, note="{1}", colour=0),
    )


def skews(moment: Moment) -> Table:
    if any(p.skew_us or p.gained_us or p.drift_ppm for p in moment.simulation.processes.values()):
        raise Unclear("A clock was changed during the run.")
    return table(
        "The wall clocks",
        ("Server", "Ahead by"),
        [(id, time_text(server(moment, id).config.ahead_ms)) for id in SERVERS],
    )


def arrival(moment: Moment) -> Table:
    previous, heard, now = last_arrival(moment)
    return table(
        "A message arrives at B",
        ("Clock", "Shows"),
        [
            ("B's hybrid clock before", str(previous.in_words()["hybrid"])),
            ("Hybrid timestamp of the message", str(heard.in_words()["hybrid"])),
            ("B's wall clock", time_text(now.wall_ms)),
        ],
    )


def last_arrival(moment: Moment) -> tuple[Stamps, Stamps, Stamps]:
    """B's clocks before its newest event, those of the message, and B's clocks after it."""
    b = server(moment, "B")
    if len(b.disk.history) < 2 or not b.memory.cause.heard.count:
        raise Unclear("B's newest event is its first, or it is not an arrival.")
    return b.disk.history[-2], b.memory.cause.heard, b.clocks


# Measures


def lamport(moment: Moment) -> Measured:
    times = ", ".join(f"{e.fields['event']} = {e.fields['lamport']}" for e in stamped(moment))
    return Measured(
        value=str(newest(moment, "C").lamport),
        why=f"The timestamps are {times}.",
        mistakes=tuple(mistakes.explain_lamport(stamped(moment), newest(moment, "C"))),
    )


def first(moment: Moment) -> Measured:
    a, b = newest(moment, "A"), newest(moment, "B")
    order = 0 if before(a.vector, b.vector) else 1 if before(b.vector, a.vector) else 2
    return Measured(
        value=ORDERS[order],
        options=ORDERS,
        why=f"{a.event} has {vector_text(a.vector)} and {b.event} has {vector_text(b.vector)}, "
        f"so {relation(a, b)}.",
        mistakes=tuple(mistakes.explain_order(a, b, ORDERS)),
    )


def winner(moment: Moment) -> Measured:
    a = server(moment, "A")
    held = tuple(version for id in SERVERS for version in server(moment, id).held(TITLE))
    if not held or (a.config.conflicts, a.lww_clock) != (LAST_WRITE_WINS, "wall"):
        raise Unclear("This needs a title, and last write wins by the wall clock.")
    best = last_write(held, a.lww_clock)
    return Measured(
        value=best.stamps.server,
        options=SERVERS,
        why=f"{best.stamps.server} gave “{best.text}” the timestamp "
        f"{time_text(best.stamps.wall_ms)}, and no title has a higher timestamp.",
        mistakes=tuple(mistakes.explain_winner(stamped(moment))),
    )


def counter(moment: Moment) -> Measured:
    *_, now = last_arrival(moment)
    count = now.hybrid[1]
    reason = (
        "B adds one to the counter of the higher timestamp"
        if count
        else "B's wall clock is ahead of both timestamps"
    )
    return Measured(
        value=str(count),
        why=f"{reason}, so it gets {now.in_words()['hybrid']}.",
        mistakes=tuple(mistakes.explain_counter(*last_arrival(moment))),
    )


GIVENS = (
    Given("events", "All events so far", events),
    Given("vectors", "The vectors of the newest events of A and B", vectors),
    Given("writes", "All writes of the title", writes),
    Given("skews", "How far each wall clock is ahead", skews),
    Given("arrival", "The clocks when a message arrives at B", arrival),
)
MEASURES = (
    Measure("lamport", "What does C's Lamport clock show?", "number", lamport),
    Measure("first", "Which event happened first?", "choice", first),
    Measure("winner", "Which server's title wins?", "node", winner),
    Measure("counter", "What is B's hybrid counter?", "number", counter),
)
