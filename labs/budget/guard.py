"""Wraps the entry points of the engine, so that no caller can forget the budget.

The wrappers are put on from outside, because the engine has no clock and no threads, and because
the engines of earlier releases cannot be edited. They also object to simulating where that is
forbidden: in web requests, and in the sweeper of the job queue.

They add 40 to 200 µs to a chunk, which is 1% in Raft and up to 21% in the lightest lab
(`python -m tests.bench_budget`, on two busy cores).
"""

import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, wraps
from importlib import import_module
from typing import Any

from labs.budget import overruns
from labs.budget.memory import Account
from labs.budget.steps import Step, is_in_step, run_step

EXERCISES = "exercise-"  # their nodes are students' code, which the jail limits
_objection: ContextVar[Callable[[Warning], None] | None] = ContextVar("objection", default=None)


class SimulationForbidden(RuntimeWarning):
    """A bug in the caller, and therefore no LabError, which pages would catch."""


def refuse(warning: Warning) -> None:
    raise warning


@contextmanager
def forbid_simulation(*, only_warn: bool = False) -> Iterator[None]:
    token = _objection.set(warnings.warn if only_warn else refuse)
    try:
        yield
    finally:
        _objection.reset(token)


@cache
def guard_installed_labs() -> None:
    guard_engine("labs")
    wrap(import_module("labs.catalog"), "_load", plan_import)
    wrap(import_module("labs.engine.puzzles.search"), "try_case", plan_setup)


@cache
def guard_engine(package: str) -> None:
    """`package` is the name that `labs` has in a release."""
    simulation = import_module(f"{package}.engine.simulation").Simulation
    lab = import_module(f"{package}.engine.definition").Lab
    wrap(simulation, "__init__", plan_creation)
    wrap(simulation, "start", plan_advance)
    wrap(simulation, "run_until", plan_advance)
    wrap(import_module(f"{package}.engine.chunks").Run, "next_chunk", plan_chunk)
    wrap(lab, "check_parameters", plan_setup)
    wrap(lab, "check_action", plan_setup)
    pass_on_memory_errors(simulation)


def wrap(owner: Any, name: str, plan: Callable[..., Step]) -> None:
    """`plan` takes the same arguments as the function that it guards."""
    function = getattr(owner, name)

    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        if is_in_step() or (step := plan(*args, **kwargs)).lab.startswith(EXERCISES):
            return function(*args, **kwargs)
        return run_step(step, function, *args, **kwargs)

    setattr(owner, name, call)


def plan_import(folder: str) -> Step:
    """Importing a lab calls its `setup`, and may have to compile all that it uses."""
    step = Step(folder, None, Account())
    step.stall_s_max = overruns.IMPORT_S_MAX
    return step


def plan_setup(lab: Any, *args: Any, **kwargs: Any) -> Step:
    return Step(lab.slug, None, Account())


def plan_creation(simulation: Any, lab: Any, *args: Any, **kwargs: Any) -> Step:
    if objection := _objection.get():
        objection(
            SimulationForbidden(f"Only a worker may simulate {lab.slug}: see labs.runs.workers.")
        )
    return plan_setup(lab)


def plan_advance(simulation: Any, *args: Any, **kwargs: Any) -> Step:
    is_on_processes = hasattr(simulation, "remotes")
    return Step(simulation.lab.slug, simulation, None if is_on_processes else Account())


def plan_chunk(run: Any, commands: Any) -> Step:
    step = plan_advance(run.simulation)
    step.account = vars(run).setdefault("memory_account", step.account)
    return step


def pass_on_memory_errors(simulation: Any) -> None:
    """The engine crashes a node whose handler raises. After a MemoryError, that would make the
    run's events depend on the machine.
    """
    crash = simulation.crash

    @wraps(crash)
    def crash_or_raise(*args: Any, **kwargs: Any) -> Any:
        if isinstance(error := sys.exception(), MemoryError):
            raise error
        return crash(*args, **kwargs)

    simulation.crash = crash_or_raise
