"""A bucket with two years of photos, and the site that reads them. A second stands for a month.

The trace is synthetic: a photo is read twelve times in its first month, and its reads fall with the
square of its age. A change of the rules bills the latest month again, as if they always applied.
"""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.storage import messages as m
from labs.catalog.storage import prices
from labs.engine.node import Context, Node
from labs.engine.tunable import Tunable

SITE, BUCKET = "site", "bucket"
MONTH_US = 1_000_000
FIRST_MONTH_READS = 12
FOLLOWED_KEY = "ana/queen.jpg"  # uploaded in the first month, and again whenever it has expired


class Price(NamedTuple):
    title: str
    gb_month: int
    gb_retrieved: int


class Site(Node):
    class Disk(msgspec.Struct):
        month: int = 0

    def on_start(self, ctx: Context) -> None:
        self.on_timer("month", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.disk.month += 1
        usual_gb = prices.UPLOADED_GB * FIRST_MONTH_READS
        read_gb = tuple(usual_gb // (age + 1) ** 2 for age in range(prices.KEPT_MONTHS))
        ctx.send(BUCKET, m.Reads(self.disk.month, read_gb))
        ctx.set_timer("month", MONTH_US)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "application", "says": f"month {self.disk.month}"}


class Bucket(Tunable):
    class Memory(msgspec.Struct):
        read_gb: tuple[int, ...] = (0,) * prices.KEPT_MONTHS
        followed_age: int = 0

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Reads):
            self.memory = self.Memory(body.read_gb, (body.month - 1) % prices.KEPT_MONTHS)
            now = self.snapshot()
            ctx.note("billed", month=body.month, dollars=now["dollars"], slow=now["slow_permille"])

    def snapshot(self) -> dict[str, Any]:
        read_gb, age = self.memory.read_gb, self.memory.followed_age
        tiers = prices.classes_by_age([self.setting(f"{c.name}_after") for c in prices.CLASSES[1:]])
        charges = prices.bill(tiers, read_gb)
        slow_gb = sum(
            gb
            for tier, gb in zip(tiers, read_gb, strict=True)
            if not prices.CLASSES[tier].is_instant
        )
        return {
            "role": "data",
            "says": f"${sum(charges.values())} a month",
            "classes": tuple(Price(c.title, c.gb_month, c.gb_retrieved) for c in prices.CLASSES),
            "tiers": tiers,
            "object": (
                ("Key", FOLLOWED_KEY),
                ("Content type", "image/jpeg"),
                ("Size", f"{prices.OBJECT_MB} MB"),
                ("Age in months", age),
                ("Storage class", prices.CLASSES[tiers[age]].title),
            ),
            "read_gb": read_gb,
            "charges": tuple(charges.items()),
            "dollars": sum(charges.values()),
            "slow_permille": -(-1000 * slow_gb // max(1, sum(read_gb))),
        }
