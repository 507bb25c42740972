"""Gives each test process Redis databases of its own."""

from collections.abc import MutableMapping

PER_PROCESS = 3  # broker, chunks, and one at which nobody listens
DATABASES = 64


def choose(environment: MutableMapping[str, str]) -> None:
    process = environment.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw")
    first = int(process) * PER_PROCESS
    if first + PER_PROCESS > DATABASES:
        raise SystemExit(
            f"At most {DATABASES // PER_PROCESS} test processes: the tests' Redis has {DATABASES} "
            f"databases."
        )
    for offset, name in enumerate(("REDIS_BROKER_URL", "REDIS_CHUNKS_URL", "REDIS_SPARE_URL")):
        environment[name] = f"{environment['REDIS_URL']}/{first + offset}"
