"""What a run starts with. A new workload or isolation level begins a new round."""

from labs.catalog.transactions.database import LEVELS, READ_COMMITTED, REPEATABLE_READ
from labs.catalog.transactions.invariants import shop_of
from labs.catalog.transactions.scheduler import Scheduler
from labs.catalog.transactions.stories import ALL_STORIES, CASTS, STORIES
from labs.catalog.transactions.switches import SWITCHES
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation

SAME = "the same"


def begin(simulation: Simulation, story: str, level: str) -> None:
    process = simulation.processes["shop"]
    simulation.call(process, shop_of(simulation).begin, story, level, process.context)


def play_story(simulation: Simulation, chosen: str) -> str:
    now = shop_of(simulation).memory.start
    story = now.story if chosen == SAME else chosen
    if story != now.story and isinstance(shop_of(simulation), Scheduler):
        return "Nothing done: a run that follows a schedule keeps its workload"
    if not any(story in cast and now.story in cast for cast in CASTS):
        return f'Nothing done: "{story}" needs other servers. Choose it in the settings'
    begin(simulation, story, now.level)
    return f'A new round of "{story}" begins'


def set_isolation(simulation: Simulation, level: str) -> str:
    story = shop_of(simulation).memory.start.story
    if story not in STORIES:
        return "Nothing done: only the workloads with one database have isolation levels"
    begin(simulation, story, level)
    return f"A new round begins at {level}"


WORKLOAD = Setting(
    "story",
    "Workload",
    ALL_STORIES[0],
    choices=ALL_STORIES,
    help='"Two shards" uses two-phase commit. "Order" and "wrong address" are sagas. All other '
    "workloads have one database.",
    live=Change(
        "Run a workload",
        play_story,
        action="play_story",
        arg="story",
        suggested=SAME,
        form={"choices": (SAME, *ALL_STORIES)},
        shows=True,
        help="Begin a new round now. The following rounds repeat this workload.",
    ),
)
ISOLATION = Setting(
    "isolation",
    "Isolation level",
    READ_COMMITTED,
    choices=LEVELS,
    help="For the workloads with one database.",
    live=Change(
        "Set the isolation level",
        set_isolation,
        arg="level",
        suggested=REPEATABLE_READ,
        shows=True,
        help="Begin a new round at this level, with fresh data.",
    ),
)
SETTINGS = (
    WORKLOAD,
    ISOLATION,
    Setting("gap_ms", "Ben begins later by", 200, 0, 5000, "ms"),
    Setting("pause_ms", "Pause between rounds", 1800, 100, 60_000, "ms"),
    Setting("latency_ms", "Link latency", 300, 20, 1000, "ms", "All timeouts grow with it."),
    Setting(
        "manual_commit",
        "Coordinate by hand",
        False,
        help="With two shards, you take the coordinator's steps while customers queue at the rows.",
    ),
    Setting(
        "manual_saga",
        "Compensate by hand",
        False,
        help="In a saga, you make a service fail and choose the compensations.",
    ),
    Setting(
        "random_rounds",
        "Random rounds",
        False,
        help="Each round draws when Ben begins, the amount that shards move, and what is ordered.",
    ),
    Setting(
        "by_hand",
        "Step by step",
        False,
        help="With one database, each statement waits until you send it.",
    ),
    Setting(
        "scheduled",
        "Follow a schedule",
        False,
        help="With one database, the statements run once, in an order that you choose.",
    ),
    *SWITCHES,
)
