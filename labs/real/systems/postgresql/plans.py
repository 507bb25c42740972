"""Reads the plans that `EXPLAIN (FORMAT JSON)` prints."""

import json
from collections.abc import Iterator
from typing import Any

from labs.real.console import Plan, PlanStep

Node = dict[str, Any]
CONDITIONS = ("Index Cond", "Recheck Cond", "Hash Cond", "Merge Cond", "Filter")
REMOVED = ("Rows Removed by Filter", "Rows Removed by Index Recheck")


def root_of(text: str) -> Node:
    root: Node = json.loads(text)[0]["Plan"]
    return root


def walk(node: Node, depth: int = 0) -> Iterator[tuple[int, Node]]:
    yield depth, node
    for child in node.get("Plans", ()):
        yield from walk(child, depth + 1)


def buffers(node: Node) -> int:
    """How often this step and those below it accessed a block, in memory or on disk."""
    return int(node.get("Shared Hit Blocks", 0) + node.get("Shared Read Blocks", 0))


def rows_read(root: Node) -> int:
    """The rows that the scans fetched, including those that they then discarded."""
    scans = (one for _, one in walk(root) if "Relation Name" in one and "Scan" in one["Node Type"])
    return round(sum(_total(one, "Actual Rows", *REMOVED) for one in scans))


def tree(root: Node) -> Plan:
    """Each bar is the share of the buffers that the step itself used."""
    steps = []
    for depth, node in walk(root):
        own = buffers(node) - sum(map(buffers, node.get("Plans", ())))
        share = min(1, max(0, own) / (buffers(root) or 1))
        steps.append(PlanStep(depth, _label(node), "; ".join(_details(node)), round(share, 2)))
    return Plan(steps)


def counted(number: float, noun: str) -> str:
    return f"{number:,.0f} {noun}{'' if round(number) == 1 else 's'}"


def _total(node: Node, *names: str) -> float:
    """A plan gives the average for one loop."""
    return float(sum(node.get(name, 0) for name in names) * node.get("Actual Loops", 0))


def _label(node: Node) -> str:
    words: list[str] = [node.get("Operation") or node["Node Type"]]
    if node.get("Scan Direction") == "Backward":
        words.append("Backward")
    if "Index Name" in node:
        words += ["using" if "Relation Name" in node else "on", node["Index Name"]]
    if "Relation Name" in node:
        words += ["on", node["Relation Name"]]
    return " ".join(words)


def _details(node: Node) -> Iterator[str]:
    if "Actual Rows" not in node:
        yield f"{counted(node['Plan Rows'], 'row')} estimated, cost {node['Total Cost']:,.0f}"
    else:
        loops = f" in each of {node['Actual Loops']:,} loops" if node["Actual Loops"] > 1 else ""
        yield f"{counted(node['Actual Rows'], 'row')}{loops} ({node['Plan Rows']:,} estimated)"
        if removed := _total(node, *REMOVED):
            yield f"{counted(removed, 'row')} discarded"
        yield counted(buffers(node), "buffer")
    yield from (f"{name}: {node[name]}" for name in CONDITIONS if name in node)
    if "Sort Key" in node:
        yield f"Sort Key: {', '.join(node['Sort Key'])}"
