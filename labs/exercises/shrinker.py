"""Makes a failing case smaller while it still breaks the same rule.

Each pass proposes simpler cases, the boldest first, and keeps those that fail. The passes are
repeated until none helps or the budget is spent. If none helps, no single operation or fault can
be left out.
"""

from collections.abc import Callable
from contextlib import suppress
from itertools import pairwise

import msgspec
from msgspec.structs import replace

from labs.exercises.case_run import RuleViolation
from labs.exercises.cases import Case, names
from labs.exercises.rules import keeps_running
from labs.sandbox.student.programs import Interrupted

TRIES_MAX = 120
GAP_US = 200_000  # a pause or a fault of this length is short enough

Attempt = Callable[[Case], RuleViolation | None]


class Shrinker:
    def __init__(
        self, violation: RuleViolation, attempt: Attempt, fewest_nodes: int, tries: int = TRIES_MAX
    ) -> None:
        self.best, self.attempt = violation, attempt
        self.fewest_nodes, self.tries = fewest_nodes, tries
        self.tried = {msgspec.json.encode(violation.case)}

    @property
    def case(self) -> Case:
        return self.best.case

    def shrink(self) -> bool:
        """Improves `best`. False if the budget ended first."""
        with suppress(Interrupted):
            if self.best.rule is keeps_running:
                self._keep_one_call()
            if any("timeout" in fact.fields for fact in self.best.finding.facts):
                return False  # every further try would wait for the same loop
            before = None
            while before != self.case:
                before = self.case
                self._keep_evidence()
                for part in ("faults", "calls", "by_hand"):
                    self._leave_out(part)
                self._turn_flags_off()
                self._use_fewer_nodes()
                self._close_gaps()
                self._fails(replace(self.case, seed=1))
            return True
        return False

    def _fails(self, case: Case) -> bool:
        key = msgspec.json.encode(case)
        if key in self.tried:
            return False
        if len(self.tried) > self.tries:
            raise Interrupted
        self.tried.add(key)
        violation = self.attempt(case)
        if violation is None or violation.rule is not self.best.rule:
            return False
        self.best = violation
        return True

    def _keep_one_call(self) -> None:
        """A run with a loop or a storm of messages is slow, and one call often starts it."""
        first = {call.f: call for call in reversed(self.case.calls)}
        for call in first.values():
            if self._fails(replace(self.case, calls=(call,))):
                return

    def _keep_evidence(self) -> None:
        """Often the offending operations are enough, or those on their keys, or those before."""
        case, offending = self.case, self.best.finding.operations
        last_us = max((one.invoked_us for one in offending), default=case.last_us)
        early = tuple(call for call in case.calls if call.at_us <= last_us)
        asked = [(one.client, one.node, one.f, one.key, one.value) for one in offending]
        keys = {one.key for one in offending}
        for calls in (
            tuple(call for call in early if msgspec.structs.astuple(call)[1:6] in asked),
            tuple(call for call in early if call.key in keys),
            early,
        ):
            if self._fails(replace(case, calls=calls)):
                return

    def _leave_out(self, part: str) -> None:
        """All of them, then halves, quarters and so on, from the end."""
        size = len(getattr(self.case, part))
        while size:
            for end in range(len(getattr(self.case, part)), 0, -size):
                items = getattr(self.case, part)
                self._fails(replace(self.case, **{part: items[: max(0, end - size)] + items[end:]}))
            size = (size + 1) // 2 if size > 1 else 0

    def _turn_flags_off(self) -> None:
        """Each flag adds steps to a strike, or messages to a fault."""
        for place, fault in enumerate(self.case.faults):
            for flag in (name for name, value in fault.args.items() if value is True):
                faults = list(self.case.faults)
                faults[place] = replace(fault, args=faults[place].args | {flag: False})
                self._fails(replace(self.case, faults=tuple(faults)))

    def _use_fewer_nodes(self) -> None:
        """The nodes that the case names move to the front, and others go."""
        case = self.case
        named = [call.node for call in case.calls]
        for value in (value for fault in case.faults for value in fault.args.values()):
            named += value if isinstance(value, list) else [value]
        used = [id for id in names("n", case.nodes) if id in named]
        count = max(self.fewest_nodes, len(used))
        if count >= case.nodes or case.by_hand:
            return
        new = dict(zip(used, names("n", count), strict=False))
        self._fails(replace(case.renamed(new), nodes=count))

    def _close_gaps(self) -> None:
        """Cuts out time in which nothing is asked or done, which also shortens faults."""
        case = self.case
        if case.by_hand:
            return
        for from_us, to_us in reversed(list(pairwise(case.moments_us))):
            if to_us - from_us > 2 * GAP_US:
                self._fails(self.case.moved(to_us, from_us + GAP_US - to_us))
