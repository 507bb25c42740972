"""When a challenge is met. Each goal judges what was measured of every request, and the nodes' real
state.
"""

import msgspec

from labs.catalog.caching.cluster import caches, clients, database
from labs.catalog.caching.config import BACK
from labs.catalog.caching.content import Content
from labs.engine.events import CheckEvent, Event, MetricEvent, NodeEvent, NoteEvent
from labs.engine.goals import Goal, Window, WindowGoal
from labs.engine.simulation import Simulation

HITS, LRU_HITS, P99 = "hit_percent.cache", "hit_percent.lru", "ok.read_us.p99"
HIT_PERCENT = 68
SMALL_KB = 240
RATE_PER_S = 1_000
CALM_MS = 300
DIRTY = 3
AHEAD_PERCENT = 5


def rate_per_s(simulation: Simulation) -> int:
    """What the clients send in all."""
    return sum(node.memory.rate_per_s for node in clients(simulation))


def asks_as_begun(simulation: Simulation) -> bool:
    """Whether the clients still ask for what the run began with."""
    return all(
        (node.memory.popularity, node.memory.absent_percent, node.writes)
        == (node.config.popularity, node.config.absent_percent, node.config.writes)
        for node in clients(simulation)
    )


def permille(window: Window, name: str) -> int:
    return round(10 * window.metrics[name])


class SmallestCache(WindowGoal):
    start = "No 5 s in a row measured yet"
    cites = (HITS,)

    class State(WindowGoal.State):
        total_kb: int = 0

    state: State

    def judge(self, window: Window, simulation: Simulation) -> None:
        if not asks_as_begun(simulation):
            self.interrupt("The clients' workload was changed: start the run again")
            return
        total_kb = sum(node.settings.capacity_bytes for _, node in caches(simulation)) // 1000
        if total_kb != self.state.total_kb or rate_per_s(simulation) < RATE_PER_S:
            self.state.total_kb = total_kb
            self.interrupt()
        if self.hold(window, permille(window, HITS)) < 100:
            return
        mean = self.totals()[0] / self.held / 10
        text = (
            f"{mean:.0f} % hits over {self.seconds} s with {total_kb} kB in all; {HIT_PERCENT} "
            f"% with at most {SMALL_KB} kB are asked for"
        )
        small, often = total_kb <= SMALL_KB, mean >= HIT_PERCENT
        if small and often:
            self.reach(100, text, self.state.seqs[0], window.seq)
        else:
            self.fall_back(50 if small or often else 0, text)


class AfterNote(WindowGoal):
    """Base of goals that judge the windows after a certain note."""

    watches = (NoteEvent, MetricEvent)

    class State(WindowGoal.State):
        seq: int = 0  # of that note; 0: nothing is judged

    state: State

    def begin(self, note: NoteEvent, text: str) -> None:
        self.state.seq = note.seq
        self.interrupt()
        self.fall_back(25, text)


class SurviveStampede(AfterNote):
    start = "The hottest key was not taken out of the caches yet"
    cites = (P99,)
    seconds = 3

    def on_event(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        gone = event.name == "emptied" or (
            event.name == "invalidated" and event.fields["key"] == hottest(simulation)
        )
        if gone and hottest(simulation) and rate_per_s(simulation) >= RATE_PER_S:
            self.begin(event, "The hottest key is gone; the database must not feel it")

    def judge(self, window: Window, simulation: Simulation) -> None:
        if not self.state.seq:
            return
        overloaded = any(i.violated for i in simulation.invariants if i.name == "database-overload")
        if overloaded or window[P99] > CALM_MS * 1000 or rate_per_s(simulation) < RATE_PER_S:
            self.state.seq = 0
            self.interrupt(
                f"The stampede was felt: the p99 latency was {window[P99] / 1000:.0f} ms; start "
                "again"
            )
        elif self.hold(window) == 100:
            text = f"Nobody felt it: 99 % of the reads took less than {CALM_MS} ms all the time"
            self.reach(100, text, self.state.seq, window.seq)


def hottest(simulation: Simulation) -> str:
    """The key that takes half of the requests or more; empty where none does."""
    for client in clients(simulation):
        popularity = client.memory.popularity
        if popularity is not None and popularity.kind == "hot" and popularity.hot_percent >= 50:
            return f"k{client.memory.shift % popularity.keys}"
    return ""


class LoseWrite(Goal):
    start = "Every acknowledged write is safe so far"
    watches = (CheckEvent,)

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, CheckEvent)
        if (
            event.checker == "lost-writes"
            and not event.holds
            and simulation.parameters["writes"] == BACK
        ):
            self.reach(100, event.text, *event.evidence, event.seq)


