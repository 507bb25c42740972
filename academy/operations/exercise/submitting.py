"""`exercise submit` sends a node to a site. `academy.exercises.remote` describes the protocol."""

import argparse
import os
import re
import time
import uuid
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit

import requests

from academy.operations.exercise import folders, tokens
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain, say
from labs.exercises import program_files
from labs.sandbox.student.programs import Module
from labs.sandbox.student.protocol import sanitized

REFUSED, NO_ANSWER = 1, 3
LOOPBACK = ("localhost", "127.0.0.1", "::1")
TIMEOUT_S = (15, 330)  # to connect, and for the reply; a busy site holds an answer for 300 s
RETRY_S = (1, 4, 10)
BUSY = (502, 503, 504)
UNKNOWN_ADDRESS = (403, 404)  # 403 if the files are large


class NotAccepted(Exception):
    def __init__(self, text: str, status: int = REFUSED) -> None:
        super().__init__(text)
        self.status = status


def run(options: argparse.Namespace) -> int:
    files = collect_files(options.file, options.source)
    site = choose_site(options.site)
    token = tokens.find(site)
    complain(f"Sending {', '.join(name for name, _ in files)} to {site}")
    try:
        receipt = hand_in(site, token, options.slug, options.to, files)
    except NotAccepted as error:
        complain(sanitized(str(error), 2000))
        return error.status
    say(sanitized(f"{receipt['text']}\n    {site}{receipt['path']}", 2000))
    return 0


def hand_in(
    site: str, token: str, slug: str, to: str | None, files: list[tuple[str, bytes]]
) -> dict[str, str]:
    """In one request, or in two if the site runs release 0.3.0. Raises NotAccepted."""
    exercise, parts = f"/exercises/{quote(slug, safe='')}/", [("files", one) for one in files]
    fields = {"to": to, "key": str(uuid.uuid4())}
    reply = send(site, token, f"{exercise}hand-in/upload/", data=fields, files=parts)
    if reply.status_code in UNKNOWN_ADDRESS:
        place = read_reply(site, token, send(site, token, f"{exercise}submit/", data={"to": to}))
        reply = send(site, token, place["path"], files=parts)
    return read_reply(site, token, reply)


def collect_files(program: Path, sources: list[Path] | None) -> list[tuple[str, bytes]]:
    """They are checked here first, so that a wrong file begins no attempt."""
    if isinstance(program_files.load(program), Module):
        sources = folders.list_sources(program) if sources is None else sources
        folders.warn_if_stale(program, sources)
    elif sources:
        raise LaunchError("--source is for a .wasm module. A node in Python is one file.")
    files = [(path.name, program_files.read_bytes(path)) for path in (program, *(sources or ()))]
    program_files.read_all(files)
    return files


def choose_site(named: str | None) -> str:
    """Only the origin counts, so the address of any page of the site will do."""
    text = (named or os.environ.get("ACADEMY_SITE") or next(reversed(tokens.load()), "")).strip()
    if not text:
        raise LaunchError("Name your site, as in --site https://academy.example.org")
    try:
        parts = urlsplit(text if "://" in text else f"//{text}")
        host, _ = parts.hostname, parts.port
    except ValueError:
        host = None
    if not host or parts.scheme not in ("", "http", "https") or re.search(r"[@\s\\]", parts.netloc):
        raise LaunchError("--site needs an address such as https://academy.example.org")
    if parts.scheme == "http" and host not in LOOPBACK:
        complain("Warning: this address is not https, so your token travels unencrypted.")
    return f"{parts.scheme or ('http' if host in LOOPBACK else 'https')}://{parts.netloc.lower()}"


def read_reply(site: str, token: str, reply: requests.Response) -> dict[str, str]:
    """The site's `text` and `path`. Raises NotAccepted."""
    answer = read_answer(reply)
    if answer:  # also after a refusal, because the site shows a token only once
        tokens.remember(site, "" if reply.status_code == 401 else token)
    if reply.ok and answer.get("path", "").startswith("/"):  # so it cannot name another host
        return {"text": ""} | answer
    if reply.is_redirect:
        raise NotAccepted(f"{site} redirects to {reply.headers['Location']}. Check --site.")
    problem = f"{site} answered {reply.status_code} {reply.reason}, and not as Academy does."
    raise NotAccepted(answer.get("text") or problem, REFUSED if answer else NO_ANSWER)


def send(site: str, token: str, path: str, **content: Any) -> requests.Response:
    """Tries again while the site is busy or away. Every request is safe to repeat."""

    def authorize(request: requests.PreparedRequest) -> requests.PreparedRequest:
        request.headers["Authorization"] = f"Bearer {token}"  # ~/.netrc would replace a header
        return request

    for wait_s in (*RETRY_S, None):
        try:
            reply = requests.post(
                site + path,
                auth=authorize,
                headers={"Accept": "application/json"},
                timeout=TIMEOUT_S,
                allow_redirects=False,
                **content,
            )
            if reply.status_code not in BUSY:
                return reply
            problem = f"{site} is busy."
        except requests.exceptions.SSLError as error:
            raise NotAccepted(f"No secure connection to {site}: {error}", NO_ANSWER) from error
        except requests.RequestException:
            problem = f"{site} does not answer."
        if wait_s is not None:
            complain(f"{problem} Trying again in {wait_s} s.")
            time.sleep(wait_s)
    raise NotAccepted(f"{problem} Check on the site whether your work has arrived.", NO_ANSWER)


def read_answer(reply: requests.Response) -> dict[str, str]:
    try:
        return {name: str(value) for name, value in reply.json().items()}
    except (ValueError, AttributeError):
        return {}
