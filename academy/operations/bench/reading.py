"""A class that reads the Essentials route and follows its guides. Prints JSON; called by
`academy.operations.bench.main`.

Each student begins on a random page and spends the minutes on it that the site announces. A figure
plays while its guide is followed. Its socket then stays open until the page is turned.
"""

import asyncio
import json
import math
import os
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

import django
import uvloop

from academy.operations.bench.enrolment import enrol, make_cookie
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.stream import FRAME_MS, percentiles
from academy.operations.bench.student import Student, Visit, summed
from academy.operations.bench.usage import Usage
from labs.live.capacity import list_cores

if TYPE_CHECKING:
    from academy.operations.bench.reading_plan import Guide, Move, Page

STEP_S = (10, 30)  # to read a guide's step, to act and to watch
THREADS_MAX = 200  # requests that are under way at once


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    from django.contrib.auth import get_user_model

    from academy.operations.bench.reading_plan import list_pages

    school_class = enrol(options["students"])
    users = get_user_model().objects.filter(memberships__school_class=school_class)
    cookies = [make_cookie(user) for user in users.filter(username__startswith="student-")]
    result = uvloop.run(Reading(options, list_pages()).measure(cookies))
    print(json.dumps(result, indent=2))
    return 1 if result["failed_readers"] else 0


class FigurePlayer(Player):
    """Acts only when it is told to, and stands still once its figure is out of sight."""

    move: Move

    def __init__(self, student: Student, path: str, seen: Seen, speed: float) -> None:
        url = student.address.replace("http", "ws", 1) + path
        super().__init__(url, {"Cookie": student.cookie_header()}, student.address, seen, speed, 1)
        self.every_s = self.acts_at = math.inf
        self.is_in_sight, self.was_queued = True, False
        self.queued_s, self.queued_since = 0.0, math.inf

    def perform(self, move: Move) -> None:
        self.move, self.next_command = move, time.monotonic()

    def choose_action(self) -> tuple[str, dict[str, Any]]:
        return self.move.action, self.move.args

    def look(self) -> None:
        self.was_queued |= self.queued
        if self.is_in_sight:
            self.time_queue()
            super().look()

    def time_queue(self) -> None:
        now = time.monotonic()
        self.queued_s += max(now - self.queued_since, 0)
        self.queued_since = now if self.queued else math.inf

    def advance(self, now: float) -> None:
        if self.is_in_sight:
            super().advance(now)

    def scroll_away(self) -> None:
        self.settle()
        self.time_queue()
        self.is_in_sight = False