class KeepWrites(Goal):
    start = "No cache node stopped with unsaved writes yet"
    watches = (NodeEvent, CheckEvent, MetricEvent)

    class State(msgspec.Struct):
        node: str = ""
        owed: dict[str, int] = {}  # key -> version that was dirty when the node stopped
        count: int = 0
        seq: int = 0

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        if isinstance(event, CheckEvent):
            if event.checker == "lost-writes" and not event.holds:
                state.node, state.owed = "", {}
                self.fall_back(0, "A write was lost: start the run again")
        elif isinstance(event, NodeEvent):
            self.stopped(event, simulation)
        elif state.node:
            held = database(simulation)
            state.owed = {
                key: version for key, version in state.owed.items() if held.version(key) < version
            }
            lost = any(i.violated for i in simulation.invariants if i.name == "lost-writes")
            if not state.owed and not lost:
                self.reach(
                    100,
                    f"All {state.count} writes that {state.node} still owed reached the database",
                    state.seq,
                    event.seq,
                )

    def stopped(self, event: NodeEvent, simulation: Simulation) -> None:
        node = simulation.processes[event.node].node
        if (
            event.status != "down"
            or not isinstance(node, Content)
            or simulation.parameters["writes"] != BACK
        ):
            return
        owed = {
            key: version
            for key, version in node.disk.journal.items()
            if database(simulation).version(key) < version
        }
        if len(owed) < DIRTY:
            self.fall_back(
                0,
                f"{event.node} stopped with {len(owed)} unsaved writes on its disk; at least "
                f"{DIRTY} are asked for",
            )
            return
        self.state = self.State(event.node, owed, len(owed), event.seq)
        self.fall_back(
            50,
            f"{event.node} stopped with {len(owed)} writes the database does not have; get them "
            "into the database",
        )


class BeatLru(AfterNote):
    start = "No scan has begun yet"
    cites = (LRU_HITS,)

    def on_event(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        if event.name == "scan_began" and event.fields["keys"] >= RATE_PER_S:
            self.begin(event, "The scan has begun; hits are counted")

    def judge(self, window: Window, simulation: Simulation) -> None:
        if not self.state.seq:
            return
        lasted = self.hold(window, permille(window, HITS) - permille(window, LRU_HITS))
        ahead = self.totals()[0] / self.held / 10
        text = (
            f"{ahead:+.1f} points against LRU since the scan began, {AHEAD_PERCENT} over "
            f"{self.seconds} s are asked for"
        )
        if lasted < 100:
            self.fall_back(25 + 6 * self.held, text)
        elif ahead >= AHEAD_PERCENT:
            self.reach(100, text, self.state.seq, window.seq)
        else:
            self.state.seq = 0
            self.interrupt(text)


class SmoothExpiry(WindowGoal):
    start = "Every expiry of the hot key is felt"
    cites = (P99,)
    seconds = 10

    def judge(self, window: Window, simulation: Simulation) -> None:
        if (
            window[P99] >= 50_000
            or any(node.settings.single_flight for _, node in caches(simulation))
            or any(node.ttl_us > 2_000_000 for _, node in caches(simulation))
            or not hottest(simulation)
            or rate_per_s(simulation) < RATE_PER_S
        ):
            self.interrupt(
                f"99 % of the reads within {window[P99] / 1000:.0f} ms in the last window; less "
                f"than 50 ms are asked for"
            )
            return
        lasted = self.hold(window)
        text = f"99 % of the reads within 50 ms for {self.held / 2:.0f} of {self.seconds} s"
        if lasted == 100:
            self.reach(100, text, self.state.since, window.seq)
        elif self.held > 1:
            self.fall_back(lasted, text)
