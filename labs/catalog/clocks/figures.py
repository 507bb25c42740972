"""Three servers write one title. They repeat no messages, so every event belongs to a write."""

from labs.catalog.clocks.settings import CLOCK, SKEW
from labs.engine.figures import Figure, button, readout
from labs.engine.subjects import Subject

FIGURES = (
    Figure(
        name="last-write-wins",
        title="Last write wins with clock skew",
        task="Ana wrote “Queen” on a server whose clock is ahead. Let Ben correct it to “Tiger”.",
        picture="clocks",
        alt="Three servers with their clocks, and a space-time diagram of the timestamped writes.",
        scenario="fast-clock",
        parameters={"resend": False, "skew_ms": 20_000},
        controls=(
            button("tiger", "Ben writes “Tiger”", "write", node="B", title="Tiger"),
            CLOCK.control(
                label="Timestamps", options={"wall": "Wall clock", "lamport": "Lamport clock"}
            ),
            SKEW.control(
                "skew", options={0: "none"} | {s * 1000: f"+{s} s" for s in (5, 10, 20, 30)}
            ),
        ),
        status="guarantees",
    ),
    Figure(
        name="causality",
        title="Vector clocks",
        task="Write titles and send messages. Make two writes concurrent, and then two ordered.",
        alt="A space-time diagram of three servers, in which every event has its vector. Below it "
        "are the titles that Ana, Ben and Carla see.",
        scenario="by-hand",
        numbers=(
            readout("concurrent", "Concurrent pairs", drawn=True),
            readout("messages", "Your messages", drawn=True),
            readout("final", "People who see the final title", drawn=True),
        ),
        status="none",
        moments={"conflict": "conflict", "new_try": "new try", "write": "", "send": "", "cut": ""},
    ),
    Figure(
        name="happened-before",
        title="Lamport clocks and vector clocks",
        task="Which events did Ben know of when he wrote “Tiger”? Click one to compare the two.",
        picture="clocks",
        alt="A space-time diagram of three writes, each with its Lamport timestamp and its vector.",
        scenario="chain",
        parameters={"resend": False},
        show={"vectors": True},
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "last-write-wins",
        title="Clock skew",
        task="Ana wrote “Queen” on a server with a fast clock. Can Ben overwrite it?",
    ),
)