class Reading:
    def __init__(self, options: dict[str, Any], pages: list[Page]) -> None:
        self.options, self.pages = options, pages
        self.visits: list[Visit] = []
        self.seen = Seen()
        self.players: list[FigurePlayer] = []
        self.early_runs = 0  # begun while the class arrived
        self.threads = ThreadPoolExecutor(THREADS_MAX)

    async def measure(self, cookies: list[str]) -> dict[str, Any]:
        readers = [asyncio.create_task(self.read(n, one)) for n, one in enumerate(cookies)]
        await asyncio.sleep(self.options["within"])
        self.visits.clear()
        self.early_runs = len(self.players)
        usage = await asyncio.to_thread(Usage, self.options["processes"])
        self.seen.counting = True
        await asyncio.sleep(self.options["seconds"])
        playing = [one for one in self.players if one.is_in_sight]
        for player in playing:
            player.scroll_away()
        failures = [repr(task.exception())[:120] for task in readers if task.done()]
        result = self.report(len(readers), len(playing), failures) | usage.report()
        for task in readers:
            task.cancel()
        await asyncio.gather(*readers, return_exceptions=True)
        site_cores = result["cores_used"]["total"] - result["cores_used"]["players"]
        return result | {"processor_ms_per_student_s": round(site_cores * 1000 / len(readers), 2)}

    def report(self, students: int, playing: int, failures: list[str]) -> dict[str, Any]:
        later = self.players[self.early_runs :]
        return {
            "students": students,
            "runs": len(self.players),
            "runs_queued": sum(one.was_queued for one in self.players),
            "runs_after_arrival": len(later),
            "runs_queued_after_arrival": sum(one.was_queued for one in later),
            "queue_wait_ms": percentiles([one.queued_s * 1000 for one in later]),
            "playing_at_the_end": playing,
            "commands": len(self.seen.changed),
            "command_to_changed_chunk_ms": percentiles(self.seen.changed),
            "underruns": sum(stall > FRAME_MS for stall in self.seen.stalls),
            "refused": len(self.seen.refused),
            "refusals": sorted(set(self.seen.refused))[:3],
            "requests": summed(list(self.visits), percentiles),
            "failed_readers": len(failures),
            "failures": sorted(set(failures))[:3],
            "cores": len(list_cores()),
            "load_average": round(os.getloadavg()[0], 2),
        }

    async def do[T](self, act: Callable[..., T], *given: Any) -> T:
        return await asyncio.wrap_future(self.threads.submit(act, *given))

    async def read(self, number: int, cookie: str) -> None:
        student = Student(self.options["address"], self.visits, number)
        student.cookies["sessionid"] = cookie.partition("=")[2]
        await asyncio.sleep(student.rng.uniform(0, self.options["within"]))
        at = student.rng.randrange(len(self.pages))
        begun = student.rng.random()  # so that the class is not in step
        while True:
            await self.read_page(student, self.pages[at % len(self.pages)], begun)
            at, begun = at + 1, 0

    async def read_page(self, student: Student, page: Page, begun: float) -> None:
        """`begun` is the share of the page that the student has behind them."""
        await self.do(student.visit, "read a lesson", "GET", page.url)
        guided_s = sum(len(one.moves) for one in page.guides) * sum(STEP_S) / 2
        parts: list[Guide | str] = [*page.sections, *page.guides]
        student.rng.shuffle(parts)
        section_s = max(page.seconds - guided_s, STEP_S[0]) / max(len(page.sections), 1)
        sockets: list[asyncio.Task[None]] = []
        try:
            for part in parts[int(begun * len(parts)) :]:
                if isinstance(part, str):
                    await asyncio.sleep(section_s * (student.rng.random() if begun else 1))
                    done = {"sections": [part]}
                else:
                    await self.follow(student, part, sockets)
                    done = {"guides": [part.key]}
                begun, report = 0, {"lessons": {page.lesson: done}}
                await self.do(student.visit_json, "note what was read", "/progress/read/", report)
            for socket in filter(asyncio.Task.done, sockets):
                socket.cancelled() or socket.result()  # raises if the site dropped it
        finally:
            for socket in sockets:
                socket.cancel()

    async def follow(
        self, student: Student, guide: Guide, sockets: list[asyncio.Task[None]]
    ) -> None:
        player = None
        for move in guide.moves:
            if player is None or move.parameters is not None:
                if player is not None:
                    player.scroll_away()
                    sockets[-1].cancel()
                if (player := await self.begin_run(student, guide, move)) is None:
                    return
                sockets.append(asyncio.create_task(player.play(math.inf, asyncio.Event())))
            if move.action:
                player.perform(move)
            await asyncio.sleep(student.rng.uniform(*STEP_S))
        if player is not None:
            player.scroll_away()

    async def begin_run(self, student: Student, guide: Guide, move: Move) -> FigurePlayer | None:
        start = guide.start | {"parameters": guide.start["parameters"] | (move.parameters or {})}
        path, wants = f"/labs/{guide.lab}/runs/", {"Accept": "application/json"}
        made = await self.do(student.visit_json, "begin a lab", path, start, wants)
        if "ws" not in made:
            return None
        self.players.append(FigurePlayer(student, made["ws"], self.seen, guide.speed))
        return self.players[-1]


if __name__ == "__main__":
    sys.exit(main())
