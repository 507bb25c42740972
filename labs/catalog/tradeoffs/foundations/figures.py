"""The figures of these experiments, and the challenge that is played in the first."""

from labs.catalog.tradeoffs.figures import score
from labs.catalog.tradeoffs.foundations.fleet import SIZES, RushExperiment
from labs.catalog.tradeoffs.foundations.moves import BAD_DAY, QUOTAS, SERVERS, SIZE
from labs.engine.actions import at
from labs.engine.events import NoteEvent
from labs.engine.figures import Figure, click, toggle
from labs.engine.goals import Challenge, NoteGoal
from labs.engine.simulation import Simulation

LIMITS = RushExperiment.limits
FLEET_CONTROLS = (
    SERVERS.control().put_in_picture(),
    SIZE.control(options={size: f"{size} orders/s" for size in SIZES}).put_in_picture(),
)
FIGURES = (
    Figure(
        name="fleet",
        picture="rented-servers",
        title="Lose a server",
        task="Stop a server. Can the others serve everybody, within the budget?",
        alt="Orders travel from customers to servers, where they queue. A full queue turns "
        "customers away.",
        scenario="fleet",
        controls=FLEET_CONTROLS,
        numbers=(
            score("refused", "Customers turned away"),
            score("load", "Load", "%"),
            score("rent", "Rent in dollars"),
        ),
        moments={"crash": "server stopped", "restart": "server started"},
        status="none",
    ),
    Figure(
        name="spares",
        title="Find the single points of failure",
        task="Stop a machine, and buy spares. Can you meet the limits on the bad day?",
        alt="Twelve orders run down through four services. An order ends at a stopped machine "
        "that it needs, unless that machine has a spare.",
        scenario="spares",
        controls=(BAD_DAY.control().put_in_picture(),),
        numbers=(score("lost", "Orders lost"), score("spent", "Dollars spent on spares")),
        moments={
            "stop_only": "power switched",
            "toggle_spare": "spare",
            "round_ended": "{lost} lost",
        },
        status="none",
    ),
    Figure(
        name="lamps",
        title="Cut the link between two replicas",
        task="Cut the link, and drag the quotas. Can you sell every lamp exactly once?",
        alt="Accra and Berlin each have a list of the same eight lamps and their buyers. News of "
        "each sale crosses the link between them.",
        scenario="lamps",
        controls=(
            toggle(
                "link",
                "Cut the link",
                "connected",
                "cut",
                "connected",
                action="set_cable",
                arg="state",
            ).put_in_picture(),
            *(quota.control().put_in_picture() for quota in QUOTAS),
        ),
        numbers=(
            score("twice", "Lamps sold twice"),
            score("unsold", "Lamps unsold"),
            score("shared", "Lamps in both quotas"),
        ),
        moments={"start_round": "sale opened", "round_ended": "{twice} sold twice"},
        status="none",
    ),
    Figure(
        name="checkout",
        title="Call, or leave a message",
        task="Stop Mail, and add queues. Can you answer every customer quickly and truthfully?",
        alt="Six customers wait while the shop calls four services. Each wire can get a queue, in "
        "which jobs wait instead.",
        scenario="checkout",
        numbers=(
            score("errors", "Errors"),
            score("revoked", "False promises"),
            score("slowest", "Longest wait", "s", decimals=1),
        ),
        moments={
            "start_round": "replay",
            "stop_service": "service stopped",
            "toggle_queue": "queue",
            "round_ended": "{errors} errors",
        },
        status="none",
    ),
    Figure(
        name="distance",
        title="Place servers on a map",
        task="Drag the server and its replica. Can you make both pages and writes fast?",
        alt="Messages cross a world map between four customers and the shop's servers. A bar for "
        "each customer shows the three round trips of a page.",
        scenario="distance",
        numbers=(score("page", "Slowest page", "ms"), score("copy", "Copying a write", "ms")),
        moments={
            "move_server": "server moved",
            "move_replica": "replica moved",
            "round_ended": "{page} ms",
        },
        status="none",
    ),
)


class Headroom(NoteGoal):
    start = "Choose your servers, and then stop one."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        parameters, scores = simulation.parameters, note.fields
        if note.name != "round_ended" or parameters["topic"] != "fleet" or not parameters["rush"]:
            return
        if scores["refused"]:
            self.fall_back(0, "More orders arrive than the running servers can handle.")
        elif not scores["stopped"]:
            self.fall_back(25, "Everybody is served so far. Now stop a server.")
        elif scores["load"] > LIMITS["load"]:
            self.fall_back(50, f"The remaining servers have a load of {scores['load']} %.")
        elif scores["rent"] > LIMITS["rent"]:
            self.fall_back(75, f"That is enough capacity, but it costs ${scores['rent']} a day.")
        else:
            self.reach(
                100,
                f"The same orders keep the remaining servers {scores['load']} % busy. Larger "
                "servers waste more on the spare, and smaller ones on their base price.",
                note.seq,
            )


HEADROOM = Challenge(
    name="headroom",
    title="Outgrow the largest server",
    brief=f"Rent servers for at most ${LIMITS['rent']} a day, and stop one. The others must serve "
    f"everybody at a load of {LIMITS['load']} % or less.",
    goal=Headroom,
    hints=(
        "17 orders a second are 60 % of about 29, so the running servers need that capacity.",
        "Compare three, four and five running servers, and remember to pay for the stopped one.",
    ),
    scenario="fleet",
    parameters={"rush": True, "servers": 1, "size": 12},
    solution=(SERVERS.at(2, 4), SIZE.at(3, 10), at(4, "crash", node="s1")),
    near_miss=(SERVERS.at(2, 6), at(4, "crash", node="s1")),
    figure="fleet",
    controls=(
        *FLEET_CONTROLS,
        click("power", "node", "Click a server to stop or start it.", "crash", "restart"),
    ),
)
