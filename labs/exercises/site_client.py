#!/usr/bin/env python3
"""Sends your node to an Academy site. It needs Python 3.9 or newer, and no packages.

    python3 exercise.py test      run the site's tests as practice, and show the verdict
    python3 exercise.py submit    the same, but in an exam it saves the node as your answer

Exit status: 0 passed or saved, 1 failed or refused, 2 bad input, 3 no verdict or no answer.
"""

# Every starter has a copy of this file, so it must import only the standard library.
from __future__ import annotations

import argparse
import ast
import getpass
import http.client
import io
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
import uuid
import webbrowser
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, cast
from urllib.parse import quote, urlsplit

REFUSED, BAD_INPUT, NO_ANSWER = 1, 2, 3
SETTINGS_FILE = "exercise.json"
MAIN_FILES = ("node.py", "main.py", "node.wasm")
FILE_BYTES_MAX = 10_000_000
TOKEN = re.compile(r"academy_[\w-]{20,100}", re.ASCII)
LOOPBACK = ("localhost", "127.0.0.1", "::1")
CONNECT_S, REPLY_S = 15, 330  # a busy site holds an answer for 300 s
RETRY_S = (1, 4, 10)
POLL_S = 1.5
BUSY = (502, 503, 504)

Files = Sequence[tuple[str, bytes]]  # each with its path, and the main one first
Answer = dict[str, str]


class ClientError(Exception):
    def __init__(self, text: str, status: int = BAD_INPUT) -> None:
        super().__init__(text)
        self.status = status


def say(text: str, *, aside: bool = False) -> None:
    """Print without control characters, because the text may quote a site or a node."""
    plain = "".join(char if char.isprintable() or char in "\n\t" else "?" for char in text)
    print(plain, file=sys.stderr if aside else sys.stdout, flush=True)


# The node's files


def find_program(path: Path) -> Path:
    """The file itself, or the main file of a folder."""
    if not path.is_dir():
        return path
    return next((path / name for name in MAIN_FILES if (path / name).exists()), path / "node.py")


def list_python_files(main: Path) -> dict[str, Path]:
    """The file and all that it imports from its folder. Links that lead outside are ignored."""
    root, found = main.parent.resolve(), {main.name: main}
    unread = [main.name] if main.suffix == ".py" else []
    while unread:
        name = unread.pop()
        for path in list_imported_paths(found[name], name.split("/")[:-1]):
            file = root / path
            if path not in found and file.is_file() and root in file.resolve().parents:
                found[path] = file
                unread.append(path)
    return found


def list_imported_paths(file: Path, package: list[str]) -> Iterator[str]:
    for statement in parse_imports(file):
        base: list[str] = []
        if isinstance(statement, ast.ImportFrom):
            base = package[: len(package) + 1 - statement.level] if statement.level else []
            base += statement.module.split(".") if statement.module else []
        for alias in statement.names:
            parts = base + alias.name.split(".")
            for end in range(1, len(parts) + 1) if parts[0] != "cluster" else ():
                yield from ("/".join(parts[:end]) + tail for tail in (".py", "/__init__.py"))


def parse_imports(file: Path) -> Iterator[ast.Import | ast.ImportFrom]:
    """Only the imports are parsed, because the site's Python may know newer syntax than ours."""
    data = read_file(file).replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff")  # also UTF-16
    text = re.sub(r"#[^\r\n]*|\\\r?\n", "", data.decode(errors="replace"))
    pattern = r"\b(?:from[ \t]+[\w.]+[ \t]+)?import\b[ \t]*(?:\([\w\s,]*\)|[\w \t,.*]+)"
    for statement in re.findall(pattern, text):
        with suppress(SyntaxError):
            yield cast("ast.Import | ast.ImportFrom", ast.parse(statement).body[0])


def list_go_files(module: Path) -> list[Path]:
    """Subfolders are left out, since they hold the libraries."""
    files = sorted(module.parent.glob("[!.]*.go"))
    return [file for file in files if file.is_file() and not file.name.endswith("_test.go")]


def warn_if_stale(module: Path, sources: list[Path]) -> None:
    if newer := [file.name for file in sources if file.stat().st_mtime > module.stat().st_mtime]:
        say(f"Warning: {newer[0]} has changed since {module.name} was built.", aside=True)


