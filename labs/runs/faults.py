"""Remembers the computations in which a lab exceeded its budget, so that none is tried twice.

Faults belong to a digest of the lab's code, so they stop counting when that code changes. Repeated
faults first set aside only their parameters, because one student's unlucky settings should not
close a lab that works for the rest of the class. Enough commands exhaust the budget of a sound lab
too, so one person alone can set a lab aside only for themselves.
"""

import json
import logging
import uuid
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from hashlib import blake2b
from pathlib import Path
from typing import Any, NamedTuple

from django.contrib.auth import get_user_model
from django.db.models import QuerySet

from labs import releases
from labs.budget import crash_notes
from labs.budget.overruns import Overrun
from labs.engine.definition import Lab
from labs.engine.errors import LabError
from labs.models import LabFault, Run
from labs.queries import compile_once, match_any
from labs.runs import known_labs, versions

logger = logging.getLogger(__name__)
SAME_PARAMETERS_MAX, FAULTS_MAX = 3, 9  # set aside those parameters, or the whole lab
ENDED = "This lab has a fault, so the run has ended."
SET_ASIDE = "This lab has a fault, so it is switched off until its author repairs it."
NOT_YOURS = "You did nothing wrong, and you lose no attempt or mark."
SETUP, REPLAY = "setup", "replay"


class LabFaulty(LabError):
    """Its text is for the student, and ends with the place that the lab's author needs."""


class Subject(NamedTuple):
    """One computation. The fields are those of `LabFault`."""

    code: str
    parameters: str
    key: str
    owner_id: int | None = None


# Requests check parameters with the lab's `setup` too often to ask the database each time.
_setup_faults: list[LabFault] = []
_has_database = False  # a command may have none, and reports an overrun to its user anyway


def use_database() -> None:
    global _has_database
    _has_database = True


def compute_digest(value: Any) -> str:
    encoded = json.dumps(value, default=repr, sort_keys=True).encode()
    return blake2b(encoded, digest_size=16).hexdigest()


@cache
def digest_code(lab: Lab) -> str:
    """Covers the lab's folder, and the engine and the parts of its release."""
    engine = Path(releases.module(lab, "engine").__path__[0])
    own = known_labs.folder_of(lab) or engine.with_name("exercises")
    return compute_digest([lab.slug, *map(digest_folder, (own, engine, engine.with_name("parts")))])


@cache
def digest_folder(folder: Path) -> str:
    return blake2b(b"".join(map(Path.read_bytes, sorted(folder.rglob("*.py"))))).hexdigest()


def digest_installed_labs() -> None:
    """Called at the start, so that a later edit is not blamed for the code that is loaded."""
    for lab in known_labs.listed():
        digest_code(lab)


def identify(lab: Lab, parameters: Mapping[str, Any], kind: str, *inputs: Any) -> Subject:
    settings = compute_digest(parameters)
    return Subject(digest_code(lab), settings, f"{kind} {compute_digest([settings, inputs])}")


def identify_run(run: Run) -> Subject:
    lab = versions.code_of(run)
    code = digest_code(lab) if lab else ""
    return Subject(code, compute_digest(run.parameters), str(run.pk), run.owner_id)


def find_guests(owners: Iterable[int | None], faults: Collection[LabFault]) -> set[int]:
    """Looks among these owners and those of the faults, if there are enough faults to matter."""
    if len(faults) < SAME_PARAMETERS_MAX:
        return set()
    pks = {pk for pk in (*owners, *(fault.owner_id for fault in faults)) if pk is not None}
    users = get_user_model().objects.filter(pk__in=pks)
    return set(users.filter(is_guest=True).order_by().values_list("pk", flat=True))


def count_against(owner: int | None, faults: Iterable[LabFault], guests: Collection[int]) -> int:
    """Each other person counts once. Anybody can become many guests, so those count only against
    guests. A replay does not count, because it repeats the fault of somebody's run.
    """
    causes = [fault.owner_id for fault in faults if not fault.key.startswith(REPLAY)]
    others = set(causes).difference([None, owner], () if owner in guests else guests)
    return len(others) + sum(cause in (None, owner) for cause in causes)


def explain(subject: Subject, faults: Collection[LabFault], guests: Collection[int] = ()) -> str:
    """Why it is not computed, or "" if it may be."""
    of_code = [fault for fault in faults if fault.code == subject.code]
    alike = [fault for fault in of_code if fault.parameters == subject.parameters]
    for counted, count_max in ((alike, SAME_PARAMETERS_MAX), (of_code, FAULTS_MAX)):
        if count_against(subject.owner_id, counted, guests) >= count_max:
            return f"{SET_ASIDE} {NOT_YOURS} {counted[0].text}"
    own = (fault for fault in alike if fault.key == subject.key)
    return next((f"{ENDED} {NOT_YOURS} {fault.text}" for fault in own), "")


def check(subject: Subject) -> None:
    """Raises LabFaulty if the subject has failed before, or if its lab is set aside."""
    faults = _list_faults([subject.code])
    if reason := explain(subject, faults, find_guests([subject.owner_id], faults)):
        raise LabFaulty(reason)


def find_ended(runs: Iterable[Run]) -> dict[uuid.UUID, str]:
    """Maps those that a fault has ended to the explanation, with at most two queries."""
    subjects = {run.pk: identify_run(run) for run in runs if not run.recorded}
    faults = _list_faults(list({subject.code for subject in subjects.values()})) if subjects else []
    guests = find_guests((subject.owner_id for subject in subjects.values()), faults)
    texts = {pk: explain(subject, faults, guests) for pk, subject in subjects.items()}
    return {pk: text for pk, text in texts.items() if text}


@compile_once
def _list_faults(codes: list[str]) -> QuerySet[LabFault]:
    return LabFault.objects.filter(match_any("code", codes, "text"))


def record(subject: Subject, overrun: Overrun) -> LabFault:
    logger.error("%s It was stopped while computing %s.", overrun, subject.key)
    fault = LabFault(lab=overrun.lab[:40], text=str(overrun), **subject._asdict())
    if subject.key.startswith(SETUP):
        _setup_faults.append(fault)
    if _has_database:
        LabFault.objects.bulk_create([fault], ignore_conflicts=True)
    return fault


@contextmanager
def watch(subject: Subject) -> Iterator[None]:
    """Records an overrun in the block, and raises LabFaulty for it."""
    token = crash_notes.subject.set(subject)
    try:
        yield
    except Overrun as overrun:
        raise LabFaulty(explain(subject, [record(subject, overrun)])) from overrun
    finally:
        crash_notes.subject.reset(token)


@contextmanager
def contain(subject: Subject, *, is_for_marks: bool = False) -> Iterator[None]:
    """Combines `check` and `watch`. A mark's replay is tried even if its lab is set aside."""
    if _has_database and (not is_for_marks or LabFault.objects.filter(key=subject.key).exists()):
        check(subject)
    with watch(subject):
        yield


@contextmanager
def contain_setup(
    lab: Lab, parameters: Mapping[str, Any], *commands: Any, owner_id: int | None = None
) -> Iterator[None]:
    """Also guards the check of somebody's commands, whose fault leaves the parameters open."""
    subject = identify(lab, parameters, SETUP, *commands)._replace(owner_id=owner_id)
    faults = [fault for fault in _setup_faults if fault.code == subject.code]
    if reason := explain(subject, faults, find_guests([owner_id], faults)):
        raise LabFaulty(reason)
    with watch(subject):
        yield


def load_setup_faults() -> None:
    _setup_faults[:] = LabFault.objects.filter(key__startswith=SETUP)
