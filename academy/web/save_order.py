"""Keeps a save from replacing a later one of the same page, for data that has no revisions.

A page sends a save again if it gets no reply, so the first may still be stored long afterwards.
The header `X-Save` has the page's id and the number of the save (`static/js/autosave.js`).
"""

import re
from contextlib import suppress
from dataclasses import dataclass

from django.http import HttpRequest
from redis.exceptions import RedisError

from labs.live import redis_client

HEADER = re.compile(r"([0-9a-f-]{36}) ([0-9]{1,9})")
KEPT_S = 3600


@dataclass(frozen=True, slots=True)
class SaveOrder:
    key: str = ""  # empty for a request that has no number
    number: int = 0

    def is_overtaken(self, *, will_store: bool = True) -> bool:
        """The caller holds the lock of what it saves. Without Redis, the last to arrive wins."""
        if self.key:
            with suppress(RedisError), redis_client.connection().pipeline() as pipeline:
                if will_store:
                    pipeline.zadd(self.key, {"newest": self.number}, gt=True)
                    pipeline.expire(self.key, KEPT_S)
                pipeline.zscore(self.key, "newest")
                return bool((pipeline.execute()[-1] or 0) > self.number)
        return False


UNORDERED = SaveOrder()
OVERTAKEN = "A later save of this page has replaced this one."


def read_order(request: HttpRequest) -> SaveOrder:
    found = HEADER.fullmatch(request.headers.get("X-Save", ""))
    return SaveOrder(f"saves:{request.user.pk}:{found[1]}", int(found[2])) if found else UNORDERED
