"""A simulated student who also makes the requests that a browser makes by itself.

It keeps connections open, accepts compression, starts with an empty cache, and fetches the static
files of each page over six connections. `tests/browser/test_bench_requests.py` compares its
requests with those of a real browser.
"""

import gzip
import http.client
import json
import re
import time
from contextlib import suppress
from http.cookies import SimpleCookie
from typing import Any
from urllib.parse import urljoin, urlsplit

from academy.operations.bench import ledger
from academy.operations.bench.student import NO_ANSWER, Student, Visit
from academy.web.priorities import REPLY_S_MAX

CONNECTIONS = 6
IDLE_S_MAX = 4  # uvicorn closes an idle connection after 5 s
STATIC = "static files"
IN_PAGE = re.compile(rb'<(?:link|script|img)\b[^>]*? (?:href|src)="(/static/[^"]+)"')
IMPORTED = re.compile(
    rb"""(?:\bfrom|\bimport)\s*["']([./][^"']+\.js)["']|url\("([^"]+\.woff2)"\)"""
)
JSDOC = re.compile(rb"/\*\*.*?\*/", re.DOTALL)  # whose imports of types no browser follows
IMPORT_MAP = re.compile(rb'<script type="importmap"[^>]*>([^<]+)')
FAILURES = (OSError, http.client.HTTPException)

imports: dict[str, set[str]] = {}  # of each static file, which only its first reader parses


class BrowsingStudent(Student):
    timeout_s = int(REPLY_S_MAX)

    def __init__(self, address: str, visits: list[Visit], seed: int, costs: ledger.Ledger) -> None:
        super().__init__(address, visits, seed)
        self.costs, self.cost = costs, ledger.Cost()
        self.cached: set[str] = set()
        self.connection, self.used_at = self.connect(), 0.0

    def open_background(self) -> BrowsingStudent:
        """The same session, for requests that a page makes while the student does other things."""
        other = BrowsingStudent(self.address, self.visits, 0, self.costs)
        other.cookies = self.cookies
        return other

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(urlsplit(self.address).netloc, timeout=self.timeout_s)

    def list_headers(self) -> dict[str, str]:
        return {"Cookie": self.cookie_header(), "Origin": self.address, "Accept-Encoding": "gzip"}

    def exchange(
        self, method: str, path: str, body: bytes, headers: dict[str, str]
    ) -> tuple[int, bytes]:
        if time.monotonic() - self.used_at > IDLE_S_MAX:
            self.connection.close()
        is_reused = self.connection.sock is not None
        try:
            self.connection.request(method, path, body, self.list_headers() | headers)
            reply = self.connection.getresponse()
            content = reply.read()
        except FAILURES as error:
            self.connection.close()
            if is_reused and isinstance(error, ConnectionError):  # a browser also tries once more
                return self.exchange(method, path, body, headers)
            raise
        self.used_at = time.monotonic()
        for header in reply.headers.get_all("Set-Cookie") or []:
            self.cookies = self.cookies | {
                name: morsel.value for name, morsel in SimpleCookie(header).items()
            }
        self.location = reply.headers.get("Location", "")
        self.retry_after_s = int(reply.headers.get("Retry-After", 0))
        ledger.add_reported(self.cost, reply.headers.get(ledger.HEADER))
        return reply.status, decode(reply, content)

    def visit(self, what: str, *arguments: Any, **more: Any) -> bytes:
        self.cost = self.costs.open_entry(what)
        page = super().visit(what, *arguments, **more)
        if missing := {path.decode() for path in IN_PAGE.findall(page)} - self.cached:
            mapped = IMPORT_MAP.search(page)
            self.load_files(missing, json.loads(mapped[1])["imports"] if mapped else {})
        return page

    def visit_json(self, what: str, *arguments: Any, **more: Any) -> dict[str, str]:
        self.cost = self.costs.open_entry(what)
        return super().visit_json(what, *arguments, **more)

    def load_files(self, missing: set[str], import_map: dict[str, str]) -> None:
        """All the files of one page count as one visit."""
        began, status = time.monotonic(), NO_ANSWER
        connections = [self.connect() for _ in range(CONNECTIONS)]
        with suppress(*FAILURES):
            statuses = []
            while batch := list(zip(connections, sorted(missing - self.cached), strict=False)):
                for connection, path in batch:
                    connection.request("GET", path, headers=self.list_headers())
                for connection, path in batch:
                    try:
                        reply = connection.getresponse()
                    except ConnectionError:  # the server had closed the idle connection
                        connection.request("GET", path, headers=self.list_headers())
                        reply = connection.getresponse()
                    statuses.append(self.read_file(path, reply))
                    missing |= {import_map.get(name, name) for name in imports.get(path, ())}
            status = max(statuses)
        for connection in connections:
            connection.close()
        ms = (time.monotonic() - began) * 1000
        self.visits.append(Visit(what=STATIC, at=began, ms=ms, status=status))

    def read_file(self, path: str, reply: http.client.HTTPResponse) -> int:
        content = reply.read()
        self.cached.add(path)
        ledger.add_reported(self.costs.open_entry(STATIC), reply.headers.get(ledger.HEADER))
        if reply.status == 200 and path not in imports and path.endswith((".js", ".css")):
            named = IMPORTED.findall(JSDOC.sub(b"", decode(reply, content)))
            imports[path] = {urljoin(path, (module or font).decode()) for module, font in named}
        return reply.status


def decode(reply: http.client.HTTPResponse, content: bytes) -> bytes:
    return gzip.decompress(content) if reply.headers.get("Content-Encoding") == "gzip" else content
