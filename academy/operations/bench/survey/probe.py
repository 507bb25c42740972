"""Measures work that runs in this thread, and keeps a row for each measurement."""

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from django.db import connection, transaction
from django.test import Client

from academy.accounts.models import User
from academy.operations.bench.ledger import Cost, read_process_clock

type Row = dict[str, Any]


class Probe:
    def __init__(self, only: str) -> None:
        self.only = only  # a regular expression for the names of the rows
        self.reached: set[str] = set()  # the paths that have answered
        self.failures: list[str] = []

    def is_selected(self, name: str) -> bool:
        return re.search(self.only, name) is not None

    def send(self, client: Client, method: str, path: str, fields: Any = None) -> tuple[Row, Any]:
        """Returns the row and the response, whose body is in `body` even if it was streamed."""
        with measure() as row:
            response = getattr(client, method)(path, fields)
            response.body = response.getvalue()
            if method == "post":
                connection.check_constraints()  # as the commit would
        if response.status_code >= 500:
            self.failures.append(f"{path}: {response.exc_info and response.exc_info[1]!r}")
        elif response.status_code < (400 if method == "post" else 300):
            self.reached.add(path.partition("?")[0])
        return row | {"bytes": len(response.body), "status": response.status_code}, response


@contextmanager
def measure() -> Iterator[Row]:
    """Fills the row when the block ends. `ms` is CPU time, and includes `database_ms`."""
    row: Row = {}
    cost, memory_mb = Cost(), reset_peak_memory_mb()
    database_s, own_s = -read_database_clock(), -time.process_time()
    with connection.execute_wrapper(cost.count_query):
        yield row
    own_s += time.process_time()
    database_s += read_database_clock()
    row["ms"] = round(1000 * (own_s + database_s), 1)
    row["database_ms"] = round(1000 * database_s, 1)
    row["queries"] = cost.queries
    row["added_mb"] = max(0, read_peak_memory_mb() - memory_mb)


def read_database_clock() -> float:
    """Only Linux tells this, and the peak memory. Elsewhere both are 0."""
    connection.ensure_connection()
    with suppress(OSError):
        return read_process_clock(connection.connection.info.backend_pid)
    return 0


def reset_peak_memory_mb() -> int:
    with suppress(OSError):
        Path("/proc/self/clear_refs").write_text("5")  # see proc_pid_clear_refs(5)
    return read_peak_memory_mb()


def read_peak_memory_mb() -> int:
    with suppress(OSError):
        status = Path("/proc/self/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) // 1024
    return 0


def open_client() -> Client:
    return Client(raise_request_exception=False, headers={"Host": "127.0.0.1"})


def log_in(user: User) -> Client:
    client = open_client()
    client.force_login(user)
    return client


@contextmanager
def roll_back() -> Iterator[None]:
    """Nothing in the block reaches the site's workers, and no `on_commit` callback runs."""
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
