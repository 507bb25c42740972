"""Keeps the simulations of questions out of web requests.

The site gives each request its `Workers`, which the request asks and then waits for. A command or
a worker has none, and simulates in its own process.
"""

import json
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextvars import ContextVar
from hashlib import sha256
from typing import Any, TypeVar

from django.core.cache import cache
from django.db import connection

from labs.engine.errors import LabError
from labs.live.checkpoints import code_digest

WAIT_S_MAX = 20.0  # of one request, in total
PAUSE_S_MIN, PAUSE_S_MAX = 0.1, 2.0
RESULT_KEPT_S = 24 * 3600
Result = TypeVar("Result")


class NotReady(LabError):
    """A worker has been asked for a simulation, but has not finished it."""

    def __init__(self) -> None:
        super().__init__("The lab runs are still being prepared. Try again in a minute.")


class Workers(ABC):
    """Asking twice is harmless, and a message may be lost, because whoever waits asks again."""

    waited_s = 0.0

    @abstractmethod
    def ask_to_compute(self, key: str, name: str, arguments: Sequence[Any]) -> None:
        """Has a worker call `store_result`."""

    @abstractmethod
    def ask_to_make_ready(self, version_id: int, purpose: str) -> None:
        """Has a worker call `variant_stock.make_ready`."""

    @abstractmethod
    def ask_to_stock(self, version_ids: Sequence[int], runs: int) -> None:
        """Has a worker call `variant_stock.order_runs`, and then simulate them."""

    @abstractmethod
    def pause(self, seconds: float) -> None: ...


current: ContextVar[Workers | None] = ContextVar("workers", default=None)
FUNCTIONS: dict[str, Callable[..., Any]] = {}


def wait_for(act: Callable[[], Result]) -> Result:
    """Repeats `act` while it raises NotReady. A transaction never waits, as it may hold locks."""
    workers, pause_s = current.get(), PAUSE_S_MIN
    while True:
        try:
            return act()
        except NotReady:
            if workers is None or connection.in_atomic_block or workers.waited_s >= WAIT_S_MAX:
                raise
        began_s = time.monotonic()
        workers.pause(pause_s)
        workers.waited_s += time.monotonic() - began_s
        pause_s = min(pause_s * 1.5, PAUSE_S_MAX)


def on_worker(function: Callable[..., Result]) -> Callable[..., Result]:
    """Decorates a deterministic function whose arguments are JSON. In a request, its result or
    its LabError then comes from a worker, through the cache. Workers must import its module.
    """
    name = f"{function.__module__}.{function.__name__}"
    FUNCTIONS[name] = function

    def call(*arguments: Any) -> Result:
        if (workers := current.get()) is None:
            return function(*arguments)
        result: Result = wait_for(lambda: fetch_result(workers, name, arguments))
        return result

    return call


def fetch_result(workers: Workers, name: str, arguments: Sequence[Any]) -> Any:
    identity = json.dumps([code_digest(), name, arguments], sort_keys=True)
    key = f"simulated:{sha256(identity.encode()).hexdigest()}"
    if (outcome := cache.get(key)) is None:
        workers.ask_to_compute(key, name, arguments)
        raise NotReady
    if "error" in outcome:
        raise LabError(outcome["error"])
    return outcome["result"]


def store_result(key: str, name: str, arguments: Sequence[Any]) -> None:
    if cache.has_key(key):
        return
    try:
        cache.set(key, {"result": FUNCTIONS[name](*arguments)}, RESULT_KEPT_S)
    except LabError as error:
        cache.set(key, {"error": str(error)}, RESULT_KEPT_S)
    except Exception as error:  # the lab may be anybody's, and its author is waiting to hear
        cache.set(key, {"error": f"{type(error).__name__}: {error}"}, WAIT_S_MAX)
        raise
