"""A stage for the player: the real modules and the real engine in a real browser; `Stage` plays the
server's part of docs/internals/stream.md.

What is tested here is the browser's side alone; tests/browser holds the stories on the whole site.
"""

import json
import re
import threading
import uuid
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import msgspec
import pytest
from django.contrib.staticfiles import finders
from django.http import Http404
from django.template import Context, Engine
from django.test import RequestFactory

from labs.catalog import find
from labs.engine import limits
from labs.engine.chunks import Chunk
from labs.engine.chunks import Run as EngineRun
from labs.engine.commands import Command
from labs.engine.dump import dump, load
from labs.engine.simulation import Simulation
from labs.engine.topology import first_snapshot
from labs.pages.panels import panels_of
from labs.pages.pictures import serve_picture
from labs.pages.player import view_context
from labs.pages.source import source
from labs.pages.subjects import encode_subjects

pytest.register_assert_rewrite("tests.player.guide_steps")

ROOT = Path(__file__).resolve().parents[2]
HOST = "player.test"  # tests/conftest.py sends the browser to this machine for it
EMPTY = "/empty/"
TYPES = {
    ".js": "text/javascript",
    ".css": "text/css",
    ".html": "text/html",
    ".svg": "image/svg+xml",
    ".ttf": "font/ttf",
}
CSP = (
    "default-src 'self'; script-src 'self'; style-src 'self'; connect-src 'self' ws:; img-src "
    "'self' data:"
)


def template(name: str) -> str:
    """A template as text, its static files at their plain addresses."""
    text = (ROOT / "templates" / name).read_text()
    text = re.sub(r"{% (?:load(?: cache| static)+|cache [^%]+|endcache) %}", "", text)
    text = re.sub(r"{% static (\w+) %}", r"/static/{{ \1 }}", text)
    return re.sub(r"{% static '([^']+)' %}", r"/static/\1", text)


class Replay:
    """The chunks of a log, each computed once however many tests ask for it."""

    def __init__(self, lab: Any, parameters: dict[str, Any], seed: int, log: list[Command]) -> None:
        self.engine = EngineRun(Simulation(lab, parameters, seed))
        self.log = log
        self.chunks: list[Chunk] = []
        self.dumps: list[bytes] = []  # after each chunk
        self.computing = threading.Lock()

    def begin_like(self, shorter: Replay) -> None:
        """Takes what the last command does not change from the replay that lacks it."""
        with shorter.computing:
            same = sum(chunk.to_us <= self.log[-1].at_us for chunk in shorter.chunks)
            self.chunks, self.dumps = shorter.chunks[:same], shorter.dumps[:same]
        if same:
            self.engine = load(self.engine.simulation.lab, self.dumps[-1])

    def chunk(self, index: int) -> Chunk:
        """Counted from 1."""
        with self.computing:
            while len(self.chunks) < index:
                self.chunks.append(self.engine.next_chunk(self.log))
                self.dumps.append(dump(self.engine))
        return self.chunks[index - 1]


REPLAYS: dict[bytes, Replay] = {}


def replay(lab: Any, parameters: dict[str, Any], seed: int, log: list[Command]) -> Replay:
    key, shorter = (
        msgspec.json.encode([lab.slug, parameters, seed, commands], order="deterministic")
        for commands in (log, log[:-1])
    )
    if key not in REPLAYS:
        made = Replay(lab, parameters, seed, log)
        if shorter in REPLAYS:
            made.begin_like(REPLAYS[shorter])
        REPLAYS[key] = made
    return REPLAYS[key]


@cache
def list_snapshot_fields(slug: str) -> set[str]:
    """The fields that some node has in some scenario or figure of the lab."""
    lab = find(slug)
    set_ups = [one.parameters for one in lab.scenarios]
    for figure in lab.figures:
        options = [one.parameters for control in figure.controls for one in control.options]
        start = lab.scenario(figure.scenario).parameters | figure.parameters
        set_ups += [start, *(start | option for option in options if option)]
    clusters = (lab.setup(lab.check_parameters(one)).nodes.values() for one in set_ups)
    return {name for nodes in clusters for node in nodes for name in first_snapshot(node)}


