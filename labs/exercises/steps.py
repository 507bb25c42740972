"""The steps of a schedule that is written by hand, with times in milliseconds."""

from typing import Any

from labs.exercises.cases import Call, Fault


def ask(at_ms: int, node: str, f: str, key: str = "", value: Any = None, by: str = "c1") -> Call:
    return Call(at_ms * 1000, by, node, f, key, value)


def cut_off(at_ms: int, ms: int, *nodes: str) -> Fault:
    """It ends just early enough for the next one to begin."""
    return Fault(at_ms * 1000, (ms - 1) * 1000, "partition", {"nodes": list(nodes)})


def away(at_ms: int, ms: int, action: str, node: str) -> Fault:
    """`action` is crash, pause or deafen."""
    return Fault(at_ms * 1000, ms * 1000, action, {"node": node})


def set_clock(at_ms: int, node: str, by_ms: int) -> Fault:
    return Fault(at_ms * 1000, 0, "clock_skew", {"node": node, "ms": by_ms})


def tap(at_ms: int, ms: int, action: str, **args: Any) -> Fault:
    """An action that ends by itself after `ms`; see `taps`."""
    return Fault(at_ms * 1000, 0, action, {"ms": ms, **args})


def ambush(at_ms: int, ms: int, type: str, kills: str = "all") -> Fault:
    """The crash comes with the next message of this type, and the restart after `ms`."""
    args = {"node": "all", "type": type, "kills": kills, "ms": ms}
    return Fault(at_ms * 1000, ms * 1000, "ambush", args)
