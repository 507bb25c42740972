"""A primary with its standby, and a pool of servers that break at random."""

from labs.catalog.failover import settings
from labs.engine.figures import Control, Figure, Option, button, readout
from labs.engine.subjects import Subject

ALT = "Two clients send orders to a primary database, and a monitor checks it and its standby."


def in_seconds(*values_ms: int) -> dict[int, str]:
    return {ms: f"{ms / 1000:g} s" for ms in values_ms}


FIGURES = (
    Figure(
        name="failover",
        title="A failover in four steps",
        task="Stop the primary. Which step takes longest? Then try a virtual IP, "
        "an address that moves to the new primary.",
        alt=ALT,
        scenario="standby",
        controls=(
            button("stop", "Stop the primary", "crash", node="primary"),
            button("start", "Bring it back", "restart_all"),
            settings.ROUTING.control(label="Re-route by"),
        ),
        numbers=(readout("took", "Failover time", "s", decimals=1),),
    ),
    Figure(
        name="health-checks",
        title="Health checks and false alarms",
        task="Checks get lost at random, one in four. Give each threshold 20 s: "
        "which one leaves the healthy primary in place?",
        picture="failover",
        alt=ALT,
        scenario="flaky",
        parameters={"interval_ms": 500},
        controls=(
            settings.THRESHOLD.control(
                "threshold", "Threshold", {n: f"{n} in a row" for n in range(1, 7)}
            ),
            settings.INTERVAL.control("interval", "Interval", in_seconds(500, 1000, 2000)),
        ),
        numbers=(
            readout(
                "alarms",
                "False failovers, last 20 s",
                source="notes",
                of="detected",  # as the bars count; no control here stops a database
                span_s=20,
            ),
            readout("detection", "Detects a crash within", "s", decimals=1),
        ),
        show={"tally": True},
        status="none",
    ),
    Figure(
        name="fencing",
        title="Split brain and fencing",
        task="Cut the monitor's link to the primary. Then try again with fencing, "
        "which stops a replaced primary from writing.",
        picture="failover",
        alt=ALT,
        scenario="unfenced",
        controls=(
            button("cut", "Cut the monitor's link", "cut_monitor"),
            settings.FENCING.control(),
        ),
        numbers=(readout("conflicts", "Order numbers given twice", most=0),),
        show={"orders": True},
    ),
    Figure(
        name="spares",
        title="N+1 and availability",
        task="The load needs N = 2 servers, and each breaks about every 12 s. Keep the shop up.",
        picture="uptime",
        alt="A load balancer and its servers, with the outages of each and of the shop over time.",
        scenario="pool",
        controls=(
            settings.SPARES.control(
                "spares", "Servers", {0: "N", 1: "N+1", 2: "N+2"}, kind="choice"
            ),
            settings.MTTR.control("mttr", "Repair time (MTTR)", in_seconds(500, 1000, 2000, 4000)),
            button("deploy", "Deploy a bad config to all", "bad_deploy"),
        ),
        numbers=(
            readout("measured", "Measured availability", "%", decimals=1),
            readout("expected", "Expected availability", "%", decimals=2),
            readout("cost", "Cost a month", "€"),
        ),
        # Invented prices in euros. Faster repairs, by their MTTR in ms, need more people on call.
        show={"server": 150, "repairs": {"500": 400, "1000": 150, "2000": 50, "4000": 0}},
        status="none",
    ),
    Figure(
        name="arrangements",
        title="Active-passive, active-active and N+1",
        task="Stop a server in each arrangement, at both loads. When do customers notice?",
        alt="A load balancer with up to three servers, and the utilisation of each.",
        scenario="arrangements",
        controls=(
            settings.ARRANGEMENT.control(),
            settings.LOAD.control("load", options=(3, 6), kind="choice"),
            Control(
                name="power",
                kind="choice",
                label="Server 1",
                options=(
                    Option(label="Running", value="running", action="restart_all"),
                    Option(label="Stopped", value="stopped", action="crash", args={"node": "s1"}),
                ),
                start="running",
            ),
        ),
        numbers=(
            readout(
                "failed", "Failed requests, last 4 s", "%", source="operations", of="failed_percent"
            ),
            readout("rented", "Servers to pay for"),
        ),
        status="none",
    ),
    Figure(
        name="drills",
        title="A quick failover with one primary",
        task="How short can the outage be, with no confirmed order lost and no needless failover?",
        alt="Ana and Ben send orders to a primary database, which has a standby and a monitor. "
        "Below them are a timeline of the failover and the results of three faults.",
        scenario="drills",
        # Each change begins a new run, so that all results of a run have the same settings.
        controls=(
            settings.THRESHOLD.control(
                options={n: f"{n} missed in a row" for n in range(1, 9)}, restarts=True
            ).put_in_picture(),
            settings.FENCING.control(restarts=True).put_in_picture(),
            settings.ROUTING.control(
                label="Virtual IP", kind="toggle", restarts=True
            ).put_in_picture(),
        ),
        numbers=(
            readout("outage", "Outage after the plug is pulled", "s", decimals=1, drawn=True),
            readout("lost", "Orders lost after the wire is cut", drawn=True),
            readout("needless", "Failovers after a stall", drawn=True),
        ),
        status="none",
        moments={
            "pull_plug": "plug pulled",
            "cut_wire": "wire cut",
            "stall": "stall",
            "promoted": "failover",
            "one-primary": "split brain",
            "no-lost-writes": "orders lost",
        },
    ),
)
SUBJECTS = (
    Subject("drills"),
    Subject(
        "failover",
        task="Stop the primary database, and watch the standby take over. Which step is slowest?",
    ),
)
