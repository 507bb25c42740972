"""The recording that is shipped with each figure. A page plays it until somebody starts a cluster,
and on machines that cannot run one. `manage.py real LAB --record` makes it again.
"""

import gzip
import json
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

from msgspec.structs import replace

from labs.engine.chunks import Chunk
from labs.engine.limits import CHUNK_US
from labs.real.definition import RealLab

NEVER_DRAWN = ("configured", "log")  # these notes are most of a recording's first seconds


def path_of(lab: RealLab, figure: str) -> Path:
    return lab.folder / "recordings" / f"{lab.slug}-{figure}.jsonl.gz"


@cache
def frames(lab: RealLab, figure: str) -> list[str]:
    return gzip.decompress(path_of(lab, figure).read_bytes()).decode().split("\n")


@cache
def make_poster(lab: RealLab, figure: str, at_us: int) -> str:
    """Just enough of one frame to draw this moment, until the player has loaded the recording."""
    chunks = [json.loads(frame) for frame in frames(lab, figure)]
    chunk = next((one for one in chunks if at_us < one["to_us"]), chunks[0])
    events = [
        event
        for event in chunk["events"]
        if event[2] <= at_us and not (event[0] == "note" and event[4] in NEVER_DRAWN)
    ]
    cut = {"events": events, "to_us": min(at_us + 1, chunk["to_us"])}
    return json.dumps(chunk | cut, separators=(",", ":"))


def write(lab: RealLab, figure: str, chunks: Iterable[Chunk]) -> Path:
    path = path_of(lab, figure)
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(gzip.compress(b"\n".join(one.frame(0) for one in _joined(chunks)), mtime=0))
    return path


def _joined(chunks: Iterable[Chunk]) -> Iterator[Chunk]:
    """Longer chunks, which need fewer keyframes."""
    spans: dict[int, list[Chunk]] = {}
    for chunk in chunks:
        spans.setdefault(chunk.from_us // CHUNK_US, []).append(chunk)
    for index, span in enumerate(spans.values(), 1):
        events = b"[%b]" % b",".join(filter(None, (one.events[1:-1] for one in span)))
        last = span[-1]
        yield replace(span[0], index=index, to_us=last.to_us, events=events, digest=last.digest)
