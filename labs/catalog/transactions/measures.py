"""What questions can ask of the first round of a run, and what they can show of it.

With `random_rounds` the seeds differ. A long `pause_ms` keeps the second round away.
"""

from labs.catalog.transactions import mistakes
from labs.catalog.transactions.database import Database, in_words, newest
from labs.catalog.transactions.invariants import shop_of
from labs.catalog.transactions.messages import Start
from labs.catalog.transactions.server import ABORTED, COMMITTED
from labs.catalog.transactions.service import WORK, Service
from labs.catalog.transactions.shard import Shard
from labs.catalog.transactions.stories import BALANCE, PEOPLE
from labs.engine.measures import (
    Given,
    Measure,
    Measured,
    Moment,
    Table,
    Unclear,
    listed,
    milliseconds,
)
from labs.engine.node import Node
from labs.parts.access import find_nodes

IN_DOUBT = "in doubt"


def first_round(moment: Moment, ended: bool = False) -> Start:
    shop = shop_of(moment.simulation).memory
    if shop.start.round != 1 or (ended and shop.waits_for):
        raise Unclear("The first round has not come so far, or the second has begun.")
    return shop.start


def node[N: Node](moment: Moment, kind: type[N], id: str) -> N:
    found = find_nodes(moment.simulation, kind).get(id)
    if found is None:
        raise Unclear(f"This workload has no node {id}.")
    return found


def timetable(moment: Moment) -> Table:
    start, latency_us = first_round(moment), shop_of(moment.simulation).config.latency_us
    if start.story not in ("lost sale", "last ticket", "missing vet", "double booking"):
        raise Unclear("The timetable is for workloads in which both read, write and commit.")
    takes_us = 4 * latency_us
    if abs(start.gap_us - takes_us) < latency_us // 2:
        raise Unclear("Ben reads at about the moment of Ana's commit.")
    return Table(
        title="When the queries of the first attempt reach the database",
        columns=("Transaction", "Level", "Reads at (ms)", "Commits at (ms), if it writes"),
        rows=tuple(
            (who, start.level, milliseconds(at_us), milliseconds(at_us + takes_us))
            for who, at_us in zip(PEOPLE, (0, start.gap_us), strict=True)
        ),
    )


def payment(moment: Moment) -> Table:
    basket = first_round(moment).basket
    return Table(
        title="The payment",
        columns=("Payer", "Has (euros)", "Wants to pay (euros)"),
        rows=((basket.payer, str(BALANCE), str(basket.euros)),),
    )


def order(moment: Moment) -> Table:
    basket = first_round(moment).basket
    facts = (
        f"calendars: {basket.calendars}",
        f"euros: {basket.euros}",
        f"address: {'right' if basket.good_address else 'wrong'}",
        "",
    )
    return Table(
        title="The steps of the order",
        columns=("Step", "Refuses the order if", "This order"),
        rows=tuple(
            (work.step, work.refusal or "never", fact)
            for work, fact in zip(WORK.values(), facts, strict=True)
        ),
    )


def total(moment: Moment) -> Measured:
    first_round(moment, ended=True)
    database = node(moment, Database, "database")
    ended = moment.notes("round_right", "round_wrong")[0].fields
    how = "One transaction was aborted and retried" if ended["conflicts"] else "Nobody was aborted"
    why = f"{how}. {ended['results']}. The database holds {in_words(newest(database.disk.log))}."
    return Measured(
        value=str(database.total()),
        why=why,
        mistakes=tuple(
            mistakes.explain_total(
                moment, first_round(moment), database.total(), ended["conflicts"]
            )
        ),
    )


def shard_state(moment: Moment) -> Measured:
    shard = node(moment, Shard, "shard-2")
    value = IN_DOUBT if shard.promise(1) else shard.outcome(1)
    why = {
        COMMITTED: "Both shards voted yes, and the decision reached shard-2.",
        ABORTED: "shard-1 voted no." if moment.notes("voted_no") else "No commit was on disk.",
        IN_DOUBT: "shard-2 voted yes, and nobody that it can reach knows the outcome.",
    }
    if not value:
        raise Unclear("shard-2 has not heard of the first payment.")
    return Measured(
        value=value,
        why=why[value],
        options=tuple(why),
        mistakes=tuple(mistakes.explain_shard_state(moment, value, IN_DOUBT)),
    )


def balance(moment: Moment) -> Measured:
    first_round(moment)
    state, euros = shard_state(moment), node(moment, Shard, "shard-2").disk.balance
    return Measured(
        value=str(euros),
        why=f"{state.why} So the payment is {state.value}.",
        mistakes=tuple(mistakes.explain_balance(moment, first_round(moment).basket, state.value)),
    )


def compensations(moment: Moment) -> Measured:
    first_round(moment, ended=True)
    node(moment, Service, "stock")
    steps = [note.fields["step"] for note in moment.notes("compensated")]
    refusers = list(dict.fromkeys(note.node for note in moment.notes("refused")))
    why = (
        f"The order was refused by {listed(refusers)}. Compensations: {', '.join(steps) or 'none'}."
    )
    return Measured(
        value=str(len(steps)),
        why=why,
        mistakes=tuple(mistakes.explain_compensations(len(steps), is_refused=bool(refusers))),
    )


GIVENS = (
    Given("timetable", "When Ana and Ben read and commit", timetable),
    Given("payment", "The first payment", payment),
    Given("order", "The first order, and what the services refuse", order),
)
MEASURES = (
    Measure("total", "How many does the database count in the end?", "number", total),
    Measure("shard_state", "What is the state of the payment on shard-2?", "choice", shard_state),
    Measure("balance", "How much is in Ana's account?", "number", balance, unit="euros"),
    Measure(
        "compensations", "How many steps of the order are compensated?", "number", compensations
    ),
)
