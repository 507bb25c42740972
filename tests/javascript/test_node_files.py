"""Runs each *.test.js of this folder with `node --test`."""

import re
from pathlib import Path

import pytest

from tests.javascript.node import run_node

pytestmark = pytest.mark.quick

FILES = sorted(Path(__file__).parent.glob("*.test.js"))


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_the_file_passes_in_node(file):
    report = run_node("--test", "--test-reporter=tap", file)
    assert not re.search(r"^# (skipped|todo) [1-9]", report, re.MULTILINE), report
