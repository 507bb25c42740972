"""A student as the site sees one: logs in, reads, begins a lab, answers a quiz. Each visit is
timed.

What goes wrong is noted and never raised: the measurements are about what people see.
"""

import http.client
import json
import random
import re
import time
import uuid
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from html.parser import HTMLParser
from urllib.parse import urlencode

from academy.operations.launch.self_check import Browser

REDIRECTS_MAX = 3
NO_ANSWER = 0
BUSY_TRIES_MAX = 20  # as many redirects as browsers follow
STILL_IN_LINE, OVER, RATE_LIMITED = 307, 410, 429
RETRY_PAUSES_S = (1, 2, 4, 5, 5, 5)  # as static/js/quiz/answers.js, which never gives up
SECTIONS = re.compile(r'data-shown="([^"]*)"')  # of a lesson's page
TRIES_MAX = 20  # to think of another answer
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
JSON = {"Accept": "application/json"}
POLLS_MAX = 200
POLL = re.compile(rb'hx-get="([^"]+/status/)"\s+hx-trigger="load delay:(\d+)ms')


@dataclass(frozen=True, slots=True, kw_only=True)
class Visit:
    """`status` 0: the server did not answer. `at` on this process's clock, when it was asked."""

    what: str
    at: float
    ms: float
    status: int
    said: str = ""  # by an error page

    @property
    def failed(self) -> bool:
        return self.status == NO_ANSWER or self.status >= 400


@dataclass(slots=True)
class Question:
    """A question on an attempt's page: where its draft goes, and the answers that its
    fields offer.
    """

    url: str
    fields: dict[str, list[str]] = field(default_factory=dict)  # choices; none for a text
    revision: str = "0"
    answer: dict[str, str] = field(default_factory=dict)  # what the form has in it now


