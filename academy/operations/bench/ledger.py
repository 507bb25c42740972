"""The CPU time and the queries of each kind of request, on a site that serves many at once.

A web process measures the thread that runs Django for a request, and the PostgreSQL sessions that
this thread borrows. It reports both in a header, which the simulated browsers add up. Work in the
event loop, such as parsing HTTP, static files and sockets, belongs to no request here.
"""

import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache
from typing import Any

HEADER = "X-Bench-Cost"


@dataclass(slots=True)
class Cost:
    web_s: float = 0
    database_s: float = 0
    queries: int = 0

    def count_query(self, execute: Callable[..., Any], *arguments: Any) -> Any:
        self.queries += 1
        return execute(*arguments)


current_cost: ContextVar[Cost] = ContextVar("cost")


def read_process_clock(pid: int) -> float:
    """As clock_getcpuclockid(3), which Python lacks. Raises OSError on other systems than Linux."""
    return time.clock_gettime(~pid << 3 | 2)


@cache
def attach_meters(handler: Any) -> None:
    from django.db import connection

    from academy.site.database import base

    wrapper: Any = base.DatabaseWrapper
    respond, close = handler.respond, wrapper._close
    charged_s: dict[int, float] = defaultdict(float)  # by the session's process id

    def charge_and_close(database: Any) -> None:
        if database.connection is not None and not database.connection.closed:
            with suppress(OSError, OverflowError):  # a pooler invents its process ids
                pid = database.connection.info.backend_pid
                used_s = read_process_clock(pid) - charged_s[pid]
                charged_s[pid] += used_s
                current_cost.get(Cost()).database_s += used_s
        close(database)

    def respond_and_report(request: Any) -> Any:
        cost, began = Cost(), time.thread_time()
        token = current_cost.set(cost)
        with connection.execute_wrapper(cost.count_query):
            response = respond(request)
        current_cost.reset(token)
        response[HEADER] = f"{time.thread_time() - began:.6f} {cost.database_s:.6f} {cost.queries}"
        return response

    handler.respond, wrapper._close = respond_and_report, charge_and_close


class Ledger:
    """Shared by all browsers. A redirect counts with the page that it leads to."""

    def __init__(self) -> None:
        self.costs: dict[str, list[Cost]] = defaultdict(list)

    def open_entry(self, what: str) -> Cost:
        self.costs[what].append(cost := Cost())
        return cost

    def summarise(self) -> dict[str, dict[str, float]]:
        """The means, and the total of each kind."""
        return {
            what: {
                "n": len(costs),
                "web_ms": round(1000 * sum(cost.web_s for cost in costs) / len(costs), 1),
                "database_ms": round(1000 * sum(cost.database_s for cost in costs) / len(costs), 1),
                "queries": round(sum(cost.queries for cost in costs) / len(costs), 1),
                "total_s": round(sum(cost.web_s + cost.database_s for cost in costs), 1),
            }
            for what, costs in list(self.costs.items())
        }


def add_reported(cost: Cost, header: str | None) -> None:
    if header:
        web_s, database_s, queries = header.split()
        cost.web_s += float(web_s)
        cost.database_s += float(database_s)
        cost.queries += int(queries)
