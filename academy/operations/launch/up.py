"""`manage.py up` runs the whole site on this machine until Ctrl-C."""

import argparse
import json
import os
import shlex
import socket
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from academy.operations.launch import (
    addresses,
    banner,
    maintenance,
    priority,
    readiness,
    reload,
    resting,
    site_programs,
)
from academy.operations.launch.configuration import login_policy, settings_file
from academy.operations.launch.configuration.loading import load_settings
from academy.operations.launch.data_directory import DataDirectory, write_private
from academy.operations.launch.errors import LaunchError, Stopped, UpgradeFailed
from academy.operations.launch.ports import listen
from academy.operations.launch.processes import Supervisor, error_message, open_log, processes
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import services
from academy.operations.launch.terminal import say
from academy.runtime.paths import COMMAND, OWN_FOLDERS, ROOT, TYPED, command_line
from academy.runtime.site_address import format_host
from academy.version import VERSION


@dataclass(kw_only=True, slots=True)
class Site:
    data: DataDirectory
    supervisor: Supervisor
    environment: Mapping[str, str]
    host: str  # at which this machine reaches it
    port: int
    listener: socket.socket
    public_address: str  # at which other people reach it
    first_login: str = ""  # the path of the instructor's one-time link, until it is used

    @property
    def address(self) -> str:
        return f"http://{format_host(self.host)}:{self.port}"


def parse_options(arguments: list[str]) -> argparse.Namespace:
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
    return parser.parse_args(arguments)


def main(arguments: list[str]) -> int:
    options = parse_options(arguments)
    if options.check:
        return check()
    manager = os.environ.pop("NOTIFY_SOCKET", "")  # systemd's, and not for our children
    os.environ[maintenance.UP_OPTIONS] = shlex.join(arguments)
    try:
        serve_site(options, manager)
    except UpgradeFailed:
        serve_maintenance_page(options, manager)
        return 1
    return 0


def serve_site(options: argparse.Namespace, manager: str) -> None:
    data = DataDirectory()
    overridden = load_settings(data, running={})
    if options.reload:
        os.environ[reload.VARIABLE] = "1"
    snapshot = reload.take_snapshot() if options.reload else {}
    with site(data, options.host, options.port, may_rest=not options.reload) as running:
        try:
            welcome(running, overridden, is_service=bool(manager))
            if manager:
                report_ready(manager)
            if options.reload:
                reload.Reloader(
                    running.supervisor, running.environment, running.listener, snapshot
                ).run_forever()
            else:
                running.supervisor.run_forever(essential=site_programs.WEBS)
        except Stopped:
            say("\nStopping.")


def serve_maintenance_page(options: argparse.Namespace, manager: str) -> None:
    """If this process ended instead, a service manager would restart it for ever."""
    with listen(options.host, options.port) as listener:
        say(
            f"The site is down. Visitors get a maintenance page on port "
            f"{listener.getsockname()[1]} until this process ({os.getpid()}) is stopped."
        )
        if manager:
            report_ready(manager, "Down for maintenance. The journal says why the upgrade failed.")
        maintenance.serve_until_stopped(listener)
    say("\nStopped. The maintenance page is no longer served.")


def port_number(text: str) -> int:
    if not text.isdigit() or int(text) > 65535:
        raise argparse.ArgumentTypeError(f"a port is a number up to 65535, and this is {text}")
    return int(text)


def check() -> int:
    from academy.operations.launch import self_check  # here, or every launcher holds the engine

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
    may_rest: bool = False,
) -> Iterator[Site]:
    """A site that is ready when the block begins. No process is left when it ends or fails.

    `quick` is the option of `manage.py prepare`. `may_rest` is for a caller that keeps the
    supervisor running, which wakes the resting workers.
    """
    data.path.mkdir(parents=True, exist_ok=True)
    data.require_space()
    with data.lock("up") as lock, listen(host, port) as listener, processes(lock) as children:
        children.remove_at_end(data.path if throwaway else data.env_file)
        supervisor = Supervisor(children)
        environment = services.start(data, supervisor, throwaway)
        environment |= addresses.derive_variables(environment, host)
        if not data.settings_file.exists():
            settings_file.write_values(data.settings_file, {})
        port = listener.getsockname()[1]
        running = Site(
            data=data,
            supervisor=supervisor,
            environment=environment,
            host=addresses.EVERYWHERE.get(host, host),
            port=port,
            public_address=addresses.choose_address(environment, host, port),
            listener=listener,
        )
        shared = {name: environment[name] for name in services.SHARED if environment.get(name)}
        write_private(data.env_file, json.dumps(shared | {"ADDRESS": running.public_address}))
        programs = site_programs.all_programs(data, environment, listener.fileno(), application)
        if may_rest:
            programs = [resting.allow_rest(program) for program in programs]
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
        with priority.prevent_starvation(supervisor):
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
    if code and maintenance.UPGRADE_FAILED in output:
        raise UpgradeFailed(f"{maintenance.UPGRADE_FAILED}.")
    if code:
        raise LaunchError(
            f"The site could not be brought up to date; `{COMMAND} prepare` ended with: "
            f"{error_message(output)}"
        )


def welcome(running: Site, overridden: list[str], is_service: bool) -> None:
    address, environment = running.public_address, running.environment
    say(f"\nAcademy is at {address}/")
    for line in banner.describe_reach(address, running.address, environment):
        say(line)
    if running.first_login and is_service:  # the link is a secret, and this goes to the journal
        say(f"For a login link, run: {TYPED} login_link --administrator")
    elif running.first_login:
        say(
            "Log in as the instructor with this link, which works once: "
            f"{address}{running.first_login}"
        )
    for line in banner.describe_settings(running.data, environment, overridden):
        say(line)
    record_start(running.data, environment)
    servers = running.data.servers(server_account())
    if servers != running.data.path:
        say(
            f"The database is in {servers}, because the account that runs it cannot enter "
            f"{running.data.path}."
        )
    for line in banner.describe_jails(environment):
        say(line)
    say(f"This is version {VERSION}. Logs are in {running.data.logs}. Ctrl-C stops everything.")


def record_start(data: DataDirectory, environment: Mapping[str, str]) -> None:
    values = {name: environment.get(name, "") for name in (*login_policy.DESCRIBED, *OWN_FOLDERS)}
    write_private(data.last_start_file, json.dumps(values))


def report_ready(manager: str, status: str = "") -> None:
    """As sd_notify(3) does. A leading @ stands for the abstract namespace."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender, suppress(OSError):
        address = f"\0{manager[1:]}" if manager.startswith("@") else manager
        sender.sendto(f"READY=1\nSTATUS={status}".encode(), address)
