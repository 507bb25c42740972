"""Challenges: things to bring about, judged on events and on the nodes' real state at each window
of the metrics.
"""

from typing import ClassVar

import msgspec

from labs.catalog.sharding.cluster import clients, coordinator, shards
from labs.catalog.sharding.layout import servers
from labs.catalog.sharding.settings import POPULARITY, SCHEME
from labs.engine.actions import at
from labs.engine.events import CheckEvent, Event, MetricEvent, NoteEvent
from labs.engine.goals import Challenge, Goal, NoteGoal, Window, WindowGoal
from labs.engine.simulation import Simulation

P99 = "ok.read_us.p99"


def loads(simulation: Simulation) -> list[int]:
    """Requests a second of every shard that takes part."""
    taken = servers(coordinator(simulation)[1].disk.map.layout)
    return [node.memory.rate_per_s for process, node in shards(simulation) if process.id in taken]


def skew_percent(simulation: Simulation) -> int:
    """The busiest shard's load as a percentage of the mean: 100 is even. 0 while nothing is asked
    for.
    """
    rates = loads(simulation)
    return max(rates) * len(rates) * 100 // sum(rates) if sum(rates) else 0


def asked_per_s(simulation: Simulation) -> int:
    return sum(
        client.memory.rate_per_s or client.config.rate_per_s for _, client in clients(simulation)
    )


def asked_kind(simulation: Simulation) -> str:
    client = clients(simulation)[0][1]
    return client.memory.popularity or client.config.popularity.kind


def shard_joins(simulation: Simulation) -> bool:
    """Whether the change under way brings in a shard."""
    map = coordinator(simulation)[1].disk.map
    return map.before is not None and len(servers(map.layout)) > len(servers(map.before))


class FirstMove(NoteGoal):
    RATE_PER_S: ClassVar[int] = 1900
    start = "No shard has joined yet"

    class State(msgspec.Struct):
        failed: int = 0
        began: int = 0  # seq of the change that brings in a shard; 0: another change

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        """Between the beginning of a change and its cut-over, no request may fail."""
        if note.name not in ("migration_began", "cut_over"):
            return
        failed = sum(client.memory.failed for _, client in clients(simulation))
        if note.name == "migration_began":
            self.state.failed, self.state.began = failed, 0
            if shard_joins(simulation):
                self.state.began = note.seq
                self.reach(50, "A shard joins: keys are on the move", note.seq)
            else:
                self.fall_back(0, "Keys move, but no shard joins: bring in a spare one")
        elif self.state.began and note.fields["keys"] > 0:
            lost = failed - self.state.failed
            if asked_per_s(simulation) < self.RATE_PER_S:
                self.fall_back(0, "Keep 2,000 requests per second while keys move: try again")
            elif lost:
                self.fall_back(0, f"{lost} requests failed while keys moved: try again")
            else:
                self.reach(
                    100,
                    f"{note.fields['keys']} keys moved under traffic, and no request failed",
                    note.seq,
                )


class JoinCheaply(NoteGoal):
    SHARE_PERCENT: ClassVar[int] = 12
    start = "Nine shards: bring in the tenth"

    class State(msgspec.Struct):
        began: int = 0  # seq of the change that brings in the tenth; 0: another change

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        map = coordinator(simulation)[1].disk.map
        if note.name == "migration_began":
            joins = (
                map.before is not None
                and len(servers(map.before)) == 9
                and len(servers(map.layout)) == 10
            )
            self.state.began = note.seq if joins else 0
        elif note.name == "cut_over" and self.state.began:
            keys = simulation.parameters["keys"]
            moved = note.fields["keys"]
            text = (
                f"The tenth shard joined, and {moved} of {keys} keys moved: "
                f"{100 * moved / keys:.1f} %"
            )
            if 0 < moved * 100 < self.SHARE_PERCENT * keys:
                self.reach(100, text, self.state.began, note.seq)
            else:
                self.fall_back(0, f"{text}. Take it out again, and find another way")


