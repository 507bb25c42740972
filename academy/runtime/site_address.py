"""The site's public address, SITE_URL, and the settings that follow from it."""

import ipaddress
import re
from collections.abc import Mapping
from urllib.parse import urlsplit

import idna

LOOPBACK_HOSTS = ("localhost", "127.0.0.1", "[::1]")
PORTS = {"http": 80, "https": 443}


def format_host(host: str) -> str:
    return f"[{host}]" if ":" in host else host


def read_host(url: str) -> str:
    return format_host(urlsplit(url).hostname or "")


def encode_host(host: str) -> str:
    """Browsers keep the ß of a name (UTS 46), whereas Python's own codec turns it into ss."""
    return (host.encode("idna") if host.isascii() else idna.encode(host, uts46=True)).decode()


def read_origin(url: str) -> str:
    """As a browser sends it. Empty if the text is no http or https address."""
    try:
        parts, host = urlsplit(url), encode_host(read_host(url))
        port = "" if parts.port in (None, PORTS[parts.scheme]) else f":{parts.port}"
    except KeyError, ValueError:
        return ""
    is_host = re.fullmatch(r"[a-z\d][a-z\d.-]*|\[[a-f\d:.]+\]", host)
    return f"{parts.scheme}://{host}{port}" if is_host else ""


def is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return host.rpartition(".")[2] == "localhost"


def is_published_locally(environment: Mapping[str, str]) -> bool:
    """Whether compose.yaml publishes the port on loopback, so that others need a proxy."""
    return is_loopback(environment.get("PUBLISHED_ADDRESS", "").rpartition(":")[0])


def derive_variables(environment: Mapping[str, str]) -> dict[str, str]:
    """A site that sets ALLOWED_HOSTS or HTTPS itself must not gain a redirect or HSTS."""
    origin = read_origin(environment.get("SITE_URL", ""))
    if not origin or environment.get("ALLOWED_HOSTS") or environment.get("HTTPS"):
        return {}
    origins = (origin, environment.get("CSRF_TRUSTED_ORIGINS"))
    return {
        "ALLOWED_HOSTS": ",".join(dict.fromkeys((read_host(origin), *LOOPBACK_HOSTS))),
        "CSRF_TRUSTED_ORIGINS": ",".join(filter(None, origins)),
        "HTTPS": "1" if origin.startswith("https:") else "0",
    }
