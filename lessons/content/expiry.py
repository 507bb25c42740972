"""Caches whose entries can expire, together with every entry that was made from them.

A parsed text is normally kept for good. One with a diagram that will be tried again must not be, or
its readers would see the source until the next restart.
"""

import math
from collections.abc import Callable
from contextvars import ContextVar
from functools import lru_cache, wraps
from time import monotonic
from typing import Any, cast

deadline: ContextVar[float | None] = ContextVar("cache_deadline", default=None)


def expire_in(seconds: float) -> None:
    """Limits the life of the entries that are being computed."""
    expire_at(monotonic() + seconds)


def expire_at(time: float) -> None:
    if (current := deadline.get()) is not None:
        deadline.set(min(current, time))


def expiring_cache[Function: Callable[..., Any]](maxsize: int) -> Callable[[Function], Function]:
    """Like `lru_cache`, for positional arguments."""

    def decorate(compute: Function) -> Function:
        @lru_cache(maxsize=maxsize)
        def get_slot(*arguments: Any) -> list[tuple[Any, float]]:
            return [(None, -math.inf)]

        @wraps(compute)
        def look_up(*arguments: Any) -> Any:
            slot = get_slot(*arguments)
            if slot[0][1] <= monotonic():
                outer = deadline.set(math.inf)
                try:
                    slot[0] = compute(*arguments), cast(float, deadline.get())
                finally:
                    deadline.reset(outer)
            value, expires_at = slot[0]
            expire_at(expires_at)
            return value

        vars(look_up)["cache_clear"] = get_slot.cache_clear
        return cast(Function, look_up)

    return decorate
