"""Visitors scroll down a page whose images are loaded lazily, some rows ahead of the screen."""

from typing import Any, NamedTuple

from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import act, find_nodes
from labs.parts.clients.browsers import IMAGES, RESOLVE, Browsers, Visit, count_round_trips
from labs.parts.servers.regional import MORE

ROWS, SCREEN_ROWS = 12, 3
TOP_MAX = ROWS - SCREEN_ROWS  # loading this many rows ahead is eager loading
ROW_US = 200_000  # of scrolling
LOOK_US = 400_000  # at the first screen, once it has loaded
READER = "You"


class Habit(NamedTuple):
    name: str
    percent: int  # of all visitors
    rows: int  # that they scroll


HABITS = (Habit("Ana", 70, 0), Habit("Ben", 25, 3), Habit("Cleo", 5, TOP_MAX))


class Screen(NamedTuple):
    name: str
    top: int = 0
    asked: int = 0  # rows, from the first on
    loaded: tuple[int, ...] = ()
    missed: tuple[int, ...] = ()  # rows that were still blank when they were scrolled into view


class Scrollers(Browsers):
    """`disk.images_bytes` is the size of one row. They are silent if their rate is 0."""

    class Disk(Browsers.Disk):
        ahead: int = TOP_MAX
        own_top: int = 0

    class Memory(Browsers.Memory):
        screens: dict[str, Screen] = {}
        fetches: dict[int, tuple[str, int]] = {}  # visit -> screen and row
        has_begun: bool = False
        is_over: bool = False

    disk: Disk
    memory: Memory

    def come(self, ctx: Context) -> None:
        if self.config.rate_per_s and not self.memory.screens:
            self.open_pages(ctx)

    def open_pages(self, ctx: Context) -> None:
        memory = self.memory
        memory.screens = {habit.name: Screen(habit.name) for habit in HABITS}
        memory.screens[READER] = Screen(READER, self.disk.own_top)
        memory.fetches, memory.has_begun, memory.is_over = {}, False, False
        ctx.cancel_timer("scroll")
        for visit in memory.visits.values():  # of the pages that were closed
            visit.todo.clear()
        for name in memory.screens:
            self.fetch_ahead(name, ctx)

    def load_ahead(self, rows: int, ctx: Context) -> None:
        self.disk.ahead = rows
        self.open_pages(ctx)

    def scroll_own(self, top: int, ctx: Context) -> None:
        self.disk.own_top = top
        self.scroll(READER, top, ctx)

    def scroll(self, name: str, top: int, ctx: Context) -> None:
        screen = self.memory.screens[name]
        entering = range(max(top, screen.top + SCREEN_ROWS), top + SCREEN_ROWS)
        blank = tuple(row for row in entering if row not in screen.loaded + screen.missed)
        self.memory.screens[name] = screen._replace(top=top, missed=screen.missed + blank)
        self.fetch_ahead(name, ctx)

    def fetch_ahead(self, name: str, ctx: Context) -> None:
        memory, screen = self.memory, self.memory.screens[name]
        end = min(ROWS, screen.top + SCREEN_ROWS + self.disk.ahead)
        memory.screens[name] = screen._replace(asked=max(end, screen.asked))
        for row in range(screen.asked, end):
            self.fetch_row(name, row, ctx)

    def fetch_row(self, name: str, row: int, ctx: Context) -> None:
        memory, key = self.memory, f"row {row + 1}"
        todo = [IMAGES, *[MORE] * (count_round_trips(self.disk.images_bytes) - 1)]
        id = ctx.invoke(IMAGES, key, None)
        visit = Visit(IMAGES, key, todo if memory.address else [RESOLVE, *todo], ctx.monotonic_us)
        memory.arrived += 1
        memory.visits[id], memory.fetches[id] = visit, (name, row)
        self.next_step(id, visit, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "scroll":
            super().on_timer(timer, ctx)
            return
        screens = self.memory.screens
        moving = [habit.name for habit in HABITS if screens[habit.name].top < habit.rows]
        for name in moving:
            self.scroll(name, screens[name].top + 1, ctx)
        if moving:
            ctx.set_timer(timer, ROW_US)
        else:
            self.memory.is_over = True

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory, done = self.memory, self.memory.done
        super().answered(job, call, status, why, ctx)
        if job in memory.visits or job not in memory.fetches:
            return
        name, row = memory.fetches.pop(job)
        if memory.done > done:
            screen = memory.screens[name]
            memory.screens[name] = screen._replace(loaded=(*screen.loaded, row))
        else:
            self.fetch_row(name, row, ctx)
        if not memory.fetches and not memory.has_begun:
            memory.has_begun = True
            ctx.set_timer("scroll", LOOK_US)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "screens": tuple(self.memory.screens.values()),
            "ahead": self.disk.ahead,
            "is_over": self.memory.is_over,
            "text_kb": self.disk.page_bytes // 1000,
            "row_kb": self.disk.images_bytes // 1000,
        }


def tell_scrollers(simulation: Simulation, method: str, rows: int) -> bool:
    found = find_nodes(simulation, Scrollers).items()
    told = [act(simulation, id, method, rows) for id, node in found if node.memory.screens]
    return any(told)


def load_ahead(simulation: Simulation, args: dict[str, Any]) -> str:
    if not tell_scrollers(simulation, "load_ahead", args["rows"]):
        return "Nothing done: nobody scrolls in this run"
    return f"The visitors open the page again, and it loads {args['rows']} rows ahead"


def scroll(simulation: Simulation, args: dict[str, Any]) -> str:
    if not tell_scrollers(simulation, "scroll_own", args["rows"]):
        return "Nothing done: nobody scrolls in this run"
    return f"Your screen now begins at row {args['rows'] + 1}"


ACTIONS = tuple(
    Action(
        name=apply.__name__,
        title=title,
        apply=apply,
        args=(int_arg("rows", label, SCREEN_ROWS, 0, TOP_MAX),),
        fault=False,
    )
    for apply, title, label in (
        (load_ahead, "Load images ahead of the screen", "Rows ahead"),
        (scroll, "Scroll your page", "Rows from the top"),
    )
)
CONSTANTS = {
    "rows": ROWS,
    "screen_rows": SCREEN_ROWS,
    "reader": READER,
    "habits": [habit._asdict() for habit in HABITS],
}
