"""Whether the site is ready: the web process answers 200 at /readyz, and each worker reports
through the broker that it can compute (`academy.celery.why_not_ready`).

Each check returns what is wrong, or "" if all is well. Containers use them as health checks:

    python -m academy.operations.launch.readiness web|acts|live|sandbox|real|background
"""

import http.client
import os
import socket
import sys
import time
from collections.abc import Callable, Iterable, Mapping, Sequence

import psycopg
from celery import Celery
from kombu.exceptions import OperationalError

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Supervisor
from academy.operations.launch.site_programs import WORKERS
from academy.operations.launch.terminal import complain
from academy.runtime.redis_addresses import choose_url, for_celery, read_tls_options

READY_S = 90


def wait_until(supervisor: Supervisor, what: str, check: Callable[[], str]) -> None:
    deadline = time.monotonic() + READY_S
    while problem := check():
        if time.monotonic() > deadline:
            logs = supervisor.watched[0].program.log.parent
            raise LaunchError(
                f"{what} did not become ready within {READY_S} s; the last answer was: {problem}. "
                f"The logs are in {logs}."
            )
        supervisor.poll()
        supervisor.processes.pause(0.05)


def readyz(host: str, port: int, environment: Mapping[str, str]) -> str:
    asked = http.client.HTTPConnection(host, port, timeout=5)
    try:
        # As a proxy in front would ask, so that ALLOWED_HOSTS and HTTPS may be set.
        asked.request(
            "GET",
            "/readyz",
            headers={"Host": host_header(host, port, environment), "X-Forwarded-Proto": "https"},
        )
        answer = asked.getresponse()
        text = answer.read(300).decode(errors="replace")
        return (
            ""
            if answer.status == 200
            else f"/readyz answered {answer.status}: {' '.join(text.split())}"
        )
    except (OSError, http.client.HTTPException) as error:
        return f"/readyz did not answer ({error})"
    finally:
        asked.close()


def host_header(host: str, port: int, environment: Mapping[str, str]) -> str:
    allowed = [
        name.strip() for name in environment.get("ALLOWED_HOSTS", "").split(",") if name.strip()
    ]
    name = f"[{host}]" if ":" in host else host
    if not allowed or "*" in allowed or name in allowed:
        return f"{name}:{port}"
    return allowed[0].lstrip(".")


def workers(
    environment: Mapping[str, str], names: Iterable[str] = WORKERS, optional: Sequence[str] = ()
) -> str:
    """Those in `optional` must answer, but need not be able to compute."""
    broker = choose_url(environment, "REDIS_BROKER_URL", 0)
    asked = {f"{name}@{socket.gethostname()}": name for name in names}
    with Celery("launcher", broker=for_celery(broker), set_as_current=False) as app:
        app.conf.broker_use_ssl = read_tls_options(broker)
        app.conf.broker_transport_options = {"socket_connect_timeout": 2}
        try:
            replies = app.control.broadcast(
                "why_not_ready", destination=sorted(asked), reply=True, timeout=1
            )
        except (OperationalError, OSError) as error:
            return f"the broker did not answer ({error})"
    answers = {node: answer for reply in replies for node, answer in reply.items()}
    if missing := asked.keys() - answers.keys():
        return f"no answer from {', '.join(sorted(missing))}"
    return "; ".join(
        f"{node} is not ready: {answers[node]}"
        for node, name in asked.items()
        if answers[node] and name not in optional
    )


def database(environment: Mapping[str, str]) -> str:
    """A worker reads every run and answer from there."""
    if url := environment.get("DATABASE_URL"):
        try:
            psycopg.connect(url, connect_timeout=3).close()
        except psycopg.OperationalError:
            return "PostgreSQL does not answer"
        except psycopg.ProgrammingError:  # a form of address that only django-environ reads
            pass
    return ""


def main(names: list[str]) -> int:
    if names == ["web"]:
        problem = readyz("127.0.0.1", 8000, os.environ)
    else:
        problem = workers(os.environ, names) or database(os.environ)
    if problem:
        complain(problem)
    return 1 if problem else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
