"""A class at work: each student plays a lab, reads, answers a quiz, hands in and begins anew, and
tries again what got no answer.

What the site said that it has is written down, to be compared with what it really has.
"""

import asyncio
import re
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import cycle
from typing import Any

from academy.operations.bench.enrolment import PASSWORD, QUIZ
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.student import AttemptPage, Question, Student, Visit, chosen
from academy.operations.drill.site import Site
from academy.operations.launch.errors import LaunchError

LAB = "raft"
LESSON_PAGE = "/lessons/8.5/page/election/"
READING = (LESSON_PAGE, "/", "/search/?q=leader")
# A class of this size works much faster than people do, so that every failure meets requests.
# A larger class takes longer over each step, and asks for as many pages a second.
HURRIED_MAX = 25
ACT_EVERY_S, ACT_EVERY_S_MAX = 3, 10
BEGIN_S = 120
AGAIN_S = 0.5  # after a request that got no answer
LOOK_S = 0.1
SECRET_ADDRESSES = ("/accounts/link/{}/", "/shared/{}/", "/classes/invited/{}/")
RECEIPT = re.compile(r"Receipt ([0-9A-Z]{4}(?:-[0-9A-Z]{4}){2})")


class Pupil(Student):
    """A student who never gives up."""

    def __init__(self, address: str, visits: list[Visit], number: int, slowness: float) -> None:
        super().__init__(address, visits, number)
        self.slowness = slowness
        self.name = f"student-{number}"
        self.player: Player | None = None
        # what was answered last, by question: saying the same again is no event
        self.last: dict[str, dict[str, str]] = {}
        self.answers: list[str] = []  # ids of answers that the site said it keeps
        self.receipts: list[str] = []

    def until_done[T](self, act: Callable[[], T], stopped: Callable[[], bool]) -> T | None:
        while not stopped():
            if done := act():
                return done
            time.sleep(AGAIN_S * self.slowness)
        return None

    def think(self) -> None:
        time.sleep(self.rng.uniform(0.2, 1) * self.slowness)

    def another(self, question: Question) -> dict[str, str]:
        for _ in range(20):
            fields = chosen(question, self.rng)
            if fields != self.last.get(question.url):
                break
        self.last[question.url] = fields
        return fields

    def work(self, school_class: int, stopped: Callable[[], bool]) -> None:
        """One attempt, from its beginning to its receipt."""
        if (
            not self.until_done(lambda: self.begin_quiz(QUIZ, school_class), stopped)
            or self.page is None
        ):
            return
        questions = self.page.questions
        if self.slowness > 1:  # else the drill would be over before anybody hands in
            questions = questions[: self.rng.randint(1, len(questions))]
        for number, question in enumerate(questions, 1):
            if stopped():
                return
            event = str(uuid.uuid4())
            sent = self.another(question) | {f"q{number}-rev": question.revision, "event": event}
            save = partial(self.visit, "save an answer", "POST", question.url, sent)
            if self.until_done(save, stopped):
                question.revision = str(int(question.revision) + 1)
                self.answers.append(event)
            self.visit("read", "GET", self.rng.choice(READING))
            self.think()
        self.until_done(lambda: self.receipt(self.page), stopped)

    def receipt(self, page: AttemptPage | None) -> bool:
        assert page
        fields = {"submit_key": page.submit_key, "do": "submit", "sure": "1"}
        fields |= {f"q{n}-rev": one.revision for n, one in enumerate(page.questions, 1)}
        found = RECEIPT.search(
            self.visit("hand in", "POST", f"{self.attempt}submit/", fields).decode()
        )
        if found:
            self.receipts.append(found[1])
        return bool(found)


