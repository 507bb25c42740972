"""`manage.py bench NAME`: a site with throw-away servers on free ports, what it is
asked for, and what was measured as JSON. `sandbox`, `mutants` and `schedules` need no site.
"""

import argparse
import json
import re
import shutil
import sys
import tempfile
from collections.abc import Callable
from contextlib import redirect_stdout
from importlib import import_module
from pathlib import Path
from typing import Any

from academy.operations.bench import nginx
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.up import site
from academy.runtime import open_files
from academy.runtime.paths import ROOT

USAGE = """usage: manage.py bench stream [--players N ...] [--seconds S] [--speed X] [--every S]
           [--together [S]] [--lab SLUG] [--scenario NAME]
       manage.py bench class [--students N] [--within S] [--speed X] [--every S] [--lab SLUG]
           [--scenario deadline|rush|paced] [--last S] [--paper exam|quiz] [--nginx]
       manage.py bench exam [--students N] [--seconds S]
       manage.py bench follow [--students N] [--seconds S] [--speed X] [--every S]
       manage.py bench gradebook [--students N] [--columns N] [--times N]
       manage.py bench idle [--students N] [--after S] [--seconds S]
       manage.py bench mutants [SLUG ...] [--sample N] [--seed N] [--first-seed N] [--cache FILE]
       manage.py bench reading [--students N] [--within S] [--seconds S]
       manage.py bench real [--lab SLUG] [--times N]
       manage.py bench requests [--students N] [--times N] [--paper exam|quiz] [--only REGEX]
           [--size term|third-year]
       manage.py bench room [--students N] [--every S] [--times N] [--tasks SLUG ...]
       manage.py bench sandbox [--times N]
       manage.py bench schedules [SLUG ...] [--runs N] [--only GLOB] [--keep]
       manage.py bench shortcuts [--times N]"""


def main(arguments: list[str]) -> int:
    if arguments[:1] in (["-h"], ["--help"]):
        print(USAGE)
        return 0
    what = arguments[0] if arguments else ""
    if what not in PARSERS:
        raise LaunchError(f"The bench can measure one of these: {', '.join(PARSERS)}. {USAGE}")
    options = PARSERS[what]().parse_args(arguments[1:])
    if what == "sandbox":
        from academy.operations.bench.sandbox import measure

        print(json.dumps(measure(options.times), indent=2))
        return 0
    if what in ("mutants", "schedules"):
        benchmark = import_module(f"academy.operations.bench.{what}")
        print(json.dumps(benchmark.measure(**vars(options)), indent=2, ensure_ascii=False))
        return 0
    if what == "idle":
        from academy.operations.bench import idle as idle_site

        asked = ["--students", str(options.students)]
        first = vars(classroom().parse_args(asked)) if options.students else None
        with redirect_stdout(sys.stderr):
            measured = idle_site.measure(options.after, options.seconds, first)
        print(json.dumps(measured, indent=2))
        return 0
    if what == "stream":
        return max(on_a_site(what, vars(options) | {"players": one}) for one in options.players)
    return on_a_site(what, vars(options))


def on_a_site(what: str, options: dict[str, Any]) -> int:
    proxy = nginx.find_program() if options.get("nginx") else None
    open_files.raise_limit()  # for the simulated students and the proxy
    with (
        redirect_stdout(sys.stderr),  # the site's lines; the benchmark is a child and prints itself
        tempfile.TemporaryDirectory(prefix="academy-bench-") as directory,
        site(
            DataDirectory(Path(directory)),
            "127.0.0.1",
            0,
            throwaway=True,
            application="academy.operations.bench.asgi:application",
        ) as running,
    ):
        route = nginx.start_proxy(running, proxy) if proxy else {"address": running.address}
        names = {
            watched.program.name: watched.child.pid
            for watched in running.supervisor.watched
            if watched.child
        }
        asked = options | route | {"processes": names}
        command = [
            sys.executable,
            "-m",
            f"academy.operations.bench.{MODULES.get(what, what)}",
            json.dumps(asked),
        ]
        status = running.supervisor.processes.foreground(command, running.environment, ROOT)
        if status:
            keep_logs(DataDirectory(Path(directory)))
        return status


def keep_logs(data: DataDirectory) -> None:
    kept = tempfile.mkdtemp(prefix="academy-bench-logs-")
    shutil.copytree(data.logs, kept, dirs_exist_ok=True)
    print(f"The benchmark failed. The site's logs are in {kept}.", file=sys.stderr)


