"""Stale reads under quorums: too little overlap, a write that is under way, or a lost disk."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from itertools import product
from typing import NamedTuple

from labs.catalog.replication.config import NO_LEADER
from labs.catalog.replication.messages import Get, Has, Put, Reply, Request
from labs.engine.definition import Lab
from labs.engine.measures import listed
from labs.engine.puzzles import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Stage,
    Verdict,
    pick,
)
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

KEY, READERS = "title", ("Ben", "Eva")
CONFIRMED = "Ana's write is confirmed"
BEN_NEW, BEN_OLD = "Ben reads the new value", "Ben reads the old value"
EVA_NEW, EVA_OLD = "Eva reads the new value", "Eva reads the old value"
GOALS = (
    (CONFIRMED, BEN_OLD),
    (BEN_NEW, EVA_OLD, CONFIRMED),
    (BEN_NEW, CONFIRMED, EVA_OLD),
    (CONFIRMED, BEN_NEW, EVA_OLD),
    (CONFIRMED, BEN_OLD, EVA_NEW),
)
FAULT = "A fault"
LABELS = {"Ana": "Write", FAULT: "Wipe"}
TONES = {"old": "2", "new": "1"}


class Contact(NamedTuple):
    replica: str
    value: str
    step: int


def find_person(event: str) -> str:
    return "Ana" if event == CONFIRMED else event.split()[0]


class StaleRead(Puzzle):
    """Each person has a coordinator that is not a replica, so every answer is a move."""

    name = "stale-read"
    title = "Read an old value from a quorum"
    names = ("s1", "s2", "s3", "s4", "s5")

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        n = rng.between(3, 5)
        return {"n": n, "w": rng.between(2, n), "r": rng.between(1, 3), "goal": pick(rng, GOALS)}

    def set_up(self) -> None:
        n, r, w = (self.case[size] for size in "nrw")
        cluster = {"design": NO_LEADER, "servers": n + 3, "members": 0, "read_repair": False}
        self.stage = Stage(self.lab, n=n, r=r, w=w, **cluster)
        self.replicas = self.stage.servers[:n]
        people = ("Ana", *READERS)[: len(self.case["goal"])]
        self.coordinators = dict(zip(people, self.stage.servers[n:], strict=False))
        self.contacts: dict[str, list[Contact]] = {who: [] for who in people}
        self.results: dict[str, str] = {}  # in the order of completion
        self.began_after: dict[str, int] = {}  # so many results
        for who, id in self.coordinators.items():
            request = Request(1, "read", KEY) if who in READERS else Request(1, "write", KEY, "new")
            self.stage.inject(who, id, request)

    def pose(self) -> Brief:
        return Brief(
            f"Make this happen: {', then '.join(self.case['goal'])}.",
            (
                "N = {n}, W = {w} and R = {r}. Every replica begins with the old value, and Ana "
                "is writing a new one.".format(**self.case),
                "Follow the goal's order: a read begins only when the previous part is complete.",
                "Replicas do not repair each other. One that is wiped has the old value again.",
            ),
        )

    def list_moves(self) -> Iterator[Move]:
        for who, id in product(self.coordinators, self.replicas):
            verb = "asks" if who in READERS else "writes to"
            yield Move(who, f"{verb} {id}", partial(self.contact, who, id), id)
        for id in self.replicas:
            yield Move(FAULT, f"wipes {id}", partial(self.wipe, id), id)

    def contact(self, who: str, id: str) -> str:
        stage, coordinator = self.stage, self.coordinators[who]
        if who in READERS and who in self.results:
            raise Impossible(f"{who}'s read already has its quorum, and has returned.")
        if not stage.relay(coordinator, id, Get if who in READERS else Put):
            raise Impossible(f"{id} has already answered {who}.")
        self.began_after.setdefault(who, len(self.results))
        stage.relay(id, coordinator, Has)
        self.contacts[who].append(Contact(id, self.get_value(id), self.step_number))
        said = f"{id} {'has' if who in READERS else 'stores'} the {self.get_value(id)} value."
        if (reply := stage.take(coordinator, who, Reply)) is None:
            return said
        read = f"{who} reads the {reply.row.value or 'old'} value"
        self.results[who] = read if who in READERS else CONFIRMED
        return f"{said} That makes a quorum, and {self.results[who]}."

    def wipe(self, id: str) -> str:
        self.stage.disk_loss(self.stage.processes[id])
        self.stage.restart(self.stage.processes[id])
        return f"{id} loses its disk, and comes back with the old value."

    def get_value(self, id: str) -> str:
        return self.stage[id].row(KEY).value or "old"

    def judge(self) -> Verdict:
        results = list(self.results.values())
        for position, who in enumerate(self.results):
            if who in READERS and self.began_after[who] < position:
                return Verdict(False, f"{who}'s read begins before {results[position - 1]}.")
        story = ", then ".join(results) or "No operation reaches its quorum"
        waiting = (
            f" {who} is still waiting." for who in self.began_after if who not in self.results
        )
        return Verdict(results == self.case["goal"], f"{story}.{''.join(waiting)}")

    def explain_answer(self) -> Explanation:
        miss = self.find_miss()
        return miss._replace(text=f"{miss.text} {self.compare_quorums()}")

    def find_miss(self) -> Explanation:
        """Explains the first part of the goal that did not happen, or else the stale read."""
        finished, stale = list(self.results), ""
        for position, event in enumerate(self.case["goal"]):
            who = find_person(event)
            contacts, quorum = self.contacts[who], self.get_quorum(who)
            if position == len(finished):
                text = f"{who} has reached {len(contacts)} of the {quorum} needed for a quorum."
                return Explanation(text, 0, [who])
            if (other := finished[position]) != who:
                step = self.contacts[other][self.get_quorum(other) - 1].step
                text = f"{other} finished in step {step}, but {who} had to finish first."
                return Explanation(text, step, [other])
            if who in READERS and self.began_after[who] < position:
                text = f"{who} began in step {contacts[0].step}, while {finished[position - 1]}"
                return Explanation(f"{text} was still waiting.", contacts[0].step, [who])
            if self.results[who] != event:
                return self.explain_read(who)
            if event in (BEN_OLD, EVA_OLD):
                stale = who
        return self.explain_read(stale)

    def explain_read(self, who: str) -> Explanation:
        contacts = self.contacts[who]
        for id, value, step in contacts:
            if value == "new":
                text = f"In step {step}, {id} gave {who} the new value, and the newest answer wins."
                return Explanation(text, step, [who, id])
        writes = {contact.replica: contact.step for contact in self.contacts["Ana"]}
        causes = defaultdict(list)
        for id, _, step in contacts:
            causes["lost" if writes.get(id, step) < step else "not received"].append(id)
        text = ", and ".join(f"{listed(ids)} had {what} the write" for what, ids in causes.items())
        return Explanation(f"When {who} asked, {text}.", contacts[-1].step, [who])

    def compare_quorums(self) -> str:
        n, r, w = (self.case[size] for size in "nrw")
        if w + r <= n:
            return f"Here W + R ≤ N ({w} + {r} ≤ {n}), so a read can miss even a confirmed write."
        return (
            f"Here W + R > N ({w} + {r} > {n}), so every read quorum shares a replica with the "
            "write's quorum, once that is complete."
        )

    def get_quorum(self, who: str) -> int:
        return int(self.case["r" if who in READERS else "w"])

    def draw_scene(self) -> Scene:
        scene = Scene(262, "Tap a person or the fault, and then a replica.")
        people = Rect(0, 0, WIDTH, 62).split(len(self.contacts), 8)
        cards = Rect(0, 122, WIDTH, 84).split(len(self.replicas), 8)
        replicas = dict(zip(self.replicas, cards, strict=True))
        for who, card in zip(self.contacts, people, strict=True):
            self.draw_person(scene, who, card)
            for id, value, _ in self.contacts[who]:
                x = replicas[id].centre[0] + (card.centre[0] - WIDTH / 2) / 8
                ends = [(card.centre[0], card.height), (x, replicas[id].y)]
                ends = ends[::-1] if who in READERS else ends
                scene.add_line(*ends, kind="arrow", tone=TONES[value], alt=f"{id}: {value}")
        scene.add_box(Rect(100, 218, 160, 44), FAULT, "wipes a disk", name=FAULT)
        for id, card in replicas.items():
            value = self.get_value(id)
            note = value + ", wiped" * bool(
                value == "old" and self.find_step(f"{FAULT} wipes {id}")
            )
            scene.add_box(card, id, note, name=id, tone=TONES[value], align="top")
        for move in self.moves.values():
            at, label = replicas[move.target].take_footer(), LABELS.get(move.actor, "Ask")
            scene.add_button(at, label, move=move.text, owner=move.actor)
        return scene

    def draw_person(self, scene: Scene, who: str, card: Rect) -> None:
        size, state, tone = ("R", "reads", "") if who in READERS else ("W", "writes", "")
        if result := self.results.get(who):
            state = f"got {result.split()[-2]} value" if who in READERS else "confirmed"
            tone = "good" if result in self.case["goal"] else "bad"
        count = f"{len(self.contacts[who])} of {size} = {self.get_quorum(who)}"
        scene.add_box(card, who, state, count, name=who, tone=tone)

    def show(self) -> dict[str, str]:
        people = {who: "done" * (who in self.results) for who in self.coordinators}
        return people | {id: self.get_value(id) for id in self.replicas}

    def propose(self) -> Iterator[list[str]]:
        """The write spreads from the first replica, and an old value is read from the last."""
        plan, written, r = list[str](), 0, self.case["r"]
        for event in self.case["goal"]:
            needed = max(written, self.case["w"] if event == CONFIRMED else 1)
            plan += [f"Ana writes to {id}" for id in self.replicas[written:needed]]
            written, who = needed, find_person(event)
            if event in (BEN_OLD, EVA_OLD):
                plan += [f"A fault wipes {id}" for id in self.replicas[-r:written]]
                plan += [f"{who} asks {id}" for id in self.replicas[-r:]]
            elif event != CONFIRMED:
                plan += [f"{who} asks {id}" for id in self.replicas[:r]]
        yield plan
