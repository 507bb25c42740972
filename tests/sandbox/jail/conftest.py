from contextlib import ExitStack

import pytest

from labs.sandbox.jail import Limits
from labs.sandbox.jail.layers import PROFILES
from labs.sandbox.jail.program import Program
from labs.sandbox.jail.session import Session


@pytest.fixture(params=[pytest.param("A", marks=pytest.mark.needs("bubblewrap")), "B"])
def layers(request):
    return PROFILES[request.param]


@pytest.fixture
def start(tmp_path, layers):
    """Starts source code as a guest, in each profile. `say()` answers with its keywords."""
    preamble = (
        "import os, sys, time\n"
        "def say(**words): print(repr(words).replace(chr(39), chr(34)), flush=True)\n"
    )
    with ExitStack() as sessions:

        def start(source, *, layers=layers, modules=(), **limits):
            guest = tmp_path / f"guest{len(list(tmp_path.iterdir()))}.py"
            guest.write_text(preamble + source)
            session = Session(Program(guest, modules), Limits(**limits), layers)
            return sessions.enter_context(session)

        yield start