class StageRun:
    """A run as a server would keep it: its log, and the chunks computed so far."""

    def __init__(
        self,
        lab: Any,
        parameters: dict[str, Any],
        seed: int,
        log: list[Command],
        parent: str | None = None,
    ) -> None:
        self.lab, self.parameters, self.seed, self.log, self.parent = (
            lab,
            parameters,
            seed,
            log,
            parent,
        )
        self.chunks: list[tuple[int, Chunk]] = []
        self.compute(0)

    def compute(self, until_us: int) -> list[tuple[int, Chunk]]:
        """The chunks that were not there before, each with its revision."""
        computed = replay(self.lab, self.parameters, self.seed, self.log)
        while not self.chunks or self.chunks[-1][1].to_us < until_us:
            self.chunks.append((len(self.log), computed.chunk(len(self.chunks) + 1)))
        return self.chunks

    def append(self, at_us: int, action: str, args: dict[str, Any]) -> int:
        """Adds a command; returns the index from which on everything is another."""
        self.log = [*self.log, Command(len(self.log) + 1, at_us, action, args)]
        self.chunks = [(revision, chunk) for revision, chunk in self.chunks if chunk.to_us <= at_us]
        index = len(self.chunks) + 1
        self.compute(at_us + 1)
        return index


class Server(ThreadingHTTPServer):
    """Answers for the stage of the test that runs now."""

    daemon_threads = True
    request_queue_size = 64
    stage: Stage

    @property
    def origin(self) -> str:
        return f"http://{HOST}:{self.server_port}"


class Handler(BaseHTTPRequestHandler):
    server: Server
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    wbufsize = -1  # one packet for head and body

    def do_GET(self) -> None:
        self._answer(b"")

    def do_POST(self) -> None:
        self._answer(self.rfile.read(int(self.headers["Content-Length"])))

    def _answer(self, sent: bytes) -> None:
        path = self.path.split("?")[0]
        status, kind, body = self.server.stage.answer(path, sent, self.headers)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Content-Type", kind)
        kept = status == 200 and path.startswith("/static/")
        self.send_header("Cache-Control", "max-age=86400, immutable" if kept else "no-store")
        if kind == "text/html":
            self.send_header("Content-Security-Policy", CSP)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


