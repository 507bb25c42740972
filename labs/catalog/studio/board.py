"""The data for the board: the palette, and how to combine the readings of a component."""

from typing import Any

from labs.catalog.studio import design
from labs.catalog.studio.brief import DATA, FILE, JOB, Brief, RequestKind
from labs.catalog.studio.palette import COMPONENT_TYPES, OFFERED_BY, WIRE, ZONES, ComponentType
from labs.catalog.studio.prices import quote
from labs.engine import regions
from labs.engine.definition import Parameter
from labs.engine.faults import words

# field of a snapshot, label, unit, and how the nodes of a component combine
READINGS = (
    ("rate_per_s", "Requests", "/s", "sum"),
    ("busy_percent", "Load", "%", "max"),
    ("queue", "Waiting", "", "sum"),
    ("failed_per_s", "Failures", "/s", "sum"),
    ("hit_percent", "Hits", "%", "mean"),
    ("cost", "Cost in this run", "$ a month", "sum"),
)
# name, label, unit: the sum of a field over all nodes, divided by a number
ESTIMATES = (
    ("requests_per_s", "Requests, mean of the day", "per second", "daily_requests", 86_400),
    ("storage_gb", "Storage, with all replicas", "GB", "stored_megabytes", 1_000),
    ("bandwidth_mbit_per_s", "Egress bandwidth, mean", "Mbit/s", "daily_megabytes", 10_800),
    ("machines", "Machines, mean of the day", "", "daily_machine_hours", 24),
    ("cost_dollars", "Cost", "dollars a month", "cost", 1),
)
SETTING = ("name", "type", "label", "default", "unit", "min", "max", "help")
PART = ("name", "title", "role", "group", "help", "icon", "shape", "placed", "asks", "turn")


def palette(brief: Brief) -> Any:
    """As JSON-able data."""
    named = {
        "carries": [kind.name for kind in brief.requests],
        "provider": [provider.name for provider in brief.providers],
    }

    def told(settings: tuple[Parameter, ...]) -> list[dict[str, Any]]:
        return [
            _fields(one, SETTING) | {"choices": [*one.choices, *named.get(one.name, ())]}
            for one in settings
            if one.name not in OFFERED_BY or getattr(brief.objectives, OFFERED_BY[one.name])
        ]

    def offered(part: ComponentType) -> dict[str, Any]:
        price = quote(design.Component(id=part.name, part=part.name), brief)["text"]
        return _fields(part, PART) | {"settings": told(part.settings), "price": price}

    return design.plain(
        {
            "parts": [offered(part) for part in COMPONENT_TYPES.values()],
            "wire": {"settings": told(WIRE)},
            "regions": [{"name": name, "title": regions.PLACES[name][0]} for name in regions.NAMES],
            "region": brief.users[0].region,
            "zones": ZONES,
            "limits": {"boxes": design.COMPONENTS_MAX, "wires": design.WIRES_MAX},
            "readings": _rows(READINGS, "field", "label", "unit", "combine"),
            "estimates": _rows(ESTIMATES, "name", "label", "unit", "field", "per"),
        }
    )


def parameters(drawn: design.Design, brief: Brief) -> dict[str, Any]:
    """Of the run of a design."""
    return {"design": design.plain(drawn), "brief": design.plain(brief.public())}


def facts(brief: Brief) -> list[str]:
    """What each kind of request needs, and what each provider can do."""
    shares = sum(kind.share for kind in brief.requests)
    return [_about(kind, shares, brief.sample) for kind in brief.requests] + [
        f"The provider {one.name} takes {one.work_ms} ms and serves {one.at_once} requests at once."
        + (" It is optional, so a fallback is acceptable." if one.optional else "")
        + (" It charges the customer even if the caller has timed out." if one.charges else "")
        for one in brief.providers
    ]


def _about(kind: RequestKind, shares: int, sample: int) -> str:
    def real(ms: int) -> str:
        return f" ({round(ms / sample, 3):g} ms on a real core)" * (sample > 1)

    needs = {
        f"{kind.work_ms} ms of a core in a service{real(kind.work_ms)}": kind.work_ms,
        "an object store": kind.file,
        f"{kind.data_ms} ms of a core in a database{real(kind.data_ms)}": kind.data_ms,
        f"a job of {kind.job_ms} ms{real(kind.job_ms)}": kind.job_ms,
    } | {f"the provider {name}": True for name in kind.providers}
    own = {DATA: "work in the database", JOB: "job", FILE: "file"}
    later = words([f"its {own.get(need, f'call to {need}')}" for need in kind.later_only])
    audience = "public" if kind.public else "private"
    sentences = {
        f"“{kind.name}” is a {'write' if kind.writes else 'read'}, and "
        f"{round(100 * kind.share / shares)} % of the requests.": True,
        f"It needs {words([need for need in needs if needs[need]]) or 'a service'}.": True,
        f"The answer has {kind.answer_bytes:,} bytes.": True,
        f"There are {kind.keys:,} different answers, which may be {kind.stale_s} s old "
        f"and are {audience}.": kind.stale_s and kind.keys > 1,
        f"There is only one answer, which may be {kind.stale_s} s old and is {audience}.": (
            kind.stale_s and kind.keys == 1
        ),
        "Every one must reach a service, so only a cache behind the service may help.": (
            kind.must_reach_service
        ),
        f"It stores {kind.stored_bytes:,} bytes.": kind.stored_bytes,
        f"{f'Only {later}' if later else 'It'} may finish up to {kind.later_s} s after the request "
        "was acknowledged.": kind.later_s,
    }
    return " ".join(sentence for sentence in sentences if sentences[sentence])


def scaling(brief: Brief) -> str:
    """How time and load of a run relate to those of the story."""
    sentences = {
        "An hour of the day passes in one second, but requests are not sped up.": True,
        f"You draw one of {brief.scale:,} equal cells.": brief.scale > 1,
        f"A run simulates one request in {brief.sample:,}, on cores that are {brief.sample:,} "
        "times slower than real ones, so each machine has the utilisation of the full load. Rates "
        "and limits on the board and below count simulated requests.": brief.sample > 1,
        "Costs, the budget and the estimate are for the whole system.": brief.requests_each() > 1,
    }
    return " ".join(sentence for sentence in sentences if sentences[sentence])


def _fields(item: Any, names: tuple[str, ...]) -> dict[str, Any]:
    return {name: getattr(item, name) for name in names}


def _rows(rows: tuple[tuple[Any, ...], ...], *names: str) -> list[dict[str, Any]]:
    return [dict(zip(names, row, strict=True)) for row in rows]
