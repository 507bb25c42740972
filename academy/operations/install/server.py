"""The services on a Debian or Ubuntu server, under systemd."""

import os
import pwd
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from academy.operations.install import programs
from academy.operations.install.layout import ACCOUNT, PATH, PROXY, SITE, Layout
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes.account import Account, reachable
from academy.operations.launch.servers import executables
from academy.operations.launch.terminal import say
from academy.runtime.paths import ROOT

APT = ("apt-get", "-o", "DPkg::Lock::Timeout=300")
DESCRIPTION = "Academy site"
LOGS = "sudo journalctl -u academy -u academy-proxy -n 50"
READ_ONLY = ("/usr", "/boot", "/efi", "/etc")  # under the unit's ProtectSystem=full


class Server:
    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.advice = (
            f"The services stay enabled and keep trying. `{LOGS}` shows the cause. Correct it and "
            "run `install` without options, or remove them with --undo."
        )

    def require_rights(self) -> None:
        if not (shutil.which("apt-get") and Path("/run/systemd/system").is_dir()):
            raise LaunchError(
                "This needs Debian or Ubuntu with systemd running. --dry-run prints the files, "
                "and --prefix FOLDER tries them without systemd."
            )
        if os.geteuid() != 0:
            raise LaunchError("This needs root, so run it with sudo. The site runs without root.")

    def require_room(self) -> None:
        account, choices = self.find_account(), self.layout.choices
        if account and pwd.getpwnam(ACCOUNT).pw_gecos != DESCRIPTION:
            raise LaunchError(f"There is an account {ACCOUNT}, which `install` did not create.")
        account = account or programs.find_account("nobody")
        if not can_run_site(account):
            raise LaunchError(
                f"The site's account could not read {ROOT} or run "
                f"{Path(sys.executable).resolve()}. Clone Academy into /opt/academy with the umask "
                "022, put a python3.15 from outside any home directory on the path, and try again."
            )
        check_data_path(Path(choices.data), account)
        if not is_active(SITE):
            programs.require_port("127.0.0.1", choices.port, "Choose another with --port.")
        for port in () if is_active(PROXY) else (80, choices.https_port):
            programs.require_port(
                "",
                port,
                "Disable the web server that has it, as in `systemctl disable --now caddy`, or "
                "keep it as your own proxy (docs/operating/deployment.md).",
            )

    def find_account(self) -> Account | None:
        return programs.find_account(ACCOUNT)

    def list_preparations(self) -> Iterator[tuple[str, ...]]:
        if packages := list_missing_packages(self.layout):
            yield *APT, "update"
            yield *APT, "install", "--yes", "--no-install-recommends", *packages
        # The site runs its own copies of these programs.
        if services := [package for package in packages if package != "bubblewrap"]:
            yield "systemctl", "disable", "--now", *services
        if not self.find_account():
            yield (
                *("useradd", "--system", "--user-group", "--shell", "/usr/sbin/nologin"),
                *("--home-dir", self.layout.choices.data, "--comment", DESCRIPTION, ACCOUNT),
            )

    def describe_preparation(self) -> list[str]:
        return [f"run {shlex.join(command)}" for command in self.list_preparations()]

    def describe_start(self) -> str:
        return f"start or restart {SITE} and {PROXY}, now and at every boot"

    def prepare(self) -> None:
        for command in list(self.list_preparations()):
            say(f"Running {shlex.join(command)}")
            programs.run(*command)

    def stop_site(self) -> None:
        if (self.layout.units / SITE).exists():
            programs.run("systemctl", "stop", SITE)

    @contextmanager
    def start(self) -> Iterator[Callable[[], None]]:
        """Yields what to do once the site has passed its check."""
        programs.run("systemctl", "daemon-reload")
        programs.run("systemctl", "enable", PROXY, SITE)
        for unit in (PROXY, SITE):
            try:
                programs.run("systemctl", "restart", unit)
            except LaunchError as error:
                raise LaunchError(f"{error}\n{self.advice}") from None
        yield lambda: say("After you change a setting, run: sudo systemctl restart academy")

    def remove(self, files: list[Path]) -> None:
        for unit in (SITE, PROXY):
            if (self.layout.units / unit).exists():
                programs.run("systemctl", "disable", "--now", unit)
        for path in files:
            path.unlink()
        programs.run("systemctl", "daemon-reload")


def can_run_site(account: Account | None) -> bool:
    return reachable(Path(__file__), account, "-r") and reachable(Path(sys.executable), account)


def check_data_path(data: Path, account: Account | None) -> None:
    parent = next(filter(Path.exists, data.parents), data)
    if any(map(data.resolve().is_relative_to, READ_ONLY)) or not reachable(parent, account):
        raise LaunchError(
            f"The service could not write to {data}. With --data, choose a folder outside /usr, "
            "/etc and private directories, such as /srv/academy."
        )


def is_active(unit: str) -> bool:
    return subprocess.run(["systemctl", "is-active", "--quiet", unit]).returncode == 0


def list_missing_packages(layout: Layout) -> list[str]:
    """A server that is installed but too old is left alone, and `up` fetches its own."""
    found = {
        "bubblewrap": shutil.which("bwrap", path=PATH),
        "caddy": layout.caddy.exists(),
        "postgresql": any(Path("/usr/lib/postgresql").glob("*/bin/postgres")),
        "redis-server": any(shutil.which(name, path=PATH) for name in executables.REDIS_NAMES),
    }
    return [package for package, is_there in found.items() if not is_there]
