"""Measures what each replacement for a part of Django saves. Prints JSON; called by
`academy.operations.bench.main`.

Students take turns as in `bench requests`. One uses the site as it is, and each of the next uses it
with one part put back to Django's own, so a machine whose speed varies slows all ways alike. A
request's cost is the processor time of this process and of its PostgreSQL sessions, which only
Linux reports precisely enough.
"""

import json
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from academy.operations.bench.enrolment import PASSWORD, QUIZ, enrol
from academy.operations.bench.noise import report_saving
from academy.operations.bench.requests import LAB, LESSON, WARM_UP, Meter, MeteredStudent, load_site

SITE = "the site"
MARKING_S_MAX = 60
type Costs = dict[str, list[tuple[float, int]]]


def main() -> int:
    if sys.platform != "linux":
        sys.exit("This benchmark reads the clocks of PostgreSQL's processes, which needs Linux.")
    times = json.loads(sys.argv[1])["times"]
    site, meter = load_site(), Meter()
    ways = list_ways(meter)
    school_class = enrol((WARM_UP + times) * len(ways))
    costs: dict[str, Costs] = {name: defaultdict(list) for name in ways}
    for turn in range(WARM_UP + times):
        for offset, (name, way) in enumerate(ways.items()):
            meter.costs = costs[name] if turn >= WARM_UP else defaultdict(list)
            student = MeteredStudent(meter, site, seed=turn)  # the same choices in every way
            with way:
                take_turn(student, turn * len(ways) + offset, school_class)
    failed = [
        f"{visit.what}: {visit.status} {visit.said}" for visit in meter.visits if visit.failed
    ]
    print(json.dumps({"requests": compare_ways(costs), "failed": failed[:3]}, indent=2))
    return 1 if failed else 0


def list_ways(meter: Meter) -> dict[str, AbstractContextManager[Any]]:
    """By the name of the shortcut that each one turns off."""
    from academy.web.handler import Handler
    from labs import queries

    def run_queryset(select: Callable[..., Any], arguments: Sequence[Any]) -> list[Any]:
        return list(select(*arguments))

    unprepared = SimpleNamespace(Cursor=queries.UnpreparedCursor)
    return {
        SITE: nullcontext(),
        "compile_once": patch.object(queries, "run_compiled", run_queryset),
        "prepared statements": patch.object(queries, "psycopg", unprepared),
        "handler": patch.object(Handler, "__call__", staticmethod(meter.plain_django)),
    }


def take_turn(student: MeteredStudent, number: int, school_class: int) -> None:
    student.log_in(f"student-{number}", PASSWORD)
    student.read(LESSON)
    student.visit("home page", "GET", "/")
    student.begin_lab(LAB)
    if student.begin_quiz(QUIZ, school_class):
        assert student.page
        for question in range(len(student.page.questions)):
            student.answer(question)
        student.hand_in()
        wait_for_marks()
        student.visit("see the marks", "GET", student.location)


def wait_for_marks() -> None:
    from academy.quizzes.models import Attempt, State

    deadline = time.monotonic() + MARKING_S_MAX
    while Attempt.objects.filter(state=State.SUBMITTED).exists():
        if time.monotonic() > deadline:
            sys.exit(f"An attempt was not marked within {MARKING_S_MAX} s.")
        time.sleep(0.05)


def compare_ways(costs: dict[str, Costs]) -> dict[str, dict[str, Any]]:
    """Each request's median, and the share of the plain way's median that each shortcut saves."""
    times = {
        name: {what: [ms for ms, _ in own] for what, own in requests.items()}
        for name, requests in costs.items()
    }
    site = times.pop(SITE)
    return {
        what: {
            "ms": round(statistics.median(own), 1),
            "percent_saved": {
                name: report_saving(own, plain[what]) for name, plain in times.items()
            },
        }
        for what, own in site.items()
    }


if __name__ == "__main__":
    sys.exit(main())
