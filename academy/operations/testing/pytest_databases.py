"""Gives each test process Redis databases of its own."""

from collections.abc import MutableMapping

from academy.operations.launch.servers.private_redis import DATABASES

# A broker and chunks for the tests, the same for the workers, and one for a test's own worker.
NAMES = ("BROKER", "CHUNKS", "WORKER_BROKER", "WORKER_CHUNKS", "SPARE")
PER_PROCESS = len(NAMES)


def choose(environment: MutableMapping[str, str]) -> None:
    process = environment.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw")
    first = int(process) * PER_PROCESS
    if first + PER_PROCESS > DATABASES:
        raise SystemExit(
            f"At most {DATABASES // PER_PROCESS} test processes: the tests' Redis has {DATABASES} "
            f"databases."
        )
    for offset, name in enumerate(NAMES):
        environment[f"REDIS_{name}_URL"] = f"{environment['REDIS_URL']}/{first + offset}"
