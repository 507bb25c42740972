"""The page that visitors get after a failed upgrade. It needs no database and no static file."""

import json
import signal
import socket
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

UPGRADE_FAILED = "The upgrade failed"  # begins the report that `prepare` prints
UP_OPTIONS = "ACADEMY_UP_OPTIONS"  # a variable, so that the report can repeat the start command
RETRY_S = 30
BODY_BYTES_MAX = 25_000_000
RELOADS = "Your saved work is safe. This page tries again by itself."
NOT_DONE = "Your request was not carried out. Go back, and try again later."
TITLE = "The site is down for maintenance"
PAGE = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{title}</title>
<main style="max-width: 36rem; margin: 20vh auto; padding: 1rem; font: 1.1rem/1.4 system-ui">
<h1>{title}</h1>
<p>{text}</p>
<p>If this interrupts an exam or makes you miss a deadline, tell your instructor.</p>
</main>
</html>
"""


class Handler(BaseHTTPRequestHandler):
    timeout = 10

    def refuse(self) -> None:
        self.discard_body()
        reloads = self.command == "GET"  # a refresh would drop what a form has sent
        if "application/json" in self.headers.get("Accept", ""):
            kind = "application/json"
            body = json.dumps({"code": "unavailable", "text": f"{TITLE}."}).encode()
        else:
            kind = "text/html; charset=utf-8"
            body = PAGE.format(title=TITLE, text=RELOADS if reloads else NOT_DONE).encode()
        headers = {"Content-Type": kind, "Content-Length": len(body), "Cache-Control": "no-store"}
        headers |= {"Retry-After": RETRY_S, **({"Refresh": RETRY_S} if reloads else {})}
        self.send_response_only(503)
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = refuse

    def discard_body(self) -> None:
        """A request that is left unread would reset the connection."""
        with suppress(ValueError):
            left = min(int(self.headers.get("Content-Length", "0")), BODY_BYTES_MAX)
            while left > 0 and (block := self.rfile.read(min(left, 65536))):
                left -= len(block)

    def log_message(self, format: str, *args: object) -> None:
        """Addresses can be secrets, and the report must stay at the end of the log."""


class Server(ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, listener: socket.socket) -> None:
        super().__init__(listener.getsockname(), Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = listener

    def handle_error(self, request: object, client_address: object) -> None:
        """A visitor who leaves early needs no traceback."""


def serve_until_stopped(listener: socket.socket) -> None:
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    with suppress(KeyboardInterrupt):
        Server(listener).serve_forever()