class AttemptPage(HTMLParser):
    """The questions of an attempt, and the key that hands it in."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.questions: list[Question] = []
        self.submit_key = ""
        self.select = ""
        self.feed(page)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        found = {name: value or "" for name, value in attrs}
        name = found.get("name", "")
        if "data-draft" in found:
            self.questions.append(Question(url=found["data-draft"]))
        elif name == "submit_key":
            self.submit_key = found["value"]
        elif not self.questions:
            return
        elif "data-rev" in found:
            self.questions[-1].revision = found["value"]
        elif tag == "select":
            self.select = name
            self.questions[-1].fields[name] = []
        elif tag == "option" and self.select and found.get("value"):
            self.questions[-1].fields[self.select].append(found["value"])
        elif tag == "input" and found.get("type") in ("radio", "checkbox"):
            self.questions[-1].fields.setdefault(name, []).append(found["value"])
        elif tag == "input" and found.get("type") == "text":
            self.questions[-1].fields[name] = []


class Student(Browser):
    """`visits` is shared by all students of a measurement."""

    timeout_s = 60  # browsers wait for longer
    sends = 1  # how often an autosave and the hand-in are sent

    def __init__(self, address: str, visits: list[Visit], seed: int) -> None:
        super().__init__(address)
        self.visits = visits
        self.rng = random.Random(seed)  # noqa: S311 - which answer is given
        self.lab = ""  # the path of their run's socket
        self.attempt = ""
        self.page: AttemptPage | None = None
        self.saved: list[str] = []  # ids of answers that the site said it has
        self.descriptions: dict[str, str] = {}  # of those answers, by id
        self.refused_at: list[float] = []  # when answers were sent that the site called late
        self.busy = 0  # how often the site was busy, so that the request was repeated
        self.status = NO_ANSWER  # of the last visit
        self.receipt_page = b""  # the page after the hand-in

    def ask(
        self, method: str, path: str, body: bytes, headers: dict[str, str]
    ) -> tuple[int, bytes]:
        """Repeats what a page would repeat by itself, and the visit's time includes that."""
        status, reply = self.exchange(method, path, body, headers)
        for _ in range(BUSY_TRIES_MAX):
            is_busy = status == 503 and b"is busy" in reply and self.retry_after_s
            if status != STILL_IN_LINE and not (
                is_busy and (method == "GET" or "Accept" in headers)
            ):
                break
            self.busy += 1
            time.sleep(self.retry_after_s)
            status, reply = self.exchange(method, path, body, headers)
        return status, reply

    def exchange(
        self, method: str, path: str, body: bytes, headers: dict[str, str]
    ) -> tuple[int, bytes]:
        return super().ask(method, path, body, headers)

    def visit(
        self,
        what: str,
        method: str,
        path: str,
        fields: dict[str, str] | None = None,
        more: dict[str, str] | None = None,
    ) -> bytes:
        """One page, with what it or its script redirects to: what a person waits for."""
        began, status, body = time.monotonic(), NO_ANSWER, b""
        headers = {"X-CSRFToken": self.cookies.get("csrftoken", "")} | (more or {})
        try:
            status, body = self.ask(method, path, urlencode(fields or {}).encode(), headers | FORM)
            for _ in range(REDIRECTS_MAX):
                if body.startswith(b'{"url"'):
                    self.location = json.loads(body)["url"]
                elif status not in (301, 302, 303):
                    break
                path = self.location
                status, body = self.ask("GET", path, b"", {})
        except (OSError, http.client.HTTPException) as error:
            status, body = NO_ANSWER, f"{type(error).__name__}: {error}".encode()
        ms = (time.monotonic() - began) * 1000
        seen = Visit(what=what, at=began, ms=ms, status=status)
        self.visits.append(
            seen
            if not seen.failed
            else Visit(what=what, at=began, ms=ms, status=status, said=words(body))
        )
        self.location, self.status = path, status
        return b"" if seen.failed else body

    def log_in(self, name: str, password: str) -> bool:
        self.visit("log-in page", "GET", "/accounts/login/")
        self.visit("log in", "POST", "/accounts/login/", {"login": name, "password": password})
        return "sessionid" in self.cookies

    def read(self, lesson: str) -> None:
        """Open a page of a lesson, and report one of its sections as read."""
        html = self.visit("open a lesson", "GET", f"/lessons/{lesson}/").decode()
        if pages := re.findall(rf'href="(/lessons/{re.escape(lesson)}/page/[\w-]+/)"', html):
            html = self.visit("read a lesson", "GET", self.rng.choice(pages)).decode()
        if sections := " ".join(SECTIONS.findall(html)).split():
            report = {"lessons": {lesson: {"sections": [self.rng.choice(sections)]}}}
            self.visit_json("note what was read", "/progress/read/", report)

    def begin_lab(self, slug: str) -> str:
        """The path of its socket; "" where there is none."""
        path, wants = f"/labs/{slug}/runs/", {"Accept": "application/json"}
        body = self.visit_json("begin a lab", path, {"scenario": None}, wants)
        return f"/ws/runs/{body['run']}/" if "run" in body else ""

    def visit_json(
        self, what: str, path: str, value: object, more: dict[str, str] | None = None
    ) -> dict[str, str]:
        began, status, body = time.monotonic(), NO_ANSWER, b""
        headers = (more or {}) | {
            "Content-Type": "application/json",
            "X-CSRFToken": self.cookies.get("csrftoken", ""),
        }
        try:
            status, body = self.ask("POST", path, json.dumps(value).encode(), headers)
        except (OSError, http.client.HTTPException) as error:
            body = str(error).encode()
        ms = (time.monotonic() - began) * 1000
        said = words(body) if not 0 < status < 400 else ""
        self.visits.append(Visit(what=what, at=began, ms=ms, status=status, said=said))
        return dict(json.loads(body)) if 0 < status < 400 else {}

    def begin_quiz(self, name: str, school_class: int, code: str = "") -> bool:
        body = self.visit(
            "begin a quiz",
            "POST",
            f"/quizzes/{name}/begin/",
            {"class": str(school_class), "code": code},
        )
        self.attempt, self.page = self.location, AttemptPage(body.decode()) if body else None
        return bool(self.page and self.page.questions)

    def answer(self, number: int) -> None:
        """Save an answer to one question, as the page does while one works on it."""
        assert self.page
        question = self.page.questions[number]
        prefix = f"q{number + 1}-"
        event = str(uuid.uuid4())
        ideas = (chosen(question, self.rng) for _ in range(TRIES_MAX))
        other = next((one for one in ideas if one != question.answer), None)
        if other is None:  # the page saves only changes
            return
        question.answer = other
        sent = question.answer | {f"{prefix}rev": question.revision, "event": event}
        sent_at = time.monotonic()
        for _ in range(self.sends):
            body = self.send_answers("save an answer", "drafts/", sent)
        outcome = json.loads(body)["answers"][str(number + 1)] if body else {"status": self.status}
        if outcome["status"] == OVER:
            self.refused_at.append(sent_at)
        if outcome["status"] == 200:
            question.revision = str(outcome["rev"])
            self.saved.append(event)
            self.descriptions[event] = f"{self.attempt}, question {number + 1}: {question.answer}"

    def change_an_answer(self) -> None:
        assert self.page
        self.answer(self.rng.choice([n for n, one in enumerate(self.page.questions) if one.fields]))

    def hand_in(self) -> bool:
        """Whether the page that came back has a receipt."""
        assert self.page
        fields = {"submit_key": self.page.submit_key, "do": "submit", "sure": "1"}
        fields |= {f"q{n}-rev": one.revision for n, one in enumerate(self.page.questions, 1)}
        for question in self.page.questions:
            fields |= question.answer
        for _ in range(self.sends):
            self.receipt_page = self.send_answers("hand in", "submit/", fields)
        return b"receipt" in self.receipt_page.lower()

    def send_answers(self, what: str, route: str, fields: dict[str, str]) -> bytes:
        """Tries again as the page's script does. Each failure still counts as a failed visit."""
        body = self.visit(what, "POST", self.attempt + route, fields, JSON)
        for pause_s in RETRY_PAUSES_S:
            if self.status < 500 and self.status not in (NO_ANSWER, RATE_LIMITED):
                break
            time.sleep(pause_s)
            body = self.visit(what, "POST", self.attempt + route, fields, JSON)
        return body

    def wait_for_results(self) -> None:
        """Follows a receipt that polls until the marks are there."""
        page = self.receipt_page
        for _ in range(POLLS_MAX):
            if not (poll := POLL.search(page)):
                return
            time.sleep(int(poll[2]) / 1000)
            page = self.visit("wait for the marks", "GET", poll[1].decode()) or page
            if not POLL.search(page):
                page = self.visit("see the results", "GET", self.attempt)


