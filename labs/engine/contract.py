"""The data that a lab gives to `tests/engine/test_every_lab.py`, the contract of all labs.

Part of that contract needs only the lab's definition. A lab gets the rest by defining `CONTRACT` in
its `tests/contract.py`. Every `tests/golden-*.txt` beside that file is then checked as well: it
must be the output of the command in its first line.
"""

import inspect
import textwrap
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from types import CodeType
from typing import Any

from labs.engine.definition import Lab
from labs.engine.testing import Played, ScriptEntry


@dataclass(frozen=True)
class Trial:
    """A run in which no checker may fire, except those in `may_break`, and no handler may raise."""

    seconds: float
    script: Sequence[ScriptEntry] = ()
    parameters: Mapping[str, Any] = field(default_factory=dict)
    seed: int = 1
    may_break: Collection[str] = ()


def switch_trials(lab: Lab) -> dict[str, Trial]:
    """The runs that show what each switch is for, by its name. They suit many mutants too."""
    return {one.name: Trial(one.until_us / 1e6, one.script, one.parameters) for one in lab.switches}


@dataclass(frozen=True)
class Attempt:
    """A student's try at a challenge. It ends at the progress `reaches`, or else short of 1."""

    name: str
    challenge: str
    seconds: float
    script: Sequence[ScriptEntry]
    reaches: float | None = None


@dataclass(frozen=True)
class Mutant:
    """A bug in the node code. With it, `checker` must fire in a trial that is clean without it."""

    name: str
    checker: str
    trial: Trial

    def patch(self) -> tuple[object, str, object]:
        """The arguments of the `setattr` that plants the bug."""
        raise NotImplementedError


@dataclass(frozen=True)
class Edit(Mutant):
    """A mutant in which one piece of a function's source is replaced."""

    function: Callable[..., Any]
    right: str
    wrong: str

    def patch(self) -> tuple[object, str, object]:
        source, name = textwrap.dedent(inspect.getsource(self.function)), self.function.__name__
        assert source.count(self.right) == 1, f"{self.right!r} must occur exactly once in {name}."
        # compiled inside a class, because only there does super() work
        method = textwrap.indent(source.replace(self.right, self.wrong), " ")
        module = compile(f"class Mutant:\n{method}", f"<{self.name}>", "exec")
        return self.function, "__code__", _defined(_defined(module, "Mutant"), name)


def _defined(code: CodeType, name: str) -> CodeType:
    return next(one for one in code.co_consts if isinstance(one, CodeType) and one.co_name == name)


@dataclass(frozen=True)
class Rewrite(Mutant):
    """A mutant in which a whole method is replaced."""

    owner: type
    method: str
    replacement: Callable[..., Any]

    def patch(self) -> tuple[object, str, object]:
        return self.owner, self.method, self.replacement


class Rewrites(list[Rewrite]):
    """Collects the functions that it decorates, each as a mutant named after the function."""

    def __call__(self, checker: str, owner: type, method: str, trial: Trial) -> Callable[..., None]:
        return lambda new: self.append(Rewrite(new.__name__, checker, trial, owner, method, new))


@dataclass(frozen=True, kw_only=True)
class Contract:
    # Scenario -> exactly the checkers that fire in its first `scenario_seconds`. Those that are
    # not named break nothing.
    breaks: Mapping[str, set[str]] = field(default_factory=dict)
    scenario_seconds: int = 8
    check_scenario: Callable[[str, Played], None] = lambda scenario, played: None
    attempts: Sequence[Attempt] = ()
    mutants: Sequence[Mutant] = ()  # if there are any, every invariant must catch one
    # Runs under random faults, in groups that differ only by seed. Outside the soak tier, the
    # first third of each group is played. `check_recovery` asserts what must hold at their end.
    faults: Mapping[str, Sequence[Trial]] = field(default_factory=dict)
    check_recovery: Callable[[Played], None] = lambda played: None
