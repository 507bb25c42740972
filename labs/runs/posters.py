"""The start of a scenario, which is the same for everybody, and is computed once and then stored.

The *poster* is the first chunk, and the *beginning* is what follows it. A page that lacks a poster
orders it by storing an empty one. Only ordered starts are computed, so a visitor cannot make the
site simulate whatever they like.
"""

import hashlib
import json
from collections.abc import Mapping, Sequence
from typing import Any

from django.db.models import QuerySet

from labs.engine.commands import Command
from labs.engine.definition import ENGINE_VERSION
from labs.engine.errors import LabError
from labs.engine.events import SCHEMA_VERSION
from labs.models import Poster
from labs.queries import compile_once, take_first
from labs.real.definition import RealLab
from labs.runs import faults, workers
from labs.runs.checks import RunRequestRefused, lab_of, resolve
from labs.runs.spec import RunSpec

BEGINNING_US = 12_000_000  # an untouched run is shown this far, and then starts over
PAGE_WAIT_S = 1.0  # for all posters of a page; its players fetch those that take longer
Parameters = Mapping[str, Any] | None
Move = tuple[int, str, dict[str, Any]]  # its time, its action and the action's arguments


def offer_poster(slug: str, scenario: str | None = None, parameters: Parameters = None) -> str:
    """For a page, which must open anyway: "" if the poster is not ready or cannot be computed."""
    try:
        with workers.limit_wait(PAGE_WAIT_S):
            return make_poster(slug, scenario, parameters)
    except LabError:
        return ""


def make_poster(slug: str, scenario: str | None = None, parameters: Parameters = None) -> str:
    """Returns the JSON text of its frame. Raises LabError, such as NotReady or LabFaulty."""
    key, _ = identify_start(slug, scenario, parameters)
    if (stored := read_frames(key)) is None:
        Poster.objects.bulk_create([Poster(key=key, lab=slug)], ignore_conflicts=True)
    return stored or store_frames(key, slug, compute_frames(slug, scenario, parameters, 1)[0])


def fetch_poster(slug: str, scenario: str | None = None, parameters: Parameters = None) -> str:
    """Like `make_poster`, but raises LookupError if no page has ordered it."""
    if (stored := read_frames(identify_start(slug, scenario, parameters)[0])) is None:
        raise LookupError(f"There is no poster of this start of {slug}.")
    return stored or make_poster(slug, scenario, parameters)


def fetch_beginning(slug: str, scenario: str | None = None, parameters: Parameters = None) -> str:
    """Returns a JSON list of frames, and raises like `fetch_poster`."""
    key = f"{identify_start(slug, scenario, parameters)[0][:56]}-later"
    if stored := read_frames(key):
        return stored
    fetch_poster(slug, scenario, parameters)
    frames = compute_frames(slug, scenario, parameters, BEGINNING_US)
    return store_frames(key, slug, f"[{','.join(frames[1:])}]")


def make_frames(
    slug: str, scenario: str | None, parameters: Parameters, until_us: int, moves: Sequence[Move]
) -> str:
    """Returns a JSON list of the frames of a start with these moves. Raises like `make_poster`."""
    key = f"{identify_start(slug, scenario, parameters, moves)[0][:48]}-{until_us}"
    if stored := read_frames(key):
        return stored
    frames = compute_frames(slug, scenario, parameters, until_us, moves)
    return store_frames(key, slug, f"[{','.join(frames)}]")


@workers.on_live_worker
def compute_frames(
    slug: str,
    scenario: str | None,
    parameters: Parameters,
    until_us: int,
    moves: Sequence[Move] = (),
) -> list[str]:
    key, spec = identify_start(slug, scenario, parameters, moves)
    subject = faults.identify(lab_of(spec), spec.parameters, "poster", key, until_us)
    faults.check(subject)  # also in `prepare`, which a known fault must not end
    with faults.watch(subject):
        return [chunk.frame(len(spec.commands)).decode() for chunk, _ in spec.play(until_us)]


def identify_start(
    slug: str, scenario: str | None, parameters: Parameters, moves: Sequence[Move] = ()
) -> tuple[str, RunSpec]:
    """Returns the key that its poster is stored under, and its run."""
    lab, chosen, settings = resolve(slug, scenario, parameters)
    if isinstance(lab, RealLab):
        raise RunRequestRefused("unavailable", "A run on real servers cannot be computed.")
    versions = [SCHEMA_VERSION, slug, lab.version, ENGINE_VERSION]
    identity = json.dumps([*versions, chosen.name, settings, chosen.seed, *moves], sort_keys=True)
    script = sorted([*chosen.script, *moves], key=lambda move: move[0])
    return hashlib.sha256(identity.encode()).hexdigest(), RunSpec(
        lab=slug,
        lab_version=lab.version,
        engine_version=ENGINE_VERSION,
        parameters=settings,
        seed=chosen.seed,
        commands=[Command(seq, *line) for seq, line in enumerate(script, 1)],
    )


def read_frames(key: str) -> str | None:
    return take_first(_list_frames(key))


@compile_once
def _list_frames(key: str) -> QuerySet[Poster, str]:
    return Poster.objects.filter(key=key).values_list("frame", flat=True)


def store_frames(key: str, slug: str, frames: str) -> str:
    poster = Poster(key=key, lab=slug, frame=frames)
    Poster.objects.bulk_create(
        [poster], update_conflicts=True, update_fields=["frame"], unique_fields=["key"]
    )
    return frames
