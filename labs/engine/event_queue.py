"""The entries of the event queue. They are plain data, so a dump can store the queue as it is.

An entry is `(t_us, order, what, subject, detail)`. `order` never repeats, so entries for the same
time come out in the order in which they were added.

The queue is a sorted list and not a binary heap. At the sizes that runs have, `insort` needs half
the comparisons of `heappush` and `heappop`, which saves more than moving the entries costs.
"""

from typing import Any

DELIVER = 0  # subject: seq of the message
TIMER = 1  # subject: process, detail: name of the timer
DISK = 2  # subject: process; a sync is done
# subject: seq of the command that began it, detail: what to undo, or None for the next strike
CHAOS = 3
WATCH = 4  # subject: number of the invariant that looks at the clock
WINDOW = 5  # the metrics window ends
FLOW = 6  # the flow window of a sampled run ends

type QueueEntry = tuple[int, int, int, Any, Any]
