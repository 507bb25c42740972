"""The command line of `install`, and the choices that it leaves as they were."""

import argparse
import ipaddress
import os
import re
from pathlib import Path

import msgspec

from academy.operations.install import owned_files
from academy.operations.install.layout import CHOICES, DATA, Choices, Layout, find_prefix
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.runtime.paths import COMMAND, data_directory
from academy.runtime.site_address import read_origin


def parse_options(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} install",
        description="Run the site as a service behind Caddy, on Debian or Ubuntu. It remembers "
        "its options.",
    )
    add = parser.add_argument
    add("--domain", type=read_domain, metavar="NAME", help="such as academy.example.org")
    add("--certificate", type=read_path, metavar="FILE", help="the school's own, with its chain")
    add("--key", type=read_path, metavar="FILE", help="the key of that certificate")
    add("--automatic-https", action="store_true", help="give up an earlier --certificate")
    add("--balancer", type=read_networks, metavar="ADDRESSES", help="of a load balancer, or none")
    add("--restore", type=Path, metavar="FILE", help="begin with this backup")
    add("--secret-key", type=Path, metavar="FILE", help="the secret_key of the backup's site")
    add("--replace", action="store_true", help="with --restore, back up and replace any content")
    add("--port", type=read_port, help="the site's port behind the proxy (8000)")
    add("--https-port", type=read_port, metavar="PORT", help="443, or 8443 with --prefix")
    add("--prefix", type=read_prefix, metavar="FOLDER", help="try it in this folder, on loopback")
    add("--dry-run", action="store_true", help="print the steps and the files; change nothing")
    add("--check", action="store_true", help="check the settings and your labs; change nothing")
    add("--upgrade", action="store_true", help="pull the new version first")
    add("--undo", action="store_true", help="remove the services, and keep the data")
    add("--yes", action="store_true", help="do not ask first")
    parser.set_defaults(prefix=find_prefix())
    options = parser.parse_args(arguments)
    if bool(options.certificate) != bool(options.key):
        parser.error("--certificate and --key need each other")
    if options.certificate and options.automatic_https:
        parser.error("choose either --certificate or --automatic-https")
    if (options.replace or options.secret_key) and not options.restore:
        parser.error(f"{'--replace' if options.replace else '--secret-key'} needs --restore")
    if options.upgrade + options.undo + options.check > 1:
        parser.error("choose only one of --upgrade, --undo and --check")
    if options.check and options.dry_run:
        parser.error("choose either --check or --dry-run")
    return options


def format_options(layout: Layout) -> str:
    """The options that would make the same choices again."""
    values = msgspec.structs.asdict(layout.choices)
    if layout.is_trial:
        values |= {"data": "", "prefix": layout.root}
    return " ".join(
        f"--{name.replace('_', '-')} {value}" for name, value in values.items() if value
    )


def read_domain(text: str) -> str:
    name = re.sub(r"^https?://", "", text.strip().lower()).rstrip("/.")
    domain = "" if re.search(r"[/:@?#\s]", name) else read_origin(f"https://{name}")
    if not re.fullmatch(r"https://([a-z\d-]+\.)*[a-z][a-z\d-]*", domain):
        raise argparse.ArgumentTypeError(f"{text!r} is no host name such as academy.example.org")
    return domain.removeprefix("https://")


def read_networks(text: str) -> str:
    entries = [] if text.strip().lower() == "none" else text.replace(",", " ").split()
    try:
        networks = [ipaddress.ip_network(entry, strict=False) for entry in entries]
    except ValueError:
        raise argparse.ArgumentTypeError(
            f"{text!r} is no list of addresses or networks, such as 10.0.0.5,10.1.0.0/24"
        ) from None
    if any(network.prefixlen == 0 for network in networks):
        raise argparse.ArgumentTypeError(f"{text} would let every visitor claim any address")
    return ",".join(map(str, networks))


def read_port(text: str) -> int:
    if not text.isdecimal() or not 0 < int(text) < 65536:
        raise argparse.ArgumentTypeError(f"a port is a number from 1 to 65535, and this is {text}")
    return int(text)


def read_path(text: str) -> str:
    """Links stay, because a renewal may point them at new files."""
    return os.path.normpath(Path(text).expanduser().absolute())


def read_prefix(text: str) -> Path:
    prefix = Path(text).expanduser().resolve()
    if not text or prefix == prefix.parent:
        raise argparse.ArgumentTypeError("name a scratch folder, such as /tmp/academy-trial")
    return prefix


def load_choices(prefix: Path | None) -> Choices | None:
    text = owned_files.read_own((prefix or Path("/")) / CHOICES)
    return msgspec.json.decode(text, type=Choices) if text else None


def settle_choices(options: argparse.Namespace, earlier: Choices | None) -> Choices:
    names = ("domain", "port", "https_port", "certificate", "key")
    given = {name: value for name in names if (value := getattr(options, name))}
    if options.balancer is not None:
        given["balancer"] = options.balancer
    if options.automatic_https:
        given |= {"certificate": "", "key": ""}
    if options.prefix:
        given["data"] = str(options.prefix / DATA)
    elif os.environ.get("ACADEMY_LOCAL"):
        given["data"] = str(data_directory())
    port, https_port = (free_port(), 8443) if options.prefix else (8000, 443)
    defaults = Choices(data=f"/{DATA}", port=port, https_port=https_port)
    choices = msgspec.structs.replace(earlier or defaults, **given)
    if not (choices.domain or options.undo):
        raise LaunchError("Name the site, as in --domain academy.example.org")
    if choices.port == choices.https_port:
        raise LaunchError("--port and --https-port must differ.")
    return choices
