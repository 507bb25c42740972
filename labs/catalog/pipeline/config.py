"""The settings that all nodes share. Actions can change some of them during a run."""

import msgspec

from labs.engine.node import Context, Node

PEOPLE, SHOP, BROKER, BANK = "people", "shop", "broker", "bank"
LOG, QUEUE, CALLS = "log", "queue", "calls"
PAYMENT = "payment"
SERVICES = (PAYMENT, "stock", "ship", "mail")


def service_of(node: str) -> str:
    """Payment has several consumers and the bank. Each other service is one node of its name."""
    return node if node in SERVICES else PAYMENT


class Settings(msgspec.Struct, frozen=True, array_like=True):
    """`settings.py` and `switches.py` explain the fields."""

    transport: str
    services: int
    partitions: int
    consumers: int
    orders_per_minute: int
    work_ms: int
    linger_ms: int
    room: int
    ack_timeout_ms: int
    commit_s: int
    fail_percent: int
    tries: int
    backoff: str
    remember_s: int
    outbox: bool
    by_key: bool
    check_sequence: bool
    ack_after_work: bool
    idempotent: bool
    by_id: bool
    dead_letters: bool
    hold_key: bool
    backpressure: bool
    format: int = 1  # the newest format of events that payment can read

    @property
    def groups(self) -> tuple[str, ...]:
        return SERVICES[: self.services]


class Configured(Node):
    class Disk(msgspec.Struct):
        settings: Settings | None = None  # None: those of the start

    config: Settings

    @property
    def settings(self) -> Settings:
        return self.disk.settings or self.config

    def on_settings(self, before: Settings, ctx: Context) -> None:
        """The settings changed while the node was running."""
