"""Checks the servers that DATABASE_URL and REDIS_URL name before anything starts, so that a wrong
address gives one clear message.
"""

from typing import Any
from urllib.parse import urlsplit

import psycopg
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.servers import executables
from academy.operations.launch.servers.executables import POSTGRESQL_MAJOR_MIN
from academy.runtime.log_masking import MASK, masked
from academy.runtime.redis_addresses import relax_checks

ANSWER_S = 5
CHUNKS = "REDIS_CHUNKS_URL"  # may be a server of its own, which holds no queue
REMEDY = "Correct the address, start that server, or unset the variable to use a private server."


def scheme(url: str) -> str:
    """Empty if the text is not an address."""
    try:
        return urlsplit(url).scheme
    except ValueError:
        return ""


def describe(error: Exception, url: str) -> str:
    """The server's or the library's words in one line, which may quote a password that cannot be
    read.
    """
    words = masked(" ".join(str(error).split())).rstrip(".?")
    password = urlsplit(url).password
    return words.replace(password, MASK) if password else words


def check_database(url: str) -> None:
    expected = "postgresql://user:password@host:5432/database"
    if scheme(url) not in ("postgres", "postgresql") or not urlsplit(url).path.strip("/"):
        raise LaunchError(
            f"DATABASE_URL should look like {expected}, and is {masked(url)}. {REMEDY}"
        )
    try:
        with psycopg.connect(url, connect_timeout=ANSWER_S) as server:
            version = server.info.server_version // 10_000
    except psycopg.Error as error:
        reason = describe(error, url)
        raise LaunchError(
            f"DATABASE_URL names {masked(url)}, which cannot be used: {reason}. {REMEDY}"
        ) from None
    if version < POSTGRESQL_MAJOR_MIN:
        raise LaunchError(
            f"DATABASE_URL names a PostgreSQL {version}; {POSTGRESQL_MAJOR_MIN} or newer is "
            f"needed. Use another, or unset it."
        )


def check_redis(url: str, name: str = "REDIS_URL") -> None:
    """`name`: the variable that gives the address."""
    if scheme(url) not in ("redis", "rediss", "unix"):
        expected = "redis://:password@host:6379, rediss://... or unix:///path"
        raise LaunchError(f"{name} should look like {expected}, and is {masked(url)}. {REMEDY}")
    timeouts: Any = {"socket_timeout": ANSWER_S, "socket_connect_timeout": ANSWER_S}
    try:
        with redis.Redis.from_url(
            relax_checks(url), retry=Retry(NoBackoff(), 0), **timeouts
        ) as client:
            client.ping()
            found: Any = client.info()
    except (redis.RedisError, OSError, ValueError, TypeError) as error:
        reason = describe(error, url)
        raise LaunchError(
            f"{name} names {masked(url)}, which cannot be used: {reason}. {REMEDY}"
        ) from None
    version, policy = str(found["redis_version"]), found.get("maxmemory_policy", "noeviction")
    if executables.version_of(version) < executables.REDIS_MIN:
        oldest = ".".join(map(str, executables.REDIS_MIN))
        raise LaunchError(
            f"{name} names a Redis {version}; {oldest} or newer is needed. Use another, or unset "
            f"it."
        )
    if name != CHUNKS and found.get("maxmemory", 0) and policy.startswith("allkeys-"):
        raise LaunchError(
            f"The Redis at {masked(url)} may evict queues (maxmemory-policy {policy}), which have "
            f"no expiry. "
            "Let it evict only what has one: CONFIG SET maxmemory-policy volatile-lru"
        )
