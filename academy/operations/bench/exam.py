"""The CPU time of one student's exam of 45 minutes. Prints JSON; called by
`academy.operations.bench.main`.

The students take each step one after the other. A step's cost is the CPU time of the programs that
do its work, less what the web processes use in the same time on the idle site. The pages stay open
for a few minutes, and that cost is scaled to the whole exam. It covers only the web processes,
because the scaling would also multiply whatever the workers ask of the database meanwhile.

The idle site's cost varies, so it is measured in several periods. A step that does not stand out
from that noise is reported as such, and left out of the total.
"""

import asyncio
import json
import math
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import django

from academy.operations.bench import answers, enrolment, noise
from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.ledger import Ledger
from academy.operations.bench.open_page import OpenPage
from academy.operations.bench.student import Visit
from academy.operations.bench.usage import Usage

EXAM_S = 45 * 60
WARM_UP = 4  # students who fill the caches and are not counted
SERVERS, WORKERS = ("web", "postgresql", "redis"), ("worker-acts", "worker-background")
MARKED_S = 600  # at most, until all have their marks
OPEN_PAGE = "the open page"
IDLE_PERIODS = 9
TICK_S = 0.01  # in which the kernel counts CPU time


class Meter:
    def __init__(self, processes: dict[str, int]) -> None:
        self.processes = processes
        self.steps: list[tuple[str, dict[str, float], float, float]] = []

    @contextmanager
    def measure(
        self, step: str, weight: float, programs: Sequence[str] = SERVERS
    ) -> Iterator[None]:
        """`weight` turns the block's cost into that of one exam."""
        chosen = {
            name: pid for name, pid in self.processes.items() if name.startswith(tuple(programs))
        }
        usage = Usage(chosen)
        yield
        used_s = usage.count_seconds(digits=3)
        del used_s["total"]
        self.steps.append((step, used_s, time.monotonic() - usage.began, weight))

    def summarise(self) -> dict[str, int | str]:
        """Milliseconds by step. Those without a name are equal periods of the idle site."""
        idle = [
            (sum(used.values()), passed_s) for step, used, passed_s, _ in self.steps if not step
        ]
        idle_for_s = sum(passed_s for _, passed_s in idle)
        idle_cores = sum(used_s for used_s, _ in idle) / idle_for_s
        variance_per_s = statistics.variance(used_s for used_s, _ in idle) * len(idle) / idle_for_s
        costs_ms: dict[str, int | str] = {}
        for step, used, passed_s, weight in (one for one in self.steps if one[0]):
            cost_s = max(0, sum(used.values()) - idle_cores * passed_s)
            # The idle work varies during the step, and so does the estimate that is subtracted.
            error_s = math.sqrt(variance_per_s * passed_s * (1 + passed_s / idle_for_s))
            noise_s = max(noise.ERRORS * error_s, TICK_S)
            costs_ms[step] = noise.report_difference(
                1000 * weight * cost_s, 1000 * weight * noise_s
            )
        return costs_ms | {"in all": sum(ms for ms in costs_ms.values() if isinstance(ms, int))}


class Sitting:
    def __init__(self, students: list[BrowsingStudent], meter: Meter) -> None:
        self.students, self.meter = students, meter

    async def take_step(self, step: str, act: Callable[[BrowsingStudent], object]) -> None:
        with self.meter.measure(step, 1 / len(self.students)):
            for student in self.students:
                await asyncio.to_thread(act, student)

    async def write(self, names: list[str], quiz: str, school_class: int, open_s: float) -> None:
        name_of = dict(zip(self.students, names, strict=True))
        await self.take_step("log in", lambda one: one.log_in(name_of[one], enrolment.PASSWORD))
        await self.take_step(
            "start page", lambda one: one.visit("start page", "GET", f"/quizzes/{quiz}/")
        )
        clocks = []
        with self.meter.measure("begin", 1 / len(self.students)):
            for student in self.students:
                await asyncio.to_thread(student.begin_quiz, quiz, school_class)
                clocks.append(
                    asyncio.create_task(OpenPage(student, asyncio.to_thread).follow_clock())
                )
        await self.take_step("20 saves", answer_all)
        with self.meter.measure(OPEN_PAGE, EXAM_S / open_s / len(self.students), ["web"]):
            await asyncio.sleep(open_s)
        with self.meter.measure("hand in, with marking", 1 / len(self.students), SERVERS + WORKERS):
            for student, clock in zip(self.students, clocks, strict=True):
                await asyncio.to_thread(student.hand_in)
                clock.cancel()
            await asyncio.to_thread(self.wait_for_marks)

    def wait_for_marks(self) -> None:
        attempts = [student.attempt.split("/")[-2] for student in self.students]
        for _ in range(MARKED_S):
            if not answers.unmarked(attempts):
                return
            time.sleep(1)
        sys.exit(f"The attempts were not marked within {MARKED_S} s.")

    async def see_results(self) -> None:
        await self.take_step("results", lambda one: one.visit("results", "GET", one.attempt))


def answer_all(student: BrowsingStudent) -> None:
    for number in range(enrolment.EXAM_SIZE):
        student.answer(number)


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    count, open_s = options["students"] + WARM_UP, options["seconds"]
    school_class = enrolment.enrol(count, takes_quiz=False)
    quiz, meter = enrolment.set_exam(school_class), Meter(options["processes"])
    with meter.measure("dealing the paper", 1 / count, SERVERS + WORKERS):
        enrolment.wait_for_papers()
    visits: list[Visit] = []
    ledger = Ledger()
    students = [BrowsingStudent(options["address"], visits, n, ledger) for n in range(count)]
    names = [f"student-{n}" for n in range(count)]
    first, others = Sitting(students[:WARM_UP], Meter({})), Sitting(students[WARM_UP:], meter)
    asyncio.run(first.write(names[:WARM_UP], quiz, school_class, 1))
    ledger.costs.clear()
    asyncio.run(others.write(names[WARM_UP:], quiz, school_class, open_s))
    for _ in range(IDLE_PERIODS):
        with meter.measure("", 0, ["web"]):
            time.sleep(open_s / IDLE_PERIODS)
    enrolment.close_quiz_in(0)
    enrolment.release_results()
    for sitting in (first, others):
        asyncio.run(sitting.see_results())
    failed = [f"{one.what}: {one.status} {one.said}" for one in visits if one.failed]
    result: dict[str, Any] = {"students": options["students"], "cpu_ms": meter.summarise()}
    print(json.dumps(result | {"requests": ledger.summarise(), "failed": failed[:3]}, indent=2))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
