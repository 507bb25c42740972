"""Ana's profile picture on two or three replicas, with one leader, two leaders or none."""

from labs.catalog.replication.settings import READ_FROM, REPLICATION, R
from labs.catalog.replication.switches import SESSIONS
from labs.engine.figures import Control, Figure, Number, Option, buttons, option
from labs.engine.subjects import Subject
from labs.parts.controls import make_running_control

MOMENTS = {
    "saved": "{node} saved",
    "stale_read": "stale read",
    "unavailable": "error for {node}",
    "conflict": "conflict",
}
ALT = "Each replica shows the profile picture that it holds, and each user the one last seen."
SLOW_LINKS = {"latency_ms": 200}
WAIT_FOR = {"asynchronous": "No follower", "semi-synchronous": "One", "synchronous": "Both"}
READS = {"leader": "Ask the leader", "own copy": "Answer locally"}
CITIES = {"places": {"s1": "Frankfurt", "s2": "Frankfurt", "s3": "Washington"}}


def connection(label: str, server: str) -> Control:
    options = (
        Option(label="Connected", value="connected", action="heal"),
        Option(label="Cut off", value="cut", action="partition", args={"nodes": [server]}),
    )
    return Control(name="link", kind="choice", label=label, options=options, start="connected")


def request(label: str, action: str, who: str, server: str) -> Option:
    return option(label, action, node=server, who=who, key="picture")


ANA_WRITES = request("Ana writes", "write", "Ana", "s1")
FAILED = Number(
    name="failed",
    label="Failed requests",
    source="operations",
    of="failed_percent",
    unit="%",
    most=0,
)
STALE = Number(name="stale", label="Stale reads, last 4 s", source="notes", of="stale_read", most=0)

FIGURES = (
    Figure(
        name="acknowledgements",
        title="How many replicas to wait for",
        task="The leader replicates each write. How many followers should it wait for?",
        picture="replication",
        alt=ALT,
        scenario="synchronous",
        parameters=SLOW_LINKS,
        controls=(
            REPLICATION.control("wait", "Wait for", WAIT_FOR, restarts=False, start="synchronous"),
            make_running_control("follower", "Follower s3", "s3"),
        ),
        numbers=(
            Number(
                name="latency", label="Write latency", source="operations", of="p50_ms", unit="ms"
            ),
            FAILED,
            Number(name="lag", label="Writes that s3 lacks"),
        ),
        show=CITIES,
        status="none",
        moments=MOMENTS,
    ),
    Figure(
        name="lag",
        title="Replication lag",
        task="Each of Ana's reloads asks a random replica. Protect her from stale reads.",
        picture="replication",
        alt=ALT,
        scenario="reloads",
        parameters={"places": "two regions"},
        controls=(SESSIONS.control(),),
        numbers=(STALE,),
        show=CITIES,
        moments=MOMENTS,
    ),
    Figure(
        name="partition",
        title="Consistency or availability",
        task="Partition the network. What can the replica in Washington still tell Ben?",
        picture="replication",
        alt=ALT,
        scenario="cap",
        parameters=SLOW_LINKS,
        controls=(
            connection("Washington", "s3"),
            READ_FROM.control(label="Reads", options=READS),
        ),
        numbers=(FAILED, STALE),
        show=CITIES,
        status="none",
        moments=MOMENTS,
    ),
    Figure(
        name="two-leaders",
        title="Two leaders, two writes",
        task="Cut the link, let both users write a new picture, and connect the servers again.",
        picture="replication",
        alt=ALT,
        scenario="two-leaders",
        parameters=SLOW_LINKS,
        controls=(
            connection("Servers", "s1"),
            buttons("requests", "", ANA_WRITES, request("Ben writes", "write", "Ben", "s2")),
        ),
        status="guarantees",
        moments=MOMENTS,
    ),
    Figure(
        name="read-repair",
        title="Quorums and read repair",
        task="Let s3 miss a write, connect it again, and then read from it.",
        picture="replication",
        alt=ALT,
        scenario="quorum",
        parameters=SLOW_LINKS,
        controls=(
            connection("Replica s3", "s3"),
            buttons("requests", "", ANA_WRITES, request("Ben reads", "read", "Ben", "s3")),
            R.control(
                "quorum",
                "Read quorum",
                {1: "1 replica", 2: "2 replicas"},
                kind="choice",
                restarts=False,
                args={"n": 3, "w": 2},
            ),
        ),
        status="guarantees",
    ),
)
SUBJECTS = (
    Subject(
        "partition",
        task="Cut Washington off, and let Ana write a new picture. What does Ben see there?",
        controls=(buttons("write", "", ANA_WRITES), "link", "reads"),
    ),
    Subject(
        "read-repair",
        task="Cut s3 off and let Ana write a new picture. Then connect s3, and let Ben read.",
    ),
)
