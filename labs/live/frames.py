"""The JSON frames that a browser may send on `/ws/runs/<id>/`. Others are refused."""

import uuid
from typing import Annotated, Any

import msgspec

from labs.engine import limits

FRAME_BYTES_MAX = 16_384

Time = Annotated[int, msgspec.Meta(ge=0, le=limits.RUN_US_MAX)]
Count = Annotated[int, msgspec.Meta(ge=0, le=1_000_000)]


class Frame(msgspec.Struct, tag_field="kind", frozen=True, kw_only=True):
    """Base: `kind` says which."""


class Have(msgspec.Struct, frozen=True):
    revision: Count = 0
    index: Count = 0


class Hello(Frame, tag="hello", frozen=True, kw_only=True):
    """Always the first frame. It asks for the chunks after those that the player has, or from a
    moment on, or else from the beginning. After branching, `have` names the chunks that both runs
    share, with the branch's revision.
    """

    have: Have | None = None
    at_us: Time | None = None


class Need(Frame, tag="need", frozen=True, kw_only=True):
    """Asks for the run to be computed. The playhead `at_us` and the speed determine the deadline,
    and without them the chunks are due at once. `welcome` says how far ahead one frame may ask.
    """

    until_us: Time
    at_us: Time | None = None
    speed: Annotated[float, msgspec.Meta(ge=0.001, le=1_000)] = 1


class Waited(Frame, tag="waited", frozen=True, kw_only=True):
    """For monitoring: the wait for a revision's first chunk, or else a stall. It has no reply."""

    ms: Annotated[float, msgspec.Meta(ge=0, le=600_000)]
    revision: Count | None = None


class Seek(Frame, tag="seek", frozen=True, kw_only=True):
    """Asks for the chunk that contains this moment, for this player only."""

    at_us: Time


class Judge(Frame, tag="judge", frozen=True, kw_only=True):
    """Runs the history checkers, for this player only. They need the whole history, so they run
    only on request.
    """

    until_us: Time


class CommandFrame(Frame, tag="command", frozen=True, kw_only=True):
    """An action at the playhead. A retry with the same `id` gets the same reply."""

    id: uuid.UUID
    revision: Count
    at_us: Time
    action: Annotated[str, msgspec.Meta(max_length=40)]
    args: dict[str, Any] = {}
    branch: bool = False


AnyFrame = Hello | Need | Seek | Judge | Waited | CommandFrame
_decoder = msgspec.json.Decoder(AnyFrame)


def read(text: str) -> AnyFrame:
    """The frame in this text. Raises ValueError with a sentence for anything else."""
    size = len(text.encode())
    if size > FRAME_BYTES_MAX:
        raise ValueError(f"A frame has at most {FRAME_BYTES_MAX} bytes; this one has {size}.")
    try:
        return _decoder.decode(text)
    except (msgspec.DecodeError, RecursionError) as error:
        raise ValueError(
            f"This frame cannot be read: {error}. See labs/live/frames.py for the format."
        ) from error
