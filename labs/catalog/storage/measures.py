"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.storage import mistakes, prices
from labs.catalog.storage.name_node import NAME_NODE
from labs.catalog.storage.tiers import BUCKET
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed
from labs.engine.process import Process


def process_of(moment: Moment, id: str) -> Process:
    if id not in moment.simulation.processes:
        raise Unclear(f"This scenario has no {id}.")
    return moment.simulation.processes[id]


def locations(moment: Moment) -> Table:
    known = process_of(moment, NAME_NODE).snapshot["locations"]
    rows = tuple((str(block), ", ".join(nodes)) for block, nodes in known)
    return Table(title="Where the replicas are", columns=("Block", "Data nodes"), rows=rows)


def copies(moment: Moment) -> Measured:
    if process_of(moment, NAME_NODE).snapshot["under_replicated"]:
        raise Unclear("Re-replication has not finished.")
    notes = moment.notes("copying")
    blocks = [str(block) for block in sorted(one.fields["block"] for one in notes)]
    why = f"The copies were of blocks {listed(blocks)}." if blocks else "No replica was lost."
    return Measured(
        value=str(len(blocks)),
        why=why,
        mistakes=tuple(mistakes.explain_copies(blocks, len(locations(moment).rows))),
    )


def stays(moment: Moment) -> list[tuple[prices.StorageClass, int]]:
    tiers = process_of(moment, BUCKET).snapshot["tiers"]
    return [(one, tiers.count(tier)) for tier, one in enumerate(prices.CLASSES) if tier in tiers]


def classes(moment: Moment) -> Table:
    rows = tuple(
        (one.title, str(months), f"{one.gb_month / 1e6:g}") for one, months in stays(moment)
    )
    columns = ("Storage class", "Months that a photo spends in it", "Dollars per GB and month")
    return Table(title="The life of a photo", columns=columns, rows=rows)


def storage_charge(moment: Moment) -> Measured:
    if any(months < one.months_min for one, months in stays(moment)):
        raise Unclear("A minimum storage duration applies, which the table does not show.")
    held = [f"{n * prices.UPLOADED_GB:,} GB in {one.title}" for one, n in stays(moment)]
    dollars = dict(process_of(moment, BUCKET).snapshot["charges"])["Storage"]
    return Measured(
        value=str(dollars),
        why=f"The bucket holds {listed(held)}.",
        mistakes=tuple(mistakes.explain_charge(stays(moment))),
    )


MEASURES = (
    Measure(
        "copies",
        "How many replicas does the name node have copied?",
        "number",
        copies,
        unit="replicas",
    ),
    Measure(
        "storage_charge",
        "What does storage alone cost each month?",
        "number",
        storage_charge,
        unit="dollars",
    ),
)
GIVENS = (
    Given("locations", "Where the replicas are", locations),
    Given("classes", "The life of a photo", classes),
)
