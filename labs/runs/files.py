"""Export and import of runs. `labs.releases.run_file` has the format. A file is small, because
what was seen is computed again. The exception is a run of a student's own node, which comes as a
`labs.exercises.recording_file`.
"""

import json
from typing import Any

from django.db import transaction

from labs import runs
from labs.engine.definition import ENGINE_VERSION, Lab
from labs.engine.errors import ParameterError
from labs.exercises import recording_file, registry
from labs.models import Run, RunCommand
from labs.places import Kind, Place
from labs.releases import run_file
from labs.releases.run_file import FILE_BYTES_MAX, FORMAT_VERSION
from labs.runs import RunRequestRefused, faults, known_labs, recordings, versions
from labs.users import User

CUT_SHORT = "The recording ends early, because the rest did not fit into its file."
LAYOUTS: tuple[dict[str, Any], ...] = ({"indent": 1}, {"separators": (",", ":")})


def written(run: Run) -> str:
    """The run as the text of a file. Raises RunRequestRefused."""
    runs.check_computable(run, "exported")
    file = {"format": "academy-run", "format_version": FORMAT_VERSION}
    for field in ("lab", "lab_version", "engine_version", "scenario", "parameters", "seed", "name"):
        file[field] = getattr(run, field)
    file["commands"] = [
        {"at_us": c.at_us, "action": c.action, "args": c.args} for c in run.commands.all()
    ]
    for layout in LAYOUTS:
        text = json.dumps(file, ensure_ascii=False, **layout) + "\n"
        if len(text.encode()) <= FILE_BYTES_MAX:
            return text
    raise RunRequestRefused(
        "limit",
        f"The file would have more than {FILE_BYTES_MAX // 1024} KB, so it could not be imported. "
        "Share the run by a link instead.",
    )


@transaction.atomic
def read(user: User, data: bytes) -> Run:
    """A run of the user's own from the bytes of a file. The version of the lab that made it checks
    all of it, as if it had been done here. Raises RunRequestRefused.
    """
    try:
        file = run_file.decoded(data)
    except run_file.Malformed as error:
        raise RunRequestRefused("malformed", str(error)) from error
    own = runs.code_of(file)
    lab = own if own and known_labs.has_own_nodes(own) else _stand_in(file)
    runs.check_room(user)
    if not file.name.isprintable():
        raise RunRequestRefused(
            "bad_args", "The name in this file has characters that cannot be printed."
        )
    try:
        with faults.contain_setup(lab, file.parameters, data, owner_id=user.pk):
            parameters, log = file.checked(lab)
    except faults.LabFaulty as error:
        raise RunRequestRefused("unavailable", str(error)) from error
    except ParameterError as error:
        raise RunRequestRefused("bad_args", str(error)) from error
    run = Run.objects.create(
        owner=user,
        lab=file.lab,
        lab_version=file.lab_version,
        engine_version=file.engine_version,
        scenario=file.scenario,
        parameters=parameters if lab is own else file.parameters,
        seed=runs.check_seed(file.seed),
        name=file.name.strip(),
        origin=Run.Origin.IMPORT,
        revision=len(log),
        place=Place.at(Kind.LAB, file.lab),
    )
    RunCommand.objects.bulk_create(
        RunCommand(run=run, seq=one.seq, at_us=one.at_us, action=one.action, args=one.args)
        for one in log
    )
    return run


@transaction.atomic
def read_recording(user: User, data: bytes) -> tuple[Run, int]:
    """A recording of the user's own, and the moment to open it at. It keeps the version of the
    exercise that made it, unless that code is gone. Raises RunRequestRefused.
    """
    try:
        file = recording_file.decode(data)
        lab = registry.find(file.exercise).lab
    except recording_file.Malformed as error:
        raise RunRequestRefused("malformed", str(error)) from error
    except KeyError as error:
        raise RunRequestRefused("bad_args", f"This site has no exercise {error}.") from error
    _check_not_newer(file, lab)
    run = recordings.create(user, lab, parameters={}, seed=runs.check_seed(file.case.seed))
    if versions.find(lab.slug, file.lab_version, file.engine_version):
        run.lab_version, run.engine_version = file.lab_version, file.engine_version
        run.save(update_fields=["lab_version", "engine_version"])
    with recordings.Recorder(run) as recorder:
        if all(map(recorder.add, file.list_chunks())) and not file.is_whole:
            recordings.end(run.pk, CUT_SHORT)
    return run, file.at_us


def _stand_in(file: run_file.File) -> Lab:
    """The installed lab checks a file of an older version whose code is gone. Such a run keeps its
    log, but cannot be played.
    """
    lab, _, _ = runs.resolve(file.lab, None, None)
    _check_not_newer(file, lab)
    return lab


def _check_not_newer(file: run_file.File | recording_file.File, lab: Lab) -> None:
    if file.lab_version > lab.version or file.engine_version > ENGINE_VERSION:
        raise RunRequestRefused(
            "unavailable",
            f"This file was made with version {file.lab_version} of {lab.title} (engine "
            f"{file.engine_version}); here is version {lab.version} (engine {ENGINE_VERSION}).",
        )
