"""`manage.py up` runs the whole site on this machine until Ctrl-C."""

import argparse
import json
import os
import socket
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from academy.operations.launch import readiness, reload, self_check, site_programs
from academy.operations.launch.data_directory import DataDirectory, write_private
from academy.operations.launch.errors import LaunchError, Stopped
from academy.operations.launch.ports import listen
from academy.operations.launch.processes import Supervisor, error_message, open_log, processes
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import services
from academy.operations.launch.terminal import say
from academy.runtime.paths import COMMAND, ROOT, command_line
from academy.version import VERSION
from labs.sandbox.jail.profiles import unsupported

EVERYWHERE = {"0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104 - and how this machine reaches it


@dataclass(kw_only=True, slots=True)
class Site:
    data: DataDirectory
    supervisor: Supervisor
    environment: Mapping[str, str]
    host: str  # at which this machine reaches it
    port: int
    listener: socket.socket
    first_login: str = ""  # the path of the instructor's one-time link, until it is used

    @property
    def address(self) -> str:
        return f"http://{f'[{self.host}]' if ':' in self.host else self.host}:{self.port}"


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} up", description="Start the site on this machine; Ctrl-C stops it."
    )
    parser.add_argument(
        "--host", default="127.0.0.1", help="address to serve on (0.0.0.0: on every network)"
    )
    parser.add_argument(
        "--port", type=port_number, default=8000, help="port to serve on; 0 takes any free one"
    )
    parser.add_argument(
        "--check",
        action="store_true",
        help="start everything with throw-away data on free ports, check that it works, and stop",
    )
    parser.add_argument(
        "--reload",
        action="store_true",
        help="for development: pick up changes to Python, templates, static files and lessons",
    )
    options = parser.parse_args(arguments)
    if options.check:
        return check()
    if options.reload:
        os.environ[reload.VARIABLE] = "1"
    snapshot = reload.take_snapshot() if options.reload else {}
    with site(DataDirectory(), options.host, options.port) as running:
        try:
            welcome(running)
            if options.reload:
                reload.Reloader(
                    running.supervisor, running.environment, running.listener, snapshot
                ).run_forever()
            else:
                running.supervisor.run_forever()
        except Stopped:
            say("\nStopping.")
    return 0


def port_number(text: str) -> int:
    if not text.isdigit() or int(text) > 65535:
        raise argparse.ArgumentTypeError(f"a port is a number up to 65535, and this is {text}")
    return int(text)


def check() -> int:
    with (
        tempfile.TemporaryDirectory(prefix="academy-") as directory,
        site(DataDirectory(Path(directory)), "127.0.0.1", 0, throwaway=True, quick=True) as running,
    ):
        self_check.run(running.address, running.supervisor)
    say("Everything works.")
    return 0


@contextmanager
def site(
    data: DataDirectory,
    host: str,
    port: int,
    throwaway: bool = False,
    application: str = site_programs.SITE,
    quick: bool = False,
) -> Iterator[Site]:
    """A site that is ready when the block begins. No process is left when it ends or fails.

    `quick` is the option of `manage.py prepare`.
    """
    data.path.mkdir(parents=True, exist_ok=True)
    data.require_space()
    with data.lock("up") as lock, listen(host, port) as listener, processes(lock) as children:
        children.remove_at_end(data.path if throwaway else data.env_file)
        supervisor = Supervisor(children)
        environment = services.start(data, supervisor, throwaway)
        environment |= allowed_hosts(environment, host)
        if not environment.get("ALLOWED_HOSTS"):  # so it serves only this machine
            environment.setdefault("REAL_LABS_FOR_GUESTS", "1")
        running = Site(
            data=data,
            supervisor=supervisor,
            environment=environment,
            host=EVERYWHERE.get(host, host),
            port=listener.getsockname()[1],
            listener=listener,
        )
        shared = {name: environment[name] for name in services.SHARED if environment.get(name)}
        write_private(data.env_file, json.dumps(shared | {"ADDRESS": running.address}))
        programs = site_programs.all_programs(data, environment, listener.fileno(), application)
        site_programs.start_programs(supervisor, programs, after=lambda: prepare(running, quick))
        readiness.wait_until(
            supervisor,
            "The web process",
            lambda: readiness.readyz(running.host, running.port, environment),
        )
        # The site works without jails, and its pages say why those do not run.
        names = site_programs.workers(environment)
        readiness.wait_until(
            supervisor,
            "The workers",
            lambda: readiness.workers(environment, names, ["sandbox", "real"]),
        )
        yield running


def prepare(running: Site, quick: bool) -> None:
    """Bring the database, the course and the static files up to date, and show the progress."""
    command = command_line("prepare", "--first-login", *(["--quick"] if quick else []))
    if running.environment.get(reload.VARIABLE):  # or a later start would take them for hashed ones
        command.append("--without-static")

    def show(line: str) -> None:
        if line.startswith("/accounts/"):  # a secret, so it is not logged
            running.first_login = line
        else:
            say(line)
            log.write(f"{line}\n".encode())

    with open_log(running.data.logs / "prepare.log") as log:
        code, output = running.supervisor.processes.run(
            command, running.environment, ROOT, on_line=show
        )
    if code:
        raise LaunchError(
            f"The site could not be brought up to date; `{COMMAND} prepare` ended with: "
            f"{error_message(output)}"
        )


def welcome(running: Site) -> None:
    say(f"\nAcademy is at {running.address}/")
    if running.first_login:
        say(
            "Log in as the instructor with this link, which works once: "
            f"{running.address}{running.first_login}"
        )
    servers = running.data.servers(server_account())
    if servers != running.data.path:
        say(
            f"The database is in {servers}, because the account that runs it cannot enter "
            f"{running.data.path}."
        )
    if (sandbox := unsupported()) is not None:
        say(f"Student code does not run on this machine. {sandbox.reason} {sandbox.remedy}")
    say(f"This is version {VERSION}. Logs are in {running.data.logs}. Ctrl-C stops everything.")


def allowed_hosts(environment: Mapping[str, str], host: str) -> dict[str, str]:
    """A site that serves other machines answers to this machine's names, unless others are set."""
    if environment.get("ALLOWED_HOSTS") or host in ("127.0.0.1", "localhost", "::1"):
        return {}
    names = ["localhost", "127.0.0.1", "[::1]", socket.gethostname(), host, *own_addresses()]
    return {
        "ALLOWED_HOSTS": ",".join(dict.fromkeys(name for name in names if name not in EVERYWHERE))
    }


def own_addresses() -> list[str]:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.connect(("192.0.2.1", 9))  # sends nothing; tells which address would be used
        except OSError:
            return []
        return [probe.getsockname()[0]]
