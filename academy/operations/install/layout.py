"""The operator's choices, and the paths and commands that follow from them."""

import os
import re
from pathlib import Path

import msgspec

from academy.operations.launch.errors import LaunchError
from academy.runtime.paths import INSTALLED, ROOT, SERVICE_COMMAND, command_line
from academy.runtime.site_address import read_origin

SITE, PROXY = "academy.service", "academy-proxy.service"
ACCOUNT = "academy"
CHOICES = "etc/academy/install.conf"
DATA = "var/lib/academy-site"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
FOR_DOWNLOADS = re.compile(r"PATH|(PIP|SSL|CONDA)_\w+|\w+_(PROXY|CA_BUNDLE)", re.IGNORECASE)


class Choices(msgspec.Struct, frozen=True, kw_only=True):
    """They are stored, so that a later `install` needs no options."""

    domain: str = ""
    data: str
    port: int
    https_port: int
    certificate: str = ""
    key: str = ""
    balancer: str = ""  # its networks, separated by commas

    @property
    def url(self) -> str:
        return read_origin(f"https://{self.domain}:{self.https_port}")


def find_prefix() -> Path | None:
    """The folder of the trial whose `academyctl` has started this process."""
    typed = os.environ.get("ACADEMY_COMMAND", "")
    prefix = typed.removesuffix(str(SERVICE_COMMAND))
    return Path(prefix) if prefix != typed else None


class Layout:
    def __init__(self, choices: Choices, prefix: Path | None = None) -> None:
        self.choices, self.is_trial = choices, prefix is not None
        self.root = root = prefix or Path("/")
        self.units = root / "etc/systemd/system"
        self.caddyfile = root / "etc/academy/Caddyfile"
        self.caddy = root / "usr/bin/caddy"
        self.command = root / SERVICE_COMMAND.relative_to("/")
        self.proxy_state = root / "var/lib/academy-proxy"
        self.releases = root / "opt/academy-releases"
        self.current = ROOT if INSTALLED else self.releases / "current"  # pip upgrades a package
        self.previous = self.releases / "previous"
        self.manage = self.format_command(self.current)
        self.typed = str(self.command) if self.is_trial else f"sudo {self.command.name}"
        self.variables = {"ACADEMY_LOCAL": choices.data, "ACADEMY_COMMAND": self.typed}
        self.site_command = [*self.manage, "up", "--port", str(choices.port)]
        # Not in the settings file, because it is true only while the proxy is in front.
        self.site_variables = self.variables | {"TRUSTED_PROXY_COUNT": "1"}
        self.proxy_command = [str(self.caddy), "run", "--config", str(self.caddyfile)]
        self.proxy_variables = dict.fromkeys(
            ("XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(self.proxy_state)
        )
        for path in (str(root), choices.data, choices.certificate, choices.key, *self.manage):
            if not re.fullmatch(r"[\w@+./-]*", path):
                raise LaunchError(
                    f"A service cannot use the path {path!r}. Choose one with only letters, "
                    "digits and the signs / . _ + @ -"
                )

    @staticmethod
    def format_command(release: Path, *arguments: str) -> list[str]:
        if release == ROOT:
            return command_line(*arguments)
        return [str(release / ".venv/bin/python"), str(release / "manage.py"), *arguments]

    def build_environment(self) -> dict[str, str]:
        """Without the shell's settings, as for a service, but able to fetch a missing server."""
        kept = {name: value for name, value in os.environ.items() if FOR_DOWNLOADS.fullmatch(name)}
        return kept | self.site_variables | {"HOME": self.choices.data, "LANG": "C.UTF-8"}
