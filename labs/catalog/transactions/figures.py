"""Two sessions on one database, two-phase commit, and a saga."""

from labs.catalog.transactions import settings
from labs.catalog.transactions.database import READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE
from labs.catalog.transactions.server import AFTER
from labs.catalog.transactions.stories import ORDER, PEOPLE, STORIES, WRONG_ADDRESS
from labs.engine.figures import Control, Figure, Option, button, buttons, option, readout
from labs.engine.subjects import Subject
from labs.parts.controls import make_running_control

MOMENTS = {"committed": "commit", "conflict": "abort", "round_wrong": "wrong result"}
ALT = "Two sessions run their statements in turn, beside the versions of the rows that they use."
LEVELS = {level: level.capitalize() for level in (READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE)}
ADDRESSES = {WRONG_ADDRESS: "Wrong", ORDER: "Valid"}
ISOLATION = settings.ISOLATION.control("level", "Isolation", LEVELS)
TURNS = buttons(
    "turn", "Next statement", *(option(who, "next_statement", who=who) for who in PEOPLE)
)
ABORTS = readout("aborts", "Aborts")
SALES = (readout("sold", "Calendars sold"), readout("lost", "Lost updates", most=0), ABORTS)
SCHEDULE_ALT = "Six statements of Ana and Ben in an order that you choose, and their result."
SCHEDULE_MOMENTS = {"reorder": "new schedule", "conflict": "abort", "round_wrong": "wrong result"}
SESSION_ABORTS = tuple(
    readout(f"{who.lower()}_aborts", f"{who}'s aborts", drawn=True) for who in PEOPLE
)


def make_level_slider(start: str) -> Control:
    """It never starts a new run, which would forget the reader's schedule and tries."""
    return settings.ISOLATION.control(
        "level", "Isolation level", LEVELS, kind="slider", restarts=False, start=start
    ).put_in_picture()


FIGURES = (
    Figure(
        name="lost-update",
        title="A lost update",
        task="Ana and Ben each sell one of 7 calendars. Which isolation level leaves 5?",
        picture="sessions",
        alt=ALT,
        scenario="lost-sale",
        parameters={"pause_ms": 4000, "latency_ms": 400, "gap_ms": 400},
        controls=(ISOLATION,),
        numbers=SALES,
        show={"rows": STORIES["lost sale"].rows},
        moments=MOMENTS,
    ),
    Figure(
        name="interleaving",
        title="Two transactions, step by step",
        task="Ana and Ben each sell one of 7 calendars. Choose who goes next. Can you lose a sale?",
        picture="sessions",
        alt=ALT,
        scenario="by-hand",
        controls=(TURNS, ISOLATION),
        numbers=SALES,
        status="none",  # the numbers start again with each round, while a violation would stay
        show={"rows": STORIES["lost sale"].rows},
        moments=MOMENTS,
    ),
    Figure(
        name="write-skew",
        title="Write skew",
        task="Each vet signs off if both are on call. Which isolation level keeps one on call?",
        picture="sessions",
        alt=ALT,
        scenario="missing-vet",
        parameters={"pause_ms": 4000, "latency_ms": 400, "gap_ms": 400},
        controls=(ISOLATION,),
        numbers=(readout("total", "Vets on call", least=1), ABORTS),
        show={"rows": STORIES["missing vet"].rows},
    ),
    Figure(
        name="two-phase-commit",
        title="Two-phase commit",
        task="Crash the coordinator between the two phases. What can the shards do without it?",
        alt="A coordinator asks two shards to prepare, and then tells them to commit.",
        scenario="slow-shards",
        controls=(
            button("fail", "Crash after deciding", "hang", point=AFTER),
            button("restart", "Restart coordinator", "reboot", node="coordinator"),
        ),
        numbers=(readout("locked", "Locked rows"), readout("doubt", "Shards in doubt", most=0)),
        status="none",
    ),
    Figure(
        name="coordinator",
        title="Be the coordinator",
        task="Move 20 euros from Ben to Ana. What can the shards do if you crash on the way?",
        alt="You send prepare and commit to two shards, while customers queue at the locked rows.",
        scenario="manual-commit",
        controls=(
            Control(
                name="timeout",
                kind="toggle",
                label="Time out and abort instead of asking",
                options=(
                    Option(label="Off", value="off", parameters={"wait_in_doubt": True}),
                    Option(label="On", value="on", parameters={"wait_in_doubt": False}),
                ),
                start="off",
                drawn=True,
            ),
        ),
        numbers=(
            readout("doubt", "Shards in doubt", most=0, drawn=True),
            readout("aborted", "Shards that aborted", drawn=True),
            readout("lost", "Euros lost", most=0, drawn=True),
        ),
        status="none",  # each payment has its own result, while a violation would stay
        moments={
            "coordinate": "",
            "next_payment": "new payment",
            "decided": "COMMIT on disk",
            "crash_coordinator": "crash",
            "restart": "restart",
            "gave_up": "{node} aborts",
        },
    ),
    Figure(
        name="saga",
        title="A saga",
        task="What becomes of the earlier steps if a service refuses, or does not answer?",
        alt="A coordinator runs four steps from left to right, and their compensations backwards.",
        scenario="wrong-address",
        parameters={"latency_ms": 450},
        controls=(
            settings.WORKLOAD.control(
                "address", "Address", ADDRESSES, restarts=False, start=WRONG_ADDRESS
            ),
            make_running_control("payment", "Payment", "payment", "paused"),
        ),
        numbers=(readout("effects", "Steps in effect"), readout("undone", "Compensations")),
        status="none",
    ),
    Figure(
        name="compensations",
        title="Take back half a purchase",
        task="Make a service refuse or hang. Which compensations put the stock and the card right?",
        alt="Four services move a jacket, money, a parcel and an e-mail. You choose what to undo.",
        scenario="manual-saga",
        numbers=(
            readout("left", "Steps left in effect", most=0, drawn=True),
            readout("late", "Late steps left in effect", most=0, drawn=True),
            readout("needless", "Needless compensations", most=0, drawn=True),
        ),
        status="none",  # each order has its own result, while a violation would stay
        moments={
            "place_order": "new order",
            "halted": "{service} fails",
            "compensate": "",
            "close_order": "",
            "whole-orders": "",
        },
    ),
    Figure(
        name="schedule",
        title="Lose a sale",
        task="Ana and Ben each sell a calendar. Reorder their statements to beat each level.",
        alt=SCHEDULE_ALT,
        scenario="scheduled-sales",
        controls=(make_level_slider(READ_COMMITTED),),
        numbers=(readout("lost", "Lost updates", most=0, drawn=True), *SESSION_ABORTS),
        status="none",  # each try has its own result, while a violation would stay
        show={"story": "lost sale", "rows": STORIES["lost sale"].rows},
        moments=SCHEDULE_MOMENTS,
    ),
    Figure(
        name="rota",
        title="Leave no vet on call",
        task="Each vet signs off if both are on call. Reorder their statements to beat each level.",
        picture="schedule",
        alt=SCHEDULE_ALT,
        scenario="scheduled-vets",
        controls=(make_level_slider(REPEATABLE_READ),),
        numbers=(readout("on_call", "Vets on call", least=1, drawn=True), *SESSION_ABORTS),
        status="none",
        show={"story": "missing vet", "rows": STORIES["missing vet"].rows},
        moments=SCHEDULE_MOMENTS,
    ),
)
SUBJECTS = (Subject("schedule"), Subject("compensations"))
