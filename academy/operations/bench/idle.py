"""Measures the CPU time and memory of an idle site, including this process as its launcher."""

import json
import os
import sys
import tempfile
from pathlib import Path
from typing import Any

from academy.operations.bench.usage import Usage
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import error_message
from academy.operations.launch.up import Site, site
from academy.runtime.paths import ROOT

APPLICATION = "academy.operations.bench.asgi:application"


def measure(after_s: float, seconds: float, classroom: dict[str, Any] | None) -> dict[str, Any]:
    """`classroom` has the options of a class that uses the site first."""
    with tempfile.TemporaryDirectory(prefix="academy-bench-") as directory:
        data = DataDirectory(Path(directory))
        with site(data, "127.0.0.1", 0, True, APPLICATION, may_rest=True) as running:
            if classroom:
                use_site(running, classroom)
            running.supervisor.run_for(after_s)
            usage = Usage(list_programs(running) | {"site": os.getpid()})
            running.supervisor.run_for(seconds)
            report = usage.report()
    cores, memory = (
        {name: value for name, value in report[key].items() if name not in ("players", "total")}
        for key in ("cores_used", "memory_mb")
    )
    return {
        "cpu_ms_per_s": round(1000 * cores.pop("site")),
        "memory_mb": memory.pop("site"),
        "programs": {
            name: {"cpu_ms_per_s": round(1000 * cores[name]), "memory_mb": memory[name]}
            for name in cores
        },
    }


def list_programs(running: Site) -> dict[str, int]:
    return {one.program.name: one.child.pid for one in running.supervisor.watched if one.child}


def use_site(running: Site, classroom: dict[str, Any]) -> None:
    asked = classroom | {"address": running.address, "processes": list_programs(running)}
    command = [sys.executable, "-m", "academy.operations.bench.classroom", json.dumps(asked)]
    code, output = running.supervisor.processes.run(command, running.environment, ROOT)
    if code:
        raise LaunchError(f"The class failed: {error_message(output)}")
