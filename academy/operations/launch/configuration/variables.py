"""The names that the settings file may set, each with a function that normalises its value.

Such a function raises `InvalidValue` with what it expects. It never quotes the value, which may be
a secret.
"""

import os
import re
from collections.abc import Callable
from functools import partial
from urllib.parse import urlsplit

from academy.runtime.mail_server import format_sender
from academy.runtime.site_address import read_origin

ON, OFF = ("1", "true", "yes", "on"), ("0", "false", "no", "off")
LEVELS = ("DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL")
REAL_CLUSTERS_MAX = 200


class InvalidValue(Exception):
    """Its text completes "NAME must be"."""


def read_switch(value: str) -> str:
    if value.lower() not in (*ON, *OFF):
        raise InvalidValue("1 or 0")
    return "1" if value.lower() in ON else "0"


def read_number(most: int, value: str) -> str:
    if not re.fullmatch(r"\d{1,12}", value) or int(value) > most:
        raise InvalidValue(f"a whole number from 0 to {most}")
    return str(int(value))


def read_level(value: str) -> str:
    if value.upper() not in LEVELS:
        raise InvalidValue(f"one of {', '.join(LEVELS)}")
    return value.upper()


def read_list(value: str) -> str:
    return ",".join(value.replace(",", " ").split())


def read_hosts(value: str) -> str:
    if not re.fullmatch(r"((\*|[\w.-]+|\[[\w:.]+\]),)+", f"{read_list(value)},"):
        raise InvalidValue("host names without a scheme or port, separated by commas")
    return read_list(value)


def read_origins(value: str) -> str:
    origins = read_list(value).split(",")
    return ",".join(read_url(("https", "http"), origin).rstrip("/") for origin in origins)


def read_site_url(value: str) -> str:
    if not re.fullmatch(r"\w+://[^/?#@]+/*", value) or not read_origin(value):
        raise InvalidValue("an address without a path, such as https://academy.example.org")
    return read_origin(value)


def read_url(schemes: tuple[str, ...], value: str) -> str:
    try:
        parts = urlsplit(value)
        is_split_password = parts.fragment or (":" in parts.netloc and "@" in parts.path)
        if parts.scheme in schemes and "://" in value and not re.search(r"\s", value):
            if "," not in parts.netloc:  # libpq takes several hosts
                _ = parts.port
            if not is_split_password:
                return value
    except ValueError:
        pass
    starts = " or ".join(f"{scheme}://" for scheme in schemes)
    raise InvalidValue(f"an address that begins with {starts}, with any password percent-encoded")


def read_sender(value: str) -> str:
    if not format_sender(value):
        raise InvalidValue("a mail address, such as academy@example.org")
    return value


def read_proxy(value: str) -> str:
    return read_url(("http", "https"), value if "://" in value else f"http://{value}")


def read_bundle(value: str) -> str:
    if not (value.startswith("/") and os.access(value, os.R_OK)):
        raise InvalidValue("the full path of a file of certificates that the site can read")
    return value


read_web_url = partial(read_url, ("https", "http"))
read_database_url = partial(read_url, ("postgresql", "postgres"))
read_redis_url = partial(read_url, ("redis", "rediss", "unix"))

# A backup takes these to another machine.
OF_THE_SITE: dict[str, Callable[[str], str]] = {
    "ALLOW_SIGNUP": read_switch,
    "ALLOW_GUESTS": read_switch,
    "REQUIRE_STAFF_MFA": read_switch,
    "REQUIRE_SCHOOL_LOGIN": read_switch,
    "BACKUP_KEEP": partial(read_number, 10_000),
    "BACKUP_HOUR": partial(read_number, 23),
    "EMAIL_URL": partial(read_url, ("smtp+tls", "smtp+ssl", "smtp")),
    "EMAIL_FROM": read_sender,
    "OIDC_ISSUER": read_web_url,
    "OIDC_CLIENT_ID": str,
    "OIDC_CLIENT_SECRET": str,
    "OIDC_DOMAINS": read_list,
    "OIDC_NAME": str,
    "LTI_PRIVATE_HOSTS": read_list,
    "LOG_LEVEL": read_level,
    "METRICS_TOKEN": str,
}
OF_THE_MACHINE: dict[str, Callable[[str], str]] = {
    "SITE_URL": read_site_url,
    "ALLOWED_HOSTS": read_hosts,
    "CSRF_TRUSTED_ORIGINS": read_origins,
    "HTTPS": read_switch,
    "HSTS_SECONDS": partial(read_number, 1_000_000_000),
    "HSTS_INCLUDE_SUBDOMAINS": read_switch,
    "HSTS_PRELOAD": read_switch,
    "TRUSTED_PROXY_COUNT": partial(read_number, 10),
    "FORWARDED_ALLOW_IPS": read_list,
    "HTTPS_PROXY": read_proxy,
    "HTTP_PROXY": read_proxy,
    "NO_PROXY": read_list,
    "REQUESTS_CA_BUNDLE": read_bundle,
    "SSL_CERT_FILE": read_bundle,
    "DATABASE_URL": read_database_url,
    "JAIL_DATABASE_URL": read_database_url,
    "REDIS_URL": read_redis_url,
    "REDIS_BROKER_URL": read_redis_url,
    "REDIS_CHUNKS_URL": read_redis_url,
    "OTEL_EXPORTER_OTLP_ENDPOINT": read_web_url,
    "OTEL_EXPORTER_OTLP_HEADERS": str,
    "BACKUP_BY_WORKER": read_switch,
    "LIVE_SEATS": partial(read_number, 1_000_000),
    "REAL_CLUSTERS": partial(read_number, REAL_CLUSTERS_MAX),
    "REAL_LABS_FOR_GUESTS": read_switch,
    "LABS_DIR": str,
    "LESSONS_DIR": str,
    "STATIC_ROOT": str,
    "EMAIL_BACKEND": str,
    "SECRET_KEY": str,
    "DEBUG": read_switch,
}
READERS = OF_THE_SITE | OF_THE_MACHINE