class Stage:
    """Plays the server. `said` holds the frames that came from the browser; `online` False refuses
    sockets and requests.
    """

    def __init__(self, page: Any, origin: str) -> None:
        self.page = page
        self.origin = origin
        self.runs: dict[str, StageRun] = {}
        self.waits: list[dict[str, Any]] = []
        self.said: list[dict[str, Any]] = []
        self.sockets: list[tuple[Any, dict[str, Any]]] = []
        self.created: list[dict[str, Any]] = []
        self._online = True
        self.silent: set[str] = set()  # kinds of frames that get no answer
        # at the next command: it is taken, and nothing is computed until somebody asks
        self.worker_dies = False
        self.uncomputed: tuple[str, int] | None = None
        self.until_us_max = limits.RUN_US_MAX
        self.errors: list[str] = []
        self.body = ""
        self.lab = "raft"
        self.seed: int | None = None  # in place of the scenario's
        self.more_panels: list[dict[str, Any]] = []  # beside those that the lab declares

    @property
    def online(self) -> bool:
        return self._online

    @online.setter
    def online(self, online: bool) -> None:
        # A route costs every request of a page dearly: there is one only as long as it is needed.
        if online:
            self.page.unroute(f"{self.origin}/**")
        else:
            self.page.route(f"{self.origin}/**", lambda route: route.abort("internetdisconnected"))
        self._online = online

    def complained(self, message: Any) -> None:
        # The browser itself reports a network that a test took away.
        if message.type == "error" and "ERR_INTERNET_DISCONNECTED" not in message.text:
            self.errors.append(message.text)
        # The player cannot tell a mistake from a field that is None, or of another scenario.
        missing = re.fullmatch(r'No node has a value for the field "(.*)"\.', message.text)
        if missing and missing[1] not in list_snapshot_fields(self.lab):
            self.errors.append(message.text)

    # Pages

    def open(
        self, scenario: str = "steady", run: str = "", around: str = "{lab}", theme: str = "light"
    ) -> None:
        """A page with a lab; `around` is the HTML about it."""
        self.body = around.replace("{lab}", self.partial(scenario, run))
        self.theme = theme
        self.page.goto(f"{self.origin}/")

    def open_comparison(
        self, a: str, b: str, opens_at_us: int = 0, around: str = "{pair}", theme: str = "light"
    ) -> None:
        """Two runs side by side."""
        self.theme = theme
        sides = [
            {"letter": letter, "label": run[:8], "html": self.partial("steady", run, letter=letter)}
            for letter, run in (("A", a), ("B", b))
        ]
        context = Context(
            {"sides": sides, "abouts": [self.about(a), self.about(b)], "opens_at_us": opens_at_us}
        )
        self.body = around.replace(
            "{pair}", Engine().from_string(template("labs/compare_pair.html")).render(context)
        )
        self.page.goto(f"{self.origin}/runs/{a}/beside/{b}/")

    def make(
        self,
        *log: tuple[int, str, dict[str, Any]],
        seed: int = 7,
        parent: str | None = None,
        until_us: int = 0,
        **parameters: Any,
    ) -> str:
        """A run that exists, computed so far."""
        lab = find(self.lab)
        usual = next((one for one in lab.scenarios if one.name == "steady"), lab.scenarios[0])
        settings = lab.check_parameters({**usual.parameters, **parameters})
        run = StageRun(
            lab, settings, seed, [Command(i + 1, *one) for i, one in enumerate(log)], parent
        )
        run.compute(until_us)
        return self.add(run)

    def about(self, name: str) -> dict[str, Any]:
        """A run as labs/runs/lineage.py tells of it."""
        run = self.runs[name]
        kept = [command.at_us for command in self.runs[run.parent].log] if run.parent else []
        left = [command.at_us for command in run.log if command.at_us not in kept]
        return {
            "id": name,
            "url": f"/runs/{name}/",
            "label": "A cluster at work",
            "seed": run.seed,
            "parameters": dict(run.parameters),
            "parent": run.parent,
            "branched_at_us": left[0] if run.parent and left else None,
            "created_at": "2026-01-01T00:00:00+00:00",
            "revision": len(run.log),
            "commands": [
                {"seq": c.seq, "at_us": c.at_us, "action": c.action, "args": c.args}
                for c in run.log
            ],
        }

    def family(self, name: str) -> dict[str, Any]:
        parent = self.runs[name].parent
        related = {
            other: run.parent for other, run in self.runs.items() if other != name and run.parent
        }
        return {
            "run": self.about(name),
            "parent": self.about(parent) if parent else None,
            "siblings": [self.about(other) for other, of in related.items() if of == parent],
            "children": [self.about(other) for other, of in related.items() if of == name],
        }

    def partial(self, scenario: str, run: str = "", figure: Any = None, **given: Any) -> str:
        lab = find(self.lab)
        if self.more_panels:
            lab = replace(lab, panels=(*lab.panels, *self.more_panels))
        if self.seed is not None:
            reseeded = tuple(replace(usual, seed=self.seed) for usual in lab.scenarios)
            lab = replace(lab, scenarios=reseeded)
        chosen = lab.scenario(scenario)
        log = [Command(i + 1, *step) for i, step in enumerate(chosen.script)]
        parameters = figure["parameters"] if figure else {}
        settings = lab.check_parameters({**chosen.parameters, **parameters})
        frame = replay(lab, settings, chosen.seed, log).chunk(1).frame(len(log)).decode()
        context = {
            "lab": lab,
            "lab_json": json.dumps({**lab.info(), "panels": panels_of(lab)}).replace(
                "<", "\\u003c"
            ),
            **view_context(lab, figure),
            "poster_json": "" if run else frame.replace("<", "\\u003c"),
            "scenario": chosen,
            "parameters_json": json.dumps(parameters),
            "run_id": run,
            "place": "8.5/raft-first",
            "name": "raft-first",
            "create_url": f"/labs/{self.lab}/runs/",
            "ws_path": "/ws/runs/",
            "run_url": "/runs/",
            "csrf_token": "token",
            "subjects_url": f"/labs/{self.lab}/subjects/",
            "source_url": f"/labs/{self.lab}/source/",
            **given,
        }
        return Engine().from_string(template("labs/player.html")).render(Context(context))

    def document(self) -> str:
        names = (
            "tokens",
            "base",
            "lesson",
            "figures",
            "player",
            "figure",
            "panels",
            "pending",
            "charts",
            "compare",
        )
        sheets = "".join(f'<link rel="stylesheet" href="/static/css/{name}.css">' for name in names)
        head = (
            '<meta charset="utf-8"><meta name="viewport" content="width=device-width, '
            'initial-scale=1"><title>Stage</title>'
        )
        main = (
            f'<main class="page"><h1>Stage</h1><figure class="lab-figure" '
            f'id="lab-raft-first">{self.body}</figure></main>'
        )
        return (
            f'<!doctype html><html lang="en" '
            f'data-theme="{self.theme}">{head}{sheets}<body>{main}</body></html>'
        )

    def answer(self, path: str, sent: bytes, headers: Any) -> tuple[int, str, bytes]:
        """Status, type and body. This runs in threads of the server."""
        if path.startswith("/static/"):
            file = finders.find(path.removeprefix("/static/"))
            return (200, TYPES[Path(file).suffix], Path(file).read_bytes()) if file else NOT_FOUND
        if found := re.fullmatch(r"/labs/([\w-]+)/pictures/([\w-]+)\.js", path):
            try:
                return (
                    200,
                    TYPES[".js"],
                    serve_picture(RequestFactory().get(path), *found.groups()).content,
                )
            except Http404:
                return NOT_FOUND
        if path == f"/labs/{self.lab}/runs/":
            return as_json(self._create(json.loads(sent), headers["X-CSRFToken"]), 201)
        if path == f"/labs/{self.lab}/subjects/":
            return 200, "application/json", encode_subjects(find(self.lab)).encode()
        if path == f"/labs/{self.lab}/source/":
            return as_json(source(self.lab))
        if found := re.fullmatch(r"/runs/([0-9a-f-]{36})/family/", path):
            return as_json(self.family(found[1])) if found[1] in self.runs else NOT_FOUND
        if found := re.fullmatch(r"/runs/([0-9a-f-]{36})/copy/", path):
            run = self.runs[found[1]]
            log = [command for command in run.log if command.at_us <= json.loads(sent)["at_us"]]
            copy = StageRun(run.lab, run.parameters, run.seed, log, parent=found[1])
            return as_json({"run": self.add(copy), "revision": len(log)}, 201)
        if path == "/reader.js":
            return 200, TYPES[".js"], Path(__file__).with_name("reader.js").read_bytes()
        if path == EMPTY:
            return 200, "text/html", b""
        if path == "/favicon.ico":
            return 200, TYPES[".svg"], b""
        return 200, "text/html", self.document().encode()

    def _create(self, asked: dict[str, Any], token: str | None) -> dict[str, Any]:
        self.created.append({**asked, "token": token})
        lab = find(self.lab)
        scenario = lab.scenario(asked["scenario"])
        log = [Command(i + 1, *step) for i, step in enumerate(scenario.script)]
        run = self.add(
            StageRun(
                lab,
                lab.check_parameters({**scenario.parameters, **asked["parameters"]}),
                asked["seed"],
                log,
            )
        )
        return {"run": run, "ws": f"/ws/runs/{run}/"}

    def add(self, run: StageRun) -> str:
        name = str(uuid.uuid4())
        self.runs[name] = run
        return name

    # Sockets

    def connected(self, socket: Any) -> None:
        name = socket.url.rstrip("/").rsplit("/", 1)[1]
        if not self.online:
            socket.close(code=1001)
            return
        if name not in self.runs:
            socket.close(code=4404)
            return
        state = {"run": name, "sent": 0, "revision": 0, "open": True}
        self.sockets.append((socket, state))
        socket.on_message(lambda text: self._frame(socket, state, json.loads(text)))

    def hears(self, condition: Any) -> None:
        """Waits until what the browser said fulfils a condition."""
        for _ in range(500):
            if condition():
                return
            self.page.wait_for_timeout(20)  # lets the browser's frames in
        raise AssertionError(f"The browser said only {[frame['kind'] for frame in self.said]}")

    def drop(self) -> None:
        """The network goes away under all open sockets."""
        for socket, state in self.sockets:
            if state["open"]:
                state["open"] = False
                socket.close(code=1001)

    def _frame(self, socket: Any, state: dict[str, Any], frame: dict[str, Any]) -> None:
        if frame["kind"] == "waited":
            self.waits.append(frame)
            return
        self.said.append(frame)
        if frame["kind"] not in self.silent:
            getattr(self, f"_{frame['kind']}")(socket, state, frame)

    def _hello(self, socket: Any, state: dict[str, Any], frame: dict[str, Any]) -> None:
        run = self.runs[state["run"]]
        have = frame.get("have") or {"revision": len(run.log), "index": 0}
        if "at_us" in frame:
            held = next(
                (
                    chunk.index
                    for _, chunk in run.chunks
                    if chunk.from_us <= frame["at_us"] < chunk.to_us
                ),
                1,
            )
            have = {"revision": len(run.log), "index": held - 1}
        say(socket, self.welcome(state["run"]))
        stale = [
            chunk
            for revision, chunk in run.chunks
            if revision > have["revision"] and chunk.index <= have["index"]
        ]
        if stale:
            say(
                socket,
                {
                    "kind": "rewound",
                    "revision": len(run.log),
                    "from_us": stale[0].from_us,
                    "index": stale[0].index,
                },
            )
        state["sent"] = stale[0].index - 1 if stale else have["index"]
        self.flush(socket, state)

    def welcome(self, name: str) -> dict[str, Any]:
        run = self.runs[name]
        commands = [
            {"seq": c.seq, "at_us": c.at_us, "action": c.action, "args": c.args} for c in run.log
        ]
        return {
            "kind": "welcome",
            "schema_version": 2,
            "run": name,
            "lab": self.lab,
            "lab_version": run.lab.version,
            "seed": run.seed,
            "parameters": run.parameters,
            "parent": run.parent,
            "revision": len(run.log),
            "commands": commands,
            "frontier_us": run.chunks[-1][1].to_us,
            "verdicts": [],
            "rights": {"act": True},
            "limits": {"until_us_max": self.until_us_max, "ahead_us_max": 60_000_000},
        }

    def flush(self, socket: Any, state: dict[str, Any]) -> None:
        for revision, chunk in self.runs[state["run"]].chunks:
            if chunk.index == state["sent"] + 1 and chunk.to_us <= self.until_us_max:
                socket.send(chunk.frame(revision).decode())
                state["sent"] = chunk.index

    def _need(self, socket: Any, state: dict[str, Any], frame: dict[str, Any]) -> None:
        self.runs[state["run"]].compute(frame["until_us"])
        if self.uncomputed:
            (name, index), self.uncomputed = self.uncomputed, None
            self.hand_out(name, index)
        self.flush(socket, state)

    def _seek(self, socket: Any, state: dict[str, Any], frame: dict[str, Any]) -> None:
        run = self.runs[state["run"]]
        run.compute(frame["at_us"] + 1)
        chunk = next(
            chunk for _, chunk in run.chunks if chunk.from_us <= frame["at_us"] < chunk.to_us
        )
        socket.send(chunk.frame(len(run.log)).decode())

    def _command(self, socket: Any, state: dict[str, Any], frame: dict[str, Any]) -> None:
        run = self.runs[state["run"]]
        if frame["revision"] != len(run.log):
            say(
                socket,
                {
                    "kind": "refused",
                    "id": frame["id"],
                    "code": "stale",
                    "text": "Changed elsewhere.",
                    "revision": len(run.log),
                },
            )
        elif frame["args"].get("node") == "n9":
            say(
                socket,
                {
                    "kind": "refused",
                    "id": frame["id"],
                    "code": "bad_args",
                    "text": "There is no n9 here.",
                    "revision": None,
                },
            )
        elif frame["branch"]:
            log = [command for command in run.log if command.at_us <= frame["at_us"]]
            child = StageRun(run.lab, run.parameters, run.seed, log, parent=state["run"])
            child.chunks = []  # a server computes all of a branch under its first revision
            child.append(frame["at_us"], frame["action"], frame["args"])
            say(socket, accepted(frame["id"], self.add(child), child, frame["at_us"]))
        else:
            self.change(
                state["run"],
                frame["at_us"],
                frame["action"],
                frame["args"],
                by=(socket, frame["id"]),
            )

    def change(
        self, name: str, at_us: int, action: str, args: dict[str, Any], by: Any = None
    ) -> None:
        """A command takes its place in the log; everybody who watches is told."""
        run = self.runs[name]
        index = run.append(at_us, action, args)
        if by:
            say(by[0], accepted(by[1], name, run, at_us))
        if self.worker_dies:
            self.worker_dies, self.uncomputed = False, (name, index)
        else:
            self.hand_out(name, index)

    def hand_out(self, name: str, index: int) -> None:
        """The chunks from `index` on are others now."""
        run = self.runs[name]
        for socket, state in self.sockets:
            if state["open"] and state["run"] == name:
                if index <= state["sent"]:
                    say(
                        socket,
                        {
                            "kind": "rewound",
                            "revision": len(run.log),
                            "from_us": run.chunks[index - 1][1].from_us,
                            "index": index,
                        },
                    )
                    state["sent"] = index - 1
                self.flush(socket, state)


