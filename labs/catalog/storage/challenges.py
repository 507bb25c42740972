"""A challenge for each topic, and the goals that recognise them."""

import msgspec

from labs.catalog.storage.data_node import BLOCKS
from labs.catalog.storage.name_node import NAME_NODE
from labs.catalog.storage.placement import DATA_NODES, REPLICAS, racks_of
from labs.catalog.storage.settings import ARCHIVE, GLACIER, INFREQUENT, MODEL, QUERY
from labs.engine.actions import ScriptEntry, at
from labs.engine.events import Event, NoteEvent, StateEvent
from labs.engine.goals import Challenge, Goal, NoteGoal
from labs.engine.process import UP
from labs.engine.simulation import Simulation

DOLLARS_MAX, VALUES_MAX = 635, 8
WANTED = BLOCKS * REPLICAS
HARD_QUERIES = ("city", "likes", "friends")


class OneRackLeft(Goal):
    watches = (StateEvent,)
    start = "All three racks are running"

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, StateEvent)
        if event.node != NAME_NODE:
            return
        running = [id for id in DATA_NODES if simulation.processes[id].status == UP]
        replicas = sum(len(simulation.processes[id].node.disk.blocks) for id in running)
        racks = len(racks_of(running))
        kept = {block for id in DATA_NODES for block in simulation.processes[id].node.disk.blocks}
        lost = sorted({*simulation.processes[NAME_NODE].node.disk.blocks} - kept)
        if lost:
            self.fall_back(0, f"Block {lost[0]} has no replica left, so this run cannot succeed")
        elif racks == 1 and replicas == WANTED:
            self.reach(100, "The last rack has three replicas of every block", event.seq)
        elif racks < 3:
            self.fall_back(50, f"The racks that are left have {replicas} of {WANTED} replicas")


class CheapAndReady(NoteGoal):
    start = "No month has been billed yet"

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "billed":
            return
        dollars = note.fields["dollars"]
        if dollars > DOLLARS_MAX:
            self.fall_back(0, f"The month cost ${dollars:,}, which is above ${DOLLARS_MAX}")
        elif note.fields["slow"]:
            self.fall_back(50, "The bill is low enough, but some reads wait for the archive")
        else:
            self.reach(100, f"The month cost ${dollars}, and no read had to wait", note.seq)


class RightStores(NoteGoal):
    start = "None of the three queries has been cheap yet"

    class State(msgspec.Struct):
        cheap: list[str] = []

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        query, cheap = note.fields.get("query"), self.state.cheap
        if query not in HARD_QUERIES or query in cheap:
            return
        if (values := note.fields["values"]) > VALUES_MAX:
            self.reach(self.percent, f"This store read {values} values for “{QUERY.words(query)}”")
            return
        cheap.append(query)
        self.reach(100 * len(cheap) // 3, f"{len(cheap)} of 3 queries were cheap", note.seq)


def lose_rack(second: int, rack: int) -> ScriptEntry:
    return at(second, "lose_rack", rack=rack)


def ask(*pairs: tuple[str, str]) -> tuple[ScriptEntry, ...]:
    return tuple(
        command
        for i, (query, model) in enumerate(pairs)
        for command in (QUERY.at(2 * i + 1, query), MODEL.at(2 * i + 2, model))
    )


CHALLENGES = (
    Challenge(
        name="two-racks",
        title="Lose two racks and keep the file",
        goal=OneRackLeft,
        scenario="racks",
        brief="Lose two of the three racks, and end with three replicas of every block.",
        hints=(
            "HDFS keeps each block in only two racks.",
            "After the first loss, wait until no block is under-replicated.",
        ),
        solution=(lose_rack(2, 1), lose_rack(14, 2)),
        near_miss=(lose_rack(2, 1), lose_rack(3, 2)),
    ),
    Challenge(
        name="cheap-bucket",
        title="Halve the bill without slow reads",
        goal=CheapAndReady,
        scenario="tiers",
        brief=f"Bring the monthly bill down to ${DOLLARS_MAX}, while no read waits for a restore.",
        hints=(
            "A colder class charges less for storage, but more for each gigabyte that is read.",
            "Use two rules: one for photos that are still read sometimes, and one for older ones.",
        ),
        solution=(INFREQUENT.at(1, 3), GLACIER.at(2, 6)),
        near_miss=(INFREQUENT.at(1, 3), ARCHIVE.at(2, 6)),
    ),
    Challenge(
        name="right-stores",
        title="Find the store for each query",
        goal=RightStores,
        scenario="models",
        brief="Find the members in Oslo, the total of likes and Ana's friends of friends, each by "
        f"reading at most {VALUES_MAX} values.",
        hints=(
            "Each of the three queries needs a different store.",
            "Think of an index, a single column, and edges that can be followed.",
        ),
        solution=ask(("city", "document"), ("likes", "columnar"), ("friends", "graph")),
        near_miss=ask(("city", "document"), ("likes", "columnar"), ("friends", "key-value")),
    ),
)
