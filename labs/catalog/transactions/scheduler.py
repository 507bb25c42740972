"""A shop that runs the statements of Ana and Ben in an order that the student has chosen.

A schedule such as "AABABB" says whose turn it is, and each session has three: to read, to write and
to commit. A session that is still open afterwards, because it was aborted, retries alone. A round
is played once, so that its result stays until the schedule or the isolation level changes.
"""

from itertools import permutations
from typing import Any, NamedTuple

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.shop import Shop
from labs.catalog.transactions.stories import PEOPLE, is_right
from labs.engine.node import Context

SERIAL = "AAABBB"
SCHEDULES = tuple(sorted({"".join(turns) for turns in permutations(SERIAL)}))
SESSIONS = {who[0]: who for who in PEOPLE}
TURN_LATENCIES = 12  # from one turn to the next, which is ample for a statement and its answer


class Try(NamedTuple):
    level: str
    schedule: str
    is_right: bool
    aborted: str  # the session that had to retry, if any


class Scheduler(Shop):
    class Memory(Shop.Memory):
        schedule: str = SERIAL
        turns: int = 0  # that were given in this round
        tries: tuple[Try, ...] = ()  # one for each level and schedule, the latest last

    memory: Memory

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "turn":
            self.give_turn(ctx)
        elif self.memory.start.round:
            self.ask(ctx)  # those who have not finished, instead of beginning another round
        else:
            super().on_timer(timer, ctx)

    def reorder(self, schedule: str, ctx: Context) -> None:
        self.memory.schedule = schedule
        self.begin(self.memory.start.story, self.memory.start.level, ctx)

    def begin(self, story: str, level: str, ctx: Context) -> None:
        super().begin(story, level, ctx)
        self.memory.turns = 0
        ctx.set_timer("turn", TURN_LATENCIES * self.config.latency_us // 2)

    def give_turn(self, ctx: Context) -> None:
        memory = self.memory
        if not memory.waits_for:
            return
        left = memory.schedule[memory.turns :]
        who = SESSIONS[left[0]] if left else memory.waits_for[0]
        ctx.send(who, m.Turn(memory.start.round, may_commit=who[0] not in left[1:]))
        memory.turns += 1
        ctx.set_timer("turn", TURN_LATENCIES * self.config.latency_us)

    def judge(self, ctx: Context) -> None:
        super().judge(ctx)
        memory, start = self.memory, self.memory.start
        results = {who: done.result for who, done in memory.told.items()}
        aborted = next((who for who, done in memory.told.items() if done.conflicts), "")
        latest = Try(start.level, memory.schedule, is_right(start.story, results), aborted)
        victims = {one.aborted for one in memory.tries if one.schedule[0] == memory.schedule[0]}
        memory.tries = (*(one for one in memory.tries if one[:2] != latest[:2]), latest)
        if aborted and victims - {"", aborted}:
            ctx.note("other_aborted", who=aborted)
        if not latest.is_right and memory.schedule.endswith("AA"):
            ctx.note("wrote_late")

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "round": memory.start.round,
            "schedule": memory.schedule,
            "turns": memory.turns,
            "finished": bool(memory.start.round and not memory.waits_for),
            "tries": memory.tries,
        }