def accepted(id: str, name: str, run: StageRun, at_us: int) -> dict[str, Any]:
    return {
        "kind": "accepted",
        "id": id,
        "run": name,
        "seq": len(run.log),
        "revision": len(run.log),
        "at_us": at_us,
    }


NOT_FOUND = (404, "text/plain", b"")


def as_json(value: Any, status: int = 200) -> tuple[int, str, bytes]:
    return status, "application/json", json.dumps(value).encode()


def say(socket: Any, frame: dict[str, Any]) -> None:
    socket.send(json.dumps(frame))


@pytest.fixture(scope="session")
def server() -> Iterator[Server]:
    with Server(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, name="stage", daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(scope="session")
def origin(server: Server) -> str:
    return server.origin


def open_tab(browser: Any, browser_context_args: dict[str, Any], server: Server) -> Any:
    tab = browser.new_page(**browser_context_args)
    tab.on("pageerror", lambda error: server.stage.errors.append(str(error)))
    tab.on("console", lambda message: server.stage.complained(message))
    tab.route_web_socket(re.compile(r"/ws/runs/"), lambda socket: server.stage.connected(socket))
    return tab


@pytest.fixture(scope="session")
def tab(browser: Any, browser_context_args: dict[str, Any], server: Server) -> Iterator[Any]:
    """One tab serves all stages: a lab opens in it twice as fast as in a new one."""
    with open_tab(browser, browser_context_args, server) as tab:
        yield tab


@pytest.fixture
def stage(tab: Any, server: Server, settings: Any) -> Iterator[Stage]:
    """A page with nothing on it yet; at the end the browser must not have complained."""
    settings.STORAGES = settings.STORAGES | {
        "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}
    }
    server.stage = stage = Stage(tab, server.origin)
    size = tab.viewport_size
    yield stage
    errors = list(stage.errors)
    tab.unroute_all()
    tab.goto(server.origin + EMPTY)
    tab.evaluate("() => (localStorage.clear(), sessionStorage.clear())")
    tab.context.clear_cookies()
    tab.emulate_media(color_scheme="light", reduced_motion="no-preference")
    tab.set_viewport_size(size)
    tab.mouse.move(0, 0)
    assert errors == []


@pytest.fixture
def requested(tab: Any) -> Iterator[list[str]]:
    """The addresses that the tab asks for, also those in its cache. Only some tests listen, because
    a page has over a hundred modules, and Playwright reports each of them to this process.
    """
    addresses: list[str] = []

    def record(request: Any) -> None:
        addresses.append(request.url)

    tab.on("request", record)
    yield addresses
    tab.remove_listener("request", record)


@pytest.fixture(scope="module")
def lasting_tab(
    browser: Any, browser_context_args: dict[str, Any], server: Server
) -> Iterator[Any]:
    """A tab whose page stays loaded from one test to the next."""
    with open_tab(browser, browser_context_args, server) as tab:
        server.stage = Stage(tab, server.origin)
        server.stage.open(around="")
        yield tab


@pytest.fixture
def engine_reader(lasting_tab: Any, server: Server) -> Iterator[Any]:
    from tests.player.readers import EngineReader  # which imports this module

    server.stage = stage = Stage(lasting_tab, server.origin)
    yield EngineReader(stage)
    lasting_tab.evaluate("() => document.querySelector('figure').replaceChildren()")
    assert stage.errors == []


@pytest.fixture
def chunks() -> list[dict[str, Any]]:
    """Real chunks of an eventful run: the leader stops, comes back, is cut off; links lose
    messages.
    """
    lab = find("raft")
    settings = lab.check_parameters({**lab.scenarios[0].parameters, "loss_percent": 5})
    log = [
        Command(1, 3_000_000, "crash", {"node": "leader"}),
        Command(2, 5_500_000, "restart_all", {}),
        Command(3, 7_000_000, "partition", {"nodes": ["leader", "any-follower"]}),
        Command(4, 10_000_000, "heal", {}),
    ]
    engine = EngineRun(Simulation(lab, settings, 7))
    return [json.loads(engine.next_chunk(log).frame(len(log))) for _ in range(7)]
