"""Tests alert rules against the replays of a night: the incident, and the quiet nights."""

from typing import NamedTuple

from labs.studio.incidents.judge import Replay

SIGNALS = ("errors", "latency", "lag", "misses", "queue", "age", "cpu")
WINDOW_MAX = 15
PAGE_PERCENT, PAGE_MINUTES = 5, 2  # the alert that pages: more errors than this, for so long


class Alert(NamedTuple):
    signal: str
    threshold: int
    window: int


class Trial(NamedTuple):
    minutes: int | None  # from the trigger to the first alarm after it
    false_alarms: int


def find_alarms(values: list[int], threshold: int, window: int) -> list[int]:
    """The minutes at which an alert begins to fire: all of its window was above the threshold."""
    alarms, above = [], 0
    for minute, value in enumerate(values, 1):
        above = above + 1 if value > threshold else 0
        if above == window:
            alarms.append(minute)
    return alarms


def list_nights(runs: dict[str, Replay]) -> list[str]:
    """The names of the replays that test an alert, beginning with the incident."""
    return ["happened", *sorted(name for name in runs if name.startswith("quiet"))]


def try_alert(alert: Alert, runs: dict[str, Replay], began: int) -> Trial:
    """An alarm before the trigger, which came at the minute `began`, is a false one."""
    alarms = [
        find_alarms(runs[name].get(alert.signal, []), alert.threshold, alert.window)
        for name in list_nights(runs)
    ]
    true = [minute for minute in alarms[0] if minute > began]
    return Trial(true[0] - began if true else None, sum(map(len, alarms)) - len(true))


def find_best(runs: dict[str, Replay], began: int) -> tuple[Alert, int] | None:
    """The alert that fires first without a false alarm, and its minutes. For each signal and
    window, only the lowest threshold that stays silent in calm times can be the fastest.
    """
    found = []
    for signal in SIGNALS:
        incident, *quiet = (runs[name].get(signal, []) for name in list_nights(runs))
        for window in range(1, WINDOW_MAX + 1):
            levels = (
                min(values[end - window : end])
                for values in (incident[:began], *quiet)
                for end in range(window, len(values) + 1)
            )
            alert = Alert(signal, max(levels, default=0), window)
            if minutes := try_alert(alert, runs, began).minutes:
                found.append((alert, minutes))
    return min(found, key=lambda pair: pair[1], default=None)
