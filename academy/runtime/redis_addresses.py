"""Where the databases of the broker and of the chunks are, told from REDIS_URL.

An address that names a database (`redis://host:6379/3`, `unix:///run/redis.sock?db=3`) has
everything there: the keys of queues, chunks and cache never meet, and some servers have one
database only. An address that names none gets a database for each.
"""

import ssl
from collections.abc import Mapping
from typing import Any
from urllib.parse import parse_qsl, quote, urlsplit

LENIENT = "ssl_exclude_verify_flags=VERIFY_X509_STRICT"  # see `academy.web.outside.relax_checks`


def database(url: str) -> str:
    """The number of the database that an address names, "" where it names none."""
    parts = urlsplit(url)
    path = "" if parts.scheme == "unix" else parts.path.strip("/")
    return dict(parse_qsl(parts.query)).get("db", path)


def in_database(url: str, number: int) -> str:
    """The same server's database of this number, unless the address names one."""
    if database(url):
        return url
    parts = urlsplit(url)
    if parts.scheme != "unix":
        options = f"?{parts.query}" if parts.query else ""
        return f"{parts.scheme}://{parts.netloc}/{number}{options}"
    options = f"{parts.query}&" if parts.query else ""
    return f"unix://{parts.netloc}{parts.path}?{options}db={number}"


def choose_url(environment: Mapping[str, str], variable: str, number: int) -> str:
    """The address that the variable gives, or else this database of REDIS_URL."""
    return relax_checks(environment.get(variable) or in_database(environment["REDIS_URL"], number))


def relax_checks(url: str) -> str:
    parts = urlsplit(url)
    if parts.scheme != "rediss":
        return url
    return parts._replace(query="&".join(filter(None, (parts.query, LENIENT)))).geturl()


def for_celery(url: str) -> str:
    """As Celery writes it. Always use it together with `read_tls_options`."""
    parts, number = urlsplit(url), database(url) or 0
    options = dict(parse_qsl(parts.query))
    server = parts.netloc.replace(";", "%3B")  # between addresses of several servers
    if "password" in options and "@" not in server:
        account = f"{quote(options.get('username', ''))}:{quote(options['password'], safe='')}"
        server = f"{account}@{server}"
    if parts.scheme == "unix":
        return f"redis+socket://{server}{parts.path}?virtual_host={number}"
    return f"{parts.scheme}://{server}/{number}"


def read_tls_options(url: str) -> dict[str, Any] | None:
    """Celery's `broker_use_ssl`, without which it would accept every certificate."""
    parts = urlsplit(url)
    if parts.scheme != "rediss":
        return None
    given = {name: value for name, value in parse_qsl(parts.query) if name.startswith("ssl_")}
    return {
        "ssl_cert_reqs": "required",
        **given,
        "ssl_check_hostname": given.get("ssl_check_hostname", "").lower() != "false",
        "ssl_exclude_verify_flags": [ssl.VERIFY_X509_STRICT],
    }
