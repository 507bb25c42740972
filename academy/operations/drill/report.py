"""What a drill found, as data and as text."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from academy.operations.drill.students import School


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """`*_back_s` none: not within a minute. `failed_reading`: pages that only read and failed while
    the disk was full.
    """

    what: str
    pages_back_s: float | None
    labs_back_s: float | None
    error_pages: int
    failed_reading: int = 0


def made(school: School, failures: Sequence[Failure], ledger: Mapping[str, Any]) -> dict[str, Any]:
    counts = [ledger[name] for name in ("commands", "answers", "receipts")]
    errors = Counter(
        f"{one.what}: {one.status} {one.said}" for one in school.visits if one.status >= 400
    )
    return {
        "students": len(school.pupils),
        "failures": [asdict(one) for one in failures],
        "error_pages": sum(errors.values()),
        "errors": dict(errors.most_common(8)),
        **ledger,
        "lost": sum(one["lost"] for one in counts) + ledger["without_marks"],
        "doubled": sum(one["doubled"] for one in counts),
        "digests_that_differ": ledger["chunks"]["differ"],
        "logs_with_secrets": school.site.logs_with(school.secrets()),
    }


def is_bad(found: Mapping[str, Any]) -> bool:
    stayed_away = any(
        None in (one["pages_back_s"], one["labs_back_s"]) for one in found["failures"]
    )
    return stayed_away or any(
        found[name] for name in ("lost", "doubled", "digests_that_differ", "logs_with_secrets")
    )


def line(one: Failure) -> str:
    reading = f", {one.failed_reading} pages that only read failed" if one.what == "disk" else ""
    back = f"pages back after {seconds(one.pages_back_s)}, labs after {seconds(one.labs_back_s)}"
    return f"{one.what}: {back}, {one.error_pages} error pages{reading}"


def seconds(value: float | None) -> str:
    return "more than a minute" if value is None else f"{value:g} s"


def text(found: Mapping[str, Any]) -> str:
    rows = [f"  {what}: {n}" for what, n in found["errors"].items()]
    for name in ("commands", "answers", "receipts"):
        one = found[name]
        rows.append(
            f"{name}: {one['accepted']} accepted, {one['lost']} lost, {one['doubled']} doubled"
        )
    rows.append(f"handed in and without marks: {found['without_marks']}")
    rows.append(
        f"chunks computed again: {found['chunks']['computed_again']}, {found['chunks']['differ']} "
        f"with another digest"
    )
    rows.append(f"logs that hold a secret: {', '.join(found['logs_with_secrets']) or 'none'}")
    return "\n".join([f"error pages: {found['error_pages']}", *rows])
