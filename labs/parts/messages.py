"""What servers say to each other."""

from typing import Any, ClassVar

import msgspec

OK, DEGRADED, REFUSED, FAILED = "ok", "degraded", "refused", "failed"
LIMITED = "limited"  # a counter that works says that a limit is reached


class Request(msgspec.Struct, frozen=True, array_like=True, gc=False, tag="Request"):
    """`id` and `attempt` are the caller's, and come back with the reply. `left_us` is how long the
    caller still waits; 0: for ever. `work_permille` is how much work it is, 1000 being the mean; 0:
    the server draws that itself.
    """

    trace: int
    id: int
    attempt: int
    kind: str
    key: str
    left_us: int = 0
    priority: int = 0
    work_permille: int = 0


class Reply(msgspec.Struct, frozen=True, array_like=True, gc=False, tag="Reply"):
    """`why` says why it was not served, and where. `waited_us` is how long the request stood in the
    queue.
    """

    trace: int
    id: int
    attempt: int
    status: str
    why: str = ""
    waited_us: int = 0


class Probe(msgspec.Struct, frozen=True, array_like=True, tag="Probe"):
    """A health check. `number` comes back with the reply."""

    trace: ClassVar[int] = 0
    number: int = 0


class ProbeReply(msgspec.Struct, frozen=True, array_like=True, tag="ProbeReply"):
    trace: ClassVar[int] = 0
    healthy: bool
    number: int = 0


MESSAGES: dict[type, dict[str, Any]] = {
    Request: {"tone": "client", "shape": "square", "text": "{kind} {key}"},
    Reply: {"tone": "client", "shape": "ring", "text": "{status}"},
    Probe: {"tone": "vote", "shape": "dot", "text": "health check"},
    ProbeReply: {"tone": "vote", "shape": "ring", "text": "healthy: {healthy}"},
}