def build_module(module: Path) -> None:
    if not (go := shutil.which("go")):
        raise ClientError("Go is not on your PATH. Install it, or name a .wasm file.")
    say(f"Building {module.name}", aside=True)
    command = [go, "build", "-trimpath", "-o", module.name, "."]
    environment = {**os.environ, "GOOS": "wasip1", "GOARCH": "wasm"}
    if subprocess.run(command, cwd=module.parent, env=environment).returncode:  # noqa: S603
        raise ClientError("The build failed, so nothing was sent.")


def read_file(path: Path) -> bytes:
    """Enough of the file to see that it is too large."""
    with path.open("rb") as file:
        return file.read(FILE_BYTES_MAX + 1)


def explain_os_error(error: OSError) -> str:
    return f"{error.filename}: {error.strerror}." if error.filename else str(error)


def collect_files(program: Path, sources: list[Path] | None = None) -> Files:
    if read_file(program).startswith(b"\0asm"):
        sources = list_go_files(program) if sources is None else sources
        warn_if_stale(program, sources)
        return [(file.name, read_file(file)) for file in (program, *sources)]
    if sources:
        raise ClientError("--source is for a .wasm module. Python files are found by imports.")
    return [(name, read_file(file)) for name, file in list_python_files(program).items()]


# Tokens. One is never an argument, because other users of a machine can see those.


def locate_tokens() -> Path:
    folders = {"win32": "AppData/Local", "darwin": "Library/Application Support"}
    usual = Path.home() / folders.get(sys.platform, ".config")
    return Path(os.environ.get("XDG_CONFIG_HOME", "").strip() or usual, "academy", "tokens.json")


def decode_object(data: bytes) -> Answer:
    """Anything but a JSON object counts as empty."""
    with suppress(ValueError, AttributeError):
        return {name: str(value) for name, value in json.loads(data).items()}
    return {}


def load_object(path: Path) -> Answer:
    with suppress(OSError):
        return decode_object(path.read_bytes())
    return {}


def ask_for_token() -> str:
    """The classic console of Windows passes Ctrl+V on as a character instead of pasting."""
    while True:
        typed = getpass.getpass("Token: ")
        token = typed.replace("\x16", "")
        if token == typed or TOKEN.fullmatch(token.strip()):
            return token
        say("Ctrl+V does not paste here. Paste with a right click, and press Enter.", aside=True)


def find_token(site: str, ask_again: bool) -> str:
    page = f"{site}/accounts/tokens/"
    token = os.environ.get("ACADEMY_TOKEN") or load_object(locate_tokens()).get(site, "")
    if ask_again or not token:
        say(f"Create a token at {page} and paste it here. It will not be shown.", aside=True)
        with suppress(EOFError):
            token = ask_for_token() if sys.stdin.isatty() else sys.stdin.readline()
    if not TOKEN.fullmatch(token.strip()):
        raise ClientError(f"You need a token, which begins with academy_. Create one at {page}")
    return token.strip()


def remember_token(site: str, token: str) -> None:
    """An empty token forgets the old one. One from the environment is never written down."""
    path = locate_tokens()
    known = load_object(path)  # the last used site comes last
    if os.environ.get("ACADEMY_TOKEN") or list(known.items())[-1:] == [(site, token)]:
        return
    is_new = known.pop(site, "") != token
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir=path.parent, delete=False) as file:  # mode 600
            json.dump(known | {site: token}, file, indent=1)
        Path(file.name).replace(path)
    except OSError as error:
        say(f"{path} could not be written: {error.strerror}.", aside=True)
        return
    if is_new and token:
        say(f"The token is stored in {path}.", aside=True)


# The site


def choose_site(named: str | None, default: str = "") -> str:
    """Only the origin counts, so the address of any page of the site will do."""
    last = next(reversed(load_object(locate_tokens())), "")
    text = (named or os.environ.get("ACADEMY_SITE") or default or last).strip()
    if not text:
        raise ClientError("Name your site, as in --site https://academy.example.org")
    try:
        parts = urlsplit(text if "://" in text else f"//{text}")
        host, _ = (parts.hostname or "").encode("idna").decode(), parts.port
    except ValueError:
        host = ""
    if not host or parts.scheme not in ("", "http", "https") or re.search(r"[@\s\\]", parts.netloc):
        raise ClientError("--site needs an address such as https://academy.example.org")
    if re.search("[ßς\u200c\u200d]", parts.netloc.lower()):  # Python would contact another name
        raise ClientError("Write this site's name in the form with xn--, as in its own links.")
    if parts.scheme == "http" and host not in LOOPBACK:
        say("Warning: this address is not https, so your token travels unencrypted.", aside=True)
    return f"{parts.scheme or ('http' if host in LOOPBACK else 'https')}://{parts.netloc.lower()}"