class School:
    def __init__(self, site: Site, students: int) -> None:
        self.site, self.seen = site, Seen()
        self.visits: list[Visit] = []
        slowness = max(1, students / HURRIED_MAX)
        self.act_every_s = min(ACT_EVERY_S * slowness, ACT_EVERY_S_MAX)
        self.pupils = [Pupil(site.address, self.visits, n, slowness) for n in range(students)]
        self.threads = ThreadPoolExecutor(max_workers=students + 2)
        self.tasks: list[asyncio.Future[Any]] = []
        self.is_over = False
        self.school_class = 0
        self.token = uuid.uuid4().hex

    def stopped(self) -> bool:
        return self.is_over

    async def do[T](self, act: Callable[..., T], *given: Any) -> T:
        return await asyncio.get_running_loop().run_in_executor(self.threads, act, *given)

    async def begin(self) -> None:
        """Returns when everybody's lab plays. Then the quiz begins."""
        self.school_class = await self.site.run(
            "academy.operations.drill.enrol", {"students": len(self.pupils)}
        )
        began = [asyncio.Event() for _ in self.pupils]
        for pupil, event in zip(self.pupils, began, strict=True):
            self.tasks.append(asyncio.ensure_future(self.attend(pupil, event)))
            await asyncio.sleep(0.1)
        try:
            await asyncio.wait_for(asyncio.gather(*(event.wait() for event in began)), BEGIN_S)
        except TimeoutError:
            playing = sum(event.is_set() for event in began)
            raise LaunchError(
                f"After {BEGIN_S} s, only {playing} of {len(began)} students have a lab that "
                "plays. Try a smaller class on this machine."
            ) from None
        self.tasks += [asyncio.create_task(self.do(self.take_quizzes, one)) for one in self.pupils]
        self.tasks.append(asyncio.gather(self.do(self.watch_pages), self.do(self.follow_links)))

    async def attend(self, pupil: Pupil, began: asyncio.Event) -> None:
        await self.do(pupil.until_done, lambda: pupil.log_in(pupil.name, PASSWORD), self.stopped)
        found: str | None = await self.do(
            pupil.until_done, lambda: pupil.begin_lab(LAB), self.stopped
        )
        pupil.lab = found or ""
        url, headers = (
            self.site.address.replace("http", "ws", 1) + pupil.lab,
            {"Cookie": pupil.cookie_header()},
        )
        pupil.player = Player(
            url, headers, self.site.address, self.seen, 1.0, self.act_every_s, returns=True
        )
        await pupil.player.play(float("inf"), began)

    def take_quizzes(self, pupil: Pupil) -> None:
        pupil.think()
        while not self.is_over:
            pupil.work(self.school_class, self.stopped)

    def watch_pages(self) -> None:
        """Somebody who asks for a page again and again, as long as it takes."""
        visitor = Student(self.site.address, self.visits, -1)
        while not self.is_over:
            visitor.visit("watch", "GET", LESSON_PAGE)
            time.sleep(LOOK_S)

    def follow_links(self) -> None:
        """Somebody who opens addresses with a secret in them, also while the site is in trouble.
        The site does not know this secret, so its refusals are not counted as errors.
        """
        visitor, addresses = Student(self.site.address, [], -2), cycle(SECRET_ADDRESSES)
        while not self.is_over:
            visitor.visit("follow a link", "GET", next(addresses).format(self.token))
            time.sleep(AGAIN_S)

    def look_out(self) -> float:
        """The moment from which on it is measured; everybody acts in their lab now."""
        now = time.monotonic()
        for pupil in self.pupils:
            assert pupil.player
            pupil.player.next_command = now
        return now

    async def back(self, at: float, seconds: float) -> tuple[float | None, float | None]:
        """Seconds from `at` until pages are served, and until every student's lab answers. None:
        not in time.
        """
        pages = labs = None
        while time.monotonic() < at + seconds and (pages is None or labs is None):
            await asyncio.sleep(LOOK_S)
            pages, labs = self.pages_back(at), self.labs_back(at)
        return pages, labs

    def pages_back(self, at: float) -> float | None:
        watched = [
            one for one in self.visits if one.what == "watch" and one.at + one.ms / 1000 >= at
        ]
        failed = max((n for n, one in enumerate(watched) if one.failed), default=-1)
        after = [one for one in watched[failed + 1 :] if one.at >= at]
        return round(after[0].at + after[0].ms / 1000 - at, 1) if after else None

    def labs_back(self, at: float) -> float | None:
        """Of the slowest student."""
        first = [
            min((came for _, came in pupil.player.answered if came >= at), default=None)
            for pupil in self.pupils
            if pupil.player
        ]
        return (
            None if None in first else round(max(one for one in first if one is not None) - at, 1)
        )

    def errors_since(self, at: float) -> int:
        """Pages that said that something is wrong; one that never came is none."""
        return sum(one.status >= 400 for one in self.visits if one.at >= at)

    def pages_failed_since(self, at: float) -> int:
        return sum(
            one.failed for one in self.visits if one.at >= at and one.what in ("watch", "read")
        )

    async def end(self) -> None:
        self.is_over = True
        for task in self.tasks[:-1]:
            task.cancel()
        await asyncio.gather(*self.tasks, return_exceptions=True)
        await asyncio.to_thread(self.threads.shutdown)

    def secrets(self) -> list[str]:
        """What no log may hold."""
        return [
            PASSWORD,
            self.token,
            *(pupil.cookies["sessionid"] for pupil in self.pupils if "sessionid" in pupil.cookies),
        ]

    def told(self) -> dict[str, Any]:
        """What the site said it has, as plain data."""
        players = [(pupil.lab.split("/")[3], pupil.player) for pupil in self.pupils if pupil.player]
        return {
            "commands": {run: player.accepted for run, player in players},
            "digests": {
                run: [[*key, digest] for key, digest in player.digests.items()]
                for run, player in players
            },
            "answers": [event for pupil in self.pupils for event in pupil.answers],
            "receipts": [code for pupil in self.pupils for code in pupil.receipts],
        }
