"""Makes a question of a passing program. The program is parsed and run only in jails.

A *suspect* is a change that breaks a guarantee without an exception, in a case that the unchanged
program passes and whose story is short. A question has four suspects, none of which could cause
the story of another. The key is drawn from them last, so the changes alone cannot give it away.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, partial
from random import Random

import msgspec
from msgspec.structs import replace

from labs.engine.events import CheckEvent
from labs.exercises.case_run import CaseRun, RuleViolation, TimeLimit, never
from labs.exercises.cases import Case
from labs.exercises.changes.evidence import collect_steps, unfold_story
from labs.exercises.changes.model import Change, ChangeQuestion
from labs.exercises.definition import Exercise, Test
from labs.exercises.rules import Finding, Undecided, keeps_running
from labs.exercises.shrinker import Shrinker
from labs.exercises.story import Story, tell_story
from labs.exercises.story.text import list_lines
from labs.sandbox.jail import Jail, Limits
from labs.sandbox.student.programs import LIBRARY, Interrupted, assigning_blame, reusing
from labs.sandbox.student.protocol import Crash

CHOICES = 4
LISTING_LINES_MAX, LINE_CHARACTERS_MAX, STORY_LINES_MAX = 200, 200, 36
CASE_NODES_MAX, CASE_CALLS_MAX, CASES_MAX = 3, 40, 8
SHRINKING_TRIES_MAX = 40
RUN_INPUTS_MAX = 4_000  # which ends a storm of messages early
# For one question. The time only protects the worker from slow programs and endless loops, and is
# long enough for a very busy machine.
RUNS_MAX, SEARCH_S_MAX = 400, 300


class Proposal(msgspec.Struct, frozen=True):
    """The answer of `guest`."""

    listing: str
    shape: str
    changes: tuple[tuple[int, str], ...]


class Exhausted(BaseException):
    """The search has used up its budget, or is no longer wanted."""


def propose(source: str, seed: str) -> Proposal | None:
    """None if the source cannot be listed. Raises TransientFailure."""
    modules = ("labs.exercises.mutations", LIBRARY)
    with (
        suppress(Crash, msgspec.ValidationError),
        assigning_blame(),
        Jail("labs.exercises.changes.guest", modules=modules, limits=Limits()) as jail,
    ):
        jail.send({"source": source, "seed": seed})
        proposal = msgspec.convert(jail.receive(), Proposal)
        lines = proposal.listing.split("\n")
        if len(lines) <= LISTING_LINES_MAX and max(map(len, lines)) <= LINE_CHARACTERS_MAX:
            return proposal
    return None


@cache
def find_shape(source: str) -> str:
    proposal = propose(source, "")
    return proposal.shape if proposal else ""


def ask_about(
    exercise: Exercise, source: str, seed: str, cancelled: Callable[[], bool] = never
) -> ChangeQuestion | None:
    """None if the program gives no clear question within the limits, or if it is our reference,
    about which students practise. Raises TransientFailure.
    """
    with reusing(source):
        proposal = propose(source, seed)
        if proposal is None or proposal.shape == find_shape(exercise.reference.text):
            return None
        search = Search(exercise, proposal, cancelled)
        suspects = search.draw_suspects(seed)
    dice = Random(f"key {seed}")  # noqa: S311
    return search.build_question(suspects, dice.choice(suspects)) if suspects else None


def list_cases(exercise: Exercise, seed: int) -> list[Case]:
    """Of the short tests that were written by hand, the smallest first."""
    tests = (one for one in exercise.tests if type(one) is Test and not (one.long or one.measured))
    short = [
        case
        for case in (test.case(seed) for test in tests)
        if case.nodes <= CASE_NODES_MAX and len(case.calls) <= CASE_CALLS_MAX
    ]
    return sorted(short, key=lambda case: len(case.calls))[:CASES_MAX]


@dataclass(frozen=True, slots=True)
class Suspect:
    change: Change
    failure: RuleViolation
    story: Story


@dataclass
class Search:
    """It remembers what it has found, so further questions about the program cost little."""

    exercise: Exercise
    proposal: Proposal
    cancelled: Callable[[], bool] = never
    suspects: dict[Change, Suspect | None] = field(default_factory=dict)
    outcomes: dict[tuple[Change, Change], str | None] = field(default_factory=dict)

    def draw_suspects(self, seed: str) -> list[Suspect]:
        """Four in the order of their lines, or none."""
        dice = Random(seed)  # noqa: S311
        self.time_limit, self.runs_left = TimeLimit(SEARCH_S_MAX, self.cancelled), RUNS_MAX
        self.cases = list_cases(self.exercise, dice.randrange(1, 10**6))
        chosen: dict[int, Suspect] = {}  # by line
        with suppress(Exhausted):
            for change in self.shuffle_changes(dice):
                new = None if change.line in chosen else self.examine(change)
                if new and all(self.can_tell_apart(new, one) for one in chosen.values()):
                    chosen[change.line] = new
                if len(chosen) == CHOICES:
                    return [chosen[line] for line in sorted(chosen)]
        return []

    def shuffle_changes(self, dice: Random) -> list[Change]:
        """A deleted reply is the last resort, because its story says "no reply"."""
        lines = self.proposal.listing.split("\n")
        changes = [Change(*pair) for pair in self.proposal.changes]
        dice.shuffle(changes)
        return sorted(changes, key=lambda one: one.is_deletion and ".reply(" in lines[one.line - 1])

    def build_question(self, suspects: list[Suspect], key: Suspect) -> ChangeQuestion:
        return ChangeQuestion(
            slug=self.exercise.slug,
            listing=self.proposal.listing,
            changes=tuple(
                replace(one.change, outcome=self.outcomes.get((one.change, key.change)) or "")
                for one in suspects
            ),
            key_line=key.change.line,
            case=key.failure.case,
            guarantee=key.failure.rule.text,
            story=key.story,
        )

    def examine(self, change: Change) -> Suspect | None:
        if change not in self.suspects:
            self.suspects[change] = self.find_story(change)
        return self.suspects[change]

    def find_story(self, change: Change) -> Suspect | None:
        found = next(filter(None, (self.play(change, case) for case in self.cases)), None)
        if found is None or found.rule is keeps_running:
            return None
        nodes = self.exercise.fewest_nodes
        shrinker = Shrinker(found, partial(self.play, change), nodes, SHRINKING_TRIES_MAX)
        shrinker.shrink()
        story = self.tell(change, shrinker.case)
        if not story or len(list(list_lines(story))) > STORY_LINES_MAX:
            return None
        return None if self.play(None, shrinker.case) else Suspect(change, shrinker.best, story)

    def can_tell_apart(self, first: Suspect, second: Suspect) -> bool:
        for change, other in ((first.change, second), (second.change, first)):
            if (change, other.change) not in self.outcomes:
                self.outcomes[change, other.change] = self.find_outcome(change, other)
            if self.outcomes[change, other.change] is None:
                return False
        return True

    def find_outcome(self, change: Change, other: Suspect) -> str | None:
        """How the other's case ends with this change. None if it could give the other's story."""
        case, rule = other.failure.case, other.failure.rule
        found = self.play(change, case)
        if found and found.rule is rule:
            story = self.tell(change, case)
            if story is None or collect_steps(other.story) <= collect_steps(story):
                return None
        elif (again := self.play(change, replace(case, seed=case.seed + 1))) and again.rule is rule:
            return None  # only the delays of the messages told them apart
        return found.finding.text if found else ""

    def tell(self, change: Change, case: Case) -> Story | None:
        """Its last row has the violation in words, without the judge's hints, which name lines."""
        with suppress(Interrupted, Undecided):
            run = self.start(change, case, watching=True)
            events = run.events()
            check = next((event for event in events if isinstance(event, CheckEvent)), None)
            finding = check and self.exercise.rule(check.checker).finding(run.history)
            if check and finding and (story := tell_story(self.exercise, events, check.t_us)):
                *parts, last = story.parts
                last = replace(last, row=replace(last.row, title=finding.text))
                return unfold_story(replace(story, parts=(*parts, last)))
        return None

    def play(self, change: Change | None, case: Case) -> RuleViolation | None:
        """A run without a verdict counts as a crash."""
        try:
            return self.start(change, case).violation()
        except (Interrupted, Undecided) as error:
            return RuleViolation(case, keeps_running, Finding(str(error)))

    def start(self, change: Change | None, case: Case, *, watching: bool = False) -> CaseRun:
        """Raises Exhausted."""
        self.runs_left -= 1
        try:
            self.time_limit.check()
        except Interrupted as error:
            raise Exhausted from error
        if self.runs_left < 0:
            raise Exhausted
        source = change.apply(self.proposal.listing) if change else self.proposal.listing
        limit = TimeLimit(SEARCH_S_MAX, inputs=RUN_INPUTS_MAX)
        return CaseRun(self.exercise, source, case, limit, watching=watching)
