"""One figure for each protocol: rumours, anti-entropy, membership, and a set that merges."""

from labs.catalog.gossip.phones_figure import PHONES_FIGURE
from labs.catalog.gossip.sales_figure import SALES_FIGURE
from labs.catalog.gossip.settings import FAN_OUT, SUSPICION
from labs.catalog.gossip.switches import ANTI_ENTROPY, TAGS
from labs.engine.figures import Control, Figure, Option, button, buttons, click, option, readout
from labs.engine.subjects import Subject
from labs.parts.controls import make_running_control

ROUNDS = 8
CONNECTION = Control(
    name="link",
    kind="choice",
    label="Replica n4",
    options=(
        Option(label="Cut off", value="cut", action="partition", args={"nodes": ["n4"]}),
        Option(label="Connected", value="connected", action="heal"),
    ),
    start="cut",
)
EDITS = buttons(
    "edits",
    "",
    option("Delete on the phone", "delete", node="phone"),
    option("Add on the laptop", "add", node="laptop"),
    option("Go online", "heal"),
)


FIGURES = (
    Figure(
        name="rumour",
        title="A rumour among thirty nodes",
        task="In each round, updated nodes gossip to random peers. Spread an update faster.",
        alt="Thirty nodes in a ring change colour as the update reaches them, round by round.",
        scenario="news",
        parameters={"nodes": 30, "rounds": ROUNDS, "anti_entropy": False},
        controls=(
            FAN_OUT.control(
                "fan-out",
                options={1: "1 node", 2: "2 nodes", 3: "3 nodes"},
                args={"rounds": ROUNDS},
            ),
            button("update", "New update", "set", node="n1"),
            click("stop", "node", "Click a node to stop or start it.", "crash", "restart"),
        ),
        numbers=(
            readout("informed", "Updated nodes", "of 30"),
            readout("rounds", "Rounds"),
            readout("sent", "Messages sent"),
        ),
        status="none",
    ),
    Figure(
        name="anti-entropy",
        title="A replica that missed the update",
        task="n4 is cut off while the last jacket is sold. Bring it up to date.",
        alt="Four replicas show their stock, and exchange rumours, comparisons and repairs.",
        scenario="missed",
        parameters={"anti_entropy": False},
        controls=(CONNECTION, ANTI_ENTROPY.control("anti-entropy")),
        numbers=(readout("stale", "Stale replicas", "of 4", most=0),),
        status="none",
    ),
    Figure(
        name="membership",
        title="Failure detection",
        task="The nodes probe each other. Pause n5, and watch what the others believe about it.",
        alt="Five nodes, each with its list of the members that are alive, suspected or removed.",
        scenario="members",
        controls=(
            make_running_control("node", "Node n5", "n5", "paused"),
            SUSPICION.control(
                "timeout", options={1000 * s: f"{s} s" for s in (2, 5, 10, 20)}, restarts=False
            ),
        ),
        numbers=(
            readout("alive", "Trust n5", "of 4"),
            readout("suspect", "Suspect n5", "of 4"),
            readout("dead", "Removed n5", "of 4", most=0),
        ),
        status="none",
    ),
    Figure(
        name="tagged-set",
        title="Merging offline edits",
        task="Delete the tuna on the phone, add it again on the laptop, and then go online.",
        alt="A shopping list on a phone, a laptop and in the cloud, with the tag of each item.",
        scenario="offline",
        parameters={"tag_additions": False},
        controls=(EDITS, TAGS.control("tags", "Tag each addition")),
        numbers=(readout("tuna", "Lists with tuna", "of 3"),),
        status="guarantees",
    ),
    SALES_FIGURE,
    PHONES_FIGURE,
)
SUBJECTS = (Subject("sold-out"),)
