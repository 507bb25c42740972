"""What a student can try to bring about, from gentle to hard."""

from labs.catalog.streams import goals
from labs.catalog.streams.settings import ALLOWANCE, CODE, LATE_EVENTS
from labs.engine.actions import at
from labs.engine.goals import Challenge

TUNNEL = at(1, "tunnel", phone="Ana", seconds=8)
FIX = CODE.at(1, "correct")

CHALLENGES = (
    Challenge(
        name="find-overdraft",
        title="Find the purchase that put Ben in debt",
        brief="Last week ended with event 24, and Ben's balance was below zero. Travel in time to "
        "the event that took it there, and to the event before it.",
        goal=goals.FindOverdraft,
        scenario="accounts",
        hints=(
            "“Travel in time” shows the balances after any event, in the tab Balances.",
            "Look at the middle of the week first. Then halve the part that is left.",
        ),
        solution=(at(1, "look_back", event=16), at(4, "look_back", event=17)),
        near_miss=(at(1, "look_back", event=17), at(4, "look_back", event=18)),
        panels=("Balances", "Log"),
    ),
    Challenge(
        name="batch-knows-more",
        title="Make batch and stream disagree",
        brief="Both read the same log. Make the batch job count more payments in a window than "
        "the stream did.",
        goal=goals.BatchKnowsMore,
        scenario="windows",
        hints=(
            "The stream drops a payment that arrives after its window has closed.",
            "Send one phone into a tunnel for 8 s. The other phone must move the watermark on.",
        ),
        solution=(TUNNEL,),
        near_miss=(at(1, "pause", node="stream"), at(9, "resume", node="stream")),
        figure="watermark",
        controls=("tunnel",),
        panels=("Windows",),
    ),
    Challenge(
        name="correct-result",
        title="Answer early, and correct it later",
        brief="Let a window close without one of its payments. Then have the stream correct the "
        "result when the payment arrives.",
        goal=goals.CorrectResult,
        scenario="windows",
        hints=(
            "A longer allowance avoids the correction, but it delays every result.",
            "Change “Late events” before a phone comes out of a long tunnel.",
        ),
        solution=(TUNNEL, LATE_EVENTS.at(3, "update")),
        near_miss=(TUNNEL, LATE_EVENTS.at(12, "update")),
        figure="watermark",
    ),
    Challenge(
        name="repair-totals",
        title="Repair last week's wrong totals",
        brief="Since last week the projection has subtracted each refund instead of adding it. "
        "Make both balances right. Nobody may get an old receipt again.",
        goal=goals.RepairTotals,
        scenario="bug",
        hints=(
            "The events are right. New code changes only what happens to the next events.",
            "Which code calculated the snapshots?",
            "Deploy the correct code. Then rebuild the balances from the beginning.",
        ),
        solution=(FIX, at(3, "rebuild", start="beginning")),
        near_miss=(FIX, at(3, "rebuild", start="snapshot")),
        panels=("Balances",),
    ),
    Challenge(
        name="under-one-percent",
        title="Choose the watermark that loses under 1 %",
        brief=f"Set an allowance with which under 1 % of at least {goals.SAMPLE} events are late. "
        f"Each result must come within {goals.WAIT_MS_MAX / 1000} s after the end of its window.",
        goal=goals.UnderOnePercent,
        scenario="rush",
        hints=(
            "Each new allowance starts a new count, which takes about ten seconds.",
            "A result needs the allowance and about half a second more.",
            "The weak signal delays a payment by 2 s at most.",
        ),
        solution=(ALLOWANCE.at(2, 2000),),
        near_miss=(ALLOWANCE.at(2, 3500),),
        panels=("Windows",),
    ),
)
