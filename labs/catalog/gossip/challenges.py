"""What students are asked to bring about, from gentle to hard."""

from labs.catalog.gossip import goals
from labs.catalog.gossip.steps import script
from labs.engine.figures import form
from labs.engine.goals import Challenge

TWO_WORDS = script((2, "cut-off-first"), (3, "type-the"), (5, "type-now"), (8, "heal"))
FIRST_PAUSE = script((1, "pause-last"), (15, "resume-last"))
SECOND_PAUSE = script((22, "pause-last"), (34, "resume-last"))

CHALLENGES = (
    Challenge(
        name="miss-the-news",
        title="Let a node miss the update",
        brief="Change the stock so that the rumour ends before one node has heard it. Then let "
        "that node catch up without a new change.",
        goal=goals.MissedNews,
        scenario="shop",
        hints=(
            "A node that is stopped or cut off hears nothing.",
            "Cut one node off and set the stock at another. Repair the links when the rumour has "
            "ended.",
        ),
        solution=script((1, "cut-off-last"), (2, "sell"), (12, "heal")),
        near_miss=script((1, "cut-off-last"), (3, "heal"), (4, "sell")),
        controls=(form("Set the stock", "set", name="jackets"), "partition", "heal"),
        panels=("Replicas",),
    ),
    Challenge(
        name="offline-edits",
        title="Merge two offline edits",
        brief="Type a word on each of two devices while they are cut off from each other. In the "
        "end, every device must show both words. At first the devices keep only the newest state.",
        goal=goals.OfflineWords,
        scenario="text",
        parameters={"merge_changes": False},
        hints=(
            "If one replica's whole state wins, the word in the other one is lost.",
            "Use “Set merge policy” before you repair the links.",
        ),
        solution=script((1, "merge")) + TWO_WORDS,
        near_miss=TWO_WORDS,
        panels=("Replicas",),
    ),
    Challenge(
        name="feed-the-cat",
        title="Delete tuna and keep it",
        brief="Make the deletion of tuna your last edit. When all devices have all changes, tuna "
        "must still be on every list.",
        goal=goals.AdditionWins,
        scenario="offline",
        hints=(
            "A deletion takes only the tags that its device has seen.",
            "You can add an item that is already on the list. It then gets a new tag.",
            "Add tuna on the laptop, delete it on the phone, and repair the links.",
        ),
        solution=script((1, "add-tuna"), (3, "delete-tuna"), (5, "heal")),
        near_miss=script((1, "add-tuna"), (3, "heal"), (10, "delete-tuna")),
        figure="tagged-set",
        controls=(
            form("Add tuna", "add", name="tuna"),
            form("Delete tuna", "delete", name="tuna"),
            "heal",
        ),
    ),
    Challenge(
        name="two-truths",
        title="Two nodes remove each other",
        brief="Make two running nodes believe that the other one is dead. Then bring every node "
        "back on every list.",
        goal=goals.TwoTruths,
        scenario="members",
        hints=(
            "One cut link is not enough, because indirect probes go around it.",
            "Cut one node off from all others. Wait for the removals, and repair the links.",
        ),
        solution=script((1, "cut-off-last"), (15, "heal")),
        near_miss=script((1, "cut-link"), (15, "heal")),
    ),
    Challenge(
        name="only-slow",
        title="Remove a slow node, then prevent it",
        brief="Pause a node until another node removes it, and resume it. Then let a node come "
        f"back from a pause of at least {goals.PAUSE_S} s without being removed.",
        goal=goals.SlowNode,
        scenario="members",
        hints=(
            "The others cannot tell a paused node from a stopped one. They can only wait longer.",
            "Set the suspicion timeout to 20 s before the second pause. A node that really stops "
            "then stays on the lists for 20 s too.",
        ),
        solution=FIRST_PAUSE + script((20, "wait-longer")) + SECOND_PAUSE,
        near_miss=FIRST_PAUSE + SECOND_PAUSE,
    ),
    Challenge(
        name="few-messages",
        title="Reach thirty nodes with few messages",
        brief=f"Change the stock so that all {goals.CROWD} nodes hear of it, with at most "
        f"{goals.MESSAGES_MAX} messages until the rumour ends. The run begins with a rumour "
        "of its own. Let each rumour end before you start the next one, or their messages count "
        "together. How far down can you go?",
        goal=goals.FewMessages,
        scenario="thirty",
        hints=(
            "Each node that receives the update sends fan-out times rounds messages.",
            "With one or two messages for each node, the rumour nearly always misses somebody.",
            "Set the fan-out to 5 and the rounds to 1. Chance can still miss a node. If it does, "
            "set the stock again.",
        ),
        # The second change is for the seeds under which the first rumour misses a node.
        solution=script((10, "tell-five"), (11, "restock"), (19, "sell")),
        near_miss=script((10, "tell-one"), (11, "restock")),
        controls=("set_fan_out", form("Set the stock", "set", name="jackets")),
        panels=("Fan-out",),
    ),
)
