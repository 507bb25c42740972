"""A reader who makes random moves in each step of a guide, and then tries to finish it.

After the moves, the reader takes the way back that the guide offers, and does what the step says.
A move that the guide has accepted must not stand in the way of that, so no restart may be needed.
The solutions are scripts for the state that the intended path leaves. A goal, which accepts any
move, may therefore need a restart of its step. And if random moves have solved an earlier step, or
were kept, the reader may have to restart the whole guide.

Whichever moves have led to a result, it must describe the run: see claims.py.
"""

import re
from contextlib import suppress
from html import unescape
from random import Random

from playwright.sync_api import Error as PlaywrightError

from labs.catalog import find
from tests.lab_page import player
from tests.player.claims import list_false_claims
from tests.player.figure_page import figure_in
from tests.player.guide_steps import READS_US, STEP_US_MAX, make_move, moves_in
from tests.player.solver import Solver, find_solutions

MOVES_MAX = 5  # in one step
GOAL_MOVES_MAX = 12  # more, because a false result takes several tries
PAUSES_US = (0, 300_000, 1_500_000, 5_000_000)
BACK, KEEP = "Back to the steps", "Keep my changes"
RESTART_STEP, RESTART_GUIDE = "Restart this step", "Restart the guide"
MOVE_MADE = "✓ Move made"
INTERRUPTIONS = ("detour", "past", "early")  # the phases that interrupt a step
PLACEHOLDER = re.compile(r"\{[a-z][\w-]*(?: before)?\}|\bundefined\b|\bNaN\b|\[object")
# Matches the bold label of each control that an instruction tells the reader to operate.
NAMED = re.compile(
    r"\b(?:press|choose|drag|set|turn|switch)(?: on| off| the| only)* <strong>([^<]+)</strong>",
    re.IGNORECASE,
)


class DeadEndError(AssertionError):
    """Doing what the step says does not finish it."""


