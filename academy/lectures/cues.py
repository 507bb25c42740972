"""The frames of a lecture's websocket, and where the newest cue of a class is kept.

A cue says where the presenter's playhead is and how it moves. It replaces all earlier cues, so a
Redis Stream of length one is both the memory for late joiners and the signal to all web processes.

The presenter sends one after each change and every four seconds. Browsers calculate the moment from
the cue and its age, so their clocks need not agree, and they pause ten seconds after the last one.
The server also sends `welcome` to a member, and to staff `heat`, with the class's positions as
{enrolled, cells: [[mode, second, count]]}.
"""

import contextlib
import uuid
from typing import Annotated, Literal

import msgspec
from redis.exceptions import RedisError

from labs.live import stream
from labs.real.limits import RUN_S

KEEP_SECONDS = 12 * 3600

Time = Annotated[int, msgspec.Meta(ge=0, le=(RUN_S + 1) * 1_000_000)]  # real runs are the longest
Mode = Literal["following", "browsing", "branched", "away"]


class Cue(msgspec.Struct, tag="cue", tag_field="kind", frozen=True, kw_only=True):
    lecture: uuid.UUID
    run: uuid.UUID
    t_us: Time
    speed: Annotated[float, msgspec.Meta(gt=0, le=20)]
    playing: bool
    exact: bool = False  # the presenter steps from event to event
    window: Annotated[str, msgspec.Meta(max_length=32)] = ""  # which of the presenter's windows
    task: Annotated[str, msgspec.Meta(max_length=1000)] = ""  # the step of the presenter's guide
    scenario: str = ""  # set by the server
    age_ms: int = 0  # set by the server


class Position(msgspec.Struct, tag="position", tag_field="kind", frozen=True, kw_only=True):
    """Where a student is."""

    mode: Mode
    t_us: Time = 0


read = msgspec.json.Decoder(Cue | Position).decode


def key(class_id: int) -> str:
    return f"lecture:{class_id}:cue"


def publish(class_id: int, cue: Cue | None) -> None:
    """Raises RedisError."""
    pipe = stream.connection().pipeline()
    pipe.xadd(key(class_id), {"cue": msgspec.json.encode(cue)}, maxlen=1, approximate=False)
    pipe.expire(key(class_id), KEEP_SECONDS)
    pipe.execute()


def clear(class_id: int) -> None:
    """A lecture began or ended. Without Redis, the rooms learn it at their next roll call."""
    with contextlib.suppress(RedisError):
        publish(class_id, None)