def chosen(question: Question, rng: random.Random) -> dict[str, str]:
    """An answer that the question's type can read; whether it is right is nobody's concern here."""
    places = [name for name in question.fields if "-place-" in name]
    order = rng.sample(range(1, len(places) + 1), len(places))
    found = {name: str(place) for name, place in zip(places, order, strict=True)}
    for name, choices in question.fields.items():
        if name.endswith("-moves"):
            # Sorted, because "B A" is no change from "A B" in a puzzle whose moves have no order.
            found[name] = " ".join(sorted(rng.sample("ABCDEF", 2)))
        found.setdefault(name, rng.choice(choices) if choices else str(rng.randint(1, 9)))
    return found


def words(body: bytes) -> str:
    """What an error page says, short."""
    text = body.decode(errors="replace")
    main = re.search(r"<h1[^>]*>(.*?)</h1>", text, re.DOTALL)
    return " ".join(re.sub(r"<[^>]+>", " ", main[1] if main else text).split())[:120]


def summed(
    visits: list[Visit], percentiles: Callable[[list[float]], dict[str, float]]
) -> dict[str, object]:
    """For each kind of visit how long it took and what went wrong."""
    found: dict[str, object] = {}
    for what in dict.fromkeys(one.what for one in visits):
        own = [one for one in visits if one.what == what]
        failures = Counter(f"{one.status}: {one.said}" for one in own if one.failed)
        found[what] = {
            "n": len(own),
            "ms": percentiles([one.ms for one in own]),
            "failed": sum(failures.values()),
        } | ({"failures": dict(failures.most_common(3))} if failures else {})
    return found