class WindowsInRow(WindowGoal):
    """Something holds at the end of every window for three seconds."""

    cites = (P99,)
    seconds = 3

    def judge(self, window: Window, simulation: Simulation) -> None:
        why_not, text = self.assess(window[P99], simulation)
        if not why_not:
            self.reach(self.hold(window), text, window.seq)
        elif self.held:
            self.interrupt(why_not)

    def assess(self, p99_us: int, simulation: Simulation) -> tuple[str, str]:
        """What is wrong, or nothing and what is right."""
        raise NotImplementedError


class TameCelebrity(WindowsInRow):
    P99_US: ClassVar[int] = 20_000
    start = "One key takes half of all requests"

    def assess(self, p99_us: int, simulation: Simulation) -> tuple[str, str]:
        if asked_kind(simulation) != "hot" or asked_per_s(simulation) < 1900:
            return "The key must stay hot, at 2,000 requests per second", ""
        skew = skew_percent(simulation)
        if p99_us > self.P99_US or not 0 < skew <= 150:
            return (
                f"p99 is {p99_us / 1000:.0f} ms, and the busiest shard has {skew / 100:.2f} times "
                f"the mean",
                "",
            )
        return (
            "",
            f"p99 is {p99_us / 1000:.1f} ms, and the busiest shard has {skew / 100:.2f} times the "
            f"mean",
        )


class SplitRange(WindowsInRow):
    SKEW_PERCENT: ClassVar[int] = 130
    start = "Two shards hold the alphabet, two hold nothing"

    def assess(self, p99_us: int, simulation: Simulation) -> tuple[str, str]:
        node, skew = coordinator(simulation)[1], skew_percent(simulation)
        if node.disk.map.layout.scheme != "range" or asked_per_s(simulation) < 1100:
            return "Keep the range scheme, and 1,200 requests per second", ""
        if len(loads(simulation)) < 4 or not 0 < skew < self.SKEW_PERCENT:
            return f"The busiest shard has {skew / 100:.2f} times the mean load", ""
        return "", f"Four ranges; the busiest has {skew / 100:.2f} times the mean load"


class RebalanceCalmly(WindowGoal):
    P99_US: ClassVar[int] = 25_000
    KEYS_MIN: ClassVar[int] = 300
    start = "Four shards, and a fifth to come"
    watches = (NoteEvent, MetricEvent)
    cites = (P99,)

    class State(msgspec.Struct):
        began: int = 0  # seq of the change under way, 0: none that counts
        worst_us: int = 0  # p99 of its windows
        ended: int = 0  # seq of its cut-over: one more window is looked at
        keys: int = 0

    state: State

    def on_event(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        state = self.state
        if event.name == "migration_began":
            joins = shard_joins(simulation)
            state.began, state.worst_us, state.ended = event.seq if joins else 0, 0, 0
        elif event.name == "cut_over" and state.began:
            state.ended, state.keys = event.seq, event.fields["keys"]

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        if not state.began:
            return
        state.worst_us = max(state.worst_us, window[P99])
        worst = f"{state.worst_us / 1000:.1f} ms"
        if asked_per_s(simulation) < 1900:
            state.began = 0
            self.fall_back(0, "Keep 2,000 requests per second while keys move")
        elif state.worst_us > self.P99_US:
            state.began = 0
            allowed = f"{self.P99_US // 1000} ms were allowed"
            self.fall_back(
                0,
                f"p99 went up to {worst} while keys moved; {allowed}. Take the shard out and try "
                f"again",
            )
        elif state.ended and state.keys >= self.KEYS_MIN:
            text = f"{state.keys} keys moved, and p99 never passed {worst}"
            self.reach(100, text, state.began, state.ended, window.seq)
        elif not self.percent:
            self.reach(30, "Keys move, and p99 holds so far", window.seq)


class StaleRead(Goal):
    start = "Every read is fresh"
    watches = (CheckEvent,)

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, CheckEvent) and event.checker == "no-stale-read" and not event.holds:
            self.reach(100, event.text, *event.evidence, event.seq)


