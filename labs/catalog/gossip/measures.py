"""What questions can ask of a run, and the tables from which a student can work it out."""

from collections.abc import Callable, Iterator

from labs.catalog.gossip import cluster, mistakes
from labs.catalog.gossip.config import S
from labs.catalog.gossip.crdt import count_of
from labs.catalog.gossip.display import fields_of, tag_name
from labs.catalog.gossip.document import Document
from labs.catalog.gossip.messages import Rumour
from labs.engine.diagrams import Cells
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed, seconds

Rows = Iterator[tuple[str, ...]]


def common_replica(moment: Moment) -> Document:
    first, *others = cluster.copies(moment.simulation).values()
    if any(other != first for other in others):
        raise Unclear("The replicas still differ at this moment.")
    return first


def informed(moment: Moment) -> Measured:
    ids = cluster.informed(moment.simulation)
    return Measured(
        value=str(len(ids)),
        why=f"The update has reached {listed(ids)}.",
        mistakes=tuple(mistakes.explain_informed(len(ids))),
    )


def jackets(moment: Moment) -> Measured:
    _, tag, count = next(entry for entry in common_replica(moment).stock if entry[0] == "jackets")
    return Measured(
        value=str(count),
        why=f"Version {tag.version} from {tag.node} wins.",
        mistakes=tuple(mistakes.explain_jackets(moment, tag)),
    )


def likes(moment: Moment) -> Measured:
    copy = common_replica(moment)
    if copy.unlikes:
        raise Unclear("No table shows the likes that were taken back.")
    entries = listed([f"{count} for {id}" for id, count in copy.likes])
    return Measured(
        value=str(copy.like_count()),
        why=f"The largest entries are {entries}.",
        mistakes=tuple(mistakes.explain_likes(moment, copy)),
    )


def items(moment: Moment) -> Measured:
    copy = common_replica(moment)
    return Measured(
        value=str(len(copy.shopping_list())),
        why=f"The merged list is: {fields_of(copy)['list']}.",
        mistakes=tuple(mistakes.explain_items(copy)),
    )


def removed_at(moment: Moment) -> Measured:
    removals = moment.notes("removed")
    if not removals or moment.notes("cleared"):
        raise Unclear("Nobody was removed, or a suspicion was refuted.")
    first = removals[0]
    why = f"{first.node} was the first to suspect {first.fields['member']}, so its time ends first."
    return Measured(
        value=f"{first.t_us / S:.1f}",
        why=why,
        mistakes=tuple(mistakes.explain_removal(moment, first)),
    )


def rumours(moment: Moment) -> Rows:
    flying = [one for one in moment.simulation.flights.values() if isinstance(one.body, Rumour)]
    for id in cluster.informed(moment.simulation):
        yield id, listed([one.dst for one in flying if one.src == id])


def versions(moment: Moment) -> Rows:
    for id, copy in cluster.copies(moment.simulation).items():
        for product, tag, count in copy.stock:
            if product == "jackets":
                yield id, str(count), str(tag.version), tag.node


def counters(moment: Moment) -> Table:
    copies = cluster.copies(moment.simulation)
    return Table(
        title=f"The counters of likes at {seconds(moment.at_us)}",
        columns=("Replica", *(f"Entry for {id}" for id in copies)),
        rows=tuple(
            (id, *(str(count_of(copy.likes, one)) for one in copies)) for id, copy in copies.items()
        ),
        diagram=Cells(first=1),
    )


def tags(moment: Moment) -> Rows:
    copies = cluster.copies(moment.simulation)
    for item in sorted({item for copy in copies.values() for item in copy.items}):
        holders = [id for id, copy in copies.items() if item in copy.items]
        knowers = [id for id, copy in copies.items() if item[1].within(copy.seen)]
        yield item[0], tag_name(item[1]), listed(knowers), listed(holders)


def suspicions(moment: Moment) -> Rows:
    for note in sorted(moment.notes("suspected"), key=lambda note: note.node):
        yield note.node, note.fields["member"], f"{note.t_us / S:.1f} s"


def given(rows: Callable[[Moment], Rows], title: str, *columns: str) -> Given:
    """The given has the name of the function."""

    def show(moment: Moment) -> Table:
        found = tuple(rows(moment))
        if not found:
            raise Unclear(f"The table “{title}” is empty at this moment.")
        return Table(title=f"{title} at {seconds(moment.at_us)}", columns=columns, rows=found)

    return Given(rows.__name__, title, show)


MEASURES = (
    Measure("informed", "How many nodes have the update?", "number", informed),
    Measure("jackets", "How many jackets do all replicas show?", "number", jackets),
    Measure("likes", "How many likes do all replicas show?", "number", likes),
    Measure("items", "How many different items are on the list?", "number", items),
    Measure("removal", "When is a member first removed?", "number", removed_at, unit="s"),
)
GIVENS = (
    given(rumours, "The nodes that have the update", "Node", "Its rumour is on the way to"),
    given(versions, "The replicas of the stock", "Replica", "Jackets", "Version", "Written at"),
    Given("counters", "The counters of likes", counters),
    given(tags, "The tags on the lists", "Item", "Tag", "Seen by", "Still on the list of"),
    given(suspicions, "The suspicions so far", "Node", "Suspects", "Since"),
)
