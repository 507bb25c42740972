"""A class at the end of its term, on a running site. Prints JSON; called by
`academy.operations.bench.main`.

Everybody logs in and answers an exam of 20 variants, or a lesson's quiz, while the instructor
watches Live and sends notices and extra time. In the end, everybody opens their results. There are
three scenarios:

- `deadline`: students read a lesson and begin a lab on their way to the exam. Everybody changes an
  answer and hands in during its last minute, while half of the class plays. Then they read again.
  The instructor also keeps loading the gradebook;
- `rush`: half of the class plays, and the other half hands in within a second;
- `paced`: the class logs in first, and then begins in a room within ten seconds. After the last
  answer, the pages just stay open for a while. Everybody hands in during the last minute.

Nobody presses a button twice, and a run fails if a student gets no receipt. Behind nginx, the web
processes are restarted in turn once half of the class is halfway through its questions.
"""

import asyncio
import json
import math
import os
import random
import sys
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import django

from academy.operations.bench import answers, nginx
from academy.operations.bench.announcements import Announcer
from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.enrolment import (
    PASSWORD,
    close_quiz_in,
    find_live_path,
    instructor_cookie,
    move_to_room,
    release_results,
    set_paper,
    wait_for_papers,
)
from academy.operations.bench.ledger import Ledger
from academy.operations.bench.open_page import CALM_S, OpenPage
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.stream import FRAME_MS, all_answered, percentiles
from academy.operations.bench.student import Student, Visit, summed
from academy.operations.bench.usage import Usage
from labs.live.capacity import list_cores

LESSON = "8.5"
LOOK_S = 10  # how long each looks at the lab before turning to the quiz
THINK_S = (2, 8)  # about each question
SETTLE_S = 5
RUSH_S = 1  # within which those who hand in do so
MEASURED_S = 5  # at least, of the labs of those who play
OPENING_S = 10  # in which those who play open their labs again
SPARE_S = 2  # the last student turns to the quiz so long before it closes
REPEATING = 10  # one student in so many sends everything twice, as after a lost reply
GRADEBOOK_S = 3  # between two looks of the instructor
LIVE_S = 5  # as the page refreshes itself
LOGIN_S, PACED_LOGIN_S, BEGIN_S = 20, 120, 10  # within which the whole class does so
OPEN_S = CALM_S  # for which the pages of a paced class just stay open
RESULTS_PER_S = 15  # students who open them after the release
MARKED_S = 600  # at most, until all have their marks


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    from academy.operations.bench.term.building import build_class

    # Each thread that waits for the interpreter wakes so often. With the usual 5 ms, a thousand of
    # them would spend a whole core on that.
    sys.setswitchinterval(1)
    school_class = build_class(options["students"])
    classroom = Classroom(options, school_class.pk, set_paper(school_class, options["paper"]))
    end_of_term = answers.find_end_of_log()
    dealing = Usage(options["processes"])
    wait_for_papers()
    ahead = {"dealing_ahead_cpu_s": dealing.count_seconds()["total"]}
    result = asyncio.run(classroom.measure()) | ahead
    saved = {id: one.descriptions[id] for one in classroom.people for id in one.saved}
    result["answers"] = found = answers.audit(list(saved), set(classroom.handed_in), end_of_term)
    found["losses"] = [f"{saved[id]} {fate}" for id, fate in found["losses"].items()]
    result["server_errors"] = Counter(one.what for one in classroom.visits if one.status == 500)
    refused = [at for one in classroom.people for at in one.refused_at]
    found["refused_in_time"] = sum(at < classroom.closes_at for at in refused)
    result["busy_replies"] = sum(one.busy for one in (*classroom.people, classroom.instructor))
    print(json.dumps(result, indent=2))
    return int(has_failed(result))


def has_failed(result: dict[str, Any]) -> bool:
    if result.get("server_errors") or result.get("change_to_open_page", {}).get("missed"):
        return True
    if result["receipts"] < result["handing_in"] or any(
        restart["back_s"] is None for restart in result.get("restarts", {}).values()
    ):
        return True
    return any(result["answers"][count] for count in ("lost", "doubled", "refused_in_time"))


