"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting

UNTIL_US = 14_000_000
REBUILD = (at(1, "rebuild", start="beginning"),)
TUNNEL = (at(1, "tunnel", phone="Ana", seconds=11),)


SWITCHES = (
    Setting(
        "store_once",
        "Deduplicate payments",
        True,
        help="The log recognises a payment that arrives a second time.",
        without=Counterexample(
            "stored-once", UNTIL_US, (at(1, "cut_one_way", a="log", b="Ana"), at(5, "heal"))
        ),
    ),
    Setting(
        "fee_from_event",
        "Take the fee from the event",
        True,
        help="A purchase costs a fee of 1 € today, and was free last week. With this off, a "
        "replay looks up today's fee.",
        without=Counterexample("balances-follow-events", UNTIL_US, REBUILD),
    ),
    Setting(
        "quiet_replay",
        "Send no e-mails in a replay",
        True,
        help="The projection remembers which events have had their receipt.",
        without=Counterexample("one-receipt", UNTIL_US, REBUILD),
    ),
    Setting(
        "snapshot_position",
        "A snapshot knows its last event",
        True,
        help="A replay continues after that event. With this off, it adds the whole log to "
        "the snapshot.",
        without=Counterexample(
            "balances-follow-events",
            UNTIL_US,
            (at(1, "crash", node="totals"), at(2, "restart_all")),
        ),
    ),
    Setting(
        "event_time",
        "Use event time",
        True,
        help="The time at which a payment happened decides its window. With this off, its "
        "processing time decides.",
        without=Counterexample("windows-add-up", UNTIL_US, TUNNEL),
    ),
    Setting(
        "ignore_idle",
        "Ignore an idle source",
        True,
        help="With a watermark for each phone, the stream does not wait for a phone that is 4 s "
        "behind the other.",
        without=Counterexample("windows-close", UNTIL_US, TUNNEL, {"per_phone": True}),
    ),
    Setting(
        "complete_input",
        "The batch job waits for all data",
        True,
        help="It reports a window only when both phones have sent everything up to its end.",
        without=Counterexample("batch-is-exact", UNTIL_US, TUNNEL),
    ),
)
