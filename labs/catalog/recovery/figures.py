"""The shop, its backups, and what each kind of disaster costs."""

from typing import Any

from labs.catalog.recovery.actions import SOURCES
from labs.catalog.recovery.backups import CHANGED_PERCENT
from labs.catalog.recovery.database import SERVERS, TO_THE_END, UNTIL_THE_DROP
from labs.catalog.recovery.settings import ARCHIVE, PLAN, SHIPPING, STANDBY, STRATEGY, WARM_SERVERS
from labs.engine.figures import (
    Control,
    Figure,
    Number,
    button,
    buttons,
    option,
    readout,
    slider,
)
from labs.engine.subjects import Subject
from labs.parts.pricing import OBJECT_STORE

ALT = "A database with its replica and its backups, and the data and time that a disaster costs."
# The offers of lesson 8.6, in euros. They are invented.
SITES = {
    "backups": 3_000,
    "server": 6_000,
    "shipping": {"0": 21_000, "1": 10_000, "5": 3_000, "15": 2_000, "60": 1_000},  # by minutes
    "downtime_hour": 20_000,
    "fire_every_years": 10,
}
BUDGET, UPTIME_PERCENT = 25_000, 99.99


LOST, DOWN = (
    readout("lost", "Data lost", "h", decimals=1),
    readout("down", "Downtime", "h", decimals=1),
)


def figure(name: str, title: str, task: str, *controls: Control, **more: Any) -> Figure:
    """There is no status line, which would count seconds beside the shop's clock of days."""
    more = {"picture": "backups", "alt": ALT, "status": "none"} | more
    return Figure(name=name, title=title, task=task, controls=controls, **more)


def unbroken(label: str, target: str) -> str:
    return label + " " + target.replace(" ", "\N{NO-BREAK SPACE}")


FIGURES = (
    figure(
        "chain",
        "Restoring a chain of backups",
        "A colleague drops the table, and Wednesday's backup is corrupt. What can you get back?",
        button("restore", "Restore", "restore"),
        # restoring before the colleague's mistake is a drill, and cancels the script
        button("drop", "Drop the table", "drop_table"),
        STRATEGY.control(options={kind: kind.capitalize() for kind in STRATEGY.choices}),
        scenario="dropped",
        numbers=(
            LOST,
            readout("storage", "Storage a month", "$"),
        ),
        show={
            "gb_dollars": OBJECT_STORE.stored_byte_picodollars / 1000,
            "changed_percent": CHANGED_PERCENT,
        },
    ),
    figure(
        "durability",
        "Availability and durability",
        "Stop and start the primary, and then drop the table. Which failure destroys orders?",
        buttons(
            "power",
            "",
            option("Stop the primary", "crash", node="primary"),
            option("Bring it back", "restart_all"),
        ),
        button("drop", "Drop the table", "drop_table"),
        scenario="quiet",
        numbers=(
            Number(
                name="failed",
                label="New orders that fail",
                source="operations",
                of="failed_percent",
                unit="%",
                span_s=1,
            ),
            readout("stored", "Stored orders that still exist"),
        ),
        picture="stored-orders",
        alt="The orders that a primary and its replica store, and which new orders were accepted.",
    ),
    figure(
        "point-in-time",
        "Point-in-time recovery",
        "The orders table is gone, and hours pass in seconds. Use the log to get every order back.",
        button("all", "Replay the whole log", "restore", replay=TO_THE_END),
        slider(
            "target",
            "Recovery target",
            {second: f"9:03:{second}" for second in range(35, 48)},
            47,
            action="set_target",
            arg="second",
            args={"hour": 9, "minute": 3},
        ),
        button("to-target", "Replay to the target", "restore_to_target"),
        picture="archived-log",
        alt="The newest statements of the archived log, and the table that their replay leaves.",
        scenario="archived",
        numbers=(readout("orders_lost", "Orders lost", most=0), DOWN),
    ),
    figure(
        "sites",
        "Cold, warm and hot standby",
        "Start a fire. Which site meets the targets for lost data, downtime, uptime and cost?",
        STANDBY.control(
            label="Second site",
            options={kind: kind.capitalize() for kind in STANDBY.choices},
            restarts=True,
        ),
        button("burn", "Start a fire", "fire"),
        scenario="sites",
        numbers=(
            readout(
                "nines",
                unbroken("Uptime that year", f"(target {UPTIME_PERCENT} %)"),
                "%",
                decimals=4,
                least=UPTIME_PERCENT,
            ),
            readout("cost", unbroken("Cost a year", f"(budget {BUDGET:,} €)"), "€", most=BUDGET),
        ),
        picture="standby-sites",
        alt="Two sites, and the lost data and the downtime after a fire beside the RPO and RTO.",
        show={"sites": SITES},
    ),
    figure(
        "standby",
        "Equipping a standby site",
        "Equip the second site, and start a fire. Can you meet the RPO and RTO within the budget?",
        WARM_SERVERS.control("servers", "Servers running", range(SERVERS + 1)),
        SHIPPING.control("shipping", options=(1, 5, 15, 60)),
        button("burn", "Start a fire", "fire"),
        scenario="sites",
        parameters={"standby": "warm", "running": 0, "ship_min": 60},
        numbers=(
            readout("lost_minutes", "Data lost", "min", drawn=True),
            readout("down_minutes", "Downtime", "min", drawn=True),
            readout("cost", "Cost a year", "€", most=BUDGET),
        ),
        picture="standby-sites",
        alt="Two sites, and the lost data and the downtime after a fire beside the RPO and RTO.",
        show={"sites": SITES},
    ),
    figure(
        "gitlab",
        "GitLab, 31 January 2017",
        "You are on call, and both databases get wiped. The clock runs: what can you restore?",
        buttons(
            "source",
            "Restore from",
            option("pg_dump", "restore_from", source=SOURCES[0]),
            option("Manual snapshot", "restore_from", source=SOURCES[-1]),
        ),
        ARCHIVE.control(label="What if the log had been archived?"),
        picture="gitlab",
        alt="GitLab's two databases, and its backups, lost data and downtime on a line of time.",
        scenario="gitlab-on-call",
        numbers=(LOST, DOWN),
    ),
    figure(
        "places",
        "The 3-2-1 rule",
        "Try both disasters on each plan. Which plan always leaves a copy?",
        PLAN.control(
            "plan", "Back up to", {"disk": "Disk", "tape": "+ tape", "offsite": "+ offsite tape"}
        ),
        buttons(
            "disaster",
            "",
            option("Fail all disks", "fail_disks"),
            option("Start a fire", "fire"),
        ),
        button("before", "Restore", "restore", replay=UNTIL_THE_DROP),
        picture="backup-places",
        alt="The database and its backups on disk and tape, in the shop's building and offsite.",
        scenario="one-disk",
        numbers=(readout("copies", "Copies that exist", least=1),),
    ),
)
SUBJECTS = (
    Subject(
        "places",
        task="Cause a disaster, and restore the orders. Which backup plan always leaves a copy?",
        controls=("disaster", "before", "plan"),
        parameters={"plan": "tape"},
    ),
)
