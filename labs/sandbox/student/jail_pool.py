"""The jails of one Python source, which serve one run after another.

A new jail costs ten times as much as the steps of a typical life, and a verdict has a thousand
lives. A jail therefore returns to the pool, but it is not handed out again until its run has ended.
Within a run, every life of every node has a process of its own, so nodes share no memory and a
restart forgets everything. A program that hides state from `library/clean_up.py` can only remember
other runs, which tell it nothing about the present one.
"""

from typing import Self

from labs.sandbox.jail import Jail

IDLE_JAILS_MAX = 32
USED_PROCESSOR_S_MAX = 0.5  # so that `limits.JAIL` still has room for a whole life


class JailPool:
    """For one thread. No jail outlives the `with` block."""

    def __init__(self) -> None:
        self._idle: list[Jail] = []
        self._used: list[Jail] = []  # by the present run

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.end_run()
        while self._idle:
            self._idle.pop().kill()

    def take(self) -> Jail | None:
        return self._idle.pop() if self._idle else None

    def give_back(self, jail: Jail) -> None:
        """Only a jail that waits for its next input."""
        is_full = len(self._idle) + len(self._used) >= IDLE_JAILS_MAX
        if is_full or jail.processor_s() > USED_PROCESSOR_S_MAX:
            jail.kill()
        else:
            jail.reset_output_counts()
            self._used.append(jail)

    def end_run(self) -> None:
        self._idle += self._used
        self._used.clear()
