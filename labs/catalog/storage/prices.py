"""Four storage classes of Amazon S3, and the monthly bill for a bucket with lifecycle rules.

The prices are for us-east-1 and the first 50 TB. They come from copies of the AWS Price List
(pricing.us-east-1.amazonaws.com, offer AmazonS3) that others have published, not from AWS itself:
- storage and reads in Standard, and storage in Standard-IA: the list of 28 July 2026
- storage, retrieval and transitions in Glacier Instant Retrieval: the list of 25 November 2026
- reads in Glacier Instant Retrieval: an undated quotation from the list
- the rest, including the restore request: the undated output of Infracost's test for S3 buckets

Uploads and outgoing traffic cost the same under all rules, and are left out. So are the archive's
40 kB of metadata per object and the temporary copy that a restore makes.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby

KEPT_MONTHS = 24
UPLOADED_GB = 2500  # each month
OBJECT_MB = 3


@dataclass(frozen=True, slots=True)
class StorageClass:
    """Prices are in millionths of a dollar."""

    name: str
    title: str
    gb_month: int
    gb_retrieved: int
    thousand_reads: int
    thousand_transitions: int  # into this class
    months_min: int  # are charged even if an object leaves sooner
    is_instant: bool = True


CLASSES = (
    StorageClass("standard", "Standard", 23_000, 0, 400, 0, 0),
    StorageClass("infrequent", "Standard-IA", 12_500, 10_000, 1_000, 10_000, 1),
    StorageClass("glacier", "Glacier Instant", 4_000, 30_000, 10_000, 20_000, 3),
    StorageClass("archive", "Deep Archive", 990, 20_000, 100_400, 50_000, 6, is_instant=False),
)


def classes_by_age(rules: Sequence[int]) -> tuple[int, ...]:
    """`rules` has the age at which objects move to each class after the first. Where several rules
    apply, the coldest class wins.
    """
    return tuple(
        max((tier for tier, after in enumerate(rules, 1) if age >= after), default=0)
        for age in range(KEPT_MONTHS)
    )


def bill(tiers: Sequence[int], read_gb: Sequence[int]) -> dict[str, int]:
    """A month's charges in dollars, given each age's class and the gigabytes read at that age."""
    stays = [(CLASSES[tier], len(list(months))) for tier, months in groupby(tiers)]
    reads = [(CLASSES[tier], gb) for tier, gb in zip(tiers, read_gb, strict=True)]
    charges = {
        "Storage": sum(UPLOADED_GB * one.gb_month * max(n, one.months_min) for one, n in stays),
        "Retrieval": sum(gb * one.gb_retrieved for one, gb in reads),
        "Requests": sum(gb * one.thousand_reads for one, gb in reads) // OBJECT_MB,
        "Transitions": sum(UPLOADED_GB * one.thousand_transitions for one, _ in stays) // OBJECT_MB,
    }
    return {name: (amount + 500_000) // 1_000_000 for name, amount in charges.items()}
