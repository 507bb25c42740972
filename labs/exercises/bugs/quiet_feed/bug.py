"""Only a later item shows a gap, so nobody notices that the last item was lost."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from labs.exercises.bugs.tasks import task
from labs.exercises.cases import Call, Case
from labs.exercises.planted import Bug
from labs.exercises.rules import answered
from labs.exercises.track.broadcast import EXERCISE as BROADCAST
from labs.exercises.track.broadcast.rules import delivered, genuine

TESTS = ("calm", "partitions", "network", "crashes", "everything")


def bulletins() -> Iterator[Call]:
    for item in range(45):
        at_us = 1_000_000 + item // 3 * 8_000_000 + item % 3 * 500_000
        yield Call(at_us, "c1", "n1", "broadcast", value=item + 1)
    for second in range(119):
        yield Call(second * 1_000_000 + 250_000, "c2", f"n{2 + second % 2}", "read")


BUG = Bug(
    slug="quiet-feed",
    title="The quiet feed",
    summary="Nodes ask again for the news that they missed. Make one miss an item and not ask.",
    order=30,
    version=2,
    folder=Path(__file__).parent,
    exercise=task(
        __file__,
        functions=BROADCAST.functions,
        rules=(genuine, delivered, answered("calm")),
        tests=tuple(replace(test, seeds=3) for test in BROADCAST.tests if test.name in TESTS),
    ),
    breaks="delivered",
    case=Case(seed=1, nodes=3, calls=tuple(bulletins())),
    solution=((500_000, "partition", {"nodes": ["n3"]}), (3_000_000, "heal", {})),
    fix=(("def catch_up", "@node.every(800)\ndef catch_up"),),
    hints=(
        "Let n3 miss the first of three items. At which moment does it notice?",
        "Cut n3 off while the last of the three items is sent. Then repair the links and wait.",
        "A node cannot tell a quiet feed from a lost message, unless it asks or is told "
        "from time to time.",
    ),
    without=("clock_drift",),
)