class Connection(http.client.HTTPConnection):
    """Unlike urllib's own, it still reads the reply if the site refuses a large body early."""

    def request(
        self, method: str, url: str, body: Any = None, headers: Any = (), **more: Any
    ) -> None:
        self.connect()
        self.sock.settimeout(REPLY_S)
        with suppress(ConnectionError, ssl.SSLEOFError):
            super().request(method, url, body, dict(headers, Connection="keep-alive"), **more)


class SecureConnection(Connection, http.client.HTTPSConnection):
    pass


class Transport(urllib.request.HTTPHandler, urllib.request.HTTPSHandler):
    def __init__(self, certificates: str) -> None:
        super().__init__()
        self.certificates = certificates  # a file or folder, beside those of the system

    def http_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(Connection, req)

    def https_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        context = ssl.create_default_context()
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # as browsers, for a school's own authority
        if path := self.certificates:
            context.load_verify_locations(**{"capath" if Path(path).is_dir() else "cafile": path})
        return self.do_open(SecureConnection, req, context=context)


def explain_tls_error(url: str, error: ssl.SSLError) -> str:
    text = f"No secure connection to {url}: {error}"
    if sys.platform == "darwin" and isinstance(error, ssl.SSLCertVerificationError):
        folder = "/Applications/Python {}.{}".format(*sys.version_info)
        text += (
            "\nPython from python.org has no root certificates at first. "
            f'Open "Install Certificates.command" in {folder}, and try again.'
        )
    return text


def encode_form(fields: dict[str, str], files: Files, boundary: str) -> bytes:
    parts = [(f'name="{name}"', value.encode()) for name, value in fields.items()]
    for path, data in files:
        name = re.sub(r'["\\\r\n]', "_", path)
        parts += [('name="paths"', name.encode()), (f'name="files"; filename="{name}"', data)]
    head = f"--{boundary}\r\nContent-Disposition: form-data; "
    body = b"".join(f"{head}{names}\r\n\r\n".encode() + data + b"\r\n" for names, data in parts)
    return body + f"--{boundary}--\r\n".encode()


class Site:
    """`academy.exercises.remote` describes the protocol. Every method raises ClientError."""

    def __init__(self, url: str, new_token: bool = False, certificates: str = "") -> None:
        self.url, self.token = url, find_token(url, new_token)
        self.opener = urllib.request.OpenerDirector()  # without redirects, which would leak it
        self.opener.add_handler(urllib.request.ProxyHandler())
        self.opener.add_handler(Transport(certificates))

    def hand_in(self, slug: str, to: str, files: Files) -> Answer:
        """Send the files and print the receipt."""
        say(f"Sending {', '.join(name for name, _ in files)} to {self.url}", aside=True)
        page, fields = f"/exercises/{quote(slug, safe='')}/", {"to": to}
        status, answer = self.send(f"{page}hand-in/upload/", fields, files)
        if status == 403:  # with a bad token, large files are refused without a reason
            unsent = self.send(f"{page}hand-in/upload/", fields)
            status, answer = unsent if unsent[0] == 401 else (status, answer)
        receipt = self.check_answer(status, answer)
        say(f"{receipt['text']}\n    {self.url}{receipt['path']}")
        return receipt

    def await_verdict(self, receipt: Answer) -> int:
        """Print the progress and then the verdict. Returns the exit status."""
        if "answers" in receipt:  # a question of an exam, which has no verdict yet
            return 0
        if "verdict" not in receipt:
            advice = "To see it here, create a token that may read verdicts, and add --new-token."
            raise ClientError(f"The verdict will be on that page. {advice}", NO_ANSWER)
        path, shown = receipt["verdict"], ""
        while "outcome" not in (answer := self.check_answer(*self.send(path))):
            if answer["text"] != shown:
                say(shown := answer["text"], aside=True)
            time.sleep(POLL_S)
        say(f"\n{answer['text']}")
        return {"holds": 0, "violated": REFUSED}.get(answer["outcome"], NO_ANSWER)

    def check_answer(self, status: int, answer: Answer) -> Answer:
        if not answer.keys() & {"text", "path"}:  # the JSON of some other server
            answer = {}
        elif status != 401:  # also after a refusal, because the site shows a token only once
            remember_token(self.url, self.token)
        elif load_object(locate_tokens()).get(self.url, self.token) == self.token:
            remember_token(self.url, "")  # a mistyped new token leaves the stored one alone
        paths = (answer.get("path", ""), answer.get("verdict", "/"))
        if status == 200 and all(path.startswith("/") for path in paths):  # so on no other host
            return {"text": ""} | answer
        problem = f"{self.url} answered with the status {status}, and not as Academy does."
        raise ClientError(answer.get("text") or problem, REFUSED if answer else NO_ANSWER)

    def send(
        self, path: str, fields: dict[str, str] | None = None, files: Files = ()
    ) -> tuple[int, Answer]:
        """Try again while the site is busy or away. Every request is safe to repeat."""
        for wait_s in (*RETRY_S, None):
            try:
                status, answer = self.send_once(path, fields, files)
                if status not in BUSY:
                    return status, answer
                problem = f"{self.url} is busy."
            except (OSError, http.client.HTTPException) as error:
                if isinstance(reason := getattr(error, "reason", None), ssl.SSLError):
                    raise ClientError(explain_tls_error(self.url, reason), NO_ANSWER) from error
                problem = f"{self.url} does not answer."
            if wait_s is not None:
                say(f"{problem} Trying again in {wait_s} s.", aside=True)
                time.sleep(wait_s)
        raise ClientError(f"{problem} Check on the site whether your work has arrived.", NO_ANSWER)

    def send_once(
        self, path: str, fields: dict[str, str] | None, files: Files
    ) -> tuple[int, Answer]:
        headers = {"Authorization": f"Bearer {self.token}", "Accept": "application/json"}
        request = urllib.request.Request(self.url + path, headers=headers)  # noqa: S310
        if fields:
            boundary = uuid.uuid4().hex
            request.data = encode_form(fields, files, boundary)
            request.add_header("Content-Type", f"multipart/form-data; boundary={boundary}")
        with self.opener.open(request, timeout=CONNECT_S) as reply:
            if 300 <= reply.status < 400:
                text = f"{self.url} redirects to {reply.headers['Location']}. Check --site."
                raise ClientError(text, REFUSED)
            return reply.status, decode_object(reply.read())


