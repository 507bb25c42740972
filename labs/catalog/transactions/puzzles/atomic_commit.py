"""The fewest changes with which a careless two-phase commit survives three schedules."""

from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache, partial
from textwrap import wrap

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.shard import OWNERS
from labs.catalog.transactions.stories import TWO_SHARDS
from labs.engine.definition import Lab
from labs.engine.puzzles import Brief, Case, Explanation, Move, Puzzle, Stage, Verdict, shuffle
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

COORDINATOR, SHARDS = "coordinator", tuple(OWNERS)
NODES = (COORDINATOR, *SHARDS)
VOTES, LEARNS, REBOOTS, TIMES_OUT = "votes yes", "hears the decision", "loses power", "times out"
CHANGES = {
    "sync_decision": ("syncs its decision", "A commit is on disk before any shard hears of it."),
    "sync_vote": ("syncs before it votes", "Its prepared change now survives a power loss."),
    "wait_in_doubt": ("waits when in doubt", "It now asks the coordinator instead of aborting."),
    "lock_rows": ("locks its row", "No other payment can use the row while it is prepared."),
}
# The steps before the fault, its victim (0 is the shard that goes first, 2 the coordinator), and
# the fault. About half of them do no harm.
FAULTS = (
    *((after, victim, REBOOTS) for after in (1, 2, 3) for victim in (0, 1, 2)),
    *((after, victim, TIMES_OUT) for after, victim in ((1, 0), (1, 2), (2, 1), (3, 1))),
)
OUTCOMES = ("both abort", "only one books", "both book")
TONES = dict(zip(NODES, "412", strict=True))
type Schedule = tuple[tuple[str, str], ...]


def name_node(id: str) -> str:
    return f"the {id}" if id == COORDINATOR else id


def write_schedule(fault: int, first: int) -> Schedule:
    after, victim, event = FAULTS[fault]
    nodes = (SHARDS[first], SHARDS[1 - first], COORDINATOR)
    steps = ((nodes[0], VOTES), (nodes[1], VOTES), (nodes[0], LEARNS))
    return (*steps[:after], (nodes[victim], event))


@lru_cache(maxsize=4096)
def find_bookers(lab: Lab, schedule: Schedule, rules: frozenset[tuple[str, str]]) -> list[str]:
    """The shards that have booked the payment once everything has settled."""
    stage = Stage(lab, story=TWO_SHARDS)
    for id in NODES:
        own = frozenset(rule for rule in CHANGES if (id, rule) in rules)
        stage[id].config = replace(stage[id].config, rules=own)
    stage.inject("shop", COORDINATOR, m.Start(1, TWO_SHARDS, ""))
    for id, event in schedule:
        if event == REBOOTS:
            stage.reboot(id)
        elif event == TIMES_OUT:
            stage.expire(id, "payment 1" if id == COORDINATOR else "inquiry")
        else:
            stage.relay(COORDINATOR, id)
            stage.relay(id, COORDINATOR)
    stage.settle(*NODES)
    for id in SHARDS:
        stage.expire(id, "inquiry")
        stage.settle(*NODES)
    return [id for id in SHARDS if stage[id].disk.booked]


