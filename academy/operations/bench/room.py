"""A computer room, in which each student tests a program or a design at regular intervals. Prints
JSON; called by `academy.operations.bench.main`.

The students make the requests of their pages. A designer also watches the chapter's scenario while
the judge works, and asks for the limits of a design that has passed. A wait lasts from the click
until the page has the whole verdict, with the story of a failed program. Nobody tests again before
that, so an overloaded site gets fewer tries.
"""

import asyncio
import json
import math
import re
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from html import unescape
from itertools import cycle
from typing import Any, NamedTuple

import django

from academy.operations.bench import enrolment, tries
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.stream import percentiles
from academy.operations.bench.student import Student, Visit
from academy.operations.bench.usage import Usage
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.exercises import registry
from labs.live.capacity import list_cores
from labs.studio import library

POLL = re.compile(r'data-open.*?hx-get="([^"]+)".*?hx-trigger="every (\d+)(m?s)"', re.DOTALL)
STORY = re.compile(r'data-player="([^"]+)"')
OUTCOME = re.compile(r'data-outcome="(holds|violated)"')
MARK = re.compile(r'"mark_percent": (\d+)')
PASSED, FAILED, NO_VERDICT = "passed", "failed", "no verdict"
WAIT_S_MAX = 900
READY_S_MAX = 120


class Try(NamedTuple):
    task: str
    outcome: str
    wait_s: float


class Tester(Student):
    """A student who works on one task."""

    def __init__(self, address: str, visits: list[Visit], number: int, task: str) -> None:
        from academy.accounts.models import User

        super().__init__(address, visits, number)
        self.task, self.user = task, User.objects.get(username=f"student-{number}")
        self.cookies["sessionid"] = enrolment.make_cookie(self.user).partition("=")[2]

    def follow(self, page: str) -> str:
        """Polls as the page says, until that has the verdict."""
        until = time.monotonic() + WAIT_S_MAX
        while (poll := POLL.search(page)) and time.monotonic() < until:
            time.sleep(int(poll[2]) / (1000 if poll[3] == "ms" else 1))
            page = self.fetch("poll", poll[1]) or page
        return page

    def fetch(self, what: str, path: str) -> str:
        return self.visit(what, "GET", path, more={"HX-Request": "true"}).decode()


class Programmer(Tester):
    def __init__(self, address: str, visits: list[Visit], number: int, task: str) -> None:
        super().__init__(address, visits, number, task)
        self.url, self.programs = f"/exercises/{task}/", tries.write_programs(task, number)

    def test(self) -> str:
        fields, script = {"source": next(self.programs), "run": ""}, {"X-Requested-With": "fetch"}
        answer = json.loads(self.visit("test", "POST", f"{self.url}save/", fields, script) or "{}")
        page = self.follow(self.fetch("poll", answer["result"])) if "result" in answer else ""
        if story := STORY.search(page):
            self.fetch("story", unescape(story[1]))
        outcome = OUTCOME.search(page.partition(">")[0])
        return NO_VERDICT if not outcome else PASSED if outcome[1] == "holds" else FAILED


class Designer(Tester):
    def __init__(self, address: str, visits: list[Visit], number: int, task: str) -> None:
        from academy.studio.chapters.designs import begin_chapter

        super().__init__(address, visits, number, task)
        brief, self.designs = library.briefs()[task], tries.draw_designs(task, number)
        self.url = begin_chapter(self.user, brief)[0].get_absolute_url()
        trouble = brief.chapter and brief.chapter.trouble
        self.scenario = next((one for one in brief.days if one.name == trouble), ORDINARY_DAY)
        self.revision: object = 0

    def edit(self) -> None:
        self.design = next(self.designs)
        sent = {"design": self.design, "revision": self.revision}
        self.revision = self.visit_json("save", f"{self.url}save/", sent).get("revision", 0)

    def begin_scenario(self) -> Player | None:
        sent = {"design": self.design, "scenario": self.scenario.name}
        if not (path := self.visit_json("play", f"{self.url}run/", sent).get("ws")):
            return None
        url, headers = self.address.replace("http", "ws", 1), {"Cookie": self.cookie_header()}
        return Player(url + path, headers, self.address, Seen(), speed=1, every_s=math.inf)

    def test(self) -> str:
        mark = MARK.search(self.follow(self.visit("test", "POST", f"{self.url}judge/").decode()))
        return NO_VERDICT if not mark else PASSED if mark[1] == "100" else FAILED