# The command line


def build_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    commands = parser.add_subparsers(dest="command", required=True)
    test, submit = commands.add_parser("test"), commands.add_parser("submit")
    test.set_defaults(to="practice")
    submit.add_argument("--to", default="", metavar="NAME", help="one of several assignments")
    for command in (test, submit):
        command.add_argument("file", nargs="?", type=Path, help="another .py or .wasm file")
        command.add_argument("--site", metavar="URL", help="default: the site of this starter")
        command.add_argument("--open", action="store_true", help="show the result in the browser")
        command.add_argument("--new-token", action="store_true", help="ask for a token again")
    return parser


def prepare_program(named: Path | None, default: Path) -> Path:
    """Choose the file to send, and build it if needed. A stray file would use up an attempt."""
    own = [path.resolve() for path in (default.parent, *list_go_files(default))]
    if default.suffix == ".wasm" and (named is None or named.resolve() in own):
        build_module(default)
        return default
    program = find_program(named or default)
    is_script = program.resolve() == default.with_name("exercise.py").resolve()
    if is_script or program.suffix.lower() not in (".py", ".wasm"):
        raise ClientError(f"{program} is not a node. Leave out the name to send {default.name}.")
    return program


def run_command(options: argparse.Namespace, folder: Path) -> int:
    settings = load_object(folder / SETTINGS_FILE)
    if not {"exercise", "program"} <= settings.keys():
        raise ClientError(
            f"{folder} needs the starter's {SETTINGS_FILE}. Unpack the whole starter."
        )
    files = collect_files(prepare_program(options.file, folder / settings["program"]))
    site = Site(choose_site(options.site, settings.get("site", "")), options.new_token)
    receipt = site.hand_in(settings["exercise"], options.to, files)
    needs_page = not receipt.keys() & {"verdict", "answers"}
    if options.open or (needs_page and sys.stdout.isatty()):
        webbrowser.open(site.url + receipt["path"])
    return site.await_verdict(receipt)


def main(arguments: list[str], folder: Path) -> int:
    try:
        return run_command(build_parser().parse_args(arguments), folder)
    except ClientError as error:
        say(str(error), aside=True)
        return error.status
    except OSError as error:
        say(explain_os_error(error), aside=True)
        return BAD_INPUT
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace")  # a pipe on Windows lacks most characters
    sys.exit(main(sys.argv[1:], Path(__file__).resolve().parent))
