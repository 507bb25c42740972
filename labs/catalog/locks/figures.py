"""Two workers that buy one jacket, or that transfer money between two accounts."""

from labs.catalog.locks import settings
from labs.catalog.locks.switches import RULES
from labs.engine.figures import Control, Figure, Option, button, readout
from labs.engine.subjects import Subject

ALT = "Two workers take a lock with a lease, and read and write the stock of jackets in a store."
LEASE = settings.LEASE.control("lease", "Lease", {s * 1000: f"{s} s" for s in (2, 3, 5, 8, 10)})
NETWORK = Control(
    name="network",
    kind="choice",
    label="Network",
    options=(
        Option(label="Connected", value="connected", action="heal"),
        Option(label="Partitioned", value="partitioned", action="split"),
    ),
    start="connected",
)
FENCE = Control(
    name="fence",
    kind="choice",
    label="Fencing tokens",
    options=(
        Option(label="Off", value="off", parameters={"fencing": False}),
        Option(label="Writes", value="writes", parameters={"fencing": True, "fence_reads": False}),
        Option(
            label="Reads and writes", value="all", parameters={"fencing": True, "fence_reads": True}
        ),
    ),
    start="off",
)
FREEZE = button("freeze", "Freeze Ana for 6 s", "freeze", node="Ana", seconds=6)
DEADLOCKED = readout("deadlocked", "Deadlocked workers", most=0)


FIGURES = (
    Figure(
        name="race",
        title="A race condition",
        task="Each worker reads the stock, works, and then writes 0. Stop the second sale.",
        picture="lock",
        alt="Two workers read and write the stock of jackets in a store, without a lock.",
        scenario="race",
        controls=(RULES["compare_and_set"].control("cas"),),
        status="guarantees",
        moments={
            "read": "{node} reads",
            "sold": "sold to {worker}",
            "oversold": "sold twice",
            "changed": "write rejected",
        },
    ),
    Figure(
        name="timeline",
        title="Leases and fencing",
        task="Stretch Ana's pause past her lease. Can you sell the jacket twice despite fencing?",
        alt="A timeline of one sale: the leases, Ana's pause, and the reads and writes that Ana's "
        "and Ben's workers send to the store.",
        scenario="single-sale",
        controls=(
            settings.PAUSE.control("pause", options=settings.PAUSES_S).put_in_picture(),
            FENCE,
        ),
        numbers=(
            readout("sold", "Sales of the jacket", drawn=True),
            readout("answered", "Finished sales", drawn=True),
        ),
        status="none",  # the picture shows the second sale, and who suffers from it
        moments={
            "one-buyer": "",
            "one-at-a-time": "",
            "expired": "lease expired",
            "sold": "sold to {worker}",
            "oversold": "sold twice",
            "fenced": "write refused",
        },
    ),
    Figure(
        name="cycle",
        title="Deadlock and lock ordering",
        task="Take locks until the waiting forms a cycle. Then find orders that cannot form one.",
        alt="Four transfers and three accounts. Arrows show which locks each worker holds and "
        "waits for, and each lock shows its lease.",
        scenario="by-hand",
        controls=(RULES["detection"].control().put_in_picture(),),
        numbers=(
            readout("cycle", "Workers in a cycle", drawn=True),
            readout("sent", "Sent at the first try", drawn=True),
            readout("retried", "Sent after an abort", drawn=True),
        ),
        status="none",
        moments={
            "circle": "deadlock",
            "victim": "{worker} aborted",
            "rush": "all four start",
            "take_lock": "",
            "swap_order": "",
        },
    ),
    Figure(
        name="lease",
        title="A lock with a lease",
        task="Freeze Ana's worker while it holds the lock, and watch its lease.",
        picture="lock",
        alt=ALT,
        scenario="lease",
        controls=(FREEZE, LEASE),
        status="guarantees",
    ),
    Figure(
        name="fencing",
        title="Fencing tokens",
        task="Freeze Ana's worker until its lease expires. Can the store reject its late write?",
        picture="lock",
        alt=ALT,
        scenario="lease",
        controls=(RULES["fencing"].control(), FREEZE),
        status="guarantees",
    ),
    Figure(
        name="majority",
        title="Three lock servers",
        task="Partition the network between the lock servers. Who gets the lock now?",
        picture="lock",
        alt=ALT,
        scenario="quorum",
        parameters={"majority": False},
        controls=(
            NETWORK,
            RULES["majority"].control(label="Require a majority"),
        ),
        status="guarantees",
    ),
    Figure(
        name="deadlock",
        title="Deadlock",
        task="Each transfer locks its own account first. Find a way to let both finish.",
        alt="Arrows show which of two accounts each worker holds, and which one it waits for.",
        scenario="deadlock",
        parameters={"round_s": 6},
        controls=(
            RULES["detection"].control(),
            RULES["ordering"].control(),
        ),
        numbers=(DEADLOCKED,),
        status="none",
    ),
)
SUBJECTS = (Subject("timeline"),)
