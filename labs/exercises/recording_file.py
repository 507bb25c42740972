"""A run of a student's node as a file: JSON in gzip, which `exercise test` saves.

It holds the events, so a site plays it without the code and without a sandbox. Anybody can write
such a file, so it proves nothing. It also holds the case, which repeats the run with other code.
"""

import gzip
import zlib
from collections.abc import Iterable, Iterator
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta

from labs.engine import limits
from labs.engine.chunks import Chunk
from labs.engine.definition import ENGINE_VERSION
from labs.engine.errors import LabError
from labs.engine.events import AnyEvent
from labs.exercises.cases import Case
from labs.exercises.definition import Exercise

FILE_BYTES_MAX = 1024 * 1024
UNPACKED_BYTES_MAX = 16 * 1024 * 1024
CHUNKS_MAX = 1000
GZIP = b"\x1f\x8b"

Count = Annotated[int, Meta(ge=0, le=1_000_000)]
Moment = Annotated[int, Meta(ge=0, le=limits.RUN_US_MAX)]


class Malformed(LabError):
    """The bytes are not a saved run."""


class SavedChunk(msgspec.Struct, frozen=True):
    to_us: Moment
    keyframe: msgspec.Raw
    events: msgspec.Raw
    digest: Annotated[str, Meta(pattern=r"\A[0-9a-f]{32}\Z")]


class Keyframe(msgspec.Struct):
    """The parts of a keyframe that the player cannot do without."""

    seq: int
    nodes: dict[str, dict[str, Any]]
    messages: list[AnyEvent]


class File(msgspec.Struct, frozen=True, kw_only=True):
    format: Literal["academy-recording"]
    format_version: Literal[1]
    exercise: Annotated[str, Meta(max_length=40)]
    lab_version: Count
    engine_version: Count
    case: Case
    at_us: Moment  # of the violation; 0 without one
    is_whole: bool  # False: the end of the run did not fit
    chunks: Annotated[list[SavedChunk], Meta(min_length=1, max_length=CHUNKS_MAX)]

    def list_chunks(self) -> Iterator[Chunk]:
        from_us = 0
        for index, one in enumerate(self.chunks, 1):
            yield Chunk(
                index, from_us, one.to_us, bytes(one.keyframe), bytes(one.events), one.digest
            )
            from_us = one.to_us


def encode(
    exercise: Exercise, case: Case, at_us: int, chunks: Iterable[Chunk]
) -> tuple[bytes, bool]:
    """The file, and whether the whole run fits into it. One run always gives the same bytes."""
    saved = [
        SavedChunk(one.to_us, msgspec.Raw(one.keyframe), msgspec.Raw(one.events), one.digest)
        for one in chunks
    ]
    count = min(len(saved), CHUNKS_MAX)
    while True:
        file = File(
            format="academy-recording",
            format_version=1,
            exercise=exercise.slug,
            lab_version=exercise.version,
            engine_version=ENGINE_VERSION,
            case=case,
            at_us=at_us,
            is_whole=count == len(saved),
            chunks=saved[:count],
        )
        text = msgspec.json.encode(file)
        data = gzip.compress(text, mtime=0)
        if count <= 1 or (len(text) <= UNPACKED_BYTES_MAX and len(data) <= FILE_BYTES_MAX):
            return data, file.is_whole
        count = count * 3 // 4


def is_one(data: bytes) -> bool:
    return data.startswith(GZIP)


def decode(data: bytes) -> File:
    """Raises Malformed."""
    if len(data) > FILE_BYTES_MAX:
        raise Malformed(f"A saved run has at most {FILE_BYTES_MAX // 1024} KB; this file has more.")
    try:
        text = zlib.decompressobj(wbits=31).decompress(data, UNPACKED_BYTES_MAX)
        text.decode()  # msgspec does not check the parts that it skips
        file = msgspec.json.decode(text, type=File)
        for chunk in file.list_chunks():
            _check(chunk)
    except (zlib.error, ValueError, RecursionError) as error:
        raise Malformed(f"This is not a run that `exercise test` saved: {error}.") from error
    return file


def _check(chunk: Chunk) -> None:
    if chunk.to_us <= chunk.from_us:
        raise ValueError("its time runs backwards")
    msgspec.json.decode(chunk.keyframe, type=Keyframe)
    msgspec.json.decode(chunk.events, type=list[AnyEvent])
