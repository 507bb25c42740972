"""Exports a run of each lab version that is new in this release, with the script of 7ac5106."""

import json
import os
import runpy
from pathlib import Path
from unittest import mock

from academy.runtime.paths import ROOT
from labs import catalog
from labs.exercises import case_run, recording_file, registry

EARLIER = Path(__file__).resolve().parents[1] / "made_with_7ac5106"
os.environ["PYTHONPATH"] = os.pathsep.join([str(ROOT), os.environ.get("PYTHONPATH", "")])


class NewLabs:
    find = staticmethod(catalog.find)

    def slugs():
        return ["balancing", "storage"]


with mock.patch("labs.catalog", NewLabs):
    runpy.run_path(str(EARLIER / "make_runs.py"))

# As `exercise test` saves a run.
for slug in ("broadcast", "consumer"):
    exercise = registry.find(slug)
    case = exercise.tests[0].case(1)
    data, is_whole = recording_file.encode(exercise, case, 0, case_run.chunks(exercise, exercise.reference, case))
    assert is_whole
    Path(f"runs/{slug}.run").write_bytes(data)
