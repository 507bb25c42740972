"""Two small programs that import the same module."""

import sys

from academy.operations.launch.processes import Program
from academy.runtime.paths import ROOT

SHARED = """
with open("imports", "a") as file:
    file.write("x")

def load():
    print("a warning")
"""
CLOCK = """
import os, signal, sys, shared
print("running", sys.argv[1], os.environ["NAME"], flush=True)
signal.pause()
"""


def make_programs(folder):
    (folder / "shared.py").write_text(SHARED)
    (folder / "clock.py").write_text(CLOCK)
    return [
        Program(
            name=name,
            command=[sys.executable, "-m", "clock", f"--{name}"],
            environment={"PYTHONPATH": str(ROOT), "NAME": name},
            log=folder / f"{name}.log",
            directory=folder,
        )
        for name in ("first", "second")
    ]
