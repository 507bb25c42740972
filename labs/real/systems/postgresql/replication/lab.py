"""The lab on PostgreSQL's replication."""

from pathlib import Path
from typing import Any

from labs.engine.definition import Arg, Scenario
from labs.engine.faults import NODE
from labs.engine.figures import Control, Figure, Option, choice, readout, slider
from labs.engine.settings import Setting
from labs.real.actions import action
from labs.real.console import Console
from labs.real.definition import RealLab, Twin
from labs.real.systems.postgresql import server
from labs.real.systems.postgresql.psql import list_completions
from labs.real.systems.postgresql.replication import challenges, scripts, system, wire
from labs.real.systems.postgresql.replication.console import ReplicaPsql
from labs.real.systems.postgresql.replication.system import Replication

NOTES: dict[str, dict[str, Any]] = {
    "promoted": {"text": "{node} became the primary, on timeline {timeline}", "mark": "promoted"},
    "resumed": {"text": "The shop works again: {node} has acknowledged order {order}"},
    "orders_lost": {
        "text": "The primary {node} lacks {count} of the orders that the shop had been told were "
        "committed ({orders})"
    },
    "orders_removed": {"text": "A statement on {node} removed {count} of the orders ({orders})"},
    "written": {"text": "{node} committed a write from the console"},
    "diverged": {"text": "{node} committed a write although {primary} had been promoted"},
    "rebuilt": {"text": "{node} is now a standby of {primary}", "mark": "rebuilt"},
    "restored": {"text": "The backup was restored up to order {order}", "mark": "restored"},
    "copied_back": {"text": "{node} got {count} of its orders back, and lacks {missing}"},
}

SCENARIOS = tuple(
    Scenario(name=name, title=title, why=why, seed=0, parameters={"archive": archive})
    for name, title, why, archive in (
        ("free", "A primary and a standby", "The shop takes orders until you act.", False),
        ("archiving", "With a WAL archive", "A third server keeps a backup and the WAL.", True),
        (
            "synchronous",
            "The price of a synchronous commit",
            "The link is slow, commits start to wait for the standby, and the standby is killed.",
            False,
        ),
        (
            "stale-read",
            "A stale read",
            "A write is read at the standby, first with local and then with remote_apply.",
            False,
        ),
        (
            "lost-commits",
            "Lost commits",
            "An asynchronous primary is cut off and killed, and its standby is promoted.",
            False,
        ),
        ("safe-failover", "A safe failover", "The same failover, with synchronous commits.", False),
        ("two-primaries", "Two primaries", "The standby is promoted without fencing.", False),
        ("dropped-table", "A dropped table", "Point-in-time recovery brings it back.", True),
    )
)

LEVELS = ("off", "local", "on", "remote_apply")
ORDER = Arg(name="order", type="int", label="Up to order", default=1, min=1, max=9999)
ACTIONS = (
    action(
        "promote",
        "Promote",
        Replication.promote,
        "{node} was told to become the primary",
        args=(NODE,),
        target="node",
        when=("up",),
        help="Call pg_promote() on this standby, and send the shop's orders to it.",
    ),
    action(
        "rebuild",
        "Rebuild as a standby",
        Replication.rebuild,
        "{node} was told to replace its data with a base backup",
        args=(NODE,),
        target="node",
        help="Delete this server's data, and copy that of the primary with pg_basebackup.",
    ),
    action(
        "synchronous_commit",
        "Set synchronous_commit",
        Replication.set_synchronous_commit,
        "synchronous_commit was set to {level}",
        args=(Arg(name="level", type="choice", label="Level", choices=LEVELS, default="on"),),
        help="Change postgresql.conf on both servers, and reload it.",
    ),
    action(
        "restore",
        "Restore up to an order",
        lambda system, order: system.backup.restore(order),
        "The recovery up to order {order} was started",
        args=(ORDER,),
        help="Start the base backup, and replay the archived WAL until this order has committed.",
    ),
    action(
        "restore_latest",
        "Restore up to the last order",
        lambda system: system.backup.restore(max(system.shop.acknowledged, default=1)),
        "The recovery up to the last order was started",
    ),
    action(
        "copy_back",
        "Copy the orders back",
        lambda system: system.backup.copy_back(),
        "The restored orders were sent to the primary",
    ),
)
RECOVERY = ["restore", "restore_latest", "copy_back"]


def buttons(*options: tuple[str, str, dict[str, Any]]) -> Control:
    made = tuple(Option(label=label, action=name, args=args) for label, name, args in options)
    return Control(name="operate", kind="buttons", label="", options=made)


def figure(*examples: str, teapot: bool = False, scenario: str = "free", **fields: Any) -> Figure:
    without = [] if scenario == "archiving" else list(RECOVERY)
    return Figure(
        picture="wal-streaming",
        alt="A shop writes numbered orders to the primary, which streams its WAL to the standby.",
        scenario=scenario,
        show={"examples": list(examples), "teapot": teapot, "without": without},
        **fields,
    )


