"""What all nodes know: names, jobs, times, and which rules are on."""

import msgspec

from labs.engine.node import Node

STORE = "store"
FIRST_LOCK_SERVER = "lock1"
WORKERS = ("Ana", "Ben", "Eva", "Tom")
JACKET = "jacket"
ACCOUNTS = ("A", "B", "C", "D")
OPENING_BALANCE = 1000


class Job(msgspec.Struct, frozen=True):
    """Add each of `changes` to the row of its key."""

    name: str
    keys: tuple[str, ...]
    changes: tuple[int, ...]


PURCHASE = Job("buy", (JACKET,), (-1,))


def transfer(place: int, workers: int) -> Job:
    """Each worker pays the next one, and the last pays the first: 10 euros, 20 euros, and so on."""
    euros = 10 * (place + 1)
    return Job("transfer", (ACCOUNTS[place], ACCOUNTS[(place + 1) % workers]), (-euros, euros))


class Config(msgspec.Struct, frozen=True, kw_only=True):
    jobs: dict[str, Job]  # by worker
    lock_servers: tuple[str, ...]
    rules: dict[str, bool]  # at the start of the run
    lease_us: int
    work_us: int
    gap_us: int
    round_us: int
    wait_us: int
    is_by_hand: bool = False  # the student starts the jobs and takes their locks
    pause_us: int = 0  # above 0, there is a single sale, in which Ana pauses for so long

    @property
    def majority(self) -> int:
        return len(self.lock_servers) // 2 + 1


class ShopNode(Node):
    """A node whose rules can be changed while it runs."""

    config: Config

    class Disk(msgspec.Struct):
        flipped: tuple[str, ...] = ()  # the rules that are not as they were at the start
        lease_us: int = 0  # if it was changed during the run

    @property
    def lease_us(self) -> int:
        return self.disk.lease_us or self.config.lease_us

    def follows(self, rule: str) -> bool:
        return self.config.rules[rule] != (rule in self.disk.flipped)
