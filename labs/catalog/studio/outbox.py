"""The transactional outbox: jobs that a database stores with a write, and relays to their queues.

A service does not call the queue for such a job. It names the job in the key of its write, and the
database puts both into one entry of its log, so they are replicated and lost together. Twice a
second the leader sends the committed rows, and it deletes a row when the queue has it. A new leader
can send a row again, so delivery is at least once.
"""

import msgspec

from labs.parts.messages import Request

THEN, TO = " then ", " to "  # "k7 of u123 then payment for order to queue"


class Row(msgspec.Struct, frozen=True, array_like=True):
    """The id of its `job` is negative, which tells the queue's reply from those to other calls.
    `position`: the length of the log with its write.
    """

    position: int
    queue: str
    job: Request


def name_job(task: str, queue: str) -> str:
    """Returns the suffix that a service appends to the key of its write."""
    return f"{THEN}{task}{TO}{queue}"


def list_rows(write: Request, position: int) -> tuple[Row, ...]:
    key, *jobs = write.key.split(THEN)
    named = (job.rpartition(TO) for job in jobs)
    return tuple(
        Row(position, queue, Request(write.trace, -position, number, task, key))
        for number, (task, _, queue) in enumerate(named, 1)
    )
