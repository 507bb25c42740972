"""A log that is replayed into balances, and a stream that is counted in windows."""

from labs.catalog.streams import dashboard, repair
from labs.catalog.streams.ledger import CORRECT, FAULTY, TODAY
from labs.catalog.streams.messages import STREAM, TOTALS
from labs.catalog.streams.projection import BEGINNING
from labs.catalog.streams.settings import ALLOWANCE, CODE, LATE_EVENTS
from labs.catalog.streams.stream import DROP, UPDATE
from labs.engine.figures import Figure, Number, button, readout, slider, toggle
from labs.engine.subjects import Subject
from labs.parts.controls import make_running_control

ALT = "The events of a log, of which a projection has applied some, and the balances that result."

FIGURES = (
    Figure(
        name="replay",
        title="Repair by replay",
        task="A bug has subtracted refunds instead of adding them. Repair the balances.",
        picture="projection",
        alt=ALT,
        scenario="few-payments",
        parameters={"code": FAULTY, "snapshot_every": 0},
        controls=(
            CODE.control(
                "code", "Code", {FAULTY: "Faulty", CORRECT: "Fixed"}, restarts=False, start=FAULTY
            ),
            button("replay", "Replay the log", "rebuild", start=BEGINNING),
        ),
        numbers=(Number(name="missing", label="Error in Ana's balance", unit="€", most=0),),
        status="none",
    ),
    Figure(
        name="snapshots",
        title="Event sourcing with snapshots",
        task="Stop the projection and start it again. Which events does it have to read?",
        picture="projection",
        alt=ALT,
        scenario="few-payments",
        controls=(
            slider(
                "travel",
                "Time travel",
                {event: f"to event {event}" for event in range(2, TODAY + 1, 2)},
                TODAY,
                action="look_back",
                arg="event",
            ),
            make_running_control("projection", "Projection", TOTALS),
        ),
        numbers=(
            Number(name="lag", label="Events to apply"),
            readout("past", "Ana's past balance", "€"),
        ),
        show={"snapshots": True},
        status="none",
    ),
    Figure(
        name="watermark",
        title="Windows and the watermark",
        task="Ana's payments arrive late from a tunnel. Make the stream agree with the batch job.",
        alt="Payments by event time and processing time, with windows and a rising watermark.",
        scenario="tunnel",
        status="none",
        controls=(
            ALLOWANCE.control(
                "allowance", options={1000 * s: f"{s} s" for s in (0, 1, 4, 8)}, kind="choice"
            ),
            LATE_EVENTS.control("late", options={DROP: "Drop", UPDATE: "Update"}),
            button("again", "Another tunnel", "tunnel", phone="Ana", seconds=7),
        ),
        numbers=(
            Number(
                name="dropped",
                label="Dropped, last 8 s",
                source="notes",
                of="late_dropped",
                span_s=8,
                most=0,
            ),
            Number(
                name="wait",
                label="Result latency",
                source="field",
                of="waited_ms",
                only=(STREAM,),
                unit="s",
                scale=0.001,
                decimals=1,
            ),
        ),
    ),
    Figure(
        name="dashboard",
        title="Early totals or complete ones",
        task="Drag the allowance. Can the owner have the right totals within 3\u00a0seconds?",
        alt="Payments fall into the windows of their event time. The watermark closes each window, "
        "and its total appears on the owner's dashboard.",
        scenario=dashboard.TOPIC,
        controls=(
            ALLOWANCE.control(
                "allowance",
                options={ms: f"{ms // 1000} s" for ms in dashboard.ALLOWANCES_MS},
                restarts=True,
            ).put_in_picture(),
            LATE_EVENTS.control(
                "late", "Corrections", {DROP: "Off", UPDATE: "On"}, kind="toggle", restarts=True
            ).put_in_picture(),
        ),
        numbers=(
            readout("wait", "Wait for a total", "s", decimals=1, drawn=True),
            readout("missing", "Missing from the totals", "€", drawn=True),
            readout("corrections", "Corrections made", drawn=True),
        ),
        moments={
            "window_closed": "window closed",
            "late_dropped": "dropped",
            "corrected": "corrected",
        },
        status="none",
    ),
    Figure(
        name="wrong-balance",
        title="Repair a wrong balance",
        task="A bug subtracts refunds. Repair Ana's balance with a short replay and no e-mails.",
        alt="Ana's balance after each event of a week, above the log and its nightly snapshots.",
        scenario=repair.TOPIC,
        controls=(
            slider(
                "day",
                "Replay from",
                {day: day for day in repair.DAYS},
                repair.DAYS[-1],
                action="choose_day",
                arg="day",
            ).put_in_picture(),
            toggle(
                "fix", "Fixed code", FAULTY, CORRECT, FAULTY, action="deploy", arg="code"
            ).put_in_picture(),
            toggle(
                "receipts", "Send e-mails", "off", "on", "on", action="set_receipts", arg="state"
            ).put_in_picture(),
        ),
        numbers=(
            readout("error", "Missing from Ana's balance", "€", drawn=True),
            readout("downtime", "Downtime", "s", decimals=1, drawn=True),
            readout("emails", "E-mails sent again", drawn=True),
        ),
        show={"scorer": TOTALS},
        moments={
            "replay_week": "replay",
            "round_ended": "{error} € missing",
            "balances-follow-events": "",
            "one-receipt": "",
            "choose_day": "",
        },
        status="none",
    ),
)
SUBJECTS = (Subject("wrong-balance"),)
