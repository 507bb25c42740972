"""The services in a scratch folder. This process takes the place of systemd: it runs the commands
of both units with their variables, on loopback, until Ctrl-C.
"""

import os
import secrets
import select
import shutil
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from academy.operations.install import contents, programs
from academy.operations.install.layout import Layout
from academy.operations.install.server import can_run_site
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError, Stopped
from academy.operations.launch.processes import SERVERS, Processes, Program, last_lines, processes
from academy.operations.launch.processes.account import Account, reachable, server_account
from academy.operations.launch.processes.children import Spawned
from academy.operations.launch.processes.watchdog import PROGRAMS
from academy.operations.launch.terminal import say
from academy.web.priorities import REPLY_S_MAX


class Trial:
    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.log_folder = layout.root / "var/log"
        self.advice = f"See the logs in {self.log_folder}."
        self.running: dict[Spawned, Path] = {}  # with their logs
        self.state = DataDirectory(layout.root / "run")  # its lock names the trial that runs

    def require_rights(self) -> None:
        if sys.platform != "linux":
            raise LaunchError("A trial needs Linux. --dry-run prints the files.")
        data = DataDirectory(Path(self.layout.choices.data))
        data.wait_while_abandoned()
        if data.holder() == "up" and not self.state.locked():
            raise LaunchError("This trial's site is running. Stop it with Ctrl-C first.")

    def require_room(self) -> None:
        choices = self.layout.choices
        folder = next(filter(Path.exists, Path(choices.data).parents))
        if not reachable(folder, server_account()):  # `up` would put the database elsewhere
            raise LaunchError(
                f"PostgreSQL does not run as root, and other accounts cannot enter {folder}. "
                "Choose a new folder such as /tmp/academy-trial."
            )
        ports = {"--port": choices.port, "--https-port": choices.https_port}
        for option, port in () if self.state.locked() else ports.items():
            programs.require_port("127.0.0.1", port, f"Choose another with {option}.")

    def find_account(self) -> Account | None:
        """Root hands the site to `nobody` where it can, because a trial creates no account."""
        nobody = programs.find_account("nobody") if os.geteuid() == 0 else None
        return nobody if can_run_site(nobody) else None

    def describe_preparation(self) -> list[str]:
        how = "link Caddy" if shutil.which("caddy") else "download and unpack the package caddy"
        return [] if self.layout.caddy.exists() else [f"{how} into {self.layout.root}"]

    def describe_start(self) -> str:
        who = "nobody" if self.find_account() else "your own account"
        return f"run Caddy, and the site as {who}, on 127.0.0.1 until Ctrl-C"

    def prepare(self) -> None:
        for folder in (self.log_folder, self.layout.caddy.parent, self.layout.proxy_state):
            folder.mkdir(parents=True, exist_ok=True)
        if self.layout.caddy.exists():
            return
        installed, unpacked = shutil.which("caddy"), self.layout.root / "opt/caddy"
        if not (installed or unpacked.exists()):
            programs.unpack_package("caddy", unpacked)
        self.layout.caddy.symlink_to(installed or unpacked / "usr/bin/caddy")

    def stop_site(self) -> None:
        if self.state.holder():
            os.kill(int(self.state.lock_file.read_text().split()[0]), signal.SIGTERM)
        while self.state.locked():
            time.sleep(0.1)

    @contextmanager
    def start(self) -> Iterator[Callable[[], None]]:
        """Yields what to do once the site has passed its check."""
        layout = self.layout
        for name, path in contents.list_credentials(layout).items():
            (layout.proxy_state / name).unlink(missing_ok=True)
            (layout.proxy_state / name).symlink_to(path)
        folders = dict.fromkeys(("HOME", "CREDENTIALS_DIRECTORY"), str(layout.proxy_state))
        self.state.path.mkdir(exist_ok=True)
        with self.state.lock("install") as lock, processes(lock) as children:
            self.run(children, "proxy", layout.proxy_command, layout.proxy_variables | folders)
            self.run(children, "site", layout.site_command, layout.build_environment())
            yield lambda: self.wait_for_interrupt(children)

    def run(
        self, children: Processes, name: str, command: list[str], variables: Mapping[str, str]
    ) -> None:
        """Returns when the program reports that it is ready, as with Type=notify."""
        address = f"academy-{secrets.token_hex(8)}"
        program = Program(
            name=name,
            command=command,
            environment={**variables, "NOTIFY_SOCKET": f"@{address}"},
            directory=Path("/"),
            log=self.log_folder / f"{name}.log",
            account=self.find_account() if name == "site" else None,
            stage=PROGRAMS if name == "site" else SERVERS,
            grace_s=REPLY_S_MAX + contents.SERVERS_STOP_S,
        )
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as inbox:
            inbox.bind(f"\0{address}")
            self.running[children.start(program)] = program.log
            while not (select.select([inbox], [], [], 0)[0] and b"READY=1" in inbox.recv(4096)):
                self.poll(children)

    def poll(self, children: Processes) -> None:
        children.pause(0.1)
        for child, log in self.running.items():
            if child.poll() is not None:
                raise LaunchError(f"The {log.stem} has ended. {log} says:\n  {last_lines(log)}")

    def wait_for_interrupt(self, children: Processes) -> None:
        say("This is a trial, so your browser may warn of its certificate. Ctrl-C stops it.")
        with suppress(Stopped):
            while True:
                self.poll(children)

    def remove(self, files: list[Path]) -> None:
        self.stop_site()
        for path in files:
            path.unlink()
