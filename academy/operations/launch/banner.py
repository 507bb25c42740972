"""What `up` says about a site's address, settings and jails once it is ready."""

import io
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

from qrcode import QRCode

from academy.operations.launch import addresses
from academy.operations.launch.configuration import login_policy
from academy.operations.launch.data_directory import DataDirectory
from academy.runtime.paths import ROOT, TYPED
from academy.runtime.site_address import is_loopback, read_host
from labs.sandbox.jail.profiles import unsupported
from labs.sandbox.server import self_check

WHITE_ON_BLACK = "\033[97;40m{}\033[0m"


def describe_reach(address: str, own: str, environment: Mapping[str, str]) -> Iterator[str]:
    """`own` is the address at which this machine reaches the web processes."""
    host = read_host(address)
    if environment.get("SITE_URL") and not addresses.is_allowed(host, environment):
        yield (
            f"Warning: requests for {host} get status 400. Add it to ALLOWED_HOSTS, or unset both "
            "ALLOWED_HOSTS and HTTPS, so that they follow from SITE_URL."
        )
    if address.startswith("https:"):
        yield f"The proxy for this address must forward to {own}."
        if environment.get("TRUSTED_PROXY_COUNT", "0") == "0":
            yield "Warning: without TRUSTED_PROXY_COUNT, all visitors share one set of rate limits."
    elif addresses.is_hidden_by_wsl() and host in addresses.list_own_addresses():
        yield (
            "Warning: other machines cannot reach this address, because WSL 2 has a network of "
            "its own. Set networkingMode=mirrored under [wsl2] in Windows' .wslconfig, run `wsl "
            "--shutdown`, and allow the port in the Hyper-V firewall."
        )
    elif not is_loopback(host):
        yield (
            "Give this address to your students. It is not encrypted, so others on the network "
            "can read their passwords and answers. Staff on other machines log in with a link "
            f"from `{TYPED} login_link NAME`."
        )
        if (sys.stdout.encoding or "").lower() == "utf-8":
            yield from draw_qr_code(f"{address}/")
    elif all(map(is_loopback, addresses.list_allowed(environment))):
        yield "Only this machine can reach it. For a classroom, add --host 0.0.0.0."


def draw_qr_code(text: str) -> list[str]:
    code, drawing = QRCode(border=2), io.StringIO()
    code.add_data(text)
    code.print_ascii(drawing, invert=True)
    lines = drawing.getvalue().splitlines()
    return [WHITE_ON_BLACK.format(line) for line in lines] if sys.stdout.isatty() else lines


def describe_settings(
    data: DataDirectory, environment: Mapping[str, str], overridden: list[str]
) -> Iterator[str]:
    yield from login_policy.describe_change(data.read_last_start(), environment)
    yield f"Settings are in {data.settings_file}."
    if overridden:
        yield f"The environment overrides that file's {', '.join(overridden)}."
    for path in dict.fromkeys(folder / ".env" for folder in (ROOT, Path.cwd(), data.path)):
        if path.is_file():
            yield f"Warning: {path} is ignored, because only Docker Compose reads such a file."


def describe_jails(environment: Mapping[str, str]) -> Iterator[str]:
    if (sandbox := unsupported()) is not None:
        yield f"Student code does not run on this machine. {sandbox.reason} {sandbox.remedy}"
    if environment.get("REAL_CLUSTERS") != "0" and not (jail := self_check.availability()):
        yield f"The real labs play recordings. {jail.reason} {jail.remedy}"
