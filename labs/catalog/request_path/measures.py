"""What can be asked of a quiet run, in which every request is shown, and what is shown for it."""

from labs.catalog.request_path import mistakes
from labs.catalog.request_path.site import CONTINENTS, country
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
    number_rows,
    seconds,
)
from labs.parts.access import get_node
from labs.parts.clients.browsers import (
    FIRST_WINDOW_BYTES,
    IMAGES,
    PAGE,
    RESOLVE,
    Browsers,
    list_steps,
)
from labs.parts.messages import Reply, Request

FAR = "ap"  # the continent whose visits are asked for
ANSWER_US = 250_000  # a visit so soon after another one could come before its answer
VISITS = (3, 16)  # so many are enough to think about, and not too many
CLEAR_US = 3_000  # by which the slowest box is ahead


def last_page(moment: Moment) -> list[MessageEvent]:
    """The messages of the page that ended last, in the order of time."""
    if moment.simulation.flows is not None:
        raise Unclear("Not every request is shown: let one visitor per second come.")
    ended = [e for e in moment.events if isinstance(e, OperationEvent) and e.type == "ok"]
    pages = {e.seq for e in moment.events if isinstance(e, OperationEvent) and e.f == PAGE}
    found = [e.operation for e in ended if e.operation in pages]
    if not found:
        raise Unclear("No page was served yet.")
    return [
        e
        for e in moment.events
        if isinstance(e, MessageEvent)
        and isinstance(e.body, Request | Reply)
        and e.body.trace == found[-1]
    ]


def slowest_box(moment: Moment) -> Measured:
    """Work at a box: from the arrival of a message to the next one that the box sends."""
    messages, work_us = last_page(moment), dict[str, int]()
    for message in messages:
        if message.dst.startswith("people"):
            continue
        sent_us = [
            m.t_us for m in messages if m.src == message.dst and m.t_us >= message.arrives_us
        ]
        if not sent_us:
            raise Unclear("A message has no successor.")
        spent_us = min(sent_us) - message.arrives_us
        work_us[message.dst] = work_us.get(message.dst, 0) + spent_us
    ordered = sorted(work_us, key=lambda id: work_us[id], reverse=True)
    if work_us[ordered[0]] - work_us[ordered[1]] < CLEAR_US:
        raise Unclear("Two components took about the same time.")
    first, second = ordered[:2]
    return Measured(
        value=first,
        why=f"{first} worked for {work_us[first] / 1000:.0f} ms, and {second}, the next one, for "
        f"{work_us[second] / 1000:.0f} ms.",
        options=tuple(sorted(work_us)),
        mistakes=tuple(mistakes.explain_slowest(messages, work_us)),
    )


def waterfall(moment: Moment) -> Table:
    messages = last_page(moment)
    began_us = messages[0].t_us
    rows = tuple(
        (
            f"{(m.t_us - began_us) / 1000:.1f} ms",
            f"{(m.arrives_us - began_us) / 1000:.1f} ms",
            *("browser" if id.startswith("people") else id for id in (m.src, m.dst)),
            m.body.kind if isinstance(m.body, Request) else "reply",
        )
        for m in messages
    )
    columns = ("Sent", "Arrived", "From", "To", "What")
    return Table(
        title="All messages of one page",
        columns=columns,
        rows=rows,
        diagram=Timeline(at=0, until=1, label="", note="{2} → {3}: {4}", colour=2),
    )


def browser(moment: Moment) -> Browsers:
    return get_node(moment.simulation, f"people-{FAR}", Browsers)


def crossings(moment: Moment) -> Measured:
    disk = browser(moment).disk
    found = list_steps(PAGE, disk.page_bytes, disk.images_bytes)
    text, images = found.index(IMAGES) - 2, len(found) - found.index(IMAGES)
    return Measured(
        value=str(len(found)),
        why=f"2 round trips open the connection, the text takes {text} and the images {images}.",
        mistakes=tuple(mistakes.explain_crossings(disk.page_bytes, disk.images_bytes, len(found))),
    )


def weight(moment: Moment) -> Table:
    disk = browser(moment).disk
    rows = (
        ("TCP and TLS handshakes", "1 round trip each"),
        ("Text of the page", f"{disk.page_bytes:,} bytes"),
        ("Images, after the text, over the same connection", f"{disk.images_bytes:,} bytes"),
        ("What the first round trip brings", f"{FIRST_WINDOW_BYTES:,} bytes"),
        ("What each further round trip brings", "twice as much as the one before"),
    )
    return Table(title="What a page weighs", columns=("Part", "Size"), rows=rows)


def visits_of(moment: Moment) -> list[OperationEvent]:
    if moment.simulation.flows is not None:
        raise Unclear("Not every request is shown: let one visitor per second come.")
    found = [
        e
        for e in moment.events
        if isinstance(e, OperationEvent) and e.type == "invoke" and country(e.process) == FAR
    ]
    if not VISITS[0] <= len(found) <= VISITS[1]:
        raise Unclear("There are too few visits, or too many.")
    return found


def lookups(moment: Moment) -> Measured:
    visits, ttl_us = visits_of(moment), browser(moment).config.ttl_us
    asked = {
        e.body.trace: e.t_us
        for e in moment.events
        if isinstance(e, MessageEvent)
        and e.src == f"people-{FAR}"
        and isinstance(e.body, Request)
        and e.body.kind == RESOLVE
    }
    borders = [at_us + after_us for at_us in asked.values() for after_us in (0, ttl_us)]
    for visit in visits:
        if any(0 < visit.t_us - border < ANSWER_US for border in borders):
            raise Unclear("A visit came while the address was being asked for.")
    numbers = [str(number) for number, one in enumerate(visits, 1) if one.operation in asked]
    return Measured(
        value=str(len(numbers)),
        why=f"These visits had to make a DNS lookup: {', '.join(numbers)}.",
        options=number_rows(visits),
        rows=tuple(numbers),
        mistakes=tuple(mistakes.explain_lookups(visits, asked)),
    )


def visits(moment: Moment) -> Table:
    rows = tuple((str(n), seconds(one.t_us)) for n, one in enumerate(visits_of(moment), 1))
    ttl_s = browser(moment).config.ttl_us / 1_000_000
    return Table(
        title=f"All visits from {CONTINENTS[FAR]}; an address may be kept for {ttl_s:g} s",
        columns=("Number", "At"),
        rows=rows,
        diagram=Timeline(at=1),
    )


MEASURES = (
    Measure("slowest_box", "Which component worked longest for this page?", "node", slowest_box),
    Measure(
        "crossings",
        "How many round trips does a page take, once the address is known?",
        "number",
        crossings,
        unit="round trips",
    ),
    Measure(
        "lookups",
        "How many of these visits have to make a DNS lookup?",
        "number",
        lookups,
        unit="visits",
    ),
    Measure("which_look_up", "Which visits have to make a DNS lookup?", "set", ask_which(lookups)),
)
GIVENS = (
    Given("waterfall", "All messages of one page", waterfall),
    Given("weight", "What a page weighs", weight),
    Given("visits", "All visits from one continent", visits),
)
