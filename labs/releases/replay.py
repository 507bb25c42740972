"""`manage.py replay FILE`: play an exported run of any release, without a site.

The output is that of `python -m labs.catalog` in the release that made the run.
"""

import argparse
import sys
from pathlib import Path

from labs import releases
from labs.catalog.__main__ import add_output_options
from labs.engine.errors import LabError
from labs.engine.events import Event, OperationEvent
from labs.releases import run_file


def main(argv: list[str], prog: str) -> int:
    parser = argparse.ArgumentParser(
        prog=prog, description="Play an exported run of any release, and print what happens."
    )
    parser.add_argument("file", type=Path, help="a run that was exported from the site")
    add_output_options(parser)
    options = parser.parse_args(argv)
    try:
        with options.file.open("rb") as file:
            play(run_file.decoded(file.read(run_file.FILE_BYTES_MAX + 1)), options)
    except (LabError, OSError) as error:
        print(f"{options.file}: {getattr(error, 'strerror', error)}", file=sys.stderr)
        return 2
    return 0


def play(file: run_file.File, options: argparse.Namespace) -> None:
    lab = releases.find(file.lab, file.lab_version, file.engine_version)
    if lab is None:
        raise LabError(
            f"This run needs version {file.lab_version} of the lab {file.lab!r} on engine "
            f"{file.engine_version}, which no installed release has. Update Academy, or name the "
            "folder of that lab in LABS_DIR."
        )
    parameters, log = file.checked(lab)
    printer = releases.module(lab, "catalog.__main__")
    run = releases.begin(lab, parameters, file.seed)
    history: list[Event] = []
    for chunk in printer.chunks(run, log, options.until):
        printer.show(lab, options, run.simulation, chunk)
        history += [
            event
            for event in run.simulation.events
            if isinstance(event, OperationEvent) or printer.told_by(event, lab)
        ]
    if options.digest:
        print(run.digest)
    elif not options.json and not options.chunks:
        printer.verdicts(lab, run.simulation, history)
