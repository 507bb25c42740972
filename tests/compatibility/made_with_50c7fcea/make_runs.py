"""Exports a run of each lab that is new since 7ac5106, with the script of that release."""

import os
import runpy
from pathlib import Path
from unittest import mock

from academy.runtime.paths import ROOT
from labs import catalog

EARLIER = Path(__file__).resolve().parents[1] / "made_with_7ac5106"
os.environ["PYTHONPATH"] = str(ROOT)  # for its `python -m labs.catalog`


class NewLabs:
    find = staticmethod(catalog.find)

    def slugs():
        return [slug for slug in catalog.slugs() if not (EARLIER / f"runs/{slug}.json").exists()]


with mock.patch("labs.catalog", NewLabs):
    runpy.run_path(str(EARLIER / "make_runs.py"))
