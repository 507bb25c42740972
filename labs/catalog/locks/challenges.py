"""Four ways to sell the last jacket twice and their repairs, and two ways out of a deadlock."""

from labs.catalog.locks import goals
from labs.engine.actions import at
from labs.engine.goals import Challenge

UNLOCK = at(2, "turn_off", rule="locking")
FREEZE, FREEZE_AGAIN = (at(second, "freeze", node="Ana", seconds=6) for second in (2, 12))
REBOOT, REBOOT_AGAIN = (at(second, "reboot", node="lock1") for second in (2, 16))
SPLIT = at(5, "split")

CHALLENGES = (
    Challenge(
        name="close-the-race",
        title="Oversell by a race, then prevent it",
        goal=goals.CloseTheRace,
        scenario="lease",
        brief="Let two buyers get the same jacket although nothing fails. Then prevent it without "
        "a lock.",
        hints=(
            "Which rule makes Ben wait for Ana?",
            "With “Compare and set”, the store refuses a write if the row has changed.",
        ),
        solution=(UNLOCK, at(11, "turn_on", rule="compare_and_set")),
        near_miss=(UNLOCK, at(11, "turn_on", rule="locking")),
        figure="lease",
        controls=("locking", "compare_and_set", "ordering"),
    ),
    Challenge(
        name="break-the-lease",
        title="Break a lock with a pause",
        goal=goals.BreakTheLease,
        scenario="lease",
        brief="Every worker takes the lock. Pause one of them so that a jacket is sold twice.",
        hints=(
            "Pause Ana while she is working: she has read the stock, but has not written yet.",
            "Resume her when Ben has the jacket.",
        ),
        solution=(at(2, "pause", node="Ana"), at(9, "resume", node="Ana")),
        near_miss=(at(2, "pause", node="Ana"), at(3.5, "resume", node="Ana")),
    ),
    Challenge(
        name="close-the-pause",
        title="Oversell by a pause, then prevent it",
        goal=goals.CloseThePause,
        scenario="lease",
        brief="Sell a jacket twice with a pause. Then make the store recognise a former holder of "
        "the lock, and pause again.",
        hints=(
            "Freeze Ana before her write, for longer than the lease.",
            "After the second sale, turn “Fencing tokens” on and freeze her again.",
        ),
        solution=(FREEZE, at(10, "turn_on", rule="fencing"), FREEZE_AGAIN),
        near_miss=(FREEZE, at(10, "turn_on", rule="time_outs"), FREEZE_AGAIN),
        figure="fencing",
    ),
    Challenge(
        name="close-the-restart",
        title="Oversell by a restart, then prevent it",
        goal=goals.CloseTheRestart,
        scenario="forgetful",
        brief="Make the lock server forget who holds the lock, so that a jacket is sold twice. "
        "Then repair it, and show that the same fault does no harm.",
        hints=(
            "Restart lock server 1 soon after Ana begins to work.",
            "Turn “Keep locks on disk” on, and restart lock server 1 while Ana works and Ben "
            "waits.",
        ),
        solution=(REBOOT, at(12, "turn_on", rule="remember"), REBOOT_AGAIN),
        near_miss=(REBOOT, at(12, "turn_on", rule="remember")),
        controls=("renewal", "remember", "reboot"),
        panels=("Locks",),
    ),
    Challenge(
        name="close-the-split",
        title="Oversell by a partition, then prevent it",
        goal=goals.CloseTheSplit,
        scenario="quorum",
        parameters={"majority": False},
        brief="Here any one of three lock servers can grant the lock. Cut links so that a jacket "
        "is sold twice. Then sell safely while the links are still cut.",
        hints=(
            "With “Partition the lock service”, Ana and Ben reach different lock servers.",
            "Two sides cannot both have a majority. Turn that rule on.",
        ),
        solution=(SPLIT, at(11, "turn_on", rule="majority")),
        near_miss=(SPLIT, at(11, "heal"), at(11, "turn_on", rule="majority")),
    ),
    Challenge(
        name="free-the-deadlock",
        title="Free a deadlock and lose no work",
        goal=goals.FreeTheDeadlock,
        scenario="deadlock",
        brief="Ana and Ben wait for each other. End the wait so that both transfers get done.",
        hints=(
            "A worker that you stop forgets its transfer. Lock ordering comes too late now.",
            "One worker must release its lock and retry. Two of the rules make it do so.",
        ),
        solution=(at(7, "turn_on", rule="detection"),),
        near_miss=(at(7, "crash", node="Ben"), at(11, "restart", node="Ben")),
        figure="deadlock",
        controls=("ordering", "detection", "time_outs"),
    ),
    Challenge(
        name="prevent-the-deadlock",
        title="Prevent the deadlock",
        goal=goals.PreventTheDeadlock,
        scenario="deadlock",
        parameters={"detection": True},
        brief="In every round, the lock server finds a cycle and aborts Ben. Keep the "
        "locks, and make a cycle impossible.",
        hints=(
            "Which account does each worker lock first?",
            "With “Lock ordering”, Ben waits before he holds anything.",
        ),
        solution=(at(11, "turn_on", rule="ordering"),),
        near_miss=(at(11, "turn_off", rule="locking"),),
        figure="deadlock",
        controls=("locking", "ordering", "time_outs"),
    ),
)