class Wanderer:
    def __init__(self, reader, guide, block, seed):
        self.reader, self.guide, self.block = reader, guide, block
        self.lab, self.figure = find(block.lab), figure_in(block)
        self.random = Random(f"{guide.key} {seed}")
        self.faults = {}  # the first of each kind
        self.is_on_path = True  # whether the step began in the state that its author meant
        self.seen = {}

    def open(self):
        self.reader.page.set_viewport_size({"width": 390, "height": 800})
        self.reader.open(self.block.lab, self.figure, self.guide, name=self.block.name)
        self.look()

    def play(self):
        """Returns what was wrong on the way. The moves are printed."""
        self.open()
        try:
            self.play_steps()
        except DeadEndError as error:
            self.report("dead end", str(error))
        return list(self.faults.values())

    def play_steps(self):
        wanders = True
        while self.seen["phase"] != "finished":
            done = self.seen["done"]
            print(f"{done + 1}. {self.guide.steps[done].see}")
            if wanders:
                self.wander()
            if self.seen["done"] != done or self.seen["phase"] == "finished":
                self.is_on_path = False
                continue
            try:
                self.recover() if wanders else self.solve()
            except DeadEndError:
                if self.is_on_path or RESTART_GUIDE not in self.look()["buttons"]:
                    raise
                self.press(RESTART_GUIDE)
                self.is_on_path, wanders = True, False
                continue
            if self.look()["phase"] == "result":
                self.press(self.seen["buttons"][0])

    # What must hold at every moment

    def look(self):
        before, seen = self.seen, self.reader.call("survey")
        self.seen = seen
        if before.get("phase") == "watch" and seen["phase"] in ("result", "early"):
            self.check_result()
        if found := PLACEHOLDER.search(seen["text"]):
            self.report("placeholder", seen["text"][max(0, found.start() - 50) : found.end()])
        if seen["is_reached"] and seen["missed"]:
            self.report("goal", f"It is reached beside {seen['missed']}.")
        return seen

    def check_result(self):
        words = self.seen["words"]
        if "With your changes" in words or self.seen["is_playing"]:
            return  # the guide itself says that the picture may differ
        early = re.match(r"You have solved step (\d+)", words)
        number = int(early[1]) if early else self.seen["done"] + 1
        step = self.guide.steps[number - 1]
        if untrue := list_false_claims(self.reader, self.figure, step, number):
            self.report("result", f"{untrue} is not true beside {words[:80]!r}.")

    def check_named_controls(self):
        """While the reader has not touched the step, or has just restarted it."""
        step = self.guide.steps[self.seen["done"]]
        if self.seen["phase"] != "watch":
            return
        for written in NAMED.findall(step.html):
            name = " ".join(unescape(written).split()).rstrip(".").lower()
            if not any(name in label.lower() for label in self.seen["labels"]):
                self.report("control", f"The figure has no {name!r}.")

    def check_move(self, before, after):
        """A step that is no goal takes only moves of which its source speaks."""
        step = self.guide.steps[before["done"]]
        if step.is_goal or not before["phase"] == after["phase"] == "watch":
            return
        written = " ".join([step.conditions, *step.allowed, *step.needs])
        links = [link for link in self.lab.steps if f'data-step="{link.name}"' in step.html]
        asked = {*re.findall(r"[\w-]+", written), *(link.action for link in links)}
        asked |= {action.name for action in self.lab.actions if action.starts_round}
        asked |= {
            option["action"]
            for control in self.figure["controls"]
            for option in control["options"]
            if control["name"] in asked or f'"{option["label"]}"' in step.needs
        }
        for control, action in after["moved"]:
            if not asked & ({control, action} - {None, ""}):
                self.report("wrong move", f"{action or control!r} began no detour.")

    def report(self, kind, text):
        print(f"   ! {kind}: {text}")
        self.faults.setdefault(kind, f"{kind}, in step {self.seen['done'] + 1}: {text}")

    # Random moves

    def wander(self):
        done = self.seen["done"]
        if self.random.random() < 0.8:
            self.begin()
            self.check_named_controls()
        whims = {
            self.operate: 12,
            self.toggle_play: 1,
            self.look_back: 2,
            self.start_again: 1,
            self.reload: 2,
            self.answer_guide: 3,
        }
        is_goal = self.guide.steps[done].is_goal
        if is_goal:
            whims[self.operate] *= 3
        for _ in range(self.random.randint(1, GOAL_MOVES_MAX if is_goal else MOVES_MAX)):
            self.random.choices(list(whims), list(whims.values()))[0]()
            self.look()
            self.reader.pause(self.random.choice(PAUSES_US))
            if self.look()["done"] != done:
                return

    def operate(self, among=""):
        things = [options for options in self.seen["moves"] if among in options[0][0]]
        if things:
            selector, index = self.random.choice(self.random.choice(things))
            print(f"   {selector} {index}")
            before = self.seen
            self.reader.call("operate", selector, index)
            self.check_move(before, self.look())
            if not among:
                self.operate(among='data-target="zone')

    def toggle_play(self):
        print("   play or pause")
        self.reader.click(".figure-pause")

    def look_back(self):
        print("   look back")
        self.reader.call("review", self.random.random())

    def start_again(self):
        print("   start again")
        self.reader.click(".figure-again")

    def reload(self):
        print("   reload")
        before = self.look()["phase"]
        self.reader.call("reload")
        if self.look()["phase"] == "predict" and before not in ("predict", *INTERRUPTIONS):
            self.report("reload", "The question is asked again.")

    def answer_guide(self):
        labels = [one for one in self.seen["buttons"] if one != "Skip this step"]
        if labels:
            label = self.random.choice(labels)
            self.press(label)
            self.is_on_path &= label != KEEP

    def press(self, label):
        print(f"   press {label!r}")
        self.reader.call("press", label)
        self.look()

    # The way back

    def begin(self):
        while self.seen["phase"] in ("predict", "ready"):
            self.press(self.seen["buttons"][0])

    def return_to_step(self):
        if self.seen["phase"] in INTERRUPTIONS:
            self.press(self.seen["buttons"][0])
        if self.seen["phase"] in INTERRUPTIONS:
            self.report("way back", f"One press leads only to the phase {self.seen['phase']!r}.")
            self.press(self.seen["buttons"][0])

    def recover(self):
        self.return_to_step()
        # In the past, a control may still stand where the step wants it.
        player(self.reader.page, "p.transport.endReview()")
        self.reader.advance(0)
        if self.look()["phase"] == "result":
            self.is_on_path = False
            return
        self.begin()
        must_go_on = self.is_on_path and not self.guide.steps[self.seen["done"]].is_goal
        if must_go_on or RESTART_STEP not in self.seen["buttons"]:
            is_made = must_go_on and self.seen["receipt"] == MOVE_MADE
            if is_made and self.ends_by_itself():
                return
            try:
                self.solve()
                return
            except DeadEndError as error:
                # A script cannot go on from the middle, but none of its moves may be refused.
                if must_go_on and (self.look()["phase"] == "detour" or not self.find_script()):
                    kind = "wrong move" if is_made else "restart"
                    self.report(kind, f"Only a restart can help. {error}")
                self.look()
                self.return_to_step()
                if RESTART_STEP not in self.seen["buttons"]:
                    raise
        self.press(RESTART_STEP)
        self.begin()
        self.check_named_controls()
        self.solve()

    def ends_by_itself(self):
        with suppress(AssertionError):
            self.await_terms(0)
        return self.look()["phase"] == "result"

    def find_script(self):
        return find_solutions(self.block.lab, self.figure).get(self.seen["done"] + 1)

    def solve(self):
        """Does what the step says, up to its result."""
        self.begin()
        done = self.seen["done"]
        step = self.guide.steps[done]
        try:
            if solve := self.find_script():
                if self.seen["phase"] != "result":
                    solve(LenientSolver(self.reader, self.figure, READS_US / 1e6))
            else:
                self.follow_terms(step)
            self.await_terms(0)
        except (AssertionError, PlaywrightError) as error:
            if self.look()["phase"] != "result" and self.seen["done"] == done:
                raise DeadEndError(str(error).splitlines()[0]) from error

    def follow_terms(self, step):
        moves = list(moves_in(step, self.lab, self.figure))
        for at, (_, _, move) in enumerate(moves):
            if self.look()["waiting"] < len(moves) - at:
                continue
            if move:
                self.reader.pause(READS_US)
                make_move(self.reader, move, None)
            self.await_terms(len(moves) - at - 1)

    def await_terms(self, count):
        done = self.seen["done"]
        for _ in range(len(self.guide.steps)):
            self.reader.advance(STEP_US_MAX, count)
            if self.look()["waiting"] <= count or self.seen["done"] != done:
                return
            if self.seen["phase"] == "early":
                self.press("Continue")
            elif self.seen["phase"] == "watch" and not self.seen["is_playing"]:
                self.toggle_play()
            else:
                break
        raise AssertionError(f"The guide stays in the phase {self.seen['phase']!r}.")


class LenientSolver(Solver):
    def expect_unsolved(self, seconds=5):
        self.wait(seconds)
