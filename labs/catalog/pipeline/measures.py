"""What questions can ask of a run in which the orders have stopped, and what they can show."""

from labs.catalog.pipeline import mistakes
from labs.catalog.pipeline.broker import Broker
from labs.catalog.pipeline.cluster import broker_of, settings_of, under_way
from labs.catalog.pipeline.config import BANK, LOG, PAYMENT
from labs.catalog.pipeline.labels import LABELS, NAMES
from labs.catalog.pipeline.messages import Deliver, Event, Publish, name_of
from labs.catalog.pipeline.settings import SETTINGS
from labs.engine.diagrams import Tiles
from labs.engine.events import MessageEvent
from labs.engine.measures import (
    Given,
    Measure,
    Measured,
    Mistakes,
    Moment,
    Table,
    Unclear,
    ask_which,
    listed,
)

ORDERS_MAX = 14
SETTLED_US = 3_000_000
SHOWN = ("transport", "partitions", "ack_after_work", "idempotent", "dead_letters", "hold_key")


def messages(moment: Moment, kind: type) -> list[MessageEvent]:
    return [
        one for one in moment.events if isinstance(one, MessageEvent) and isinstance(one.body, kind)
    ]


def list_orders(moment: Moment) -> list[Event]:
    return list({sent.body.id: sent.body.event for sent in messages(moment, Publish)}.values())


def published(moment: Moment) -> list[Event]:
    events = list_orders(moment)
    if not 0 < len(events) <= ORDERS_MAX:
        raise Unclear(f"A table shows 1 to {ORDERS_MAX} events; the shop published {len(events)}.")
    return events


def settled(moment: Moment) -> Broker:
    broker = broker_of(moment.simulation)
    if broker is None:
        raise Unclear("This run has no broker.")
    changes = moment.notes("announced", "charged", "dead_letter", "held")
    if changes and moment.at_us - changes[-1].t_us < SETTLED_US:
        raise Unclear("Events are still moving. Stop the orders earlier, or ask later.")
    return broker


def orders(moment: Moment) -> Table:
    remarks = {
        one.fields["id"]: f"the consumer crashes once, {one.fields['moment']}"
        for one in moment.notes("crashed")
    }
    rows = tuple(
        (
            f"#{one.id}",
            name_of(one.customer),
            str(one.customer),
            str(one.euros),
            "poison message" if one.format > 1 else remarks.get(one.id, ""),
        )
        for one in published(moment)
    )
    tiles = Tiles(label="{0}: {3} €", text="{1}", note="customer {2}\n{4}", colour=1)
    return Table(
        title="The orders",
        columns=("Order", "Customer", "Customer's number", "Euros", "Remark"),
        rows=rows,
        diagram=None if remarks else tiles,  # a remark about a crash is too long for a tile
    )


def rules(moment: Moment) -> Table:
    settings = settings_of(moment.simulation)
    values = [(one, getattr(settings, one.name)) for one in SETTINGS if one.name in SHOWN]
    rows = tuple(
        (one.label, ("off", "on")[value] if one.type == "bool" else LABELS.get(value, str(value)))
        for one, value in values
    )
    return Table(title="The rules", columns=("Rule", "Setting"), rows=rows)


def consumers(moment: Moment) -> list[str]:
    return [f"pay{place + 1}" for place in range(settings_of(moment.simulation).consumers)]


def group(moment: Moment) -> Table:
    rows = tuple((NAMES[id], moment.simulation.processes[id].status) for id in consumers(moment))
    return Table(title="The consumers of payment", columns=("Consumer", "State"), rows=rows)


def charged(moment: Moment) -> Measured:
    settled(moment)
    if under_way(moment.simulation, PAYMENT):
        raise Unclear("Payment has not handled all orders yet.")
    charges = [f"{one.fields['euros']} for #{one.fields['id']}" for one in moment.notes("charged")]
    return Measured(
        value=str(moment.simulation.processes[BANK].node.disk.euros),
        why=f"The bank charged {listed(charges)}.",
        mistakes=tuple(mistakes.explain_charged(moment, list_orders(moment))),
    )


def counted(moment: Moment, events: list[Event], where: str, feedback: Mistakes) -> Measured:
    names = listed([one.title for one in events]) if events else "nothing"
    return Measured(
        value=str(len(events)),
        why=f"{where} contains {names}.",
        options=tuple(
            dict.fromkeys(f"#{sent.body.event.id}" for sent in messages(moment, Publish))
        ),
        rows=tuple(f"#{event.id}" for event in events),
        mistakes=tuple(feedback),
    )


def stuck(moment: Moment) -> Measured:
    backlog = list(settled(moment).backlog(PAYMENT))
    feedback = mistakes.explain_stuck(moment, list_orders(moment), backlog)
    return counted(moment, backlog, "The backlog of payment", feedback)


def dead(moment: Moment) -> Measured:
    letters = settled(moment).dead(PAYMENT)
    feedback = mistakes.explain_dead(list_orders(moment), letters)
    return counted(moment, letters, "The dead-letter queue", feedback)


def reader(moment: Moment) -> Measured:
    settings, last, options = settled(moment).settings, published(moment)[-1], consumers(moment)
    if settings.transport != LOG or not settings.by_key:
        raise Unclear("Only a topic that is partitioned by customer fixes the consumer.")
    got = [
        one for one in messages(moment, Deliver) if one.body.id == last.id and one.dst in options
    ]
    if len(got) != 1 or moment.notes("joined", "left")[-1].seq > got[0].seq:
        raise Unclear("The group changed while the last order was on its way, or later.")
    why = f"{last.title} is in partition {last.customer % settings.partitions}."
    name, names = NAMES[got[0].dst], tuple(NAMES[id] for id in options)
    return Measured(
        value=name,
        why=f"{why} It is assigned to {name}.",
        options=names,
        mistakes=tuple(mistakes.explain_reader(moment, options)),
    )


GIVENS = (
    Given("orders", "The orders", orders),
    Given("rules", "The rules", rules),
    Given("group", "The consumers of payment", group),
)
MEASURES = (
    Measure("charged", "How much does the bank charge in all?", "number", charged, unit="euros"),
    Measure("stuck", "How many orders still wait for payment?", "number", stuck, unit="orders"),
    Measure("dead", "How many orders are in the dead-letter queue?", "number", dead, unit="orders"),
    Measure("reader", "Which consumer gets the last order?", "choice", reader),
    Measure("which_stuck", "Which orders are never charged?", "set", ask_which(stuck)),
    Measure("which_dead", "Which orders end in the dead-letter queue?", "set", ask_which(dead)),
)
