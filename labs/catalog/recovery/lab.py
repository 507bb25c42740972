"""Backups and disaster recovery: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.recovery import backups as b
from labs.catalog.recovery import labels
from labs.catalog.recovery import messages as m
from labs.catalog.recovery.actions import ACTIONS, HARMLESS, SOURCES
from labs.catalog.recovery.challenges import CHALLENGES
from labs.catalog.recovery.database import RUNNING, UNTIL_THE_DROP, Customers, Database
from labs.catalog.recovery.figures import FIGURES, SUBJECTS
from labs.catalog.recovery.invariants import Rpo, Rto
from labs.catalog.recovery.measures import GIVENS, MEASURES
from labs.catalog.recovery.settings import SETTINGS
from labs.catalog.recovery.store import ShownBackup, Store
from labs.engine.actions import at
from labs.engine.appearance import rows_panel
from labs.engine.defaults import CHECKS, EVENTS, FIGURE
from labs.engine.definition import Lab, Scenario, Setup, step
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require

DROP = (at(0.6, "drop_table"),)
# A colleague tidies up between 9:03:36 and 9:03:46, and drops one table too many at 9:03:42.
TIDYING = (
    at(0.6361, "tidy_up", statement=HARMLESS[0]),
    at(0.6371, "drop_table"),
    at(0.6374, "tidy_up", statement=HARMLESS[1]),
    at(0.6377, "tidy_up", statement=HARMLESS[2]),
)
# GitLab, "Postmortem of database outage of January 31", 2017: the daily dumps were failing, there
# were snapshots of 1:00 and 17:20, and copying one back took about 18 hours. The size and the speed
# are chosen to give that time.
WIPES = (at(0.6, "wipe_replica"), at(0.9, "wipe"))
GITLAB = {"start": "GitLab", "strategy": b.FULL, "corrupt": "all", "size_gb": 310, "mb_per_s": 5}

SCENARIOS = (
    Scenario(
        name="quiet",
        title="A Sunday morning",
        speed=0.5,
        why="The week's backups are there, and nobody knows that Wednesday's is corrupt.",
    ),
    Scenario(
        name="dropped",
        title="A dropped table",
        speed=0.5,
        script=DROP,
        why="The table is dropped at 9:00, ten hours after the last backup.",
    ),
    Scenario(
        name="archived",
        title="A dropped table, with an archived log",
        parameters={"archive": True, "rpo_min": 5},
        script=TIDYING,
        opens_at_us=700_000,  # when the DROP has reached the archive
        panel="Log",
        why="The log reaches from the first backup to the DROP statement.",
    ),
    Scenario(
        name="thursday",
        title="The morning after a corrupt backup",
        parameters={"start": "Thursday", "synthetic": True},
        why="The newest backup is corrupt. Full backups are synthetic, so waiting repairs nothing.",
    ),
    Scenario(
        name="sites",
        title="A second site",
        speed=1.5,
        parameters={"strategy": b.DIFFERENTIAL, "corrupt": "none", "rpo_min": 5, "rto_min": 60},
        why="All backups are intact, so only the kind of site decides.",
    ),
    Scenario(
        name="gitlab",
        title="GitLab, 31 January 2017",
        parameters=GITLAB | {"rpo_min": 0},
        script=(*WIPES, at(1, "restore")),
        why="The replica goes at 23:00 and the primary's data at 23:30, as in the postmortem.",
    ),
    Scenario(
        name="gitlab-on-call",
        title="GitLab, with the restore left to you",
        parameters=GITLAB | {"rpo_min": 0},
        script=WIPES,
        why="Both databases are empty at 23:30, and nobody has looked at the backups yet.",
    ),
    Scenario(
        name="one-disk",
        title="Backups on a disk in the same building",
        speed=2,
        parameters={"strategy": b.FULL, "corrupt": "none", "plan": "disk"},
        why="All backups are intact, so only the places where they are kept decide.",
    ),
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    config = {**parameters, "active": m.PRIMARY, "target_s": -1}
    nodes: dict[str, Node] = {
        id: Database(config | {"id": id}) for id in (m.PRIMARY, m.REPLICA, m.STANDBY)
    }
    nodes |= {m.STORE: Store(config), "customers": Customers(config)}
    return Setup(nodes=nodes, link=LinkSpec(latency_us=1_000))


LAB = Lab(
    title="Backups and disaster recovery",
    version=4,
    summary="Drop a table and restore it from a chain with a corrupt backup. Replay the log, burn "
    "down a site, and measure the lost data and the downtime against the RPO and the RTO.",
    lessons=("8.6",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    requirements=(
        require(
            "back_up drop_table fail_disks wipe tidy_up",
            "No database is serving. Restore one first.",
            node={"role": "ok", "active": True},
        ),
        require("restore_to_target", "This shop does not archive its log.", archive=True),
        require("wipe_replica", "The replica is stopped.", node={"id": "replica"}),
        require(
            "fire",
            "The first site has already burned down.",
            node={"id": "standby", "active": False, "status": ("up", "down", "paused")},
        ),
    ),
    steps=(
        step("drop", "Drop the table", "drop_table"),
        step("restore-all", "Restore", "restore"),
        step("fire", "Burn down the first site", "fire"),
        step("restore", "Restore until the drop", "restore", replay=UNTIL_THE_DROP),
        *(
            step(name, f"Restore {source}", "restore_from", source=source)
            for name, source in zip(("dump", "old-snapshot", "new-snapshot"), SOURCES, strict=True)
        ),
    ),
    invariants=(Rpo, Rto),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={"backups": list[ShownBackup], "log": list[b.LogLine], "replayed": list[b.LogLine]},
    constants={
        "minute_us": b.MINUTE_US,
        "backup_at_min": b.BACKUP_AT_MIN,
        "backups_kept": b.KEPT,
        "statements_kept": b.TAIL_KEPT,
        "order_every_min": b.ORDER_EVERY_MIN,
        "running": RUNNING,
        "snapshots_min": b.GITLAB_SNAPSHOTS_MIN,
        "sources": SOURCES,
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={"role": "role", "badge": "{says}", "roles": labels.ROLES, "links": "used"},
    panels=(
        FIGURE | {"like": {"thursday": "dropped", "gitlab": "gitlab-on-call"}},
        rows_panel(
            "Backups",
            "catalogue",
            ["Taken", "Kind", "GB"],
            role="store",
            text="Only a restore or a drill shows whether a backup is corrupt.",
        ),
        rows_panel(
            "Log",
            "log",
            ["Time", "Statement"],
            role="store",
            text="The newest statements of the archived write-ahead log.",
            empty="The log is not archived.",
        ),
        EVENTS,
        CHECKS,
    ),
    setup=setup,
)
