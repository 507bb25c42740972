"""Who sends requests. Each kind of client asks for something of its own, so that the charts can
tell them apart.

- Twenty good users have an account each. Eight of them sit in one office and share its address.
- One greedy client has one account with ten API keys, and one address.
- A flood comes from 2,000 addresses in three networks, without any account. Some good users are in
  the same networks.
"""

from labs.engine.node import Context
from labs.engine.workload import Popularity
from labs.parts.clients.users import Users, UsersConfig

GOOD, GREEDY, FLOOD = "good", "greedy", "flood"
CLIENTS = (GOOD, GREEDY, FLOOD)
KINDS = {GOOD: "page", GREEDY: "scrape", FLOOD: "junk"}
OFFICE = 8  # good users with one address
FLOODED = (4, 5, 6)  # networks
NAMES = {
    GOOD: tuple(
        f"u{user}.1 from {'1.1' if user <= OFFICE else f'{2 + user % 4}.{user}'}"
        for user in range(1, 21)
    ),
    GREEDY: tuple(f"u99.{key} from 7.1" for key in range(1, 11)),
    FLOOD: tuple(
        f"guest from {FLOODED[place % len(FLOODED)]}.{100 + place}" for place in range(2_000)
    ),
}
NOTICE_US = 800_000  # an edge that is nearer than this is left out
AROUND_EDGE_US = {"before-edge": -250_000, "after-edge": 150_000}
WATCHED_MAX_PER_S = 50  # of each kind of client, while every request is shown


class Clients(Users):
    """Timers besides those of its base: one for the burst on each side of a window's edge."""

    class Memory(Users.Memory):
        burst: int = 0

    memory: Memory

    def straddle(self, requests: int, window_us: int, ctx: Context) -> None:
        """Send so many requests just before the next edge of a fixed window, and again after it."""
        self.memory.burst = requests
        edge_in_us = NOTICE_US + -(ctx.monotonic_us + NOTICE_US) % window_us
        for timer, offset_us in AROUND_EDGE_US.items():
            ctx.set_timer(timer, edge_in_us + offset_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer in AROUND_EDGE_US:
            self.begin_burst(self.memory.burst, ctx)
        else:
            super().on_timer(timer, ctx)


def users(client: str, rate_per_s: int, burst: int = 1, *, watched: bool = False) -> UsersConfig:
    return UsersConfig(
        rate_max_per_s=WATCHED_MAX_PER_S if watched else UsersConfig().rate_max_per_s,
        rate_per_s=rate_per_s,
        kinds=((KINDS[client], 1),),
        popularity=Popularity(kind="uniform", keys=len(NAMES[client])),
        names=NAMES[client],
        burst=burst,
    )
