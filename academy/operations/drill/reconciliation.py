"""Compares what a class was told with what the site has, and computes its runs again. JSON in, JSON
out; runs beside a running site.
"""

import json
import sys
import time
from collections import Counter
from collections.abc import Callable, Collection
from typing import Any

import django

MARKED_S = 60  # until all that was handed in has its marks


def main() -> int:
    told = json.load(sys.stdin)
    django.setup()
    from academy.quizzes.models import Receipt, ResponseEvent
    from labs.models import RunCommand

    commands = [id for ids in told["commands"].values() for id in ids]
    found = {
        "commands": compared(
            commands,
            lambda ids: RunCommand.objects.filter(client_id__in=ids).values_list(
                "client_id", flat=True
            ),
        ),
        "answers": compared(
            told["answers"],
            lambda ids: ResponseEvent.objects.filter(client_event_id__in=ids).values_list(
                "client_event_id", flat=True
            ),
        ),
        "receipts": compared(
            told["receipts"],
            lambda codes: Receipt.objects.filter(code__in=codes).values_list("code", flat=True),
        ),
        "chunks": digests(told["digests"]),
        "without_marks": waiting(told["receipts"]),
    }
    print(json.dumps(found))
    return 0


def compared(
    accepted: Collection[str], there: Callable[[Collection[str]], Collection[Any]]
) -> dict[str, int]:
    times = Counter(map(str, there(accepted)))
    return {
        "accepted": len(set(accepted)),
        "lost": sum(times[one] == 0 for one in set(accepted)),
        "doubled": sum(times[one] > 1 for one in set(accepted)),
    }


def digests(shown: dict[str, list[list[Any]]]) -> dict[str, int]:
    """Each chunk that a browser was shown, as long as nothing was done before its end later on."""
    from labs import runs
    from labs.models import Run

    same = differ = 0
    for pk, chunks in shown.items():
        run = Run.objects.get(pk=pk)
        log, engine = runs.log_of(run), runs.RunSpec.of(run).begin()
        newest = {index: (revision, digest) for revision, index, digest in sorted(chunks)}
        while engine.index < max(newest, default=0):
            made = engine.next_chunk(log)
            revision, digest = newest.get(made.index, (0, ""))
            if digest and not any(
                command.seq > revision and command.at_us < made.to_us for command in log
            ):
                same, differ = same + (digest == made.digest), differ + (digest != made.digest)
    return {"computed_again": same + differ, "differ": differ}


def waiting(codes: list[str]) -> int:
    """How many that were handed in have no marks when there was time for them."""
    from academy.quizzes.models import Attempt, State

    until = time.monotonic() + MARKED_S
    while True:
        left = Attempt.objects.filter(receipt__code__in=codes).exclude(state=State.GRADED).count()
        if not left or time.monotonic() > until:
            return left
        time.sleep(0.5)


if __name__ == "__main__":
    sys.exit(main())
