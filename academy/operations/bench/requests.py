"""Measures the cost of each common request against an empty view. Prints JSON; called by
`academy.operations.bench.main`.

The site's ASGI application runs in this process and serves one request at a time, so the process's
clock gives each request's processor time. That leaves out PostgreSQL, Redis and the HTTP server.
"""

from __future__ import annotations

import asyncio
import json
import logging
import os
import statistics
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.cookies import SimpleCookie
from typing import Any

import django
from django.core.handlers.asgi import ASGIHandler
from django.db.backends.signals import connection_created

from academy.operations.bench.enrolment import (
    PASSWORD,
    QUIZ,
    enrol,
    instructor_cookie,
    set_exam,
    wait_for_papers,
)
from academy.operations.bench.student import Student, Visit

ADDRESS = "http://127.0.0.1"
BASELINE = "an empty view behind Django's own handler"
EMPTY = "/healthz"
LESSON, LAB = "8.5", "raft"
WARM_UP = 3  # students who fill the caches and are not counted


def main() -> int:
    options = json.loads(sys.argv[1])
    application = load_site()
    school_class = enrol(max(options["students"], options["times"] + WARM_UP))
    quiz = QUIZ if options["paper"] == "quiz" else set_exam(school_class)
    wait_for_papers()
    meter = Meter()
    for number in range(options["times"] + WARM_UP):
        if number == WARM_UP:
            meter.costs.clear()
        take_turn(meter, application, number, school_class, quiz)
    failed = [f"{one.what}: {one.status} {one.said}" for one in meter.visits if one.failed]
    print(json.dumps({"requests": meter.summarise(), "failed": failed[:3]}, indent=2))
    return 1 if failed else 0


def load_site() -> Any:
    """The site's ASGI application, with its log discarded."""
    django.setup()
    from academy.asgi import application

    for handler in logging.getLogger().handlers:  # the lines are still formatted and written
        if isinstance(handler, logging.StreamHandler):
            handler.setStream(open(os.devnull, "w"))  # noqa: SIM115, PTH123
    return application


def take_turn(meter: Meter, site: Any, number: int, school_class: int, quiz: str) -> None:
    """One student does everything once, so a machine whose speed varies slows all rows alike."""
    student, instructor = MeteredStudent(meter, site, number), MeteredStudent(meter, site, number)
    instructor.cookies["sessionid"] = instructor_cookie().partition("=")[2]
    MeteredStudent(meter, meter.plain_django, number).visit(BASELINE, "GET", EMPTY)
    student.visit("an empty view", "GET", EMPTY)
    student.log_in(f"student-{number}", PASSWORD)
    student.visit("an empty view, logged in", "GET", EMPTY)
    student.read(LESSON)
    student.begin_lab(LAB)
    if student.begin_quiz(quiz, school_class):
        assert student.page
        for question in range(len(student.page.questions)):
            student.answer(question)
        student.hand_in()
    instructor.visit("gradebook", "GET", f"/classes/{school_class}/gradebook/")


class Meter:
    """Serves requests, and adds up their processor time and their queries."""

    def __init__(self) -> None:
        self.plain_django = ASGIHandler()
        self.visits: list[Visit] = []
        self.costs: dict[str, list[tuple[float, int]]] = defaultdict(list)
        self.seconds, self.queries = 0.0, 0
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        connection_created.connect(self.watch_connection)

    def watch_connection(self, connection: Any, **kwargs: Any) -> None:
        if self.count_query not in connection.execute_wrappers:
            connection.execute_wrappers.append(self.count_query)

    def count_query(self, execute: Callable[..., Any], *arguments: Any) -> Any:
        self.queries += 1
        return execute(*arguments)

    def read_clock(self) -> float:
        return time.process_time()

    @contextmanager
    def measure(self, what: str) -> Iterator[None]:
        self.seconds, self.queries = 0.0, 0
        yield
        self.costs[what].append((self.seconds * 1000, self.queries))

    async def serve(self, app: Any, scope: dict[str, Any], body: bytes) -> list[dict[str, Any]]:
        """The messages of the reply."""
        incoming: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
        incoming.put_nowait({"type": "http.request", "body": body})
        reply: list[dict[str, Any]] = []

        async def send(message: dict[str, Any]) -> None:
            reply.append(message)

        began = self.read_clock()
        await app(scope, incoming.get, send)
        self.seconds += self.read_clock() - began
        return reply

    def summarise(self) -> dict[str, dict[str, float]]:
        """The medians. A redirect counts with the page that it leads to."""
        ms = {what: statistics.median(ms for ms, _ in own) for what, own in self.costs.items()}
        return {
            what: {
                "ms": round(ms[what], 1),
                "ratio": round(ms[what] / ms[BASELINE], 1),
                "queries": statistics.median_low(queries for _, queries in own),
            }
            for what, own in self.costs.items()
        }


class MeteredStudent(Student):
    """Calls an ASGI application where a student would open a socket."""

    def __init__(self, meter: Meter, app: Any, seed: int) -> None:
        super().__init__(ADDRESS, meter.visits, seed)
        self.meter, self.app = meter, app

    def visit(self, what: str, *arguments: Any, **more: Any) -> bytes:
        with self.meter.measure(what):
            return super().visit(what, *arguments, **more)

    def visit_json(self, what: str, *arguments: Any, **more: Any) -> dict[str, str]:
        with self.meter.measure(what):
            return super().visit_json(what, *arguments, **more)

    def ask(
        self, method: str, path: str, body: bytes, headers: dict[str, str]
    ) -> tuple[int, bytes]:
        sent = {"Host": "127.0.0.1", "Origin": ADDRESS, "Cookie": self.cookie_header(), **headers}
        sent["Content-Length"] = str(len(body))
        scope = {
            "type": "http",
            "method": method,
            "path": path.partition("?")[0],
            "query_string": path.partition("?")[2].encode(),
            "headers": [(name.lower().encode(), value.encode()) for name, value in sent.items()],
            "client": ("127.0.0.1", 0),
        }
        serving = self.meter.serve(self.app, scope, body)
        start, *parts = asyncio.run_coroutine_threadsafe(serving, self.meter.loop).result()
        for name, value in start["headers"]:
            if name.lower() == b"set-cookie":
                self.cookies |= {k: one.value for k, one in SimpleCookie(value.decode()).items()}
            elif name.lower() == b"location":
                self.location = value.decode()
        return start["status"], b"".join(part.get("body", b"") for part in parts)


if __name__ == "__main__":
    sys.exit(main())
