"""Named starts, and the steps that lessons link to."""

from labs.engine.actions import at
from labs.engine.definition import Scenario, step

QUIET = {"write_every_ms": 0}
BY_HAND = QUIET | {"by_hand": True, "conflicts": "siblings", "skew_ms": 0, "latency_ms": 300}


QUEEN = at(0.5, "write", node="A", title="Queen")

SCENARIOS = (
    Scenario(
        name="titles",
        title="Three servers, one title",
        seed=12,
        speed=0.5,
        why="A writes, and C replaces its title. Then B and A write without knowing of each other.",
    ),
    Scenario(
        name="chain",
        title="No link between A and C",
        speed=0.5,
        parameters=QUIET | {"skew_ms": 5000},
        script=(
            at(0, "cut", a="A", b="C"),
            QUEEN,
            at(2.0, "write", node="C", title="Boss"),
            at(2.0, "write", node="B", title="Tiger"),
        ),
        why="Under every seed, B knows A's title when it writes, and C knows neither title.",
    ),
    Scenario(
        name="quiet",
        title="Only you write",
        parameters=QUIET | {"conflicts": "siblings", "skew_ms": 0},
        script=(QUEEN,),
        why="The seed hardly matters: A writes one title, and the rest is up to you.",
    ),
    Scenario(
        name="fast-clock",
        panel="Versions",
        title="Last write wins with clock skew",
        parameters=QUIET | {"conflicts": "lww", "skew_ms": 60_000},
        script=(QUEEN,),
        why="Under every seed, A's title wins against all that B and C write in the next minute.",
    ),
    Scenario(
        name="cart",
        panel="Versions",
        title="The shopping cart",
        parameters=QUIET | {"conflicts": "merge"},
        script=(at(0.5, "add", node="A", item="tuna"),),
        why="Under every seed, all three carts have tuna after two seconds.",
    ),
    Scenario(
        name="two-carts",
        panel="Versions",
        title="The cart, with C cut off",
        parameters=QUIET | {"conflicts": "merge"},
        script=(at(0, "add", node="A", item="tuna"), at(1, "partition", nodes=["C"])),
        why="Under every seed, the tuna reaches C before its links are cut.",
    ),
    Scenario(
        name="account",
        panel="Data",
        title="Ana's account",
        parameters=QUIET | {"causal_delivery": False},
        script=(at(0, "cut", a="A", b="C"), at(0.5, "deposit", node="A", euros=100)),
        why="Under every seed, Ana's deposit reaches B and does not reach C.",
    ),
    Scenario(
        name="by-hand",
        title="Messages by hand",
        parameters=BY_HAND,
        # The reader's moves wait for the script, so they come after Ana's title has reached B.
        script=(at(0.35, "cut", a="A", b="C"),),
        why="Ana's title reaches B, and nothing else happens until you write or send.",
    ),
)


STEPS = (
    step("write-both", "Write at B and C at once", "write_both"),
    step("cut-off-c", "Cut C off", "partition", nodes=["C"]),
    step("heal", "Repair all links", "heal"),
    step("write-a", "Write “Nap” at A", "write", node="A", title="Nap"),
    step("write-b", "Write “Tiger” at B", "write", node="B", title="Tiger"),
    step("write-c", "Write “Sun” at C", "write", node="C", title="Sun"),
    step(
        "update-1",
        "Write “Paws” at A if it has version 1",
        "write_if",
        node="A",
        title="Paws",
        version=1,
    ),
    step("compare-cause", "Compare A1 with B2", "compare", first="A1", second="B2"),
    step("compare-concurrent", "Compare C1 with B2", "compare", first="C1", second="B2"),
    step("remove-tuna", "Remove tuna at B", "remove", node="B", item="tuna"),
    step("add-milk", "Add milk at C", "add", node="C", item="milk"),
    step("spend", "Spend 80 euros at B", "spend", node="B", euros=80),
)
