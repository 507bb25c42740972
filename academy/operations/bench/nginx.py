"""Puts the web processes of a benchmark's site behind `deploy/nginx.conf`, and restarts them.

Each gets a port of its own, which refuses connections during its restart. Under `up` they share a
socket that stays open, so the proxy would have nothing to do.
"""

import os
import re
import shutil
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import psutil

from academy.operations.launch import readiness
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.launch.processes import Program, Supervisor
from academy.operations.launch.site_programs import WEBS
from academy.operations.launch.up import Site
from academy.runtime.paths import ROOT
from academy.web.priorities import REPLY_S_MAX

SHIPPED = ROOT / "deploy" / "nginx.conf"
HOST = "127.0.0.1"
# The shell stands in for a service manager. Its process id lasts, so `Usage` counts both runs.
RUN_TWICE = ("/bin/sh", "-c", '"$@"; exec "$@"', "sh")
REJOIN_S = 3  # nginx avoids a server for `fail_timeout`, which it counts in whole seconds


def find_program() -> str:
    if not SHIPPED.exists():
        raise LaunchError("--nginx works only in a checkout, because it needs deploy/nginx.conf.")
    program = shutil.which("nginx") or shutil.which("nginx", path="/usr/sbin")
    if program is None:
        raise LaunchError("--nginx needs nginx on the PATH. On Debian: apt-get install nginx")
    return program


def start_proxy(site: Site, program: str) -> dict[str, Any]:
    """Returns the proxy's address and the port of each web process, as options of a benchmark."""
    web_ports = {name: move_to_own_port(site.supervisor, name) for name in WEBS}
    port, folder = free_port(), site.data.logs
    configuration = site.data.path / "nginx.conf"
    configuration.write_text(build_configuration(port, web_ports.values(), folder))
    proxy = Program(
        name="nginx",
        command=[program, "-e", "stderr", "-p", str(folder), "-c", str(configuration)],
        environment={},
        directory=folder,
        log=folder / "nginx.log",
    )
    site.supervisor.start_server("nginx", proxy, partial(is_ready, port))
    return {"address": f"http://{HOST}:{port}", "web_ports": web_ports}


def build_configuration(port: int, web_ports: Iterable[int], folder: Path) -> str:
    """The shipped file with other ports and paths, and without TLS."""
    shipped, ports = SHIPPED.read_text(), iter(web_ports)
    text = re.sub(r"server [\d.]+:\d+", lambda _: f"server {HOST}:{next(ports)}", shipped)
    text = re.sub(r"(?m)^ *(listen 443|ssl_).*\n", "", text)
    text = text.replace("listen 80", f"listen {HOST}:{port}").replace("/var/log/nginx", str(folder))
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    temporary = "".join(f"{kind}_temp_path {kind};\n" for kind in kinds)
    return (
        "daemon off; master_process off; pid nginx.pid;\n"
        f"events {{ worker_connections 8192; }}\nhttp {{\n{temporary}{text}}}\n"
    )


def move_to_own_port(supervisor: Supervisor, name: str) -> int:
    (web,) = (watched for watched in supervisor.watched if watched.program.name == name)
    assert web.child
    supervisor.watched.remove(web)
    supervisor.processes.clear(web.child)
    port, command = free_port(), [*RUN_TWICE, *web.program.command]
    position = command.index("--fd")
    command[position : position + 2] = ["--host", HOST, "--port", str(port)]
    environment = {**web.program.environment, "TRUSTED_PROXY_COUNT": "1"}
    moved = replace(web.program, command=command, environment=environment, descriptors=())
    supervisor.start_server(name, moved, partial(is_ready, port))
    return port


def restart_web(shell_pid: int, port: int) -> float | None:
    """Returns the seconds from SIGTERM until the next process was ready, or None if it failed."""
    began = time.monotonic()
    with suppress(psutil.Error, ValueError):  # it hangs, or had crashed before
        (server,) = psutil.Process(shell_pid).children()
        server.terminate()
        server.wait(REPLY_S_MAX)
        deadline = time.monotonic() + readiness.READY_S
        while time.monotonic() < deadline:
            if is_ready(port):
                return round(time.monotonic() - began, 1)
            time.sleep(0.2)
    return None


def is_ready(port: int) -> bool:
    return not readiness.readyz(HOST, port, os.environ)
