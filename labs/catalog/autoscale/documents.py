"""The two documents as a script applies them: all fields, some of them changed."""

from typing import Any


def service(**changed: Any) -> dict[str, Any]:
    return {
        "replicas": 4, "version": 1, "surge": 1, "unavailable": 0, "probes": "on",
    } | changed  # fmt: skip


def scaler(**changed: Any) -> dict[str, Any]:
    return {
        "busy_percent": 60, "requests_per_s": 0, "waiting": 0, "least": 2, "most": 9,
        "window_s": 10, "cooldown_s": 0,
    } | changed  # fmt: skip