LATENCY = readout("latency", "Commit latency", unit="ms", most=2500)
LAG = readout("lag", "Standby lag in orders")
MISSING = readout("missing", "Missing orders", most=0)
PRIMARIES = readout("primaries", "Primaries", least=1, most=1)
LEVEL = choice(
    "level",
    "synchronous_commit",
    {one: one for one in LEVELS},
    "local",
    action="synchronous_commit",
    arg="level",
)
STANDBY = Control(
    name="standby",
    kind="choice",
    label="Standby",
    options=(
        Option(label="Running", value="running", action="restart", args={"node": "pg-2"}),
        Option(label="Killed", value="killed", action="crash", args={"node": "pg-2"}),
    ),
    start="running",
)
PROMOTE = ("Promote the standby", "promote", {"node": "standby"})
LAST_ORDER = "SELECT max(id) FROM orders"

FIGURES = (
    figure(
        LAST_ORDER,
        "SELECT state, sync_state, flush_lag FROM pg_stat_replication",
        name="lag",
        title="Replication lag and synchronous commits",
        task="Delay the link. Then make each commit wait for the standby, and kill the standby.",
        controls=(
            slider(
                "delay",
                "Delay each way",
                {0: "none", 40: "40 ms", 200: "200 ms", 600: "600 ms"},
                0,
                action="slow_link",
                arg="ms",
                args=challenges.LINK,
            ),
            LEVEL,
            STANDBY,
        ),
        numbers=(LATENCY, LAG),
    ),
    figure(
        LAST_ORDER,
        "SELECT id FROM orders ORDER BY id",
        name="failover",
        title="A failover",
        task="Cut the link, kill the primary and promote the standby. Which orders survive?",
        controls=(
            buttons(
                ("Cut the link", "cut", challenges.LINK),
                ("Kill the primary", "crash", {"node": "primary"}),
                PROMOTE,
            ),
        ),
        numbers=(LATENCY, LAG, MISSING),
    ),
    figure(
        *map(scripts.BUY.format, ("Ana", "Ben")),
        "SELECT pg_is_in_recovery()",
        teapot=True,
        name="two-primaries",
        title="Two primaries",
        task="Promote the standby while the primary still runs. Can you sell one teapot twice?",
        controls=(buttons(PROMOTE, ("Rebuild the old primary", "rebuild", {"node": "other"})),),
        numbers=(PRIMARIES, MISSING),
    ),
    figure(
        scripts.DROP,
        "SELECT count(*) FROM orders",
        name="recovery",
        title="Point-in-time recovery",
        task="Drop the table of orders, and get it back.",
        scenario="archiving",
        controls=(
            buttons(
                ("Restore up to the last order", "restore_latest", {}),
                ("Copy the orders back", "copy_back", {}),
            ),
        ),
        numbers=(MISSING, LAG),
    ),
)

HERE = Path(__file__).parent
LAB = RealLab(
    slug="postgresql",
    title="Real PostgreSQL replication",
    summary="A real primary and standby. Delay the WAL, fail over, and recover a dropped table.",
    lessons=("8.3", "8.6"),
    programs=(server.POSTGRESQL,),
    template=server.template(HERE / "schema.sql"),
    system=Replication,
    setup=system.setup,
    settings=(
        Setting(
            "archive",
            "WAL archive",
            False,
            help="A third server keeps a base backup and archives the WAL.",
        ),
    ),
    actions=ACTIONS,
    consoles=(
        Console(
            name="psql",
            shell=ReplicaPsql,
            prompt="{node} =>",
            examples=(r"\d", "help"),
            terminator=";",
            completions=list_completions(
                ReplicaPsql, "orders", "teapot", "item", "colour", "buyer"
            ),
        ),
    ),
    selectors={"primary": system.primaries, "other": system.others, "standby": system.standbys},
    messages={
        kind: {"text": "{detail}", "routine": kind is wire.Keepalive}
        for kind in wire.Message.__subclasses__()
    },
    notes=NOTES,
    invariants=(challenges.Durability, challenges.OnePrimary),
    scenarios=SCENARIOS,
    scripts=scripts.SCRIPTS,
    challenges=challenges.CHALLENGES,
    figures=FIGURES,
    demonstrations={
        "lag": "synchronous",
        "failover": "lost-commits",
        "two-primaries": "two-primaries",
        "recovery": "dropped-table",
    },
    twins=(
        Twin(lab="replication", figure="acknowledgements", scenario="synchronous"),
        Twin(lab="replication", figure="lag", scenario="stale-read"),
        Twin(lab="replication", figure="two-leaders", scenario="two-primaries"),
    ),
)
