"""Where HDFS puts the replicas of a block, by its default policy.

The first replica goes to any node, the second to another rack, and the third to the second one's
rack. Re-replication continues from the surviving replicas by the same rule. Neither deleting a
surplus replica nor balancing reduces a block's number of racks.

Sources: "Replica Placement" in Hadoop's HDFS Architecture guide, and Shvachko and others, "The
Hadoop Distributed File System" (2010), sections III.B to III.D.
"""

from collections.abc import Iterable, Mapping, Sequence

RACKS, NODES_PER_RACK, REPLICAS = 3, 3, 3
DATA_NODES = tuple(f"d{n}" for n in range(1, RACKS * NODES_PER_RACK + 1))

type Reports = Mapping[str, tuple[int, ...]]  # the blocks of each live data node


def rack_of(node: str) -> int:
    return DATA_NODES.index(node) // NODES_PER_RACK + 1


def racks_of(nodes: Iterable[str]) -> set[int]:
    return {rack_of(node) for node in nodes}


def holders_of(block: int, reports: Reports) -> list[str]:
    return [node for node in DATA_NODES if block in reports.get(node, ())]


def candidates(holders: Sequence[str], live: Iterable[str], rack_aware: bool) -> list[str]:
    """The nodes that are equally good for the next replica."""
    free = sorted(node for node in live if node not in holders)
    if not rack_aware or not holders:
        return free
    if len(racks_of(holders)) == 1:
        return [node for node in free if rack_of(node) != rack_of(holders[0])] or free
    return [node for node in free if rack_of(node) == rack_of(holders[-1])] or free


def surplus(holders: Sequence[str], reports: Reports) -> str:
    """The replica to delete: on the fullest node whose rack the block does not need."""
    return max(holders, key=lambda node: (len(racks_of({*holders} - {node})), len(reports[node])))


def move(reports: Reports) -> tuple[int, str, str] | None:
    """A block, a source and a target that make the nodes more even."""
    by_load = sorted(reports, key=lambda node: (len(reports[node]), node))
    for target in by_load:
        for source in (
            one for one in by_load[::-1] if len(reports[one]) > len(reports[target]) + 1
        ):
            for block in (one for one in reports[source] if one not in reports[target]):
                holders = holders_of(block, reports)
                if len(racks_of({*holders, target} - {source})) >= len(racks_of(holders)):
                    return block, source, target
    return None