class Classroom:
    def __init__(self, options: dict[str, Any], school_class: int, quiz: str) -> None:
        self.options, self.school_class, self.quiz = options, school_class, quiz
        self.rush = options["scenario"] == "rush"
        self.is_paced = options["scenario"] == "paced"
        self.reads = options["scenario"] == "deadline"
        self.ledger, self.live_path = Ledger(), find_live_path()
        self.code = move_to_room() if self.is_paced else ""
        self.clocks: dict[Student, asyncio.Task[None]] = {}
        self.visits: list[Visit] = []
        self.seen = Seen()
        self.web_ports: dict[str, int] = options.get("web_ports", {})  # only behind nginx
        *self.people, self.instructor = (
            BrowsingStudent(options["address"], self.visits, n, self.ledger)
            for n in range(options["students"] + 1)
        )
        for student in [] if self.rush else self.people[::REPEATING]:
            student.sends = 2
        self.instructor.cookies["sessionid"] = instructor_cookie().partition("=")[2]
        self.threads = ThreadPoolExecutor(max_workers=2 * options["students"] + 2)
        self.database = ThreadPoolExecutor(max_workers=1)  # each thread would keep a connection
        self.handed_in: list[str] = []  # ids of attempts whose receipt was shown
        self.logged_in = self.last_receipt = 0.0  # when the last of them was
        self.closes_at = math.inf
        self.halfway = 0  # students who have answered half of their questions
        self.announcer = Announcer(
            instructor=self.instructor, live_path=self.live_path, do=self.do, database=self.database
        )

    async def do[T](self, act: Callable[..., T], *given: Any) -> T:
        """In a thread of one's own: students wait for the site, never for each other."""
        return await asyncio.wrap_future(self.threads.submit(act, *given))

    async def measure(self) -> dict[str, Any]:
        usage = Usage(self.options["processes"])
        await self.do(self.instructor.visit, "open Live", "GET", self.live_path)
        watching = asyncio.create_task(self.watch_class())
        result = {"students": len(self.people), "scenario": self.options["scenario"]}
        result["paper"] = self.options["paper"]
        arrival = asyncio.create_task(self.arrival())
        announcing = asyncio.create_task(self.announce(arrival))
        if self.web_ports:
            result["restarts"] = await self.restart_webs(arrival)
        result |= await arrival
        await announcing
        if self.is_paced:
            watching.cancel()
            result["open_pages_cpu_s_per_minute"] = await self.leave_open()
            watching = asyncio.create_task(self.watch_class())
        players = await self.open_labs(self.people[len(self.people) // 2 :])
        result |= await self.handing_in()
        result |= usage.report()
        for task in (watching, *self.clocks.values()):
            task.cancel()
        result |= await self.close_labs(players)
        return result | {
            "change_to_open_page": self.announcer.summarise(),
            "marked_after_last_receipt_s": await self.marked,
            "results": await self.see_results(),
            "cpu_s": usage.count_seconds(),
            "requests": self.ledger.summarise(),
            "cores": len(list_cores()),
            "load_average": round(os.getloadavg()[0], 2),
        }

    async def wait_for_half(self, count: Callable[[], int], arrival: asyncio.Task[Any]) -> None:
        while count() < len(self.people) / 2 and not arrival.done():
            await asyncio.wait([arrival], timeout=0.5)

    async def announce(self, arrival: asyncio.Task[Any]) -> None:
        moments = {"while the class begins": lambda: len(self.clocks)}
        if not self.web_ports:  # or a restart could cut the instructor's request off
            moments["while the class answers"] = lambda: self.halfway
        for moment, count in moments.items():
            await self.wait_for_half(count, arrival)
            await self.announcer.send_notice(moment)
            if self.options["paper"] == "exam":  # the quiz has no time limit
                await self.announcer.add_time(moment)

    async def send_last_notice(self) -> None:
        await asyncio.sleep(0 if self.rush else self.options["last"] * 2 / 3)
        await self.announcer.send_notice("while the class hands in")

    async def restart_webs(self, arrival: asyncio.Task[Any]) -> dict[str, Any]:
        await self.wait_for_half(lambda: self.halfway, arrival)
        restarts = {}
        for name, port in self.web_ports.items():
            before, pid = self.count_saved(), self.options["processes"][name]
            restarts[name] = {
                "back_s": await asyncio.to_thread(nginx.restart_web, pid, port),
                "saved_before": before,
                "saved_meanwhile": self.count_saved() - before,
            }
            await asyncio.sleep(nginx.REJOIN_S)
        return restarts

    def count_saved(self) -> int:
        return sum(len(student.saved) for student in self.people)

    async def watch_class(self) -> None:
        tabs = [("Live", f"{self.live_path}rows/", LIVE_S)]
        if self.reads:
            tabs.append(("gradebook", f"/classes/{self.school_class}/gradebook/", GRADEBOOK_S))
        await asyncio.gather(*(self.keep_loading(*tab) for tab in tabs))

    async def keep_loading(self, what: str, path: str, pause_s: float) -> None:
        tab = self.instructor.open_background()
        while True:
            await self.do(tab.visit, what, "GET", path)
            await asyncio.sleep(pause_s)

    async def leave_open(self) -> dict[str, float]:
        usage = Usage(self.options["processes"])
        await asyncio.sleep(OPEN_S)
        return {name: round(60 * s / OPEN_S, 1) for name, s in usage.count_seconds().items()}

    async def arrival(self) -> dict[str, Any]:
        began = self.logged_in = time.monotonic()
        everybody = asyncio.Barrier(len(self.people))
        await asyncio.gather(*(self.arrive(n, everybody) for n in range(len(self.people))))
        return {
            "all_logged_in_s": round(self.logged_in - began, 1),
            "all_answered_s": round(time.monotonic() - began, 1),
            "arrival": summed(list(self.visits), percentiles),
        }

    async def arrive(self, n: int, everybody: asyncio.Barrier) -> None:
        student, within_s = self.people[n], self.options["within"]
        if within_s is None:
            within_s = PACED_LOGIN_S if self.is_paced else LOGIN_S
        await asyncio.sleep(student.rng.uniform(0, within_s))
        await self.do(student.log_in, f"student-{n}", PASSWORD)
        self.logged_in = time.monotonic()
        if not self.is_paced:
            await self.read(student)
            student.lab = await self.do(student.begin_lab, self.options["lab"])
        if student.lab:
            await self.look_at_lab(student)
        await self.do(student.visit, "start page", "GET", f"/quizzes/{self.quiz}/")
        if self.is_paced:
            await everybody.wait()
            await asyncio.sleep(student.rng.uniform(0, BEGIN_S))
        await self.write(student)

    async def write(self, student: BrowsingStudent) -> None:
        if await self.do(student.begin_quiz, self.quiz, self.school_class, self.code):
            assert student.page
            page = self.announcer.pages[student] = OpenPage(student, self.do)
            self.clocks[student] = asyncio.create_task(page.follow_clock())
            for number in range(len(student.page.questions)):
                await asyncio.sleep(random.uniform(*THINK_S))  # noqa: S311
                await self.do(student.answer, number)
                self.halfway += number + 1 == len(student.page.questions) // 2

    def player(self, student: Student) -> Player:
        address = self.options["address"]
        url = address.replace("http", "ws", 1) + student.lab
        headers = {"Cookie": student.cookie_header()}
        return Player(
            url, headers, address, self.seen, self.options["speed"], self.options["every"]
        )

    async def look_at_lab(self, student: Student) -> None:
        at, began = time.monotonic(), asyncio.Event()
        player = self.player(student)
        player.returns = bool(self.web_ports)  # a restart closes its socket
        looking = asyncio.create_task(player.play(at + LOOK_S, began))
        try:
            await asyncio.wait_for(began.wait(), LOOK_S)
            said = ""
        except TimeoutError:
            said = "none came"
        ms = (time.monotonic() - at) * 1000
        (error,) = await asyncio.gather(looking, return_exceptions=True)
        said = repr(error) if error else said
        what, status = "the first chunk of a lab", 0 if said else 200
        self.visits.append(Visit(what=what, at=at, ms=ms, status=status, said=said))

    async def open_labs(self, students: list[BrowsingStudent]) -> dict[Player, asyncio.Task[None]]:
        players = {}
        for player in (self.player(one) for one in students if one.lab):
            players[player] = asyncio.create_task(player.play(math.inf, asyncio.Event()))
            await asyncio.sleep(OPENING_S / len(students))
        await all_answered(players)
        await asyncio.sleep(SETTLE_S)
        return players

    async def close_labs(self, players: dict[Player, asyncio.Task[None]]) -> dict[str, Any]:
        for player, task in players.items():
            player.settle()
            task.cancel()
        ends = await asyncio.gather(*players.values(), return_exceptions=True)
        return {
            "playing": sum(one.index > 0 for one in players),
            "lab_command_to_accepted_ms": percentiles(self.seen.accepted),
            "lab_command_to_changed_chunk_ms": percentiles(self.seen.changed),
            "lab_underruns": sum(stall > FRAME_MS for stall in self.seen.stalls),
            "lab_refusals": sorted(set(self.seen.refused))[:3],
            "failed_players": [repr(one)[:120] for one in ends if isinstance(one, Exception)][:3],
        }

    async def handing_in(self) -> dict[str, Any]:
        students = self.people[: len(self.people) // 2] if self.rush else self.people
        if not self.rush:
            self.closes_at = time.monotonic() + self.options["last"]
            await asyncio.wrap_future(self.database.submit(close_quiz_in, self.options["last"]))
        earlier = len(self.visits)
        usage, self.seen.counting = Usage(self.options["processes"]), True
        began = self.last_receipt = time.monotonic()
        finishing = (self.finish(one) for one in students if one.page and one.page.questions)
        notice = asyncio.create_task(self.send_last_notice())
        readings = await asyncio.gather(*finishing)
        self.marked = asyncio.create_task(self.marking())
        await asyncio.gather(
            asyncio.sleep(began + MEASURED_S - time.monotonic()), notice, *readings
        )
        self.seen.counting = False
        return {
            "handing_in": len(students),
            "receipts": len(self.handed_in),
            "all_receipts_s": round(self.last_receipt - began, 1),
            "hand_in": summed(self.visits[earlier:], percentiles),
            "cores_used_handing_in": usage.report()["cores_used"],
        }

    async def finish(self, student: Student) -> asyncio.Task[None]:
        """Returns after the hand-in, while the student goes on to read."""
        if self.rush:
            await asyncio.sleep(student.rng.uniform(0, RUSH_S))
        else:
            last_s = self.options["last"] - SPARE_S
            await asyncio.sleep(student.rng.triangular(0, last_s, last_s))  # most come late
            await self.do(student.change_an_answer)
        self.announcer.pages[student].closed_at = time.monotonic()
        if await self.do(student.hand_in):
            self.handed_in.append(student.attempt.split("/")[-2])
            self.last_receipt = time.monotonic()
        self.clocks[student].cancel()
        return asyncio.create_task(self.leave(student))

    async def leave(self, student: Student) -> None:
        await self.do(student.wait_for_results)
        await self.read(student)

    async def read(self, student: Student) -> None:
        if self.reads:
            await self.do(student.read, LESSON)

    async def see_results(self) -> dict[str, object]:
        async def look(student: Student) -> None:
            await asyncio.sleep(student.rng.uniform(0, len(self.people) / RESULTS_PER_S))
            await self.do(student.visit, "see the results", "GET", student.attempt)

        earlier = len(self.visits)
        if await asyncio.wrap_future(self.database.submit(release_results)):
            await asyncio.gather(
                *(look(student) for student in self.people if student.receipt_page)
            )
        return summed(self.visits[earlier:], percentiles)

    async def marking(self) -> float | None:
        """None where the marks did not come."""
        for _ in range(MARKED_S):
            asked = self.database.submit(answers.unmarked, self.handed_in)
            if not await asyncio.wrap_future(asked):
                return round(time.monotonic() - self.last_receipt, 1)
            await asyncio.sleep(1)
        return None


if __name__ == "__main__":
    sys.exit(main())
