"""The map of a night, and what a component's owners would have documented about it.

The map shows traffic and the machines that are up. Only the users show their state, because the
alert measures them, and finding the component behind it is the student's task.

It has three columns, so that it fits a phone. Components that do not fit into their row get one of
their own, in the gaps between the columns, where wires can pass the row above.
"""

from collections.abc import Iterator
from itertools import combinations, cycle
from statistics import fmean
from typing import Any

from academy.studio.diagrams import describe_look
from labs.catalog.studio.design import Component, Design
from labs.engine.faults import words
from labs.studio.incidents.actions import list_machines
from labs.studio.incidents.alerts import PAGE_PERCENT
from labs.studio.incidents.files import GATEWAY, USERS, Plan, ShopNight, find_service
from labs.studio.incidents.monitoring import STUCK_MINUTES

COLUMNS, GAPS, EDGES = (60, 180, 300), (120, 240), (1, 359)
TOP, ROW_HEIGHT = 30, 90
HALF_WIDTH, HALF_HEIGHT = 56, 24  # of a box, as the template draws it
type Place = tuple[int, int]


def draw_map(plan: Plan, design: Design, metrics: dict[str, Any]) -> dict[str, Any]:
    now = {id: {name: values[-1] for name, values in metrics[id].items()} for id in metrics}
    places, boxes = place_components(design), {box.id: box for box in design.boxes}
    called = {wire.target for wire in design.wires}
    return {
        "boxes": [
            {
                "id": id,
                "x": x,
                "y": y,
                "rate": f"{now[id]['requests']}/s" if id in called else "",
                "connections": _describe_connections(design, id, now[id]["requests"]),
                **describe_look(boxes[id]),
                **_describe_state(plan, design, boxes[id], now[id]),
            }
            for id, (x, y) in places.items()
        ],
        "wires": [
            _draw_wire(places[one.source], places[one.target], places) for one in design.wires
        ],
        "height": max(y for _, y in places.values()) + 50,
    }


def place_components(design: Design) -> dict[str, Place]:
    """Row by row, each component as near to its callers as the others allow."""
    places: dict[str, Place] = {}

    def find_ideal_x(id: str) -> float:
        callers = (wire.source for wire in design.wires if wire.target == id)
        return fmean([places[one][0] for one in callers if one in places] or [COLUMNS[1]])

    for depth, (ids, columns) in enumerate(_list_rows(design)):
        ids = sorted(ids, key=find_ideal_x)
        ideal = [find_ideal_x(id) for id in ids]
        _, best = min(
            (sum((x - wanted) ** 2 for x, wanted in zip(xs, ideal, strict=True)), xs)
            for xs in combinations(columns, len(ids))
        )
        places |= {id: (x, TOP + depth * ROW_HEIGHT) for id, x in zip(ids, best, strict=True)}
    return places


def _list_rows(design: Design) -> Iterator[tuple[list[str], tuple[int, ...]]]:
    """Each component is below its callers. In a row that is too long, callers move down first."""
    callers = {wire.source for wire in design.wires}
    left = [box.id for box in sorted(design.boxes, key=lambda box: (box.y, box.x))]
    while left:
        waiting = {wire.target for wire in design.wires if wire.source in left}
        row = [id for id in left if id not in waiting] or left[:1]  # the wires form a cycle
        left = [id for id in left if id not in row]
        if len(row) > len(COLUMNS):
            row.sort(key=callers.__contains__)
        slots = cycle((COLUMNS, GAPS))
        while row:
            columns = next(slots)
            yield row[: len(columns)], columns
            row = row[len(columns) :]


def _draw_wire(source: Place, target: Place, places: dict[str, Place]) -> str:
    """An SVG path, from the bottom of the caller. It passes other rows in a lane without boxes."""
    (x1, y1), (x2, y2) = source, target
    aside = x1 // 15 - 12  # each caller turns at its own height
    start, top = f"M{x1} {y1 + HALF_HEIGHT} V{y1 + ROW_HEIGHT // 2 - 5 + aside}", y2 - HALF_HEIGHT
    if y2 - y1 == ROW_HEIGHT:
        return f"{start} H{x2} V{top}"
    passed = [x for x, y in places.values() if y1 < y < y2 or y2 <= y <= y1]
    free = (
        x for x in (*COLUMNS, *GAPS, *EDGES) if all(abs(x - one) > HALF_WIDTH for one in passed)
    )
    lane = min(free, key=lambda x: abs(x - x1) + 2 * abs(x - x2))
    return f"{start} H{lane} V{top - 16} H{x2} V{top}"


def _describe_state(
    plan: Plan, design: Design, box: Component, now: dict[str, int]
) -> dict[str, str]:
    if box.id == USERS:
        state = "bad" if now["errors"] > PAGE_PERCENT else "ok"
        return {"state": state, "text": f"{now['errors']} % errors"}
    text = "external" if box.role == "provider" else "up"
    if box.part == "fleet":
        text = f"{now['machines']} up"
    elif "machines" in now:
        text = f"{now['machines']} of {len(list_machines(plan, design, box.id))} up"
    return {"state": "neutral", "text": text}


def _describe_connections(design: Design, id: str, rate_per_s: int) -> str:
    sentences = []
    if callers := [wire.source for wire in design.wires if wire.target == id]:
        sentences.append(f"Gets {rate_per_s} requests per second from {words(callers)}.")
    if callees := [wire.target for wire in design.wires if wire.source == id]:
        sentences.append(f"Calls {words(callees)}.")
    return " ".join(sentences)


def describe_component(plan: Plan, box: Component) -> str:
    """The facts that a diagnosis needs, and that no setting shows."""
    if box.id == USERS:
        wrong = "A wrong answer counts"
        if isinstance(plan, ShopNight):
            wrong = (
                f"An answer that takes over {plan.brief.objectives.p99_ms:,} ms, or an order that "
                f"waits in a queue for {STUCK_MINUTES} minutes, counts"
            )
        return (
            f"Your customers, as their apps report. {wrong} as an error in the chart and the logs, "
            "but not in the table of calls."
        )
    if box.role == "provider":
        optional = [provider.name for provider in plan.brief.providers if provider.optional]
        need = "optional for" if box["provider"] in optional else "required by"
        return f"Another company's service. Its answer is {need} the request that calls it."
    sentences = []
    if box.role == "database" and box["shards"] > 1:
        sentences.append(
            f"Each key lives on one of {box['shards']} shards, and the first number in a "
            "machine's name is its shard."
        )
    if box.role == "database" and box["replicas"]:
        sentences.append("Followers replicate their leader's data.")
    if isinstance(plan, ShopNight):
        return " ".join(sentences) or box.type.help
    if box.id == GATEWAY:
        return "Passes each request to its service, whether it comes from a customer or a bot."
    if stale_s := plan.brief.requests[find_service(plan.design, box.id) or 0].stale_s:
        sentences.append(f"Users accept answers that are up to {stale_s:,} s old.")
    return " ".join(sentences)