def stream() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench stream",
        description="Measure players over real websockets, and how long they wait.",
    )
    parser.add_argument(
        "--players",
        type=between(int, 1, 1000),
        nargs="+",
        default=[100],
        help="number of players, each with a run of its own; each number gets a new site",
    )
    parser.add_argument(
        "--together",
        type=between(float, 0.1, 3600),
        nargs="?",
        const=5,
        metavar="S",
        help="all players act within the same S seconds (5), again and again",
    )
    parser.add_argument(
        "--seconds",
        type=between(float, 5, 3600),
        default=60,
        help="how many seconds are measured, after all players have begun",
    )
    parser.add_argument(
        "--speed",
        type=between(float, 0.02, 20),
        default=1.0,
        help="virtual seconds played in a second",
    )
    parser.add_argument(
        "--every",
        type=between(float, 0.5, 3600),
        default=10,
        help="seconds between two commands of one player",
    )
    parser.add_argument("--lab", default="raft")
    parser.add_argument("--scenario", default=None)
    return parser


def add_paper(parser: argparse.ArgumentParser, default: str) -> None:
    parser.add_argument(
        "--paper",
        choices=["exam", "quiz"],
        default=default,
        help="an exam of 20 questions with variants, or the quiz of a lesson",
    )


def classroom() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench class",
        description="Measure a class that logs in at the end of its term, plays and takes an exam.",
    )
    parser.add_argument("--students", type=between(int, 2, 1000), default=300)
    parser.add_argument(
        "--within",
        type=between(float, 0, 600),
        help="seconds within which all students open the login page (20, or 120 if paced)",
    )
    parser.add_argument(
        "--speed",
        type=between(float, 0.02, 20),
        default=0.1,
        help="virtual seconds played in a second, as on the page of the lab",
    )
    parser.add_argument(
        "--every",
        type=between(float, 0.5, 3600),
        default=10,
        help="seconds between two commands of one player",
    )
    parser.add_argument("--lab", default="raft")
    parser.add_argument(
        "--scenario",
        choices=["deadline", "rush", "paced"],
        default="deadline",
        help="deadline: all read, play and hand in just before the closing; rush: half "
        "of the class hands in within a second; paced: all log in first, then begin together",
    )
    parser.add_argument(
        "--last",
        type=between(float, 5, 600),
        default=60,
        help="seconds before the deadline within which all hand in",
    )
    add_paper(parser, "exam")
    parser.add_argument(
        "--nginx",
        action="store_true",
        help="serve through deploy/nginx.conf, and restart each web process during the exam",
    )
    return parser


def exam() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench exam",
        description="Measure the CPU time of a student's exam of 45 minutes, with its open page.",
    )
    parser.add_argument("--students", type=between(int, 1, 1000), default=30)
    parser.add_argument(
        "--seconds",
        type=between(float, 5, 2700),
        default=189,  # three regular updates
        help="how long the open pages are measured, and then the idle site",
    )
    return parser


def follow() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench follow",
        description="Measure a class that follows a lecture, votes, and then plays Raft.",
    )
    parser.add_argument("--students", type=between(int, 1, 1000), default=300)
    for name, low, high, default, meaning in (
        ("--seconds", 5, 300, 60, "how many seconds each of the two is measured"),
        ("--speed", 0.02, 20, 1.0, "virtual seconds played in a second"),
        ("--every", 0.5, 3600, 10, "seconds between two commands of the presenter or a player"),
    ):
        parser.add_argument(name, type=between(float, low, high), default=default, help=meaning)
    parser.set_defaults(lab="raft")
    return parser


def gradebook() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench gradebook",
        description="Measure the gradebook of a large class, and a bare page for comparison.",
    )
    parser.add_argument("--students", type=between(int, 1, 2000), default=300)
    parser.add_argument("--columns", type=between(int, 1, 100), default=40)
    parser.add_argument(
        "--times", type=between(int, 5, 1000), default=20, help="how often each page is fetched"
    )
    return parser


def idle() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench idle",
        description="Measure the CPU time and the memory of a site that nobody uses.",
    )
    parser.add_argument(
        "--students", type=between(int, 2, 1000), help="so many first do what `bench class` does"
    )
    for name, default, meaning in (
        ("--after", 480, "seconds for which the site is left alone first"),
        ("--seconds", 60, "how many seconds are measured"),
    ):
        parser.add_argument(name, type=between(float, 1, 3600), default=default, help=meaning)
    return parser


def reading() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench reading",
        description="Measure a class that reads the Essentials route and follows its guides.",
    )
    parser.add_argument("--students", type=between(int, 1, 2000), default=100)
    for name, default, meaning in (
        ("--within", 120, "seconds within which all students arrive; these are not measured"),
        ("--seconds", 300, "how many seconds are measured"),
    ):
        parser.add_argument(name, type=between(float, 1, 3600), default=default, help=meaning)
    return parser


