"""What the person at the terminal reads."""

import sys
from contextlib import suppress


def say(sentence: str = "") -> None:
    print(sentence, flush=True)


def complain(sentence: str) -> None:
    with suppress(OSError):  # the output may go to a file on a full disk
        print(sentence, file=sys.stderr, flush=True)