class Room:
    def __init__(self, students: list[Programmer | Designer], every_s: float, times: int) -> None:
        self.students, self.every_s, self.times = students, every_s, times
        self.threads = ThreadPoolExecutor(max_workers=2 * len(students))
        self.tries: list[Try] = []

    async def do[T](self, act: Callable[..., T], *given: Any) -> T:
        return await asyncio.wrap_future(self.threads.submit(act, *given))

    async def work(self) -> None:
        async with asyncio.TaskGroup() as self.tasks:
            for student in self.students:
                self.tasks.create_task(self.keep_testing(student))

    async def keep_testing(self, student: Programmer | Designer) -> None:
        """Once in each interval, at a random moment."""
        began = time.monotonic()
        for turn in range(self.times):
            due_at = began + (turn + student.rng.random()) * self.every_s
            await asyncio.sleep(due_at - time.monotonic())
            if isinstance(student, Designer):
                await self.do(student.edit)
                self.tasks.create_task(self.watch(student))
            asked_at = time.monotonic()
            outcome = await self.do(student.test)
            self.tries.append(Try(student.task, outcome, time.monotonic() - asked_at))
            if isinstance(student, Designer) and outcome == PASSED:
                await self.do(student.visit, "limits", "POST", f"{student.url}limits/")

    async def watch(self, student: Designer) -> None:
        if player := await self.do(student.begin_scenario):
            await player.play(time.monotonic() + student.scenario.seconds, asyncio.Event())


def summarise(some: list[Try]) -> dict[str, Any]:
    outcomes = [one.outcome for one in some]
    counts = {outcome: outcomes.count(outcome) for outcome in (PASSED, FAILED, NO_VERDICT)}
    return counts | {"wait_s": percentiles([one.wait_s for one in some])}


def wait_for_sandbox() -> None:
    from labs.live import sandbox_workers

    for _ in range(READY_S_MAX):
        if found := sandbox_workers.status():
            return
        time.sleep(1)
    sys.exit(f"Student code does not run here. {found.reason} {found.remedy}")


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    count, tasks = options["students"], options["tasks"] or tries.list_default_tasks()
    enrolment.enrol(count, takes_quiz=False)
    visits: list[Visit] = []
    students: list[Programmer | Designer] = []
    for number, task in zip(range(count), cycle(tasks)):
        kind = Programmer if task in registry.exercises() else Designer
        students.append(student := kind(options["address"], visits, number, task))
        student.visit("open", "GET", student.url)
    if any(isinstance(one, Programmer) for one in students):
        wait_for_sandbox()
    room, usage = Room(students, options["every"], options["times"]), Usage(options["processes"])
    asyncio.run(room.work())
    cpu_s, passed_s = usage.count_seconds(), time.monotonic() - usage.began
    programs = [one for one in room.tries if one.task in registry.exercises()]
    failed = [f"{one.what}: {one.status} {one.said}" for one in visits if one.failed]
    result = {
        "students": count,
        "cores": len(list_cores()),
        "seconds": round(passed_s),
        "all": summarise(room.tries),
        "programs": summarise(programs),
        "designs": summarise([one for one in room.tries if one not in programs]),
        "longest_wait_s": {
            one.task: round(one.wait_s, 1) for one in sorted(room.tries, key=lambda one: one.wait_s)
        },
        "cpu_s": cpu_s,
        "cpu_s_per_try": round(cpu_s["total"] / len(room.tries), 2),
        "failed_requests": failed[:3],
    }
    print(json.dumps(result, indent=2))
    return int(bool(failed) or any(one.outcome == NO_VERDICT for one in room.tries))


if __name__ == "__main__":
    sys.exit(main())
