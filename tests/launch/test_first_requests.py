"""A web process that has just started serves several requests at once."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

# Wherever the first decoding runs Python code, a second thread decodes the same type.
RACE = """
import sys, threading
import msgspec, yaml
import academy.asgi
from pathlib import Path
from labs.studio.incidents import files

data = yaml.safe_load(min(Path(files.__file__).parent.rglob("*.yaml")).read_text())

def interrupt(frame, event, argument):
    if frame.f_code.co_name == "get_class_annotations":
        if files.Incident not in frame.f_locals.values():
            other = threading.Thread(target=msgspec.convert, args=(data, files.Incident))
            other.start()
            other.join()

sys.settrace(interrupt)
print(type(msgspec.convert(data, files.Incident)).__name__)
"""


def test_two_threads_can_be_the_first_to_decode_a_type():
    done = subprocess.run([sys.executable, "-c", RACE], capture_output=True, text=True, timeout=120)
    assert (done.returncode, done.stdout) == (0, "Incident\n"), done.stderr