def requests() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench requests",
        description="Measure every page and the large actions of a class at the end of its term.",
    )
    parser.add_argument(
        "--students", type=between(int, 1, 2000), default=300, help="the size of the class"
    )
    parser.add_argument(
        "--times", type=between(int, 1, 300), default=20, help="how many students take a turn"
    )
    add_paper(parser, "quiz")
    parser.add_argument(
        "--size",
        choices=["term", "third-year"],
        default="term",
        help="third-year: compare the rows that everyday pages and periodic tasks read with one "
        "class, and with ten classes and 3,000 guests",
    )
    parser.add_argument(
        "--only",
        type=check_pattern,
        default="",
        metavar="REGEX",
        help="measure only the requests, pages and actions whose names match it",
    )
    return parser


def room() -> argparse.ArgumentParser:
    from academy.operations.bench.tries import list_default_tasks

    parser = argparse.ArgumentParser(
        prog="manage.py bench room",
        description="Measure how long a computer room waits for verdicts on programs and designs.",
    )
    parser.add_argument("--students", type=between(int, 1, 300), default=60)
    parser.add_argument(
        "--every",
        type=between(float, 1, 3600),
        default=120,
        help="seconds between two tests of one student, on average",
    )
    parser.add_argument(
        "--times", type=between(int, 1, 100), default=3, help="how often each student tests"
    )
    parser.add_argument(
        "--tasks",
        nargs="+",
        choices=sorted(set(list_default_tasks())),
        metavar="SLUG",
        help="the exercises and chapters that are dealt to the students in turn (all of them)",
    )
    return parser


def shortcuts() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench shortcuts",
        description="Measure what each replacement for a part of Django saves of a request.",
    )
    parser.add_argument(
        "--times", type=between(int, 1, 100), default=20, help="how many turns each way gets"
    )
    return parser


def real() -> argparse.ArgumentParser:
    from labs.real import registry

    parser = argparse.ArgumentParser(
        prog="manage.py bench real",
        description="Measure real clusters: their start, their console, and how many fit here.",
    )
    parser.add_argument("--lab", choices=registry.labs(), help="only this lab")
    parser.add_argument(
        "--times", type=between(int, 1, 10), default=5, help="how many clusters of each are started"
    )
    return parser


def mutants() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench mutants",
        description="Count the generated mutants of the reference solutions that the judge fails.",
    )
    parser.add_argument("slugs", nargs="*", metavar="SLUG", help="only these exercises")
    parser.add_argument(
        "--sample", type=between(int, 1, 10_000), help="at most so many mutants of each"
    )
    parser.add_argument("--seed", type=int, default=1, help="of the sample")
    parser.add_argument("--first-seed", type=int, default=1, help="of the judge; practice has 1")
    parser.add_argument("--cache", type=Path, help="a file that keeps results between runs")
    return parser


def schedules() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench schedules",
        description="Search generated schedules for the rare ones that fail a wrong program.",
    )
    parser.add_argument("slugs", nargs="*", metavar="SLUG", help="only these exercises")
    parser.add_argument(
        "--runs", type=between(int, 1, 1_000_000), default=3000, help="at most, for each program"
    )
    parser.add_argument("--only", default="*", metavar="GLOB", help="for the programs' names")
    parser.add_argument("--keep", action="store_true", help="add new patterns to the tests")
    return parser


def sandbox() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="manage.py bench sandbox",
        description="Measure five jailed nodes: their start, their messages and their memory.",
    )
    parser.add_argument(
        "--times", type=between(int, 1, 1000), default=11, help="how many clusters are started"
    )
    return parser


def between(kind: Callable[[str], float], low: float, high: float) -> Callable[[str], float]:
    def number(text: str) -> float:
        try:
            value = kind(text)
        except ValueError:
            value = low - 1
        if not low <= value <= high:
            raise argparse.ArgumentTypeError(
                f"expected a number from {low:g} to {high:g}, got {text!r}"
            )
        return value

    return number


def check_pattern(text: str) -> str:
    try:
        return re.compile(text).pattern
    except re.error as error:
        raise argparse.ArgumentTypeError(f"{text!r} is no regular expression: {error}") from None


PARSERS = {
    "stream": stream,
    "class": classroom,
    "exam": exam,
    "follow": follow,
    "gradebook": gradebook,
    "idle": idle,
    "mutants": mutants,
    "reading": reading,
    "real": real,
    "requests": requests,
    "room": room,
    "sandbox": sandbox,
    "schedules": schedules,
    "shortcuts": shortcuts,
}
MODULES = {"class": "classroom"}