class AtomicCommit(Puzzle):
    name = "atomic-commit"
    title = "Repair two-phase commit"
    is_ordered = False
    names = SHARDS

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        faults = sorted(shuffle(rng, range(len(FAULTS)))[:3])
        firsts = (0, rng.between(0, 1), rng.between(0, 1))
        return {"schedules": list(zip(faults, firsts, strict=True))}

    def set_up(self) -> None:
        swap, rows = self.rng.between(0, 1), shuffle(self.rng, self.case["schedules"])
        self.schedules = [write_schedule(fault, first ^ swap) for fault, first in rows]
        self.rules = frozenset[tuple[str, str]]()

    def pose(self) -> Brief:
        stories = (", then ".join(map(" ".join, schedule)) for schedule in self.schedules)
        return Brief(
            "Change the code so that in each schedule both shards book the payment, or neither.",
            (
                "A shard syncs only the final outcome. If it is in doubt after a timeout or a "
                "restart, it aborts.",
                "A vote reaches the coordinator at once. The coordinator decides as soon as it has "
                "both, and syncs no decision. Asked about a payment that it does not remember, it "
                "answers “aborted”.",
                "A node that loses power restarts at once, and messages on their way from it are "
                "lost. After each schedule, the protocol continues without further faults.",
                *(
                    f"Schedule {number}: {story.replace(COORDINATOR, 'the coordinator')}."
                    for number, story in enumerate(stories, 1)
                ),
            ),
        )

    def list_moves(self) -> Iterator[Move]:
        for id in NODES:
            for rule, (action, _) in CHANGES.items():
                if (id == COORDINATOR) == (rule == "sync_decision"):
                    yield Move(id, action, partial(self.change, id, rule))

    def change(self, id: str, rule: str) -> str:
        self.rules |= {(id, rule)}
        return CHANGES[rule][1]

    def judge(self) -> Verdict:
        for number, schedule in enumerate(self.schedules, 1):
            if len(bookers := find_bookers(self.lab, schedule, self.rules)) == 1:
                return Verdict(False, f"In schedule {number}, only {bookers[0]} books the payment.")
        return Verdict(True, "The shards agree in all three schedules.")

    def list_failures(self, rules: frozenset[tuple[str, str]]) -> list[int]:
        numbered = enumerate(self.schedules, 1)
        return [n for n, schedule in numbered if len(find_bookers(self.lab, schedule, rules)) == 1]

    def explain_answer(self) -> Explanation:
        if failures := self.list_failures(self.rules):
            text = " ".join(map(self.explain_failure, failures))
            return Explanation(text, 0, [f"Schedule {number}" for number in failures])
        needs = (
            f"Schedule {number} fails unless {name_node(id)} {CHANGES[rule][0]}."
            for id, rule in sorted(self.rules)
            for number in self.list_failures(self.rules - {(id, rule)})
        )
        return Explanation(" ".join(sorted(needs)))

    def explain_failure(self, number: int) -> str:
        victim, event = self.schedules[number - 1][-1]
        if victim == COORDINATOR:
            cause = "forgets a commit that one shard has heard, and tells the other “aborted”"
        elif event == REBOOTS and (victim, "sync_vote") not in self.rules:
            cause = "forgets the change for which it has voted yes"
        else:
            cause = "aborts alone, although it has voted yes"
        return f"In schedule {number}, {name_node(victim)} {event} and {cause}."

    def draw_scene(self) -> Scene:
        scene = Scene(306, "Tap a change to switch it on or off.")
        for id, card in zip(NODES, Rect(0, 0, WIDTH, 136).split(3), strict=True):
            scene.add_box(card, id, name=id, tone=TONES[id], align="top")
            for row, move in enumerate(move for move in self.moves.values() if move.actor == id):
                at = Rect(card.x + 4, 24 + 37 * row, card.width - 8, 34)
                scene.add_button(at, *wrap(move.action, 14), move=move.text)
        for row, (name, outcome) in enumerate(self.show().items()):
            y, tone = 142 + 56 * row, "bad" if outcome == OUTCOMES[1] else "good"
            if not self.rules:  # finding the harmful schedules is part of the task
                outcome = tone = ""
            lines = name, *wrap(outcome, 10)
            scene.add_box(Rect(0, y, WIDTH, 52), *lines, name=name, tone=tone, align="left")
            cells = Rect(80, y + 3, 277, 46).split(4, 2)
            for (id, event), at in zip(self.schedules[row], cells, strict=False):
                scene.add_box(at, "", id, *wrap(event, 9), tone=TONES[id])
        return scene

    def show(self) -> dict[str, str]:
        return {
            f"Schedule {number}": OUTCOMES[len(find_bookers(self.lab, schedule, self.rules))]
            for number, schedule in enumerate(self.schedules, 1)
        }
