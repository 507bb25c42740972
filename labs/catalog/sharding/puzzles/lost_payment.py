"""A confirmed payment is lost while its shard moves, because the runbook has a gap."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial

from labs.catalog.sharding.experiments.handover import PAYERS, PAYMENT, list_accounts
from labs.catalog.sharding.messages import Answer, Request
from labs.catalog.sharding.state import WORKER
from labs.engine.definition import Lab
from labs.engine.diagrams import Tiles
from labs.engine.measures import Table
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
    shuffle,
)
from labs.engine.puzzles.scene import Rect, Scene
from labs.engine.rng import Rng

ROUTER, CLIENT, KEYS = "r1", "c1", len(PAYERS)
SNAPSHOT, LOAD, REPLAY = "s1 takes a snapshot", "s1 sends the snapshot", "s1 sends the changes"
PAUSE, RESUME, SWITCH = "Router pauses writes", "Router resumes writes", "Router switches to s2"
GOAL = {"Ana": "lost", "Ben": "kept"}


class LostPayment(Puzzle):
    name = "lost-payment"
    title = "Lose a payment while a shard moves"
    names = tuple(GOAL)

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        steps = shuffle(rng, [LOAD, PAUSE, PAUSE, *[REPLAY] * pick(rng, (1, 2, 2, 2))])
        steps[steps.index(PAUSE, steps.index(PAUSE) + 1)] = RESUME
        if pick(rng, (False, False, True)):
            steps.remove(RESUME)
        is_load_first = steps.index(LOAD) < steps.index(REPLAY)  # then versions decide nothing
        newer_wins = is_load_first or pick(rng, (False, True))
        return {"runbook": [SNAPSHOT, *steps, SWITCH], "newer_wins": newer_wins}

    def set_up(self) -> None:
        cluster = {"shards": 2, "spares": 0, "routers": 1, "keys": KEYS, "watched": True}
        newer_wins = self.case["newer_wins"]
        self.stage = Stage(self.lab, experiment="handover", newer_wins=newer_wins, **cluster)
        self.stage.held.clear()
        self.left = list(self.case["runbook"])
        self.accounts = dict(zip(GOAL, list_accounts(KEYS), strict=False))
        self.gaps: dict[str, int] = {}  # how many steps came before each payment
        self.answers: dict[str, Answer] = {}
        self.snapshot = "not taken"

    def pose(self) -> Brief:
        rows = tuple((str(number), step) for number, step in enumerate(self.left, 1))
        runbook = Table(
            title="The runbook", columns=("Step", "Action"), rows=rows, diagram=Tiles(text="{1}")
        )
        return Brief(
            "Finish the move with both payments confirmed. Ana must pay at the earliest point "
            "where a payment is lost, and Ben at the latest point where one is kept.",
            (
                "Follow the runbook in order. Ana and Ben each pay once into their own account, "
                "between the runbook's first and last steps. A paused router refuses payments.",
                "The changes are the rows written since the snapshot that s1 has not yet sent.",
                "When a row arrives twice, s2 keeps the newer version."
                if self.case["newer_wins"]
                else "When a row arrives twice, s2 keeps the one that arrived last.",
            ),
            [runbook],
        )

    def list_moves(self) -> Iterator[Move]:
        for step in (SNAPSHOT, LOAD, REPLAY, PAUSE, RESUME, SWITCH):
            if step in self.case["runbook"]:
                actor, action = step.split(" ", 1)
                target = "s2" if step in (LOAD, REPLAY) else ""
                yield Move(actor, action, partial(self.follow, step), target)
        for payer in GOAL:
            yield Move(payer, "pays", partial(self.pay, payer), "Router")

    def follow(self, step: str) -> str:
        if not self.left:
            raise Impossible("The move is already finished.")
        if step != self.left[0]:
            raise Impossible(f"The runbook's next step is “{self.left[0]}”.")
        del self.left[0]
        if step in (PAUSE, RESUME):
            self.stage[ROUTER].memory.is_paused = step == PAUSE
            return f"The router now {'refuses' if step == PAUSE else 'accepts'} payments."
        if step == LOAD:
            while self.stage.expire("s1", "copy"):
                pass
        else:
            timer = {SNAPSHOT: "copy", REPLAY: "replay", SWITCH: "cut-over"}[step]
            self.stage.act(ROUTER, "on_timer", timer)
        self.finish_work()
        if step == SNAPSHOT:
            self.snapshot = self.describe("s1")
            return f"The snapshot has {self.snapshot}."
        return f"{'s1 deletes its rows, and ' * (step == SWITCH)}s2 has {self.describe('s2')}."

    def pay(self, payer: str) -> str:
        if payer in self.answers:
            raise Impossible(f"{payer} pays only once.")
        if SNAPSHOT in self.left or not self.left:
            raise Impossible("A payment must come after the snapshot and before the switch.")
        self.stage.inject(CLIENT, ROUTER, Request(0, CLIENT, self.accounts[payer], str(PAYMENT)))
        self.finish_work()
        answer = self.stage.take("s1", CLIENT, Answer) or self.stage.take(ROUTER, CLIENT, Answer)
        self.answers[payer], self.gaps[payer] = answer, len(self.case["runbook"]) - len(self.left)
        if answer.outcome != "ok":
            return "Writes are paused, so the router refuses the payment."
        return f"s1 confirms the payment, and {payer}'s balance there is {answer.value}."

    def finish_work(self) -> None:
        self.stage.settle(ROUTER, "s1", "s2")
        while self.stage.expire("s1", WORKER) or self.stage.expire("s2", WORKER):
            pass

    def describe(self, shard: str) -> str:
        balances = self.stage[shard].read_balances()
        rows = (f"{who} {balances[key]}" for who, key in self.accounts.items() if key in balances)
        return ", ".join(rows) or "no rows"

    def find_fate(self, payer: str) -> str:
        if (answer := self.answers.get(payer)) is None:
            return "not made"
        if answer.outcome != "ok":
            return "refused"
        if self.left:
            return "confirmed"
        balance = self.stage["s2"].read_balances()[self.accounts[payer]]
        return "kept" if str(balance) == answer.value else "lost"

    def judge(self) -> Verdict:
        if self.left:
            return Verdict(False, "The move is not finished.")
        fates = {payer: self.find_fate(payer) for payer in GOAL}
        text = "Ana's payment was {Ana}, and Ben's was {Ben}.".format(**fates)
        if fates != GOAL:
            return Verdict(False, text)
        gaps = self.sort_gaps()
        if self.gaps["Ana"] > gaps["lost"][0]:
            return Verdict(False, f"{text} But an earlier payment can be lost too.")
        if self.gaps["Ben"] < gaps["kept"][-1]:
            return Verdict(False, f"{text} But a later payment can be kept too.")
        return Verdict(True, text)

    def sort_gaps(self) -> dict[str, list[int]]:
        """The gaps of the runbook, by the fate of a payment that is made there."""
        gaps, steps = defaultdict(list), self.case["runbook"]
        for gap in range(1, len(steps)):
            trial = LostPayment(self.lab, self.case)
            for step in (*steps[:gap], "Ana pays", *steps[gap:]):
                trial.moves[step].make()
            gaps[trial.find_fate("Ana")].append(gap)
        return gaps

    def explain_answer(self) -> Explanation:
        if self.left:
            return Explanation(f"The runbook's next step is “{self.left[0]}”.")
        gaps = self.sort_gaps()
        best = {"Ana": gaps["lost"][0], "Ben": gaps["kept"][-1]}
        wrong = [payer for payer in GOAL if self.find_fate(payer) != GOAL[payer]]
        wrong = wrong or [payer for payer in GOAL if self.gaps[payer] != best[payer]]
        step = self.find_step(f"{wrong[0]} pays") if wrong else 0
        return Explanation(" ".join(map(self.explain_payment, wrong or GOAL)), step, wrong)

    def explain_payment(self, payer: str) -> str:
        if not (step := self.find_step(f"{payer} pays")):
            return f"{payer} never paid."
        fate, paid = self.find_fate(payer), f"{payer} paid in step {step}"
        if fate == "refused":
            return f"{paid}, while the router was paused."
        later = [move.text for move in self.moves_made[step:]]
        if REPLAY not in later:
            return f"{paid}, and s1 sent no changes after that."
        text = f"{paid}, and step {step + later.index(REPLAY) + 1} carried the payment to s2."
        if fate == "lost":
            return f"{text} The older snapshot overwrote it in step {self.find_step(LOAD)}."
        return text

    def draw_scene(self) -> Scene:
        scene = Scene(280, "Tap the runbook's steps from the top, and pay in between.")
        scene.add_label(Rect(0, 0, 160, 16), "Runbook")
        for row, step in enumerate(self.case["runbook"]):
            scene.add_button(Rect(0, 18 + 38 * row, 160, 34), step, move=step)
        self.draw_cluster(scene)
        self.draw_transfer(scene)
        return scene

    def draw_cluster(self, scene: Scene) -> None:
        router = self.stage[ROUTER]
        state, tone = ("paused", "busy") if router.memory.is_paused else ("accepts writes", "")
        scene.add_box(Rect(212, 102, 108, 38), "Router", state, name="Router", tone=tone)
        for payer, card in zip(GOAL, Rect(172, 0, 188, 82).split(2), strict=True):
            fate = self.find_fate(payer)
            tone = {"not made": "", "confirmed": "busy", GOAL[payer]: "good"}.get(fate, "bad")
            note = fate if payer in self.answers else "has not paid"
            scene.add_box(card, payer, note, name=payer, tone=tone, align="top")
            scene.add_button(card.take_footer(), "Pay", move=f"{payer} pays")
        for shard, card in zip(("s1", "s2"), Rect(172, 164, 188, 56).split(2, 28), strict=True):
            scene.add_box(card, shard, *self.describe(shard).split(", "), name=shard, tone="1")
        scene.connect("Router", router.disk.owner, alt=f"The router uses {router.disk.owner}")

    def draw_transfer(self, scene: Scene) -> None:
        unsent = [
            payer
            for payer in GOAL
            if self.find_fate(payer) != "refused"
            and self.find_step(f"{payer} pays") > self.find_step(REPLAY)
        ]
        notes = (
            f"Snapshot: {self.snapshot}",
            f"Unsent changes: {', '.join(unsent) or 'none'}",
            f"s2 keeps the {'newer version' if self.case['newer_wins'] else 'last arrival'}",
        )
        scene.add_box(Rect(172, 226, 188, 54), "", *notes, tone="idle", align="left")
        for move in self.moves_made[-1:]:
            if move.target:
                scene.connect(move.actor, move.target)

    def show(self) -> dict[str, str]:
        router = self.stage[ROUTER]
        return {
            **{payer: self.find_fate(payer) if payer in self.answers else "" for payer in GOAL},
            "Router": "paused" if router.memory.is_paused else f"uses {router.disk.owner}",
            **{shard: self.describe(shard) for shard in ("s1", "s2")},
        }

    def propose(self) -> Iterator[list[str]]:
        gaps = self.sort_gaps()
        if gaps["lost"] and gaps["kept"]:
            plan, ana, ben = list(self.left), gaps["lost"][0], gaps["kept"][-1]
            plan.insert(ana, "Ana pays")
            plan.insert(ben + (ben > ana), "Ben pays")
            yield plan
