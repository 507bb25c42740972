"""Measures the common requests, every page and the large actions, in a class at the end of its
term. Prints JSON; called by `academy.operations.bench.main`.

The site runs in this process and serves one request at a time, so the clocks of this process and of
its PostgreSQL sessions give each request's processor time. That leaves out Redis and the HTTP
server. The common requests pass through the ASGI application, and are compared with an empty view.
`survey` measures the rest.
"""

import asyncio
import json
import logging
import os
import re
import statistics
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http.cookies import SimpleCookie
from typing import Any

import django
from django.contrib.auth.hashers import make_password
from django.core.handlers.asgi import ASGIHandler
from django.db.backends.signals import connection_created

from academy.operations.bench.enrolment import (
    PASSWORD,
    instructor_cookie,
    set_paper,
    wait_for_papers,
)
from academy.operations.bench.ledger import read_process_clock
from academy.operations.bench.student import Student, Visit

ADDRESS = "http://127.0.0.1"
BASELINE = "an empty view behind Django's own handler"
HASH, LOGIN = "the password's hash", "log in"
EMPTY = "/healthz"
LESSON, LAB = "8.5", "raft"
WARM_UP = 3  # students who fill the caches and are not counted


def main() -> int:
    options = json.loads(sys.argv[1])
    application = load_site()
    from academy.accounts.models import User
    from academy.operations.bench.survey.actions import measure_actions
    from academy.operations.bench.survey.growth import compare_years
    from academy.operations.bench.survey.pages import Pages
    from academy.operations.bench.survey.probe import Probe
    from academy.operations.bench.term.building import build_class

    students = max(options["students"], options["times"] + WARM_UP)
    school_class, probe = build_class(students), Probe(options["only"])
    student = User.objects.get(username="student-0")
    pages = Pages(probe, school_class, student)
    if options["size"] == "third-year":
        rows = compare_years(pages)
        print(format_rows({"students": students, "growth": rows, "failed": probe.failures}))
        return 1 if probe.failures else 0
    survey = {
        "pages": pages.measure_all(),
        "actions": measure_actions(probe, school_class, student),
    }
    quiz, meter = set_paper(school_class, options["paper"]), Meter()
    wait_for_papers()
    for number in range(options["times"] + WARM_UP):
        if number == WARM_UP:
            meter.costs.clear()
        take_turn(meter, application, number, school_class.pk, quiz)
        if not any(map(probe.is_selected, meter.costs)):
            break
    common = {what: row for what, row in meter.summarise().items() if probe.is_selected(what)}
    failed = [f"{one.what}: {one.status} {one.said}" for one in meter.visits if one.failed]
    failed = failed[:3] + probe.failures
    unreached = pages.list_unreached(meter.paths)
    result = {"students": students, "requests": common, **survey, "not_reached": unreached}
    print(format_rows(result | {"failed": failed}))
    return 1 if failed else 0


def format_rows(result: dict[str, Any]) -> str:
    """JSON with one line for each measurement."""
    text = json.dumps(result, indent=2)
    return re.sub(r'\{\s+"ms":[^{}]*\}', lambda row: " ".join(row[0].split()), text)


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
    meter.hash_password()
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
        self.session_seconds: dict[int, float] = {}  # by PostgreSQL's process id
        self.paths: set[str] = set()  # that were requested
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        connection_created.connect(self.watch_connection)

    def watch_connection(self, connection: Any, **kwargs: Any) -> None:
        if self.count_query not in connection.execute_wrappers:
            connection.execute_wrappers.append(self.count_query)
        self.session_seconds.setdefault(connection.connection.info.backend_pid, 0.0)

    def count_query(self, execute: Callable[..., Any], *arguments: Any) -> Any:
        self.queries += 1
        return execute(*arguments)

    def read_clock(self) -> float:
        for pid in list(self.session_seconds):
            with suppress(OSError):  # the pool has closed that session, or this is not Linux
                self.session_seconds[pid] = read_process_clock(pid)
        return time.process_time() + sum(self.session_seconds.values())

    def hash_password(self) -> None:
        """No login can cost less."""
        began = time.process_time()
        make_password(PASSWORD)
        self.costs[HASH].append((1000 * (time.process_time() - began), 0))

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

        self.paths.add(scope["path"])
        began = self.read_clock()
        await app(scope, incoming.get, send)
        self.seconds += self.read_clock() - began
        return reply

    def summarise(self) -> dict[str, dict[str, float]]:
        """The medians. A redirect counts with the page that it leads to."""
        ms = {what: statistics.median(ms for ms, _ in own) for what, own in self.costs.items()}
        rows = {
            what: {
                "ms": round(ms[what], 1),
                "ratio": round(ms[what] / ms[BASELINE], 1),
                "queries": statistics.median_low(queries for _, queries in own),
            }
            for what, own in self.costs.items()
        }
        rows[LOGIN]["hashes"] = round(ms[LOGIN] / ms[HASH], 1)
        return rows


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
