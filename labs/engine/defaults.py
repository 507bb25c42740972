"""The parts of a `Lab` that it need not declare, and what it finds in its folder."""

import sys
from collections.abc import Callable, Iterable
from itertools import cycle
from pathlib import Path
from typing import Any

from labs.engine import faults
from labs.engine.network import LinkSpec
from labs.engine.node import Message, Node
from labs.engine.topology import first_snapshot

CATALOG = "labs.catalog."  # labs from elsewhere are imported under this name too
# A figure would stretch a quicker message (TRAVEL_US in pieces.js), and draw it before it is sent.
LINK = LinkSpec(latency_us=300_000)
FAULTS = (
    *faults.PROCESS_FAULTS,
    *faults.named(faults.LINK_FAULTS, "partition", "cut", "slow_link", "mend_link", "heal"),
)
FAILED = {"text": "{node} failed: {error}", "mark": "fault"}  # the engine's note of an exception
MESSAGE_SHAPES = ("arrow", "ring", "square", "diamond", "triangle", "kite", "box", "dot")

# It has no tab: it lets the stage draw a figure in every run of its scenario.
FIGURE: dict[str, Any] = {"panel": "figure", "title": "Figure"}
SPACE_TIME: dict[str, Any] = {"panel": "space-time", "title": "Space-time"}
EVENTS: dict[str, Any] = {"panel": "events", "title": "Events"}
CHECKS: dict[str, Any] = {"panel": "checks", "title": "Checks"}
PANELS = (SPACE_TIME, EVENTS, CHECKS)


def find_package(setup: Callable[..., Any]) -> str:
    """Return the name of the lab's package, or outside the catalogue that of `setup`'s module."""
    module: str = getattr(setup, "func", setup).__module__  # `func` of a partial
    return ".".join(module.split(".")[:3]) if module.startswith(CATALOG) else module


def find_folder(setup: Callable[..., Any]) -> Path:
    file = getattr(sys.modules.get(find_package(setup)), "__file__", None)
    return Path(file or "lab/__init__.py").absolute().parent


def read_if_present(file: Path) -> str:
    return file.read_text(encoding="utf-8") if file.is_file() else ""


def find_messages(setup: Callable[..., Any]) -> dict[type, dict[str, Any]]:
    """Return the lab's subclasses of `Message`, except for bases, each with a shape of its own."""
    package = find_package(setup)
    names = sorted(name for name in tuple(sys.modules) if f"{name}.".startswith(f"{package}."))
    found = dict.fromkeys(
        value
        for name in names
        for value in vars(sys.modules[name]).values()
        if isinstance(value, type) and issubclass(value, Message) and not value.__subclasses__()
    )
    return {
        message: {"tone": "append", "shape": shape, "text": _list_fields(message)}
        for message, shape in zip(found, cycle(MESSAGE_SHAPES))
    }


def _list_fields(message: type[Message]) -> str:
    return ", ".join(f"{name.replace('_', ' ')} {{{name}}}" for name in message.__struct_fields__)


def choose_panels(has_figures: bool, nodes: Iterable[Node]) -> tuple[dict[str, Any], ...]:
    """Return the figures' panel, a table of the servers' snapshots, and the standard panels."""
    servers = (node for node in nodes if node.kind == "server")
    names = dict.fromkeys(name for node in servers for name in first_snapshot(node))
    fields = [{"name": name, "label": name.replace("_", " ").capitalize()} for name in names]
    table = {"panel": "table", "title": "State", "fields": fields}
    return (*([FIGURE] if has_figures else []), *([table] if fields else []), *PANELS)
