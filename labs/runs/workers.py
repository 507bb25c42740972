"""Keeps simulations out of web requests.

The site gives each request its `Workers`, which the request asks and then waits for. A command or
a worker has none, and simulates in its own process.
"""

import json
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from hashlib import sha256
from typing import Any

from django.core.cache import cache
from django.db import connection

from labs.budget.guard import forbid_simulation
from labs.engine.errors import LabError, ParameterError
from labs.engine.measures import Unclear
from labs.releases import installed
from labs.runs.faults import LabFaulty

WAIT_S_MAX = 20.0  # of one request, in total
PAUSE_S_MIN, PAUSE_S_MAX = 0.1, 2.0
TIME_SLICE_S = 0.25
RESULT_KEPT_S = {"default": 24 * 3600, "live": 60}  # by queue
# The errors that callers tell apart. They go by name, because each release has its own `Unclear`.
ERRORS = {error.__name__: error for error in (LabFaulty, ParameterError, Unclear)}


class NotReady(LabError):
    """A worker has been asked for a simulation, but has not finished it."""

    def __init__(self) -> None:
        super().__init__("The lab runs are still being prepared. Try again in a minute.")


class Workers(ABC):
    """Asking twice is harmless, and a message may be lost, because whoever waits asks again."""

    waited_s = 0.0
    wait_s_max = WAIT_S_MAX

    @abstractmethod
    def ask_to_compute(self, key: str, name: str, arguments: Sequence[Any]) -> None:
        """Has a worker of the queue `QUEUES[name]` call `store_result`."""

    @abstractmethod
    def pause(self, seconds: float) -> None: ...


current: ContextVar[Workers | None] = ContextVar("workers", default=None)
FUNCTIONS: dict[str, Callable[..., Any]] = {}
QUEUES: dict[str, str] = {}


@contextmanager
def delegate_to(workers: Workers) -> Iterator[None]:
    """In this block, simulating in any other way gives a warning, which fails our tests. It is
    no error, because a school's own question type may use the engine directly.
    """
    token = current.set(workers)
    try:
        with forbid_simulation(only_warn=True):
            yield
    finally:
        current.reset(token)


@contextmanager
def limit_wait(seconds: float) -> Iterator[None]:
    """In this block, a request gives up once it has waited so long in total."""
    if (workers := current.get()) is None:
        yield
        return
    before_s, workers.wait_s_max = workers.wait_s_max, seconds
    try:
        yield
    finally:
        workers.wait_s_max = before_s


def is_wait_over() -> bool:
    workers = current.get()
    return workers is None or workers.waited_s >= workers.wait_s_max


def wait_for[Result](act: Callable[[], Result]) -> Result:
    """Repeats `act` while it raises NotReady. A transaction never waits, as it may hold locks."""
    workers, pause_s = current.get(), PAUSE_S_MIN
    while True:
        try:
            return act()
        except NotReady:
            if workers is None or connection.in_atomic_block or is_wait_over():
                raise
        began_s = time.monotonic()
        workers.pause(pause_s)
        workers.waited_s += time.monotonic() - began_s
        pause_s = min(pause_s * 1.5, PAUSE_S_MAX)


def take_turns[Item](items: Iterable[Item]) -> Iterator[Item]:
    """For a long loop in a request, which would hold up its visitor's other requests. They go first
    after each time slice, unless a transaction is open.
    """
    workers, began_s = current.get(), time.monotonic()
    for item in items:
        is_due = time.monotonic() - began_s >= TIME_SLICE_S
        if workers and is_due and not connection.in_atomic_block:
            workers.pause(0)
            began_s = time.monotonic()
        yield item


def on_worker[Result](
    function: Callable[..., Result], queue: str = "default"
) -> Callable[..., Result]:
    """Decorates a deterministic function whose arguments and result are JSON. In a request, its
    result or its LabError then comes from a worker, through the cache. Workers must import its
    module.
    """
    name = f"{function.__module__}.{function.__name__}"
    FUNCTIONS[name], QUEUES[name] = function, queue

    def call(*arguments: Any) -> Result:
        if (workers := current.get()) is None:
            return function(*arguments)
        result: Result = wait_for(lambda: fetch_result(workers, name, arguments))
        return result

    return call


def on_live_worker[Result](function: Callable[..., Result]) -> Callable[..., Result]:
    """Like `on_worker`, for a short simulation that a student must not wait for behind marking."""
    return on_worker(function, "live")


def fetch_result(workers: Workers, name: str, arguments: Sequence[Any]) -> Any:
    identity = json.dumps([installed.digest_code(), name, arguments], sort_keys=True)
    key = f"simulated:{sha256(identity.encode()).hexdigest()}"
    if (outcome := cache.get(key)) is None:
        workers.ask_to_compute(key, name, arguments)
        raise NotReady
    if "error" in outcome:
        raise ERRORS.get(outcome.get("type", ""), LabError)(outcome["error"])
    return outcome["result"]


def store_result(key: str, name: str, arguments: Sequence[Any]) -> None:
    if cache.has_key(key):
        return
    kept_s = RESULT_KEPT_S[QUEUES[name]]
    try:
        cache.set(key, {"result": FUNCTIONS[name](*arguments)}, kept_s)
    except LabError as error:
        outcome = {"error": str(error), "type": type(error).__name__}
        cache.set(key, outcome, WAIT_S_MAX if isinstance(error, LabFaulty) else kept_s)
    except Exception as error:  # the lab may be anybody's, and its author is waiting to hear
        cache.set(key, {"error": f"{type(error).__name__}: {error}"}, WAIT_S_MAX)
        raise
