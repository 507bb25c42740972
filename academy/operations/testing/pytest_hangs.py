"""A pytest plug-in that prints the stacks of a test that hangs, and ends its process.

Each phase of a test has a timer of its own. The one that pytest offers stops at a failure, which is
when a fixture is most likely to hang in its teardown.
"""

import faulthandler
import os
from collections.abc import Generator
from functools import partial

import pytest

from academy.operations.testing.pytest_tiers import VARIABLE

TIMEOUT_S = 600
FULL_TIMEOUT_S = 6000
STDERR = pytest.StashKey[int]()  # a copy, which pytest does not capture


def pytest_configure(config: pytest.Config) -> None:
    config.stash[STDERR] = os.dup(2)
    config.add_cleanup(partial(os.close, config.stash[STDERR]))


@pytest.hookimpl(wrapper=True)
def watch(item: pytest.Item) -> Generator[None]:
    timeout_s = FULL_TIMEOUT_S if "full" in os.environ[VARIABLE] else TIMEOUT_S
    faulthandler.dump_traceback_later(timeout_s, file=item.config.stash[STDERR], exit=True)
    try:
        return (yield)
    finally:
        faulthandler.cancel_dump_traceback_later()


pytest_runtest_setup = pytest_runtest_call = pytest_runtest_teardown = watch
