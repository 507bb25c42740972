"""Replicas in three zones: how they are replaced, scaled and updated."""

from labs.catalog.autoscale.settings import MINIMUM, PROBES, RATE, REPLICAS, TARGET
from labs.engine.figures import Figure, Number, button, buttons, choice, click, option, readout
from labs.engine.subjects import Subject

ALT = "A load balancer above nine machines, on which replicas start, serve requests and stop."
CHART = "A chart compares the served and the failed requests with the capacity."
ERRORS = Number(name="errors", label="Failed requests", unit="%", most=1)
READY = Number(name="ready", label="Ready replicas")
BILL = Number(name="bill", label="Bill per month", unit="$")
WAITING = Number(name="waiting", label="Waiting requests", source="field", of="queue")
DAMAGE = buttons(
    "damage",
    "One replica fails",
    *(option(f"{n} %", "fail", node="ready-replica", percent=n) for n in (5, 40, 70, 100)),
)
STOP = click("stop", "node", "Click a replica to stop it.", "crash", "restart")

FIGURES = (
    Figure(
        name="spike",
        title="The autoscaler and a spike",
        task="Triple the load. Do the new replicas arrive in time?",
        picture="fleet",
        alt=f"{ALT} {CHART}",
        scenario="calm",
        controls=(
            choice(
                "load",
                "Load",
                {100: "100 requests/s", 300: "300 requests/s"},
                100,
                action="traffic",
                arg="percent",
            ),
            TARGET.control("target", options=range(30, 100, 10), restarts=False),
            MINIMUM.control("minimum", "Minimum", (2, 4, 6, 8), restarts=False),
        ),
        numbers=(ERRORS, READY, BILL),
        show={"demand": True},
        status="none",
        moments={"scaled": "autoscaler acts", "started": "replica ready"},
    ),
    Figure(
        name="healing",
        title="Self-healing",
        task="Stop a replica, or let some of its requests fail. What does the controller repair?",
        picture="fleet",
        alt=ALT,
        scenario="steady",
        controls=(STOP, DAMAGE),
        numbers=(READY, ERRORS, readout("unnoticed", "Harm unnoticed for", "s")),
        status="none",
    ),
    Figure(
        name="reconcile",
        title="Desired and actual state",
        task="Change the desired number of replicas, and stop one. What does the controller do?",
        picture="fleet",
        alt=ALT,
        scenario="steady",
        controls=(
            REPLICAS.control(
                "desired", "Desired", {n: f"{n} replicas" for n in (4, 5, 6)}, restarts=False
            ),
            STOP,
        ),
        numbers=(READY, ERRORS, readout("pending", "Pending, without a machine")),
        status="none",
    ),
    Figure(
        name="rollout",
        title="A rolling update",
        task="Version 2 fails every request, and version 3 works. Deploy each of them.",
        picture="fleet",
        alt=f"{ALT} A chart shows the replicas of each version over time.",
        scenario="steady",
        controls=(
            choice(
                "version",
                "Deploy",
                {1: "v1", 2: "v2 (broken)", 3: "v3"},
                1,
                action="set_version",
                arg="version",
            ),
            PROBES.control(restarts=False),
        ),
        numbers=(READY, readout("updated", "Ready with this version"), ERRORS),
        show={"versions": True},
        status="none",
    ),
    Figure(
        name="zone",
        title="Losing a zone",
        task="Take one of three zones away. Can the other two carry the load?",
        picture="fleet",
        alt=f"{ALT} The machines stand in three zones. {CHART}",
        scenario="six-replicas",
        controls=(
            RATE.control(
                "rate", "Load", {n: f"{n} requests/s" for n in (120, 260)}, kind="choice", start=120
            ),
            REPLICAS.control(
                "replicas",
                "Replicas",
                {6: "2 in each zone", 9: "3 in each zone"},
                kind="choice",
                restarts=True,
                start=6,
            ),
            button("outage", "Cut the power of zone A", "zone_down", zone="a"),
        ),
        numbers=(READY, WAITING, ERRORS),
        show={"demand": True, "zones": True},
        status="none",
    ),
)
SUBJECTS = (
    Subject("advert"),
    Subject("placement"),
    Subject("pods"),
    Subject("releases"),
    Subject(
        "spike",
        task="Triple the load, or stop a replica. Do the new replicas arrive in time?",
        controls=("load", "minimum", "stop"),
    ),
)