FAST = at(1, "throttle", keys_per_s=500, batch_keys=10)
GENTLE = at(1, "throttle", keys_per_s=50, batch_keys=2)
CHALLENGES = (
    Challenge(
        name="first-move",
        title="A new shard under load",
        scenario="steady",
        goal=FirstMove,
        brief="Bring a spare shard in while 2,000 requests per second continue. No request may "
        "fail.",
        hints=(
            "Select a spare server, drawn as a square.",
            "Add it, and watch the keys move until the cut-over.",
        ),
        solution=(at(1, "add_shard", node="spare"),),
        near_miss=(SCHEME.at(1, "jump"),),
        controls=("add_shard",),
        panels=("Key space",),
    ),
    Challenge(
        name="join-under-12",
        title="The tenth shard",
        scenario="steady",
        goal=JoinCheaply,
        parameters={"scheme": "modulo", "shards": 9, "spares": 1, "keys": 2000},
        brief="Nine shards by modulo hash. Bring in the tenth so that its joining moves less than "
        "12 % of the keys.",
        hints=(
            "What would modulo do? The table shows the share each scheme would move.",
            "A tenth of the keys must move in any case: choose a scheme that moves hardly more, "
            "before the tenth joins.",
            "Changing the scheme moves nearly everything, once. Only the joining counts here.",
        ),
        solution=(FAST, SCHEME.at(1, "jump"), at(5, "add_shard")),
        near_miss=(FAST, at(1, "add_shard"), SCHEME.at(5, "jump")),
        panels=("Key space",),
    ),
    Challenge(
        name="tame-celebrity",
        title="Tame the hot key",
        scenario="celebrity",
        goal=TameCelebrity,
        brief="One key takes half of all requests. Bring p99 of reads under 20 ms, no shard above "
        "1.5 times the mean, for three seconds.",
        hints=(
            "More shards, splits and weights only move keys. All of this load is on one key.",
            "Most requests are reads, and a read can be answered by a replica.",
            "Replicate the key named hot on all shards.",
        ),
        solution=(at(1, "spread", key="hot", holders=4),),
        near_miss=(POPULARITY.at(1, "uniform"),),
        controls=("add_shard", "spread"),
        panels=("Load by shard",),
    ),
    Challenge(
        name="split-range",
        title="Where to cut the alphabet",
        scenario="alphabet",
        goal=SplitRange,
        brief="Names are not spread evenly over the alphabet. Split the ranges so that four "
        "shards share the load, "
        "the busiest with less than 1.3 times the mean, for three seconds.",
        hints=(
            "A-M has about two thirds of the keys. Look at the keys of each shard after a cut.",
            "A quarter of the keys lies before d, another from d to h. What is left of A-M is a "
            "little short of a quarter.",
            "The quarter marks lie near d, i and q. The end of a range may go to the server that "
            "holds the next one.",
        ),
        solution=(
            at(1, "split", node="s2", to="s3", at="q"),
            at(3, "split", node="s1", to="s4", at="d"),
            at(6, "split", node="s4", to="s2", at="i"),
        ),
        near_miss=(SCHEME.at(1, "ring"),),
        controls=("split",),
        panels=("Key space",),
    ),
    Challenge(
        name="rebalance-calmly",
        title="Quietly, please",
        scenario="rebalance",
        goal=RebalanceCalmly,
        brief="Bring in another shard, and keep p99 of reads at 25 ms or less while keys move. "
        "You can set the throttle.",
        hints=(
            "Keys that move stand in the same queues as the requests.",
            "A batch is one piece of work: with fifty keys of a millisecond each, every request "
            "behind it waits for fifty milliseconds.",
            "Set the throttle first, with few keys in a batch; then let the spare shard join.",
        ),
        solution=(GENTLE, at(2, "add_shard")),
        near_miss=(GENTLE, SCHEME.at(2, "jump")),
        controls=("throttle", "add_shard"),
        panels=("Latency of reads",),
    ),
    Challenge(
        name="stale-read",
        title="The router that did not hear",
        scenario="steady",
        goal=StaleRead,
        parameters={"fencing": False, "rate_per_s": 500},
        brief="Shards in this cluster answer every request, even for keys that have moved away. "
        "Make a client read a value that is older than an acknowledged write.",
        hints=(
            "A router uses the newest map that it has received. What happens if it receives none?",
            "Cut the link between one router and the coordinator, then let keys move.",
        ),
        solution=(at(1, "cut", a="r2", b="m1"), at(2, "add_shard")),
        near_miss=(at(1, "crash", node="r2"), at(2, "add_shard")),
    ),
)
