"""Lets the workers with jails end while nobody needs them, because they share no memory with the
rest of the site. Each decides that itself (`academy.runtime.autoscaler`).

Meanwhile the launcher stands in for the worker. It renews the worker's heartbeat and the result of
its probes, and watches its queue. It stops doing so when it starts the worker again, so one that
cannot start is missed like any other.
"""

import json
import socket
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial

from redis import Redis, RedisError

from academy.operations.launch.processes import Program
from academy.operations.launch.site_programs import WITH_JAILS
from academy.runtime.child_process import MAY_REST
from academy.runtime.redis_addresses import choose_url
from academy.runtime.redis_keys import WORKER_HEARTBEATS, make_cache_key

RENEW_S = 10
PROBES_KEPT_S = 6 * RENEW_S


def allow_rest(program: Program) -> Program:
    if (name := program.name.removeprefix("worker-")) not in WITH_JAILS:
        return program
    return replace(
        program,
        environment={**program.environment, MAY_REST: "1"},
        stand_in=partial(stand_in, name, program.environment),
    )


def stand_in(name: str, environment: Mapping[str, str]) -> None:
    """Returns when the worker's queue has a message, or Redis may have forgotten its probes."""
    with (
        suppress(RedisError),
        connect(environment, "REDIS_BROKER_URL", 0) as broker,
        connect(environment, "REDIS_CHUNKS_URL", 1) as chunks,
    ):
        # Moving a message to its own place waits for one without taking it.
        while renew(name, chunks) and not broker.blmove(name, name, RENEW_S, "RIGHT", "RIGHT"):
            pass


def connect(environment: Mapping[str, str], variable: str, database: int) -> Redis:
    url = choose_url(environment, variable, database)
    return Redis.from_url(url, socket_timeout=2 * RENEW_S, socket_connect_timeout=2)


def renew(name: str, chunks: Redis) -> bool:
    heartbeat = {"name": name, "at": time.time(), "queues": [], "is_resting": True}
    pipeline = chunks.pipeline(transaction=False)
    pipeline.hset(WORKER_HEARTBEATS, f"{name}@{socket.gethostname()}", json.dumps(heartbeat))
    for verdict in ("ready", "refusing"):
        pipeline.expire(make_cache_key(f"{name}:{verdict}"), PROBES_KEPT_S)
    return any(pipeline.execute()[1:])
