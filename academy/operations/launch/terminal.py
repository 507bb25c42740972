"""What the person at the terminal reads."""

import sys
from contextlib import suppress

from academy.operations.launch.errors import LaunchError


def say(sentence: str = "") -> None:
    print(sentence, flush=True)


def complain(sentence: str) -> None:
    with suppress(OSError):  # the output may go to a file on a full disk
        print(sentence, file=sys.stderr, flush=True)


def ask_to_go_ahead(is_confirmed: bool) -> None:
    try:
        if is_confirmed or input("Go ahead? [y/N] ").strip().lower() in ("y", "yes"):
            return
    except EOFError:
        say()
    raise LaunchError("Nothing was changed. To go ahead, answer y or add --yes.")
